package scan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
)

// listed returns the output of ls for a replica with segments of 1 GB, one per hour, and of df if there is a capacity.
func listed(dir, replica string, segments int, capacity calc.Bytes) string {
	line := func(size int, age calc.Millis, name string) string {
		return fmt.Sprintf("-rw-r--r-- 1 kafka kafka %d %s +0000 %s\n", size,
			time.UnixMilli(int64(now-age)).UTC().Format("2006-01-02 15:04:05.000000000"), name)
	}
	text := dir + ":\n" + line(9, 0, "replication-offset-checkpoint") + "\n" + dir + "/" + replica + ":\n"
	for i := range segments {
		text += line(1e9, calc.Millis(segments-1-i)*hour, fmt.Sprintf("%020d.log", 1_000_000*(i+1)))
	}
	if used := calc.Bytes(segments) * 1e9; capacity > 0 {
		text += fmt.Sprintf("\nFilesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d %d 99%% %s\n", capacity, used, capacity-used, dir)
	}
	return text
}

// failedCluster has a topic with 10 GB per replica. The 9 GB of /data/a on broker 1 have filled up.
func failedCluster(brokers, dirs int, config string) (*cluster, inventory.Source) {
	c := newCluster(brokers, dirs, TiB).add(topic{name: "orders", replicas: 2, rate: 1e5, age: 100_000 * calc.Second, config: config})
	p := &c.Topics[0].Partitions[0]
	p.Leader, p.ISR, p.Logs = new(int32(2)), []int32{2}, p.Logs[1:]
	if c.Brokers[0].LogDirs[0].Error = "KAFKA_STORAGE_ERROR"; dirs == 1 {
		c.Brokers[0].State, c.Brokers[0].LogDirs = snapshot.Stopped, nil
	}
	return c, inventory.Source{Name: "broker-1.txt", Data: []byte(listed("/data/a", "orders-0", 9, 9e9+389_120))}
}

func steps(r *scan.Result) (titles, commands []string) {
	for _, s := range r.Failure.Steps {
		titles, commands = append(titles, s.Title), append(commands, s.Commands...)
	}
	return titles, commands
}

func TestWayOut(t *testing.T) {
	const last = "Scan again"
	for name, want := range map[string]struct {
		brokers, dirs int
		config        string
		listing       bool
		free          calc.Bytes
		titles        []string
		command       string
	}{
		"stopped, cause unknown": {2, 1, "", false, 0,
			[]string{"Check whether the disk is full", "Make room, or repair the disk", "Start broker 1", last}, "> broker-1.txt"},
		"offline, cause unknown": {2, 2, "", false, 0,
			[]string{"Check whether the disk is full", "Make room, or repair the disk", "Restart broker 1", last}, "df -B1 /data/a /data/b"},
		"full": {2, 1, "", true, 0, []string{"Make room in /data/a on broker 1", "Start broker 1", last}, ""},
		"nowhere to move": {2, 1, "", true, 1.5e9, []string{"Delete the oldest segments", "Start broker 1", last},
			`(cd /data/a/orders-0 && ls | awk '/^[0-9]/ && $0 < "00000000000004000000"' | xargs rm -f)`},
		"compacted": {2, 1, "cleanup.policy=compact", true, GiB, []string{"Make room in /data/a on broker 1", "Start broker 1", last}, ""},
		"tiered":    {2, 1, "confluent.tier.enable=true", true, GiB, []string{"Make room in /data/a on broker 1", "Start broker 1", last}, ""},
		"too much":  {2, 1, "", true, 8e9, []string{"Make room in /data/a on broker 1", "Start broker 1", last}, ""},
		"another broker has room": {3, 1, "", true, GiB,
			[]string{"Move replica orders-0 to /data/a on broker 3", "Remove the old copies", "Start broker 1", last}, "rm -r /data/a/orders-0"},
		"another directory has room": {2, 2, "", true, GiB,
			[]string{"Stop broker 1", "Move replicas to the broker's other log directories", "Start broker 1", last}, "mv /data/a/orders-0 /data/b/"},
	} {
		c, listing := failedCluster(want.brokers, want.dirs, want.config)
		files := []inventory.Source{c.file()}
		if want.listing {
			files = append(files, listing)
		}
		r := ask(t, answer.Scan{Free: want.free}, files)
		require.NotNil(t, r.Failure, name)
		titles, commands := steps(r)
		assert.Equal(t, want.titles, titles, name)
		assert.Contains(t, strings.Join(commands, "\n"), want.command, name)
		assert.Equal(t, want.command == "", commands == nil, name)
		assert.Equal(t, name == "nowhere to move", slices.ContainsFunc(r.Failure.Steps, func(s scan.Step) bool { return s.Deletes }), name)
		assert.True(t, r.AtRisk, name)
		assert.Empty(t, r.Free, name)
		assert.NotContains(t, string(r.Text()), "No findings", name)
	}
}

func TestDeletedSegmentsAreStated(t *testing.T) {
	c, listing := failedCluster(2, 1, "")
	c.Groups = []snapshot.Group{
		{Name: "slow", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: 3_999_999}}}},
		{Name: "fast", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: 4_000_000}}}},
	}
	text := ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{c.file(), listing}).Failure.Steps[0].Text
	assert.Contains(t, text, "This frees 3 GB. The broker then copies about 1 GB that it missed. Permanently lost: the records of orders-0 "+
		"before offset 4000000 (33 % of its size). Not yet read by group slow, and possibly by others.")
	assert.Contains(t, text, "only while it is stopped")
}

func TestExampleOfTheManual(t *testing.T) {
	c, listing := failedCluster(2, 1, "")
	golden(t, "../../../../../docs/examples/stopped.json", c.file().Data)
	golden(t, "../../../../../docs/examples/broker-1.txt", listing.Data)
}

func TestLeaderlessPartitionFails(t *testing.T) {
	c := newCluster(1, 1, TiB).add(topic{name: "t", partitions: 2, rate: 1e3, age: day})
	assert.Nil(t, c.scan(t).Failure)
	c.Topics[0].Partitions[1].Leader = new(int32(-1))
	r := c.scan(t)
	assert.True(t, r.AtRisk)
	assert.Equal(t, []string{"t-1"}, r.Failure.Leaderless)

	r = ask(t, answer.Scan{}, []inventory.Source{{Name: "topics.txt", Data: []byte("Topic: t\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: \n" +
		"\tTopic: t\tPartition: 0\tLeader: none\tReplicas: 2\tIsr: \n\tTopic: t\tPartition: 1\tLeader: 1\tReplicas: 1\tIsr: 1\n")}})
	assert.True(t, r.AtRisk)
	assert.Equal(t, []string{"t-0"}, r.Failure.Leaderless)
}

func TestFullVolumeOfARunningBroker(t *testing.T) {
	c := newCluster(1, 1, 100*GiB).add(topic{name: "t", rate: 1e5, age: 7 * day, history: true})
	c.outside[[2]int32{1, 0}] = 100*GiB - c.Topics[0].Partitions[0].Logs[0].Bytes - 389_120
	r := c.free(t, GiB, "")
	titles, _ := steps(r)
	assert.Equal(t, scan.Full, r.LogDirs[0].Verdict)
	assert.Equal(t, []string{"Make room in /data/a on broker 1 now"}, titles)
	assert.Contains(t, r.Free[0].Note, "can be full before")
}

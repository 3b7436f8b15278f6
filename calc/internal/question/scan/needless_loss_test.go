package scan_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
)

// No step may delete records while a way that loses none is left.

// manyReplicas is [failedCluster] with several partitions. Each has two segments of 1 GB on broker 1, and has missed 1 GB.
func manyReplicas(brokers, partitions int, config string) (*cluster, inventory.Source) {
	c := newCluster(brokers, 1, 4*TiB).add(topic{name: "orders", partitions: partitions, rate: 1e5, age: 30_000 * calc.Second, config: config})
	c.Brokers[0].State, c.Brokers[0].LogDirs = snapshot.Stopped, nil
	var text string
	for i := range c.Topics[0].Partitions {
		p := &c.Topics[0].Partitions[i]
		p.Replicas, p.Leader, p.ISR = []int32{1, 2}, new(int32(2)), []int32{2}
		p.Logs[0].Broker = 2
		replica := listed("/data/a", fmt.Sprint("orders-", i), 2, 0)
		if i > 0 {
			_, replica, _ = strings.Cut(replica, "checkpoint\n")
		}
		text += replica
	}
	used := int64(partitions) * 2e9
	text += fmt.Sprintf("\nFilesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d 4096 100%% /data/a\n", used+4096, used)
	return c, inventory.Source{Name: "broker-1.txt", Data: []byte(text)}
}

func TestNoSegmentIsDeletedWhileAReplicaCanLeave(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		brokers, partitions int
		config              string
		free                calc.Bytes
		enough              bool
	}{
		"more followers than one step lists": {2, 80, "", 90e9, false},
		"more moves than one step lists":     {3, 80, needsBoth, 90e9, false},
		"each follower is small":             {2, 400, "", 5e9, false},
		"few followers":                      {2, 6, "", 3.1e9, true},
	} {
		t.Run(name, func(t *testing.T) {
			c, listing := manyReplicas(test.brokers, test.partitions, test.config)
			r := askToFree(t, test.free, c, listing)
			assert.NotContains(t, kinds(r), "delete-segments")
			assert.Equal(t, test.enough, stepOf(t, r, scan.StepEnlarge).Alternative)
			assert.Equal(t, !test.enough, strings.Contains(strings.Join(r.Target.Notes, " "), "more replicas can leave"), r.Target.Notes)
		})
	}
}

// The target is rounded up before and after the replicas have left, and the second rounding must not ask for more.
func TestRoundingDeletesNoSegment(t *testing.T) {
	t.Parallel()
	for brokers, config := range map[int]string{2: "", 3: needsBoth} {
		c, listing := manyReplicas(brokers, 24, config)
		for free := 2700 * calc.MiB; free < 2850*calc.MiB; free += 16 * calc.MiB {
			r := askToFree(t, free, c, listing)
			assert.NotContains(t, kinds(r), "delete-segments", free)
			assert.True(t, stepOf(t, r, scan.StepEnlarge).Alternative, free)
		}
	}
}

func TestFreeSaysThatMoreReplicasCanMove(t *testing.T) {
	t.Parallel()
	c := newCluster(2, 1, TiB).add(topic{name: "orders", partitions: 80, rate: 1e4, age: 7 * day, history: true, edit: func(p *snapshot.Partition) {
		p.Replicas[0], p.Logs[0].Broker = 1, 1
	}})
	for free, want := range map[calc.Bytes]bool{250e9: false, 350e9: true} { // each replica has 6 GB
		r := c.free(t, free, "1")
		require.NotEmpty(t, r.Free)
		assert.Equal(t, want, r.Free[0].Kind == scan.KindRetention)
		assert.Equal(t, want, strings.Contains(strings.Join(r.Target.Notes, " "), "Moving 50 replicas frees"), r.Target.Notes)
	}
}

// stoppedFile is the output of collect.sh for the only broker, which has stopped. Its oldest segment was written 8 hours before.
func stoppedFile(open, properties string) inventory.Source {
	return pastedText("collected-1.txt", "# partsize-collect/1\n== kafka-1\n# 2026-10-13 14:10:00 UTC\n"+
		"Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 11718750 11718746 4 100% /data/a\nnode.id=1\n"+
		listed("/data/a", "orders-0", 9, 0)+"\n"+open+"# From /opt/kafka/config/server.properties\nnode.id=1\nlog.dirs=/data/a\n"+properties+
		"# failed: kafka-topics: no running broker found\n# partsize-collect end\n")
}

func TestOpenFilesAreFreedBeforeSegments(t *testing.T) {
	t.Parallel()
	for open, deletes := range map[string]bool{"": true, "# open: 3000000000 bytes, /proc/77/fd/3 (tail), /data/a/trace.txt (deleted)\n": false} {
		r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{stoppedFile(open, "")}, "orders:cleanup.policy=delete")
		assert.Equal(t, deletes, strings.Contains(kinds(r), "delete-segments"), kinds(r))
	}
}

func TestDeletedFilesOfTheWholeVolumeAreRemovedBeforeSegments(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 1, needsBoth)
	const deleted = "-rw-r--r-- 1 kafka kafka 3000000000 2026-10-13 01:00:00.000000000 +0000 00000000000000000000.log.deleted\n"
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+"\n"+listed("/data/b", "events-0", 1, 0)+deleted+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 13000004096 13000000000 4096 100% /data\n")
	r := askToFree(t, 1e9, c, listing)
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, commandsOf(r), "find /data/b/ ")
}

func TestAStatedConfigForbidsDeletingSegments(t *testing.T) {
	t.Parallel()
	c, listing := failedCluster(2, 1, needsBoth)
	for _, test := range []struct {
		files  []inventory.Source
		stated string
	}{
		{[]inventory.Source{listing}, "orders:remote.storage.enable=true"},
		{[]inventory.Source{c.file(), listing}, "orders:remote.storage.enable=true"},
		{[]inventory.Source{c.file(), listing}, "orders:cleanup.policy=compact"},
	} {
		settings := []string{"orders:cleanup.policy=delete"}
		assert.Contains(t, kinds(ask(t, answer.Scan{Free: 1e9}, test.files, settings...)), "delete-segments")
		assert.NotContains(t, kinds(ask(t, answer.Scan{Free: 1e9}, test.files, append(settings, test.stated)...)), "delete-segments", test.stated)
	}
}

func TestRoomInOneLogDirPermitsNoStart(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 1, "")
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 9e9+4096)+"\n"+listed("/data/b", "events-0", 1, 100e9))
	r := ask(t, answer.Scan{Free: 1e9, On: "1:/data/b"}, []inventory.Source{c.file(), listing})
	assert.Contains(t, stepOf(t, r, scan.StepEnlarge).Title, "/data/a")
	assert.Contains(t, r.Target.Notes, "The volume already has 99 GB free. Follow the recovery steps, and scan again.")
}

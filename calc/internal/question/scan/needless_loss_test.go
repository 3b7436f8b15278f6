package scan_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// No step may delete records while a way that loses none is left.

// manyReplicas is [failedCluster] with several partitions. Each has two segments of 1 GB on broker 1, and has missed 1 GB.
func manyReplicas(brokers, partitions int, config string) (*cluster, inventory.Source) {
	c := newCluster(brokers, 1, 4*TiB).add(topic{name: "orders", partitions: partitions, rate: 1e5, age: 30_000 * units.Second, config: config})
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
		free                units.Bytes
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
		for free := 2700 * units.MiB; free < 2850*units.MiB; free += 16 * units.MiB {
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
	for free, want := range map[units.Bytes]bool{250e9: false, 350e9: true} { // each replica has 6 GB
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

// withFollowers is [failedCluster] with a second topic, of which broker 1 has only followers. orders cannot do without its follower.
func withFollowers(t topic) *cluster {
	c, _ := failedCluster(2, 1, needsBoth)
	t.replicas, t.edit = 2, func(p *snapshot.Partition) {
		p.Leader, p.ISR, p.Logs = new(int32(2)), []int32{2}, []snapshot.Log{{Broker: 2, Bytes: p.Logs[0].Bytes}}
	}
	c.Topics = append(c.Topics, newCluster(2, 1, TiB).add(t).Topics...)
	return c
}

// sharedVolume lists /data/a and /data/b on one full volume. more is the directory in /data/b, which has 3 GB.
func sharedVolume(more string) inventory.Source {
	return pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+"\n"+listed("/data/b", more, 3, 0)+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 12000004096 12000000000 4096 100% /data\n")
}

func TestAllLogDirsOfAVolumeMakeRoomBeforeSegments(t *testing.T) {
	t.Parallel()
	c := withFollowers(topic{name: "events", rate: 1e5, age: 30_000 * units.Second})
	const stray = "old-0.0123456789abcdef0123456789abcdef-stray"
	q := answer.Scan{Free: 1e9, On: "1:/data/a"}

	r := ask(t, q, []inventory.Source{c.file(), sharedVolume(stray)})
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, stepOf(t, r, scan.StepMoveOtherFiles).Text, "/data/b/old-0")

	r = ask(t, q, []inventory.Source{c.file(), sharedVolume("events-0")})
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, commandsOf(r), "rm -r /data/b/events-0")
}

// Each follower has 20 MB, which is under a hundredth of the need, but together they have 4 GB.
func TestManySmallFollowersLeaveBeforeSegments(t *testing.T) {
	t.Parallel()
	c := withFollowers(topic{name: "small", partitions: 200, rate: 1000, age: 20_000 * units.Second})
	text := listed("/data/a", "orders-0", 9, 0)
	for i := range 200 {
		_, replica, _ := strings.Cut(listed("/data/a", fmt.Sprint("small-", i), 1, 0), "checkpoint\n")
		text += strings.Replace(replica, " 1000000000 ", " 20000000 ", 1)
	}
	text += "\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 13000004096 13000000000 4096 100% /data/a\n"
	r := askToFree(t, 2.5e9, c, pastedText("broker-1.txt", text))
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, kinds(r), "drop-followers")
}

// mv would fill the destination, and the start would then erase records there.
func TestAMoveByHandNeedsMeasuredRoom(t *testing.T) {
	t.Parallel()
	for capacity, moves := range map[units.Bytes]bool{5e9: false, 50e9: true} {
		listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 9e9+4096)+"\n"+listed("/data/b", "events-0", 1, capacity))
		r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing}, "disk=200GB")
		assert.Equal(t, moves, strings.Contains(kinds(r), "move-replicas"), capacity)
	}
}

func TestTheRemoteLogMetadataForbidsDeletingSegments(t *testing.T) {
	t.Parallel()
	for other, deletes := range map[string]bool{"events-0": true, core.MetadataTopicName + "-0": false} {
		r := ask(t, answer.Scan{Free: 1e9, On: "/data/a"}, []inventory.Source{sharedVolume(other)}, "orders:cleanup.policy=delete")
		assert.Equal(t, deletes, strings.Contains(kinds(r), "delete-segments"), other)
	}
}

// tieredTopics has 240 GB of orders, and some tiered topics with 17 GB of local segments each, all on broker 1.
func tieredTopics(brokers, count int) *cluster {
	onFirst := func(p *snapshot.Partition) { p.Replicas[0], p.Logs[0].Broker = 1, 1 }
	c := newCluster(brokers, 1, 500e9).add(topic{name: "orders", rate: 4e5, age: 7 * day, history: true, edit: onFirst})
	for i := range count {
		c.add(topic{name: fmt.Sprint("tiered-", i), rate: 1e5, age: 2 * day, history: true, config: "remote.storage.enable=true local.retention.ms=2d",
			edit: func(p *snapshot.Partition) {
				onFirst(p)
				p.LocalStart, p.LastTiered = &p.Readings[2].Start, new(p.Readings[2].End-100)
			}})
	}
	return c
}

func TestManyTieredTopicsShrinkBeforeRecordsAreDeleted(t *testing.T) {
	t.Parallel()
	r := tieredTopics(1, 12).free(t, 150e9, "1")
	require.NotEmpty(t, r.Free)
	assert.Equal(t, scan.KindLocal, r.Free[0].Kind)
	assert.True(t, r.Free[0].Enough)
}

func TestFreeSaysThatOptionsWithoutALossMayBeEnoughTogether(t *testing.T) {
	t.Parallel()
	c := tieredTopics(2, 4)
	c.add(topic{name: "table", rate: 1e5, age: 7 * day, config: "cleanup.policy=compact", edit: func(p *snapshot.Partition) {
		p.Replicas[0], p.Logs[0].Broker = 1, 1
	}})
	for i := range c.Topics[:5] { // only table can move, because broker 2 has the others already
		p := &c.Topics[i].Partitions[0]
		p.Replicas, p.Logs = []int32{1, 2}, append(p.Logs, snapshot.Log{Broker: 2, Bytes: p.Logs[0].Bytes})
	}
	c.capacity = 4 * TiB
	for free, want := range map[units.Bytes]bool{100e9: true, 150e9: false} { // the move and the local retention each free about 60 GB
		r := c.free(t, free, "1")
		require.NotEmpty(t, r.Free)
		assert.Equal(t, scan.KindRetention, r.Free[0].Kind)
		assert.Equal(t, want, strings.Contains(strings.Join(r.Target.Notes, " "), "enough together"), r.Target.Notes)
	}
}

// Files show that broker 2 has a copy of orders, but only a live scan shows that the copy is complete.
func TestALiveScanComesBeforeDeletingSegments(t *testing.T) {
	t.Parallel()
	described := func(leader, replicas, isr string) inventory.Source {
		return pastedText("topics.txt", fmt.Sprintf("Topic: orders\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: cleanup.policy=delete\n"+
			"\tTopic: orders\tPartition: 0\tLeader: %s\tReplicas: %s\tIsr: %s\n", strings.Count(replicas, ",")+1, leader, replicas, isr))
	}
	other := func(capacity units.Bytes) inventory.Source {
		return pastedText("broker-2.txt", "node.id=2\n"+listed("/data/a", "orders-0", 9, capacity))
	}
	scanned := func(gaps ...snapshot.Gap) inventory.Source {
		c, _ := failedCluster(2, 1, "")
		c.Brokers[1].State, c.Brokers[1].LogDirs, c.Topics[0].Partitions[0].Logs = snapshot.Unreachable, nil, nil
		c.Gaps = gaps
		return c.file()
	}
	_, listing := failedCluster(2, 1, "")
	for name, test := range map[string]struct {
		file    inventory.Source
		deletes bool
	}{
		"another broker is assigned":     {described("2", "1,2", "2"), false},
		"another broker lists a copy":    {other(100e9), false},
		"the scan has not reached it":    {scanned(), false},
		"no other broker is assigned":    {described("1", "1", "1"), true},
		"the partition has no leader":    {described("none", "1,2", ""), true},
		"the other broker is full too":   {other(9e9), true},
		"the controller does not answer": {scanned(snapshot.Gap{What: snapshot.GapReassignments, Reason: snapshot.Failed, Detail: "no response in time"}), true},
	} {
		r := ask(t, answer.Scan{Free: 1e9, On: "1"}, []inventory.Source{listing, test.file}, "orders:cleanup.policy=delete")
		assert.Equal(t, test.deletes, strings.Contains(kinds(r), "delete-segments"), "%s: %s", name, r.Target.Notes)
		assert.Equal(t, !test.deletes, strings.Contains(strings.Join(r.Target.Notes, " "), "--bootstrap-server"), name)
	}
}

func TestALiveScanIsNotReplacedByTheSameInput(t *testing.T) {
	t.Parallel()
	const fallback = "scan only the files of broker 1"
	own := outputWith(0, datedLog{topic: "orders", config: "retention.ms=86400000", hours: every(1, 8, 0)})
	own = strings.NewReplacer("ReplicationFactor: 1", "ReplicationFactor: 2", "Leader: 1\tReplicas: 1\tIsr: 1", "Leader: 2\tReplicas: 1,2\tIsr: 2").Replace(own)
	notes := func(files ...inventory.Source) string {
		return strings.Join(ask(t, answer.Scan{Free: GiB, On: "1"}, append(files, pastedText("collected-1.txt", own))).Target.Notes, " ")
	}
	assert.Contains(t, notes(), "until a live scan")
	assert.NotContains(t, notes(), fallback)
	assert.Contains(t, notes(pastedText("broker-2.txt", "node.id=2\n"+listed("/data/kafka", "orders-0", 9, 100e9))), fallback)
}

func TestDeletingSegmentsNeedsTheBrokersID(t *testing.T) {
	t.Parallel()
	free := func(heading string) *scan.Result {
		listing := pastedText("ls.txt", heading+listed("/data/a", "orders-0", 9, 9e9))
		return ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing}, "orders:cleanup.policy=delete")
	}
	assert.NotContains(t, kinds(free("")), "delete-segments")
	assert.Contains(t, strings.Join(free("").Target.Notes, " "), "node.id=")

	step := stepOf(t, free("node.id=7\n"), scan.StepDeleteSegments)
	assert.Contains(t, step.Commands[0], `"(node|broker)\.id=7"`)
	assert.Contains(t, step.Text, "written before 13 October, 06:11 UTC")
}

func TestACommandChecksTheClusterOfTheScript(t *testing.T) {
	t.Parallel()
	file := stoppedFile("", "")
	file.Data = []byte(strings.Replace(string(file.Data), "node.id=1\n", "node.id=1\ncluster.id=cGFydHNpemUtdGVzdC0wMQ\n", 1))
	r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{file}, "orders:cleanup.policy=delete")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Commands[0], "cluster.id=cGFydHNpemUtdGVzdC0wMQ")
}

func TestTheScriptOfAStoppedBrokerIsNotAskedForAgain(t *testing.T) {
	t.Parallel()
	file := stoppedFile("", "")
	file.Data = []byte(strings.Replace(string(file.Data), "Filesystem", "# no Kafka process was found with the properties file\nFilesystem", 1))
	notChecked := strings.Join(ask(t, answer.Scan{}, []inventory.Source{file}).NotChecked, " ")
	assert.Contains(t, notChecked, "on a running broker")
	assert.NotContains(t, notChecked, "add the output of collect.sh")
}

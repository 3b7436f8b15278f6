package scan_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// These tests are about which files the recovery of a full broker removes or moves.

const notCompacted = "orders:cleanup.policy=delete"

// fullOf lists a full /data/a on broker 1. Each partition of orders has segments of some sizes.
func fullOf(partitions ...[]units.Bytes) inventory.Source {
	var used units.Bytes
	for _, size := range slices.Concat(partitions...) {
		used += size
	}
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 0, 0)+
		fmt.Sprintf("\nFilesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %[1]d %[1]d 0 100%% /data/a\n", int64(used)))
	for id, sizes := range partitions {
		files := map[string]units.Bytes{}
		for i, size := range sizes {
			files[fmt.Sprintf("%020d.log", 1_000_000*(i+1))] = size
		}
		listing = withLines(listing, fmt.Sprint("/data/a/orders-", id), files)
	}
	return listing
}

// cutsOf returns the replicas that lose segments, each with the first offset that stays.
func cutsOf(r *scan.Result) (cuts []string) {
	for _, m := range regexp.MustCompile(`cd (\S+) .*"0+(\d+)`).FindAllStringSubmatch(commandsOf(r), -1) {
		cuts = append(cuts, m[1]+" "+m[2])
	}
	return cuts
}

func TestGuardsTheLastResortDeletesNoMoreThanItMust(t *testing.T) {
	t.Parallel()
	large, small := []units.Bytes{1e9, 1e9, 1e9, 1e9, 1e9}, []units.Bytes{1e9, 1e9}
	for name, c := range map[string]struct {
		listing inventory.Source
		want    string
	}{
		"a small replica keeps its records":          {fullOf(large, small), "/data/a/orders-0 3000000"},
		"a large segment makes a small one needless": {fullOf([]units.Bytes{1e8, 3e9}, []units.Bytes{2e9, 1e9}), "/data/a/orders-1 2000000"},
	} {
		assert.Equal(t, []string{c.want}, cutsOf(ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{c.listing}, notCompacted)), name)
	}
}

func TestGuardsTheLastResortSaysWhatItCouldNotCheck(t *testing.T) {
	t.Parallel()
	const outdated, unasked = "compacted or tiered since", "first scan with --bootstrap-server"
	c, listing := failedCluster(2, 1, needsBoth)
	earlier := newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: day})
	earlier.TakenAt -= 2 * day
	described := pastedText("topics.txt", "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"+
		"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n")
	for name, test := range map[string]struct {
		files []inventory.Source
		want  string
	}{
		"another broker may have a copy": {nil, unasked},
		"no other broker has one":        {[]inventory.Source{described}, ""},
		"the snapshot is two days old":   {[]inventory.Source{earlier.file()}, outdated},
		"the snapshot shows the failure": {[]inventory.Source{c.file()}, ""},
	} {
		text := stepOf(t, ask(t, answer.Scan{Free: 1e9}, append(test.files, listing), notCompacted), scan.StepDeleteSegments).Text
		assert.Equal(t, test.want, strings.Join(regexp.MustCompile(outdated+"|"+unasked).FindAllString(text, -1), ""), name)
	}
}

// The oldest segments of a tiered topic may not have been uploaded, whatever is planned for it.
func TestGuardsAWhatIfDoesNotPermitDeletingTieredSegments(t *testing.T) {
	t.Parallel()
	for tiered, deletes := range map[string]bool{"false": true, "true": false} {
		g := guard(failedCluster(2, 1, needsBoth+" remote.storage.enable="+tiered))
		delete(g.BrokerDefaults, "remote.log.storage.system.enable")
		assert.Equal(t, deletes, cutsOf(g.ask(t, 1e9, "orders:remote.storage.enable=false")) != nil, tiered)
	}
}

// The leader's log ends at offset 11000000. A follower can be one uncommitted batch ahead of that.
func TestGuardsNoFollowerIsRemovedThatIsAheadOfItsLeader(t *testing.T) {
	t.Parallel()
	for base, removes := range map[int]bool{11_000_000: true, 11_500_000: false} {
		c, listing := failedCluster(2, 1, "")
		listing = withLines(listing, "/data/a/orders-0", map[string]units.Bytes{fmt.Sprintf("%020d.log", base): 1000})
		assert.Equal(t, removes, strings.Contains(commandsOf(askToFree(t, 1e9, c, listing)), "rm -r /data/a/orders-0"), base)
	}
	g := guard(failedCluster(2, 1, ""))
	g.partition.Readings = nil
	assert.Empty(t, cutsOf(g.ask(t, 1e9)), "a running leader has the committed records, even if its offsets were not read")
}

// Each follower frees 3 GB of the need, with what it has missed.
func TestGuardsNoMoreFollowersAreGivenUpThanNeeded(t *testing.T) {
	t.Parallel()
	c, listing := manyReplicas(2, 4, "")
	r := askToFree(t, 1e9, c, listing)
	assert.Equal(t, 2, strings.Count(stepOf(t, r, scan.StepRemoveReplicas).Commands[0], "/data/a/orders-"))
	assert.Contains(t, stepOf(t, r, scan.StepDropFollowers).Text, "falls to 1")

	deleted := withLines(listing, "/data/a/orders-0", map[string]units.Bytes{"00000000000000000000.log.deleted": 6e9})
	deleted.Data = []byte(strings.Replace(string(deleted.Data), "8000004096 8000000000", "14000004096 14000000000", 1))
	c, _ = manyReplicas(3, 4, "")
	r = askToFree(t, 1e9, c, deleted)
	assert.Contains(t, stepOf(t, r, scan.StepRemoveDeleted).Text, "6 GB")
	assert.NotContains(t, kinds(r), "remove-replicas", "the deleted files free enough")
}

// /data/b has room for one replica. If that were given up too, the step would free nothing, and Kafka would delete the moved copy.
func TestGuardsAMovedReplicaIsNotAlsoGivenUp(t *testing.T) {
	t.Parallel()
	c, listing := manyReplicas(2, 2, "")
	listing.Data = append(listing.Data, "\n"+listed("/data/b", "events-0", 1, 5e9)...)
	r := askToFree(t, 3.5e9, c, listing)
	replica := regexp.MustCompile(`orders-\d`)
	moved := replica.FindAllString(stepOf(t, r, scan.StepMoveReplicas).Commands[0], -1)
	removed := replica.FindAllString(stepOf(t, r, scan.StepRemoveReplicas).Commands[0], -1)
	assert.ElementsMatch(t, []string{"orders-0", "orders-1"}, append(moved, removed...))
}

func TestGuardsOnlyAFollowerThatFreesSpaceIsGivenUp(t *testing.T) {
	t.Parallel()
	c, _ := manyReplicas(2, 4, "")
	r := askToFree(t, 3e9, c, fullOf([]units.Bytes{1e9, 1e9}, []units.Bytes{2e8}, []units.Bytes{1000}, []units.Bytes{0}))
	assert.Contains(t, stepOf(t, r, scan.StepRemoveReplicas).Commands[0], "rm -r /data/a/orders-0 /data/a/orders-1)")
}

func TestGuardsTwoFullVolumesShareNoDestination(t *testing.T) {
	t.Parallel()
	full := listed("/data/a", "orders-0", 9, 9e9) + "\n" + strings.Replace(listed("/data/b", "orders-1", 9, 9e9), "sdb", "sdc", 1)
	free := func(text string) *scan.Result {
		return ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{pastedText("broker-1.txt", text)}, notCompacted)
	}
	assert.ElementsMatch(t, []string{"/data/a/orders-0 3000000", "/data/b/orders-1 3000000"}, cutsOf(free(full)))

	r := free(full + "\n" + listed("/data/c", "events-0", 1, 15e9)) // it has room for one of them
	assert.Equal(t, 1, strings.Count(commandsOf(r), " mv "), commandsOf(r))
	assert.Empty(t, cutsOf(r))

	for name, capacity := range map[string]units.Bytes{"the second has not failed": 9.08e9, "nothing shows its free space": 0} {
		r = free(listed("/data/a", "orders-0", 9, 9e9) + "\n" + listed("/data/b", "orders-1", 9, capacity))
		assert.Equal(t, []string{"/data/a/orders-0 3000000"}, cutsOf(r), name)
		assert.Equal(t, "/data/a on broker 1", r.Target.Name, name)
	}
}

func TestGuardsAVolumeWithTwoLogDirsLosesSegmentsOnce(t *testing.T) {
	t.Parallel()
	shared := sharedVolume("orders-1")
	assert.Equal(t, []string{"/data/a/orders-0 3000000"}, cutsOf(ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{shared}, notCompacted)))

	shared.Data = append([]byte(listed("/blk", "orders-2", 9, 9e9)+"\n"), shared.Data...)
	r := ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{shared}, notCompacted)
	assert.ElementsMatch(t, []string{"/blk/orders-2 3000000", "/data/a/orders-0 3000000"}, cutsOf(r))
}

// Broker 1 has stopped, so broker 2 serves the only copy of orders.
func TestGuardsNoFileOfTheLastRunningBrokerIsRemoved(t *testing.T) {
	t.Parallel()
	for name, failure := range map[string]string{"its other volume is full too": "", "its other log directory is offline": "KAFKA_STORAGE_ERROR"} {
		c, listing := failedCluster(2, 1, needsBoth)
		c.capacity = 0
		c.Brokers[1].LogDirs = append(c.Brokers[1].LogDirs,
			snapshot.LogDir{Path: "/data/b", Error: failure, Total: new(units.Bytes(9e9 + 500_000)), Usable: new(units.Bytes(500_000))})
		c.add(topic{name: "events", rate: 1e5, age: 90_000 * units.Second})
		if failure != "" {
			c.Topics[1].Partitions[0].Logs = nil
		} else {
			c.Topics[1].Partitions[0].Logs[0].Dir = 1
		}
		other := pastedText("broker-2.txt", "node.id=2\n"+listed("/data/b", "events-0", 9, 9e9+500_000))
		r := ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{c.file(), listing, other})
		assert.Equal(t, []string{"/data/a/orders-0 4000000"}, cutsOf(r), name)
	}
}

// A segment that someone has removed by hand is readable only until its process ends.
func TestGuardsNoOpenSegmentIsGivenUpForItsSpace(t *testing.T) {
	t.Parallel()
	for file, frees := range map[string]bool{
		"/data/a/trace.txt": true, "/data/a/orders-0/00000000000000000000.log": false, "/var/log/trace.txt": false, "/srv/trace.txt": false,
	} {
		output := stoppedFile("# open: 3000000000 bytes, /proc/77/fd/3 (java), "+file+" (deleted)\n", "")
		output.Data = []byte(strings.Replace(string(output.Data), "% /data/a\n", "% /data/a\n/dev/sda 50000000 10000000 40000000 20% /var\n", 1))
		text := stepOf(t, ask(t, answer.Scan{Free: 1e9}, []inventory.Source{output}), scan.StepMoveOtherFiles).Text
		assert.Equal(t, frees, strings.Contains(text, "frees the deleted"), "%s: %s", file, text)
		assert.Equal(t, !frees, strings.Contains(text, "does not explain"), "%s: %s", file, text)
	}
}

func TestGuardsOtherFilesAreMovedOnlyWithTheirCautions(t *testing.T) {
	t.Parallel()
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 12000000000 12000000000 0 100% /data\n"+
		"$ du -sb /data/*\n9000000000\t/data/a\n3000000000\t/data/unknown\n")
	for _, size := range []units.Bytes{0, 1e9} {
		step := stepOf(t, ask(t, answer.Scan{Free: size}, []inventory.Source{listing}), scan.StepMoveOtherFiles)
		assert.Contains(t, strings.Join(step.Commands, " "), "/data/unknown -name meta.properties", "it may be another broker's")
		assert.Contains(t, step.Text, "Check who else uses them")
		assert.Equal(t, size > 0, strings.Contains(step.Text, "If the files must stay"), step.Text)
		assert.NotContains(t, step.Text, "does not explain")
	}
}

// A broker unlocks the log directory that has failed, and keeps running with the other.
func TestGuardsACommandChecksALogDirThatOnlyThePropertiesName(t *testing.T) {
	t.Parallel()
	for id, isOwn := range map[string]bool{"node.id=1": true, "": true, "node.id=2": false} {
		g := guard(failedCluster(2, 1, needsBoth))
		g.addFile("server.properties", "process.roles=broker\nlog.dirs=/data/a,/data/b\n"+id+"\n")
		assert.Equal(t, isOwn, strings.Contains(stepOf(t, g.ask(t, 1e9), scan.StepDeleteSegments).Commands[0], "/data/b"), id)
	}
}

func TestGuardsOnlyItsOwnPropertiesShowABrokersLogDirs(t *testing.T) {
	t.Parallel()
	const caution = "belong to the same broker"
	free := func(files ...inventory.Source) *scan.Result {
		return ask(t, answer.Scan{Free: 1e9, On: "/data/a"}, files, notCompacted)
	}
	properties := func(text string) inventory.Source {
		return pastedText("server.properties", "process.roles=broker\n"+text)
	}
	named, unnamed := pastedText("ls.txt", "node.id=1\n"+string(twoVolumes().Data)), pastedText("ls.txt", string(twoVolumes().Data))

	assert.NotContains(t, commandsOf(free(named, properties("log.dirs=/data/a\n"))), "/data/b/")
	assert.NotContains(t, commandsOf(free(unnamed, properties("node.id=1\nlog.dirs=/data/a\n"))), "/data/b/")
	for id, isProven := range map[string]bool{"1": true, "2": false} {
		step := stepOf(t, free(named, properties("log.dirs=/data/a,/data/b\nnode.id="+id+"\n")), scan.StepMoveReplicas)
		assert.Equal(t, !isProven, strings.Contains(step.Text, caution), id)
	}

	running, single := failedCluster(2, 2, "")
	assert.NotContains(t, stepOf(t, free(single), scan.StepDeleteSegments).Text, caution)
	assert.NotContains(t, stepOf(t, askToFree(t, 1e9, running, single), scan.StepMoveReplicas).Text, caution, "it has reported both")
}

// Brokers on separate hosts have equal paths and disks. Taking one's log directory for the other's would leave it without a recovery.
func TestGuardsATwinOnAnotherHostBlocksNoRecovery(t *testing.T) {
	checkGuards(t, func() *guarded {
		g := guard(failedCluster(2, 1, ""))
		g.capacity = 0
		g.Brokers[1].LogDirs[0].Total, g.Brokers[1].LogDirs[0].Usable = new(units.Bytes(9e9+389_120)), new(units.Bytes(389_120))
		return g
	}, func(t *testing.T, g *guarded) bool {
		r := ask(t, answer.Scan{Free: 1e9, On: "1:/data/a"}, append(g.files, g.file()))
		return !strings.Contains(commandsOf(r), "/data/a/orders-0")
	}, obstacles{
		"other free space": func(g *guarded) { *g.Brokers[1].LogDirs[0].Usable = 1e8 },
		"another path":     func(g *guarded) { g.Brokers[1].LogDirs[0].Path = "/data/b" },
		"other replicas": func(g *guarded) {
			g.files[0] = withLines(g.files[0], "/data/a/events-0", map[string]units.Bytes{"00000000000000000000.log": 1000})
			g.add(topic{name: "events", rate: 1, age: day, edit: func(p *snapshot.Partition) { p.Replicas[0], p.Logs = 1, nil }})
		},
		"its own listing": func(g *guarded) { g.addFile("broker-2.txt", "node.id=2\n"+string(g.files[0].Data)) },
		"broker 1 reports the failure": func(g *guarded) {
			g.Brokers[0].State, g.Brokers[0].LogDirs = snapshot.Running, []snapshot.LogDir{{Path: "/data/a", Error: "KAFKA_STORAGE_ERROR"}}
		},
	})
}

// A live scan can save the segments only if a running broker is assigned a copy.
func TestGuardsNoRecoveryWaitsForACopyThatCannotHelp(t *testing.T) {
	t.Parallel()
	listing := pastedText("broker-1.txt", "node.id=1\n"+listed("/data/a", "orders-0", 9, 9e9))
	assigned := func(topic string, broker int) string {
		return fmt.Sprintf("Topic: %s\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\tTopic: %[1]s\tPartition: 0\tLeader: %d\tReplicas: %[2]d\tIsr: %[2]d\n", topic, broker)
	}
	topics := pastedText("topics.txt", assigned("orders", 1)+assigned("events", 2))
	stopped := strings.NewReplacer("node.id=1", "node.id=2", "kafka-1", "kafka-2", "11718750 11718746 4 100%", "100000000 9000000 91000000 9%",
		"Filesystem", "# no Kafka process was found with the properties file\nFilesystem").Replace(string(stoppedFile("", "").Data))
	for name, files := range map[string][]inventory.Source{
		"the other copy is a leftover": {listing, topics, pastedText("broker-2.txt", "node.id=2\n"+listed("/data/a", "orders-0", 9, 100e9))},
		"this copy is a leftover":      {withLines(listing, "/data/a/events-0", map[string]units.Bytes{"00000000000000000000.log": 5e6}), topics},
		"the other broker has stopped": {listing, pastedText("collected-2.txt", stopped)},
	} {
		r := ask(t, answer.Scan{Free: 1.5e9, On: "1"}, files, notCompacted)
		assert.Equal(t, []string{"/data/a/orders-0 3000000"}, cutsOf(r), "%s: %s", name, r.Target.Notes)
	}
}

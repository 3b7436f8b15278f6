package scan_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// A listing of a host can have the log directory of another broker, which still runs.

func twoVolumes() inventory.Source {
	return pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 9e9+4096)+"\n"+listed("/data/b", "events-0", 3, 100e9))
}

func TestNoStepChangesADirectoryOutsideLogDirs(t *testing.T) {
	t.Parallel()
	for _, listing := range []inventory.Source{twoVolumes(), sharedVolume("events-0")} {
		for dirs, changes := range map[string]bool{"/data/a": false, "/data/a,/data/b": true} {
			properties := pastedText("server.properties", "process.roles=broker\nnode.id=1\nlog.dirs="+dirs+"\n")
			r := ask(t, answer.Scan{Free: 1e9, On: "/data/a"}, []inventory.Source{listing, properties}, "events:cleanup.policy=delete")
			assert.Equal(t, changes, strings.Contains(commandsOf(r), "/data/b/"), "%s: %s", dirs, commandsOf(r))

			c, _ := failedCluster(2, 1, needsBoth)
			r = ask(t, answer.Scan{Free: 1e9, On: "1:/data/a"}, []inventory.Source{c.file(), twoVolumes(), properties})
			assert.Equal(t, changes, strings.Contains(commandsOf(r), "/data/b/"), "%s beside a snapshot: %s", dirs, commandsOf(r))
		}
	}
}

func TestNoStepChangesTheLogDirOfARunningBroker(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 1, needsBoth)
	c.capacity = 0
	c.Topics = append(c.Topics, newCluster(2, 1, TiB).add(topic{name: "events", rate: 1e3, age: day, edit: func(p *snapshot.Partition) {
		p.Replicas, p.Leader, p.ISR, p.Logs[0].Broker = []int32{2}, new(int32(2)), []int32{2}, 2
	}}).Topics...)
	for capacity, listing := range map[units.Bytes]inventory.Source{100e9: twoVolumes(), 12e9 + 4096: sharedVolume("events-0")} {
		c.Brokers[1].LogDirs[0] = snapshot.LogDir{Path: "/data/b", Total: &capacity, Usable: new(units.Bytes(1e9))}
		r := ask(t, answer.Scan{Free: 1e9, On: "1:/data/a"}, []inventory.Source{c.file(), listing})
		assert.NotContains(t, commandsOf(r), "/data/b")
		assert.NotContains(t, kinds(r), "move-other-files")
		assert.Contains(t, strings.Join(r.Target.Notes, " "), "No step changes /data/b")
	}
}

// The listing has orders-0 twice, and the first is the leader's.
func TestNoStepRemovesTheLeadersCopy(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 1, "")
	c.capacity = 0
	c.Brokers[1].LogDirs[0].Total, c.Brokers[1].LogDirs[0].Usable = new(units.Bytes(18e9+4096)), new(units.Bytes(4096))
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+"\n"+listed("/data/b", "orders-0", 9, 0)+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 18000004096 18000000000 4096 100% /data\n")
	assert.NotContains(t, commandsOf(askToFree(t, 1e9, c, listing)), "/data/a/orders-0")
}

func TestAStepAsksForTheOwnerThatNothingShows(t *testing.T) {
	t.Parallel()
	r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{twoVolumes()})
	assert.Contains(t, stepOf(t, r, scan.StepMoveReplicas).Text, "First check that /data/a and /data/b belong to the same broker.")
}

// Broker 2 also has a /data/b. Without df for that path, nothing shows whether the listing has the same directory.
func TestNoStepTakesALogDirWithoutACapacityForTheFailedBrokers(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 1, needsBoth)
	c.capacity = 0
	c.Brokers[1].LogDirs[0] = snapshot.LogDir{Path: "/data/b", Total: new(units.Bytes(100e9)), Usable: new(units.Bytes(1e9))}
	listing := pastedText("broker-1.txt", listed("/data/b", "events-0", 3, 0)+"\n"+listed("/data/a", "orders-0", 9, 9e9+4096))
	r := ask(t, answer.Scan{Free: 1e9, On: "1:/data/a"}, []inventory.Source{c.file(), listing})
	assert.NotContains(t, commandsOf(r), "/data/b/")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Text, "belong to the same broker.")
}

// Only the copy in /data/a counts, although the failed broker may be the owner of /data/b.
func TestAPartitionThatIsListedTwiceMayBeAnotherBrokers(t *testing.T) {
	t.Parallel()
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+"\n"+listed("/data/b", "orders-0", 9, 0)+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 18000004096 18000000000 4096 100% /data\n")
	r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing}, "orders:cleanup.policy=delete")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Text, "First check that /data/a and /data/b belong to the same broker.")

	for dir, changes := range map[string]bool{"/data/a": true, "/data/b": false} {
		properties := pastedText("server.properties", "process.roles=broker\nnode.id=1\nlog.dirs="+dir+"\n")
		r = ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing, properties}, "orders:cleanup.policy=delete")
		assert.Equal(t, changes, strings.Contains(commandsOf(r), "/data/a/orders-0"), "%s: %s", dir, commandsOf(r))
	}
}

// The broker of /data/b has failed two days ago, and that of /data/a still writes its own replica of orders-0.
func TestAnOldCopyMayBeThatOfTheFailedBroker(t *testing.T) {
	t.Parallel()
	date := func(at units.Millis) string { return time.UnixMilli(int64(at)).UTC().Format(time.DateOnly) }
	old := strings.NewReplacer(date(now), date(now-2*day), date(now-day), date(now-3*day)).Replace(listed("/data/b", "orders-0", 9, 0))
	listing := pastedText("broker-1.txt", listed("/data/a", "orders-0", 9, 0)+"\n"+old+
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 18000004096 18000000000 4096 100% /data\n")
	properties := pastedText("server.properties", "process.roles=broker\nnode.id=1\nlog.dirs=/data/b\n")
	r := ask(t, answer.Scan{Free: 12e9}, []inventory.Source{listing, properties}, "orders:cleanup.policy=delete")
	assert.NotContains(t, commandsOf(r), "/data/a/orders-0")

	r = ask(t, answer.Scan{Free: 12e9}, []inventory.Source{listing}, "orders:cleanup.policy=delete")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Text, "First check that /data/a and /data/b belong to the same broker.")
}

package scan_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// listed returns the output of ls for a replica with segments of 1 GB, one per hour, and of df if there is a capacity.
func listed(dir, replica string, segments int, capacity units.Bytes) string {
	line := func(size int, age units.Millis, name string) string {
		return fmt.Sprintf("-rw-r--r-- 1 kafka kafka %d %s +0000 %s\n", size,
			time.UnixMilli(int64(now-age)).UTC().Format("2006-01-02 15:04:05.000000000"), name)
	}
	text := dir + ":\n" + line(9, 0, "replication-offset-checkpoint") + "\n" + dir + "/" + replica + ":\n"
	for i := range segments {
		text += line(1e9, units.Millis(segments-1-i)*hour, fmt.Sprintf("%020d.log", 1_000_000*(i+1)))
	}
	if used := units.Bytes(segments) * 1e9; capacity > 0 {
		text += fmt.Sprintf("\nFilesystem 1B-blocks Used Available Use%% Mounted on\n/dev/sdb %d %d %d %d%% %s\n",
			capacity, used, capacity-used, 100*used/capacity, dir)
	}
	return text
}

// failedCluster has a topic with 10 GB per replica. The 9 GB of /data/a on broker 1 have filled up.
func failedCluster(brokers, dirs int, config string) (*cluster, inventory.Source) {
	c := newCluster(brokers, dirs, TiB).add(topic{name: "orders", replicas: 2, rate: 1e5, age: 100_000 * units.Second, config: config})
	p := &c.Topics[0].Partitions[0]
	p.Leader, p.ISR, p.Logs = new(int32(2)), []int32{2}, p.Logs[1:]
	if c.Brokers[0].LogDirs[0].Error = "KAFKA_STORAGE_ERROR"; dirs == 1 {
		c.Brokers[0].State, c.Brokers[0].LogDirs = snapshot.Stopped, nil
	}
	return c, inventory.Source{Name: "broker-1.txt", Data: []byte(listed("/data/a", "orders-0", 9, 9e9+389_120))}
}

// kinds returns the kinds of the steps, separated by spaces.
func kinds(r *scan.Result) string {
	var all []string
	for _, s := range r.Failure.Steps {
		all = append(all, string(s.Kind))
	}
	return strings.Join(all, " ")
}

func stepOf(t *testing.T, r *scan.Result, kind scan.StepKind) scan.Step {
	t.Helper()
	i := slices.IndexFunc(r.Failure.Steps, func(s scan.Step) bool { return s.Kind == kind })
	require.GreaterOrEqual(t, i, 0, "no %s in %s", kind, kinds(r))
	return r.Failure.Steps[i]
}

func commandsOf(r *scan.Result) string {
	var all []string
	for _, s := range r.Failure.Steps {
		all = append(all, s.Commands...)
	}
	return strings.Join(all, "\n")
}

func askToFree(t *testing.T, size units.Bytes, c *cluster, listing inventory.Source) *scan.Result {
	t.Helper()
	return ask(t, answer.Scan{Free: size}, []inventory.Source{c.file(), listing})
}

// withLines adds the output of ls for some files to a listing, after a heading.
func withLines(listing inventory.Source, heading string, sizes map[string]units.Bytes) inventory.Source {
	lines := heading + ":\n"
	for _, name := range slices.Sorted(maps.Keys(sizes)) {
		lines += fmt.Sprintf("-rw-r--r-- 1 kafka kafka %d 2026-10-13 01:00:00.000000000 +0000 %s\n", int64(sizes[name]), name)
	}
	text := strings.Replace(string(listing.Data), heading+":\n", lines, 1)
	if text == string(listing.Data) {
		text = strings.Replace(text, "\nFilesystem", "\n"+lines+"\nFilesystem", 1)
	}
	return inventory.Source{Name: listing.Name, Data: []byte(text)}
}

// needsBoth keeps a topic with two replicas from giving one up.
const needsBoth = "min.insync.replicas=2"

func TestRecoverySteps(t *testing.T) {
	const (
		first   = "stop-restarts enlarge-volume "
		last    = "check-room start-broker remove-cause"
		byWords = first + "copy-log-directory " + last
	)
	for name, want := range map[string]struct {
		brokers, dirs int
		config        string
		listing       bool
		free          units.Bytes
		kinds         string
		command       string
	}{
		"stopped, cause unknown": {2, 1, "", false, 0, "stop-restarts list-files enlarge-volume " + last, "sh < collect.sh > collected-1.txt"},
		"offline, cause unknown": {2, 2, "", false, 0,
			"stop-restarts list-files enlarge-volume check-room restart-broker remove-cause", "partsize scan --script > collect.sh"},
		"full":                       {2, 1, "", true, 0, byWords, "df -Pk /data/a"},
		"a follower can be given up": {2, 1, "", true, GiB, first + "drop-followers remove-replicas " + last, `"replicas":[2]`},
		"nowhere to move": {2, 1, needsBoth, true, 1.5e9, first + "copy-log-directory delete-segments " + last,
			`(cd /data/a/orders-0 && ls | awk "/^[0-9]/ && \$0<\"00000000000004000000\"" | xargs rm -f)`},
		"compacted":               {2, 1, needsBoth + " cleanup.policy=compact", true, GiB, byWords, ""},
		"tiered":                  {2, 1, needsBoth + " confluent.tier.enable=true", true, GiB, byWords, ""},
		"too much":                {2, 1, needsBoth, true, 8e9, byWords, ""},
		"another broker has room": {3, 1, "", true, GiB, first + "reassign-replicas remove-replicas " + last, "rm -r /data/a/orders-0"},
		"another directory has room": {2, 2, "", true, GiB, first + "stop-broker move-replicas " + last,
			"rm -f /data/b/.kafka_cleanshutdown &&\n  mv /data/a/orders-0 /data/b/"},
	} {
		c, listing := failedCluster(want.brokers, want.dirs, want.config)
		files := []inventory.Source{c.file()}
		if want.listing {
			files = append(files, listing)
		}
		r := ask(t, answer.Scan{Free: want.free}, files)
		require.NotNil(t, r.Failure, name)
		assert.Equal(t, want.kinds, kinds(r), name)
		assert.Contains(t, commandsOf(r), want.command, name)
		assert.Equal(t, name == "nowhere to move", slices.ContainsFunc(r.Failure.Steps, func(s scan.Step) bool { return s.Deletes }), name)
		assert.True(t, r.AtRisk, name)
		assert.Empty(t, r.Free, name)
		assert.Contains(t, string(r.Text()), "1. Stop automatic restarts", name)
		assert.Equal(t, want.listing, strings.Contains(r.Failure.Steps[0].Title, "pause the producers"), name)
		assert.Equal(t, []string{"1.", "2.", "3.", "4."}, regexp.MustCompile(`(?m)^\d\.`).FindAllString(string(r.Text()), -1), name)
		checks := strings.Count(commandsOf(r), "refuse()")
		assert.Equal(t, checks, strings.Count(string(r.Text()), "refuse()"), "%s: the first screen has the commands", name)
		beforeLastStep, _, _ := strings.Cut(string(r.Text()), "\n4.")
		assert.LessOrEqual(t, strings.Count(beforeLastStep, "\n"), 35+20*checks, name)
		assert.NotContains(t, string(r.Text()), "cp -a", "%s: only the details have the alternatives", name)
		assert.NotContains(t, string(r.Text()), "No findings", name)
	}
}

func TestACommandChecksTheLocksOfAllLogDirs(t *testing.T) {
	listing := pastedText("ls.txt", "node.id=1\n"+listed("/data/a", "orders-0", 9, 9e9))
	for properties, want := range map[string]string{
		"node.id=1\nlog.dirs=/data/a,/data/b\n": "for dir in /data/a /data/b; do",
		"node.id=1\nlog.dirs=/data/a\n":         "for dir in /data/a; do",
	} {
		r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing, pastedText("server.properties", properties)}, "orders:cleanup.policy=delete")
		assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Commands[0], want)
	}
	c, full := failedCluster(2, 2, "") // a running broker reports its log directories
	c.Brokers[0].LogDirs[1].Cordoned = true
	assert.Contains(t, stepOf(t, askToFree(t, GiB, c, full), scan.StepRemoveReplicas).Commands[0], "for dir in /data/a /data/b; do")
}

func TestDeletedSegmentsAreStated(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth)
	c.Groups = []snapshot.Group{
		{Name: "slow", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: 3_999_999}}}},
		{Name: "fast", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: 4_000_000}}}},
	}
	r := askToFree(t, 1.5e9, c, listing)
	assert.Contains(t, stepOf(t, r, scan.StepEnlarge).Text, "about 1 GB that the broker has missed")
	text := stepOf(t, r, scan.StepDeleteSegments).Text
	assert.Contains(t, text, "This frees 3 GB. Permanently lost: the records of orders-0 "+
		"before offset 4000000 (33 % of its size, written before 13 October, 08:11 UTC). Not yet read by group slow, and possibly by others.")
	assert.Contains(t, text, "only while it is stopped")
}

func TestDeletionCoversOnlyWhatOtherWaysLack(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth)
	deleted := withLines(listing, "/data/a/orders-0", map[string]units.Bytes{"00000000000000000000.log.deleted": 1e9})
	r := askToFree(t, 1.5e9, c, deleted)
	assert.Contains(t, kinds(r), "remove-deleted-files copy-log-directory delete-segments")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Text, "before offset 3000000")

	r = askToFree(t, 1.5e9, c, withLines(deleted, "/data/a", map[string]units.Bytes{"java_pid7.hprof": 2e9}))
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, stepOf(t, r, scan.StepMoveOtherFiles).Text, "java_pid7.hprof (2 GB)")
	assert.NotContains(t, commandsOf(r), "hprof")

	beside := inventory.Source{Name: listing.Name, Data: regexp.MustCompile(`(?m)% /data/a$`).ReplaceAll(listing.Data, []byte("% /data"))}
	r = askToFree(t, 1.5e9, c, withLines(beside, "/data/logs", map[string]units.Bytes{"server.log.1": 3e9}))
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, stepOf(t, r, scan.StepMoveOtherFiles).Text, "/data/logs/server.log.1 (3 GB)")

	r = askToFree(t, 1.5e9, c, withLines(listing, "/data/a/old-0.0123abcd-delete", map[string]units.Bytes{"00000000000000000000.log": 3e9}))
	assert.NotContains(t, kinds(r), "delete-segments")
	assert.Contains(t, commandsOf(r), "rm -r /data/a/old-0.0123abcd-delete")

	r = askToFree(t, 1.5e9, c, withLines(listing, "/data/a/old-0.0123abcd-stray", map[string]units.Bytes{"00000000000000000000.log": 3e9}))
	assert.Contains(t, stepOf(t, r, scan.StepMoveOtherFiles).Text, "may be the only copy")
	assert.NotContains(t, commandsOf(r), "stray")
}

func TestNothingIsDeletedOnceThereIsRoom(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth)
	listing.Data = []byte(listed("/data/a", "orders-0", 9, 20e9))
	assert.Equal(t, "stop-restarts repair check-room start-broker remove-cause", kinds(askToFree(t, 1.5e9, c, listing)))
}

// A follower fetches from its log end, so it does not copy back the segments that an earlier recovery has deleted.
func TestEarlierDeletionIsNotMissed(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth)
	text := regexp.MustCompile(`.* 0+[1-4]000000\.log\n`).ReplaceAllString(string(listing.Data), "")
	listing.Data = []byte(strings.Replace(text, "9000389120 9000000000", "5000389120 5000000000", 1))
	r := askToFree(t, 0.5e9, c, listing)
	assert.Contains(t, stepOf(t, r, scan.StepEnlarge).Text, "about 1 GB that the broker has missed")
	assert.Contains(t, stepOf(t, r, scan.StepDeleteSegments).Text, "before offset 7000000")
}

func TestRoomGrowsWithTheReplicas(t *testing.T) {
	reserve := func(replicas int) units.Bytes {
		listing := inventory.Source{Name: "broker-1.txt", Data: []byte("node.id=1\n" + listed("/data/a", "orders-0", 9, 9e9+2*units.MiB))}
		for id := 1; id < replicas; id++ {
			listing = withLines(listing, fmt.Sprint("/data/a/orders-", id), map[string]units.Bytes{"00000000000000000000.log": 0})
		}
		c, _ := failedCluster(2, 1, "")
		r := ask(t, answer.Scan{}, []inventory.Source{c.file(), listing})
		assert.Contains(t, kinds(r), "stop-restarts enlarge-volume")
		i := slices.IndexFunc(r.LogDirs, func(d scan.LogDir) bool { return d.Reserve != nil })
		return *r.LogDirs[i].Reserve
	}
	assert.Equal(t, 100*units.MiB, reserve(401)-reserve(1))
}

func TestOnlyBrokerIsDown(t *testing.T) {
	_, listing := failedCluster(2, 1, "")
	free := func(properties string, settings ...string) *scan.Result {
		files := []inventory.Source{listing, {Name: "server.properties", Data: []byte("log.dirs=/data/a\n" + properties)}}
		return ask(t, answer.Scan{Free: 1.5e9}, files, settings...)
	}
	r := free("")
	assert.Equal(t, "stop-restarts enlarge-volume copy-log-directory check-room start-broker remove-cause", kinds(r))
	assert.Contains(t, strings.Join(r.Target.Notes, " "), "TOPIC:cleanup.policy=delete")
	assert.NotRegexp(t, `kafka-configs|--free`, string(r.Text()))

	const policy, tiered = "orders:cleanup.policy=delete", "remote.log.storage.system.enable=true\n"
	assert.Contains(t, stepOf(t, free("", policy), scan.StepDeleteSegments).Text, "before offset 3000000")
	assert.NotContains(t, kinds(free("", "cleanup.policy=delete")), "delete-segments", "each topic must be named")
	assert.NotContains(t, kinds(free(tiered, policy)), "delete-segments")
	assert.Contains(t, kinds(free(tiered, policy, "orders:remote.storage.enable=false")), "delete-segments")
}

func TestOnlyTodaysConfigPermitsADeletion(t *testing.T) {
	const created = "[2026-10-13 10:00:00,000] INFO Created log for partition orders-0 in /data/a/orders-0 with properties {%s} (kafka.log.LogManager)\n"
	const described = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: %s\n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
	for name, c := range map[string]struct {
		files   []string
		deletes bool
	}{
		"created with defaults":  {[]string{fmt.Sprintf(created, "min.insync.replicas=1")}, false},
		"created with delete":    {[]string{fmt.Sprintf(created, "cleanup.policy=delete")}, false},
		"compacted since":        {[]string{fmt.Sprintf(described, "cleanup.policy=compact"), fmt.Sprintf(created, "cleanup.policy=delete")}, false},
		"described by the tools": {[]string{fmt.Sprintf(described, "segment.bytes=1000000000")}, true},
	} {
		for _, capacity := range []units.Bytes{9e9, 20e9} { // stopped, and running
			files := []inventory.Source{
				{Name: "broker-1.txt", Data: []byte(listed("/data/a", "orders-0", 9, capacity))},
				{Name: "server.properties", Data: []byte("log.dirs=/data/a\nlog.retention.hours=168\n")},
			}
			for i, text := range c.files {
				files = append(files, inventory.Source{Name: fmt.Sprint("file", i), Data: []byte(text)})
			}
			text := string(ask(t, answer.Scan{Free: 1.5e9}, files).DetailedText())
			assert.Equal(t, c.deletes, strings.Contains(text, "xargs") || strings.Contains(text, "--add-config"), "%s on %s", name, capacity)
		}
	}
}

func TestInterruptedCleaning(t *testing.T) {
	_, listing := failedCluster(2, 1, "")
	listing = withLines(listing, "/data/a/orders-0", map[string]units.Bytes{"00000000000001000000.log.cleaned": 3e8})
	r := ask(t, answer.Scan{Free: 1e8}, []inventory.Source{listing}, "orders:cleanup.policy=delete")
	assert.Contains(t, stepOf(t, r, scan.StepCheckRoom).Title, "7.8 GB", "the closed segments and the reserve, less the unfinished copy")
	assert.NotContains(t, kinds(r), "delete-segments", "the file refutes the stated policy")
}

func TestEndedBrokerIsNotStoppedAgain(t *testing.T) {
	_, listing := failedCluster(2, 1, "")
	log := inventory.Source{Name: "server.log", Data: []byte("[2026-10-13 10:00:01,000] ERROR Error while appending records to orders-0 in dir /data/a\n" +
		"java.io.IOException: No space left on device\n")}
	r := ask(t, answer.Scan{Free: 1e9}, []inventory.Source{listing, log}, "orders:cleanup.policy=delete")
	assert.Contains(t, kinds(r), "delete-segments")
	assert.NotContains(t, kinds(r), "stop-broker")
}

func TestWhatIfDoesNotOverrideAKnownPolicy(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth+" cleanup.policy=compact")
	r := ask(t, answer.Scan{Free: GiB}, []inventory.Source{c.file(), listing}, "orders:cleanup.policy=delete")
	assert.NotContains(t, kinds(r), "delete-segments")
}

func TestStopNamesItsEffectOnProducers(t *testing.T) {
	for want, other := range map[string]topic{
		"other-0 has no leader":                   {replicas: 1},
		"other-0 is below min.insync.replicas":    {replicas: 2, config: needsBoth},
		"Producers that work now switch to other": {replicas: 2},
	} {
		c, _ := failedCluster(2, 2, "")
		other.name, other.rate, other.age = "other", 1e3, day
		c.placed = 2 // on /data/b of broker 1
		r := c.add(other).scan(t)
		assert.Contains(t, stepOf(t, r, scan.StepRestart).Text, want)
		assert.Equal(t, strings.HasPrefix(want, "other-0"), strings.Contains(string(r.Text()), "which blocks writes to other-0"), want)
	}
}

func TestReassignmentAvoidsTheBrokerThatIsStopped(t *testing.T) {
	c, listing := failedCluster(2, 2, "")
	c.Brokers[0].LogDirs[1].Cordoned = true
	r := askToFree(t, GiB, c, listing)
	drop := stepOf(t, r, scan.StepDropFollowers)
	assert.Contains(t, drop.Commands[1], "--bootstrap-server kafka-2:9092")
	assert.Contains(t, drop.Undo[0], `"replicas":[1,2]`)
	beforeStart, afterStart, _ := strings.Cut(string(r.DetailedText()), "Only then start")
	assert.NotContains(t, beforeStart, "move-back.json", "a paste from top to bottom would undo the reassignment")
	assert.Contains(t, afterStart, "move-back.json")
}

func TestStepsFitThePlatform(t *testing.T) {
	for address, want := range map[string]string{
		"kafka-2:9092":                                "systemd",
		"kafka-2.kafka-headless.ns.svc:9092":          "StatefulSet",
		"a-b-2.a-kafka-brokers.ns.svc:9092":           "KafkaNodePool",
		"b-2.a.c2.kafka.us-east-1.amazonaws.com:9098": "update-broker-storage",
		"ec2-1-2-3-4.compute-1.amazonaws.com:9092":    "systemd",
	} {
		c, _ := failedCluster(2, 1, "")
		c.Brokers[1].Address = address
		c.outside[[2]int32{2, 0}] = 300 * GiB
		r := c.scan(t)
		assert.Contains(t, string(r.Text()), want, address)
		assert.Equal(t, want == "update-broker-storage", !strings.Contains(string(r.DetailedText()), "collect.sh"), address)
	}
}

func TestLostQuorum(t *testing.T) {
	timeout := func(what string) snapshot.Gap {
		return snapshot.Gap{What: what, Reason: snapshot.Failed, Detail: "no response in time"}
	}
	controller := timeout(snapshot.GapReassignments)
	for name, want := range map[string]struct {
		unreachable bool
		gaps        []snapshot.Gap
		lost        bool
	}{
		"combined nodes":         {true, []snapshot.Gap{controller, timeout(snapshot.GapOffsets)}, true},
		"dedicated controllers":  {false, []snapshot.Gap{controller}, true},
		"the controller answers": {true, nil, false},
		"a slow cluster":         {false, []snapshot.Gap{controller, timeout(snapshot.GapOffsets)}, false},
		"a missing right":        {true, []snapshot.Gap{{What: snapshot.GapReassignments, Reason: snapshot.Denied}}, false},
	} {
		c := newCluster(2, 1, TiB).add(topic{name: "t", rate: 1e3, age: day})
		if c.Gaps = want.gaps; want.unreachable {
			c.Brokers[1].State, c.Brokers[1].LogDirs = snapshot.Unreachable, nil
		}
		r := c.scan(t)
		assert.Equal(t, want.lost, r.AtRisk, name)
		assert.Equal(t, want.lost, strings.Contains(r.Summary, "the quorum may be lost"), name)
	}
}

func TestSlowClusterWithASilentControllerIsUnknown(t *testing.T) {
	c := newCluster(2, 1, TiB).add(topic{name: "t", rate: 1e3, age: day})
	for _, what := range []string{snapshot.GapReassignments, snapshot.GapGroups} {
		c.Gaps = append(c.Gaps, snapshot.Gap{What: what, Reason: snapshot.Failed, Detail: "no response in time"})
	}
	r := c.scan(t)
	assert.False(t, r.AtRisk)
	gaps := scan.GapsOf(r)
	require.Len(t, gaps, 1)
	assert.Contains(t, gaps[0].Missing, "controller")
}

func TestStraysThatMayBeTheOnlyCopies(t *testing.T) {
	for name, want := range map[string]struct {
		brokers int
		topics  []string
		stray   string
		lost    bool
	}{
		"no topics":                          {3, nil, "orders-0", true},
		"the offsets of the only broker":     {1, []string{"t", "__consumer_offsets"}, "__consumer_offsets-7", true},
		"the cluster lacks the offsets":      {3, []string{"t"}, "__consumer_offsets-7", true},
		"the broker has them again":          {3, []string{"__consumer_offsets"}, "__consumer_offsets-0", true},
		"the offsets were reassigned":        {3, []string{"t", "__consumer_offsets"}, "__consumer_offsets-0", false},
		"a topic was deleted in its absence": {3, []string{"t"}, "orders-0", false},
	} {
		c := newCluster(want.brokers, 1, TiB)
		for _, each := range want.topics {
			c.add(topic{name: each, rate: 1e3, age: day})
		}
		text := listed("/data/a", want.stray+".0123abcd-stray", 9, 0)
		for i, each := range want.topics {
			if i%want.brokers == 0 {
				_, replica, _ := strings.Cut(listed("/data/a", each+"-0", 1, 0), "\n\n")
				text += "\n" + replica
			}
		}
		r := ask(t, answer.Scan{}, []inventory.Source{c.file(), {Name: "broker-1.txt", Data: []byte(text)}})
		assert.Equal(t, want.lost, r.AtRisk, name)
		assert.Equal(t, want.lost, slices.Contains(found(r), scan.MetadataLost), name)
		details := strings.Join(strings.Fields(string(r.DetailedText())), " ")
		assert.Regexp(t, `may be the only cop(y|ies)`, details, name)
		assert.Equal(t, !want.lost, strings.Contains(details, "delete the directory"), name)
	}
}

func TestFailuresInABrokersLog(t *testing.T) {
	const (
		emptied = "[2026-10-13 10:00:00,000] WARN [LogLoader partition=table-0, dir=/data/a] Found invalid offset during recovery. " +
			"Deleting the corrupt segment and creating an empty one with starting offset 500 (kafka.log.LogLoader)\n"
		died = "[2026-10-13 10:00:00,000] ERROR [kafka-log-cleaner-thread-0]: Error due to (kafka.log.LogCleaner)\n"
	)
	c := newCluster(2, 1, TiB).add(topic{name: "table", replicas: 2, rate: 1e5, age: 9 * day, config: "cleanup.policy=compact", edit: compactedTo(GiB)})
	with := func(log string, others ...inventory.Source) *scan.Result {
		return ask(t, answer.Scan{}, append(others, inventory.Source{Name: "broker-2.log", Data: []byte(log)}))
	}
	for _, r := range []*scan.Result{with(emptied, c.file()), with(emptied)} {
		assert.True(t, r.AtRisk)
		assert.Equal(t, []string{"segments-emptied table"}, found(r))
		assert.Regexp(t, `^Recovery has emptied segments of table-0\.`, r.Summary)
	}
	assert.Equal(t, []string{"cleaner-stalled"}, found(with(died)))

	r := with(died, c.file())
	assert.Equal(t, []string{"cleaner-stalled table"}, found(r))
	assert.Empty(t, r.Warnings)
	assert.EqualValues(t, 2, *r.LogDirs[0].Broker)
	assert.Greater(t, *r.LogDirs[0].Peak, 2**r.LogDirs[1].Peak, "only the replica of broker 2 grows without compaction")
}

func TestMoveBackNamesTheOldLogDirectory(t *testing.T) {
	o := newCluster(1, 2, TiB).add(topic{name: "t", rate: 1e5, age: 7 * day}).free(t, GiB, "1:/data/a").Free[0]
	assert.Contains(t, o.Commands[0], `"log_dirs":["/data/b"]`)
	assert.Contains(t, o.Undo[0], `"log_dirs":["/data/a"]`)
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
	assert.Equal(t, scan.Full, r.LogDirs[0].Verdict)
	assert.Equal(t, "stop-restarts enlarge-volume check-room remove-cause", kinds(r))
	assert.Contains(t, r.Free[0].Note, "can be full before")
}

// The ways to free a healthy log directory would delete the only records that are still served.
func TestOtherFilesBesideAnOfflineLogDirectory(t *testing.T) {
	t.Parallel()
	c, _ := failedCluster(2, 2, "")
	text := "/data/dumps:\n-rw-r--r-- 1 kafka kafka 3000000000 2026-01-01 00:00:00.000000000 +0000 java.hprof\n\n" + listed("/data/a", "orders-0", 9, 0) +
		"\nFilesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 12000000000 12000000000 0 100% /data\n"
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), {Name: "broker-1.txt", Data: []byte(text)}})
	assert.Contains(t, stepOf(t, r, scan.StepMoveOtherFiles).Text, "/data/dumps")
}

func TestFreeDoesNotTurnToAHealthyLogDirectory(t *testing.T) {
	for _, dirs := range []int{1, 2} {
		c, listing := failedCluster(2, dirs, "")
		listing.Data = []byte(listed("/data/a", "orders-0", 9, 0))
		if dirs > 1 { // Kafka does not measure an offline directory
			c.file() // measures the others
			c.capacity = 0
			c.Brokers[0].LogDirs[0].Total, c.Brokers[0].LogDirs[0].Usable = nil, nil
		}
		for _, files := range [][]inventory.Source{{c.file()}, {c.file(), listing}} {
			r := ask(t, answer.Scan{Free: GiB}, files)
			assert.EqualValues(t, 1, *r.Target.Broker)
			assert.Empty(t, r.Free)
			assert.Regexp(t, "without a listing|output of collect.sh", strings.Join(r.Target.Notes, " "))
			assert.NotContains(t, string(r.Text()), "kafka-configs")
		}
		assert.NotEmpty(t, c.free(t, GiB, "2").Free, "unless it is named")
	}
}

func TestRoomCheckCoversSkippedSteps(t *testing.T) {
	c, listing := failedCluster(2, 1, "")
	r := askToFree(t, 1e9, c, listing)
	assert.Regexp(t, `orders-0 still there, the command requires 1\.\d+ GB`, stepOf(t, r, scan.StepCheckRoom).Text)
	assert.Regexp(t, `test -e /data/a/orders-0 && echo 1\d{6} \|\| echo \d{5}\)`, stepOf(t, r, scan.StepCheckRoom).Commands[0])
	assert.Contains(t, stepOf(t, r, scan.StepDropFollowers).Commands[1], "--bootstrap-server kafka-2:9092")

	c, listing = failedCluster(2, 1, needsBoth)
	assert.Empty(t, stepOf(t, askToFree(t, 1e9, c, listing), scan.StepCheckRoom).Text)
}

func TestTooLargeASizeNamesWhatAStartNeeds(t *testing.T) {
	c, listing := failedCluster(2, 1, needsBoth)
	assert.Regexp(t, `ask for less: 9\d(\.\d)?MB is enough for a start`, strings.Join(askToFree(t, 8e9, c, listing).Target.Notes, " "))
}

func TestFailedWriteInABrokersLog(t *testing.T) {
	const (
		rolled = "[2026-10-13 14:10:00,000] INFO [LocalLog partition=orders-0, dir=/data/a] Rolled new log segment at offset 9\n"
		failed = rolled + "[2026-10-13 14:10:01,000] ERROR Error while appending records to orders-0 in dir /data/a\n" +
			"java.io.IOException: No space left on device\n\tat java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)\n"
		started = "[2026-10-13 15:00:00,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started\n"
		last    = "start-broker remove-cause"
	)
	with := func(log string, others ...inventory.Source) *scan.Result {
		return ask(t, answer.Scan{}, append(others, inventory.Source{Name: "server.log", Data: []byte(log)}))
	}
	withFree := func(free units.Bytes) inventory.Source {
		return inventory.Source{Name: "broker-1.txt", Data: []byte(listed("/data/a", "orders-0", 9, 9e9+free))}
	}
	r := with(failed)
	assert.True(t, r.AtRisk)
	assert.Equal(t, []string{scan.WriteFailed}, found(r))
	assert.Equal(t, "stop-restarts list-files enlarge-volume check-room "+last, kinds(r))

	assert.Equal(t, "stop-restarts enlarge-volume copy-log-directory check-room "+last, kinds(with(failed, withFree(50e6))))
	assert.Equal(t, "stop-restarts repair check-room "+last, kinds(with(failed, withFree(90e9))))
	assert.NotContains(t, found(with(failed, withFree(0))), scan.WriteFailed, "df says it already")
	broken := inventory.Source{Name: "broker-2.log", Data: []byte(strings.NewReplacer("No space left on device", "Input/output error",
		"/data/a", "/data/b", "14:10:01", "14:20:01").Replace(failed))}
	assert.Contains(t, found(with(failed, withFree(0), broken)), scan.WriteFailed, "df does not explain another error")
	late := inventory.Source{Name: "server-2.log", Data: broken.Data}
	assert.Contains(t, found(ask(t, answer.Scan{}, []inventory.Source{withFree(0), {Name: "server-1.log", Data: []byte(failed)}, late})), scan.WriteFailed)

	for why, r := range map[string]*scan.Result{
		"the log may be in another time zone":  with(strings.ReplaceAll(failed, " 14:10", " 09:10"), withFree(90e9)),
		"a failed start has written the files": with(strings.ReplaceAll(failed, " 14:10", " 10:03"), withFree(50e6)),
		"the listing is of another directory":  with(strings.NewReplacer(" 14:10", " 10:03", "/data/a", "/data/b").Replace(failed), withFree(90e9)),
	} {
		assert.Contains(t, r.Failure.Steps[0].Title, "is still offline", why)
	}

	healthy := newCluster(2, 1, TiB).add(topic{name: "t", rate: 1e3, age: day}).file()
	for name, r := range map[string]*scan.Result{
		"a later start":         with(failed+started, withFree(90e9)),
		"a newer listing":       with(strings.ReplaceAll(failed, " 14:10", " 10:03"), withFree(90e9)),
		"an uneventful log":     with(rolled, withFree(90e9)),
		"a scan sees it run":    with(strings.ReplaceAll(failed, " 14:10", " 10:00"), healthy),
		"beside a healthy scan": with(rolled, healthy),
	} {
		assert.Nil(t, r.Failure, name)
		assert.NotContains(t, found(r), scan.WriteFailed, name)
	}
}

func TestNoReplicaIsMovedBesideItsUnfinishedCopy(t *testing.T) {
	for copied, isMoved := range map[string]bool{"orders-0": false, "orders-1": true} {
		c, listing := failedCluster(2, 1, "")
		listing.Data = append(listing.Data, "\n"+listed("/data/b", copied+".0123456789abcdef0123456789abcdef-future", 1, 100e9)...)
		assert.Equal(t, isMoved, strings.Contains(commandsOf(askToFree(t, 1e9, c, listing)), "mv /data/a/orders-0 /data/b/"), copied)
	}
}

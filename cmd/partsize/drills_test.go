package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// drills fill a disk, follow the printed recovery steps, and count the records. Each fails unless it has followed its kinds of steps.
// Topics have one replica, unless the step is about another: a second copy would hide a loss.
var drills = []struct {
	name  string
	kinds []string
	run   func(*drill)
}{
	{"enlarge", []string{"stop-restarts", "enlarge-volume", "check-room", "start-broker", "remove-cause"}, drillEnlarge},
	{"other files", []string{"list-files", "move-other-files", "repair", "restart-broker"}, drillOtherFiles},
	{"deleted files", []string{"remove-deleted-files"}, drillDeletedFiles},
	{"move", []string{"stop-broker", "move-replicas"}, drillMove},
	{"followers", []string{"reassign-replicas", "drop-followers", "remove-replicas"}, drillFollowers},
	{"copy", []string{"copy-log-directory"}, drillCopy},
	{"oldest segments", []string{"delete-segments"}, drillOldestSegments},
	{"failed log directory", nil, drillFailedLogDir},
	{"waiting producer", nil, drillWaitingProducer},
	{"log cleaner", nil, drillLogCleaner},
	{"start on a full disk", []string{"save-strays"}, drillStartOnFullDisk},
}

func TestEveryKindOfStepHasADrill(t *testing.T) {
	source, err := os.ReadFile(repository + "/calc/internal/question/scan/steps.go")
	require.NoError(t, err)
	var kinds, drilled []string
	for _, match := range regexp.MustCompile(`(?m)^\tStep\w+ .*= "(.+)"`).FindAllStringSubmatch(string(source), -1) {
		kinds = append(kinds, match[1])
	}
	for _, d := range drills {
		drilled = append(drilled, d.kinds...)
	}
	assert.ElementsMatch(t, kinds, drilled)

	reference, err := os.ReadFile(repository + "/docs/json/output.md")
	require.NoError(t, err)
	for _, kind := range kinds {
		assert.Contains(t, string(reference), "`"+kind+"`")
	}
}

func TestRealBrokersFullDisk(t *testing.T) {
	shortenScans(t, time.Second)
	for _, each := range drills {
		t.Run(each.name, func(t *testing.T) {
			t.Parallel()
			d := &drill{T: t}
			each.run(d)
			assert.Subset(t, d.followed, each.kinds)
		})
	}
}

// fillOnlyBroker stops the only broker with a full disk.
func (d *drill) fillOnlyBroker(mebibytes int) {
	d.begin(1, mebibytes)
	d.create("audit")
	d.create("orders")
	d.write("audit", 5)
	d.fill("orders")
}

// fillSecondLogDir takes the second log directory of the only broker offline. before runs while it has room.
func (d *drill) fillSecondLogDir(before func()) {
	d.begin(1, 96, filepath.Join(d.TempDir(), "data"))
	before()
	var onVolume string
	for _, topic := range []string{"audit", "clicks", "orders", "views"} {
		d.create(topic)
		d.write(topic, 5)
		if d.exists(topic + "-0") {
			onVolume = topic
		}
	}
	d.fill(onVolume)
}

func drillEnlarge(d *drill) {
	d.fillOnlyBroker(96)
	d.follow(d.scan(d.podListing()), byWords{"enlarge-volume": func() { d.volume.Double(d.T) }})
	d.count()
}

// The producer retries more records than the room for a start can hold.
func drillWaitingProducer(d *drill) {
	d.begin(1, 96)
	d.volume.LeaveFree(d.T, 50<<10)
	d.create("orders")
	d.fill("orders")
	waiting := d.client(kgo.UnknownTopicRetries(-1))
	for range 30 * recordsPerMegabyte {
		waiting.Produce(d.Context(), &kgo.Record{Topic: "orders", Value: make([]byte, 10_000)}, nil)
	}
	r := d.scan(d.manualListing(), d.cluster.ServerLog(1))
	require.EqualValues(d, 30*recordsPerMegabyte, waiting.BufferedProduceRecords())
	d.follow(r, byWords{"stop-restarts": waiting.Close, "enlarge-volume": func() { d.leaveCheckedRoom(r) }})
	d.staysUp()
	d.count()
}

// No key repeats, so the log cleaner copies every closed segment in full. The first copy fills the disk.
func drillLogCleaner(d *drill) {
	d.begin(1, 200)
	d.create("profiles")
	alter := "kafka-configs.sh " + d.connect() + " --alter --entity-type topics --entity-name profiles --add-config "
	d.shell(alter + "segment.bytes=16777216")
	d.write("profiles", 56)
	d.volume.LeaveFree(d.T, 8<<10)
	d.shell(alter + "cleanup.policy=compact")
	d.cluster.WaitForEnd(d.T, d.broker)
	require.True(d, d.isFull() && d.exists("profiles-0/*.log.cleaned"))

	r := d.scan(d.manualListing())
	d.follow(r, byWords{"enlarge-volume": func() { d.leaveCheckedRoom(r) }})
	d.staysUp()
	assert.True(d, d.cluster.Logged(d.broker, "cleaned log profiles-0"), "the cleaning has finished")
	d.count()
}

func drillCopy(d *drill) {
	d.fillOnlyBroker(96)
	larger := filepath.Join(d.TempDir(), "larger")
	d.follow(d.scan(d.manualListing()), byWords{"copy-log-directory": func() {
		d.shell(fmt.Sprintf("cp -a %s %s", d.volume.LogDir(), larger))
		d.cluster.ReplaceLogDir(d.T, d.broker, d.volume.LogDir(), larger)
	}})
	d.count()
}

func drillOtherFiles(d *drill) {
	dump := func() string { return filepath.Join(d.volume.LogDir(), "java_pid1.hprof") }
	d.fillSecondLogDir(func() { require.NoError(d, os.WriteFile(dump(), make([]byte, 20<<20), 0o600)) })
	r := d.scan(append(d.scanLive(), "--free", "10MiB")...)

	// The operator stops after the check, and scans again before the restart.
	r.Failure.Steps = r.Failure.Steps[:len(r.Failure.Steps)-2]
	d.follow(r, byWords{"move-other-files": func() { d.shell(fmt.Sprintf("mv %s %s", dump(), d.TempDir())) }})
	d.follow(d.scan(d.scanLive()...), nil)
	d.count()
}

func drillDeletedFiles(d *drill) {
	d.begin(1, 96)
	for _, topic := range []string{"expired", "removed", "orders"} {
		d.create(topic)
	}
	const olderThanRetention = 8 * 24 * time.Hour
	kafkatest.Produce(d.T, d.cluster.Client, "expired", 0, 8*recordsPerMegabyte, 10_000, time.Now().Add(-olderThanRetention), 0)
	d.write("removed", 8)
	d.write("orders", 45)
	// Kafka removes these files a minute after the retention check or the request, so the disk fills up before then.
	require.Eventually(d, func() bool { return d.exists("expired-0/*.log.deleted") }, 6*time.Minute, 250*time.Millisecond)
	request := kmsg.NewPtrDeleteTopicsRequest()
	request.Topics = []kmsg.DeleteTopicsRequestTopic{{Topic: new("removed")}}
	_, err := request.RequestWith(d.Context(), d.cluster.Client)
	require.NoError(d, err)
	require.Eventually(d, func() bool { return d.exists("removed-0.*-delete") }, time.Minute, 250*time.Millisecond)
	d.fill("orders")
	require.True(d, d.exists("expired-0/*.log.deleted") && d.exists("removed-0.*-delete"))
	delete(d.acked, "expired")
	delete(d.acked, "removed")

	d.follow(d.scan(d.manualListing(), "--free", "12MiB"), nil)
	d.count()
}

// oddName needs quotes in every command.
const oddName = "Kafka's data"

func drillMove(d *drill) {
	d.dirName = oddName
	d.fillSecondLogDir(func() {})
	d.follow(d.scan(append(d.scanLive(), "--free", "20MiB")...), nil)
	d.count()
}

func drillOldestSegments(d *drill) {
	d.fillOnlyBroker(1200) // a default segment has 1 GiB
	d.follow(d.scan(d.manualListing(), d.cluster.ServerProperties(1), "orders:cleanup.policy=delete", "--free", "20MiB"), nil)
	assert.NotContains(d, d.lost, "audit")
	d.count()
}

// The broker has unlocked the log directory that has failed, and still runs. No command touches its other one, which has no room for a
// replica.
func drillFailedLogDir(d *drill) {
	other := kafkatest.MountVolume(d.T, 40)
	d.dirName = oddName
	d.begin(2, 96, other.LogDir())
	// Kafka chooses the log directory with the fewest replicas, so one topic of each pair is on the small volume.
	onVolume := func(name string, replicas ...int32) (found string) {
		for _, topic := range []string{name + "1", name + "2"} {
			d.create(topic, replicas...)
			d.write(topic, 1)
			if d.exists(topic + "-0") {
				found = topic
			}
		}
		require.NotEmpty(d, found)
		return found
	}
	single, followed := onVolume("orders"), onVolume("wide", 1, 2)
	d.shell("kafka-configs.sh " + d.connect() + " --alter --entity-type topics --add-config segment.bytes=4194304 --entity-name " + single)
	other.LeaveFree(d.T, 6<<10)
	d.write(followed, 10)
	require.NoError(d, os.WriteFile(filepath.Join(d.volume.LogDir(), single+"-0", "00000000000000000000.log.deleted"), make([]byte, 2<<20), 0o600))
	d.fill(single)

	r := d.scan(append(d.scanLive(), "--free", "30MiB")...)
	require.False(d, d.cluster.HasEnded(d.broker))
	d.follow(r, nil)
	assert.Subset(d, d.followed, []string{"stop-broker", "remove-deleted-files", "remove-replicas", "delete-segments"})
	d.count()
}

// Broker 3 can take the follower of orders, but already has a replica of wide.
func drillFollowers(d *drill) {
	d.begin(3, 96)
	d.create("audit")
	d.create("wide", 1, 2, 3)
	d.create("orders", 1, 2)
	d.write("audit", 5)
	d.write("wide", 30)
	d.fill("orders")
	r := d.scan(append(d.scanLive(), "--free", "65MiB", "--on", "2")...)
	d.follow(r, nil)
	d.count()
	require.False(d, d.exists("wide-0") || d.exists("orders-0"), "the broker has copied a replica back")

	last := r.Failure.Stages()[3].Then // they follow the start
	d.shell(untilComplete(last[len(last)-1].Commands))
	assert.Regexp(d, `Replicas: 1,2,3\s+Isr: \d,\d,\d`, d.shell("kafka-topics.sh "+d.connect()+" --describe --topic wide"))

	// Without broker 1, the cluster has no controller.
	d.cluster.KillBroker(1)
	r = d.scan("--bootstrap-server", d.cluster.Address(3, kafkatest.Plaintext))
	assert.True(d, r.Failure.NoController)
	assert.Equal(d, []int32{1}, r.Failure.Unreachable)
}

// This drill ignores the first step. It shows the loss that the step prevents, and then restores the records as the manual says.
func drillStartOnFullDisk(d *drill) {
	d.begin(1, 96)
	d.create("audit")
	d.create("orders")
	d.write("audit", 5)
	// Like any broker that is older than a minute. Without an index entry, the start crashes before it can empty the log.
	require.Eventually(d, func() bool {
		info, err := os.Stat(filepath.Join(d.volume.LogDir(), "__cluster_metadata-0", "00000000000000000000.log"))
		return err == nil && info.Size() > 5000
	}, 3*time.Minute, 250*time.Millisecond)
	d.fill("orders")
	d.volume.UseUp(d.T)
	d.cluster.StartOnce(d.T, 1)
	r := d.scan(d.manualListing(), d.cluster.ServerLog(1))
	require.True(d, slices.ContainsFunc(r.Findings, func(f answer.ScanFinding) bool { return f.ID == "segments-emptied" }))

	d.volume.Double(d.T)
	d.cluster.StartBroker(d.T, 1)
	require.Eventually(d, func() bool { return d.exists("audit-0.*-stray") && d.exists("orders-0.*-stray") }, time.Minute, 250*time.Millisecond)
	r = d.scan(append(strings.Fields(d.connect()), d.manualListing())...)
	require.True(d, r.Failure.LostMetadata)
	require.Empty(d, r.Topics, "no record can be read")
	d.follow(r, byWords{"save-strays": func() { d.shell(fmt.Sprintf("cp -a %s/*-stray %s", d.volume.LogDir(), d.TempDir())) }})

	for topic := range d.acked {
		d.create(topic)
		require.Eventually(d, func() bool { return d.exists(topic + "-0/partition.metadata") }, time.Minute, 100*time.Millisecond)
	}
	d.cluster.StopBroker(d.T, 1)
	d.shell(fmt.Sprintf(`cd %s
		for p in audit-0 orders-0; do find $p -type f ! -name partition.metadata -delete; mv $p.*-stray/*.log $p/; done
		rm .kafka_cleanshutdown`, d.volume.LogDir()))
	d.cluster.StartBroker(d.T, 1)
	d.count()
}

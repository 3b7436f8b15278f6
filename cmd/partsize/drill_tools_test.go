package main

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/collectscript"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// This file has the tools of the drills in drills_test.go.

const recordsPerMegabyte = 100

// drill is a cluster with default configs, in which the last log directory of one broker is on a small volume. Each topic has
// one partition.
type drill struct {
	*testing.T
	cluster *kafkatest.Cluster
	broker  int
	volume  kafkatest.Volume
	dirName string // of the log directory on the volume, unless it is the usual one
	screen  string // the details of the last scan

	mu       sync.Mutex
	sent     uint64
	acked    map[string]map[int64]uint64 // by topic and offset: the number in the record
	lost     map[string]int64            // by topic: the offset before which a step says that records are lost
	followed []string                    // the kinds of steps
}

// begin starts the cluster. Broker 1 is the controller, so with several brokers, the small volume is that of broker 2.
func (d *drill) begin(brokers, mebibytes int, otherLogDirs ...string) {
	d.broker = min(brokers, 2)
	d.volume = kafkatest.MountVolume(d.T, mebibytes)
	d.volume.Name = cmp.Or(d.dirName, d.volume.Name)
	d.acked = map[string]map[int64]uint64{}
	d.lost = map[string]int64{}
	d.cluster = kafkatest.Start(d.T, kafkatest.Options{
		Brokers: brokers, Defaults: true,
		LogDirs: map[int][]string{d.broker: append(otherLogDirs, d.volume.LogDir())},
	})
}

func (d *drill) client(options ...kgo.Opt) *kgo.Client {
	client, err := kafkatest.NewClient(d.cluster.Address(1, kafkatest.Plaintext), options...)
	require.NoError(d, err)
	return client
}

func (d *drill) connect() string {
	return "--bootstrap-server " + d.cluster.Address(1, kafkatest.Plaintext)
}

func (d *drill) shell(script string) string { return d.cluster.Shell(d.T, script) }

// create creates a topic, by default with one replica.
func (d *drill) create(topic string, replicas ...int32) {
	if replicas == nil {
		replicas = []int32{int32(d.broker)}
	}
	client := d.client()
	defer client.Close()
	kafkatest.CreateTopic(d.T, client, topic, [][]int32{replicas})
	if d.acked[topic] == nil {
		d.acked[topic] = map[int64]uint64{}
	}
}

func (d *drill) isFull() bool { return d.cluster.Logged(d.broker, "No space left on device") }

// write writes some MB of numbered records, or fewer if the disk fills up.
func (d *drill) write(topic string, megabytes int) {
	client := d.client(kgo.UnknownTopicRetries(-1))
	defer client.Close()
	for range megabytes {
		answers := make(chan error, recordsPerMegabyte)
		for range recordsPerMegabyte {
			d.sent++
			value := make([]byte, 10_000)
			binary.BigEndian.PutUint64(value, d.sent)
			client.Produce(d.Context(), &kgo.Record{Topic: topic, Key: value[:8], Value: value}, func(r *kgo.Record, err error) {
				if err == nil {
					d.mu.Lock()
					d.acked[topic][r.Offset] = binary.BigEndian.Uint64(r.Value)
					d.mu.Unlock()
				}
				answers <- err
			})
		}
		for pending := recordsPerMegabyte; pending > 0; {
			select {
			case <-answers:
				pending--
			case <-time.After(time.Second):
				if d.isFull() {
					return
				}
			}
		}
	}
}

// fill writes to a topic until Kafka gives up the log directory.
func (d *drill) fill(topic string) {
	d.write(topic, 2000)
	require.True(d, d.isFull())
	if len(d.cluster.LogDirs(d.broker)) == 1 {
		d.cluster.WaitForEnd(d.T, d.broker)
	}
}

// collected runs the printed commands for collect.sh on this host, and returns the path of the output. The test's broker has its
// properties file in no usual place.
func (d *drill) collected(commands string) string {
	script, file := filepath.Join(d.TempDir(), "script"), filepath.Join(d.TempDir(), "collected.txt")
	require.NoError(d, os.WriteFile(script, []byte(collectscript.Text), 0o600))
	local := strings.NewReplacer("partsize scan --script", "cat "+script, "ssh HOST sudo sh", "sh -s -- "+d.cluster.ServerProperties(d.broker))
	d.shell(local.Replace(commands) + "; cp collected*.txt " + file)
	return file
}

// manualCommands returns the lines of docs/disk-full.md that match a pattern.
func (d *drill) manualCommands(pattern string) string {
	manual, err := os.ReadFile(repository + "/docs/disk-full.md")
	require.NoError(d, err)
	return string(regexp.MustCompile(pattern).Find(manual))
}

// manualListing is the output that docs/disk-full.md asks for, for a cluster in which no broker runs.
func (d *drill) manualListing() string {
	return d.collected(d.manualCommands(`(?m)^partsize scan --script .*\nssh .*\.txt$`))
}

// podListing is the listing that docs/disk-full.md asks for in a temporary pod.
func (d *drill) podListing() string {
	file := filepath.Join(d.TempDir(), fmt.Sprintf("broker-%d.txt", d.broker))
	command := d.manualCommands(`(?m)^\(ls -lR .*\.txt$`)
	d.shell(strings.ReplaceAll(command, "LOG_DIRS", strings.Join(d.cluster.LogDirs(d.broker), " ")) + "; cp broker*.txt " + file)
	return file
}

// scan returns the answer for a cluster that has failed.
func (d *drill) scan(args ...string) *answer.ScanResult {
	r, code := runScan(d.T, args...)
	_, d.screen, _ = runIn(d.T, append([]string{"scan", "--details"}, args...)...)
	d.Log(r.Summary)
	require.Equal(d, exitFinding, code)
	require.NotNil(d, r.Failure)
	return r
}

// scanLive waits until a scan sees the failure. It returns the arguments of further scans, with the listing that this one
// asks for.
func (d *drill) scanLive() []string {
	connect := strings.Fields(d.connect())
	r := scannedCluster{Cluster: d.cluster, connect: connect}.await(d.T, nil, func(r *answer.ScanResult) bool {
		return r.Failure != nil && len(r.Failure.Stopped)+len(r.Failure.Offline) > 0
	})
	steps := r.Failure.Steps
	require.EqualValues(d, "stop-restarts", steps[0].Kind)
	require.EqualValues(d, "list-files", steps[1].Kind)
	d.followed = append(d.followed, "list-files")
	return append(connect, d.collected(strings.Join(steps[1].Commands, "\n")))
}

// untilComplete returns a script with the commands of a reassignment, which repeats the last one.
func untilComplete(commands []string) string {
	last := len(commands) - 1
	return strings.Join(commands[:last], "\n") + "\nwhile " + commands[last] + " | grep 'in progress'; do sleep 1; done"
}

var statedLoss = regexp.MustCompile(`(\S+)-0 before offset (\d+)`)

// byWords has what the operator does for the steps that are only words, by their kind.
type byWords map[string]func()

// follow runs the commands of all steps as they are printed. Of the ways that are only words, it takes the chosen ones.
func (d *drill) follow(r *answer.ScanResult, chosen byWords) {
	printed := d.volume.LogDir()
	for _, step := range r.Failure.Steps {
		if step.Kind == "repair" { // the volume has room
			break
		}
		if step.Kind == "check-room" {
			require.Equal(d, "Not enough room\n", d.shell("! ("+step.Commands[0]+")"), "the check fails on the full disk")
		}
	}
	for _, step := range r.Failure.Steps {
		kind := string(step.Kind)
		script := strings.Join(step.Commands, "\n")
		switch kind {
		case "stop-restarts", "repair": // nothing restarts these brokers, and their only fault is the disk
			if pause := chosen[kind]; pause != nil {
				require.Contains(d, step.Title, "pause the producers")
				pause()
			}
		case "enlarge-volume", "move-other-files", "copy-log-directory", "save-strays":
			if d.shell(strings.ReplaceAll(script, "sudo ", "")); chosen[kind] == nil { // the drills run as root
				continue
			}
			chosen[kind]()
		case "stop-broker":
			for _, command := range d.printedScripts() {
				if !d.cluster.HasEnded(d.broker) { // as if this step were skipped
					assert.Contains(d, d.changesNothing(command), "The broker is running")
				}
			}
			d.cluster.StopBroker(d.T, d.broker)
		case "reassign-replicas", "drop-followers":
			d.shell(untilComplete(step.Commands))
		case "remove-deleted-files", "move-replicas", "remove-replicas", "delete-segments":
			require.True(d, d.cluster.HasEnded(d.broker), "%s needs a stopped broker", kind)
			d.changeFiles(d.asPrinted(script))
		case "check-room":
			dirs := d.cluster.LogDirs(d.broker)
			require.Contains(d, d.shell(strings.ReplaceAll(script, printed, dirs[len(dirs)-1])), "OK")
		case "restart-broker":
			d.cluster.StopBroker(d.T, d.broker)
			d.cluster.StartBroker(d.T, d.broker)
		case "start-broker":
			require.True(d, d.cluster.HasEnded(d.broker))
			d.cluster.StartBroker(d.T, d.broker)
		case "remove-cause":
			scannedCluster{Cluster: d.cluster, connect: strings.Fields(d.connect())}.await(d.T, nil,
				func(r *answer.ScanResult) bool { return r.Failure == nil })
		default:
			d.Fatalf("no drill follows a step of the kind %q", kind)
		}
		d.Logf("%s: %s\n%s", step.Title, step.Text, script)
		d.followed = append(d.followed, kind)
		for _, match := range statedLoss.FindAllStringSubmatch(step.Text, -1) {
			require.True(d, step.Deletes)
			d.lost[match[1]], _ = strconv.ParseInt(match[2], 10, 64)
		}
	}
}

var (
	printedScript = regexp.MustCompile(`(?ms)^ *sh -c '\(\n.*?\)'$`)
	continuation  = regexp.MustCompile(` \\\n +`)
)

// printedScripts returns the commands that change a broker's files, as a terminal shows them.
func (d *drill) printedScripts() []string {
	return printedScript.FindAllString(d.screen, -1)
}

// asPrinted returns one of [drill.printedScripts], given its text in the JSON.
func (d *drill) asPrinted(command string) string {
	for _, printed := range d.printedScripts() {
		if slices.Equal(strings.Fields(continuation.ReplaceAllString(printed, " ")), strings.Fields(command)) {
			return printed
		}
	}
	require.Fail(d, "the command is not printed", command)
	return ""
}

// changeFiles runs a command with sudo. First it tries what must change nothing: a part of it, and a user without permission.
func (d *drill) changeFiles(command string) {
	d.changesNothing(command[strings.Index(command, "\n"):])
	d.changesNothing(command[:strings.LastIndex(command, "\n")] + "\n'")
	assert.Contains(d, d.changesNothing("setpriv --reuid=65534 --regid=65534 --clear-groups "+command), "Permission denied\nCannot read")
	sudo, _ := exec.LookPath("sudo")
	d.shell(cmp.Or(sudo, "env") + command)
}

// changesNothing pastes text into an interactive shell, checks that the small volume keeps its files, and returns the output.
func (d *drill) changesNothing(text string) string {
	files := func() string { return d.shell("find " + d.volume.Mount + " -name '0*.log*' | sort") }
	before, shell := files(), exec.Command("setsid", "-w", "bash", "--norc", "-i")
	shell.Stdin, shell.Env = strings.NewReader(text+"\n"), []string{"PATH=" + os.Getenv("PATH"), "HISTFILE="}
	out, _ := shell.CombinedOutput() // it is meant to fail
	require.NotEmpty(d, out, "the shell has not started")
	require.Equal(d, before, files(), "%s", out)
	return string(out)
}

// leaveCheckedRoom frees no more than the printed check requires.
func (d *drill) leaveCheckedRoom(r *answer.ScanResult) {
	check := r.Failure.Stages()[2].Commands[0]
	kibibytes, err := strconv.Atoi(regexp.MustCompile(`< (\d+)`).FindStringSubmatch(check)[1])
	require.NoError(d, err)
	d.volume.LeaveFree(d.T, kibibytes)
}

// staysUp checks that no write fails for a minute.
func (d *drill) staysUp() {
	require.Never(d, func() bool { return d.isFull() || d.cluster.HasEnded(d.broker) }, time.Minute, time.Second)
}

// count lets a retention check run, and then reads every acknowledged record whose loss no step has stated.
func (d *drill) count() {
	d.cluster.WaitForRetention(d.T, d.broker)
	var written, stated, read int
	for topic, acked := range d.acked {
		found := d.read(topic)
		missing := 0
		for offset, number := range acked {
			written++
			switch {
			case found[offset] == number:
				read++
			case offset >= d.lost[topic]:
				missing++
			}
			if offset < d.lost[topic] {
				stated++
			}
		}
		assert.NotEmpty(d, acked, topic)
		assert.Zero(d, missing, "records of %s are lost", topic)
	}
	assert.False(d, d.cluster.HasEnded(d.broker))
	d.Logf("written %d, stated loss %d, read %d", written, stated, read)
}

// read returns the numbers in the records of a topic by offset, up to the last acknowledged one.
func (d *drill) read(topic string) map[int64]uint64 {
	client := d.client(kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}))
	defer client.Close()
	ctx, cancel := context.WithTimeout(d.Context(), time.Minute)
	defer cancel()
	last := slices.Max(slices.Collect(maps.Keys(d.acked[topic])))
	found := map[int64]uint64{}
	for found[last] == 0 && ctx.Err() == nil {
		client.PollFetches(ctx).EachRecord(func(r *kgo.Record) { found[r.Offset] = binary.BigEndian.Uint64(r.Value) })
	}
	return found
}

// exists reports whether any file on the small volume's log directory matches a pattern.
func (d *drill) exists(pattern string) bool {
	names, _ := filepath.Glob(filepath.Join(d.volume.LogDir(), pattern))
	return names != nil
}

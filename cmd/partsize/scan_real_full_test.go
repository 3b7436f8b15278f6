package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// mountVolume mounts an ext4 file system until the test ends, and returns a log directory on it.
func mountVolume(t *testing.T, mebibytes int) (logDir string) {
	if os.Getenv("PARTSIZE_KAFKA") == "" {
		t.Skip("needs real brokers; run make conformance")
	}
	mount := filepath.Join(t.TempDir(), "volume")
	script := `mkdir "$0" && truncate -s "$1"M "$0.img" && mkfs.ext4 -q -b 4096 -m 0 "$0.img" && mount -o loop "$0.img" "$0"`
	if out, err := exec.Command("sh", "-c", script, mount, strconv.Itoa(mebibytes)).CombinedOutput(); err != nil {
		t.Skipf("NOTICE: no disk is filled, because this user cannot mount a loop device with ext4: %s", out)
	}
	t.Cleanup(func() {
		out, err := exec.Command("umount", mount).CombinedOutput()
		assert.NoError(t, err, "%s", out)
	})
	return filepath.Join(mount, "data")
}

// fullCluster is a cluster whose broker 2 has small volumes.
type fullCluster struct {
	scannedCluster
	acked map[string]int64 // by partition: the offset after the last acknowledged record
	lost  map[string]int64 // by partition: the offset before which a step says that records are lost
}

func startFullCluster(t *testing.T, brokers int, mebibytes ...int) fullCluster {
	var dirs []string
	for _, size := range mebibytes {
		dirs = append(dirs, mountVolume(t, size))
	}
	c := scannedCluster{Cluster: kafkatest.Start(t, kafkatest.Options{Brokers: brokers, LogDirs: map[int][]string{2: dirs},
		Properties: []string{"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000"}})}
	shortenScans(t, time.Second)
	c.admin = "--bootstrap-server " + c.Address(1, kafkatest.Plaintext)
	c.connect = strings.Fields(c.admin)
	return fullCluster{c, map[string]int64{}, map[string]int64{}}
}

// write writes some MB to a partition. If a replica fails meanwhile, the other takes over.
func (c fullCluster) write(t *testing.T, topic string, partition int32, megabytes int) {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ProducerBatchMaxBytes(64<<10), kgo.UnknownTopicRetries(-1))
	require.NoError(t, err)
	defer client.Close()
	for range megabytes {
		var records []*kgo.Record
		for range 100 {
			records = append(records, &kgo.Record{Topic: topic, Partition: partition, Value: make([]byte, 10_000)})
		}
		ctx, cancel := context.WithTimeout(t.Context(), 90*time.Second) // longer than the cluster needs to notice a failure
		results := client.ProduceSync(ctx, records...)
		cancel()
		require.NoError(t, results.FirstErr())
		c.acked[fmt.Sprint(topic, "-", partition)] = records[len(records)-1].Offset + 1
	}
}

// awaitFailure waits until a scan sees the failure of broker 2, and returns the answer with the broker's listing.
func (c fullCluster) awaitFailure(t *testing.T, args ...string) *answer.ScanResult {
	r := c.await(t, nil, func(r *answer.ScanResult) bool {
		return r.Failure != nil && len(r.Failure.Stopped)+len(r.Failure.Offline) > 0
	})
	t.Log(r.Summary)
	if len(r.Failure.Stopped) > 0 {
		c.KillBroker(2) // it has ended by itself
	}
	listing := filepath.Join(t.TempDir(), "broker-2.txt")
	c.Shell(t, strings.ReplaceAll(r.Failure.Steps[0].Commands[0], "LOG_DIRS", c.LogDirs(2)[0])+"; mv broker-2.txt "+listing)
	r, code := runScan(t, slices.Concat(c.connect, []string{listing}, args)...)
	require.Equal(t, exitFinding, code)
	require.NotEmpty(t, r.Failure.Full, r.Summary)
	assert.Empty(t, r.Free)
	return r
}

var statedLoss = regexp.MustCompile(`(\S+) before offset (\d+)`)

// follow does what the steps say, and returns their titles. It then checks the brokers and all records.
func (c fullCluster) follow(t *testing.T, r *answer.ScanResult) (titles string) {
	began := time.Now()
	for _, step := range r.Failure.Steps {
		t.Logf("%s: %s", step.Title, step.Text)
		titles += step.Title + ". "
		for _, match := range statedLoss.FindAllStringSubmatch(step.Text, -1) {
			c.lost[match[1]], _ = strconv.ParseInt(match[2], 10, 64)
		}
		switch verb, _, _ := strings.Cut(step.Title, " "); {
		case verb == "Make":
			mount := filepath.Dir(c.LogDirs(2)[len(c.LogDirs(2))-1])
			c.enlarge(t, mount)
		case verb == "Stop":
			c.StopBroker(t, 2)
		case verb == "Restart":
			c.StopBroker(t, 2)
			fallthrough
		case verb == "Start":
			c.StartBroker(t, 2)
		case strings.Contains(step.Text, "Repeat the last command"):
			last := len(step.Commands) - 1
			c.Shell(t, strings.Join(step.Commands[:last], "\n")+"\nwhile "+step.Commands[last]+" | grep 'in progress'; do sleep 1; done")
		default:
			c.Shell(t, strings.Join(step.Commands, "\n"))
		}
	}
	require.Eventually(t, func() bool {
		return c.Shell(t, "kafka-topics.sh "+c.admin+" --describe --under-replicated-partitions") == ""
	}, 3*time.Minute, time.Second)
	took := time.Since(began).Round(time.Second)
	c.Shell(t, "kafka-leader-election.sh "+c.admin+" --election-type preferred --all-topic-partitions")
	after := c.await(t, nil, func(r *answer.ScanResult) bool { return r.Failure == nil })
	for _, d := range after.LogDirs {
		if *d.Broker == 2 {
			t.Logf("in sync after %s; %s of %s used in %s", took, *d.VolumeUsed, *d.Capacity, d.Name)
		}
	}
	c.checkRecords(t)
	return titles
}

// enlarge doubles a volume. Growing a mounted file system needs a right that a container may lack, so the broker is stopped.
func (c fullCluster) enlarge(t *testing.T, mount string) {
	c.StopBroker(t, 2)
	c.Shell(t, fmt.Sprintf(`v=%s; umount $v; truncate -s +$(stat -c %%s $v.img) $v.img; e2fsck -fp $v.img || [ $? = 1 ]
		resize2fs $v.img; mount -o loop $v.img $v`, mount))
}

// checkRecords reads every acknowledged record whose loss no step has stated.
func (c fullCluster) checkRecords(t *testing.T) {
	for name, end := range c.acked {
		cut := strings.LastIndexByte(name, '-')
		id, _ := strconv.Atoi(name[cut+1:])
		client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext),
			kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{name[:cut]: {int32(id): kgo.NewOffset().AtStart()}}))
		require.NoError(t, err)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		first, next := int64(-1), c.lost[name]
		for next < end && ctx.Err() == nil {
			client.PollFetches(ctx).EachRecord(func(r *kgo.Record) {
				if first < 0 {
					first = r.Offset
				}
				if r.Offset == next {
					next++
				}
			})
		}
		cancel()
		client.Close()
		assert.GreaterOrEqual(t, next, end, "%s lacks this offset", name)
		t.Logf("%s: %d records acknowledged, a loss of %d stated, %d lost", name, end, c.lost[name], first)
	}
}

// TestRealBrokersFullDisk fills a broker's disk, and follows the steps that a scan prints.
func TestRealBrokersFullDisk(t *testing.T) {
	const segments = "segment.bytes=4194304"
	t.Run("one log directory", func(t *testing.T) {
		c := startFullCluster(t, 2, 128)
		kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1, 2}, {2, 1}}, segments)
		kafkatest.CreateTopic(t, c.Client, "audit", [][]int32{{2}}, segments)
		c.write(t, "audit", 0, 10)
		c.write(t, "orders", 1, 50)
		c.write(t, "orders", 0, 55)
		r := c.awaitFailure(t, "--free", "20MiB")
		assert.Equal(t, []string{"audit-0"}, r.Failure.Leaderless)
		assert.Equal(t, "Delete the oldest segments. Start broker 2. Scan again. ", c.follow(t, r))
		assert.NotContains(t, c.lost, "audit-0")

		c.write(t, "orders", 0, 40)
		assert.Regexp(t, `^Make room in \S+ on broker 2\. Start broker 2\.`, c.follow(t, c.awaitFailure(t)))

		// The last step, on the running broker.
		r, _ = runScan(t, append(c.connect, "--free", "30MiB", "--on", "2")...)
		assert.GreaterOrEqual(t, c.apply(t, r, "retention").Freed, 30*calc.MiB)
	})
	t.Run("a broker with room", func(t *testing.T) {
		c := startFullCluster(t, 3, 128)
		kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1, 2}, {2, 1}}, segments)
		c.write(t, "orders", 1, 50)
		c.write(t, "orders", 0, 65)
		assert.Regexp(t, `on broker 3\. Remove the old copies\. Start broker 2\.`, c.follow(t, c.awaitFailure(t, "--free", "20MiB")))
		assert.Empty(t, c.lost)
	})
	t.Run("several log directories", func(t *testing.T) {
		c := startFullCluster(t, 2, 192, 128)
		kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{2, 1}, {2, 1}, {2, 1}, {2, 1}}, segments)
		var small []int32 // the partitions on the second volume
		require.Eventually(t, func() bool {
			names, _ := filepath.Glob(c.LogDirs(2)[1] + "/orders-*")
			small = nil
			for _, name := range names {
				small = append(small, int32(name[len(name)-1]-'0'))
			}
			return len(small) == 2
		}, time.Minute, 100*time.Millisecond)
		c.write(t, "orders", small[0], 45)
		c.write(t, "orders", small[1], 70)
		assert.Equal(t, "Stop broker 2. Move replicas to the broker's other log directories. Start broker 2. Scan again. ",
			c.follow(t, c.awaitFailure(t, "--free", "20MiB")))
		assert.Empty(t, c.lost)

		// The replica that stayed fills the volume alone, and fits nowhere else.
		stayed := small[slices.IndexFunc(small, func(id int32) bool { return isDirectory(fmt.Sprint(c.LogDirs(2)[1], "/orders-", id)) })]
		c.write(t, "orders", stayed, 170-int(c.acked[fmt.Sprint("orders-", stayed)]/100))
		assert.Equal(t, "Stop broker 2. Delete the oldest segments. Start broker 2. Scan again. ", c.follow(t, c.awaitFailure(t, "--free", "20MiB")))

		c.write(t, "orders", stayed, 40)
		assert.Regexp(t, `^Make room in \S+ on broker 2\. Restart broker 2\.`, c.follow(t, c.awaitFailure(t)))
	})
}

// Where everyone is allowed by default, the manual's ACLs lock out other clients, and its way back lets them in again.
func TestRealBrokersACLsOfTheManual(t *testing.T) {
	c := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Properties: []string{"allow.everyone.if.no.acl.found=true"}})
	kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1}})
	manual, err := os.ReadFile(repository + "/docs/scan.md")
	require.NoError(t, err)
	grant := strings.ReplaceAll(string(regexp.MustCompile("(?s)```\n(kafka-acls.*?)```").FindSubmatch(manual)[1]),
		"kafka-1:9092 --command-config admin.properties", c.Address(1, kafkatest.Plaintext))
	list := fmt.Sprintf("kafka-topics.sh --bootstrap-server %s --command-config %s --list", c.Address(1, kafkatest.SASL), c.AddUser(t, "app"))
	sees := func(want string) {
		require.Eventually(t, func() bool { return strings.TrimSpace(c.Shell(t, list+" || true")) == want }, time.Minute, time.Second)
	}
	sees("orders")
	c.Shell(t, grant)
	sees("")
	c.Shell(t, strings.ReplaceAll(grant, "--add", "--remove --force"))
	sees("orders")
}

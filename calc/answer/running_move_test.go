package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// listings returns the output of kafka-topics.sh and of kafka-log-dirs.sh.
func (c *movingCluster) listings() []string {
	list := func(ids []int32) string { return strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", ",") }
	var topics strings.Builder
	logs := map[[2]int32][]any{}
	for _, t := range c.Topics {
		fmt.Fprintf(&topics, "Topic: %s\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: retention.ms=%s\n",
			t.Name, t.PartitionCount, len(t.Partitions[0].Replicas)-len(t.Partitions[0].Adding), t.Config["retention.ms"])
		for _, p := range t.Partitions {
			fmt.Fprintf(&topics, "\tTopic: %s\tPartition: %d\tLeader: %d\tReplicas: %s\tIsr: %s", t.Name, p.ID, p.ISR[0], list(p.Replicas), list(p.ISR))
			if p.Adding != nil {
				fmt.Fprintf(&topics, "\tAdding Replicas: %s\tRemoving Replicas: %s", list(p.Adding), list(p.Removing))
			}
			topics.WriteString("\n")
			for _, l := range p.Logs {
				at := [2]int32{l.Broker, l.Dir}
				logs[at] = append(logs[at], map[string]any{"partition": fmt.Sprint(t.Name, "-", p.ID), "size": int64(l.Bytes), "offsetLag": 0, "isFuture": false})
			}
		}
	}
	var brokers []any
	for _, b := range c.Brokers {
		var dirs []any
		for k, d := range b.LogDirs {
			dirs = append(dirs, map[string]any{"logDir": d.Path, "error": nil, "partitions": append([]any{}, logs[[2]int32{b.ID, int32(k)}]...)})
		}
		brokers = append(brokers, map[string]any{"broker": b.ID, "logDirs": dirs})
	}
	logDirs, _ := json.Marshal(map[string]any{"version": 1, "brokers": brokers})
	return []string{topics.String(), string(logDirs)}
}

// startMove begins to move a partition from one broker to another, which has copied a tenth.
func startMove(p *snapshot.Partition, from, to int32) {
	target := slices.Clone(p.Replicas)
	target[slices.Index(target, from)] = to
	p.Replicas, p.Adding, p.Removing = append(target, from), []int32{to}, []int32{from}
	p.Logs = append(p.Logs, snapshot.Log{Broker: to, Bytes: p.Logs[0].Bytes / 10})
}

func screenOf(t *testing.T, a *answer.Answer) string {
	var out strings.Builder
	require.NoError(t, a.Write(&out, answer.Text))
	return out.String()
}

func TestGuardsListingsAndASnapshotLeaveOutTheSamePartitions(t *testing.T) {
	t.Parallel()
	leftOut, named := regexp.MustCompile(`in progress: (.*?)\. Export`), regexp.MustCompile(`(?m)^! A move of (.*?) is in`)
	for seed := range testsize.Pick(6, 40) {
		random := rand.New(rand.NewPCG(uint64(seed), 3))
		c := idleCluster(5, 1, 1)
		assignment := make([][]int32, 10)
		for n := range assignment {
			assignment[n] = []int32{int32(firstBrokerID + n%4), int32(firstBrokerID + (n+1)%4)}
		}
		c.addKept("orders", terabyte/10, assignment...)
		moving := random.Perm(len(assignment))[:1+random.IntN(2)]
		for _, n := range moving {
			startMove(&c.Topics[0].Partitions[n], assignment[n][random.IntN(2)], 105)
		}
		first := c.Topics[0].Partitions[moving[0]]
		const settings = "racks=1 disk=1TB horizon=10d orders:throughput=0"
		inputs := []*answer.Scenario{load(settings, c.file()), load(settings, c.listings()...)}

		for _, change := range []string{"placement=balanced", "replicas=3", "brokers=4",
			fmt.Sprint("remove_broker=", first.Removing[0]), fmt.Sprint("remove_broker=", first.Replicas[random.IntN(2)])} {
			var lists []string
			for _, today := range inputs {
				m, rows, said := movesFor(t, today, change)
				require.True(t, m.Incomplete, "seed %d, %s: %s", seed, change, said)
				for _, row := range rows {
					assert.NotContains(t, moving, int(row.Partition), "seed %d, %s", seed, change)
				}
				assert.Equal(t, rows != nil, strings.Contains(said, "--additional"), said)
				assert.NotRegexp(t, `--throttle|No replica needs|Check that no replica`, said)
				lists = append(lists, leftOut.FindString(said))
			}
			assert.Contains(t, lists[0], fmt.Sprint("orders-", first.ID), "seed %d, %s", seed, change)
			assert.Equal(t, lists[0], lists[1], "seed %d, %s", seed, change)
		}

		var lines []string
		for _, today := range inputs {
			screen := screenOf(t, ask(t, today, answer.Scan{}))
			assert.NotContains(t, screen, "placement=balanced")
			lines = append(lines, named.FindString(screen))
			freed := ask(t, today, answer.Scan{Free: terabyte / 5, On: fmt.Sprint(first.Removing[0], ":/kafka/0")}).Detail.(*answer.ScanResult).Free
			require.Equal(t, "move", string(freed[0].Kind), seed)
			for _, commands := range [][]string{freed[0].Commands, freed[0].Undo} {
				all := strings.Join(commands, "\n")
				assert.Regexp(t, "--execute.*--additional.*--disallow-replication-factor-change", all)
				for _, n := range moving {
					assert.NotContains(t, all, fmt.Sprintf(`"partition":%d,`, n), seed)
				}
			}
		}
		assert.Contains(t, lines[0], fmt.Sprint("orders-", first.ID), seed)
		assert.Equal(t, lines[0], lines[1], seed)
	}
}

func TestGuardsABrokerThatIsStillBeingEmptiedIsNotCalledEmpty(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102}, []int32{104})
	startMove(&c.Topics[0].Partitions[1], 104, 103)
	for _, change := range []string{"brokers=3", "remove_broker=104"} {
		e := exportBoth(t, changeTo(c.idle(), change))
		assert.True(t, e.moves.Incomplete)
		assert.Empty(t, e.moves.Steps)
		for _, warnings := range [][]string{e.moves.Warnings, e.script.Warnings} {
			assert.Contains(t, fmt.Sprint(warnings), "Do not remove broker 104")
			assert.NotContains(t, fmt.Sprint(warnings, e.moves.Summary), "No replica needs")
		}
	}

	m, _, said := movesFor(t, c.idle(), "remove_broker=102") // the running move does not touch it
	assert.False(t, m.Incomplete)
	assert.Regexp(t, "--execute .*--additional.*no replica is left on broker 102", said)
	assert.NotRegexp(t, `--throttle|added a throttle`, said)
}

func TestAScanSaysWhatARunningMoveDoesToAFullDisk(t *testing.T) {
	t.Parallel()
	// A partition of 400 GB moves from broker 101 to 102. Each also keeps other data.
	scan := func(source, target units.Bytes, q answer.Scan) string {
		c := idleCluster(2, 1, 1)
		c.addKept("orders", terabyte/10*4, []int32{101})
		c.addKept("left", source, []int32{101})
		c.addKept("right", target, []int32{102})
		startMove(&c.Topics[0].Partitions[0], 101, 102)
		return strings.Join(strings.Fields(screenOf(t, ask(t, load("", c.file()), q))), " ")
	}
	const little, much = terabyte / 10, terabyte / 100 * 55
	assert.NotRegexp(t, "does not fit|lacks|It frees", scan(little, much, answer.Scan{}))
	assert.Regexp(t, `broker 102 lacks .* for a running move`, scan(little, much+little, answer.Scan{}))
	assert.Regexp(t, `It frees .* on broker 101 once it ends`, scan(much, little, answer.Scan{}))
	assert.Contains(t, scan(little, much, answer.Scan{Free: little / 10, On: "102:/kafka/0"}), "Cancelling it frees")
	assert.NotContains(t, scan(much, little, answer.Scan{Free: little / 10, On: "101:/kafka/0"}), "Cancelling")
}

func TestGuardsAProtectingThrottleDoesNotReplaceThatOfARunningMove(t *testing.T) {
	t.Parallel()
	for _, isMoving := range []bool{false, true} {
		g := newGuardedMove()
		nearlyFull(g)
		g.settings = "kafka.version=4.2"
		g.add("other", map[string]string{"retention.ms": "-1"}, terabyte/1000, [][]int32{{source}})
		if isMoving {
			startMove(&g.Topics[1].Partitions[0], source, source+2)
		}
		for command, text := range g.commands(t) {
			assert.Regexp(t, `--execute.*--throttle \d`, text, command)
			assert.NotContains(t, text, "--additional", command)
			assert.Equal(t, isMoving, regexp.MustCompile(`(?s)--list\n.*--execute`).MatchString(text), "%s: %s", command, text)
		}
	}
}

func TestGuardsInferredWritesRaiseTheThrottle(t *testing.T) {
	t.Parallel()
	said := func(retention string) string {
		c := idleCluster(3, 1, 1)
		c.add("orders", map[string]string{"retention.ms": retention}, terabyte/5, [][]int32{{101, 102}})
		_, _, text := movesFor(t, load("racks=1 disk=1TB", c.listings()...), "remove_broker=102")
		assert.Contains(t, text, "if the brokers can copy that fast")
		assert.NotContains(t, text, "up to")
		return text
	}
	// 200 GB in half an hour are about 110 MB/s, which the leader sends to both the old and the new follower.
	assert.Regexp(t, `call for 4\d{8} bytes.*inferred.*Higher writes.*below 2\d{8} bytes`, said("1800000"))
	assert.Regexp(t, `--throttle 100000000 .*inferred`, said("604800000"), "low writes do not lower the rate")
	assert.Regexp(t, `--throttle 100000000 .*never ends.*throughput`, said("-1"))
}

func TestACordonedDiskIsMarkedAndIsNotTheEmptiest(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.add("orders", map[string]string{"retention.ms": "604800000"}, terabyte/10, slices.Concat(slices.Repeat([][]int32{{101}}, 7), [][]int32{{103}, {104}}))
	assert.NotContains(t, screenOf(t, ask(t, load("", c.file()), answer.Scan{})), "cordoned")
	c.broker(102).Config = map[string]string{"cordoned.log.dirs": "*"}
	screen := screenOf(t, ask(t, load("", c.file()), answer.Scan{}))
	assert.Regexp(t, `(?m)^  102 /kafka/0 .*cordoned$`, screen)
	assert.Contains(t, strings.Join(strings.Fields(screen), " "), "emptiest disk is at 10 %")
}

func TestGuardsAComparisonWarnsOfTheMetadataLog(t *testing.T) {
	t.Parallel()
	today := load("brokers=3 log.dirs=/a,/b disk=1TB disk.used=36% replicas=3")
	for change, warns := range map[string]bool{"log.dirs=/b": true, "log.dirs=/a,/b,/c": false, "brokers=4": false} {
		a := ask(t, today, answer.Compare{With: today.With(nil, pairs(change)...)})
		assert.Equal(t, warns, strings.Contains(screenOf(t, a), "__cluster_metadata-0"), change)
	}
}

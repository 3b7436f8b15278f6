package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// shopCluster has topics with one, two and three replicas, in partitions of unequal size. The racks take turns.
func shopCluster(random *rand.Rand, brokers, racks, dirs int) *movingCluster {
	c := newMovingCluster(brokers, 1, dirs, func() units.Bytes { return 2 * terabyte })
	for i := range c.Brokers {
		c.Brokers[i].Rack = fmt.Sprint("zone-", i%racks)
	}
	for i, name := range []string{"logs", "clicks", "orders", "__consumer_offsets"} {
		var assignment [][]int32
		for n := range brokers + random.IntN(3) {
			ids := []int32{int32(firstBrokerID + n%brokers)}
			for _, k := range random.Perm(brokers) {
				more := append(slices.Clip(ids), int32(firstBrokerID+k))
				if len(ids) < min(i+1, 3) && !slices.Contains(ids, more[len(ids)]) && c.racksOf(more) == min(len(more), racks) {
					ids = more
				}
			}
			assignment = append(assignment, ids)
		}
		if name == "__consumer_offsets" {
			c.add(name, map[string]string{"cleanup.policy": "compact"}, units.MiB, assignment)
			continue
		}
		c.add(name, map[string]string{"retention.ms": "604800000"}, 0, assignment)
		for _, p := range c.Topics[i].Partitions {
			size := units.Bytes(70+random.IntN(40)) * units.GiB
			for k := range p.Logs {
				p.Logs[k].Bytes, p.Logs[k].Dir = size, int32(random.IntN(dirs))
			}
		}
	}
	return c
}

func (c *movingCluster) partition(topic string, n int32) *snapshot.Partition {
	return &c.Topics[slices.IndexFunc(c.Topics, func(t snapshot.Topic) bool { return t.Name == topic })].Partitions[n]
}

// bothExports are the two exports of a change.
type bothExports struct {
	script answer.Exported
	moves  answer.Moves
}

var (
	scriptStep = regexp.MustCompile(`(?s)\nstep_(\w+)\(\) \{(.*?)\n\}`)
	scriptLine = regexp.MustCompile(`(?m)(?:^ |&&) (change|create|add_partitions) (\S+) ([^#&|\n]*)`)
)

// commandsOf returns what a step of a script sets, as plain commands. The step "" stands for all. A text that is no script stays as it is.
func commandsOf(script, step string) (commands string) {
	if !strings.HasPrefix(script, "#!") {
		return script
	}
	for _, s := range scriptStep.FindAllStringSubmatch(script, -1) {
		for _, line := range scriptLine.FindAllStringSubmatch(s[2], -1) {
			if step == "" || step == s[1] {
				commands += commandOfLine(line[1], line[2], strings.Fields(strings.ReplaceAll(line[3], "'", ""))) + "\n"
			}
		}
	}
	return commands
}

func commandOfLine(function, topic string, args []string) string {
	switch function {
	case "create":
		return fmt.Sprintf("kafka-topics.sh --create --topic %s %s", topic, strings.Join(args, " "))
	case "add_partitions":
		return fmt.Sprintf("kafka-topics.sh --alter --topic %s --partitions %s", topic, strings.Join(args[1:], " "))
	}
	var configs []string
	for config := range slices.Chunk(args, 3) {
		if config[2] != "same" {
			configs = append(configs, config[0]+"="+config[2])
		}
	}
	return fmt.Sprintf("kafka-configs.sh --alter --entity-name %s --add-config %s", topic, strings.Join(configs, ","))
}

// commandsOfStep returns what a step of a reassignment runs. Saving a script runs nothing.
func commandsOfStep(m answer.Moves, step answer.PlacementStep) string {
	if name, runsScript := strings.CutPrefix(step.Code, "sh change.sh "); runsScript {
		return commandsOf(m.Script, name)
	} else if m.RunsSteps && step.Code == m.Script {
		return ""
	}
	return step.Code
}

func changeTo(today *answer.Scenario, settings string) answer.Change {
	return answer.Change{Before: today, After: today.With(nil, pairs(settings)...), Restated: edits(settings)}
}

func exportBoth(t *testing.T, c answer.Change) (e bothExports) {
	var err error
	e.script, err = c.Export(t.Context(), export.KafkaConfigs)
	require.NoError(t, err)
	e.moves, err = c.Moves(t.Context())
	require.NoError(t, err)
	return e
}

const steadyShop = "logs:oldest.record=7d clicks:oldest.record=7d orders:oldest.record=7d "

func TestTheExportedMovesGiveTheComparedDisks(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(8, 32) {
		random := rand.New(rand.NewPCG(1, uint64(seed)))
		brokers, racks := 4+random.IntN(4), 1+2*random.IntN(2)
		c := shopCluster(random, brokers, racks, 1+random.IntN(2))
		raises, removes, balances := seed&1 > 0, seed&2 > 0, seed&4 > 0
		settings := "orders:retention=9d logs:retention=8d"
		growth := map[string]float64{"orders": 9. / 7, "logs": 8. / 7, "clicks": 1}
		if raises {
			settings += " clicks:replicas=3"
		}
		if removes {
			brokers--
			settings += fmt.Sprint(" brokers=", brokers)
		}
		if balances {
			settings += " placement=balanced"
		}
		t.Run(fmt.Sprint(seed, " ", settings), func(t *testing.T) {
			change := changeTo(load(steadyShop, c.file()), settings)
			e := exportBoth(t, change)
			assert.Equal(t, 2, strings.Count(commandsOf(e.script.Text, ""), "--add-config retention.ms="))
			assert.Equal(t, e.moves.Text != "", e.script.Incomplete, e.script.Warnings)
			assert.Equal(t, e.moves.Text == "", e.moves.Incomplete, e.moves.Warnings)
			assert.Equal(t, e.moves.Text != "", strings.Count(commandsOf(e.script.Text, "moved"), "--add-config") == 2 && strings.Contains(e.moves.Instructions(), "change.sh moved"), "longer retentions follow the moves")
			assert.Equal(t, e.moves.Text != "" && !raises, strings.Contains(e.moves.Instructions(), "--disallow-replication-factor-change"))

			remains := func(id int32) bool { return int(id) < firstBrokerID+brokers }
			for _, m := range movesIn(t, e.moves.Text) {
				p := c.partition(m.Topic, m.Partition)
				var logs []snapshot.Log
				for i, id := range m.Replicas {
					l := snapshot.Log{Broker: id, Bytes: p.Logs[0].Bytes}
					if k := slices.Index(p.Replicas, id); m.LogDirs[i] != "any" {
						l.Dir = int32(slices.IndexFunc(c.broker(id).LogDirs, func(d snapshot.LogDir) bool { return d.Path == m.LogDirs[i] }))
					} else if k >= 0 {
						l = p.Logs[k]
					}
					logs = append(logs, l)
				}
				for i, old := range p.Logs {
					if remains(old.Broker) && !balances {
						assert.Contains(t, logs, old, "a replica moves without need")
						assert.True(t, i > 0 || m.Replicas[0] == old.Broker, "the preferred leader stays")
					}
				}
				p.Replicas, p.Logs = m.Replicas, logs
			}
			used, fullest := map[[2]int32]float64{}, 0.
			for i, topic := range c.Topics {
				factor := min(i+1, 3)
				if raises && topic.Name == "clicks" {
					factor = 3
				}
				for _, p := range topic.Partitions {
					assert.Len(t, slices.Compact(slices.Sorted(slices.Values(p.Replicas))), factor)
					assert.Equal(t, min(factor, racks), c.racksOf(p.Replicas))
					for _, l := range p.Logs {
						assert.True(t, remains(l.Broker), topic.Name)
						dir := [2]int32{l.Broker, l.Dir}
						used[dir] += float64(l.Bytes) * growth[topic.Name]
						fullest = max(fullest, used[dir])
					}
				}
			}
			compared, err := answer.CompareClusters(t.Context(), change.Before, change.After)
			require.NoError(t, err)
			assert.InEpsilon(t, fullest, float64(compared.Fullest.Peak), 0.03)
		})
	}
}

func stopBroker(id int32) func(*movingCluster) {
	return func(c *movingCluster) {
		c.broker(id).State, c.broker(id).LogDirs = snapshot.Stopped, nil
		c.add("logs", c.Topics[0].Config, units.GiB, [][]int32{{firstBrokerID}}) // a single replica on that broker would be offline
		c.Topics = c.Topics[1:]
		for _, topic := range c.Topics {
			for n := range topic.Partitions {
				p := &topic.Partitions[n]
				p.ISR = slices.DeleteFunc(slices.Clone(p.ISR), func(other int32) bool { return other == id })
				p.Logs = slices.DeleteFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == id })
			}
		}
	}
}

func TestGuardsOfAnExportedChange(t *testing.T) {
	t.Parallel()
	const emptied, waits = "Check that no replica is left", "check that the space is free"
	smallDisks := func(c *movingCluster) {
		for _, b := range c.Brokers {
			*b.LogDirs[0].Total = terabyte
		}
	}
	// Topic logs has one replica. These patterns are the commands before and after its move.
	const lowers, then = "insync.replicas of logs exceeds.*logs --add-config min.insync.replicas=1 .*--execute", ".*--verify.*--entity-name logs "
	minimum := func(inherited, own string) func(*movingCluster) {
		return func(c *movingCluster) {
			c.TopicDefaults = map[string]string{"min.insync.replicas": inherited}
			if own != "" {
				c.Topics[0].Config["min.insync.replicas"] = own
			}
		}
	}
	lagging := func(c *movingCluster) { p := c.partition("orders", 4); p.ISR = p.Replicas[:2] }
	for name, c := range map[string]struct {
		edit          func(*movingCluster)
		today, change string
		// These are patterns for the script, and for the warnings and steps of the moves.
		script, notInScript, says, neverSays string
		hasMoves, isPartial                  bool
	}{
		"a setting of today is no change": {
			today: "segment.bytes=100MB", change: "orders:retention=9d clicks:retention=9d", script: "clicks.*orders", notInScript: "logs|segment", says: "moves no replica",
		},
		"a longer retention for all": {change: "retention=9d", script: "logs", notInScript: "__consumer_offsets"},
		"deletion comes first": {
			change: "orders:retention=1d clicks:replicas=3", script: "lost: the records of orders", hasMoves: true, says: "change the topics.*" + waits + ".*--execute.*--verify",
		},
		"no deletion": {change: "orders:retention=8d clicks:replicas=3", hasMoves: true, neverSays: waits + "|" + emptied},
		"min.insync.replicas needs the new replicas": {
			change: "logs:replicas=3 logs:min.insync.replicas=2 logs:retention=8d", script: "retention.ms", notInScript: "insync", hasMoves: true,
			says: "--verify.*--entity-name logs --add-config min.insync.replicas=2",
		},
		"min.insync.replicas leaves no spare replica": {change: "clicks:replicas=3 clicks:min.insync.replicas=2", notInScript: "insync", hasMoves: true, says: "insync"},
		"min.insync.replicas of another topic":        {change: "clicks:replicas=3 orders:min.insync.replicas=2", script: "min.insync.replicas=2", hasMoves: true, neverSays: "insync"},
		"min.insync.replicas is never met": {
			change: "logs:replicas=2 logs:min.insync.replicas=3", notInScript: "insync", hasMoves: true, isPartial: true, says: "not above", neverSays: "--add-config",
		},
		"min.insync.replicas needs a lost replica": {
			edit: stopBroker(102), change: "brokers=4 clicks:min.insync.replicas=2", notInScript: "insync", hasMoves: true, says: "--verify.*min.insync.replicas=2",
		},
		"the highest ID is removed": {
			change: "brokers=4", hasMoves: true, says: "removes broker 105.*remove_broker.*--verify.*kafka-leader-election.*" + emptied + ".*controller.*--broker-list 105$", neverSays: "unregister|server-stop",
		},
		"a broker that is down is removed first": {edit: stopBroker(102), change: "brokers=4", hasMoves: true, says: emptied + " on broker 102", neverSays: "--broker-list 102"},
		"no draining while one is down":          {edit: stopBroker(102), change: "brokers=3", says: "Restart broker 102.*brokers=4"},
		"new topics avoid the removed broker": {
			change: "brokers=4 fraud:throughput=1kB/s fraud:partitions=10 fraud:replicas=3", script: "fraud --replica-assignment", notInScript: "105", hasMoves: true,
		},
		"added partitions avoid it too": {change: "brokers=4 logs:partitions=20", script: `--partitions 20 .*--replica-assignment \S+(,10[1-4]){13}\n`, hasMoves: true},
		"Kafka places them otherwise":   {change: "logs:partitions=20 clicks:partitions=20", script: "--partitions 20", notInScript: "assignment"},
		"a lower replication factor":    {change: "orders:replicas=2", says: "lower the replication factor of topic orders.*kafka-reassign-partitions.sh"},
		"no room":                       {edit: smallDisks, change: "brokers=3", says: "would fill a disk.*Do not remove brokers 104 and 105"},
		"room after a deletion":         {edit: smallDisks, change: "brokers=3 orders:retention=1d clicks:retention=1d", hasMoves: true, says: "must be down to"},
		"the last broker of a rack":     {edit: func(c *movingCluster) { c.broker(105).Rack = "other" }, change: "brokers=4", says: "rack other would lose its last broker"},
		"a drain stops the writes of a single replica": {
			edit: minimum("2", ""), change: "brokers=4", hasMoves: true, says: lowers + then + "--delete-config min.insync.replicas", neverSays: "name clicks|name orders",
		},
		"an override of the minimum is lost": {
			edit: minimum("1", "3"), change: "logs:replicas=3", hasMoves: true, says: lowers + then + "--add-config min.insync.replicas=3",
		},
		"the requested minimum is lost": {
			edit: minimum("2", ""), change: "logs:replicas=3 logs:min.insync.replicas=3", notInScript: "insync", hasMoves: true,
			says: lowers + then + "--add-config min.insync.replicas=3", neverSays: "--delete-config",
		},
		"the script's own minimum stops writes": {
			change: "brokers=4 logs:min.insync.replicas=2", script: "insync", hasMoves: true, says: lowers + then + "--add-config min.insync.replicas=2",
		},
		"a typed minimum stops writes":       {today: "min.insync.replicas=2", change: "brokers=4", hasMoves: true, says: lowers},
		"a typed minimum hides the real one": {edit: minimum("2", ""), today: "min.insync.replicas=1", change: "brokers=4", hasMoves: true, says: lowers},
		"an unread minimum stops writes": {
			edit: func(c *movingCluster) { c.Topics[0].Config = nil }, change: "brokers=4", hasMoves: true, says: "Check the min.insync.replicas of logs", neverSays: "--alter",
		},
		"the script has lowered the minimum":        {edit: minimum("2", ""), change: "logs:replicas=2 logs:min.insync.replicas=1", script: "insync", hasMoves: true, neverSays: "insync"},
		"an override of 1 needs no step":            {edit: minimum("2", "1"), change: "brokers=4", hasMoves: true, neverSays: "insync"},
		"a single replica that stays needs no step": {edit: minimum("2", ""), change: "clicks:replicas=3", hasMoves: true, neverSays: "insync"},
		"a partition that is left out cannot meet the minimum": {
			edit:   func(c *movingCluster) { p := c.partition("clicks", 4); p.Adding = p.Replicas[1:] },
			change: "clicks:replicas=3 clicks:min.insync.replicas=2", notInScript: "insync", hasMoves: true, isPartial: true, says: "insync.*not included", neverSays: "--add-config",
		},
		"moves copy what compaction is about to delete":   {change: "orders:cleanup.policy=compact orders:keys=1000 brokers=4", hasMoves: true, says: waits + ".*--execute"},
		"compaction of unique keys fills the disks first": {change: "orders:cleanup.policy=compact brokers=4", hasMoves: true, script: `step_moved[^}]*cleanup.policy delete compact`, says: "--execute.*change.sh moved", neverSays: waits},
		"a typed baseline hides a loss": {
			today: "retention=1d", change: "orders:retention=3d clicks:retention=8d brokers=4", script: `now can DELETE RECORDS.*orders +retention.ms +7 days +3 days`, hasMoves: true, says: waits,
		},
		"a lagging replica blocks a drain":  {edit: lagging, change: "brokers=4", hasMoves: true, says: emptied, neverSays: "out of sync"},
		"balancing moves a lagging replica": {edit: lagging, change: "clicks:replicas=3 placement=balanced", hasMoves: true, says: "out of sync: orders-4"},
		"removing the smallest broker enlarges no disk": {
			edit: func(c *movingCluster) { *c.broker(105).LogDirs[0].Total = terabyte }, change: "brokers=4", hasMoves: true, neverSays: "Enlarge",
		},
		"the moves need larger disks": {change: "brokers=4 disk=3TB", hasMoves: true, says: "Enlarge the disks first"},
		"a running reassignment": {
			edit:   func(c *movingCluster) { p := c.partition("orders", 4); p.Adding = p.Replicas[2:] },
			change: "brokers=4", hasMoves: true, isPartial: true, says: "Do not remove broker 105.*orders-4.*--additional", neverSays: emptied,
		},
	} {
		t.Run(name, func(t *testing.T) {
			running := shopCluster(rand.New(rand.NewPCG(1, 1)), 5, 1, 1)
			if c.edit != nil {
				c.edit(running)
			}
			e := exportBoth(t, changeTo(load(steadyShop+c.today, running.file()), c.change))
			said := strings.Join(strings.Fields(strings.Join(e.moves.Warnings, " ")+" "+e.moves.Instructions()), " ")
			assert.Regexp(t, "(?s)"+c.script, e.script.Text)
			assert.Regexp(t, c.says, said)
			if c.notInScript != "" {
				assert.NotRegexp(t, c.notInScript, e.script.Text)
			}
			if c.neverSays != "" {
				assert.NotRegexp(t, c.neverSays, said)
			}
			assert.Equal(t, c.hasMoves, e.moves.Text != "", said)
			assert.Equal(t, c.hasMoves, e.moves.Steps != nil)
			assert.Equal(t, !c.hasMoves || c.isPartial, e.moves.Incomplete, said)
			assert.Equal(t, c.hasMoves || e.script.Text == "", e.script.Incomplete, e.script.Warnings)
		})
	}
}

func TestGuardsChangesThatNeitherExportAccepts(t *testing.T) {
	t.Parallel()
	today := load(steadyShop, shopCluster(rand.New(rand.NewPCG(1, 1)), 5, 1, 1).file())
	for settings, problem := range map[string]string{
		"retention=1d orders:retention=1d":           "can delete records of (logs and clicks|clicks and logs)",
		"cleanup.policy=compact brokers=4":           "can delete records of .*orders",
		"log.retention.bytes=1GB placement=balanced": "can delete records of .*orders",
		"brokers=2": "replica.*brokers",
	} {
		_, err := changeTo(today, settings).Export(t.Context(), export.KafkaConfigs)
		assert.Regexp(t, problem, fmt.Sprint(err), settings)
		_, err = changeTo(today, settings).Moves(t.Context())
		assert.Regexp(t, problem, fmt.Sprint(err), settings)
	}
}

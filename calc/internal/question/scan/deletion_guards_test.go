package scan_test

import (
	"fmt"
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

// Each test here starts from a cluster that gets a deleting command, and takes away one condition for it at a time.

// guarded is a cluster with one partition, and further files about it.
type guarded struct {
	*cluster
	topic     *snapshot.Topic
	partition *snapshot.Partition
	files     []inventory.Source
}

func guard(c *cluster, files ...inventory.Source) *guarded {
	return &guarded{c, &c.Topics[0], &c.Topics[0].Partitions[0], files}
}

func (g *guarded) ask(t *testing.T, free units.Bytes, settings ...string) *scan.Result {
	return ask(t, answer.Scan{Free: free}, append([]inventory.Source{g.file()}, g.files...), settings...)
}

func (g *guarded) addFile(name, text string) {
	g.files = append(g.files, inventory.Source{Name: name, Data: []byte(text)})
}

func (g *guarded) editFiles(old, with string) {
	for i, f := range g.files {
		g.files[i].Data = []byte(strings.ReplaceAll(string(f.Data), old, with))
	}
}

// obstacles are changes of a cluster, by name.
type obstacles map[string]func(*guarded)

func withConfig(key, value string) func(*guarded) {
	return func(g *guarded) { g.topic.Config[key] = value }
}

func withUnknown(key string) func(*guarded) {
	return func(g *guarded) { g.topic.UnknownConfig = []string{key} }
}

func withName(name string) func(*guarded) {
	return func(g *guarded) {
		g.editFiles(g.topic.Name, name)
		g.topic.Name = name
	}
}

func withShortenedListing(g *guarded) {
	g.Gaps = append(g.Gaps, snapshot.Gap{What: snapshot.GapSegments, Reason: snapshot.NotGiven, Topics: []string{g.topic.Name}})
}

// againstAnyLoss forbid every command that deletes records.
var againstAnyLoss = obstacles{
	"internal":                   func(g *guarded) { g.topic.Internal = true },
	"named like an internal one": withName("_schemas"),
	"changelog":                  withName("shop-store-changelog"),
	"repartition":                withName("shop-by-user-repartition"),
	"compacted":                  withConfig("cleanup.policy", "compact"),
	"also compacted":             withConfig("cleanup.policy", "compact,delete"),
	"no cleanup policy":          withConfig("cleanup.policy", ""),
	"another product's tiering":  withConfig("confluent.tier.enable", "true"),
	"config not read":            func(g *guarded) { g.topic.Config = nil },
	"unknown policy":             withUnknown("cleanup.policy"),
	"unknown tiering":            withUnknown("remote.storage.enable"),
}

func checkGuards(t *testing.T, start func() *guarded, deletes func(*testing.T, *guarded) bool, lists ...obstacles) {
	t.Parallel()
	assert.True(t, deletes(t, start()), "without an obstacle")
	for _, list := range lists {
		for name, apply := range list {
			t.Run(name, func(t *testing.T) {
				g := start()
				apply(g)
				assert.False(t, deletes(t, g))
			})
		}
	}
}

func runningTopic() *guarded {
	return guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day, history: true}))
}

// purged makes the application delete the records of a topic without a retention limit.
func purged(g *guarded) {
	g.topic.Config["retention.ms"] = "-1"
	g.partition.Readings[0].Start -= 1000
}

var withNothingToFree = obstacles{
	"future replica":     func(g *guarded) { g.partition.Logs[0].Future = true },
	"no longer assigned": func(g *guarded) { g.partition.Replicas = []int32{2} },
	"empty":              func(g *guarded) { g.partition.Logs[0].Bytes = 0 },
}

func offersACommand(t *testing.T, g *guarded) bool {
	return slices.ContainsFunc(g.ask(t, 10*GiB).Free, func(o scan.Option) bool { return len(o.Commands) > 0 })
}

func TestGuardsOfALowerRetention(t *testing.T) {
	checkGuards(t, runningTopic, offersACommand, againstAnyLoss, withNothingToFree, obstacles{
		"unknown retention": withUnknown("retention.ms"),
		"purged":            purged,
		"a longer default on another broker": func(g *guarded) {
			delete(g.topic.Config, "retention.ms")
			g.Brokers = append(g.Brokers, snapshot.Broker{ID: 2, State: snapshot.Running, Config: map[string]string{"log.retention.hours": "720"}})
			g.Brokers[0].Config = map[string]string{"log.retention.hours": "168"}
		},
		"moving between log directories": func(g *guarded) {
			g.Brokers[0].LogDirs = append(g.Brokers[0].LogDirs, snapshot.LogDir{Path: "/data/b"})
			copiedTo(1, GiB)(g.partition)
		},
		"above its size limit": withConfig("retention.bytes", "30000000000"),
		"files of the cleaner": func(g *guarded) { g.partition.Logs[0].CleanerBytes = new(units.MiB) },
		"nothing uploaded":     withConfig("remote.storage.enable", "true"),
		"uploads disabled": func(g *guarded) {
			g.topic.Config = map[string]string{"remote.storage.enable": "true", "remote.log.copy.disable": "true"}
			g.partition.LocalStart, g.partition.LastTiered = &g.partition.Readings[2].Start, new(g.partition.Readings[2].End-1)
		},
		"about to expire": func(g *guarded) {
			*g = *guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day, config: "retention.ms=1d", history: true}))
		},
		"unknown throughput": func(g *guarded) { g.partition.Readings, g.partition.Lookups, g.partition.Newest = nil, nil, nil },
		"shortened listing, and unexplained space": func(g *guarded) {
			withShortenedListing(g)
			g.outside[[2]int32{1, 0}] = 100 * GiB
		},
		"shortened listing, and no capacity": func(g *guarded) {
			withShortenedListing(g)
			g.capacity = 0
		},
	})
}

// The replica has 60.5 GB. If Kafka does not apply today's limit to it, a lower one would delete only the records of other replicas.
func TestGuardsNoLimitIsLoweredThatMayNotWork(t *testing.T) {
	t.Parallel()
	for limit, offers := range map[string]bool{"60000000000": true, "58000000000": false} {
		g := runningTopic()
		g.topic.Config["retention.bytes"] = limit
		g.partition.Readings, g.partition.Lookups, g.partition.Newest = nil, nil, nil
		r := g.ask(t, 10*GiB, "orders:topic.produce=100kB/s")
		assert.Equal(t, offers, len(r.Free) > 0, "%s: %s", limit, r.Target.Notes)

		notes := strings.Join(g.ask(t, 10*GiB).Target.Notes, " ")
		assert.Equal(t, !offers, strings.Contains(notes, "exceeds its size limit"), "without a throughput: %s", notes)
	}
}

// These resemble an obstacle. Without a command, the disk would fill up.
func TestGuardsWithholdNoSafeCommand(t *testing.T) {
	t.Parallel()
	for name, apply := range (obstacles{
		"df confirms a listing that may be shortened": withShortenedListing,
		"another topic's listing is shortened": func(g *guarded) {
			withShortenedListing(g)
			g.Gaps[0].Topics, g.outside[[2]int32{1, 0}] = []string{"clicks"}, 100*GiB
		},
		"uploads are disabled without tiered storage": withConfig("remote.log.copy.disable", "true"),
		"the topic overrides a default that differs": func(g *guarded) {
			g.topic.Config["retention.ms"] = "604800000"
			g.Brokers = append(g.Brokers, snapshot.Broker{ID: 2, State: snapshot.Running, Config: map[string]string{"log.retention.hours": "720"}})
			g.Brokers[0].Config = map[string]string{"log.retention.hours": "168"}
		},
	}) {
		g := runningTopic()
		apply(g)
		assert.True(t, offersACommand(t, g), name)
	}
}

// A topic is a candidate only if a lower retention would shrink one of its replicas here. The notes name the rejected candidates.
func TestGuardsOfACandidate(t *testing.T) {
	checkGuards(t, runningTopic, func(t *testing.T, g *guarded) bool {
		withUnknown("retention.ms")(g)
		return slices.ContainsFunc(g.ask(t, 10*GiB).Target.Notes, func(note string) bool {
			return strings.Contains(note, g.topic.Name) && !strings.HasPrefix(note, "No replica can be moved.")
		})
	}, withNothingToFree)
}

// A move deletes the replica that it leaves.
func TestGuardsOfAMove(t *testing.T) {
	checkGuards(t, func() *guarded {
		return guard(newCluster(2, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day, config: "cleanup.policy=compact"}))
	}, offersACommand, obstacles{
		"unknown assignment": func(g *guarded) { g.partition.Replicas = nil },
		"no leader":          func(g *guarded) { g.partition.Leader = new(int32(snapshot.None)) },
	})
}

func TestGuardsOfAWhatIf(t *testing.T) {
	checkGuards(t, runningTopic, func(t *testing.T, g *guarded) bool {
		change := scan.Changes(g.ask(t, 0, g.topic.Name+":retention.ms=1d"), true)[0]
		return change.Commands != nil && change.Loss != "" // without the delete policy, the command loses nothing
	}, againstAnyLoss, obstacles{"unknown retention": withUnknown("retention.ms"), "purged": purged})
}

func TestGuardsOfDeletingSegments(t *testing.T) {
	checkGuards(t, func() *guarded { return guard(failedCluster(2, 1, needsBoth)) }, func(t *testing.T, g *guarded) bool {
		return strings.Contains(kinds(g.ask(t, 1.5e9)), string(scan.StepDeleteSegments))
	}, againstAnyLoss, obstacles{
		"tiered": withConfig("remote.storage.enable", "true"),
		"tiered, although the broker shows no sign": func(g *guarded) {
			delete(g.BrokerDefaults, "remote.log.storage.system.enable")
			g.topic.Config["remote.storage.enable"] = "true"
		},
		"unknown tiering beside a cache of remote indexes": func(g *guarded) {
			delete(g.BrokerDefaults, "remote.log.storage.system.enable")
			withUnknown("remote.storage.enable")(g)
			g.files[0] = withLines(g.files[0], "/data/a/remote-log-index-cache", map[string]units.Bytes{"1_a.index": 4096})
		},
		"files of the cleaner": func(g *guarded) { g.partition.Logs[0].CleanerBytes = new(units.MiB) },
		"compacted in the tools' output": func(g *guarded) {
			g.addFile("topics.txt", "Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: cleanup.policy=compact\n")
		},
		"no longer assigned": func(g *guarded) { g.partition.Replicas = []int32{2} },
		"future replica": func(g *guarded) {
			g.partition.Logs[0].Future = true
			g.editFiles("orders-0", "orders-0.0123456789abcdef0123456789abcdef-future")
		},
		"shortened listing": func(g *guarded) {
			withShortenedListing(g)
			g.editFiles("9000389120 9000000000", "20000389120 20000000000")
		},
	})
}

func TestGuardsOfRemovingAFollower(t *testing.T) {
	checkGuards(t, func() *guarded { return guard(failedCluster(2, 1, "")) }, func(t *testing.T, g *guarded) bool {
		return strings.Contains(kinds(g.ask(t, GiB)), string(scan.StepRemoveReplicas))
	}, obstacles{
		"internal":             func(g *guarded) { g.topic.Internal = true },
		"config not read":      func(g *guarded) { g.topic.Config = nil },
		"needed to be in sync": withConfig("min.insync.replicas", "2"),
		"needed, and still listed as in sync": func(g *guarded) {
			g.partition.ISR = []int32{1, 2}
			g.topic.Config["min.insync.replicas"] = "2"
		},
		"no longer assigned":              func(g *guarded) { g.partition.Replicas = []int32{2} },
		"unknown assignment":              func(g *guarded) { g.partition.Replicas = nil },
		"being reassigned":                func(g *guarded) { g.partition.Adding = []int32{2} },
		"being moved":                     func(g *guarded) { g.partition.Logs[0].Future = true },
		"unknown leader":                  func(g *guarded) { g.partition.Leader = nil },
		"no leader":                       func(g *guarded) { g.partition.Leader = new(int32(snapshot.None)) },
		"itself the leader":               func(g *guarded) { g.partition.Leader = new(int32(1)) },
		"unreachable leader":              func(g *guarded) { g.Brokers[1].State = snapshot.Unreachable },
		"leader is behind":                func(g *guarded) { g.editFiles(fmt.Sprintf("%020d", 9_000_000), fmt.Sprintf("%020d", 12_000_000)) },
		"leader lacks the active segment": func(g *guarded) { g.editFiles(fmt.Sprintf("%020d", 9_000_000), fmt.Sprintf("%020d", 11_000_000)) },
		"another replica is stopped": func(g *guarded) {
			g.Brokers = append(g.Brokers, snapshot.Broker{ID: 3, State: snapshot.Stopped})
			g.partition.Replicas = []int32{1, 2, 3}
		},
		"emptied by a recovery": func(g *guarded) {
			g.addFile("server.log", "[2026-10-13 10:00:01,000] WARN [LogLoader partition=orders-0, dir=/data/a] Found invalid offset during recovery. "+
				"Deleting the corrupt segment and creating an empty one with starting offset 9000000 (kafka.log.LogLoader)\n")
		},
		"lost metadata": func(g *guarded) {
			g.files[0] = withLines(g.files[0], "/data/a/__consumer_offsets-0.0123abcd-stray", map[string]units.Bytes{"00000000000000000000.log": 4096})
		},
	})
}

// A snapshot can hold logs that no listing shows.
func TestGuardsOfALogInASnapshot(t *testing.T) {
	for step, config := range map[string]string{string(scan.StepRemoveReplicas): "", string(scan.StepDeleteSegments): needsBoth} {
		start := func() *guarded {
			c, _ := failedCluster(2, 1, config)
			c.capacity = 0 // only this log directory has one
			c.Brokers[0].LogDirs = []snapshot.LogDir{{Path: "/data/a", Listed: true, Total: new(units.Bytes(9e9 + 389_120)), Usable: new(units.Bytes(389_120))}}
			g, log := guard(c), snapshot.Log{Broker: 1, Bytes: 9e9}
			for i := range units.Offset(9) {
				log.Segments = append(log.Segments, snapshot.Segment{Base: 1_000_000 * (i + 1), Bytes: 1e9})
			}
			g.partition.Logs = slices.Insert(g.partition.Logs, 0, log)
			return g
		}
		t.Run(step, func(t *testing.T) {
			checkGuards(t, start, func(t *testing.T, g *guarded) bool { return strings.Contains(kinds(g.ask(t, 1.5e9)), step) }, obstacles{
				"future replica":      func(g *guarded) { g.partition.Logs[0].Future = true },
				"segments not listed": func(g *guarded) { g.partition.Logs[0].Segments = nil },
			})
		})
	}
}

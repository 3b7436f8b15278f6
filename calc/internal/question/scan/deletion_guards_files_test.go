package scan_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestGuardsOfALowerLocalRetention(t *testing.T) {
	checkGuards(t, func() *guarded {
		g := runningTopic()
		g.topic.Config["remote.storage.enable"] = "true"
		g.partition.LocalStart, g.partition.LastTiered = &g.partition.Readings[2].Start, new(g.partition.Readings[2].End-1)
		return g
	}, func(t *testing.T, g *guarded) bool { return len(g.ask(t, 10*GiB).Free) > 0 }, obstacles{
		"uploads disabled": withConfig("remote.log.copy.disable", "true"),
		"unknown local retention": func(g *guarded) {
			g.topic.Config["local.retention.ms"] = "604800000"
			withUnknown("local.retention.ms")(g)
		},
		"uploads are behind": func(g *guarded) { *g.partition.LastTiered /= 2 },
	})
}

// The log directory needs more than other ways free, so it loses segments, but none of the replica in question.
func TestGuardsOfEachReplicasSegments(t *testing.T) {
	const free = 19.5e9
	checkGuards(t, func() *guarded {
		c, listing := failedCluster(2, 1, needsBoth)
		other, _ := failedCluster(2, 1, needsBoth)
		other.Topics[0].Name = "clicks"
		c.Topics = append(c.Topics, other.Topics[0])
		_, clicks, _ := strings.Cut(listed("/data/a", "clicks-0", 16, 0), "\n\n")
		g := guard(c, listing)
		g.editFiles("/data/a:", "node.id=1\n/data/a:")
		g.editFiles("Filesystem", clicks+"\nFilesystem")
		g.editFiles("9000389120 9000000000", "25000389120 25000000000")
		return g
	}, func(t *testing.T, g *guarded) bool {
		return strings.Contains(strings.Join(stepOf(t, g.ask(t, free), scan.StepDeleteSegments).Commands, "\n"), "orders-0")
	}, obstacles{
		"no longer assigned": func(g *guarded) { g.partition.Replicas = []int32{2} },
		"already given up":   withConfig("min.insync.replicas", "1"),
	})
}

func TestGuardsOfAListing(t *testing.T) {
	t.Parallel()
	_, listing := failedCluster(2, 1, "")
	commands := func(listing inventory.Source, config string) string {
		var described strings.Builder
		for _, name := range []string{"orders", "single"} {
			fmt.Fprintf(&described, "All configs for topic %s are:\n  %s sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:%[2]s}\n", name, config)
		}
		return commandsOf(ask(t, answer.Scan{Free: 1.5e9}, []inventory.Source{listing, {Name: "topics.txt", Data: []byte(described.String())}}))
	}
	assert.Contains(t, commands(listing, "cleanup.policy=delete"), "xargs")
	assert.NotContains(t, commands(listing, "retention.ms=604800000"), "xargs", "the output is filtered")

	onlyActive := withLines(listing, "/data/a/single-0", map[string]units.Bytes{"00000000000000000000.log": 20e9})
	onlyActive.Data = bytes.Replace(onlyActive.Data, []byte("9000389120 9000000000"), []byte("29000389120 29000000000"), 1)
	assert.Contains(t, commands(onlyActive, "cleanup.policy=delete"), "orders-0")
	assert.NotContains(t, commands(onlyActive, "cleanup.policy=delete"), "single-0", "the active segment")
}

// The broker of an offline log directory still runs, so it can be listed as a leader.
func TestGuardsOfAnOfflineFollower(t *testing.T) {
	checkGuards(t, func() *guarded {
		g := guard(failedCluster(2, 2, ""))
		g.Brokers[0].LogDirs[1].Cordoned = true
		return g
	}, func(t *testing.T, g *guarded) bool {
		return strings.Contains(kinds(g.ask(t, GiB)), string(scan.StepRemoveReplicas))
	}, obstacles{
		"itself the leader": func(g *guarded) { g.partition.Leader = new(int32(1)) },
		"segments not listed": func(g *guarded) {
			g.files = nil
			g.partition.Logs = append(g.partition.Logs, snapshot.Log{Broker: 1, Bytes: g.capacity})
		},
	})
}

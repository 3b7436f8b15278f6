package answer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// Package permit tests its rules. The rows here test that the export and the scan tell it what the files show.

const (
	source, receiver = firstBrokerID, firstBrokerID + 1
	terabyte         = units.Bytes(1e12)
)

// guardedMove is a cluster whose second broker is empty. Each broker has two disks.
type guardedMove struct {
	*movingCluster
	settings string
	outside  map[*snapshot.LogDir]units.Bytes // data that is not in replicas
}

func newGuardedMove() *guardedMove {
	c := newMovingCluster(3, 1, 2, func() units.Bytes { return terabyte })
	for i := range c.Brokers {
		c.Brokers[i].VersionGuess = "v4.3"
	}
	c.add("orders", map[string]string{"retention.ms": "-1"}, terabyte/10, slices.Repeat([][]int32{{source, source + 2}}, 14))
	for n, p := range c.Topics[0].Partitions {
		p.Logs[0].Dir, p.Logs[1].Dir = int32(n%2), int32(n%2)
	}
	g := &guardedMove{movingCluster: c, outside: map[*snapshot.LogDir]units.Bytes{}}
	g.outside[&c.broker(source).LogDirs[1]] = terabyte / 5 // so that nothing moves within that broker
	return g
}

func (g *guardedMove) dir(index int) *snapshot.LogDir { return &g.broker(receiver).LogDirs[index] }

func (g *guardedMove) eachPartition(edit func(*snapshot.Partition)) {
	for n := range g.Topics[0].Partitions {
		edit(&g.Topics[0].Partitions[n])
	}
}

// commands returns all that the export and the scan print to move replicas.
func (g *guardedMove) commands(t *testing.T) map[string]string {
	g.file()
	for dir, bytes := range g.outside {
		*dir.Usable -= bytes
	}
	file, all := string(g.JSON()), map[string]string{"export": "", "scan": ""}
	moves, err := answer.ExportMoves(t.Context(), load("placement=balanced "+g.settings, file), nil)
	require.NoError(t, err)
	for _, step := range moves.Steps {
		all["export"] += step.Code + "\n"
	}
	scan := ask(t, load(g.settings, file), answer.Scan{Free: terabyte / 4, On: "101:/kafka/0"})
	for _, o := range scan.Detail.(*answer.ScanResult).Free {
		if o.Kind == "move" {
			all["scan"] = strings.Join(o.Commands, "\n")
		}
	}
	return all
}

func nearlyFull(g *guardedMove) { g.outside[g.dir(0)] = terabyte / 100 * 97 }

func withBrokerDown(g *guardedMove) {
	g.Brokers = append(g.Brokers, snapshot.Broker{ID: source + 3, State: snapshot.Stopped})
	g.add("other", map[string]string{"retention.ms": "-1"}, terabyte/10, slices.Repeat([][]int32{{source, source + 3}}, 1))
	p := &g.Topics[1].Partitions[0]
	p.ISR, p.Logs = p.ISR[:1], p.Logs[:1]
}

func TestGuardsWhatTheFilesMustShowForAMove(t *testing.T) {
	t.Parallel()
	const toReceiver = `"replicas":\[[\d,]*102`
	for command, text := range newGuardedMove().commands(t) {
		assert.Regexp(t, toReceiver, text, command)
		assert.NotRegexp(t, `cordoned|--throttle`, text, command)
	}
	for name, obstacle := range map[string]func(*guardedMove){
		"all disks are cordoned": func(g *guardedMove) { g.dir(0).Cordoned, g.dir(1).Cordoned = true, true },
		"cordoned by its config": func(g *guardedMove) { g.broker(receiver).Config = map[string]string{"cordoned.log.dirs": "*"} },
		"a disk is offline":      func(g *guardedMove) { g.dir(0).Error = "KafkaStorageException" },
		"being reassigned":       func(g *guardedMove) { g.eachPartition(func(p *snapshot.Partition) { p.Removing = p.Replicas[1:] }) },
		"offline": func(g *guardedMove) {
			g.eachPartition(func(p *snapshot.Partition) { p.Leader, p.ISR = new(int32(-1)), []int32{source + 9} })
		},
		"no replica list": func(g *guardedMove) { g.eachPartition(func(p *snapshot.Partition) { p.Replicas, p.ISR = nil, nil }) },
		"a larger disk is only planned": func(g *guardedMove) {
			g.settings, g.outside[g.dir(0)], g.outside[g.dir(1)] = "disk=40TB", terabyte/100*92, terabyte/100*92
		},
		"today's disks are smaller than a replica": func(g *guardedMove) {
			g.settings = "disk=2TB"
			g.dir(0).Total, g.dir(1).Total = new(terabyte/20), new(terabyte/19)
		},
		"neither a cordon nor a throttle": func(g *guardedMove) {
			g.settings = "kafka.version=4.1"
			nearlyFull(g)
			withBrokerDown(g)
		},
	} {
		g := newGuardedMove()
		obstacle(g)
		for command, text := range g.commands(t) {
			assert.NotRegexp(t, toReceiver, text, "%s: %s", command, name)
		}
	}
}

func TestGuardsAMoveDoesNotStopWrites(t *testing.T) {
	t.Parallel()
	for _, minimum := range []string{"2", "3"} {
		g := newGuardedMove()
		g.TopicDefaults = map[string]string{"min.insync.replicas": minimum}
		for command, text := range g.commands(t) {
			if minimum == "2" {
				assert.NotContains(t, text, "insync", command)
			} else {
				assert.Regexp(t, `(?s)orders --add-config min.insync.replicas=2\n.*--execute.*--verify.*orders --delete-config min.insync.replicas`, text, command)
			}
		}
	}
}

func TestGuardsANearlyFullNeighbourIsProtected(t *testing.T) {
	t.Parallel()
	const cordon = `(?s)--entity-name 102 --add-config cordoned.log.dirs=/kafka/0\n.*--execute.*--verify.*--delete-config cordoned.log.dirs`
	const throttle = `(?s)--execute [^\n]*--throttle 50000000.*--verify --reassignment-json-file \S+\s*$`
	for name, c := range map[string]struct {
		edit func(*guardedMove)
		want string
	}{
		"Kafka 4.3":         {func(*guardedMove) {}, cordon},
		"a broker is down":  {withBrokerDown, cordon},
		"one older broker":  {func(g *guardedMove) { g.Brokers[2].VersionGuess = "v4.1" }, throttle},
		"an older setting":  {func(g *guardedMove) { g.settings = "kafka.version=4.2" }, throttle},
		"a planned upgrade": {func(g *guardedMove) { g.Brokers[2].VersionGuess, g.settings = "v4.1", "kafka.version=4.3" }, throttle},
		"an unknown version": {func(g *guardedMove) {
			g.Brokers[0].VersionGuess, g.Brokers[1].VersionGuess, g.Brokers[2].VersionGuess = "", "", ""
		}, throttle},
		"a lower limit": {func(g *guardedMove) { g.outside[g.dir(0)], g.settings = terabyte/100*78, "max.disk.usage=70%" }, cordon},
	} {
		g := newGuardedMove()
		nearlyFull(g)
		c.edit(g)
		for command, text := range g.commands(t) {
			assert.Regexp(t, c.want, text, "%s: %s", command, name)
		}
	}
}

func TestGuardsARepairChoosesAReceiverThatNeedsNoThrottle(t *testing.T) {
	t.Parallel()
	g := newGuardedMove()
	g.settings = "kafka.version=4.1"
	nearlyFull(g)
	withBrokerDown(g)
	assert.Regexp(t, `"topic":"other","partition":0,"replicas":\[10[13],10[13]\]`, g.commands(t)["export"])
}

func TestGuardsSizesOfSomeTopicsPermitNoMove(t *testing.T) {
	t.Parallel()
	listings := twoListings("1,2,3", slices.Repeat([]string{"1,2 1,2"}, 6)...)
	const other = "Topic: other\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n\tTopic: other\tPartition: 0\tLeader: 3\tReplicas: 3\tIsr: 3\n"
	for name, files := range map[string][]string{
		"the command shows it":    {listings[0], "$ kafka-log-dirs.sh --describe --topic-list orders\n" + listings[1]},
		"the other file shows it": {listings[0] + other, listings[1]},
	} {
		for _, placement := range []string{"kafka", "balanced"} {
			moves, err := answer.ExportMoves(t.Context(), load("racks=1 disk=2TB placement="+placement, files...), nil)
			require.NoError(t, err)
			assert.True(t, moves.Incomplete, name)
			assert.Empty(t, moves.Text+moves.Instructions(), name)
			assert.Contains(t, strings.Join(moves.Warnings, " "), "whole output of kafka-log-dirs.sh", name)
		}
	}
}

func TestGuardsTheTitleNamesTheDisk(t *testing.T) {
	t.Parallel()
	for title, files := range map[string][]string{
		"Move 2 replicas between the log directories of brokers 1 and 2": twoListings("1,2", "1,2 1,2", "1,2 1,2"),
		"Move 1 replica to /b on broker 2":                               twoListings("1,2,3", "1,2 1,2", "3,2 3,2"),
	} {
		p, err := answer.ExportPlacement(t.Context(), load("disk=2TB", files...), nil)
		require.NoError(t, err)
		assert.Equal(t, title, p.Title)
	}
}

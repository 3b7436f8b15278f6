package solver

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// worstBySimulation returns the fullest broker that cluster.RunWorst finds for any seed and any failure that
// must be survived. It shares no placement or summing code with the solver.
func worstBySimulation(t *rapid.T, d cluster.Description, seeds, brokers, racks int, survive Kind) (most units.Bytes) {
	d.Brokers = cluster.UniformBrokers(brokers, racks, 0)
	failures := [][]cluster.Change{nil}
	for i, b := range d.Brokers {
		if survive != Normal {
			failures = append(failures, []cluster.Change{{Do: placement.LoseBroker{Broker: b.ID, Move: true}}})
		}
		if survive == RackLost && i < racks {
			failures = append(failures, []cluster.Change{{Do: placement.LoseRack{Rack: b.Rack, Move: true}}})
		}
	}
	for seed := range seeds {
		for _, changes := range failures {
			d.Seed, d.Changes = int64(seed+1), changes
			most = max(most, fullestBroker(t, &d))
		}
	}
	return most
}

func drawTopics(t *rapid.T, target Target) (names []string, settings string, replication int) {
	for i := range rapid.IntRange(1, 2).Draw(t, "topics") {
		name, rf := fmt.Sprint("t", i), rapid.IntRange(1, 3).Draw(t, "replication")
		own := fmt.Sprintf("topic.produce=%dkB/s partitions=%d replication.factor=%d ", rapid.IntRange(100, 5000).Draw(t, "rate"), rapid.IntRange(1, 9).Draw(t, "partitions"), rf)
		hours := rapid.IntRange(2, 200).Draw(t, "hours")
		kind := rapid.SampledFrom([]string{"plain", "plain", "skewed", "tiered", "compacted"}).Draw(t, "kind")
		retention := fmt.Sprintf("retention.ms=%dh", hours)
		switch {
		case kind == "skewed":
			own += "skew=zipf partitions=3 "
		case kind == "tiered":
			own, retention = own+"remote.storage.enable=true retention.ms=20d ", "local."+retention
		case kind == "compacted" && i > 0:
			own += "cleanup.policy=compact record.keys=1000000 "
		}
		if target != Retention {
			own += retention
		}
		for pair := range strings.FieldsSeq(own) {
			settings += name + ":" + pair + " "
		}
		names, replication = append(names, name), max(replication, rf)
	}
	return names, settings, replication
}

// The answer fits, and one broker fewer, 2 % less disk or 2 % more retention does not.
func TestAnswerIsTight(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 8, func(t *rapid.T) {
		const seeds = 2
		target := rapid.SampledFrom([]Target{Disk, Brokers, Retention}).Draw(t, "target")
		names, settings, replication := drawTopics(t, target)
		racks, usage := rapid.IntRange(1, 3).Draw(t, "racks"), rapid.Int64Range(50, 100).Draw(t, "usage")
		survive := rapid.SampledFrom([]Kind{Normal, BrokerLost, RackLost}[:min(racks+1, 3)]).Draw(t, "survive")
		fewest := max(replication, racks)
		if survive != Normal {
			fewest = max(fewest, 2)
		}
		settings += fmt.Sprintf("racks=%d max.disk.usage=%d%% survive=%s ", racks, usage, survive)
		if target != Brokers {
			settings += fmt.Sprintf("brokers=%d ", fewest+rapid.IntRange(0, 3).Draw(t, "more brokers"))
		}
		if target != Disk {
			settings += fmt.Sprintf("disk=%dGB", rapid.IntRange(200, 2000).Draw(t, "disk"))
		}
		req := ask(target, settings)
		req.Topics, req.Seeds = names, seeds
		r := solve(t, req)
		d, err := cluster.Decode([]byte(r.Description))
		require.NoError(t, err)
		disk := d.Brokers[0].Dirs[0].Size
		fits := func(d *cluster.Description, brokers int, disk units.Bytes) bool {
			return int64(worstBySimulation(t, *d, seeds, brokers, racks, survive))*100 < int64(disk)*usage
		}
		require.Equal(t, r.Fits, fits(d, len(d.Brokers), disk))
		tried := seeds
		if !r.Fits && r.Seeds == 1 { // one placement shows that a replica exceeds a disk
			tried = 1
		}
		require.Equal(t, worstBySimulation(t, *d, tried, len(d.Brokers), racks, Normal), r.FullestBrokerBytes)

		sum := r.RuleOfThumb.BrokerBytes
		for _, term := range r.RuleOfThumb.Differences {
			sum += term.Bytes
		}
		require.Equal(t, r.RuleOfThumb.SimulatedBytes, sum)

		switch {
		case !r.Fits:
		case target == Disk && strings.Contains(r.Sentence, "internal topics"): // they need more than the headroom, and at most 23 GB
			require.Less(t, disk, worstBySimulation(t, *d, seeds, len(d.Brokers), racks, survive)+23e9)
		case target == Disk:
			require.False(t, fits(d, *r.Brokers, disk-disk/50))
		case target == Brokers && *r.Brokers > fewest:
			require.False(t, fits(d, *r.Brokers-1, disk))
		case target == Retention && *r.RetentionMs < 19*units.Day: // tiered topics end at 20 days
			more := *r.RetentionMs + *r.RetentionMs/50
			for i := range d.Topics {
				if key := problem.RetentionKey(d.TopicInput(&d.Topics[i])); key != "" {
					require.NoError(t, d.Topics[i].Set(key, more.Text()))
				}
			}
			require.False(t, fits(d, *r.Brokers, disk))
		}
	})
}

// Each of three brokers has every partition already, so a lost rack adds nothing to the others.
func TestALostRackNeedsNoRoomWhereNoReplicaCanMove(t *testing.T) {
	t.Parallel()
	const settings = "topic.produce=115kB/s partitions=3 replication.factor=3 remote.storage.enable=true retention.ms=20d " +
		"local.retention.ms=200h max.disk.usage=54% survive=rack disk=201GB "
	for _, racks := range []string{"racks=2", "racks=3"} {
		require.Equal(t, 3, *solve(t, ask(Brokers, settings+racks)).Brokers, racks)
	}
}

// Any settings give an answer or a problem, and never a panic.
func FuzzSolve(f *testing.F) {
	f.Add("topic.produce=5MB/s partitions=4 replication.factor=2 brokers=3 retention.ms=1d survive=broker")
	f.Add("produce=100/s disk=50GiB brokers=2 racks=2 max.disk.usage=0.7 disk.price=0.1 skew=zipf")
	f.Add("topic.produce=1MB/s disk=1TB retention.bytes=1GB retention.ms=-1 topic:partitions=3")
	f.Fuzz(func(t *testing.T, settings string) {
		req, calls := ask("", settings), 0
		req.Seeds = 1
		r, err := Solve(req, func(int) bool { calls++; return calls < 100 })
		if err == nil && r.Fits {
			require.LessOrEqual(t, r.FullestBrokerBytes, r.LimitBytes)
		} else {
			require.NotEmpty(t, r.Problems)
		}
		_, err = r.JSON()
		require.NoError(t, err)
	})
}

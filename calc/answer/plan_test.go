package answer_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	merged "github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func drawPlan(t *rapid.T) *answer.Scenario {
	one := func(values ...string) string { return " " + rapid.SampledFrom(values).Draw(t, "setting") }
	in := answer.Input{Topics: []string{"orders", "clicks", "audit"}[:rapid.IntRange(1, 3).Draw(t, "topics")]}
	settings := "retention.ms=1d horizon=3d" + one("brokers=4", "brokers=6", "brokers=7") + one("", "log.dirs=3", "log.dirs=5") + one("", "", "placement=balanced") +
		one("racks=3 survive=rack", "racks=2 survive=broker", "survive=broker", "")
	for _, name := range in.Topics {
		own := fmt.Sprintf(" topic.produce=%d00kB/s partitions=%d replication.factor=%d", rapid.IntRange(5, 40).Draw(t, "rate"),
			rapid.IntRange(1, 14).Draw(t, "partitions"), 3-rapid.IntRange(0, 2).Draw(t, "replicas"))
		own += one("skew=even", "skew=zipf", "retention.bytes=5GB", "remote.storage.enable=true local.retention.ms=6h")
		settings += strings.ReplaceAll(own, " ", " "+name+":")
	}
	in.Settings = pairs(settings)
	return answer.Load(in)
}

// decidingDisk checks that a plan adds up, and returns the fullest disk of its deciding case.
func decidingDisk(t require.TestingT, p *answer.Plan) (fullest answer.PlanDisk) {
	for _, c := range p.Cases {
		for _, disk := range c.Disks {
			sum := disk.Other
			for _, part := range disk.Parts {
				sum += part.Bytes
			}
			require.Equal(t, disk.Peak, sum)
			require.LessOrEqual(t, disk.Peak, c.Disks[c.Fullest].Peak, c.Kind)
			require.False(t, c.Disks[c.Fullest].Lost)
		}
		if c.Deciding {
			fullest = c.Disks[c.Fullest]
		}
	}
	var printed int
	for _, line := range p.Breakdown {
		hundredths, _ := strconv.Atoi(strings.NewReplacer(".", "", ",", "").Replace(strings.Fields(line.Value)[0]))
		switch line.Sign {
		case "":
			printed = hundredths
		case "+":
			printed += hundredths
		case "-":
			printed -= hundredths
		case "=":
			require.Equal(t, hundredths, printed, p.Breakdown)
		}
		if line.Kind == "peak" {
			require.Equal(t, fullest.Peak, line.Bytes)
		}
	}
	return fullest
}

// largestReplicas returns the sum of the largest replica of each topic in the answer of [answer.Cluster].
func largestReplicas(a *answer.Answer) (sum units.Bytes) {
	w := merged.WorkloadOf(a.Detail.(*fleet.Result))
	for _, t := range w.Topics {
		var largest units.Bytes
		for _, i := range t.Profiles {
			largest = max(largest, w.Profiles[i].Peak)
		}
		sum += largest
	}
	return sum
}

func TestPlansAgree(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		s := drawPlan(t)
		sized := ask(t, s, answer.Size{Seeds: 2})
		plan := sized.Plan()
		disk := decidingDisk(t, plan)
		require.Contains(t, sized.Detail.(*sizing.Result).Headline, plan.SolvedText)

		fits := ask(t, s.With(nil, link.PairsOf(plan.Solved)...), answer.Cluster{Seeds: 2})
		require.Equal(t, disk.Peak, decidingDisk(t, fits.Plan()).Peak)

		// The description has the failure as a step, which the model of Kafka's LogManager follows.
		description := inventory.Source{Name: "answer.json", Data: []byte(sized.Detail.(*sizing.Result).Description)}
		stepped := ask(t, answer.Load(answer.Input{Files: []inventory.Source{description}}), answer.Cluster{Seeds: -1})
		r := sized.Detail.(*sizing.Result)
		if strings.Contains(r.Description, `"balanced"`) && strings.Contains(r.Failures[0].Title, "empty disks") {
			disk.Peak = sized.Fullest.Peak // no step refills a balanced broker, so the description has normal operation
		}
		if strings.Contains(r.Description, `"balanced"`) && strings.Contains(r.Description, `"lose_`) && stepped.Fullest.Peak > disk.Peak {
			// A step spreads the lost replicas by count, and the answer by size where that needs less. Spreading each topic by count
			// is off by at most one of its replicas.
			require.LessOrEqual(t, stepped.Fullest.Peak, disk.Peak+largestReplicas(stepped))
			return
		}
		require.InEpsilon(t, int64(disk.Peak), int64(stepped.Fullest.Peak), 0.02)
	})
}

func TestTheFixHasTheBrokersOfSize(t *testing.T) {
	t.Parallel()
	for _, plan := range []string{
		"topic.produce=50MB/s retention.ms=3d partitions=32 replication.factor=3 racks=3 survive=broker disk=6TB",
		"topic.produce=5MB/s retention.ms=7d replication.factor=3 disk=1TB",
	} {
		assert.Regexp(t, `^The cluster needs 12 brokers`, ask(t, load(plan), answer.Size{}).Brief().Headline)
		fixes := ask(t, load(plan+" brokers=9"), answer.Cluster{}).Brief().Fixes
		assert.Regexp(t, `\[brokers=12\] peaks at 7\d %( with 12 partitions)?; existing topics need a reassignment`, fmt.Sprint(fixes))
	}
}

func TestOneAssumedPartitionDoesNotFail(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=5MB/s replication.factor=3 retention.ms=7d "
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"}} {
		assert.Equal(t, "ok", ask(t, load(plan+"brokers=6 disk=2TB"), q).Brief().Status, "a new topic is spread")
		a := ask(t, load(plan+"brokers=6 disk=2TB", `{"format": "partsize-cluster/1", "topics": [{"name": "orders"}]}`), q)
		assert.Equal(t, answer.InputNeeded, a.Status)
		assert.Equal(t, "unknown", a.Brief().Status)
		assert.Regexp(t, "76 %.*152 %.*one partition", a.Brief().Headline)
		assert.Equal(t, answer.Fails, ask(t, load(plan+"brokers=6 disk=2TB partitions=1"), q).Status)
		assert.Equal(t, answer.Fails, ask(t, load(plan+"brokers=6 disk=1TB"), q).Status, "no partition count fits")
	}
	assert.InEpsilon(t, 5e6*7*86400/4, int64(ask(t, load(plan+"brokers=3 log.dirs=4"), answer.Size{}).Fullest.Peak), 0.01)
}

func TestOneReplicaIsNotReplaced(t *testing.T) {
	t.Parallel()
	b := ask(t, load("topic.produce=5MB/s brokers=6 replication.factor=1"), answer.Size{}).Brief()
	assert.Equal(t, "Each broker needs 633 GB, assuming retention.ms=7d", b.Headline)
	assert.Equal(t, b.Bars[0].Peak, b.Bars[1].Peak)
	assert.Equal(t, "data is lost", b.Bars[1].Note)
}

func TestLargestSizeLimit(t *testing.T) {
	t.Parallel()
	for _, more := range []string{"", "topic.produce=20MB/s", "topic.produce=5MB/s skew=zipf", "survive=broker log.dirs=2"} {
		plan := "brokers=4 disk=500GB partitions=10 replication.factor=3 retention.ms=-1 " + more
		size := *ask(t, load(plan), answer.Size{For: "retention.bytes"}).Detail.(*sizing.Result).RetentionBytes
		for limit, fits := range map[units.Bytes]bool{size: true, size * 104 / 100: false} {
			disk := decidingDisk(t, ask(t, load(fmt.Sprintf("%s retention.bytes=%d", plan, limit)), answer.Cluster{}).Plan())
			assert.Equal(t, fits, disk.Peak <= disk.Size*8/10, more)
		}
	}
	reserved := answer.Load(answer.Input{Service: "ibm-event-streams", Settings: pairs("storage=2TB partitions=32")})
	assert.Contains(t, ask(t, reserved, answer.Size{For: "retention.bytes"}).Brief().Headline, "retention.bytes=53.5GB")
	assert.Equal(t, answer.Fails, ask(t, reserved.With(nil, pairs("retention.bytes=53.8GB")...), answer.Service{ID: "ibm-event-streams"}).Status)

	compacted := ask(t, load("brokers=1 disk=200GB partitions=6 cleanup.policy=compact,delete"), answer.Size{For: "retention.bytes"}).Plan().Solved
	cleaned := load("brokers=1 disk=200GB partitions=6 cleanup.policy=compact,delete topic.produce=1MB/s").With(nil, link.PairsOf(compacted)...)
	assert.Less(t, ask(t, cleaned, answer.Cluster{}).Fullest.Peak, units.Bytes(160e9), "the copies of the log cleaner fit too")

	needed := answer.Load(answer.Input{Topics: []string{"orders", "_schemas", "app-by-key-repartition"}, Settings: pairs("brokers=3 disk=1TB partitions=3")})
	solved := ask(t, needed, answer.Size{For: "retention.bytes"}).Plan().Solved
	require.Len(t, solved, 1)
	assert.Equal(t, "orders:retention.bytes", solved[0].Target())
}

func TestBreakdownCanBeCheckedByHand(t *testing.T) {
	t.Parallel()
	plan := load("topic.produce=50MB/s retention.ms=3d partitions=32 replication.factor=3 brokers=9 racks=3 survive=broker")
	var lines []string
	for _, line := range ask(t, plan, answer.Size{}).Plan().Breakdown {
		lines = append(lines, line.Sign+line.Value+": "+line.Note)
	}
	assert.Equal(t, []string{
		"38.88 TB: 50 MB/s × 3 d × 3 replicas",
		"4.32 TB: 38.88 TB ÷ 9 brokers",
		"+0.02 TB: Kafka deletes only whole segments",
		"+0.13 TB: 11 replicas; the average is 10.7",
		"+2.04 TB: 5 more replicas × 407 GB",
		"=6.51 TB: ",
		"+1.64 TB: To stay below 80 %",
		"=8.15 TB: 9 disks, 73.4 TB in total",
		"16.7 MB/s: Only disk space is sized",
	}, lines)
	for settings, want := range map[string]string{
		"topic.produce=400GB/d retention.ms=3d": "400 GB/d × 3 d × 3 replicas = 3.60 TB",
		"retention.bytes=32GB":                  "32 GB limit × 24 partitions × 3 replicas = 2.30 TB",
	} {
		topic := ask(t, load(settings+" partitions=24 replication.factor=3 brokers=3"), answer.Size{}).Plan().Breakdown[0]
		assert.Equal(t, want, topic.Note+" = "+topic.Value)
	}
}

func TestEveryCostHasRemoteStorage(t *testing.T) {
	t.Parallel()
	// 2,105 GiB of disk at 10, and 90 d × 100 GB at 2.3 per GiB, are 40,326.
	tiered := load("topic.produce=100GB/d retention.ms=90d remote.storage.enable=true local.retention.ms=18d brokers=1 disk=2.26TB disk.price=10 remote.price=2.3")
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"}} {
		b := ask(t, tiered, q).Brief()
		assert.Regexp(t, `costs 40,32[67] per month`, b.Headline+b.Cause, "to within half a remote segment")
	}
}

func TestAServiceFixWithMoreBrokersNeedsAReassignment(t *testing.T) {
	t.Parallel()
	plan := load("topic.produce=20MB/s partitions=60 replication.factor=3 brokers=3 retention.ms=7d disk=4TiB")
	assert.Regexp(t, `\[brokers=12\] peaks at 69 %; existing topics need a reassignment`, fmt.Sprint(ask(t, plan, answer.Service{ID: "amazon-msk"}).Brief().Fixes))
}

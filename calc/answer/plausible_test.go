package answer_test

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
)

// plausibleMix has the number of questions of each kind: a command, or what "size" solves for.
var plausibleMix = []struct {
	kind  string
	count int
}{
	{"disk", 28}, {"brokers", 24}, {"retention", 20}, {"throughput", 20}, {"retention.bytes", 10},
	{"cluster", 24}, {"simulate", 14}, {"compare", 10},
}

// plausible is a question that an operator might ask.
type plausible struct {
	kind, settings string
	topics         []string // as in a description
	change         string   // for compare
}

// operator draws plausible questions.
type operator struct{ *rand.Rand }

func (o operator) chance(share float64) bool { return o.Float64() < share }

// magnitude returns a number whose logarithm is uniform.
func (o operator) magnitude(low, high float64) float64 { return low * math.Pow(high/low, o.Float64()) }

func oneOf[T any](o operator, values ...T) T { return values[o.IntN(len(values))] }

// plausibleTopic has the settings of a topic, and roughly the bytes of its three replicas.
type plausibleTopic struct {
	rate       float64
	partitions int
	skew       string
	config     []string // as key=value
	stored     float64
}

// topic draws a topic. special scales the share of those that are not plain.
func (o operator) topic(rate, special float64) plausibleTopic {
	const hour, segment = 3600, 1 << 30
	t := plausibleTopic{rate: rate, skew: "even"}
	t.partitions = max(oneOf(o, 1, 3, 6, 6, 12, 12, 24, 48, 120), min(int(rate/60e6)*6, 96))
	retentions := []float64{6, 24, 24, 72, 72, 168, 168, 168, 336, 720}
	if rate < 2e6 {
		retentions = append(retentions, 90*24, 365*24)
	}
	hours, partitions := oneOf(o, retentions...), float64(t.partitions)
	retained := rate * hours * hour
	set := func(format string, values ...any) { t.config = append(t.config, fmt.Sprintf(format, values...)) }
	switch {
	case o.chance(0.2 * special):
		keys := oneOf(o, 1e4, 1e5, 1e6)
		set("cleanup.policy=%s", oneOf(o, "compact", "compact", "compact,delete"))
		set("record.keys=%.0f", keys)
		retained = min(retained, partitions*(keys*3000+segment))
	case o.chance(0.2 * special):
		local := oneOf(o, 6.0, 24)
		set("remote.storage.enable=true")
		set("local.retention.ms=%.0fh", local)
		retained, hours = rate*local*hour, 24*oneOf(o, 7.0, 30, 90, 365)
	case o.chance(0.15 * special):
		set("retention.bytes=%.0fGB", math.Ceil((0.5+o.Float64())*retained/partitions/1e9))
	}
	set("retention.ms=%.0fh", hours)
	if t.partitions > 1 && o.chance(0.35*special) {
		t.skew = oneOf(o, "zipf:0.5", "zipf:0.5", "zipf")
	}
	if o.chance(0.15 * special) {
		set("%s", oneOf(o, "segment.ms=1h", "segment.ms=1d", "segment.bytes=128MiB", "segment.bytes=256MiB"))
	}
	t.stored = 3 * (retained + min(partitions*segment, rate*7*24*hour))
	return t
}

// settingsFor returns the settings of the only topic, without the one that is solved for.
func (t plausibleTopic) settingsFor(kind string) string {
	text := fmt.Sprintf("topic.produce=%.0fB/s partitions=%d replication.factor=3 skew=%s", t.rate, t.partitions, t.skew)
	solved := map[string]string{"retention": "retention.ms", "retention.bytes": "retention.bytes"}[kind]
	for _, setting := range t.config {
		if solved != "" && setting == "cleanup.policy=compact" {
			setting += ",delete" // otherwise Kafka ignores the retention
		}
		if !strings.HasPrefix(setting, solved+"=") {
			text += " " + setting
		}
	}
	return text
}

func (t plausibleTopic) described(name string) string {
	config := strings.ReplaceAll(strings.Join(t.config, `","`), "=", `":"`)
	return fmt.Sprintf(`{"name":%q,"produce":"%.0fB/s","partitions":%d,"replication.factor":3,"skew":%q,"settings":{"%s"}}`,
		name, t.rate, t.partitions, t.skew, config)
}

// severalTopics returns 5 to 50 topics, of which a few have most of the throughput, and their size.
func (o operator) severalTopics() (topics []string, stored float64) {
	shares, sum := make([]float64, int(math.Round(o.magnitude(5, 50)))), 0.0
	for rank := range shares {
		shares[rank] = math.Pow(float64(rank+1)+o.Float64(), -1.2)
		sum += shares[rank]
	}
	total := o.magnitude(2e6, 400e6)
	for rank, share := range shares {
		t := o.topic(total*share/sum, 0.5)
		topics, stored = append(topics, t.described(fmt.Sprint("t", rank))), stored+t.stored
	}
	return topics, stored
}

// hardware returns the settings of a cluster for some bytes, without the one that is solved for. Some disks are too small.
func (o operator) hardware(kind string, stored float64) (text string) {
	counts := slices.DeleteFunc([]float64{3, 3, 6, 6, 9, 12, 18, 30, 60}, func(n float64) bool { return n < 60 && stored/n >= 20e12 })
	brokers := counts[o.IntN(min(len(counts), 6))]
	if kind != "brokers" {
		text += fmt.Sprintf(" brokers=%.0f", brokers)
	}
	if kind != "disk" {
		doublings := math.Round(math.Log2(o.magnitude(0.7, 6) * stored / brokers / 125e9))
		text += fmt.Sprintf(" disk=%.0fGB", 125*math.Exp2(min(max(doublings, 0), 8)))
	}
	failures := []string{"broker", "broker"}
	if o.chance(0.4) {
		text, failures = text+" racks=3", append(failures, "rack")
	}
	if (brokers > 3 || kind == "brokers") && o.chance(0.35) {
		text += " survive=" + oneOf(o, failures...)
	}
	if o.chance(0.2) {
		text += " log.dirs=" + oneOf(o, "/a,/b", "/a,/b", "/a,/b,/c,/d")
	}
	return text
}

func (o operator) question(kind string) plausible {
	q := plausible{kind: kind}
	var stored float64
	if kind != "simulate" && kind != "compare" && o.chance(0.4) {
		q.topics, stored = o.severalTopics()
	} else {
		t := o.topic(o.magnitude(100e3, 300e6), 1)
		q.settings, stored = t.settingsFor(kind), t.stored
		q.change = oneOf(o, "retention.ms=2d", "segment.bytes=512MiB", "segment.ms=6h", fmt.Sprint("partitions=", 2*t.partitions))
	}
	if o.chance(0.25) {
		q.settings += " produce.daily=" + oneOf(o, "50,100,150,100", "20,20,140,180,160,80")
	}
	if o.chance(0.25) {
		q.settings += fmt.Sprintf(" produce.growth=%d%% horizon=%dd", oneOf(o, 2, 4, 8), oneOf(o, 180, 365, 365, 730))
		stored *= 1.6
	}
	q.settings += o.hardware(kind, stored)
	return q
}

// plausibleQuestions returns 150 questions.
func plausibleQuestions(seed uint64) (all []plausible) {
	o := operator{rand.New(rand.NewPCG(seed, seed))}
	for _, part := range plausibleMix {
		for range part.count {
			all = append(all, o.question(part.kind))
		}
	}
	return all
}

func (q plausible) ask() error {
	var files []inventory.Source
	if q.topics != nil {
		files = []inventory.Source{{Name: "topics.json", Data: []byte(`{"format":"partsize-cluster/1","topics":[` + strings.Join(q.topics, ",") + "]}")}}
	}
	s := scenarioOf(q.settings, files...)
	var question answer.Question
	switch q.kind {
	case "cluster":
		question = answer.Cluster{}
	case "simulate":
		question = answer.Partition{}
	case "compare":
		question = answer.Compare{With: s.With(nil, pairs(q.change)...)}
	default:
		question = answer.Size{For: sizing.Target(q.kind)}
	}
	_, err := answer.Ask(context.Background(), s, question)
	return err
}

// The benchmark would measure nothing if its questions were refused.
func TestPlausibleQuestionsAreValid(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	all := plausibleQuestions(1)
	for _, part := range plausibleMix {
		i := slices.IndexFunc(all, func(q plausible) bool {
			return q.kind == part.kind && len(q.topics) < 10 && !strings.Contains(q.settings, "produce.")
		})
		require.GreaterOrEqual(t, i, 0, part.kind)
		assert.NoError(t, all[i].ask(), "%+v", all[i])
	}
}

// BenchmarkPlausible reports the distribution of the time for a first answer. Run it with -cpu 1, as the page has one thread.
func BenchmarkPlausible(b *testing.B) {
	var seconds []float64
	var refused float64
	for b.Loop() {
		seconds, refused = nil, 0
		for _, q := range plausibleQuestions(1) {
			memo.ClearAll()
			start := time.Now()
			if q.ask() != nil {
				refused++
			}
			took := time.Since(start).Seconds()
			if seconds = append(seconds, took); took > 3 {
				b.Logf("%.1f s: %s, %d listed topics: %s", took, q.kind, len(q.topics), q.settings)
			}
		}
	}
	slices.Sort(seconds)
	b.ReportMetric(seconds[len(seconds)/2], "s-median")
	b.ReportMetric(seconds[len(seconds)*95/100], "s-p95")
	b.ReportMetric(slices.Max(seconds), "s-max")
	b.ReportMetric(refused, "refused")
}

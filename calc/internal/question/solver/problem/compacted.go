package problem

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// This file completes compacted topics of which only the keys are known, or only the throughput. The throughput hardly changes their size, so it
// is not asked for.

// assumedWrites is 1 MB/s.
const assumedWrites measured.PerDay = 86_400_000_000

// boundByKeys returns the topics without a throughput or a measured size whose keys decide their size. With a retention time or
// min.compaction.lag.ms, the size would follow the throughput.
func (p *Problem) boundByKeys() []*cluster.Topic {
	return slices.DeleteFunc(slices.Clone(p.UnknownRates.Open), func(t *cluster.Topic) bool {
		log := cluster.LogOf(p.Topics, t)
		return !log.Compact || log.Delete || log.MinCompactionLagMs > 0 || t.Present != nil || !p.Topics.TopicInput(t).IsSet("record.keys")
	})
}

// mayAssumeWrites reports whether a question that lacks a throughput is worth asking again with [Problem.assumeWrites]. A solved
// throughput cannot be a multiple of an assumed one.
func (p *Problem) mayAssumeWrites() bool {
	return !p.Question.assumesWrites && p.Target != Throughput && len(p.boundByKeys()) > 0
}

// assumeWrites gives the topics of [Problem.boundByKeys] a throughput, which the headline names.
func (p *Problem) assumeWrites() {
	topics := p.boundByKeys()
	p.assume("topic.produce", assumedWrites.Setting(format.Decimal),
		fmt.Sprintf("No throughput was specified for %s. The keys decide the size of a compacted topic.", cluster.TopicList(cluster.NamesOf(topics))))
	p.Topics = cluster.WithThroughput(p.Topics, topics, assumedWrites)
	p.UnknownRates = cluster.UnknownRatesOf(p.Topics)
}

// weighKeys finds the compacted topics whose missing key count matters. Those with a measured size are held at that size. The others
// need a horizon, until which they count with unique keys.
func (p *Problem) weighKeys(meter *progress.Meter) {
	if p.Target != Disk {
		cluster.ExpectPeak(p.Topics, p.UsageLimit(p.Disk)/units.Bytes(p.Template.FewestDirs()))
	}
	if p.OrdersReservation() || !slices.ContainsFunc(p.Topics.Topics, func(t cluster.Topic) bool { return p.Written(&t) && cluster.LacksKeys(p.Topics, &t) }) {
		return
	}
	if w, _, sizes, err := cluster.SimulateVaried(p.Topics, meter.Stage()); err == nil && !sizes.Overflows() { // otherwise the search reports it
		p.AtTodaysSize, p.Keyless = cluster.Keyless(p.Topics, w)
		p.Topics = cluster.WithoutWrites(p.Topics, p.AtTodaysSize)
	}
}

// AskForKeys returns the problem of a compacted topic that nothing else bounds.
func (p *Problem) AskForKeys(topic string) *cluster.Problem {
	key := "topic.keys"
	if len(p.Topics.Topics) > 1 {
		key = names.WithTopic(topic, key)
	}
	return &cluster.Problem{Topic: topic, Setting: "record.keys", Text: fmt.Sprintf("topic %q is compacted, so its size depends on the number "+
		"of distinct keys; set %s (or record.keys per partition), or set horizon to size for a fixed time", topic, key)}
}

// GrowsByUnknownKeys reports whether only its missing key count limits a topic. Without a throughput, it counts at today's size, if it has
// one, and the answer is for the other topics.
func (p *Problem) GrowsByUnknownKeys(t *cluster.Topic) bool {
	return cluster.LacksKeys(p.Topics, t) && !cluster.LogOf(p.Topics, t).Delete
}

// hasOnlyCompactedSizes reports whether all topics are of that kind, and have a measured size.
func (p *Problem) hasOnlyCompactedSizes() bool {
	isOther := func(t cluster.Topic) bool { return t.Present == nil || p.Written(&t) || !p.GrowsByUnknownKeys(&t) }
	return len(p.Topics.Topics) > 0 && !slices.ContainsFunc(p.Topics.Topics, isOther)
}

// HasIgnoredSizeLimit reports whether the user may think that retention.bytes bounds a topic which is only compacted. A service's default
// does not count, because the user did not set it.
func (p *Problem) HasIgnoredSizeLimit(t *cluster.Topic) bool {
	log := cluster.LogOf(p.Topics, t)
	return log.Compact && !log.Delete && log.RetentionBytes >= 0 && !p.Service.IsDefault(t, "retention.bytes")
}

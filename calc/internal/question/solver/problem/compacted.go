package problem

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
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

// errOnlyKeysKnown makes [Pose] try again with [poser.assumeWrites]. No caller sees it.
var errOnlyKeysKnown = errors.New("only the keys of compacted topics are known") //text:no

// boundByKeys returns the topics without a throughput or a measured size whose keys decide their size. With a retention time or
// min.compaction.lag.ms, the size would follow the throughput.
func (p *Problem) boundByKeys() []*cluster.Topic {
	return slices.DeleteFunc(slices.Clone(p.unknownRates.Open), func(t *cluster.Topic) bool {
		log := cluster.LogOf(p.topics, t)
		return !log.Compact || log.Delete || log.MinCompactionLagMs > 0 || t.Present != nil || !p.topics.TopicInput(t).IsSet(conf.RecordKeys)
	})
}

// mayAssumeWrites reports whether a question that lacks a throughput is worth asking again with [poser.assumeWrites]. A solved
// throughput cannot be a multiple of an assumed one.
func (p *Problem) mayAssumeWrites() bool {
	return !p.question.assumesWrites && p.target != Throughput && len(p.boundByKeys()) > 0
}

// assumeWrites gives the topics of [Problem.boundByKeys] a throughput, which the headline names.
func (po poser) assumeWrites() {
	p := po.problem
	topics := p.boundByKeys()
	po.assume("topic.produce", assumedWrites.Setting(format.Decimal),
		fmt.Sprintf("No throughput was specified for %s. The keys decide the size of a compacted topic.", cluster.TopicList(cluster.NamesOf(topics))))
	p.topics = cluster.WithThroughput(p.topics, topics, assumedWrites)
	p.unknownRates = cluster.UnknownRatesOf(p.topics)
}

// weighKeys finds the compacted topics whose missing key count matters. Those with a measured size are held at that size. The others
// need a horizon, until which they count with unique keys.
func (po poser) weighKeys(meter *progress.Meter) {
	p := po.problem
	if !p.DiskIsOpen() {
		cluster.ExpectPeak(p.topics, p.UsageLimit(p.disk)/units.Bytes(p.template.FewestDirs()))
	}
	if p.OrdersReservation() || !slices.ContainsFunc(p.topics.Topics, func(t cluster.Topic) bool { return p.Written(&t) && cluster.LacksKeys(p.topics, &t) }) {
		return
	}
	if w, _, sizes, err := cluster.SimulateVaried(p.topics, meter.Stage()); err == nil && !sizes.Overflows() { // otherwise the search reports it
		p.adjustments.AtTodaysSize, p.adjustments.Keyless = cluster.Keyless(p.topics, w)
		p.topics = cluster.WithoutWrites(p.topics, p.adjustments.AtTodaysSize)
	}
}

// AskForKeys returns the problem of a compacted topic that nothing else bounds.
func (p *Problem) AskForKeys(topic string) *cluster.Problem {
	key := "topic.keys"
	if len(p.topics.Topics) > 1 {
		key = names.WithTopic(topic, key)
	}
	return &cluster.Problem{Topic: topic, Setting: "record.keys", Text: fmt.Sprintf("topic %q is compacted, so its size depends on the number "+
		"of distinct keys; set %s (or record.keys per partition), or set horizon to size for a fixed time", topic, key)}
}

// GrowsByUnknownKeys reports whether only its missing key count limits a topic. Without a throughput, it counts at today's size, if it has
// one, and the answer is for the other topics.
func (p *Problem) GrowsByUnknownKeys(t *cluster.Topic) bool {
	return cluster.LacksKeys(p.topics, t) && !cluster.LogOf(p.topics, t).Delete
}

// hasOnlyCompactedSizes reports whether all topics are of that kind, and have a measured size.
func (p *Problem) hasOnlyCompactedSizes() bool {
	isOther := func(t cluster.Topic) bool { return t.Present == nil || p.Written(&t) || !p.GrowsByUnknownKeys(&t) }
	return len(p.topics.Topics) > 0 && !slices.ContainsFunc(p.topics.Topics, isOther)
}

// HasIgnoredSizeLimit reports whether the user may think that retention.bytes bounds a topic which is only compacted. A service's default
// does not count, because the user did not set it.
func (p *Problem) HasIgnoredSizeLimit(t *cluster.Topic) bool {
	log := cluster.LogOf(p.topics, t)
	return log.Compact && !log.Delete && log.RetentionBytes >= 0 && !p.service.IsDefault(t, "retention.bytes")
}

package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file sizes compacted topics of which only the keys are known, or only the throughput. The throughput hardly changes their size, so it
// is not asked for.

// assumedWrites is 1 MB/s.
const assumedWrites measured.PerDay = 86_400_000_000

// boundByKeys returns the topics without a throughput or a measured size whose keys decide their size. With a retention time or
// min.compaction.lag.ms, the size would follow the throughput.
func (s *solver) boundByKeys() []*cluster.Topic {
	return slices.DeleteFunc(slices.Clone(s.unknownRates.Open), func(t *cluster.Topic) bool {
		log := cluster.LogOf(s.topics, t)
		return !log.Compact || log.Delete || log.MinCompactionLagMs > 0 || t.Present != nil || !s.topics.TopicInput(t).IsSet("record.keys")
	})
}

// mayAssumeWrites reports whether a question that lacks a throughput is worth asking again with [solver.assumeWrites]. A solved
// throughput cannot be a multiple of an assumed one.
func (s *solver) mayAssumeWrites() bool {
	return !s.question.assumesWrites && s.target != Throughput && len(s.boundByKeys()) > 0
}

// assumeWrites gives the topics of [solver.boundByKeys] a throughput, which the headline names.
func (s *solver) assumeWrites() {
	topics := s.boundByKeys()
	s.assume("topic.produce", assumedWrites.Setting(format.Decimal),
		fmt.Sprintf("No throughput was specified for %s. The keys decide the size of a compacted topic.", cluster.TopicList(cluster.NamesOf(topics))))
	s.topics = cluster.WithThroughput(s.topics, topics, assumedWrites)
	s.unknownRates = cluster.UnknownRatesOf(s.topics)
}

// weighKeys finds the compacted topics whose missing key count matters. Those with a measured size are held at that size. The others
// need a horizon, until which they count with unique keys.
func (s *solver) weighKeys() {
	if s.target != Disk {
		cluster.ExpectPeak(s.topics, s.usageLimit(s.disk)/units.Bytes(s.template.FewestDirs()))
	}
	if s.ordersReservation() || !slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return s.written(&t) && cluster.LacksKeys(s.topics, &t) }) {
		return
	}
	if w, err := s.simulateAny(s.topics); err == nil { // otherwise the search reports it
		s.held, s.keyless = cluster.Keyless(s.topics, w.Workload)
		s.topics = cluster.WithoutWrites(s.topics, s.held)
	}
}

// unknownRatesOf returns the topics of an attempt that lack a throughput. Those that are held have one.
func (s *solver) unknownRatesOf(a *attempt) cluster.UnknownRates {
	u := cluster.UnknownRatesOf(a.topics)
	u.Open = slices.DeleteFunc(u.Open, func(t *cluster.Topic) bool { return slices.Contains(s.held, t.Name) })
	if len(u.Open) == 0 {
		u.Open = nil
	}
	return u
}

// addKeys adds the gap for the topics of [solver.weighKeys].
func (s *solver) addKeys(own *brief.Entry) {
	if names := slices.Concat(s.keyless, s.held); names != nil {
		own.Despite = append(own.Despite, fit.TopicKeysGap(names[0], len(s.topics.Topics) > 1))
	}
	if s.keyless != nil {
		own.Holds.Fact = brief.IfKeysUnique{Fact: own.Holds.Fact}
	}
}

// askForKeys returns the problem of a compacted topic that nothing else bounds.
func (s *solver) askForKeys(topic string) *cluster.Problem {
	key := "topic.keys"
	if len(s.topics.Topics) > 1 {
		key = topic + ":" + key
	}
	return &cluster.Problem{Topic: topic, Setting: "record.keys", Text: fmt.Sprintf("topic %q is compacted, so its size depends on the number "+
		"of distinct keys; set %s (or record.keys per partition), or set horizon to size for a fixed time", topic, key)}
}

// growsByUnknownKeys reports whether only its missing key count limits a topic. Without a throughput, it counts at today's size, if it has
// one, and the answer is for the other topics.
func (s *solver) growsByUnknownKeys(t *cluster.Topic) bool {
	return cluster.LacksKeys(s.topics, t) && !cluster.LogOf(s.topics, t).Delete
}

// hasOnlyCompactedSizes reports whether all topics are of that kind, and have a measured size.
func (s *solver) hasOnlyCompactedSizes() bool {
	isOther := func(t cluster.Topic) bool { return t.Present == nil || s.written(&t) || !s.growsByUnknownKeys(&t) }
	return len(s.topics.Topics) > 0 && !slices.ContainsFunc(s.topics.Topics, isOther)
}

// keysOfUnmeasured returns the gap for the first such topic among some that has no size. It returns nil without one.
func (s *solver) keysOfUnmeasured(open []*cluster.Topic) []gap.Gap {
	i := slices.IndexFunc(open, func(t *cluster.Topic) bool { return t.Present == nil && s.growsByUnknownKeys(t) })
	if i < 0 {
		return nil
	}
	keys := fit.TopicKeysGap(open[i].Name, true).Gap
	if s.hasIgnoredSizeLimit(open[i]) {
		keys.Says = fmt.Sprintf("Kafka ignores retention.bytes on the compacted %s.", cluster.TopicList([]string{open[i].Name}))
	}
	return []gap.Gap{keys}
}

// hasIgnoredSizeLimit reports whether the user may think that retention.bytes bounds a topic which is only compacted. A service's default
// does not count, because the user did not set it.
func (s *solver) hasIgnoredSizeLimit(t *cluster.Topic) bool {
	log := cluster.LogOf(s.topics, t)
	return log.Compact && !log.Delete && log.RetentionBytes >= 0 && !s.service.IsDefault(t, "retention.bytes")
}

package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// This file sizes compacted topics of which only the keys are known. Their throughput hardly changes their size, so it is not asked for.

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

package solver

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the segment size for a size limit that is below segment.bytes. Kafka deletes only whole segments, so such a
// partition grows to over twice its limit.

// belowSegment returns the varied topics whose size limit is below segment.bytes.
func (s *solver) belowSegment(a *attempt) (topics []*cluster.Topic) {
	if s.target != SizeLimit || !a.fits {
		return nil
	}
	for _, i := range s.varied {
		t := &a.topics.Topics[i]
		log := cluster.LogOf(a.topics, t)
		if _, limit := log.LocalRetention(); 0 <= limit && limit < log.SegmentBytes {
			topics = append(topics, t)
		}
	}
	return topics
}

// segmentFor returns a segment size of at most a quarter of a size limit, or else the smallest that is accepted.
func (s *solver) segmentFor(a *attempt, limit units.Bytes) units.Bytes {
	least, _ := s.serviceBounds(a, "segment.bytes")
	// The shift rounds down to a power of two: a limit of 100 MiB gives 16 MiB.
	return max(units.Bytes(1)<<(bits.Len64(uint64(limit/4)|1)-1), least, units.MiB)
}

// addSegmentFix adds the segment sizes with which the size limit of some topics holds.
func (s *solver) addSegmentFix(r *Solution, a *attempt, topics []*cluster.Topic) {
	settings := s.segmentsForLimits(a, topics)
	o, err := s.with(settings...)
	if settings == nil || err != nil {
		return
	}
	smaller, ok := o.usefulAnswer()
	if !ok || s.atTraffic != nil && !s.better(smaller, a) { // that search finds a guaranteed limit
		return
	}
	fix := s.segmentFix(settings)
	fix.Effect = fmt.Sprintf("the disks then allow %s", o.limitSetting(smaller))
	if s.limitsByTime() { // without a disk the limit stays the same, and only the peak falls
		fix.Effect = fmt.Sprintf("a partition then peaks at %s", s.size(smaller.largestOf(topics)))
	}
	fix.Effect = fit.WithRemoteSegments(fix.Effect, a.topics, settings)
	for _, p := range settings {
		r.Alternatives = append(r.Alternatives, Fix{p.Key, p.Value, fmt.Sprintf("With %s=%s, %s.", p.Key, p.Value, fix.Effect)})
	}
	r.segments = []brief.Fix{fix}
}

// segmentsForLimits returns the segment sizes for those of some topics whose size limit is below segment.bytes.
func (s *solver) segmentsForLimits(a *attempt, topics []*cluster.Topic) (settings []core.Pair) {
	for _, t := range topics {
		log := cluster.LogOf(a.topics, t)
		// A negative limit is unlimited. A topic that has the smallest accepted segments already gets no setting.
		if _, limit := log.LocalRetention(); 0 <= limit && limit < log.SegmentBytes && s.segmentFor(a, limit) < log.SegmentBytes {
			settings = append(settings, core.Pair{Key: s.keyOf(t, "segment.bytes"), Value: s.segmentFor(a, limit).Text()})
		}
	}
	return settings
}

// segmentFix returns the fix with some segment sizes, without its effect.
func (s *solver) segmentFix(settings []core.Pair) brief.Fix {
	fix := brief.Fix{Settings: entered(settings), Change: s.effectOf(settings)}
	if len(settings) > mostListedSettings {
		fix.Short = "TOPIC:segment.bytes=SIZE"
	}
	return fix
}

// largestOf returns the highest peak of a partition of some topics.
func (a *attempt) largestOf(topics []*cluster.Topic) (most units.Bytes) {
	names, w := map[string]bool{}, a.workload
	for _, t := range topics {
		names[t.Name] = true
	}
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for _, t := range a.topics.Topics {
		if names[t.Name] {
			hottest := slices.MaxFunc(w.Topics[next].Profiles, func(x, y int) int { return cmp.Compare(w.Profiles[x].Peak, w.Profiles[y].Peak) })
			most = max(most, w.Profiles[hottest].Peak)
		}
		next += max(t.Count, 1)
	}
	return most
}

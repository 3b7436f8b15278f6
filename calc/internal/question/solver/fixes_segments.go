package solver

import (
	"fmt"
	"math/bits"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the segment size for a size limit that is below segment.bytes. Kafka deletes only whole segments, so such a
// partition grows to over twice its limit.

// belowSegment returns the varied topics whose size limit is below segment.bytes.
func belowSegment(a *search.Attempt) (topics []*cluster.Topic) {
	if a.Problem.Target() != SizeLimit || !a.Fits {
		return nil
	}
	for _, i := range a.Problem.Varied() {
		t := &a.Topics.Topics[i]
		log := cluster.LogOf(a.Topics, t)
		if _, limit := log.LocalRetention(); 0 <= limit && limit < log.SegmentBytes {
			topics = append(topics, t)
		}
	}
	return topics
}

// segmentFor returns a segment size of at most a quarter of a size limit, or else the smallest that is accepted.
func segmentFor(a *search.Attempt, limit units.Bytes) units.Bytes {
	least, _ := a.ServiceBounds(conf.SegmentBytes)
	// The shift rounds down to a power of two: a limit of 100 MiB gives 16 MiB.
	return max(units.Bytes(1)<<(bits.Len64(uint64(limit/4)|1)-1), least, units.MiB)
}

// addSegmentFix adds the segment sizes with which the size limit of some topics holds.
func (ad *adviser) addSegmentFix(topics []*cluster.Topic) {
	r := ad.solution
	settings := ad.segmentsForLimits(topics)
	if settings == nil {
		return
	}
	smaller, ok := ad.usefulWith(ad.problem, settings)
	if !ok || ad.atTraffic != nil && !smaller.IsBetterThan(ad.attempt) { // that search finds a guaranteed limit
		return
	}
	fix := ad.segmentFix(settings)
	fix.Effect = fmt.Sprintf("the disks then allow %s", words{smaller.Problem}.answer(smaller))
	if ad.problem.LimitsByTime() { // without a disk the limit stays the same, and only the peak falls
		fix.Effect = fmt.Sprintf("a partition then peaks at %s", ad.words.size(smaller.LargestOf(topics)))
	}
	fix.Effect = fit.WithRemoteSegments(fix.Effect, ad.attempt.Topics, settings)
	for _, p := range settings {
		r.Alternatives = append(r.Alternatives, Fix{p.Target(), p.Value, fmt.Sprintf("With %s, %s.", p, fix.Effect)})
	}
	r.segments = []brief.Fix{fix}
}

// segmentsForLimits returns the segment sizes for those of some topics whose size limit is below segment.bytes.
func (ad *adviser) segmentsForLimits(topics []*cluster.Topic) (settings conf.Edits) {
	a := ad.attempt
	for _, t := range topics {
		log := cluster.LogOf(a.Topics, t)
		// A negative limit is unlimited. A topic that has the smallest accepted segments already gets no setting.
		if _, limit := log.LocalRetention(); 0 <= limit && limit < log.SegmentBytes && segmentFor(a, limit) < log.SegmentBytes {
			settings = append(settings, ad.problem.ForTopic(t, conf.SegmentBytes.To(segmentFor(a, limit))))
		}
	}
	return settings
}

// segmentFix returns the fix with some segment sizes, without its effect.
func (ad *adviser) segmentFix(settings conf.Edits) brief.Fix {
	fix := brief.Fix{Settings: settings, Change: ad.losses.effectOf(settings)}
	if len(settings) > mostListedSettings {
		fix.Short = "TOPIC:segment.bytes=SIZE"
	}
	return fix
}

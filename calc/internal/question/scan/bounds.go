package scan

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	sums "github.com/partsize/partsize/calc/internal/model/usage"
)

// hasMargin reports whether the forecast widens the throughput of a topic.
func (m *model) hasMargin(t *topic) bool {
	return t.rate.Source != sourceSetting && t.estimate.HasMargin(m.horizon)
}

// widened returns the lowest and the highest throughput of one of a topic's rates.
func (m *model) widened(t *topic, rate estimate.Rate) (low, high estimate.PerDay) {
	if !m.hasMargin(t) {
		return rate.Low, rate.High
	}
	return scaled(rate.Low, int64(1000-traffic.UnseenMargin), 1000), scaled(rate.High, int64(1000+traffic.UnseenMargin), 1000)
}

// shape returns how the simulations of a topic vary its throughput, or nil if they keep it constant.
func (t *topic) shape() *traffic.Shape {
	if t.rate.Source == sourceSetting || t.isSmall && !t.estimate.Shape.Rises() {
		return nil
	}
	return t.estimate.Shape
}

// runs returns the simulations for the lower and the upper bound of a log. Where the snapshot leaves something open, each
// takes the case that is on its side.
func (m *model) runs(p *partition, log *snapshot.Log, stalled bool, c *config) (low, high run) {
	t, e := p.topic, p.estimate
	high = run{config: *c, past: t.today.log, history: m.history(p, log), shape: t.shape(), side: traffic.High, grain: t.grain}
	high.log = sums.StandIn{PurgeAge: e.Purged}.Apply(high.log) // an application's deletions act like a retention
	if e.ClockAhead && !c.log.LogAppendTime {                   // new records are dated ahead too, unless brokers set their timestamps
		high.shift = min(e.Future, maxAge)
	}
	low = high
	low.side = traffic.Low
	low.rate, high.rate = m.widened(t, p.rate)
	high.lateCheck = true
	high.noUploads = p.notUploaded > 0 && c.log.TieredCopy()
	if behind := p.behind(); behind > 0 { // records with old timestamps expire sooner, but the producer may catch up
		low.shift = -min(behind, maxAge)
	}
	// Nothing shows for how long retention is blocked. At best, it resumes now and stays as late; at worst, it never does.
	if overdue := min(p.overdue, maxAge); overdue > 0 && p.ahead == 0 {
		low.history = shifted(low.history, overdue)
		low.shift = overdue
		high.history = withRecord(high.history, 0, maxAge)
	}
	if !c.timeKnown {
		low.log.RetentionMs, high.log.RetentionMs = p.observedRetention(log)
	}
	// Without the log cleaner, not even retention applies to a compacted log. A what-if can turn it on or off.
	if c.cleanerOn != t.today.cleanerOn {
		stalled = !c.cleanerOn
	}
	if c.log.Compact && !stalled {
		p.setKeys(log, &low, &high)
	}
	return low, high
}

// meanRun returns the simulation for the likely peak: the upper bound, with the observed throughput and timestamps.
func (p *partition) meanRun(low, high *run) run {
	mean := *high
	mean.rate, mean.side = p.rate.Mean, traffic.Mean
	if p.isReplay() {
		mean.shift = low.shift
	}
	// Between two cleanings, a log grows from its keys to about twice that size. Only a listing shows where it is.
	if high.keys > 0 && p.last() != nil {
		mean.keys = max(low.keys, high.keys/3*2)
		mean.clean = min(mean.clean, mean.keys)
	}
	return mean
}

// observedRetention returns bounds for an unknown retention time. It is at least the age of the oldest closed segment. It
// has an upper bound only if something was deleted.
func (p *partition) observedRetention(log *snapshot.Log) (low, high calc.Millis) {
	oldest := p.estimate.Oldest
	if oldest == nil {
		return 0, -1
	}
	if !p.hasDeleted(log) || oldest.High == calc.Never && len(log.Segments) < 2 {
		return oldest.Low, -1
	}
	if oldest.High == calc.Never {
		return oldest.Low, sum(oldest.Low, p.timeFor(log.Segments[0].Bytes))
	}
	return oldest.Low, oldest.High
}

// hasDeleted reports whether the log no longer starts at offset 0.
func (p *partition) hasDeleted(log *snapshot.Log) bool {
	listingStartsLater := len(log.Segments) > 0 && log.Segments[0].Base > 0
	return valueOf(p.last()).Start > 0 || valueOf(p.LocalStart) > 0 || listingStartsLater
}

// setKeys sets what compaction leaves. Until the log shows that keys repeat, the upper bound takes every key as new.
func (p *partition) setKeys(log *snapshot.Log, low, high *run) {
	t := p.topic
	switch keys := p.estimate.Keys; {
	case t.keyBytes > 0:
		low.keys, high.keys = t.keyBytes, t.keyBytes
	case keys != nil && t.keysRepeat():
		low.keys = max(keys.LowBytes, 1)
		high.keys = max(keys.Likely, 1)
	case keys != nil:
		low.keys = max(keys.LowBytes, 1)
	}
	for _, r := range []*run{low, high} {
		// The dirty ratio must exceed min.cleanable.dirty.ratio, so with 1 only max.compaction.lag.ms starts a cleaning.
		isNeverDue := r.log.MinCleanableRatio >= calc.WholeRatio && r.log.MaxCompactionLagMs == calc.Never
		staysBlocked := p.openTransaction && r == high // the lower bound assumes that the transaction ends
		if isNeverDue || staysBlocked {
			r.keys = 0
		}
		r.clean = min(r.keys, log.Bytes)
		if log.Cleaned != nil { // a listing shows which segments the log cleaner has written
			var cleaned calc.Bytes
			for _, s := range log.Segments[:*log.Cleaned] {
				cleaned += s.Bytes
			}
			r.clean = min(r.clean, cleaned)
		}
		if r.keys == 0 { // only retention removes anything
			r.log.SegmentMs = r.log.MaxSegmentMs()
			r.log.Compact = false
		}
	}
}

// awaitsCompaction reports whether a compacted log is too young to show whether its keys repeat.
func (p *partition) awaitsCompaction(log *snapshot.Log, c *config) bool {
	t, lag := p.topic, c.log.MinCompactionLagMs
	if !c.log.Compact || !c.cleanerOn {
		return false
	}
	if knowsKeys := t.keyBytes > 0 || t.keysRepeat(); knowsKeys || p.openTransaction {
		return false
	}
	isYoung := p.estimate.Oldest == nil || p.estimate.Oldest.Low < sum(c.log.MaxSegmentMs(), c.log.MaxSegmentMs(), lag)
	return isYoung && log.Bytes < sum(scaled(c.log.SegmentBytes, 3, int64(1)), written(p.rate.High, lag))
}

// withStoredKeys returns a run in which no key is added to those that the log has.
func withStoredKeys(r run, log *snapshot.Log, c *config) run {
	r.keys = max(log.Bytes, 1)
	r.clean = 0
	r.log.Compact = true
	r.log.SegmentMs = c.log.SegmentMs
	return r
}

func (t *topic) keysRepeat() bool {
	if t.estimate.Keys != nil {
		return t.estimate.Keys.Repeat
	}
	return slices.ContainsFunc(t.estimate.Partitions, func(p estimate.Partition) bool { return p.Keys != nil && p.Keys.Repeat })
}

package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	sums "github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// hasMargin reports whether the forecast widens the throughput of a topic. It does if under a day was observed, which may have missed
// the daily peak. A throughput from a setting is used as it is.
func (m *model) hasMargin(t *topic) bool {
	return t.rate.Source != sourceSetting && t.estimate.HasMargin(m.horizon)
}

// widened returns the lowest and the highest throughput of one of a topic's rates. The margin is in thousandths: with 200, a range of
// 10 to 15 MB/s becomes 8 to 18 MB/s.
func (m *model) widened(t *topic, rate estimate.Rate) (low, high estimate.PerDay) {
	if !m.hasMargin(t) {
		return rate.Low, rate.High
	}
	return scaled(rate.Low, int64(1000-traffic.UnseenMargin), 1000), scaled(rate.High, int64(1000+traffic.UnseenMargin), 1000)
}

// shape returns how the simulations of a topic vary its throughput, or nil if they keep it constant.
func (t *topic) shape() *traffic.Shape {
	// A setting replaces the observed traffic. The small topics of a large cluster share their simulations, which needs a constant
	// throughput, so only those that rise keep their shape.
	if t.rate.Source == sourceSetting || t.isSmall && !t.estimate.Shape.Rises() {
		return nil
	}
	return t.estimate.Shape
}

// runs returns the simulations for the lower and the upper bound of a log. Where the snapshot leaves something open, low assumes
// the case with the smaller log, and high that with the larger. stalled reports that the log cleaner skips the log.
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
	high.lateCheck = true // the next retention check is a whole interval away
	// Uploads that lag today may never resume, and Kafka deletes a local segment only after its upload. A what-if in c may have turned
	// the uploads off, and retention then no longer waits for them.
	high.noUploads = p.notUploaded > 0 && c.log.TieredCopy()
	if behind := p.behind(); behind > 0 { // records with old timestamps expire sooner, but the producer may catch up
		low.shift = -min(behind, maxAge)
	}
	// Retention is overdue, and nothing shows for how long it stays blocked. At best, it resumes now and keeps today's delay. At worst, it
	// never resumes, which a far-future timestamp in the oldest segment simulates. If the scan has seen the future timestamp (p.ahead),
	// the history has it already, and the simulation knows when the block ends.
	if overdue := min(p.overdue, maxAge); overdue > 0 && p.ahead == 0 {
		low.history = shifted(low.history, overdue)
		low.shift = overdue
		high.history = withRecord(high.history, 0, maxAge)
	}
	if !c.timeKnown { // the input does not show retention.ms
		low.log.RetentionMs, high.log.RetentionMs = p.observedRetention(log)
	}
	// Without the log cleaner, not even retention applies to a compacted log, so a stalled log gets no keys and only grows. stalled
	// describes today, and a what-if that turns the log cleaner on or off overrides it.
	if c.cleanerOn != t.today.cleanerOn {
		stalled = !c.cleanerOn
	}
	if c.log.Compact && !stalled {
		p.setKeys(log, c, &low, &high)
	}
	return low, high
}

// meanRun returns the simulation for the likely peak: the upper bound, with the observed throughput and timestamps.
func (p *partition) meanRun(low, high *run) run {
	mean := *high
	mean.rate, mean.side = p.rate.Mean, traffic.Mean
	if p.isReplay() { // the producer keeps writing old timestamps, which only low has
		mean.shift = low.shift
	}
	// Between two cleanings, a log grows from its keys to about twice that size. Only a listing shows where in that cycle it
	// is. After a scan of offsets (p.last), high.keys may therefore include dirty records, and the mean takes two thirds of it.
	if high.keys > 0 && p.last() != nil {
		mean.keys = max(low.keys, high.keys/3*2)
		mean.clean = min(mean.clean, mean.keys)
	}
	return mean
}

// observedRetention returns bounds for an unknown retention time. It is at least the age of the oldest closed segment. It
// has an upper bound only if something was deleted, and high is otherwise -1, Kafka's value for unlimited.
func (p *partition) observedRetention(log *snapshot.Log) (low, high units.Millis) {
	oldest := p.estimate.Oldest
	if oldest == nil {
		return 0, -1
	}
	// oldest.High is Never if only the last write of the oldest segment is known, as in a listing. Its first record is then older by the
	// time that the segment took to fill, which only a closed segment shows.
	if !p.hasDeleted(log) || oldest.High == units.Never && len(log.Segments) < 2 {
		return oldest.Low, -1
	}
	if oldest.High == units.Never {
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
func (p *partition) setKeys(log *snapshot.Log, c *config, low, high *run) {
	t := p.topic
	switch keys := p.estimate.Keys; {
	case t.keyBytes > 0: // the user has set record.keys
		low.keys, high.keys = t.keyBytes, t.keyBytes
	case keys != nil && t.keysRepeat() && !p.keepsOtherKeys(log, c): // at least 1 byte, because 0 means that compaction removes nothing
		low.keys = max(keys.LowBytes, 1)
		high.keys = max(keys.Likely, 1)
	case keys != nil: // every key may be new, so high.keys stays 0 and the upper bound keeps all records
		low.keys = max(keys.LowBytes, 1)
	}
	for _, r := range []*run{low, high} {
		// The dirty ratio must exceed min.cleanable.dirty.ratio, so with 1 only max.compaction.lag.ms starts a cleaning.
		isNeverDue := r.log.MinCleanableRatio >= sim.WholeRatio && r.log.MaxCompactionLagMs == units.Never
		staysBlocked := p.openTransaction && r == high // the lower bound assumes that the transaction ends
		if isNeverDue || staysBlocked {
			r.keys = 0
		}
		r.clean = min(r.keys, log.Bytes) // the part of today's log that is already compacted
		if log.Cleaned != nil {          // a listing shows which segments the log cleaner has written
			var cleaned units.Bytes
			for _, s := range log.Segments[:*log.Cleaned] {
				cleaned += s.Bytes
			}
			r.clean = min(r.clean, cleaned)
		}
		// Under a compaction lag, the log cleaner has stopped at the future record, so the replay must not clean it.
		if p.estimate.Future > 0 && t.today.log.MinCompactionLagMs > 0 {
			r.clean = 0
		}
		if r.keys == 0 { // only retention removes anything
			// max.compaction.lag.ms also rolls the segments of a compacted log, and must keep doing so.
			r.log.SegmentMs = r.log.MaxSegmentMs()
			r.log.Compact = false
		}
	}
}

// keepsOtherKeys reports whether a what-if keeps keys that today's log cannot show: it replaces deletion by compaction, or retention has
// deleted keys that would now stay.
func (p *partition) keepsOtherKeys(log *snapshot.Log, c *config) bool {
	today := &p.topic.today
	if !today.policyKnown || !today.log.Delete {
		return false
	}
	if !today.log.Compact {
		return !c.log.Delete
	}
	keepsLonger := today.timeKnown && isTighter(today.log.RetentionMs, c.log.RetentionMs)
	keepsMore := today.sizeKnown && isTighter(today.log.RetentionBytes, c.log.RetentionBytes)
	return (!c.log.Delete || keepsLonger || keepsMore) && p.hasDeleted(log) && p.topic.keysRepeat()
}

// awaitsCompaction reports whether a log has yet to show how many keys compaction leaves under a config.
func (p *partition) awaitsCompaction(log *snapshot.Log, c *config) bool {
	t, lag := p.topic, c.log.MinCompactionLagMs
	if !c.log.Compact || !c.cleanerOn {
		return false
	}
	// Behind an open transaction, the log cleaner is blocked, and does not merely await its first cleaning.
	if t.keyBytes > 0 || p.openTransaction {
		return false
	}
	if isOpen := p.keepsOtherKeys(log, c); isOpen || t.keysRepeat() {
		return isOpen
	}
	// A cleaning needs a closed segment that is older than min.compaction.lag.ms. The log gets two roll times or three segments beyond
	// that lag, whichever comes first.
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

// keysRepeat reports whether compaction has removed a quarter of the records: of the topic, or of any partition if the topic as a whole
// has no estimate.
func (t *topic) keysRepeat() bool {
	if t.estimate.Keys != nil {
		return t.estimate.Keys.Repeat
	}
	return slices.ContainsFunc(t.estimate.Partitions, func(p estimate.Partition) bool { return p.Keys != nil && p.Keys.Repeat })
}

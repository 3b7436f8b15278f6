package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file extends the bound of disk.used to any throughput of today, if the figures rest on the inferred one. That is the used space ÷ the
// retention, so it is too low if some topics keep less, and too high beside compacted topics or other files.

// Inferred is that part of a [Bound].
type Inferred struct {
	// Extents is [Bound.Extents] with the worst throughput. It is nil if the figures do not depend on today's.
	Extents map[string]usage.Extent
	Rate    measured.PerDay
	// IsRate reports that the change has a rate. A lower throughput of today is then worse. For a multiple, a higher one is.
	IsRate bool
	// Worst is the highest throughput that the used space allows, as far as it matters for a multiple.
	Worst measured.PerDay
	// Written is what a rate has written at the peak, with all replicas. IsAll reports that it has replaced all other data by then.
	Written units.Bytes
	IsAll   bool
}

// infersThroughput reports whether only its size gives a topic the throughput of today.
func (d *Description) infersThroughput(t *Topic) bool {
	_, standsIn := d.rise.standIn(t.Name)
	return IsDiskUsage(t) && t.size.Applies() && !standsIn
}

// inferred returns [Bound.Inferred]. all is from [topicBound.combinations], whose first part is then the throughput. within is the bound so far.
func (c topicBound) inferred(all []oneCopy, within usage.Extent) (none Inferred) {
	log, load := LogOf(c.d, c.t), c.t.Load()
	isRate, isLoad := c.t.size.Specified && c.t.Produce != c.was.Produce, load.Ends() && c.t.factor.raises()
	if _, standsIn := c.d.rise.standIn(c.t.Name); standsIn || !c.today.infersThroughput(c.was) || len(c.parts) == 0 || !limit.Expires(log) || !isRate && !isLoad {
		return none // a lasting multiple is exact for any throughput
	}
	copies, raised, usual := c.mostCopies(), all[0], all[1]
	for i := 2; i < len(all); i += 2 {
		raised, usual = raised.atLeast(all[i]), usual.atLeast(all[i+1])
	}
	stored := usual.Times(copies, 1)
	today, _ := LogOf(c.today, c.was).LocalRetention()
	kept, _ := log.LocalRetention()
	kept = max(kept, today, 1)
	found := Inferred{Rate: c.was.size.Rate, IsRate: !isLoad}
	if isLoad { // all data may keep no longer than the load lasts, and then follows its factor in full
		lasts := load.To - load.From
		found.Worst = measured.PerDay(intmath.MulDiv(int64(found.Rate), int64(max(today, lasts)), int64(lasts)))
		within = within.AtLeast(stored.Plus(linear{keeps: lasts, load: load}.raisedPart(stored).Times(c.t.factor.Num-c.t.factor.Den, c.t.factor.Den)))
	} else { // the rate may replace none of today's
		window := linear{keeps: kept, load: load}
		within = within.AtLeast(raised.Times(copies, 1).Plus(window.raisedPart(stored)))
		found.Written = bytesTimes(max(raised.peak-usual.peak, 0), copies) + window.raisedPart(stored).Within(0, units.Never)
		found.IsAll = !load.Ends() || load.To-load.From >= kept
	}
	found.Extents = map[string]usage.Extent{c.t.Name: within}
	return found
}

// raisedPart returns the part of some data that was written while the throughput was higher.
func (g linear) raisedPart(data usage.Extent) usage.Extent {
	return usage.Extent{Until: max(data.Until, (g.load.To+g.keeps)*3/2), Within: func(from, to units.Millis) units.Bytes {
		raised := max(g.raisedAt(from), g.raisedAt(to), g.raisedAt(min(max(g.load.To, from), to)))
		return units.Bytes(intmath.MulDiv(int64(data.Within(from, to)), int64(raised), int64(g.keeps)))
	}}
}

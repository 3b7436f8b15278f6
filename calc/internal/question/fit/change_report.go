package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the peak and the dates of each side of a change, for its report.

// unchanged returns the fullest disk without the change, but not its dates.
func (f FromToday) unchanged(sides Sides) *brief.Prospect {
	p := &brief.Prospect{
		Peak: brief.Amount{Bytes: sides.Before.Peak, Size: sides.Before.SizeAtPeak()}, Lost: sides.LostBefore,
		Within: cmp.Or(sides.Grown, sides.RisesTodayUntil, f.growth()), IsAtLeast: f.Delta != nil && f.Delta.Unknown != nil,
	}
	if f.Delta == nil || p.IsAtLeast {
		return p
	}
	start := f.Delta.Start
	if f.Way != nil {
		start = f.Way.Today
	}
	start = start.AsMeasured()
	p.Today = brief.Amount{Bytes: start.Used, Size: cmp.Or(sides.Before.Enlarged.Today, start.Size)}
	p.IsSteady = start.SwingsTo(p.Peak.Bytes)
	wasMeasured := func(t cluster.TopicChange) bool { return t.Was != nil && t.Was.Present != nil }
	if p.IsSteady && p.Within == 0 && (p.Lost != usage.NoFailure || !slices.ContainsFunc(f.Topics(), wasMeasured)) { // nobody knows where in its swing the disk is
		p.Today = p.Peak
	}
	return p
}

// Prospect returns the fullest disk of a cluster with a [Cluster.Baseline].
func (c *Cluster) Prospect() brief.Prospect {
	level, from := c.level(), c.fromToday()
	return brief.Prospect{
		Peak: brief.Amount{Bytes: level.Peak, Size: level.ShownSize()}, Lost: level.Failure, IsAtLeast: cluster.UnknownRatesIn(c.result).Open != nil,
		Within: cmp.Or(c.Trend().Time, c.risesUntil(), from.growth()), Deadlines: inOrder(c.deadlines(c.Dates())),
	}
}

// Dated adds the deadlines to the prospect of the [Cluster.Baseline].
func (c *Cluster) Dated(p brief.Prospect) brief.Prospect {
	before, from := c.Baseline, c.fromToday()
	known := before.Dates()
	if before.Disks.growth == nil {
		known = from.dated(known)
	}
	dates, deadline := before.deadlines(known), c.Deadline()
	// The baseline's own simulation starts its typed topics empty, so it dates nothing until they have replaced their records.
	if dates.AboveAt > 0 && before.Disks.growth == nil {
		if when := from.deadline(&brief.FullAt{At: dates.AboveAt}); when == nil {
			dates.AboveAt = 0
		} else if when.Within {
			dates.AboveAt = before.passesLimitWith(from.Delta.NotYetSimulated())
		}
	}
	switch {
	case deadline != nil && deadline.IsUpperEnd: // as in the answer about today alone
		level := before.AtWorst().level()
		p.Peak, p.IsUpperEnd, p.IsSteady = brief.Amount{Bytes: level.Peak, Size: level.ShownSize()}, true, false
		dates.AboveAt, dates.Full = 0, &deadline.FullAt
	case deadline != nil:
		dates.Full = &deadline.FullAt
	case before.Disks.growth == nil || before.outlook.end != nil:
		dates.Full = nil
	}
	p.Deadlines = inOrder(dates)
	return p
}

// passesLimitWith returns when the first disk passes the limit with the records that the simulation lacks, or 0 if that function is nil.
func (c *Cluster) passesLimitWith(lacks func(units.Millis) units.Bytes) units.Millis {
	if lacks == nil || c.isInstance() {
		return 0
	}
	above, span := units.Never, c.result.Span
	for _, disk := range c.outlook.disks {
		disk.Series = slices.Clone(disk.Series)
		for i := range disk.Series {
			disk.Series[i] += lacks(units.Millis(i+1) * span)
		}
		above = min(above, c.Disks.passesLimit(disk, span))
	}
	return above
}

// deadlines returns the [Cluster.Dates] that a report may state, with what happens then, and with the growth that leads there.
func (c *Cluster) deadlines(dates brief.Dates) brief.Deadlines {
	d := brief.Deadlines{Daily: c.Disks.Goals.Growth.InADay()}
	if slices.ContainsFunc(c.input.Description.Topics, c.throughputGrows) {
		d.Traffic = fastestGrowth(c.input.Description)
	}
	if c.Disks.growth != nil || !cluster.UnknownRatesIn(c.result).Any() { // a size limit alone has no time
		d.AboveAt = dates.AboveLimit.OnlyIfReached().At
	}
	if full := dates.Full.OnlyIfReached(); full.IsKnown && !c.outlastsLoad(full.At) {
		d.Full = cmp.Or(c.outlook.end, &brief.FullAt{At: full.At, Ceiling: c.outlook.ceiling})
	}
	return d
}

// inOrder returns some dates without that of the limit, unless it comes first.
func inOrder(d brief.Deadlines) brief.Deadlines {
	if d.Full != nil && d.AboveAt >= d.Full.At {
		d.AboveAt = 0
	}
	return d
}

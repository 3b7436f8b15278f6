package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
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
	if p.IsSteady && p.Within == 0 && !slices.ContainsFunc(f.Topics(), wasMeasured) { // nobody knows where in its swing the disk is
		p.Today = p.Peak
	}
	return p
}

// Prospect returns the fullest disk of a cluster with a [Cluster.Baseline].
func (c *Cluster) Prospect() brief.Prospect {
	level, from := c.level(), c.fromToday()
	return brief.Prospect{
		Peak: brief.Amount{Bytes: level.Peak, Size: level.ShownSize()}, Lost: level.Failure, IsAtLeast: cluster.UnknownRatesIn(c.result).Open != nil,
		Within: cmp.Or(c.Growth().Time, c.risesUntil(), from.growth()), Deadlines: c.dates(from.hasDates() || from.hasRoughDates()),
	}
}

// DatesWithoutChange returns those of the [Cluster.Baseline].
func (c *Cluster) DatesWithoutChange() brief.Deadlines {
	before, from := c.Baseline, c.fromToday()
	dates, deadline := before.dates(from.hasDates() || from.hasRoughDates()), c.Deadline()
	// The baseline's own simulation starts its typed topics empty, so it dates nothing until they have replaced their records.
	if dates.AboveAt > 0 && before.growth == nil {
		if when := from.deadline(&brief.FullAt{At: dates.AboveAt}); when == nil || when.Within {
			dates.AboveAt = 0
		}
	}
	switch {
	case deadline != nil && !deadline.IsUpperEnd:
		dates.Full = &deadline.FullAt
	case before.growth == nil || before.outlook.end != nil:
		dates.Full = nil
	}
	return inOrder(dates)
}

// dates returns when the first disk passes the limit, and when it reaches its ceiling. Unless the pace of the logs is known, only
// disk.growth dates anything.
func (c *Cluster) dates(knowsPace bool) brief.Deadlines {
	d := brief.Deadlines{Daily: c.Goals.Growth, TrafficGrows: slices.ContainsFunc(c.input.Topics, c.throughputGrows)}
	switch way := cluster.TransitionOf(c.result); {
	case c.growth != nil:
		grown := c.growthDates()
		d.AboveAt, d.Full = grown.Above.At, c.outlook.end
		if d.Full == nil && grown.Full != calc.Never && !c.outlastsLoad(grown.Full) {
			d.Full = &brief.FullAt{At: grown.Full, Ceiling: c.outlook.ceiling}
		}
	case !knowsPace:
	case way != nil && way.Highest.Failure == usage.NoFailure && !c.isInstance():
		d.AboveAt, d.Full = way.AboveFrom, c.outlook.end
	default:
		d.AboveAt, d.Full = c.firstAboveLimit(), c.outlook.end
	}
	return inOrder(d)
}

// firstAboveLimit returns when the logs take a disk above the limit in normal operation, or Never if they do not at a known time.
func (c *Cluster) firstAboveLimit() calc.Millis {
	first := calc.Never
	if cluster.UnknownRatesIn(c.result).Any() || cluster.KeysAssumed(c.result) {
		return first
	}
	for _, disk := range c.outlook.disks {
		if disk.Size > 0 {
			first = min(first, usage.FirstAt(disk.Series, c.limit().Of(disk.Size)+1, c.result.Span))
		}
	}
	return first
}

// inOrder returns some dates without that of the limit, unless it comes first.
func inOrder(d brief.Deadlines) brief.Deadlines {
	if d.AboveAt == calc.Never || d.Full != nil && d.AboveAt >= d.Full.At {
		d.AboveAt = 0
	}
	return d
}

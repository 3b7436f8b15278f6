package fit

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file gives the dates of a verdict as numbers.

// Dates returns the dates of the outlook.
func (c *Cluster) Dates() brief.Dates {
	o := &c.outlook
	if c.Worst.Size == 0 || cluster.KeysAssumed(c.result) {
		return brief.Dates{}
	}
	full := units.Never
	if c.Disks.growth != nil {
		full = c.growthDates().Full
	}
	if o.end != nil {
		full = o.end.At
	}
	dates := datesOf(full, c.aboveAt(), c.HoldsUntil() > 0 || c.Fails())
	if c.Baseline != nil && c.Disks.growth == nil {
		dates = c.fromToday().dated(dates)
	}
	return dates
}

// aboveAt returns when the first disk passes the usage limit in normal operation, or Never.
func (c *Cluster) aboveAt() units.Millis {
	if c.Disks.growth != nil {
		return c.Disks.growth.aboveAt
	}
	above := units.Never
	for _, disk := range c.outlook.disks {
		above = min(above, c.Disks.passesLimit(disk, c.result.Span))
	}
	return usage.NotBeforeLoad(above, c.result.Span, cluster.LoadStarts(c.input.Description))
}

// dates is [Cluster.Dates] for a topic. before is its baseline, or nil.
func (t *Topic) dates(before *Topic) brief.Dates {
	if t.Worst.Size == 0 || !t.input.HasThroughput() || t.Why().AssumesKeys() {
		return brief.Dates{}
	}
	dates := datesOf(t.fullAt(), t.Disks.passesLimit(t.Normal.Fullest, t.placed.Span), t.HoldsUntil() > 0 || t.Fails())
	if before != nil {
		dates = t.fromToday(before).dated(dates)
	}
	return dates
}

// passesLimit returns the start of the first interval in which a disk exceeds the usage limit, or Never.
func (d Disks) passesLimit(disk usage.Fullest, span units.Millis) units.Millis {
	if disk.Size == 0 {
		return units.Never
	}
	return usage.FirstAt(disk.Series, d.limit().Of(disk.Size)+1, span)
}

// datesOf returns two simulated times. With mayComeLater, one that the simulation has not reached stays open.
func datesOf(full, above units.Millis, mayComeLater bool) brief.Dates {
	dates := brief.Dates{Full: brief.On(full), AboveLimit: brief.On(above)}
	if mayComeLater {
		return brief.Dates{Full: dates.Full.OnlyIfReached(), AboveLimit: dates.AboveLimit.OnlyIfReached()}
	}
	return dates
}

// dated returns the dates of a change without those that rest on an assumed retention, which no headline states.
func (f FromToday) dated(dates brief.Dates) brief.Dates {
	if f.hasDates() || f.hasRoughDates() {
		return dates
	}
	for _, date := range []*brief.Date{&dates.Full, &dates.AboveLimit} {
		if date.At != 0 && date.At != units.Never {
			*date = brief.Date{}
		}
	}
	return dates
}

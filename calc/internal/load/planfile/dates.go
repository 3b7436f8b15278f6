package planfile

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// This file keeps the day from which the dates of a plan count.

// DayKey is the date on which today's figures were entered, in a plan that has a date. All its times count from that day.
const DayKey = "today.date"

// HasDate reports whether a time of the plan is a date.
func (d Document) HasDate() bool { return d.dates() != nil }

// HasDateBefore reports whether one of those dates precedes a day.
func (d Document) HasDateBefore(day string) bool {
	return slices.ContainsFunc(d.dates(), calendar.Parse(day).After)
}

func (d Document) dates() (all []calendar.Day) {
	for _, p := range d.Cluster.Only(StartKey, RestoreKey, "horizon") {
		if date := calendar.Parse(p.Value); !date.IsZero() {
			all = append(all, date)
		}
	}
	return all
}

// Dated returns an edited plan with the right [DayKey]. The first date sets it to today, and so do new figures. It stays when the dates are
// removed on a later day, because a date is invalid while it is retyped, and the figures are then still old.
func (d Document) Dated(before Document, today string) Document {
	day := d.Cluster.Get(DayKey)
	if day == "" || !slices.Equal(d.figures(), before.figures()) {
		day = today
	}
	if day == today && !d.HasDate() {
		day = ""
	}
	if day != d.Cluster.Get(DayKey) {
		d.Cluster = d.Cluster.With(DayKey, day)
	}
	return d
}

// figures returns the values of a plan that change as time passes. If the usage of the disks is among them, no other makes it current.
func (d Document) figures() (all link.Pairs) {
	today := cmp.Or(d.Baseline, &d)
	if used := today.Cluster.Only(UsedKey); len(used) > 0 {
		return used
	}
	keys := slices.Concat(keyset.Measurement, throughputKeys, []string{cluster.TotalKey})
	for _, row := range today.Topics {
		all = slices.Concat(all, row.Today.Only(keys...))
		if len(row.Today) == 0 && (d.Baseline != nil || !HasToday(d)) { // otherwise they are tried
			all = slices.Concat(all, row.Settings.Only(keys...))
		}
	}
	return slices.Concat(all, today.Cluster.Only(keys...))
}

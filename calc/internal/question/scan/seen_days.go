package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// seenDays returns the days of traffic that the forecast rests on, if no log shows a week. Otherwise it is nil. They are the days of
// the largest topic with a shorter log.
func (m *model) seenDays() brief.Part {
	if m.horizon <= traffic.Present || slices.ContainsFunc(m.topics, func(t *topic) bool { return t.estimate.ShowsWeek() }) {
		return nil
	}
	var largest *topic
	var short, all units.Bytes
	for _, t := range m.largest {
		all = sum(all, t.weight())
		// The size of a compacted topic follows its keys.
		isDated := t.rate.Source == estimate.Offsets || t.rate.Source == estimate.Segments
		if !isDated || t.rate.Mean == 0 || t.rate.Span >= traffic.NearlyWeek || t.planned.log.Compact {
			continue
		}
		if short = sum(short, t.weight()); largest == nil {
			largest = t
		}
	}
	if largest == nil || short <= all/minorShare {
		return nil
	}
	return brief.SeenDays{Until: m.TakenAt, Zone: m.Zone(), Span: largest.rate.Span}
}

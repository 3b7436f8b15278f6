package answer

import (
	"context"
	"slices"

	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/units"
)

// This file finds a change that counts on a lower throughput. No command lowers it, so an operator may run the script too early.

// warnOfThroughput starts an export with a comment and a warning if its change needs the producers to write less first. today may be nil.
func (e *Exported) warnOfThroughput(ctx context.Context, changed *Scenario, today *scenario.Scenario, format export.Format) {
	if e.Text == "" || today == nil {
		return
	}
	warning := changed.tooEarly(ctx, (&Scenario{in: today, progress: changed.progress}).forSelected().asToday())
	if warning == "" {
		return
	}
	e.Warnings = slices.Insert(slices.Clip(e.Warnings), 0, warning)
	if format != export.JSON {
		e.head(advice.ThroughputFirstComment)
	}
}

// tooEarly says what a change does to the disks while the producers still write as they do today. It is "" if that is harmless, or no
// worse than the whole change.
func (s *Scenario) tooEarly(ctx context.Context, today *Scenario) string {
	rest, changesWrites := s.in.SettingsBesideWrites(today.in)
	if !changesWrites || len(rest) == 0 {
		return ""
	}
	part, err := change{ctx: ctx, before: today, after: today.with(rest...).asToday()}.verdict(0)
	if err != nil || !part.ofCluster().disks.RisesAboveLimit() {
		return ""
	}
	all, err := s.disksAfter(ctx, today.in, 0)
	if err != nil {
		return ""
	}
	early, whole := part.ofCluster(), all.ofCluster()
	switch worst, fullAt := early.disks.Worst, early.disks.FullAt(); {
	case rollout.IsSooner(fullAt, whole.disks.FullAt()):
		return early.filling().AtTodaysThroughput()
	case fullAt == units.Never && worst.Peak-worst.Size/100 > whole.disks.Worst.Peak:
		return rollout.AboveLimitAtTodaysThroughput(Percent(worst.Peak, worst.Size))
	}
	return ""
}

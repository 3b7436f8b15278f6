package brief

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/units"
)

// This file has what a fix says about itself: its settings, its order and how long it lasts.

// Proposed returns the values that the fixes of a draft have for a key.
func (d *Draft) Proposed(key string) (values []string) {
	for _, e := range d.entries {
		for _, fix := range e.Fixes {
			for _, p := range fix.Settings {
				if p.Target() == key {
					values = append(values, p.Value)
				}
			}
		}
	}
	return values
}

// Arguments returns each setting as key=value. An empty list stays empty, and nil stays nil.
func Arguments(settings conf.Edits) []string {
	if settings == nil {
		return nil
	}
	arguments := make([]string, len(settings))
	for i, p := range settings {
		arguments[i] = p.String()
	}
	return arguments
}

// AsTyped returns settings as they stand on a command line.
func AsTyped(settings ...conf.Edit) string { return strings.Join(Arguments(settings), " ") }

// Balancing is the setting of a fix that evens out the disks.
var Balancing = conf.Edit{Key: "placement", Value: "balanced"}

// LosslessFirst sorts the fixes for a disk that is too full by the records that they delete.
func LosslessFirst(fixes []Fix) {
	stable.Sort(fixes, func(a, b Fix) int { return cmp.Compare(a.Change.Loss, b.Change.Loss) })
}

// OnlyUntil limits the effect of a fix to the simulated time, after which usage keeps rising. 0 changes nothing.
func (f Fix) OnlyUntil(end units.Millis) Fix {
	if end > 0 && f.Effect != "" {
		f.Until = end
		f.Effect = untilPrefix(f.lasts()) + f.Effect
	}
	return f
}

// OnlyThroughLoad is [Fix.OnlyUntil] for a fix that holds until the peak of a load has passed. It replaces an earlier limit.
func (f Fix) OnlyThroughLoad(end units.Millis) Fix {
	f.Effect = Words{}.Say("through the load only: %s", strings.TrimPrefix(f.Effect, untilPrefix(f.lasts()))).String()
	f.IsThroughLoad = true
	f.Until, f.Remarks = end, append(slices.Clip(f.Remarks), Words{}.Say("holds through the load").String())
	return f
}

// LimitFixesToLoadToday says of each fix that buys some time that it does not hold a later load, which meets more of the growth.
func (d *Draft) LimitFixesToLoadToday() {
	d.entries = slices.Clone(d.entries) // a draft may be a copy
	for i, e := range d.entries {
		d.entries[i].Fixes = slices.Clone(e.Fixes)
		for k, f := range e.Fixes {
			if f.Until > 0 && !f.IsThroughLoad && !f.IfLoadToday {
				effect := strings.TrimPrefix(f.Effect, untilPrefix(f.lasts()))
				f.IfLoadToday, f.Remarks = true, append(slices.Clip(f.Remarks), Words{}.Say("only if the load starts today").String())
				f.Effect = untilPrefix(f.lasts()) + effect
				d.entries[i].Fixes[k] = f
			}
		}
	}
}

// lasts returns words such as "for 1 year only".
func (f Fix) lasts() Part {
	if f.IfLoadToday {
		return Words{}.Say("%s, if the load starts today", OnlyUntil(f.Until))
	}
	return OnlyUntil(f.Until)
}

func untilPrefix(lasts Part) string { return Words{}.Say("%s: ", lasts).String() }

// sharedUntil returns [Fix.lasts] if each of several fixes buys the same time, and otherwise nil.
func sharedUntil(fixes []Fix) Part {
	differs := func(f Fix) bool { return f.Until != fixes[0].Until || f.IfLoadToday != fixes[0].IfLoadToday }
	if len(fixes) < 2 || fixes[0].Until == 0 || slices.ContainsFunc(fixes, differs) {
		return nil
	}
	return fixes[0].lasts()
}

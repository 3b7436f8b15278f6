package brief

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// OnlyUntil limits the effect of a fix to the simulated time, after which usage keeps rising. 0 changes nothing.
func (f Fix) OnlyUntil(end units.Millis) Fix {
	if end > 0 && f.Effect != "" {
		f.Until = end
		f.Effect = untilPrefix(end) + f.Effect
	}
	return f
}

// OnlyThroughLoad is [Fix.OnlyUntil] for a fix that holds until the peak of a load has passed. It replaces an earlier limit.
func (f Fix) OnlyThroughLoad(end units.Millis) Fix {
	f.Effect = Words{}.Say("through the load only: %s", strings.TrimPrefix(f.Effect, untilPrefix(f.Until))).String()
	f.Until, f.Remarks = end, append(slices.Clip(f.Remarks), Words{}.Say("holds through the load").String())
	return f
}

func untilPrefix(end units.Millis) string { return Words{}.Say("%s: ", OnlyUntil(end)).String() }

// sharedUntil returns the time that each of several fixes buys, or 0 if they differ.
func sharedUntil(fixes []Fix) units.Millis {
	if len(fixes) < 2 || slices.ContainsFunc(fixes, func(f Fix) bool { return f.Until != fixes[0].Until }) {
		return 0
	}
	return fixes[0].Until
}

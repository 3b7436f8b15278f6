package answer

import (
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// The values of [Brief.Status] and [Bar.Status]. Only StatusOK is an all-clear.
const (
	StatusOK      = brief.OK      // nothing fails, and no missing input could change that
	StatusTight   = brief.Tight   // a disk peaks above max.disk.usage, or a service advises against the input
	StatusUnknown = brief.Unknown // nothing is known to fail, but missing input could make it fail
	StatusFails   = brief.Fails   // a disk fills up, a service rejects the input, data is at risk, or nothing fits
)

// InputOf returns the input for some settings, each written as on the command line: "key=value" or "topic:key=value".
// [Ask] reports any mistake in them.
func InputOf(settings ...string) Input {
	var in Input
	for _, setting := range settings {
		key, value, found := strings.Cut(setting, "=")
		if found {
			in.Settings = append(in.Settings, core.Pair{Key: strings.TrimSpace(key), Value: strings.TrimSpace(value)})
		} else {
			in.Problems = append(in.Problems, &units.FieldError{
				Value: setting, Problem: "is not a setting", Hint: "write settings as key=value, such as retention.ms=7d",
			})
		}
	}
	return in
}

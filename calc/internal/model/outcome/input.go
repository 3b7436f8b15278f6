package outcome

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// This file says what the input of a simulation has left open.

// IsExample reports whether an answer was simulated with the default throughput, because nobody specified one.
func IsExample(a *core.Answer) bool {
	in := a.Scenario.Input()
	return !in.HasThroughput()
}

// Predicting returns an answer whose Disk may be used for a prediction: it is nil for an example.
func Predicting(a *core.Answer) *core.Answer {
	if a.Disk == nil || !IsExample(a) {
		return a
	}
	example := *a
	example.Disk = nil
	return &example
}

// Assumptions returns the inputs that the answer depends on and that nobody specified. The result is never nil.
func Assumptions(a *core.Answer) []core.Assumption {
	return append(append([]core.Assumption{}, a.Scenario.Assumed()...), measuredAssumptions(a)...)
}

// measuredAssumptions returns the assumption behind an inferred throughput.
func measuredAssumptions(a *core.Answer) []core.Assumption {
	if s := Placed(a).Measured; s.Applies() && s.Source == measured.FromSize && s.Bytes > 0 && !s.IsSettled {
		assumed := core.Assumption{Key: "oldest.record", Why: measured.SteadyState}
		if age := s.SteadyAge(); !limit.IsForever(age) { // without a roll time, a log below one segment can have any age
			assumed.Value = age.Text()
		}
		return []core.Assumption{assumed}
	}
	return nil
}

// ExpectedSize returns the largest size that the settings explain for a size that is above it, or 0.
func ExpectedSize(s *measured.Size) units.Bytes {
	switch {
	case s == nil:
		return 0
	case s.Agreement == measured.Larger:
		return s.Expected
	}
	return s.Limit
}

// SizesOf returns the formatter for all sizes of an answer, which has the units of the answer's disk, or else those of its
// measured size.
func SizesOf(a *core.Answer) format.Sizes {
	disk, _ := a.Scenario.Disk()
	return format.SizesOf(disk, a.Scenario.Input().Given)
}

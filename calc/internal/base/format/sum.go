package format

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Sum prints sizes so that they add up as printed.
type Sum struct {
	Unit  Unit
	Bytes units.Bytes // the exact total
	// IsWhole leaves out the decimals, for a total of thousands of units.
	IsWhole bool
	drift   int64 // the hundredths by which the printed total exceeds the rounded one
}

// hundredths rounds a size to two decimals.
func (u Unit) hundredths(b units.Bytes) int64 {
	return intmath.Add(intmath.MulDiv(int64(max(b, 0)), 200, int64(u.Size)), 1) / 2
}

// hundredths rounds a size to the last digit that the sum prints.
func (s Sum) hundredths(b units.Bytes) int64 {
	if s.IsWhole {
		return intmath.Add(s.Unit.hundredths(b), 50) / 100 * 100
	}
	return s.Unit.hundredths(b)
}

func (s Sum) text(hundredths int64) string {
	if s.IsWhole {
		return textfmt.Digits(hundredths/100, ",") + " " + s.Unit.Name
	}
	return textfmt.Fixed(hundredths, 2) + " " + s.Unit.Name
}

func (s Sum) printed() int64 { return s.hundredths(s.Bytes) + s.drift }

// Add adds a size, which may be negative, and returns its magnitude as printed. That is the step to the rounded total, so it
// makes up for the rounding of the sizes before it.
func (s *Sum) Add(b units.Bytes) string {
	step := s.hundredths(s.Bytes+b) - s.printed()
	if step < 0 != (b < 0) { // a later size makes up for it
		step = 0
	}
	return s.add(b, step)
}

// AddResult adds a size that a reader can calculate. It returns the result of that calculation, rounded to the nearest.
func (s *Sum) AddResult(b, calculated units.Bytes) string {
	return s.add(b, s.hundredths(calculated))
}

func (s *Sum) add(b units.Bytes, step int64) string {
	total := s.printed() + step
	s.Bytes += b
	s.drift = total - s.hundredths(s.Bytes)
	return s.text(max(step, -step))
}

// Printed returns the total that [Sum.String] shows.
func (s Sum) Printed() units.Bytes {
	return units.Bytes(intmath.MulDiv(s.printed(), int64(s.Unit.Size), 100))
}

// String returns the total, such as "3.86 TB".
func (s Sum) String() string { return s.text(s.printed()) }

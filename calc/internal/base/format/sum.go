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
	drift int64       // the hundredths by which the printed total exceeds the rounded one
}

// hundredths rounds a size to the last digit that a [Sum] prints.
func (u Unit) hundredths(b units.Bytes) int64 {
	return intmath.Add(intmath.MulDiv(int64(max(b, 0)), 200, int64(u.Size)), 1) / 2
}

func (s Sum) printed() int64 { return s.Unit.hundredths(s.Bytes) + s.drift }

// Add adds a size, which may be negative, and returns its magnitude as printed. That is the step to the rounded total, so it
// makes up for the rounding of the sizes before it.
func (s *Sum) Add(b units.Bytes) string {
	step := s.Unit.hundredths(s.Bytes+b) - s.printed()
	if step < 0 != (b < 0) { // a later size makes up for it
		step = 0
	}
	return s.add(b, step)
}

// AddResult adds a size that a reader can calculate. It returns the result of that calculation, rounded to the nearest.
func (s *Sum) AddResult(b, calculated units.Bytes) string {
	return s.add(b, s.Unit.hundredths(calculated))
}

func (s *Sum) add(b units.Bytes, step int64) string {
	total := s.printed() + step
	s.Bytes += b
	s.drift = total - s.Unit.hundredths(s.Bytes)
	return textfmt.Fixed(max(step, -step), 2) + " " + s.Unit.Name
}

// Printed returns the total that [Sum.String] shows.
func (s Sum) Printed() units.Bytes {
	return units.Bytes(intmath.MulDiv(s.printed(), int64(s.Unit.Size), 100))
}

// String returns the total, such as "3.86 TB".
func (s Sum) String() string { return textfmt.Fixed(s.printed(), 2) + " " + s.Unit.Name }

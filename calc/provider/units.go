package provider

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// units returns the family of units of the storage that the plan reserves, else that of the disk, else that of the first topic.
func (r *Request) units() format.Units {
	size, _ := r.diskSize()
	if storage, known := r.option("storage"); known && r.Limits().Scope == ReservedStorage {
		size = units.Bytes(storage)
	}
	if len(r.Topics) == 0 {
		return format.UnitsOf(size, format.Binary)
	}
	return format.UnitsOf(size, format.Choose(r.Topics[0].Config.Given).For(0, format.Binary))
}

// size formats bytes for a sentence.
func (r *Request) size(b units.Bytes) string {
	disk, _ := r.diskSize()
	return format.OnDisk(r.units(), b, disk)
}

// sizeUp formats a size that is enough.
func (r *Request) sizeUp(b units.Bytes) string { return r.size(r.units().Up(b)) }

// quantity formats a value for a sentence that compares it with a limit. Both have the units in which the service states
// the limit.
func (r *Request) quantity(kind core.Kind, n, limit int64) string {
	switch kind {
	case core.KindSize:
		return format.UnitsOf(units.Bytes(limit), r.units()).Size(units.Bytes(n))
	case core.KindDuration:
		return units.Millis(n).String()
	case core.KindRate:
		return format.Decimal.Rate(units.ByteRate(n))
	}
	return fmt.Sprint(n)
}

// percent formats 100·part/whole, rounded down to one decimal.
func percent(part, whole int64) string {
	return textfmt.Fixed(intmath.MulDiv(part, 1000, max(whole, 1)), 1)
}

package answer

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Units formats figures as the text of an answer does. The zero value has binary units.
type Units struct{ sizes format.Sizes }

// UnitsOf returns the units of a simulated topic: decimal for a disk of 8TB, and binary for 8TiB. Without a disk, they are
// those of its measured size or its throughput, or else binary.
func UnitsOf(a *core.Answer) Units {
	disk, _ := a.Scenario.Disk()
	return Units{format.SizesOf(disk, a.Scenario.Input().Given)}
}

// OnStorage returns the units in which the storage of an instance was specified, or u if its size does not tell.
func (u Units) OnStorage(size units.Bytes) Units {
	return Units{format.Sizes{Units: format.UnitsOf(size, u.sizes.Units), HasDisk: true}}
}

// Size formats a size with three digits, such as "6.51 TB".
func (u Units) Size(b units.Bytes) string { return u.sizes.Size(b) }

// Range formats two sizes in a common unit, with enough digits to show their difference.
func (u Units) Range(low, high units.Bytes) (numbers, unit string) { return u.sizes.Range(low, high) }

// Percent formats part/whole as a whole percentage, such as "81 %". Only a part that equals the whole is 100 %.
func Percent(part, whole units.Bytes) string { return format.Share(part, whole) }

// NewLook is like [report.NewLook], but the files and segments at each time are described in the answer's units.
func NewLook(a *core.Answer) *report.Look { return UnitsOf(a).Look(a) }

// Units returns the units of the answer's [Brief].
func (a *Answer) Units() Units { return Units{format.Sizes{Units: a.brief().Units, HasDisk: true}} }

// UsageLimit returns the most that a disk of some size may hold under max.disk.usage.
func (a *Answer) UsageLimit(size units.Bytes) units.Bytes { return a.brief().Limit.Of(size) }

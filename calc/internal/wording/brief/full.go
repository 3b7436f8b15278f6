package brief

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// UsedShare is [format.Share] for a measured volume. One that is full is at least 100 %.
func UsedShare(used, size units.Bytes) string {
	if measured.IsFull(used, size) {
		used = max(used, size)
	}
	return format.Share(used, size)
}

// Shown returns the name of a bar on a screen.
func (b Bar) Shown() string { return cmp.Or(b.Caption, b.Label) }

// Share returns the percentage of a bar: that of its measured usage, or else that of its peak.
func (b Bar) Share() string {
	if b.Used > 0 {
		return UsedShare(b.Used, b.SizeToday())
	}
	return format.Share(b.Peak, b.SizeAtPeak())
}

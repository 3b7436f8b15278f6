package brief

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// UsedShare is [format.Share] for a measured volume. One that is full is at least 100 %.
func UsedShare(used, size calc.Bytes) string {
	if measured.IsFull(used, size) {
		used = max(used, size)
	}
	return format.Share(used, size)
}

// Share returns the percentage of a bar: that of its measured usage, or else that of its peak.
func (b Bar) Share() string {
	if b.Used > 0 {
		return UsedShare(b.Used, b.Size)
	}
	return format.Share(b.Peak, b.Size)
}

package store

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/units"
)

// TypedUsage is [Store.Typed] for the usage of today's fullest disk. A plain number over a size may be a size or a percentage, and gets
// the fuller reading. disk is the size of that disk, or "" for the one in the plan.
func (s *Store) TypedUsage(field, text, disk string, shown ...string) string {
	asSize, asShare := s.Typed(field, view.UsedKey, text, shown...), Completed(view.UsedKey, text, "")
	used, err := units.ParseBytes(asSize)
	percent, _ := positiveNumber(text)
	if err != nil || percent == 0 || percent > 100 {
		return asSize
	}
	if percent < 1 { // a fraction
		percent *= 100
	}
	if disk == "" && s.Plan != nil {
		disk = cmp.Or(s.Plan.Baseline, s.Plan).Cluster.Get("disk")
	}
	size, err := units.ParseBytes(disk)
	if err != nil { // the disk is at least as large as what it held before
		size, _ = units.ParseBytes(s.typing.first)
	}
	// A size somewhat above the disk's gets its error, because the user may be about to enter a larger disk.
	const mostDisks = 3
	if share := 100 * float64(used) / float64(size); size > 0 && (share < percent || share > 100*mostDisks) {
		return asShare
	}
	return asSize
}

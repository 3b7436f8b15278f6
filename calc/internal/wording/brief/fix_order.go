package brief

import (
	"cmp"
	"slices"
)

// LosslessFirst sorts the fixes for a disk that is too full by the records that they delete.
func LosslessFirst(fixes []Fix) {
	slices.SortStableFunc(fixes, func(a, b Fix) int { return cmp.Compare(a.Change.Loss, b.Change.Loss) })
}

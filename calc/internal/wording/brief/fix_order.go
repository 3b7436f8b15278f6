package brief

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

// LosslessFirst sorts the fixes for a disk that is too full by the records that they delete.
func LosslessFirst(fixes []Fix) {
	stable.Sort(fixes, func(a, b Fix) int { return cmp.Compare(a.Change.Loss, b.Change.Loss) })
}

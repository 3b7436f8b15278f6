package worker

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// keptRows counts the rows at both ends of a plan that equal those of the previous plan. A message leaves them out, because
// encoding a large plan would delay the next key.
type keptRows struct{ First, Last int }

// changedRows returns a plan without the rows that the server already has.
func changedRows(plan view.Document, previous []view.Row) (*view.Document, keptRows) {
	var kept keptRows
	rows, most := plan.Topics, min(len(plan.Topics), len(previous))
	for kept.First < most && identical(rows[kept.First], previous[kept.First]) {
		kept.First++
	}
	for kept.First+kept.Last < most && identical(rows[len(rows)-1-kept.Last], previous[len(previous)-1-kept.Last]) {
		kept.Last++
	}
	plan.Topics = rows[kept.First : len(rows)-kept.Last]
	return &plan, kept
}

// restore is the inverse of [changedRows].
func (k keptRows) restore(changed, previous []view.Row) []view.Row {
	return slices.Concat(previous[:k.First], changed, previous[len(previous)-k.Last:])
}

// identical also compares the order of the settings, which a saved plan keeps.
func identical(a, b view.Row) bool {
	return a.Name == b.Name && a.Chosen == b.Chosen &&
		slices.Equal(a.Settings, b.Settings) && slices.Equal(a.Origins, b.Origins) && slices.Equal(a.Today, b.Today)
}

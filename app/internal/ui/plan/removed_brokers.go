package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// removedBrokers draws a choice for each broker that a change removes, or nil.
func (v *View) removedBrokers() any {
	a := v.answer
	if a.Removed == nil || !v.page.HasForm() || v.page.Store.IsLocked(view.RemoveBrokerKey) {
		return nil
	}
	var selects []any
	for i, removed := range a.Removed {
		var choices []view.Choice
		for _, id := range slices.Sorted(slices.Values(append(slices.Clip(a.Remaining), removed))) {
			chosen := slices.Clone(a.Removed)
			chosen[i] = id
			choices = append(choices, view.Choice{Value: listOfIDs(chosen), Label: fmt.Sprintf("Broker %d", id)})
		}
		selects = append(selects, ui.Select("removed-broker-"+ui.Int(i), view.RemoveBrokerKey, choices, listOfIDs(a.Removed),
			"aria-labelledby", "removed-brokers-label"))
	}
	return ui.El("div#removed-brokers", ui.El("span#removed-brokers-label", "Remove"), selects)
}

func listOfIDs(ids []int32) string {
	var texts []string
	for _, id := range slices.Sorted(slices.Values(ids)) {
		texts = append(texts, ui.Int(int(id)))
	}
	return strings.Join(texts, ",")
}

// racksQuestion asks for the racks that the headline of a removal assumes, or is nil. After a "No", it stays, so that it can be changed.
func (v *View) racksQuestion() any {
	p, a := v.page, v.answer
	hasNone := p.Store.Text(link.Racks) == ui.NoRacks && !view.HasSnapshot(p.Store.Plan.Document.Files)
	if a.Removed == nil || !a.NeedsRacks && !hasNone || !p.HasForm() || p.Store.IsLocked(link.Racks) {
		return nil
	}
	return p.AskRacks("plan-has-racks", ui.When(!hasNone, ui.El("span.cap", "A scan reads them.")))
}

package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file limits a headline to one condition. The others start the line below it.

// isCondition reports whether a part that continues a fact is an assumption, and not a further figure or the period of the fact.
func isCondition(p Part) bool {
	switch p := p.(type) {
	case Assuming:
		return len(p.Values) > 0
	case CreatedTogether, IfStartsEmpty, IfDefaultRetention, IfNoGrowth, IfRetentionAllows:
		return true
	}
	return false
}

// keepOneCondition keeps the condition that leaves the status open, or else the one that turns the verdict, or else the first.
func (h *headline) keepOneCondition() {
	f := &h.finding
	kept := slices.IndexFunc(f.Only, is[CreatedTogether])
	if kept < 0 {
		kept = slices.IndexFunc(f.Only, isCondition)
	}
	h.hasCondition = kept >= 0 || h.condition != nil
	if !h.hasCondition {
		return
	}
	var only []Part
	for i, p := range f.Only {
		if isCondition(p) && (i != kept || h.condition != nil) {
			h.below = append(h.below, furtherCondition{p})
		} else {
			only = append(only, p)
		}
	}
	if premise, _ := f.Premise.(Assuming); len(premise.Decisive) > 0 { // the others have their own line
		premise.Values = premise.Decisive
		h.below = append(h.below, furtherCondition{premise})
	}
	f.Only, f.Premise = only, nil
}

// furtherCondition is a condition as a sentence of its own.
type furtherCondition struct{ condition Part }

func (c furtherCondition) Phrase(w Words) Phrase {
	assumed, isSetting := c.condition.(Assuming)
	switch {
	case !isSetting:
		return w.Say("the figures apply %s", c.condition)
	case assumed.OnlyWhere:
		return w.Say("this assumes %s where not specified", textfmt.And(assumed.Values))
	}
	return w.Say("this assumes %s", textfmt.And(assumed.Values))
}

package diff

import (
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// faults returns the faults that the changed topics have after the change.
func (r *Result) faults() []brief.Entry {
	var suspects []fit.Suspect
	for _, t := range r.Topics {
		if t.after != nil && !t.unchanged() {
			suspects = append(suspects, fit.SuspectOf(r.change.After.Description, &t.after.Topic))
		}
	}
	return fit.Faults(suspects, len(r.brokers.Brokers), r.units())
}

package brief

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// RemovesBrokers names the brokers that a change removes.
type RemovesBrokers []int32

// Phrase returns the finding.
func (ids RemovesBrokers) Phrase(w Words) Phrase {
	const most = 10
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = strconv.Itoa(int(id))
	}
	if len(ids) == 1 {
		return w.Say("the change removes broker %s, whose replicas must first move to the others", names[0])
	}
	return w.Say("the change removes brokers %s, whose replicas must first move to the others", textfmt.And(textfmt.First(names, most)))
}

// DropReassignment leaves out the clause [NeedsReassignment], for a headline that is about that reassignment.
func (d *Draft) DropReassignment() {
	d.entries = slices.Clone(d.entries) // a draft may be a copy
	for i := range d.entries {
		if e := &d.entries[i]; is[NeedsReassignment](e.Clause) {
			e.Clause = nil
		}
	}
}

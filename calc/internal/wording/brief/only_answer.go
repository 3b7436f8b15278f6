package brief

import "slices"

// HasOnlyAnswer reports whether all is well, and the headline has nothing beside the question's own result.
func (b *Brief) HasOnlyAnswer() bool {
	addsToHeadline := func(e Entry) bool { return e.Rank != Answer && (e.Alerts != nil || e.Clause != nil) }
	return b.Status == OK && b.entries[b.leader].Rank == Answer && !slices.ContainsFunc(b.entries, addsToHeadline)
}

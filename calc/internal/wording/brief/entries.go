package brief

import "slices"

// Apart returns the draft without its entries, and a copy of those, for an answer that is made from the drafts of two questions.
func (d Draft) Apart() (Draft, []Entry) {
	entries := slices.Clone(d.entries)
	d.entries = nil
	return d, entries
}

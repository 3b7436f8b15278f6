package brief

import "slices"

// ShortensRetention is implemented by the facts which say that records are deleted before their retention time ends.
type ShortensRetention interface {
	Part
	ShortensRetention()
}

// ShortensRetention implements [ShortensRetention].
func (KeptOnly) ShortensRetention() {}

// LeadsWithShortRetention reports whether the headline has such a fact, as its own or as a clause.
func (d *Draft) LeadsWithShortRetention() bool {
	return slices.ContainsFunc(d.entries, func(e Entry) bool {
		inTopic, _ := e.Clause.(InTopic)
		return is[ShortensRetention](e.Headline.Fact) || is[ShortensRetention](e.Clause) || is[ShortensRetention](inTopic.Fact)
	})
}

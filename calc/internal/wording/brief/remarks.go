package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
)

// UnlistedFindings returns the findings for a display that also has the answer's own list: all but the large causes, and those whose
// entry [Entry.IsListed].
func (b *Brief) UnlistedFindings() []string {
	remarks := slices.Clone(b.Findings[b.LargeCauses:])
	for _, e := range b.entries {
		if e.IsListed {
			line := format.SpellOut(b.Words().Sentences(e.Says))
			remarks = slices.DeleteFunc(remarks, func(remark string) bool { return remark == line })
		}
	}
	return remarks
}

package explain

import "github.com/partsize/partsize/calc/internal/wording/brief"

// TitleOf is a fault in its fewest words.
type TitleOf struct{ Fault Fault }

// Phrase returns the title as it continues a sentence.
func (t TitleOf) Phrase(w brief.Words) brief.Phrase {
	return brief.Title(t.Fault.Describe(w).Title).Phrase(w)
}

package card

import (
	"fmt"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
)

// addAside starts the caption with a result that a command prints below its headline, and that the drawing lacks. Without it, a field
// such as the retention time of a tiered topic would seem to change nothing.
func (b *builder) addAside() {
	if !b.verbatim {
		return
	}
	b.aside = b.remoteStorage
	if age := b.answer.AgeHeadline(); age != "" {
		b.aside = age + "."
	}
	if b.aside != "" {
		b.Note = append(svgtext.StrongFigures(b.aside), plain(" "+b.Note.String())...)
	}
}

// remoteStorageOf returns a sentence with the size of a plan's remote storage, or "".
func remoteStorageOf(plan *answer.Plan) string {
	for _, line := range plan.Breakdown {
		if line.Kind == "remote" {
			return fmt.Sprintf("%s: %s.", line.Label, line.Value)
		}
	}
	return ""
}

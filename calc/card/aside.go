package card

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
)

// addFirstNote starts the caption of a command's disks with what the command prints below its headline. A further finding must leave the
// inputs a line.
func (b *builder) addFirstNote() {
	const twoLines = 240
	if !b.verbatim || !b.showsAllTopics() {
		return
	}
	said := b.answer.Brief()
	note := said.Cause
	if shown := said.Findings[:len(said.Findings)-said.Folded]; len(shown) > said.LargeCauses {
		if both := strings.TrimSpace(note + " " + shown[said.LargeCauses]); note == said.Reading || len(both) <= twoLines {
			note = both
		}
	}
	b.Note = plain(oneLine(note + " " + strings.TrimPrefix(b.Note.String(), said.Reading))) // the cause includes that
}

// addAside starts the caption with a result that the headline and the drawing lack. Without it, a field
// such as the retention time of a tiered topic would seem to change nothing.
func (b *builder) addAside() {
	b.aside = b.secondResult
	if b.verbatim && b.answer.AgeHeadline() != "" {
		b.aside = b.answer.AgeHeadline() + "."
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

package engine

import (
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// sizeText formats a size so that its number and its unit stay on one line.
func sizeText(units answer.Units, b units.Bytes) string {
	return strings.ReplaceAll(units.Size(b), " ", "\u00a0")
}

// sizeSetting returns a formatted size, such as 4,240 GiB, as the value of a setting.
func sizeSetting(text string) string {
	return strings.ReplaceAll(strings.Join(strings.Fields(text), ""), ",", "")
}

// figureIn returns a figure for a size in the units of an answer. breakdown may be empty.
func figureIn(units answer.Units, id, label string, b units.Bytes, breakdown, caption string) view.Figure {
	number, unit, _ := strings.Cut(units.Size(b), " ")
	return view.Figure{ID: id, Label: label, Value: []view.Part{{Text: number, Breakdown: breakdown}}, Unit: unit, Caption: view.Parts(caption)}
}

// Package svgtext marks and measures the labels of drawings.
package svgtext

import (
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/report"
)

// Marked converts text in which *stars* mark a figure, and `backquotes` a config key.
func Marked(text string) (words report.Words) {
	for i, part := range strings.Split(text, "`") {
		if i%2 == 1 {
			words = append(words, report.Word{Text: part, Code: true})
			continue
		}
		for k, piece := range strings.Split(part, "*") {
			if piece != "" {
				words = append(words, report.Word{Text: piece, Strong: k%2 == 1})
			}
		}
	}
	return words
}

// Width estimates the width of a label in a wide font. Text is never measured, because a card has no browser.
func Width(label string) float64 { return chart.TextWidth(Marked(label)) }

// Fit returns the first form of a label that fits, or "".
func Fit(room float64, forms ...string) string {
	for _, label := range forms {
		if Width(label) <= room {
			return label
		}
	}
	return ""
}

// StrongFigures emphasizes the quantities in a sentence of an answer.
func StrongFigures(text string) (words report.Words) {
	for _, span := range answer.Marks(format.KeepUnits(text)) {
		if last := len(words) - 1; last >= 0 && words[last].Strong == span.Figure {
			words[last].Text += span.Text
		} else {
			words = append(words, report.Word{Text: span.Text, Strong: span.Figure})
		}
	}
	return words
}

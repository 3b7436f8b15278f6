package engine

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/report"
)

// This file shows the marks of an answer's sentences.

// places are where the page has what the CLI takes as an argument.
var places = map[string]string{
	"--free":              "“Free space”",
	"--format":            "the JSON under Export",
	"disk":                "the disk size",
	view.StartSetting:     "“" + view.StartLabel + "”",
	view.RestoreSetting:   "“" + view.RestoreLabel + "”",
	"topic.produce":       "the write throughput",
	"TOPIC:topic.produce": "the throughput in the table of topics",
	"TOPIC:topic.keys":    "the number of keys in the table of topics",
}

// forPage replaces the arguments of the CLI with their places on the page. It reads only their notation, which is the same in every language.
func forPage(text string) string {
	var b strings.Builder
	for _, span := range answer.Marks(core.Printable(text)) {
		if span.Key && span.Text == view.MaxDiskKey { // its field shows no key
			span.Text = "“" + view.MaxDiskLabel + "”"
		}
		b.WriteString(cmp.Or(places[span.Argument], span.Text))
	}
	return answer.UsualNames(b.String())
}

// withStrongFigures emphasizes the quantities of a sentence.
func withStrongFigures(text string) (words view.Words) {
	for _, span := range answer.Marks(text) {
		words = appendWord(words, report.Word{Text: unbroken(span), Strong: span.Figure})
	}
	return words
}

// markKeys shows the configuration keys of a sentence as code.
func markKeys(text string) (words view.Words) {
	for _, span := range answer.Marks(text) {
		words = appendWord(words, report.Word{Text: unbroken(span), Code: span.Key || span.Argument != ""})
	}
	return words
}

// withAllMarks emphasizes the quantities of a sentence, and shows its keys as code.
func withAllMarks(text string) (words view.Words) {
	for _, span := range answer.Marks(text) {
		words = appendWord(words, report.Word{Text: unbroken(span), Strong: span.Figure, Code: span.Key || span.Argument != ""})
	}
	return words
}

// unbroken keeps a quantity on one line.
func unbroken(span answer.Span) string {
	if span.Figure {
		return strings.ReplaceAll(span.Text, " ", "\u00a0")
	}
	return span.Text
}

// appendWord joins neighbours that look the same, because the browser makes one text node of them.
func appendWord(words view.Words, word report.Word) view.Words {
	if n := len(words) - 1; n >= 0 && words[n].Strong == word.Strong && words[n].Code == word.Code {
		words[n].Text += word.Text
		return words
	}
	return append(words, word)
}

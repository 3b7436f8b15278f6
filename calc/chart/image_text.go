package chart

import (
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/report"
)

// runeWidth estimates the width of a character in em. SVG does not wrap text and the reader's font is
// unknown, so the estimates are those of a wide font.
func runeWidth(r rune, word report.Word) float64 {
	width := 0.63
	switch {
	case r >= 0x2e80:
		width = 1.1
	case word.Code:
		return 0.58
	case unicode.IsSpace(r) || strings.ContainsRune(".,:;'|/ijlI", r):
		width = 0.31
	case strings.ContainsRune("frt()-!", r):
		width = 0.39
	case strings.ContainsRune("cszk", r):
		width = 0.55
	case strings.ContainsRune("mwMW%@…=<>×", r):
		width = 0.92
	case unicode.IsUpper(r):
		width = 0.7
	}
	if word.Strong {
		width *= 1.13
	}
	return width
}

func textWidth(words report.Words, size float64) (width float64) {
	for _, word := range words {
		for _, r := range word.Text {
			width += size * runeWidth(r, word)
		}
	}
	return width
}

func plain(text string) report.Words { return report.Words{{Text: text}} }

// wrap breaks words into at most limit lines. If they do not fit, the last line ends with an ellipsis.
func wrap(words report.Words, size, width float64, limit int) (lines []report.Words) {
	type letter struct {
		r    rune
		word int
	}
	var rest []letter
	for i, word := range words {
		for _, r := range printable(word.Text) {
			rest = append(rest, letter{r, i})
		}
	}
	for len(lines) < limit {
		for len(rest) > 0 && rest[0].r == ' ' {
			rest = rest[1:]
		}
		if len(rest) == 0 {
			break
		}
		end, space, used := 0, 0, 0.0
		for ; end < len(rest); end++ {
			if rest[end].r == ' ' && !(end+1 < len(rest) && unicode.IsDigit(rest[end-1].r) && strings.ContainsRune("%×KMGTP", rest[end+1].r)) { // a unit stays with its number
				space = end
			}
			if used += size * runeWidth(rest[end].r, words[rest[end].word]); used > width && end > 0 {
				break
			}
		}
		letters := slices.Clone(rest[:end])
		switch {
		case end == len(rest):
		case len(lines) == limit-1:
			letters = append(letters[:max(end-2, 0)], letter{'…', rest[end].word})
		case space > 0:
			end, letters = space, letters[:space]
		}
		var line report.Words
		for i, l := range letters {
			if i == 0 || l.word != letters[i-1].word {
				line = append(line, report.Word{Strong: words[l.word].Strong, Code: words[l.word].Code})
			}
			line[len(line)-1].Text += string(l.r)
		}
		lines, rest = append(lines, line), rest[end:]
	}
	return lines
}

// printable escapes control characters, and replaces the remaining characters that XML forbids.
func printable(text string) string {
	return strings.NewReplacer("\ufffe", "\ufffd", "\uffff", "\ufffd").Replace(strings.ToValidUTF8(core.Printable(text), "\ufffd"))
}

// lines writes lines of text whose first line starts at top.
func (w *writer) lines(class string, lines []report.Words, x, top, leading float64, attributes ...any) {
	for i, line := range lines {
		w.open("text."+class, append([]any{"x", x, "y", top + leading*(float64(i)+0.75)}, attributes...)...)
		for _, word := range line {
			switch {
			case word.Strong:
				w.open("tspan.bold")
			case word.Code:
				w.open("tspan.key")
			}
			if w.WriteString(markup(word.Text)); word.Strong || word.Code {
				w.close("tspan")
			}
		}
		w.close("text")
	}
}

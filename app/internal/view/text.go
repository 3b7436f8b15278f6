package view

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Code and Strong mark arguments of [Sprintf].
type (
	Code   string
	Strong string
)

// Sprintf formats a sentence like fmt.Sprintf. Arguments of type [Code] and [Strong] become marked words.
func Sprintf(format string, args ...any) (words Words) {
	// The marks travel through fmt so that a translation can reorder the arguments. Text from users
	// cannot contain them, because Clip escapes control characters.
	const separator, code, strong = "\x00", "\x01", "\x02"
	marked := make([]any, len(args))
	for i, arg := range args {
		switch arg := arg.(type) {
		case Code:
			marked[i] = separator + code + string(arg) + separator
		case Strong:
			marked[i] = separator + strong + string(arg) + separator
		default:
			marked[i] = arg
		}
	}
	for piece := range strings.SplitSeq(fmt.Sprintf(format, marked...), separator) {
		var word report.Word
		piece, word.Code = strings.CutPrefix(piece, code)
		if word.Text, word.Strong = strings.CutPrefix(piece, strong); word.Text != "" {
			words = append(words, word)
		}
	}
	return words
}

// Plain returns text as unmarked words.
func Plain(text string) Words { return Words{{Text: text}} }

// Clip prepares a user's text for quoting in a sentence: short, on one line, and without control characters.
func Clip(text string) string {
	const limit = 40
	text = strings.ToValidUTF8(text, "\ufffd")
	if utf8.RuneCountInString(text) <= limit {
		return isolateLine(text)
	}
	return isolateLine(fmt.Sprintf("%.*s", limit, text)) + "…"
}

// Capitalize returns text with a capital first letter, unless the text starts with a configuration key.
func Capitalize(text string) string {
	if first, _, _ := strings.Cut(text, " "); strings.ContainsAny(strings.TrimRight(first, ".:,"), "._=") {
		return text
	}
	_, n := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:n]) + text[n:]
}

// Sentence turns a clause into a sentence.
func Sentence(clause string) string {
	if clause == "" || strings.HasSuffix(clause, ".") || strings.HasSuffix(clause, "?") {
		return Capitalize(clause)
	}
	return Capitalize(clause) + "."
}

// ProblemText describes an invalid value and its fix, for display under the field of key.
func ProblemText(p *units.FieldError, key string) string {
	text := Sentence(p.Problem)
	switch {
	case p.Key != key && p.Key != "":
		text = p.Key + "=" + Clip(p.Value) + ": " + p.Problem + "."
	case p.Value != "":
		text = "“" + Clip(p.Value) + "”: " + p.Problem + "."
	}
	return strings.TrimSpace(text + " " + WithoutKey(Sentence(p.Hint), key))
}

// WithoutKey rewrites the advice for the field of a setting, which takes only the value: "Use disk=2TB" becomes "Use 2TB".
func WithoutKey(text, key string) string {
	key = key[strings.LastIndexByte(key, ':')+1:]
	usual, _, _ := strings.Cut(answer.UsualNames(key+"=1"), "=")
	words := strings.Split(text, " ")
	for i, word := range words {
		setting := strings.TrimLeft(word, "(")
		name, value, isSetting := strings.Cut(setting, "=")
		if name = name[strings.LastIndexByte(name, ':')+1:]; isSetting && value != "" && (name == key || name == usual) {
			if entered, isQuote := strings.CutSuffix(value, ":"); i == 0 && isQuote {
				value = "“" + entered + "”:"
			}
			words[i] = strings.TrimSuffix(word, setting) + value
		}
	}
	return strings.Join(words, " ")
}

// Suggesting adds a valid value to the text of a problem, for a field that has no button for it. nearest may be "".
func Suggesting(problem, nearest string) string {
	if nearest == "" {
		return problem
	}
	return problem + " " + fmt.Sprintf("Did you mean %s?", Clip(nearest))
}

// Number formats a count with digit grouping.
func Number[N ~int | ~int64](n N) string { return report.Number(int64(n)) }

// Count formats n with the singular or plural format. Each contains one %s for the number.
func Count[N ~int | ~int64](n N, singular, plural string) string {
	if n == 1 {
		return fmt.Sprintf(singular, Number(n))
	}
	return fmt.Sprintf(plural, Number(n))
}

// Span formats a duration.
func Span(m Millis) string { return report.Span(m) }

// Horizon is [Span] for the time that a forecast covers, which may be whole years.
func Horizon(m Millis) string {
	const year Millis = 365 * 24 * 60 * 60 * 1000
	if m > 0 && m%year == 0 {
		return Count(int(m/year), "%s year", "%s years")
	}
	return Span(m)
}

// FieldID returns the element ID of a setting's field.
func FieldID(key string) string { return "f-" + strings.ReplaceAll(key, ".", "-") }

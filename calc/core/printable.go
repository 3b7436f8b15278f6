package core

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Printable returns text that is safe to write on one line of a terminal. Control characters, bidirectional controls and
// invalid UTF-8 are replaced by their Go escapes, such as \x1b and \n.
func Printable(text string) string {
	if utf8.ValidString(text) && !strings.ContainsFunc(text, needsEscape) {
		return text
	}
	var b strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		char := text[:size]
		if needsEscape(r) || r == utf8.RuneError && size == 1 { // a size of 1 tells an invalid byte from a real U+FFFD
			char = strings.Trim(strconv.Quote(char), `"`)
		}
		b.WriteString(char)
		text = text[size:]
	}
	return b.String()
}

func needsEscape(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
}

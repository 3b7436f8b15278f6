// Package textfmt formats counts, lists and quoted text for messages.
package textfmt

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"
)

// Integer is any type that a count may have.
type Integer interface{ ~int | ~int32 | ~int64 }

// Digits writes n in groups of three digits, with separator between the groups.
func Digits[N Integer](n N, separator string) string {
	return strings.ReplaceAll(humanize.Comma(int64(n)), ",", separator)
}

// Number writes n for a sentence. From five digits on, narrow no-break spaces separate the thousands.
func Number[N Integer](n N) string {
	if -10_000 < n && n < 10_000 {
		return strconv.FormatInt(int64(n), 10)
	}
	return Digits(n, "\u202f")
}

// Plural returns singular if n is 1, and plural otherwise. Callers spell out both forms so that both can be translated.
func Plural[N Integer](n N, singular, plural string) string {
	// The clamp keeps a large count from wrapping to 1 where int has 32 bits.
	return english.PluralWord(int(min(max(n, 0), 2)), singular, plural)
}

// Count writes n and its noun, such as "3 segments".
func Count[N Integer](n N, singular, plural string) string {
	return Number(n) + " " + Plural(n, singular, plural)
}

// And joins words as "a, b and c".
func And(words []string) string {
	return english.WordSeries(words, "and") //text:yes
}

// Or joins words as "a, b or c".
func Or(words []string) string {
	return english.WordSeries(words, "or") //text:yes
}

// Clip shortens text to at most limit characters. Shortened text ends with an ellipsis.
func Clip(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	end := 0
	for range limit - 1 {
		_, size := utf8.DecodeRuneInString(text[end:])
		end += size
	}
	return text[:end] + "…"
}

// First returns at most some items, and then the number of the others, such as "3 more".
func First(items []string, most int) []string {
	if len(items) <= most {
		return items
	}
	return append(items[:most:most], fmt.Sprintf("%s more", Number(len(items)-most)))
}

// Sentences joins the sentences that are not empty.
func Sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// Capital capitalizes the first letter.
func Capital(text string) string {
	_, n := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:n]) + text[n:]
}

// Decimal writes n / 10^places without trailing zeros.
func Decimal[N Integer](n N, places int) string {
	return strings.TrimSuffix(strings.TrimRight(Fixed(n, places), "0"), ".")
}

// Fixed writes n / 10^places with all its decimals, of which there is at least one.
func Fixed[N Integer](n N, places int) string {
	digits := fmt.Sprintf("%.*d", places+1, n)
	return digits[:len(digits)-places] + "." + digits[len(digits)-places:]
}

// PercentEncode escapes all bytes for a URL, apart from ASCII letters, digits and those in keep.
func PercentEncode(text, keep string) string {
	var b strings.Builder
	for _, c := range []byte(text) {
		if 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte(keep, c) >= 0 {
			b.WriteByte(c)
		} else {
			fmt.Fprintf(&b, "%%%02X", c)
		}
	}
	return b.String()
}

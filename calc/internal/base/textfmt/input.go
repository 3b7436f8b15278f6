package textfmt

import (
	"iter"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// longestWord is longer than any word that [Nearest] is asked to correct.
const longestWord = 80

// MaxShown is how much of a value an error message repeats, in bytes.
const MaxShown = 60

// Shown is text as a message repeats it.
func Shown(text string) string {
	cut := len(text) > MaxShown
	if cut {
		n := MaxShown
		for n > 0 && !utf8.RuneStart(text[n]) {
			n--
		}
		text = text[:n]
	}
	if text == "" || !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) ||
		strings.TrimSpace(text) != text {
		text = strconv.Quote(text)
	}
	if cut {
		text += "…"
	}
	return text
}

// Nearest is the candidate with the fewest edits from word, "" when all are far: more edits than a third of its length.
// The first of equals wins.
func Nearest(word string, candidates func(yield func(string) bool)) string {
	if len(word) == 0 || len(word) > longestWord { // bounds the work that a pasted text can ask for
		return ""
	}
	best, least := "", max(1, len(word)/3)+1
	for c := range candidates {
		if d := edits(word, c, least); d < least {
			best, least = c, d
		}
	}
	return best
}

// edits is the number of insertions, deletions, replacements and swaps of neighbours that turn a into b, or limit when
// there are as many or more.
func edits(a, b string, limit int) int {
	if d := len(a) - len(b); d >= limit || -d >= limit {
		return limit
	}
	var buffer [3][82]int
	before, last, row := buffer[0][:], buffer[1][:], buffer[2][:]
	if len(b) >= len(row) {
		return limit
	}
	for j := range len(b) + 1 {
		last[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		least := i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			row[j] = min(last[j]+1, row[j-1]+1, last[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
			least = min(least, row[j])
		}
		if least >= limit {
			return limit
		}
		before, last, row = last, row, before
	}
	return min(last[len(b)], limit)
}

// TrimDecimals shortens a number that was pasted with all the digits of a double. It drops the decimals after the
// given number of places, unless that would leave fewer than four significant digits.
func TrimDecimals(s string, places int) string {
	point := strings.IndexByte(s, '.')
	if point < 0 {
		return s
	}
	end := point + 1
	for end < len(s) && '0' <= s[end] && s[end] <= '9' {
		end++
	}
	keep := point + 1 + places
	if end <= keep || len(strings.TrimLeft(s[:point]+s[point+1:keep], "0 ")) < 4 {
		return s
	}
	return s[:keep] + s[end:]
}

// SplitList yields the trimmed, non-empty parts of a comma separated list.
func SplitList(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for part := range strings.SplitSeq(text, ",") {
			if part = strings.TrimSpace(part); part != "" && !yield(part) {
				return
			}
		}
	}
}

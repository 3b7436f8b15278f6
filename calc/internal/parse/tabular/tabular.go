// Package tabular reads the cells of a table, as spreadsheets and monitoring tools write them in any locale.
package tabular

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
)

// Delimiters are the characters that may separate cells, the least ambiguous first.
const Delimiters = "\t;,|"

// Splitter splits lines into trimmed cells.
type Splitter struct {
	Delimiter byte
}

// Split reads each line on its own, so that an unclosed quote cannot swallow the rest of the file.
func (s *Splitter) Split(line string) []string {
	delimiter := string(s.Delimiter)
	cells := make([]string, 0, strings.Count(line, delimiter)+1)
	for more := true; more; {
		var cell string
		cell, line, more = cutCell(line, delimiter)
		cells = append(cells, strings.TrimSpace(cell))
	}
	return cells
}

// cutCell cuts the first cell off a line. Quotes count only if they enclose the whole cell, which they do not in `"hot" topic`.
func cutCell(line, delimiter string) (cell, rest string, more bool) {
	plain, plainRest, plainMore := strings.Cut(line, delimiter)
	if !strings.HasPrefix(strings.TrimSpace(plain), `"`) {
		return plain, plainRest, plainMore
	}
	_, text, _ := strings.Cut(line, `"`)
	end := 0
	for end < len(text) && (text[end] != '"' || strings.HasPrefix(text[end:], `""`)) {
		if text[end] == '"' {
			end++
		}
		end++
	}
	after, rest, more := strings.Cut(text[min(end+1, len(text)):], delimiter)
	if strings.TrimSpace(after) != "" {
		return plain, plainRest, plainMore
	}
	return strings.ReplaceAll(text[:end], `""`, `"`), rest, more
}

// CellAt returns a cell of a row, or "" if the row is too short.
func CellAt(cells []string, column int) string {
	if column >= len(cells) {
		return ""
	}
	return cells[column]
}

// IsBlankRow reports whether a line is empty, a rule or a comment.
func IsBlankRow(line string) bool {
	return strings.TrimLeft(line, " \t\r,;|\"-:") == "" || line[0] == '#'
}

// IsEmpty reports whether a cell has no value, or a placeholder such as n/a.
func IsEmpty(cell string) bool {
	if cell != "" && '0' <= cell[0] && cell[0] <= '9' {
		return false
	}
	switch strings.ToLower(cell) {
	case "", "nan", "null", "none", "n/a", "na", "-", "--", "—", "–", "undefined", "#n/a", "no data":
		return true
	}
	return false
}

// StartsWithNumber reports whether a cell is a number, with or without a unit, and not a time.
func StartsWithNumber(cell string) bool {
	digits, rest := figure.CutDigits(strings.TrimLeft(cell, "~≈ "))
	isDate := len(rest) > 1 && rest[0] == '/' && figure.Lookup(rest[1:]).Class != figure.Time
	return strings.ContainsAny(digits, "0123456789") && !isDate && (rest == "" || rest[0] != '-' && rest[0] != ':')
}

// Package tabular reads the cells of a table, as spreadsheets and monitoring tools write them in any locale.
package tabular

import (
	"bufio"
	"encoding/csv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
)

// Delimiters are the characters that may separate cells, the least ambiguous first.
const Delimiters = "\t;,|"

// Splitter splits lines into trimmed cells.
type Splitter struct {
	Delimiter byte
	buffer    *bufio.Reader // shared by the CSV readers of all lines
}

// Split reads each line on its own, so that an unclosed quote cannot swallow the rest of the file.
func (s *Splitter) Split(line string) []string {
	var cells []string
	if strings.Contains(line, `"`) {
		if s.buffer == nil {
			s.buffer = bufio.NewReader(nil)
		}
		s.buffer.Reset(strings.NewReader(strings.TrimRight(line, " \r")))
		r := csv.NewReader(s.buffer)
		r.Comma = rune(s.Delimiter)
		r.LazyQuotes = true
		r.TrimLeadingSpace = s.Delimiter != '\t'
		cells, _ = r.Read() // with LazyQuotes, only an invalid delimiter is an error
	}
	if cells == nil {
		cells = strings.Split(line, string(s.Delimiter))
	}
	for i, cell := range cells {
		cells[i] = strings.TrimSpace(cell)
	}
	return cells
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

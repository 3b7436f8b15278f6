package kafkaconf

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/parse/tabular"
)

// table is the first lines of a file, divided into the header and the rows.
type table struct {
	tabular.Splitter
	names       []string // of the columns; nil without a header
	headerLine  int64
	titles      tally // lines above the header
	timeColumn  int
	clockColumn int  // the time of day, if timeColumn has only the date; otherwise -1
	named       bool // the header names a time column
	lines       []numberedLine
	rows        [][]string // the cells of lines
	readable    int        // rows with a time and a number
}

// findTable tries each delimiter, and returns the table with the most readable rows.
func findTable(lines []numberedLine) table {
	delimiters := tabular.Delimiters
	lines = slices.DeleteFunc(slices.Clone(lines), func(l numberedLine) bool { return isPrompt(l.text) || isLogLine(l.text) })
	if len(lines) > 0 { // Excel's sep=;
		if rest, ok := strings.CutPrefix(strings.ToLower(strings.Trim(lines[0].text, `" `)), "sep="); ok && rest != "" {
			delimiters, lines = rest[:1]+delimiters, lines[1:]
		}
	}
	var best table
	for i := range len(delimiters) {
		t := table{Delimiter: delimiters[i], clockColumn: -1}
		t.read(lines)
		if i == 0 || t.readable > best.readable || t.readable == best.readable && t.named && !best.named {
			best = t
		}
	}
	return best
}

// maxTitleLines is the most lines above the first row.
const maxTitleLines = 50

func (t *table) read(lines []numberedLine) {
	for i, line := range lines[:min(len(lines), maxTitleLines)] {
		cells := t.Split(line.text)
		if t.isRow(cells) {
			t.lines = lines[i:]
			break
		}
		t.readHeader(cells, line.number)
	}
	for _, line := range t.lines {
		t.rows = append(t.rows, t.Split(line.text))
	}
	if len(t.rows) == 0 {
		return
	}
	t.chooseTimeColumn()
	for _, cells := range t.rows {
		if looksLikeTime(t.timeCell(cells)) && t.hasNumber(cells) {
			t.readable++
		}
	}
}

// isRow reports whether a line ends the header.
func (t *table) isRow(cells []string) bool {
	switch {
	case len(cells) < 2, slices.ContainsFunc(cells, isTimeName):
		return false
	case t.named:
		return slices.ContainsFunc(cells, func(cell string) bool { return looksLikeTime(cell) || tabular.StartsWithNumber(cell) })
	}
	first := max(0, slices.IndexFunc(cells, func(cell string) bool { return cell != "" }))
	if looksLikeTime(cells[first]) {
		return !slices.ContainsFunc(cells[first+1:], isText) || slices.ContainsFunc(cells[first+1:], tabular.StartsWithNumber)
	}
	return slices.ContainsFunc(cells, isDate) && slices.ContainsFunc(cells, func(cell string) bool { return tabular.StartsWithNumber(cell) && !isDate(cell) })
}

func isText(cell string) bool { return !tabular.IsEmpty(cell) && !tabular.StartsWithNumber(cell) }

// readHeader reads a line above the first row. The last line with several cells is the header, but a row of units, or the
// labels of a CloudWatch export, add to the line above.
//
//text:no
func (t *table) readHeader(cells []string, line int64) {
	isCloudWatch := slices.Contains([]string{"Id", "StatusCode", "Messages", "Full label", "Label"}, cells[0]) && len(cells) > 1
	timeColumn := slices.IndexFunc(cells, isTimeName)
	if slices.ContainsFunc(cells, isDate) {
		timeColumn = -1 // a title such as "Date,2026-04-14"
	}
	switch {
	case isCloudWatch && timeColumn < 0 && !strings.HasSuffix(strings.ToLower(cells[0]), "label"):
	case len(cells) < 2:
		t.titles.add(line)
	case len(cells) == len(t.names) && timeColumn < 0 && (t.named || isCloudWatch && t.names[0] == "Full label"):
		for i, cell := range cells {
			if !strings.Contains(t.names[i], cell) {
				t.names[i] += " " + cell
			}
		}
	default:
		if t.names != nil {
			t.titles.add(t.headerLine)
		}
		t.names, t.headerLine, t.named, t.timeColumn = cells, line, timeColumn >= 0, max(timeColumn, 0)
	}
}

// chooseTimeColumn prefers a column of dates to one of numbers, and joins a date with a separate time of day.
func (t *table) chooseTimeColumn() {
	first := t.rows[0]
	dates := slices.IndexFunc(first, isDate)
	switch {
	case dates >= 0 && !(t.named && isDate(tabular.CellAt(first, t.timeColumn))):
		t.timeColumn = dates
	case !t.named:
		t.timeColumn = max(0, slices.IndexFunc(first, looksLikeTime))
	}
	if dates >= 0 && !strings.Contains(tabular.CellAt(first, t.timeColumn), ":") {
		t.clockColumn = slices.IndexFunc(first, func(cell string) bool {
			s, ok := splitTimestamp(cell)
			return ok && s.date == ""
		})
	}
}

func (t *table) timeCell(cells []string) string {
	if t.clockColumn >= 0 {
		return tabular.CellAt(cells, t.timeColumn) + " " + tabular.CellAt(cells, t.clockColumn)
	}
	return tabular.CellAt(cells, t.timeColumn)
}

func (t *table) hasNumber(cells []string) bool {
	for i, cell := range cells {
		if i != t.timeColumn && tabular.StartsWithNumber(cell) {
			return true
		}
	}
	return false
}

// hasSplitNumber reports whether an unquoted comma inside a number has made an extra cell.
func (t *table) hasSplitNumber(cells []string) bool {
	return t.Delimiter == ',' && t.names != nil && len(cells) > len(t.names) && tabular.StartsWithNumber(cells[len(t.names)])
}

// column returns the cells of a column that are not empty.
func (t *table) column(index int) []string {
	var cells []string
	for _, row := range t.rows {
		if cell := tabular.CellAt(row, index); !tabular.IsEmpty(cell) {
			cells = append(cells, cell)
		}
	}
	return cells
}

// looksLikeSeries reports whether text starts like a traffic series.
func looksLikeSeries(text string) bool {
	var lines []numberedLine
	for line := range strings.Lines(text) {
		if len(line) > seriesLineLimit || len(lines) == 2*maxTitleLines {
			break
		}
		if line = strings.TrimSuffix(line, "\n"); !tabular.IsBlankRow(line) {
			lines = append(lines, numberedLine{text: line})
		}
	}
	t := findTable(lines)
	if t.named && (t.readable > 0 || t.titles.count == 0) {
		return true
	}
	if t.readable < 2 || 2*t.readable < len(t.rows) {
		return false
	}
	return isDate(t.timeCell(t.rows[0])) || slices.ContainsFunc(slices.Concat(t.names, t.rows[0]), func(cell string) bool {
		u, _ := parseUnit(cell, tabular.StartsWithNumber(cell))
		return u.period > 0
	})
}

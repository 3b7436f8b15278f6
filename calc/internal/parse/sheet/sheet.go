// Package sheet reads a spreadsheet of topics, saved as CSV or pasted: one row per topic, and one column per setting.
package sheet

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/tabular"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// Format is the name of the format.
const Format kafkaconf.Format = "table of topics (CSV)"

// Limits. docs/input-formats.md lists them.
const (
	maxRows     = 100_000
	maxProblems = 20
	maxNotices  = 100
)

// Sheet is the content of a spreadsheet.
type Sheet struct {
	Topics   []Topic
	Warnings []kafkaconf.Notice
	Notes    []kafkaconf.Notice // the rows that were skipped, and the names that were changed
}

// Topic is one row.
type Topic struct {
	kafkaconf.TopicSettings
	Workload map[string]string // the settings for which [IsWorkload] is true
	Row      int
}

// Is reports whether normalized text starts like a table of topics. If it also has a column of times, topics and throughputs alone
// make it a traffic series.
func Is(text string, hasTimes bool) bool {
	t := findTable(text)
	if t == nil || !hasTimes {
		return t != nil
	}
	return t.headerRow > 0 && slices.ContainsFunc(t.columns, func(c *column) bool {
		return c.Use == names.Anywhere && !slices.Contains([]string{nameKey, throughputKey, peakKey}, c.Key)
	})
}

// reader holds the state of one [Read].
type reader struct {
	Sheet
	rowReader
	problems []error
	failures int
}

// Read reads a table of topics. The error has one line per problem, with its row, its column and the fix.
func Read(data []byte) (*Sheet, error) {
	text, err := kafkaconf.Normalize(data)
	if err != nil {
		return nil, err
	}
	tables, err := tablesOf(text.Full, findTable(text.Full))
	if err != nil {
		return nil, err
	}
	r := reader{rowOf: map[string]int{}}
	for _, t := range tables {
		r.readTable(t)
	}
	if more := r.failures - len(r.problems); more > 0 {
		r.problems = append(r.problems, errors.New(textfmt.Count(more, "more problem is not shown", "more problems are not shown")))
	}
	if len(r.problems)+len(r.Topics) == 0 {
		return nil, errors.New("the table has no topics; add one row per topic below the header")
	}
	return &r.Sheet, errors.Join(r.problems...)
}

// tablesOf divides a text at its headers. t has the first one, and may be nil.
func tablesOf(text string, t *table) ([]*table, error) {
	if t == nil {
		return nil, errors.New("the table has no header; add one, such as Topic,Partitions,Throughput (MB/s)")
	}
	if err := t.checkLimits(text); err != nil {
		return nil, err
	}
	tables := []*table{t}
	var titles []row
	for r := range rowsOf(text, t.delimiter) {
		if r.number <= t.headerRow {
			titles = append(titles, r)
			continue
		}
		var next *table
		if r.text[0] != '#' && (len(t.rows) == 0 || strings.EqualFold(t.nameIn(r), t.columns[t.name].header)) && !slices.ContainsFunc(r.cells, isFigure) {
			next = tableOf(r, t.delimiter)
		}
		switch {
		case next == nil:
			if !t.addUnits(r) {
				t.rows = append(t.rows, r)
			}
		case len(t.rows) == 0: // the row above only groups the columns
			*t = *next
		case !slices.EqualFunc(t.columns, next.columns, func(a, b *column) bool { return a.header == b.header }):
			t = next
			tables = append(tables, next)
		}
	}
	for _, t := range tables {
		t.titles = titles[:max(len(titles)-1, 0)] // the last is the header
	}
	return tables, nil
}

// checkLimits refuses a text with too many rows or cells, before any are stored.
func (t *table) checkLimits(text string) error {
	splitter, count := tabular.Splitter{Delimiter: t.delimiter}, 0
	for r := range linesOf(text, t.delimiter) {
		if r.number > t.headerRow {
			count++
		}
		if count > maxRows {
			return fmt.Errorf("the table has more than %s rows; keep only the relevant topics", textfmt.Number(maxRows))
		}
	}
	for r := range linesOf(text, t.delimiter) {
		line := withoutBorders(r.text, t.delimiter)
		mayBeWide := strings.Count(line, string(t.delimiter)) >= maxColumns
		if r.number > t.headerRow && (len(r.text) > maxRowBytes || mayBeWide && len(splitter.Split(line)) > maxColumns) {
			return fmt.Errorf("row %d has more than %d cells or %s; remove the columns that are not settings",
				r.number, maxColumns, units.Bytes(maxRowBytes))
		}
	}
	return nil
}

func (r *reader) readTable(t *table) {
	t.prepare()
	r.Topics = slices.Grow(r.Topics, len(t.rows))
	assumed := map[string]bool{}
	for _, row := range t.rows {
		read := r.read(t, row)
		r.noteRow(t, &read)
		if !read.used {
			continue
		}
		r.failRow(t, &read)
		r.Topics = append(r.Topics, read.topic())
		for _, key := range read.assumed() {
			assumed[key] = assumed[key] || key != "partitions" || read.growsWithPartitions()
		}
		for _, v := range read.values {
			if v.doubt != "" {
				text := fmt.Sprintf("%s in the column %q is %s", textfmt.Shown(row.cells[v.column]), t.columns[v.column].header, v.doubt)
				n := kafkaconf.Notice{Line: int64(row.number), Text: text, Effect: kafkaconf.Harmless}
				if v.other.Key != "" { // a question tries that meaning too
					n.Kind, n.Subject, n.Key = kafkaconf.TwoMeanings, read.name, v.other.Key+"="+v.other.Value
				}
				r.warn(n)
			}
		}
	}
	r.warnOfHeaders(t)
	r.warnOfUnused(t, assumed)
	r.warnOfTitles(t, assumed)
}

func (read *reading) topic() Topic {
	topic := Topic{Row: read.number, Workload: map[string]string{},
		Name: read.name}
	count := func(v value) *int64 {
		n, _ := strconv.ParseInt(v.stored, 10, 64)
		return &n
	}
	for _, v := range read.values {
		switch {
		case v.setting == "partitions":
			topic.Partitions = count(v)
		case v.setting == replicasKey:
			topic.Replication = count(v)
		case v.workload:
			topic.Workload[v.Key] = v.stored
		default:
			topic.Settings = append(topic.Settings, kafkaconf.Setting{Key: v.Key, Value: v.stored, Line: read.number})
		}
	}
	return topic
}

// noteRow says that a row was skipped, may be no topic, or got another name.
func (r *reader) noteRow(t *table, read *reading) {
	n := kafkaconf.Notice{Line: int64(read.number), Effect: read.effect}
	written := t.nameIn(read.row)
	switch {
	case !read.used && read.warn:
		n.Text = fmt.Sprintf("the row %q is not counted (%s)", textfmt.Clip(written, names.Longest), read.note)
	case !read.used:
		n.Text = fmt.Sprintf("skipped the row (%s)", read.note)
	case read.note != "":
		n.Text = fmt.Sprintf("the row %q counts as one topic, because %s; keep exactly one row per topic", textfmt.Clip(written, names.Longest), read.note)
	case read.name != written:
		n.Text = fmt.Sprintf("the topic is named %s, because Kafka allows no spaces", read.name)
	default:
		return
	}
	if read.warn {
		r.warn(n)
	} else if len(r.Notes) < maxNotices {
		r.Notes = append(r.Notes, n)
	}
}

// warn adds a warning. Harmless ones never crowd out the others.
func (r *reader) warn(n kafkaconf.Notice) {
	room := maxNotices
	if n.Effect == kafkaconf.Harmless {
		room /= 2
	}
	if len(r.Warnings) < room && !slices.ContainsFunc(r.Warnings, func(other kafkaconf.Notice) bool { return other.Text == n.Text }) {
		r.Warnings = append(r.Warnings, n)
	}
}

// failRow records the problems of a row. A missing unit is reported once per column.
func (r *reader) failRow(t *table, read *reading) {
	if read.problem != "" {
		r.fail(errors.New(read.problem))
		return
	}
	for _, v := range read.problems {
		c, text := t.columns[v.column], clause(v.problem)
		if v.noUnit && c.noUnit {
			continue
		}
		c.noUnit = c.noUnit || v.noUnit
		if !v.noUnit && v.problem.Value != "" {
			text = textfmt.Shown(kafkaconf.WithoutComment(v.problem.Value)) + ": " + text
		}
		r.fail(fmt.Errorf("row %d, column %q: %s", read.number, textfmt.Clip(c.header, names.Longest), text))
	}
}

func (r *reader) fail(err error) {
	r.failures++
	if r.failures <= maxProblems {
		r.problems = append(r.problems, err)
	}
}

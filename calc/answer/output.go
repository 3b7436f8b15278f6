package answer

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes an answer in each format but the report. The JSON of every question ends with the brief. If the picture of a plan is a
// curve from today, the rows of its CSV follow that curve.

// Format is an output format.
type Format string

// The formats. Every answer has Text, JSON and Markdown, and its question names any others.
const (
	Text        Format = "text" // the first screen, and then the details; see [Terminal]
	JSON        Format = "json"
	CSV         Format = "csv"
	Markdown    Format = "md"
	Description Format = "cluster" // partsize-cluster/1
)

// Write writes the answer in a format.
func (a *Answer) Write(w io.Writer, format Format) error {
	if format == Text {
		return Terminal{Details: !a.screenOnly}.Write(w, a)
	}
	return a.WriteFile(w, format)
}

// WriteFile is [Answer.Write] for any format but [Text]. A program that calls only this, as the page does, has no code for a terminal.
func (a *Answer) WriteFile(w io.Writer, format Format) error {
	write, ok := a.formats[format]
	if !ok && format == Markdown {
		return a.WriteReport(w, Report{})
	} else if !ok {
		return fmt.Errorf("this answer has no format %q", format)
	}
	if format == JSON {
		return writeWithBrief(w, write, a.Brief())
	}
	return write(w)
}

// writing turns a function that returns an output into one that writes it.
func writing(output func() ([]byte, error)) func(io.Writer) error {
	return func(w io.Writer) error {
		data, err := output()
		if err == nil {
			_, err = w.Write(data)
		}
		return err
	}
}

// always is [writing] for an output that cannot fail.
func always(output func() []byte) func(io.Writer) error {
	return writing(func() ([]byte, error) { return output(), nil })
}

// Terminal writes answers for a terminal of 80 columns. The zero Terminal writes the first screen: the verdict, its cause and the fixes.
type Terminal struct {
	Details bool // all figures, findings and assumptions follow the first screen
	Color   bool
	Strict  bool // only the status "ok" will do, so the screen names the setting that confirms a condition
	// Arguments are those of the CLI that describe the input. With them, the screen prints the whole command that tries a fix.
	Arguments []string
}

// Write writes an answer.
func (t Terminal) Write(w io.Writer, a *Answer) error {
	screen := a.brief().Screen(brief.Style{Color: t.Color, Details: t.Details, Strict: t.Strict, Today: t.Arguments})
	if !t.Details {
		_, err := io.WriteString(w, screen)
		return err
	}
	var details layout.Terminal
	if a.details != nil {
		a.details(&details)
	}
	if _, err := io.WriteString(w, screen+"\n"+details.String()); err != nil || a.text == nil {
		return err
	}
	return a.text.writeText(w)
}

// topicText writes the details of one topic. Unlike a function value, a method that nothing calls stays out of the page's download.
type topicText interface{ writeText(io.Writer) error }

// Table is one of the tables of an answer's details. Its first row is the header, and its first column has names.
type Table struct {
	Title   string // may be ""
	Rows    [][]string
	More    string // describes the rows that are left out, or is ""
	Note    string // may be ""
	Numeric []bool // by column: whether it has figures, which are aligned on the right
}

// Tables returns the tables of the details. The answers to [Partition] and [Compare] have none.
func (a *Answer) Tables() (tables []Table) {
	var all layout.Tables
	if a.details != nil {
		a.details(&all)
	}
	for _, t := range all {
		numeric := make([]bool, len(t.Rows[0]))
		for column := range numeric {
			numeric[column] = t.Numeric(column)
		}
		tables = append(tables, Table{t.Title, t.Rows, t.More, t.Note, numeric})
	}
	return tables
}

// writeWithBrief writes a JSON object with the brief as its last field, indented if the object is.
func writeWithBrief(w io.Writer, write func(io.Writer) error, b Brief) error {
	held := &holdBack{w: w}
	if err := write(held); err != nil {
		return err
	}
	body := bytes.TrimSuffix(bytes.TrimRight(held.tail, "\n"), []byte("}"))
	var field bytes.Buffer
	encoder, layout := json.NewEncoder(&field), `%s,"brief":%s}`+"\n" //text:no
	encoder.SetEscapeHTML(false)
	if bytes.HasSuffix(body, []byte("\n")) {
		encoder.SetIndent("  ", "  ")
		layout = "%s,\n  \"brief\": %s\n}\n" //text:no
	}
	if err := encoder.Encode(b); err != nil {
		return err
	}
	_, err := fmt.Fprintf(w, layout, bytes.TrimRight(body, "\n"), bytes.TrimSpace(field.Bytes()))
	return err
}

// holdBack passes on all but the last few bytes, so that a long list of events can still be streamed.
type holdBack struct {
	w    io.Writer
	tail []byte
}

func (h *holdBack) Write(p []byte) (int, error) {
	h.tail = append(h.tail, p...)
	n := max(len(h.tail)-len("\n}\n"), 0)
	_, err := h.w.Write(h.tail[:n])
	h.tail = append(h.tail[:0], h.tail[n:]...)
	return len(p), err
}

// solutionJSON returns the writer of a solution's JSON.
func (a *Answer) solutionJSON(s *solver.Solution) func(io.Writer) error {
	return writing(func() ([]byte, error) {
		if a.ledBy == nil {
			return s.JSON()
		}
		return s.JSONWith(ofToday(*s.Result, a.brief()))
	})
}

// ofToday returns a result in which the fields that would contradict the brief about today's disks have their values for those disks.
func ofToday(r solver.Result, b *brief.Brief) *solver.Result {
	if !r.Fits {
		r.Headline = b.Headline
	}
	i := slices.IndexFunc(b.Bars, func(bar brief.Bar) bool { return bar.Size > 0 && !bar.Aside }) // the most urgent
	if i < 0 || r.Fits && b.Bars[i].Status == brief.OK {
		return &r
	}
	disk, dates, normal := b.Bars[i], b.LeadingDates(), &r.Normal
	normal.WithinLimit, normal.Full = disk.Status == brief.OK, disk.Status == brief.Fails
	normal.UsagePermille = intmath.MulDivUp(int64(max(disk.Used, disk.Peak)), 1000, int64(disk.Size))
	normal.LimitAfter, normal.FullAfter = Date(dates.AboveLimit).time(), Date(dates.Full).time()
	r.Failures = slices.Clone(r.Failures)
	for i := range r.Failures { // none of them frees space
		failure := &r.Failures[i]
		failure.WithinLimit = failure.WithinLimit && normal.WithinLimit
		failure.Full = failure.Full || normal.Full && failure.Bytes != nil
	}
	return &r
}

// curveOf returns the disks under the curve of the answer's picture, and the length of its intervals. They are nil if it has none.
func (a *Answer) curveOf(disks *fit.Cluster) ([]usage.DiskCourse, units.Millis) {
	if disks == nil {
		return nil, 0
	}
	p := a.plan()
	if p == nil || p.Course == nil {
		return nil, 0
	}
	return disks.DisksOver(p.Course), p.Course.Span
}

// writeDirsCSV writes each log directory of a [Cluster] answer.
func (a *Answer) writeDirsCSV(w io.Writer) error {
	var data []byte
	r := a.ofCluster()
	if disks, span := a.curveOf(r.disks); disks != nil {
		data = cluster.CourseCSV(disks, span)
	} else {
		data = r.logDirs.CSV()
	}
	_, err := w.Write(data)
	return err
}

// fullestBrokerCSV returns the maximum bytes on the fullest broker of a [Size] answer in each interval, in the limiting case.
//
//text:no
func (a *Answer) fullestBrokerCSV() []byte {
	r := a.ofSize()
	fullest, span, end := r.solution.Chart.Bytes, r.solution.Chart.Span, r.solution.Horizon
	if disks, length := a.curveOf(r.asChange); disks != nil {
		fullest, span = fullestBroker(disks), length
		end = span * units.Millis(len(fullest))
	}
	data := []byte("from_ms,to_ms,fullest_broker_high\n")
	for i, bytes := range fullest {
		from := units.Millis(i) * span
		data = fmt.Appendf(data, "%d,%d,%d\n", int64(from), int64(max(from, min(from+span, end))), int64(bytes))
	}
	return data
}

// fullestBroker returns the highest sum of a broker's disks in each interval.
func fullestBroker(disks []usage.DiskCourse) []units.Bytes {
	fullest := make([]units.Bytes, len(disks[0].High))
	for i := range fullest {
		sums := map[int32]units.Bytes{}
		for _, d := range disks {
			_, high := d.Range(i)
			sums[d.Broker] += high
			fullest[i] = max(fullest[i], sums[d.Broker])
		}
	}
	return fullest
}

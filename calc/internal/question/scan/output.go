package scan

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// JSON returns the result as partsize-scan/1.
func (r *Result) JSON() ([]byte, error) { return format.IndentedJSON(r) }

// ProblemsJSON returns the problems of an input as partsize-scan/1.
func ProblemsJSON(problems []*units.FieldError, warnings []string) ([]byte, error) {
	type problem struct {
		Key     string `json:"key"`
		Value   string `json:"value"`
		Problem string `json:"problem"`
		Hint    string `json:"hint"`
	}
	all := []problem{}
	for _, p := range problems {
		all = append(all, problem{p.Key, core.Printable(p.Value), core.Printable(p.Problem), p.WayOut()})
	}
	return format.IndentedJSON(map[string]any{"format": Format, "problems": all, "warnings": append([]string{}, warnings...)})
}

// WriteDetails writes the details that the brief omits. rows is the maximum number of rows in each table, and of further subjects of a
// finding.
func WriteDetails(l layout.Writer, r *Result, rows int) {
	s := r.summary(0)
	if text := (brief.Words{Units: r.Units}).Sentences(s.atRisk); text != "" {
		l.Paragraph(text)
	}
	r.writeBody(l, rows)
}

func (r *Result) writeBody(l layout.Writer, rows int) {
	r.writeRecovery(l)
	r.writeCancellations(l)
	if len(r.LogDirs) > 0 {
		l.Table(r.logDirTable(rows))
	}
	if len(r.Topics) > 0 {
		l.Table(r.topicTable(rows))
	}
	r.writeFindings(l, rows)
	r.writeOptions(l)
	if outputs := r.outputTable(rows); outputs.Rows != nil {
		l.Table(outputs)
	}
	l.List("Not checked", r.NotChecked)
	var assumed []string
	for _, a := range r.Assumed {
		assumed = append(assumed, a.Why)
	}
	l.List("Assumed", assumed)
	l.Paragraph(sentences(r.scope(), sizesNote))
}

// writeOptions writes the ways to free space. r.Target is nil unless the user has asked for them, as with --free.
func (r *Result) writeOptions(l layout.Writer) {
	t := r.Target
	if t == nil {
		return
	}
	if len(t.First) > 0 { // the steps to try before any option
		l.Heading("Before you delete records")
	}
	for _, s := range t.First {
		l.Item("-", s.Text, sentences(s.Loss, s.Note), s.Commands)
		writeUndo(l, " ", advice.UndoTitle(true), s.Undo)
	}
	heading := fmt.Sprintf("To free %s in %s", r.Units.Size(t.Bytes), t.Name)
	if len(r.Free) > 1 { // the options are alternatives, although their numbers could suggest a sequence
		heading = fmt.Sprintf("%s, choose one", heading)
	}
	l.Heading(heading)
	for i := range r.Free {
		o := &r.Free[i]
		marker := fmt.Sprintf("%d.", i+1)
		effect := sentences(r.outcome(o), o.Loss, r.UnreadText(o))
		if o.Move.Steps != nil {
			writeMove(l, marker, o.Title, effect, o.Move)
			continue
		}
		l.Item(marker, o.Title, sentences(effect, o.Note), o.Commands)
		writeUndo(l, "  ", advice.UndoTitle(o.Kind != KindLocal), o.Undo) // a lower local retention loses no record
	}
	l.List("", t.Notes)
}

// writeMove writes an item with the numbered steps of a reassignment, and those of its way back.
func writeMove(l layout.Writer, marker, title, effect string, move advice.MoveSteps) {
	indent := strings.Repeat(" ", len(marker))
	write := func(indent string, steps []advice.Step) {
		for i, s := range steps {
			l.Item(indent+fmt.Sprintf(" %d.", i+1), s.Text, s.Note, []string{s.Code})
		}
	}
	l.Item(marker, title, sentences(effect, move.Note), nil)
	write(indent, move.Steps)
	if move.Back != nil {
		l.Item(indent, advice.MoveBackTitle, "", nil)
		write(indent+"  ", move.Back) // further in, so that they do not look like the next steps
	}
}

func writeUndo(l layout.Writer, indent, title string, commands []string) {
	if len(commands) > 0 {
		l.Item(indent, title, "", commands)
	}
}

func (r *Result) writeFindings(l layout.Writer, rows int) {
	first, others := r.FindingGroups()
	if first == nil {
		if text := r.NoFindings(); text != "" {
			l.Paragraph(text)
		}
		return
	}
	l.Heading("Findings")
	for i, f := range first {
		title, also := fmt.Sprintf("%s (%s)", f.Title, f.ID), ""
		if others[i] != nil {
			also = "Also affected: " + firstOf(others[i], rows) + "."
		}
		l.Item("-", title, sentences(f.Cause, f.Evidence, also, f.Next), f.Commands)
		writeUndo(l, " ", advice.UndoTitle(false), f.Undo)
	}
}

// The number of rows in the tables of the details, and in those of a ticket.
const (
	AllRows      = math.MaxInt32 - 1
	MarkdownRows = 20
)

// Text formats the first screen for a terminal of 80 columns.
func (r *Result) Text() []byte {
	return []byte(Draft(r, scenario.Goals{}, 0).Brief().Screen(brief.Style{}))
}

// Report returns the report of a scan, whose details replace the table of its first screen.
func Report(r *Result, top *brief.Brief, h brief.Handover) []byte {
	b := *top
	if !b.Figures.Remarks { // otherwise it is the effect of the what-ifs
		b.Figures = layout.Table{}
	}
	b.Assumed, b.Appendix.Subject = nil, "scan of a running cluster"
	h.Details, h.NoLink = func(l layout.Writer) { WriteDetails(l, r, MarkdownRows) }, "a link cannot hold a scan"
	if r.TakenAt != nil {
		h.Scanned, h.Age.At = time.UnixMilli(int64(*r.TakenAt)).UTC(), *r.TakenAt
	}
	b.Dates = brief.Dates{} // they have only the earliest time of the headline's range
	if d := r.worstOnline(); d != nil && d.fillsUp() && r.model.overfillOf(d) == 0 {
		h.RunsOut = brief.Outlook{Earliest: d.FullIn.Earliest, Latest: d.FullIn.Latest}
	}
	return b.Report(h)
}

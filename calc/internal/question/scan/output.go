package scan

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/internal/output/layout"
)

// JSON returns the result as partsize-scan/1.
func (r *Result) JSON() ([]byte, error) { return indented(r) }

// ProblemsJSON returns the problems of an input as partsize-scan/1.
func ProblemsJSON(problems []*calc.FieldError, warnings []string) ([]byte, error) {
	type problem struct {
		Key     string `json:"key"`
		Value   string `json:"value"`
		Problem string `json:"problem"`
		Hint    string `json:"hint"`
	}
	all := []problem{}
	for _, p := range problems {
		all = append(all, problem{p.Key, calc.Printable(p.Value), calc.Printable(p.Problem), p.WayOut()})
	}
	return indented(map[string]any{"format": Format, "problems": all, "warnings": append([]string{}, warnings...)})
}

func indented(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	err := e.Encode(v)
	return b.Bytes(), err
}

// screenRows is the number of rows of a table on the first screen.
const screenRows = 4

// write writes the result. A brief one has only what an operator needs first: the next step for the worst finding, or the
// ways to free space if they were asked for.
func (r *Result) write(l layout.Writer, rows int, brief bool) {
	l.Paragraph(r.Summary)
	if r.Failure != nil {
		l.Heading("The way out")
		for i, s := range r.Failure.Steps {
			l.Item(fmt.Sprintf("%d.", i+1), s.Title, s.Text, s.Commands)
		}
	}
	if len(r.LogDirs) > 0 {
		t := r.logDirTable(rows)
		t.ShortPaths = brief
		l.Table(t)
	}
	if len(r.Topics) > 0 && (!brief || r.Target == nil && r.Failure == nil) {
		l.Table(r.topicTable(rows))
	}
	r.writeFindings(l, rows, brief)
	if t := r.Target; t != nil {
		l.Heading(fmt.Sprintf("To free %s in %s", r.Units.Size(t.Bytes), t.Name))
		for i := range r.Free {
			o := &r.Free[i]
			l.Item(fmt.Sprintf("%d.", i+1), o.Title, sentences(r.outcome(o), o.Loss, r.UnreadText(o), o.Note), o.Commands)
			writeUndo(l, "  ", o.Undo, o.Kind != KindLocal)
		}
		l.List("", t.Notes)
	}
	if brief {
		unchecked := ""
		if len(r.NotChecked) > 0 {
			unchecked = "Not checked: " + strings.Join(r.NotChecked, " ")
		}
		l.Paragraph(sentences(r.scope(), sizesNote, unchecked, "Use --details for all rows, commands and assumptions."))
		return
	}
	l.List("Not checked", r.NotChecked)
	var assumed []string
	for _, a := range r.Assumed {
		assumed = append(assumed, a.Why)
	}
	l.List("Assumed", assumed)
	l.Paragraph(sentences(r.scope(), sizesNote))
}

func writeUndo(l layout.Writer, indent string, commands []string, deletes bool) {
	if len(commands) > 0 {
		l.Item(indent, advice.UndoTitle(deletes), "", commands)
	}
}

func (r *Result) writeFindings(l layout.Writer, rows int, brief bool) {
	first, others := r.FindingGroups()
	if first == nil {
		if text := r.NoFindings(); text != "" {
			l.Paragraph(text)
		}
		return
	}
	if brief && first[0].Minor {
		l.Paragraph(textfmt.Count(len(r.Findings), "finding is too small to affect a disk.", "findings are too small to affect a disk."))
		return
	}
	l.Heading("Findings")
	for i, f := range first {
		title, also := fmt.Sprintf("%s (%s)", f.Title, f.ID), ""
		if others[i] != nil {
			also = "Also affected: " + firstOf(others[i], rows) + "."
		}
		switch {
		case !brief:
			l.Item("-", title, sentences(f.Cause, f.Evidence, also, f.Next), f.Commands)
			writeUndo(l, " ", f.Undo, false)
		case f.Minor:
		case r.Target != nil || r.Failure != nil:
			l.Item("-", sentences(title+".", also), "", nil)
		case i == 0:
			l.Item("-", title, sentences(f.Evidence, also, f.Next), f.Commands)
			writeUndo(l, " ", f.Undo, false)
		default:
			l.Item("-", sentences(title+".", f.Evidence, also), "", nil)
		}
	}
}

// Text formats the first screen for a terminal of 80 columns.
func (r *Result) Text() []byte { return r.text(screenRows, true) }

// DetailedText formats the whole result for a terminal of 80 columns.
func (r *Result) DetailedText() []byte { return r.text(math.MaxInt32-1, false) }

func (r *Result) text(rows int, brief bool) []byte {
	var t layout.Terminal
	r.write(&t, rows, brief)
	return t.Bytes()
}

// Markdown formats the result for a ticket. It has more rows than the text.
func (r *Result) Markdown() []byte {
	var m layout.Markdown
	m.WriteString("# Kafka disk usage\n")
	r.write(&m, 20, false)
	return m.Bytes()
}

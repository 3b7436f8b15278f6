// Package layout writes the parts of an answer for a terminal or as Markdown. An answer describes its parts once, to a
// [Writer].
package layout

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
)

// Writer writes the parts of an answer in one format.
type Writer interface {
	Heading(text string)
	Paragraph(text string)
	Table(t Table)
	// Item is a finding or an option. marker is "-" or a number such as "1."; an indented one belongs to the item before.
	Item(marker, title, text string, commands []string)
	List(title string, items []string)
}

// Table is a header and rows of cells. The first column has names, and the others figures. Without rows, only its
// note is written.
type Table struct {
	Title string // may be ""
	Rows  [][]string
	More  string // describes the omitted rows
	Note  string // explains the figures; may be ""

	Indented bool  // on a terminal, it is indented below its title
	Remarks  bool  // the last column has words, which are aligned on the left and wrapped
	Hanging  bool  // on a terminal, its rows are indented below the header
	Words    []int // further columns that have words
}

// Numeric reports whether a column has figures.
func (t Table) Numeric(column int) bool {
	return column > 0 && !slices.Contains(t.Words, column) && !(t.Remarks && column == len(t.Rows[0])-1)
}

// Add adds a row.
func (t *Table) Add(cells ...string) { t.Rows = append(t.Rows, cells) }

// Facts returns a table without a header, whose rows are a label and some words.
func Facts(title string) Table { return Table{Title: title, Indented: true, Remarks: true} }

// FirstRows returns at most some rows, or one more if that saves the line that counts the others.
func FirstRows[T any](all []T, most int) []T {
	if len(all)-1 <= most {
		return all
	}
	return all[:most]
}

// Tables is a [Writer] that keeps the tables, and drops everything else.
type Tables []Table

// Table keeps a table.
func (t *Tables) Table(table Table) {
	if len(table.Rows) > 0 {
		*t = append(*t, table)
	}
}

// Heading does nothing.
func (*Tables) Heading(string) {}

// Paragraph does nothing.
func (*Tables) Paragraph(string) {}

// Item does nothing.
func (*Tables) Item(_, _, _ string, _ []string) {}

// List does nothing.
func (*Tables) List(string, []string) {}

// Assumptions lists the inputs that nobody specified, if there are any.
func Assumptions(w Writer, assumed []core.Assumption) {
	const most = 20
	var items []string
	for _, a := range assumed[:min(len(assumed), most)] {
		items = append(items, strings.TrimSuffix(a.Key+"="+a.Value, "=")+": "+a.Why)
	}
	if more := len(assumed) - most; more > 0 {
		items = append(items, fmt.Sprintf("and %d more; --json lists all", more))
	}
	if items != nil {
		w.Heading("Assumptions")
		w.List("", items)
	}
}

// Package layout writes the parts of an answer for a terminal or as Markdown. An answer describes its parts once, to a
// [Writer].
package layout

// Writer writes the parts of an answer in one format.
type Writer interface {
	Heading(text string)
	Paragraph(text string)
	Table(t Table)
	// Item is a finding or an option. marker is "-" or a number such as "1.".
	Item(marker, title, text string, commands []string)
	List(title string, items []string)
}

// Table is a header and rows of cells. The first column has names, and the others figures.
type Table struct {
	Title string // may be ""
	Rows  [][]string
	More  string // describes the omitted rows
	Note  string // explains the figures; may be ""

	Indented   bool // on a terminal, it is indented below its title
	Remarks    bool // the last column has words, which are aligned on the left and wrapped
	ShortPaths bool // the first column has paths that may be shortened
}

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
func (t *Tables) Table(table Table) { *t = append(*t, table) }

// Heading does nothing.
func (*Tables) Heading(string) {}

// Paragraph does nothing.
func (*Tables) Paragraph(string) {}

// Item does nothing.
func (*Tables) Item(_, _, _ string, _ []string) {}

// List does nothing.
func (*Tables) List(string, []string) {}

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
	Rows [][]string
	More string // describes the omitted rows

	ShortPaths bool // the first column has paths that may be shortened
}

package brief

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/layout"
)

// Sum returns how the size of a disk adds up, with at most some lines for topics.
type Sum func(topics int) Breakdown

// Breakdown is one sum, or else the sums of two placements side by side.
type Breakdown struct {
	Terms      []Term
	SideBySide layout.Table // its first row has the names of the placements
}

// Term is a row of a sum.
type Term struct {
	Sign       string // "+", "-", "=", or "" where a sum starts
	Size       string
	Item, Note string
	// NoteSuffices reports that a terminal can leave out Item.
	NoteSuffices bool
}

// forTerminal returns the sum with each item and its note in one column.
func (b Breakdown) forTerminal() layout.Table {
	if b.Terms == nil {
		return b.SideBySide
	}
	table := layout.Table{Remarks: true}
	for _, t := range b.Terms {
		remark := t.Item
		if t.NoteSuffices {
			remark = t.Note
		} else if t.Note != "" {
			remark += ": " + t.Note
		}
		table.Add(t.Sign, t.Size, remark)
	}
	return table
}

// forReport returns the sum as cells of Markdown, below a header.
func (b Breakdown) forReport() layout.Table {
	table := layout.Table{Title: "How it adds up"}
	if b.Terms == nil {
		for _, row := range b.SideBySide.Rows {
			table.Add(text(strings.TrimSpace(row[0])), text(row[1]), text(row[2]))
		}
		return table
	}
	table.Rows, table.Remarks = [][]string{{"Item", "Size", "Note"}}, true //text:yes
	for _, t := range b.Terms {
		if t.Sign == "=" {
			table.Add(strong(text(t.Item)), strong(text(t.Size)), text(t.Note))
		} else {
			table.Add(text(t.Item), strings.TrimSpace(t.Sign+" "+text(t.Size)), text(t.Note))
		}
	}
	return table
}

package solver

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// bothSums returns the sums for both placements side by side.
func (dr *drafter) bothSums(both *placements) brief.Sum {
	table := sync.OnceValue(func() layout.Table { return dr.sideBySide(both) })
	return func(int) brief.Breakdown { return brief.Breakdown{SideBySide: table()} }
}

// sideBySide returns a table with a row for each line of the sum, and a column for each placement.
func (dr *drafter) sideBySide(both *placements) layout.Table {
	p := dr.problem
	table := layout.Table{Rows: [][]string{{"", "Balanced", kafkaLabel(both.kafka.Workload.Sizes)}}}
	if p.BrokersAreOpen() {
		table.Add("  "+"Brokers", textfmt.Number(both.balanced.Brokers), textfmt.Number(both.kafka.Brokers)) //text:yes
	}
	unit := dr.solution.sheet.sumUnit(both.balanced.Disk / units.Bytes(p.Template().FewestDirs()))
	first := len(table.Rows)
	for column, a := range []*search.Attempt{both.balanced, both.kafka} {
		next := first
		for _, line := range dr.diskSum(a, unit) {
			label := cmp.Or(line.Sign, " ") + " " + line.Label
			row := slices.IndexFunc(table.Rows, func(row []string) bool { return row[0] == label })
			if row < 0 { // a line that only this placement has goes below its previous line
				row = next
				table.Rows = slices.Insert(table.Rows, row, []string{label, "", ""})
			}
			table.Rows[row][column+1] = line.Value
			next = row + 1
		}
	}
	if dirs := p.Template().FewestDirs(); dirs > 1 && p.DiskIsOpen() {
		table.Add("  "+fmt.Sprintf("Per broker, with %d disks", dirs), dr.words.figure(both.balanced), dr.words.figure(both.kafka))
	}
	return table
}

// diskSum returns the lines of an attempt from the average log directory to the size that the fullest needs.
func (dr *drafter) diskSum(a *search.Attempt, unit format.Unit) []Line {
	r, err := sketch(dr.problem, a)
	if err != nil {
		return nil
	}
	sum := &format.Sum{Unit: unit}
	lines := r.sheet.plannedLines(sum, mostTopicLines)
	lines = lines[slices.IndexFunc(lines, func(l Line) bool { return l.Kind == "average" }):]
	_, total := dr.solution.sheet.retained(r.sheet.peaks, mostTopicLines)
	total = dividend(total, unit)
	// Both columns share the label of the average. It can name the number of disks only if that is the same in both.
	switch {
	case dr.problem.DiskIsOpen():
		lines[0].Label = lines[0].Note
	case len(a.Placement.Dirs) > a.Brokers:
		lines[0].Label = fmt.Sprintf("%s ÷ log directories", total)
	default:
		lines[0].Label = fmt.Sprintf("%s ÷ brokers", total)
	}
	lines = append(lines, r.sheet.diskLines(sum, dr.solution.sheet.neededDisk(r.sheet.summed()))...)
	return slices.DeleteFunc(lines, func(l Line) bool { return l.Kind == "peak" || l.roundsToZero() })
}

package solver

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// bothSums returns the sums for both placements side by side.
func (s *solver) bothSums(both *placements) brief.Sum {
	table := sync.OnceValue(func() layout.Table { return s.sideBySide(both) })
	return func(int) brief.Breakdown { return brief.Breakdown{SideBySide: table()} }
}

// sideBySide returns a table with a row for each line of the sum, and a column for each placement.
func (s *solver) sideBySide(both *placements) layout.Table {
	table := layout.Table{Rows: [][]string{{"", "Balanced", kafkaLabel(both.kafka.workload.sizes)}}}
	if s.target == Brokers {
		table.Add("  "+"Brokers", textfmt.Number(both.balanced.brokers), textfmt.Number(both.kafka.brokers)) //text:yes
	}
	unit := s.sumUnit(both.balanced.disk / units.Bytes(s.template.FewestDirs()))
	first := len(table.Rows)
	for column, a := range []*attempt{both.balanced, both.kafka} {
		next := first
		for _, line := range s.diskSum(a, unit) {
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
	if dirs := s.template.FewestDirs(); dirs > 1 && s.target == Disk {
		table.Add("  "+fmt.Sprintf("Per broker, with %d disks", dirs), s.figure(both.balanced), s.figure(both.kafka))
	}
	return table
}

// diskSum returns the lines of an attempt from the average log directory to the size that the fullest needs.
func (s *solver) diskSum(a *attempt, unit format.Unit) []Line {
	r, err := s.sketch(a)
	if err != nil {
		return nil
	}
	sum := &format.Sum{Unit: unit}
	lines := s.plannedLines(r, a, sum, mostTopicLines)
	lines = lines[slices.IndexFunc(lines, func(l Line) bool { return l.Kind == "average" }):]
	_, total := s.retained(r.sum, mostTopicLines)
	total = dividend(total, unit)
	// Both columns share the label of the average. It can name the number of disks only if that is the same in both.
	switch {
	case s.target == Disk:
		lines[0].Label = lines[0].Note
	case len(a.placement.Dirs) > a.brokers:
		lines[0].Label = fmt.Sprintf("%s ÷ log directories", total)
	default:
		lines[0].Label = fmt.Sprintf("%s ÷ brokers", total)
	}
	lines = append(lines, s.diskLines(r, a, sum, s.neededDisk(a, s.summed(r)))...)
	return slices.DeleteFunc(lines, func(l Line) bool { return l.Kind == "peak" || l.roundsToZero() })
}

package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/output/layout"
)

// bothSums returns the sums for both placements side by side.
func (s *solver) bothSums(both *placements) layout.Table {
	table := layout.Table{Rows: [][]string{{"", "Balanced", kafkaLabel(both.kafka.workload.sizes)}}}
	if s.target == Brokers {
		table.Add("  "+"Brokers", textfmt.Number(both.balanced.brokers), textfmt.Number(both.kafka.brokers)) //text:yes
	}
	unit := s.sumUnit(both.balanced.disk / calc.Bytes(s.template.FewestDirs()))
	first := len(table.Rows)
	for column, a := range []*attempt{both.balanced, both.kafka} {
		next := first
		for _, line := range s.diskSum(a, unit) {
			label := cmp.Or(line.Sign, " ") + " " + line.Label
			row := slices.IndexFunc(table.Rows, func(row []string) bool { return row[0] == label })
			if row < 0 {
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
	e := s.evaluate(a)
	r := &Solution{Result: &Result{ClusterBytes: slices.Max(e.Total())}}
	normal, err := worst(e, Normal)
	if err != nil {
		return nil
	}
	r.diskCases = []DiskCase{s.dirCase(a, normal), s.dirCase(a, a.limiting)}
	sum := &format.Sum{Unit: unit}
	lines := s.plannedLines(r, a, sum, 1)
	lines = lines[slices.IndexFunc(lines, func(l Line) bool { return l.Kind == "average" }):]
	total := format.Sum{Unit: s.units.UnitFor(r.sum.received()), Bytes: r.sum.received()}
	switch {
	case s.target == Disk:
		lines[0].Label = lines[0].Note
	case len(e.Dirs) > a.brokers:
		lines[0].Label = fmt.Sprintf("%s ÷ log directories", total)
	default:
		lines[0].Label = fmt.Sprintf("%s ÷ brokers", total)
	}
	lines = append(lines, s.diskLines(r, a, sum, s.neededDisk(a, r.deciding()))...)
	return slices.DeleteFunc(lines, func(l Line) bool { return l.Kind == "peak" || l.roundsToZero() })
}

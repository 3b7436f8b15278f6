package provider

import (
	"fmt"

	"github.com/partsize/partsize/calc/units"
)

// ChartLine is a horizontal line on the chart of one replica: its reservation, or its share of a disk threshold.
type ChartLine struct {
	Bytes  units.Bytes
	Name   string // a word or two
	Label  string // the service's action, as a clause
	Effect Effect // 0: the line is for information only
	Rule   string // ID
}

// ChartLines returns the lines for the request's first topic, ascending within each rule. With several topics, or
// without a disk or storage size, it returns only the reservation.
func ChartLines(r Request) []ChartLine {
	if len(r.Topics) == 0 {
		return nil
	}
	t := &r.Topics[0]
	alone := len(r.Topics) == 1 // with other topics on the disk, a limit cannot be divided among this topic's replicas alone
	var all []ChartLine
	s, plan := r.service(), r.Plan()
	for i := range s.Rules {
		rule := &s.Rules[i]
		if !rule.holdsFor(plan.ID) {
			continue
		}
		switch {
		case rule.Reservation != nil && rule.Reservation.Retention:
			// Only a reservation of the whole retention size is meant to cover the replica's peak. One for the active segments gets no line.
			a := r.account(rule)
			if each := a.Topics[0].Each; each < units.Bytes(noMost) { // an unlimited reservation has no line
				all = append(all, ChartLine{each, "reserved", "storage that the service reserves for this partition", 0, rule.ID}) //text:yes
			}
			if a.Known && alone { // Known: the storage size is specified
				all = append(all, ChartLine{a.Limit / units.Bytes(t.partitions()), fmt.Sprintf("%d\u00a0%%", rule.Reservation.Percent),
					fmt.Sprintf("this partition's share of the %d %% reservation limit", rule.Reservation.Percent), rule.Effect, rule.ID})
			}
		case rule.Ladder != nil && alone: // the thresholds of disk usage
			disk, known := r.option("disk")
			if !known {
				continue // a threshold has no value in bytes without a disk size
			}
			// The chart shows one replica, so each threshold is divided among the replicas on the disk. The space that the service
			// uses itself (Overhead) is not available to them, and can exceed the threshold of a small disk.
			replicas := r.onDisk(rule.Ladder, t)
			for _, g := range r.resolved(rule.Ladder).Rungs {
				level := max(g.level(units.Bytes(disk))-r.Limits().Overhead, 0)
				all = append(all, ChartLine{level / units.Bytes(replicas), r.where(&g), g.Action, g.Effect, rule.ID})
			}
		}
	}
	return all
}

// where returns a short label for a threshold.
func (r *Request) where(g *Rung) string {
	if g.Free > 0 {
		return r.size(g.Free) + " free"
	}
	return fmt.Sprintf("%d\u00a0%%", g.Percent)
}

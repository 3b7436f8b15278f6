package traffic

import "github.com/partsize/partsize/calc/internal/base/intmath"

// This file tells a batch that has ended from a flood, where no earlier day shows a similar one.

// hasSubsided reports whether the youngest cell has received its amount before the last minutes, by both the dates and the second
// size of a listing.
func (p *past) hasSubsided() bool {
	youngest := p.cells[0]
	if !p.Remeasured || youngest.to < subsidesWithin || max(p.Live, p.Unconfirmed, p.Recent) > 0 {
		return false
	}
	return down.beyond(share(p.Since(subsidedFor), youngest.to, subsidedFor), youngest.amount, batchPeak)
}

// wasBatch reports whether a rise that would pass for the new level is a single batch, which may lie in two cells.
func (p *past) wasBatch(s shift) bool {
	return s.isClear && len(p.cells.between(0, s.to)) <= 2 && p.hasSubsided()
}

// quarters returns the lowest and the highest level of any quarter of a short past.
func (all cells) quarters() (lowest, highest int64) {
	lowest = all.joined().level()
	highest = lowest
	for i := shortCells / 4; i <= len(all); i++ {
		level := all[i-shortCells/4 : i].joined().level()
		lowest, highest = min(lowest, level), max(highest, level)
	}
	return lowest, highest
}

// endedBatches returns the runs of cells that are far above the usual level, the youngest first. It is nil if the traffic is still high,
// or if the runs last too long for batches.
func (p *past) endedBatches() (batches []cell) {
	usual := intmath.Median(p.cells.levels())
	isHigh := func(level int64) bool { return up.beyond(level, usual, batchPeak) }
	if usual == 0 || isHigh(max(p.Live, p.Unconfirmed, p.Recent)) || isHigh(p.cells[0].level()) && !p.hasSubsided() {
		return nil
	}
	high := 0
	for first, i := 0, 0; i < len(p.cells); i++ {
		if !isHigh(p.cells[i].level()) {
			first = i + 1
		} else if high++; i+1 == len(p.cells) || !isHigh(p.cells[i+1].level()) {
			batches = append(batches, p.cells[first:i+1].joined())
		}
	}
	if high > shortCells/3 {
		return nil
	}
	return batches
}

// spread returns the mean level and that of the busiest quarter, if some batches recur. Several recur as often as the past shows. A
// single one recurs daily, unless retention may have deleted a later predecessor.
func (p *past) spread(batches []cell) (mean, highest int64) {
	usual, all := intmath.Median(p.cells.levels()), p.cells.joined().amount
	for _, batch := range batches {
		p.setLevel(batch.from, batch.to, usual)
	}
	period := p.Span
	if len(batches) == 1 {
		period = min(max(p.Span, p.Kept), day)
	}
	rest := p.cells.joined()
	added := share(all-rest.amount, day, period)
	_, highest = p.cells.quarters()
	return rest.level() + added, highest + added
}

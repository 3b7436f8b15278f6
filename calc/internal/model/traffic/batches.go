package traffic

import "github.com/partsize/partsize/calc/internal/base/intmath"

// This file tells a batch that has ended from a flood, where no earlier day shows a similar one.

// latest returns the cell of the present, as it was before a rise was taken out of the past.
func (p *past) latest() cell {
	c := p.cells[0]
	c.amount = p.Since(c.to)
	return c
}

// hasSubsided reports whether the last minutes are far below a level, by both the dates and the second size of a listing.
func (p *past) hasSubsided(level int64) bool {
	c := p.cells[0]
	if !p.Remeasured || c.to < subsidesWithin || max(p.Live, p.Unconfirmed, p.Recent) > 0 {
		return false
	}
	c.amount = share(p.Since(subsidedFor), c.to, subsidedFor)
	return down.beyond(c.level(), level, batchPeak)
}

// wasBatch reports whether a rise that would pass for the new level is a single batch, which may lie in two cells. The segments at
// its ends spread a little of it over further ones.
func (p *past) wasBatch(s shift) bool {
	if !s.isClear || !p.hasHours() || !p.hasSubsided(max(p.latest().level(), s.level)) {
		return false
	}
	excess := func(c cell) int64 { return c.amount - share(s.before, c.weight, wholeDay) }
	run := p.cells.between(0, s.to)
	for i := range run {
		if excess(run[i:min(i+2, len(run))].joined()) >= times(excess(s.cell), nearlyAll) {
			return true
		}
	}
	return false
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
	latest := p.latest().level()
	if usual == 0 || isHigh(max(p.Live, p.Unconfirmed, p.Recent)) || isHigh(latest) && !p.hasSubsided(latest) {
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

// boundOf returns the highest level if some batches in a short past are the beginning of more.
func (p *past) boundOf(batches []cell) int64 {
	if only := batches[0]; len(batches) == 1 && only.from >= max(Present, only.to-only.from) { // a flood does not pause that long
		return p.cells.joined().level()
	}
	_, highest := p.cells.quarters()
	return highest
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

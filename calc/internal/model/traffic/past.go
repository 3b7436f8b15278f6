package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// slotAges are the ages at which the cells of the last day begin and end. The present hour has a cell of its own.
var slotAges = [...]units.Millis{0, hour, slot, 2 * slot, 3 * slot, 4 * slot, 5 * slot, 6 * slot, 7 * slot, day}

const cellsPerDay, wholeDay = len(slotAges) - 1, 1_000_000_000

// cell is the amount between two ages.
type cell struct {
	from, to units.Millis
	amount   int64
	weight   int64 // its usual share of a day, in billionths
}

// level returns the amount of a day on which every cell is as far from its usual share as this one. Levels have no daily cycle.
func (c cell) level() int64 { return share(c.amount, wholeDay, c.weight) }

func (c cell) rate() int64 { return share(c.amount, day, c.to-c.from) }

// cells are consecutive, the youngest first.
type cells []cell

func (all cells) joined() (c cell) {
	for _, part := range all {
		c = cell{all[0].from, part.to, min(c.amount+part.amount, maxAmount), c.weight + part.weight}
	}
	return c
}

func (all cells) levels() (levels []int64) {
	for _, c := range all {
		levels = append(levels, c.level())
	}
	return levels
}

func (all cells) rates() (rates []int64) {
	for _, c := range all {
		rates = append(rates, c.rate())
	}
	return rates
}

// between returns the cells that begin between two ages.
func (all cells) between(from, to units.Millis) cells {
	for len(all) > 0 && all[0].from < from {
		all = all[1:]
	}
	for len(all) > 0 && all[len(all)-1].from >= to {
		all = all[:len(all)-1]
	}
	return all
}

// byDay divides cells into days.
func (all cells) byDay() (days []cells) {
	for len(all) > 0 {
		first := all.between(0, all[0].from+day)
		days, all = append(days, first), all[len(first):]
	}
	return days
}

// noise returns the usual relative difference between neighbours, so that a step does not count as noise.
func (all cells) noise() int64 {
	var steps []int64
	for i := 1; i < len(all); i++ {
		if a, b := all[i-1].level(), all[i].level(); a+b > 0 {
			steps = append(steps, ratio(2*distance(a, b), a+b))
		}
	}
	return intmath.Median(steps)
}

// past is a history in cells.
type past struct {
	History
	cells   cells
	batches bool         // they can be late, so only whole days are comparable
	offset  units.Millis // the age at which the cells begin, so that no day ends within a batch
	noise   int64        // of the comparable cells
}

func newPast(h History) *past {
	p := &past{History: h}
	if p.divide(); !p.batches || p.Span < 2*day {
		return p
	}
	isQuiet := func(c cell) bool { return c.weight < times(share(wholeDay, c.to-c.from, day), batchShare) }
	today, days := p.cells[:cellsPerDay], p.days()
	quiet := slices.IndexFunc(today[1:], isQuiet)
	// A day has two batches if the running one is early, or the previous one was late.
	largest := slices.Max(days[1:])
	isUsual := func() bool {
		return days[0] < times(largest, overrun) || !h.Listed && IsSurge(h.Live, largest) && h.hasPrecedent()
	}
	if quiet >= 0 && !(isQuiet(today[0]) && isQuiet(today[cellsPerDay-1])) && isUsual() {
		p.offset = today[1+quiet].to
		p.divide()
	}
	return p
}

// divide sets the cells, their weights and their noise.
func (p *past) divide() {
	span := p.Span - p.offset
	p.cells = nil
	add := func(from, to units.Millis) {
		if from < min(to, span) {
			amount := min(max(p.Since(p.offset+min(to, span))-p.Since(p.offset+from), 0), maxAmount)
			p.cells = append(p.cells, cell{from, min(to, span), amount, max(share(wholeDay, to-from, day), 1)})
		}
	}
	for i := units.Millis(0); span < day && i < shortCells; i++ {
		add(span*i/shortCells, span*(i+1)/shortCells)
	}
	for start := units.Millis(0); span >= day && start < longest; start += day {
		for i := 0; start < fineSpan && i < cellsPerDay && start+slotAges[i+1] <= span; i++ {
			add(start+slotAges[i], start+slotAges[i+1])
		}
		if start >= fineSpan {
			add(start, start+day)
		}
	}
	p.weigh()
	p.noise = p.comparable().noise()
}

// weigh gives each slot the median of its shares of the days, and recognizes batches by those shares.
func (p *past) weigh() {
	fine := p.cells.between(0, fineSpan)
	var shares [cellsPerDay][]int64
	for _, today := range fine.byDay() {
		for i, whole := 0, today.joined(); i < len(today) && whole.to-whole.from == day && whole.amount > 0; i++ {
			shares[i] = append(shares[i], share(wholeDay, today[i].amount, whole.amount))
		}
	}
	var weights [cellsPerDay]int64
	for i := 0; i < cellsPerDay && shares[i] != nil; i++ {
		weights[i] = intmath.Median(shares[i])
		even := ratio(weights[i], fine[i].weight)
		p.batches = p.batches || even < batchShare || even > batchPeak && len(shares[i]) >= shapeDays // or it may be a rise
	}
	for i := 0; i < len(fine) && (len(shares[0]) >= shapeDays || p.batches && intmath.Sum(weights[:]) > 0); i++ {
		fine[i].weight = max(share(wholeDay, weights[i%cellsPerDay], intmath.Sum(weights[:])), 1)
	}
}

// withUsualStart returns the comparable cells, of which the n youngest have the median amount of their slots on the earlier days. A rise
// within today distorts all of today's shares, and thereby the weights. Those of the result do not depend on it.
func (p *past) withUsualStart(n int) cells {
	usual := past{cells: slices.Clone(p.comparable())}
	if p.Span < shapeDays*day || n >= cellsPerDay {
		return usual.cells
	}
	for i := range n {
		var amounts []int64
		for j := i + cellsPerDay; j < len(usual.cells); j += cellsPerDay {
			amounts = append(amounts, usual.cells[j].amount)
		}
		usual.cells[i].amount = intmath.Median(amounts)
	}
	usual.weigh()
	return usual.cells
}

// hasHours reports whether the cells within a day can be compared.
func (p *past) hasHours() bool { return !p.batches && p.Step <= coarseStep }

// comparable returns the finest cells that can be compared. The oldest day may lack its beginning.
func (p *past) comparable() (days cells) {
	if p.hasHours() {
		return p.cells.between(0, fineSpan)
	}
	for _, today := range p.cells.between(0, 2*week).byDay() {
		if c := today.joined(); p.batches || c.to-c.from == day {
			days = append(days, cell{c.from, c.to, c.amount, wholeDay})
		}
	}
	return days
}

// days returns the amount of each whole day.
func (p *past) days() (amounts []int64) {
	for _, today := range p.cells.byDay() {
		if c := today.joined(); c.to-c.from == day {
			amounts = append(amounts, c.amount)
		}
	}
	return amounts
}

// isCalm reports whether some cells have little noise, and no peak above both their own day and the others.
func isCalm(some cells, noise int64) bool {
	usual := intmath.Median(some.levels())
	return noise < calmNoise && usual > 0 && !slices.ContainsFunc(some.byDay(), func(today cells) bool {
		return slices.Max(today.levels()) > times(max(intmath.Median(today.levels()), usual), calmPeak)
	})
}

// setLevel replaces the amounts between two ages.
func (p *past) setLevel(from, to units.Millis, level int64) {
	some := p.cells.between(from, to)
	for i := range some {
		some[i].amount = share(level, some[i].weight, wholeDay)
	}
}

// liveLevel returns the level during the scan.
func (p *past) liveLevel() int64 {
	return share(p.Live, share(wholeDay, p.cells[0].to, day), p.cells[0].weight)
}

// cycle returns the relative throughput in each slot of the next period, from the last days. It is nil if it is flat.
func (p *past) cycle(days, period int) []int64 {
	length := units.Millis(period) * day
	amounts := make([]int64, length/slot)
	for _, c := range p.cells.between(0, units.Millis(days)*day) {
		amounts[len(amounts)-1-int((c.from+p.offset)%length/slot)] += c.amount
	}
	average := intmath.Mean(amounts)
	for i := range amounts {
		amounts[i] = ratio(amounts[i], average)
	}
	if slices.Max(amounts)-slices.Min(amounts) < 2*flatCycle {
		return nil
	}
	return amounts
}

package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

const (
	// The last fineDays are divided into slots, and the days before them are whole cells.
	fineDays, mostDays = 8, 35
	slot               = 3 * hour
	// shortCells is the number of cells of a past that is shorter than a day.
	shortCells = 24
)

// slotAges are the ages at which the cells of the last day begin and end. The present hour has a cell of its own.
var slotAges = []units.Millis{0, hour, slot, 2 * slot, 3 * slot, 4 * slot, 5 * slot, 6 * slot, 7 * slot, day}

// cell is the amount between two ages.
type cell struct {
	from, to units.Millis
	amount   int64
	weight   int64 // its usual share of a day, in billionths
}

const wholeDay = 1_000_000_000

// level returns the amount of a day on which every cell is as far from its usual share as this one.
func (c cell) level() int64 { return share(c.amount, wholeDay, c.weight) }

func joined(cells []cell) cell {
	all := cell{from: cells[0].from, to: cells[len(cells)-1].to}
	for _, c := range cells {
		all.amount, all.weight = min(all.amount+c.amount, maxAmount), all.weight+c.weight
	}
	return all
}

func levels(cells []cell) (all []int64) {
	for _, c := range cells {
		all = append(all, c.level())
	}
	return all
}

// past is a history in cells, the youngest first.
type past struct {
	History
	cells []cell
	// batches reports that the traffic comes in batches. They can be late, so only whole days are comparable.
	batches bool
	// offset is the age at which the cells begin, so that no day ends within a batch.
	offset units.Millis
	// noise is the usual distance of a cell of the last days from its level.
	noise int64
}

func newPast(h History) *past {
	p := &past{History: h}
	if p.divide(); !p.batches || p.Span < 2*day {
		return p
	}
	// A batch that runs now, or is due, is left out unless it is already larger than any other.
	slots, days := p.cells[:len(slotAges)-1], p.days()
	quiet := slices.IndexFunc(slots[1:], func(c cell) bool { return c.weight < wholeDay/100 })
	if slots[0].weight+slots[len(slots)-1].weight >= wholeDay/100 && quiet >= 0 && days[0] < times(slices.Max(days[1:]), 1600) {
		p.offset = slots[1+quiet].to / slot * slot
		p.divide()
		p.batches = true
	}
	return p
}

// divide sets the cells.
func (p *past) divide() {
	span := p.Span - p.offset
	add := func(from, to units.Millis) {
		if from < to && to <= span {
			amount := min(max(p.Since(p.offset+to)-p.Since(p.offset+from), 0), maxAmount)
			p.cells = append(p.cells, cell{from, to, amount, max(share(wholeDay, to-from, day), 1)})
		}
	}
	if p.cells = nil; span < day {
		for i := range units.Millis(shortCells) {
			add(span*i/shortCells, span*(i+1)/shortCells)
		}
		p.noise = noiseOf(p.cells)
		return
	}
	for start := units.Millis(0); start < mostDays*day; start += day {
		for i := 1; i < len(slotAges) && start < fineDays*day; i++ {
			add(start+slotAges[i-1], start+slotAges[i])
		}
		if start >= fineDays*day {
			add(start, start+day)
		}
	}
	p.weigh()
	p.noise = noiseOf(between(p.cells, 0, fineDays*day))
}

// weigh gives each slot the median of its shares of the days. One day alone shows no usual share.
func (p *past) weigh() {
	slots := len(slotAges) - 1
	fine := p.cells[:min(len(p.cells), fineDays*slots)]
	shares := make([][]int64, slots)
	for cells := range slices.Chunk(fine, slots) {
		if total := joined(cells).amount; len(cells) == slots && total > 0 {
			for i, c := range cells {
				shares[i] = append(shares[i], share(wholeDay, c.amount, total))
			}
		}
	}
	weights := make([]int64, slots)
	for i, all := range shares {
		weights[i] = median(all)
		even := fine[i].weight
		p.batches = p.batches || len(all) > 0 && (weights[i] > 3*even || weights[i] < even/50)
	}
	if p.batches && len(fine) < 2*slots && fine[0].amount > 0 && !slices.Contains(weights, 0) {
		p.batches = false // one day does not tell a batch from a rise
	}
	for i := range shares {
		if p.batches {
			weights[i] = mean(shares[i])
		} else if len(shares[i]) == 2 { // the older day, because the younger may have a change
			weights[i] = shares[i][1]
		}
	}
	for i := 0; i < len(fine) && len(shares[0]) > 1; i++ {
		fine[i].weight = max(share(wholeDay, weights[i%slots], sum(weights)), 1)
	}
}

// wholeDays returns a cell for each whole day.
func (p *past) wholeDays() (days []cell) {
	first := 0
	for i, c := range p.cells {
		if c.to%day == 0 {
			days, first = append(days, joined(p.cells[first:i+1])), i+1
		}
	}
	return days
}

// days returns the amount of each whole day.
func (p *past) days() []int64 { return levels(p.wholeDays()) }

// hasHours reports whether the cells within a day can be compared.
func (p *past) hasHours() bool { return !p.batches && p.Step <= day/3 && p.noise < 300 }

// comparable returns the finest cells that can be compared.
func (p *past) comparable() []cell {
	if !p.hasHours() {
		return p.wholeDays()
	}
	return between(p.cells, 0, fineDays*day)
}

// between returns the cells that lie between two ages.
func between(cells []cell, from, to units.Millis) []cell {
	return slices.DeleteFunc(slices.Clone(cells), func(c cell) bool { return c.from < from || c.to > to })
}

// overlapping returns the cells that lie at least partly between two ages.
func overlapping(cells []cell, from, to units.Millis) []cell {
	return slices.DeleteFunc(slices.Clone(cells), func(c cell) bool { return c.to <= from || c.from >= to })
}

// mean returns the level of the last week.
func (p *past) mean() int64 { return joined(between(p.cells, 0, 7*day)).level() }

// setLevel replaces the amounts between two ages.
func (p *past) setLevel(from, to units.Millis, level int64) {
	for i := range p.cells {
		if c := &p.cells[i]; c.from >= from && c.to <= to {
			c.amount = share(level, c.weight, wholeDay)
		}
	}
}

// liveLevel returns the level during the scan.
func (p *past) liveLevel() int64 {
	now := p.cells[0]
	return share(p.Live, share(wholeDay, now.to, day), now.weight)
}

// noiseOf compares neighbours, so that a change of the level does not count as noise.
func noiseOf(cells []cell) int64 {
	var steps []int64
	for i := 1; i < len(cells); i++ {
		if a, b := cells[i-1].level(), cells[i].level(); a+b > 0 {
			steps = append(steps, ratio(distance(a, b), a+b)*1414/1000) // both have noise
		}
	}
	return median(steps)
}

// cycle returns the relative throughput in each slot of the next period of some days.
func (p *past) cycle(period int) []int64 {
	length := units.Millis(period) * day
	amounts := make([]int64, length/slot)
	for _, c := range between(p.cells, 0, min(units.Millis(len(p.days())), 7)*day/length*length) {
		amounts[len(amounts)-1-int((c.from+p.offset)%length/slot)] += c.amount
	}
	average := mean(amounts)
	for i := range amounts {
		amounts[i] = ratio(amounts[i], average)
	}
	return amounts
}

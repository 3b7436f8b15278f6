package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file decides whether a surge during the scan stays. Cells are counted back from each scan, so a test of the past alone can pass
// now and fail five minutes later. A flood is therefore weighed against its past by its amount, which grows with every scan. That past is
// described by sums and means, because medians jump from scan to scan.

// flood is a surge during the scan. The zero value is none.
type flood struct {
	age     units.Millis // up to which it fills most of each cell
	added   int64        // to the busiest of the same hours on earlier days
	isUsual bool         // the peaks of its past explain that amount
	level   int64        // the throughput if it stays; otherwise 0
}

// findFlood returns the flood of a history that shows its hours.
func (h History) findFlood() flood {
	if h.Live == 0 || h.isCycle || h.IsSparse() || h.Step > coarseStep || h.Blind > blindAfter {
		return flood{}
	}
	own, earlier, usual := h.splitAtFlood()
	if len(earlier) == 0 {
		return flood{}
	}
	f := flood{age: own[len(own)-1].from}
	without := slices.Concat(own, earlier)
	for i := range without {
		c := &without[i]
		rates := h.usualRates(*c, earlier, usual)
		expected := share(intmath.Mean(rates), c.to-c.from, day)
		c.weight = max(share(wholeDay, expected, usual), 1)
		if i < len(own) {
			f.added += share(min(c.rate(), h.Live)-times(slices.Max(rates), usualPeak), c.to-c.from, day)
			c.amount = expected
		}
	}
	weekly := share(without.excess(usual), max(week, min(h.Span, fineSpan)), min(h.Span, fineSpan))
	f.isUsual = f.added <= times(weekly, floodExcess)+share(usual, leastFlood, day)
	// Without a daily cycle, a batch that runs every few hours passes for the usual throughput.
	if !f.isUsual && (h.Span >= shapeDays*day || !h.hasPrecedent()) {
		f.level = h.floodLevel(f.age, usual) + max(earlier.joined().rate()-usual, 0) // batches come on top
	}
	return f
}

// splitAtFlood returns the cells of a flood, those before it, and their usual throughput. There are none without a surge.
func (h History) splitAtFlood() (own, earlier cells, usual int64) {
	all := h.withRest()
	rates := all.rates()
	lower := slices.IndexFunc(rates, func(rate int64) bool { return down.beyond(rate, h.Live, liveSurge) })
	if lower < 0 {
		return nil, nil, 0
	}
	others := slices.Sorted(slices.Values(rates[lower:]))
	usual = others[len(others)*2/3] // that of the working hours, which are no burst
	if !up.beyond(h.Live, usual, liveSurge) {
		return nil, nil, 0
	}
	// A flood in bursts is far below the rate during the scan.
	start := slices.IndexFunc(rates, func(rate int64) bool {
		return !up.beyond(rate, usual, burstLevel) || down.beyond(rate, min(rates[0], h.Live), liveSurge)
	})
	return all[:start+1], all[start+1:], usual
}

// withRest returns the slots of a history, and the oldest records, which fill none.
func (h History) withRest() cells {
	p := past{History: h}
	p.divide()
	all := p.cells.between(0, fineSpan)
	if rest := (period{all.joined().to, min(h.Span, fineSpan)}); rest.length() > 0 {
		all = append(all, cell{from: rest.from, to: rest.to, amount: h.amountOf(rest)})
	}
	return all
}

// usualRates returns the rates of the earlier cells at the same time of day as a cell, without their bursts. If they are too few to show
// a daily cycle, it returns the usual throughput.
func (h History) usualRates(c cell, earlier cells, usual int64) (rates []int64) {
	for _, other := range earlier {
		if other.from%day == c.from%day {
			rates = append(rates, min(other.rate(), times(usual, burstLevel)))
		}
	}
	if h.Span < shapeDays*day || rates == nil {
		return []int64{usual}
	}
	return rates
}

// excess returns the amount of all peaks above the daily cycle. A busy day, such as a Friday before a quiet weekend, is no peak.
func (all cells) excess(usual int64) (sum int64) {
	for _, today := range all.byDay() {
		level := usual
		if len(today) > cellsPerDay/2 { // a burst could fill fewer
			withoutBursts := cell{weight: today.joined().weight}
			for _, c := range today {
				withoutBursts.amount += min(c.amount, share(times(usual, burstLevel), c.weight, wholeDay))
			}
			level = max(level, withoutBursts.level())
		}
		for _, c := range today {
			sum += max(c.amount-share(times(level, usualPeak), c.weight, wholeDay), 0)
		}
	}
	return sum
}

// floodLevel returns the throughput of a flood of some age. At first, that is the rate during the scan. Later it is the mean, without the
// daily peak that the same hours had before.
func (h History) floodLevel(age units.Millis, usual int64) int64 {
	if age <= slot {
		return h.Live
	}
	latest, earlier, peak := min(age, day), (age/day+1)*day, int64(1000)
	if earlier+latest <= h.Span {
		peak = ratio(share(h.amountOf(period{earlier, earlier + latest}), day, latest), usual)
	}
	return share(min(share(h.Since(latest), day, latest), h.Live), 1000, min(max(peak, 1000), burstLevel))
}

// withFlood returns the forecast in which a flood stays. In its first hours, it is open whether it follows the daily cycle, so the higher
// reading counts.
func (f Forecast) withFlood(fl flood) Forecast {
	if f.Shape == nil || fl.level == 0 || f.Change.Kind == Rose && fl.age > slot {
		return f
	}
	for _, side := range []Side{High, Lasting, Worst} {
		if c := &f.Shape.projections[side]; c.level < fl.level {
			c.level, c.extra, c.extraFor, c.isFlat = fl.level, 0, 0, true
		}
	}
	return f.withRates()
}

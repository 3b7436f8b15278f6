package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file decides whether a surge during the scan stays. Cells are counted back from each scan, so a test of the past alone can pass
// now and fail five minutes later. A flood is therefore weighed against its past by its amount, which grows with every scan.

// flood is a surge during the scan. The zero value is none.
type flood struct {
	isFound bool
	age     units.Millis // up to which it fills most of each cell
	burst   int64        // the largest one before it
	isClear bool         // it has added more than that burst and the noise of its past explain
	level   int64        // the throughput if it stays; 0 until it has also added more than any earlier peak
}

// findFlood returns the flood of a history that shows its hours.
func (h History) findFlood() flood {
	if h.Live == 0 || h.isCycle || h.IsSparse() || h.Step > coarseStep || h.Blind > blindAfter {
		return flood{}
	}
	own, earlier, usual := h.splitAtFlood()
	high := times(usual, burstLevel)
	// Retention may be deleting yesterday's run of the same batch, whose size is then unknown.
	keepsOneDay := h.Span >= nearlyDay && max(h.Span, h.Kept) < 2*day
	if len(earlier) == 0 || keepsOneDay && earlier.between(h.Span-2*slot, h.Span).largestBurst(high) > 0 {
		return flood{}
	}
	var added int64
	before := max(usual, intmath.Median(earlier[:min(3, len(earlier))].rates())) // an older rise is no part of it
	for _, c := range own {
		added += share(min(c.rate(), h.Live)-before, c.to-c.from, day)
	}
	restless := ratio(h.noiseFrom(earlier[0].from, high)-calmNoise, dayOfNoise-calmNoise)
	f := flood{isFound: true, age: own[len(own)-1].from, burst: earlier.largestBurst(high)}
	// The youngest cell counts as a whole, so that a flood also gains from its first minutes at night.
	f.isClear = added+min(own[0].amount, share(before, own[0].to, day)) >= times(f.burst, leastChange)+times(usual, power(restless, noisePower))
	if f.isClear && added > max(times(earlier.largestBurst(usual), leastChange), share(before, leastFlood, day)) {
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
	others := slices.Clone(rates[lower:])
	slices.Sort(others)
	usual = others[len(others)*2/3] // that of the working hours, which are no burst
	// A flood in bursts is far below the rate during the scan.
	start := slices.IndexFunc(rates, func(rate int64) bool {
		return !up.beyond(rate, usual, burstLevel) || down.beyond(rate, min(rates[0], h.Live), liveSurge)
	})
	if !up.beyond(h.Live, usual, liveSurge) {
		return nil, nil, 0
	}
	return all[:start+1], all[start+1:], usual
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

// largestBurst returns the most that consecutive cells have above a rate.
func (all cells) largestBurst(rate int64) (largest int64) {
	var burst int64
	for _, c := range all {
		burst = min(max(burst+c.amount-share(rate, c.to-c.from, day), 0), maxAmount)
		largest = max(largest, burst)
	}
	return largest
}

// noiseFrom returns the mean step between the slots from an age on, apart from those above a rate. Each step is compared with that of the
// day before, if there are enough days. The median of [cells.noise] and the weights of the cells vary too much from scan to scan.
func (h History) noiseFrom(age units.Millis, high int64) int64 {
	length := min(slot, h.Span/8)
	amountsAt := func(from units.Millis) (younger, older int64, isUsual bool) {
		younger, older = h.amountOf(period{from, from + length}), h.amountOf(period{from + length, from + 2*length})
		return younger, older, from+2*length <= h.Span && min(younger, older) > 0 && max(younger, older) <= share(high, length, day)
	}
	var steps []int64
	for from := (age + length - 1) / length * length; from+2*length <= min(h.Span, fineSpan); from += length {
		younger, older, isUsual := amountsAt(from)
		if isUsual && h.Span < shapeDays*day {
			steps = append(steps, min(step(younger, older), largestStep))
		} else if isUsual && from+day+2*length <= min(h.Span, fineSpan) {
			if a, b, wasUsual := amountsAt(from + day); wasUsual {
				steps = append(steps, min(times(step(younger, share(older, a, b)), ofOneDay), largestStep))
			}
		}
	}
	return intmath.Mean(steps)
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

// Package traffic forecasts the throughput of a topic from its past: its cycle, its present level and its trend.
//
// It divides the past into cells, and compares each with the same hour of other days (past.go). It looks for a lasting
// change and for a single burst (change.go), and removes both from the past. What remains gives the period, the trend and
// the noise (pattern.go). The forecast departs from the mean of the last week only on clear evidence, and its range
// follows the noise.
//
// Amounts have any unit, and rates are amounts per day. Ratios are in thousandths.
package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

const day, hour = units.Day, units.Hour

// History is what a topic has received until now.
type History struct {
	Now  units.Millis // since 1970
	Span units.Millis
	// Since returns the amount that is younger than an age.
	Since func(age units.Millis) int64
	// Step is the usual time between two known amounts of the last days. Since interpolates between them.
	Step units.Millis
	// Blind is the age of the youngest known amount. Only Live shows what has happened since.
	Blind units.Millis
	// Live is the rate during the seconds of the scan. It is 0 if they saw too few records.
	Live int64
}

// Forecast is the throughput from now on. The rates are averages over a cycle, at the present level.
type Forecast struct {
	Low, Mean, High int64
	Shape           *Shape // nil if the throughput is constant
	Change          Change
	Margin          int64 // the part of the range that is due to noise, on each side
}

// Change is a recent departure from the usual throughput. The zero value is none.
type Change struct {
	Kind  Kind
	For   units.Millis // how long it has lasted, or did last
	Ratio int64        // to the usual throughput; 0 if that was none
	Live  int64        // the ratio during the scan, if that is much higher; otherwise 0
}

// Kind is the kind of a [Change].
type Kind int

// The kinds of changes.
const (
	Rose    Kind = iota + 1
	Fell         // for long enough to count as the new level
	Dipped       // not yet for long enough
	Stopped      // like Fell, to nothing
	Burst        // it has ended, and is not expected again
)

// The range is a margin around the mean.
const (
	leastMargin  = 10
	youngMargin  = 60 // the most that the noise of the hours adds, if the log is too young to show a week
	widestMargin = 300
	// Up to steadyNoise, days differ only by chance. Beyond it the level wanders, so the next weeks differ as the days do.
	steadyNoise = 25
)

// margin returns the margin for the noise of the days. That of batches is chance at any size.
func (p *past) margin(noise int64) int64 {
	margin := leastMargin + noise
	if !p.batches {
		margin += 11 * max(noise-steadyNoise, 0) / 2
	}
	return min(margin, widestMargin)
}

// Of returns the forecast for a history.
func Of(h History) Forecast {
	if h.IsSparse() {
		return h.sparseForecast()
	}
	p := newPast(h)
	usual := p.mean()
	s, shifted := p.findShift()
	if !shifted && usual == 0 && rarePeriod(p.days()) == 0 {
		return Forecast{Change: Change{Kind: Stopped, For: h.silence()}}
	} else if !shifted {
		return p.forecast(p.removeOutliers()).withSurge(p).covering(usual)
	}
	change := Change{Kind: Rose, For: s.lasted, Ratio: ratio(s.level, s.before)}
	switch {
	case s.level < s.before && !p.confirms(s):
		change.Kind = Dipped
		p.setLevel(0, s.age, s.before)
		f := p.forecast(change)
		f.Low = min(f.Low, share(f.Low, s.level, s.before))
		return f
	case s.level == 0:
		return Forecast{Change: Change{Kind: Stopped, For: h.silence()}}
	case s.level < s.before:
		change.Kind = Fell
	}
	p.rebase(s)
	f := p.forecast(change)
	if s.age < day { // few cells show the new level
		doubt := min(p.noise*3/2, widestMargin)
		f.Low, f.High = min(f.Low, times(f.Mean, 1000-doubt)), max(f.High, times(f.Mean, 1000+doubt), share(f.Mean, s.most, s.level))
	}
	if s.most > 2*s.level { // such a surge does not follow the daily cycle
		f.Shape, f.High, f.Change.Live = nil, max(f.High, p.Live), ratio(s.most, s.before)
	}
	if s.lasted <= slot { // it may yet turn out to be a burst
		f.Low = min(f.Low, usual)
	}
	return f.covering(usual)
}

// covering widens the range of traffic whose level wanders, so that it also holds if the last week repeats as it was.
func (f Forecast) covering(usual int64) Forecast {
	if f.Margin > widestMargin/2 {
		f.Low, f.High = min(f.Low, times(usual, 1000-f.Margin/2)), max(f.High, min(times(usual, 1000+f.Margin/2), 2*f.Mean))
	}
	return f
}

// IsSparse reports whether the history has too few points to show a pattern.
func (h History) IsSparse() bool { return h.Step > min(h.Span/4, 2*day) }

// sparseForecast continues the mean of the last week. The last day counts if a weekend cannot explain its level.
func (h History) sparseForecast() Forecast {
	span := min(h.Span, 7*day)
	f := OfMean(share(h.Since(span), day, span), h.Live, span)
	if last := h.Since(day); span > day && last > times(f.Mean, 1500) {
		f.High = max(f.High, last)
	}
	return f
}

// OfMean returns the forecast for a rate that was measured over a span, and has no history. live is as in [History]. It
// counts if the span shows no whole day, or if a daily peak cannot explain it.
func OfMean(mean, live int64, span units.Millis) Forecast {
	if span < day || live/3 > mean {
		return Forecast{Low: mean, Mean: mean, High: max(mean, live)}
	}
	return Forecast{Low: mean, Mean: mean, High: mean}
}

// forecast continues a past without changes.
func (p *past) forecast(change Change) Forecast {
	days := p.days()
	if len(days) == 0 {
		return p.shortForecast(change)
	}
	pattern := patternOf(days, p.dayNoise())
	margin := p.margin(pattern.noise)
	if len(days) < 7 {
		margin = max(margin, leastMargin+min(p.noise*3/2, youngMargin))
	}
	f := Forecast{Change: change, Margin: margin, Shape: &Shape{cycle: p.cycle(pattern.period), lead: min(margin, 2*pattern.noise), batches: p.batches}}
	for side, rate := range []*int64{Low: &f.Low, Mean: &f.Mean, High: &f.High} {
		slope := pattern.slope[side]
		now := max(pattern.level+slope*int64(pattern.window)/2, pattern.level/4)
		*rate, f.Shape.growth[side] = times(now, 1000+int64(side-1)*margin), signedShare(million, slope, now)
	}
	if p.batches && len(days) < 7 { // the rest of a day can have one of few batches
		f.High = max(f.High, p.mean())
	}
	f.Low, f.High = min(f.Low, f.Mean), max(f.High, f.Mean)
	if f.Shape.isFlat() {
		f.Shape = nil
	}
	return f
}

// dayNoise returns the noise of a day that follows from that of its cells.
func (p *past) dayNoise() int64 {
	if !p.hasHours() {
		return 20
	}
	return p.noise / 2
}

// shortForecast is for a past that is shorter than a day. Its range is that of the quarters.
func (p *past) shortForecast(change Change) Forecast {
	f := Forecast{Mean: p.mean(), Change: change}
	f.Low, f.High = f.Mean, f.Mean
	for i := range len(p.cells) - shortCells/4 + 1 {
		level := joined(p.cells[i : i+shortCells/4]).level()
		f.Low, f.High = min(f.Low, level), max(f.High, level)
	}
	return f
}

// withSurge raises the upper end to a rate that only the seconds of the scan show. Seconds vary more than hours, so
// they count only if the look-ups cannot show the last hour, and if they are far above all of the past.
func (f Forecast) withSurge(p *past) Forecast {
	if p.Blind <= 3*hour/2 && p.Span >= day || p.batches {
		return f
	}
	live, most := p.liveLevel(), int64(0)
	for _, c := range p.cells {
		if c.from >= p.Blind {
			most = max(most, c.level())
		}
	}
	if live > times(most, 2500) || live > times(most, 1500) && p.cells[0].level() > most {
		f.High = max(f.High, live)
	}
	return f
}

// silence returns for how long nothing has been written.
func (h History) silence() units.Millis {
	low, high := units.Millis(0), h.Span
	for high-low > units.Second {
		if middle := low + (high-low)/2; h.Since(middle) > 0 {
			high = middle
		} else {
			low = middle
		}
	}
	return high
}

const million = 1_000_000

// share returns n × num ÷ den, or 0 if any of them is not positive.
func share[T ~int64](n int64, num, den T) int64 {
	if n <= 0 || num <= 0 || den <= 0 {
		return 0
	}
	return min(intmath.MulDiv(n, int64(num), int64(den)), maxAmount)
}

// maxAmount leaves room to add up any past.
const maxAmount = 1 << 54

func signedShare(n, num, den int64) int64 { return share(n, num, den) - share(n, -num, den) }

func times(n, thousandths int64) int64 { return share(n, thousandths, 1000) }

func ratio(a, b int64) int64 { return share(1000, a, b) }

func distance(a, b int64) int64 { return max(a-b, b-a) }

func sum(values []int64) (total int64) {
	for _, v := range values {
		total += v
	}
	return total
}

func mean(values []int64) int64 { return sum(values) / int64(max(len(values), 1)) }

func median(values []int64) int64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

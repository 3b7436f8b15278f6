package core

import (
	"math"
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// workload is the traffic of a scenario: first the backlog, and then what the producers write. It is immutable. A [source]
// turns it into runs of appends, with the scenario's steps in between.
//
// Traffic is counted in units, which are fractions of a byte, or of a record if the rates count records. They are small
// enough to make every rate a whole number of units per millisecond: at 1 B/s, a byte has 1000 units.
//
// The first append call is made at once, and each further one as soon as the traffic has caught up with the calls before it.
// So the calls are at most one call ahead of the traffic, and nothing is lost where the rate changes. A run of calls begins at a
// whole millisecond, so a call may be up to two milliseconds early.
type workload struct {
	until       units.Millis // the last millisecond with traffic
	start, stop units.Millis // the producers write in start ≤ t < stop

	rate    units.Rate // before weights
	daily   []int64    // hundredths of a percent for equal parts of the day
	weekly  []int64    // hundredths of a percent for each day of a week
	growth  int64      // hundredths of a percent every 30 days
	series  []ratePoint
	cycle   seriesCycle
	burst   units.Rate   // added to the rate during a burst
	every   units.Millis // time from one burst to the next; Never: one burst
	lasts   units.Millis // length of a burst
	first   units.Millis // start of the first burst
	records bool         // rates count records
	unit    uint64       // units in a byte or record

	load usage.TimedLoad // outside it, only a share of all those rates is written

	// peakTime, if it is not 0, is the length of the first of two parts of the day.
	peakTime units.Millis

	batching   batching
	stamp      sim.Timestamp
	follower   bool
	perCall    int64 // batches in a call
	idempotent bool

	backlog backlog
	history history

	runCache *runCache // nil if the runs are not cached
}

// backlog is what is appended before the producers begin.
type backlog struct {
	calls    int64 // append calls; 0 without a backlog
	num, den int64 // milliseconds between calls
	batch
	age units.Millis // of its first record at time 0
	end units.Millis // when the producers may begin
	// stored reports that the records are in the log already. A leader has validated and stamped them in the past.
	stored bool
}

// storedRate is the backlog.rate, in bytes per second, of records that are in the log already. No producer is that fast.
const storedRate = 1 << 40

// instant reports whether the backlog stands for data that exists at the start, because it is written in a few seconds.
func (b *backlog) instant() bool { return b.end <= 5*units.Second }

// Limits of the arithmetic: amounts of a call and of a millisecond stay below 2^62 units.
const maxUnits = 1 << 62

// growthOne is the factor 1 of growth.
const growthOne = 1 << 30

// wholeWeight is 100 % in the unit of the daily and weekly weights: hundredths of a percent.
const wholeWeight = 10_000

// month is the time in which the traffic grows once.
const month = 30 * units.Day

// setUnit chooses the number of units in a byte or record. It is the least common multiple of the rates' denominators, which
// makes every rate exact. If that is too large, it is the most that the arithmetic allows.
func (w *workload) setUnit() {
	peak := w.peak()
	amount, per := peak.Ratio()
	// The largest factor by which the daily and weekly weights multiply the unit in [source.curve].
	weights := intmath.MulDivUp(maxOf(w.daily), 1, wholeWeight) * intmath.MulDivUp(maxOf(w.weekly), 1, wholeWeight)
	// Neither a call, nor a millisecond at the peak, nor a weighted unit may exceed maxUnits.
	limit := uint64(maxUnits) / uint64(max(w.callAmount(w.batching.at(peak)), intmath.MulDivUp(amount, 1, int64(per)), weights, 1))
	exact := uint64(1) // 0 once it has overflowed
	// widen makes exact a multiple of one more denominator.
	widen := func(by int64) {
		if hi, lo := bits.Mul64(exact, uint64(by)/intmath.GCDUint(exact, uint64(by))); hi == 0 && exact > 0 {
			exact = lo
		} else {
			exact = 0
		}
	}
	if len(w.series) > 0 { // a series replaces the rate and its weights
		for _, p := range w.series {
			widen(int64(p.rate.Per()))
		}
	} else {
		// The weights add denominators of their own: 50 % needs a factor of 2.
		divisor := uint64(w.divisor(w.daily) * w.divisor(w.weekly))
		if hi, lo := bits.Mul64(divisor, uint64(w.rate.Per())); hi == 0 {
			exact = lo
		} else {
			exact = 0
		}
	}
	widen(int64(w.burst.Per()))
	switch {
	case exact == 0 || exact > limit:
		w.unit = limit // no exact unit fits, so rates are rounded down in the finest one
	case w.rounds():
		w.unit = limit / exact * exact // use the finest unit that is still exact for the other rates
	default:
		w.unit = exact
	}
}

// rounds reports whether some rates are no whole number of units: those that have grown, and those outside a load.
func (w *workload) rounds() bool { return w.growth != 0 || w.load.Num > 0 }

// divisor returns the smallest number that every weight turns into a whole number: 4 for the weights 25 % and 50 %.
func (w *workload) divisor(weights []int64) int64 {
	g := int64(wholeWeight)
	for _, x := range weights {
		g = intmath.GCD(g, x)
	}
	return wholeWeight / g
}

// callAmount returns the size of a call with batches like b, in the unit of the rates: bytes or records.
func (w *workload) callAmount(b batch) int64 {
	if w.records {
		return b.records * w.perCall
	}
	return int64(b.bytes) * w.perCall
}

// scale multiplies the producers' rates by a factor.
func (w *workload) scale(by fraction) {
	num, den := by.num, by.den
	if num == den {
		return
	}
	w.rate, w.burst = w.rate.Scaled(num, den), w.burst.Scaled(num, den)
	w.history.bytes = units.Bytes(intmath.MulDiv(int64(w.history.bytes), num, den))
	w.cycle.average = w.cycle.average.Scaled(num, den)
	w.series = slices.Clone(w.series)
	for i := range w.series {
		w.series[i].rate = w.series[i].rate.Scaled(num, den)
	}
}

// withoutLoad returns a copy with the traffic outside the load.
func (w *workload) withoutLoad() *workload {
	today := *w
	today.scale(fraction{w.load.Num, w.load.Den})
	today.load, today.history = usage.TimedLoad{}, w.history
	return &today
}

// peak is a rate that the producers never exceed.
func (w *workload) peak() units.Rate {
	base := w.rate
	if len(w.series) > 0 {
		base = units.Rate{}
		for _, p := range w.series {
			if p.rate.Above(base) {
				base = p.rate
			}
		}
	} else {
		weight := intmath.MulDivUp(maxOf(w.daily)*maxOf(w.weekly), 1, wholeWeight) // hundredths of a percent
		base = base.Scaled(weight, wholeWeight)
		if w.growth > 0 { // a growing rate is highest at the end, and a shrinking one at the start
			lastMonth := w.grown(w.until / month * month)
			base = base.Scaled(usage.Growth(w.growth).InStep(lastMonth, w.until), growthOne)
		}
	}
	return base.Plus(w.burst)
}

// mean is the rate of the producers while they write, without growth and bursts.
func (w *workload) mean() units.Rate {
	sum := func(weights []int64) (s int64) {
		for _, x := range weights {
			s += x
		}
		return s
	}
	r := w.rate.Scaled(sum(w.daily), wholeWeight*int64(max(len(w.daily), 1)))
	if w.peakTime > 0 {
		// The two parts of the day differ in length: 300 % for 6 h and 100 % for 18 h average 150 %.
		r = w.rate.Scaled(w.daily[1]+intmath.MulDivUp(w.daily[0]-w.daily[1], int64(w.peakTime), int64(units.Day)), wholeWeight)
	}
	return r.Scaled(sum(w.weekly), wholeWeight*int64(max(len(w.weekly), 1)))
}

// burstAverage returns the throughput that recurring bursts add: 10 MB/s for 6 min of every hour is 1 MB/s.
func (w *workload) burstAverage() units.Rate {
	if w.every == units.Never {
		return units.Rate{}
	}
	return w.burst.Scaled(int64(min(w.lasts, w.every)), int64(w.every))
}

func maxOf(weights []int64) int64 {
	most := int64(0)
	for _, x := range weights {
		most = max(most, x)
	}
	return most
}

// grown is the factor of growth at a time, in growthOne.
func (w *workload) grown(t units.Millis) int64 {
	return usage.Growth(w.growth).After(growthOne, t)
}

// units is a rate in units a millisecond, rounded down.
func (w *workload) units(r units.Rate) uint64 {
	if r.Zero() {
		return 0
	}
	return uint64(intmath.MulDiv(int64(w.unit), r.Amount(), int64(r.Per())))
}

// source goes through a workload and the steps of a scenario. It is a [StepSource].
type source struct {
	w       *workload
	later   *workload    // follows w, if that is only the time before its load; see [workload.beforeLoad]
	steps   []sim.Step   // the scenario's remaining steps
	pos     units.Millis // all traffic before this time has been returned
	due     uint64       // units of traffic until the next call
	piled   int64        // calls of the backlog that have been returned
	stamped units.Millis // timestamp of the last of them, if the backlog has an age
	turn    int64        // the producer of the next batch
	month   units.Millis // the month, counted from 0, for which grown is known; −1: none
	grown   int64        // factor of growth at its start
	rest    sim.Step     // second part of a run, when held is set
	held    bool
	next    ratePart // the part that has ended the last span

	past               []backlogPart // see [workload.pastParts]
	storedAtAppendTime bool          // the stored records have the leader's timestamps, and not those of the producers
}

// ratePart is a result of [source.rateAt].
type ratePart struct {
	rate        uint64
	from, until units.Millis
}

// newSource is a source of the traffic and of steps in order of time.
func (w *workload) newSource(steps []sim.Step) *source {
	s := &source{w: w, steps: steps, month: -1, past: w.pastParts()}
	if before := w.beforeLoad(); before != nil {
		s.w, s.later = before, w
	}
	return s
}

// Clone is a source of the steps that are left.
func (s *source) Clone() sim.StepSource {
	c := *s
	return &c
}

// Next returns the next run of appends or the next step of the scenario, whichever is earlier. At the same time, the step
// is first.
func (s *source) Next() (sim.Step, bool) {
	if s.held {
		// The previous run was split by [source.turned].
		s.held = false
		return s.rest, true
	}
	for {
		if s.later != nil && s.pos > s.w.until {
			s.startLoad()
		}
		w := s.w
		until := w.until + 1 // a run ends at the next step, or with the workload
		if len(s.steps) > 0 {
			// A step is due once the traffic before it has been returned. s.pos ends at w.until+1, so without the second term a step
			// at that time would be returned although the workload is over.
			if s.steps[0].At <= s.pos && s.steps[0].At <= w.until {
				step := s.steps[0]
				s.steps = s.steps[1:]
				return step, true
			}
			until = min(until, s.steps[0].At)
		}
		if s.pos >= until {
			return sim.Step{}, false // the workload has ended
		}
		if s.piled < w.backlog.calls { // the producers begin after the backlog
			if step, ok := s.nextBacklog(until); ok {
				return step, true
			}
			continue // the next call of the backlog is not before until, so a step or the end comes first
		}
		// A span without an append only advances s.pos, and the loop goes on to the next.
		rate, end := s.span(until)
		if step, ok := s.run(rate, end); ok {
			return step, true
		}
	}
}

// backlogCuts is the number of runs into which a backlog with an age is split, so that its timestamps can advance.
const backlogCuts = 1024

// nextBacklog returns the next run of the backlog before a time. If there is none, ok is false, and s advances to that time.
func (s *source) nextBacklog(until units.Millis) (sim.Step, bool) {
	b := &s.w.backlog
	at := units.Millis(intmath.MulDiv(s.piled, b.num, b.den)) // of the next call
	if at >= until {
		s.pos = until
		return sim.Step{}, false
	}
	part := s.backlogPart()
	end := min(part.first+part.calls, intmath.FirstAt(int64(until), b.num, b.den)) // the call after the run
	if b.age > 0 {
		// Within a run, the timestamps advance by a Step of whole milliseconds, so they fall behind by up to 1 ms per call. The backlog is
		// therefore cut into several runs, each of which begins at the exact timestamp.
		cuts := int64(backlogCuts)
		if b.instant() && s.w.perCall == 1 {
			// Each cut is a run to simulate, so fewer are faster. Timestamps that are far apart need fewer: at 1024 ms per call, a single
			// cut drifts by less than a thousandth of the age. With several batches per call there is no Step (see below), and only
			// the cuts advance the timestamps. instant is only a cautious limit, to the data that stands for a topic's present size.
			// A backlog that takes over 5 s to write keeps all cuts, which is slower and no less exact.
			cuts = 1 + backlogCuts/(1+int64(b.age)/b.calls)
		}
		end = min(end, s.piled+(b.calls+cuts-1)/cuts)
	}
	run := s.w.calls(end-s.piled, b.batch)
	run.IntervalNum, run.IntervalDen = b.num, b.den
	if b.stored {
		run.Follower = true // a leader would stamp the records as new, or reject them as too old
		if s.storedAtAppendTime {
			run.Timestamp = sim.Timestamp{Kind: sim.AppendTimestamp}
		}
	}
	if b.age > 0 && run.Timestamp.Kind == sim.AppendTimestamp { // fixed and absent timestamps stay as they are
		from := part.from + units.Millis(intmath.MulDiv(int64(part.lasts), s.piled-part.first, part.calls))
		if s.piled > 0 {
			from = max(from-1, s.stamped) // a call can be a millisecond early, and timestamps must not decrease
		}
		shift := run.Timestamp.Shift
		run.Timestamp = sim.Timestamp{Kind: sim.FixedTimestamp, From: from + shift}
		// Step is per batch. The simulation can process many calls at once only if a call has a single timestamp, and would otherwise
		// make them one by one. So with several batches per call, Step stays 0 and the whole cut has one timestamp.
		if s.w.perCall == 1 {
			run.Timestamp.Step = part.lasts / units.Millis(part.calls)
		}
		s.stamped = from + run.Timestamp.Step*units.Millis(run.Count-1)
	}
	s.piled = end
	s.pos = max(at, units.Millis(intmath.MulDiv(end-1, b.num, b.den))) // the time of the last call of this run
	if s.piled == b.calls {
		s.pos = max(s.pos, min(b.end, until)) // the backlog is complete, so advance to the start of the producers
	}
	return s.turned(sim.Step{At: at, Do: run}), true
}

// calls returns a run of count calls with batches like b, all in one millisecond.
func (w *workload) calls(count int64, b batch) sim.Append {
	// Offset -1 appends at the log end, and Producer -1 means no producer ID, as without idempotence.
	run := sim.Append{
		Count: count, IntervalDen: 1, Batch: b.bytes, Records: b.records, Batches: w.perCall,
		Timestamp: w.stamp, Follower: w.follower, Offset: -1, Producer: -1, Producers: 1,
	}
	if w.idempotent {
		run.Producer, run.Producers = 0, w.batching.producers
	}
	return run
}

// turned makes the producers take turns across runs. A run of the simulation always begins with its first producer, so one
// that begins in mid-round is split. With 5 producers and producer 3 next, the first part has the two batches of producers 3
// and 4. The second part begins with producer 0, and [source.Next] returns it next.
func (s *source) turned(step sim.Step) sim.Step {
	run := step.Do.(sim.Append)
	if run.Producer < 0 || run.Producers == 1 || run.Batches > 1 {
		// Without producer IDs, or with one, there are no turns. With several batches per call, a round can end within a call, where
		// a run cannot be split. Such runs all begin with producer 0.
		return step
	}
	turn := s.turn
	s.turn = (turn + run.Count%run.Producers) % run.Producers
	if turn == 0 {
		return step // the run begins with a new round
	}
	left := run.Producers - turn // batches until the round ends
	first := run
	first.Producer, first.Producers = turn, left
	if run.Count <= left {
		// The run ends within this round.
		step.Do = first
		return step
	}
	first.Count = left
	rest := sim.Step{At: step.At + units.Millis(intmath.MulDiv(left, run.IntervalNum, run.IntervalDen)), Do: nil}
	run.Count -= left
	if run.Timestamp.Kind == sim.FixedTimestamp {
		run.Timestamp.From += run.Timestamp.Step * units.Millis(left) // the second part continues the timestamps
	}
	rest.Do = run
	s.rest, s.held = rest, true
	step.Do = first
	return step
}

// span returns the rate at the current position, in units per millisecond, and the time until which it lasts, at most until.
// Neighbouring parts with the same rate are joined, so that they make one run.
func (s *source) span(until units.Millis) (rate uint64, end units.Millis) {
	if rate, end = s.next.rate, s.next.until; s.next.from != s.pos || end == 0 {
		rate, end = s.rateAt(s.pos)
	}
	for end < until {
		next, after := s.rateAt(end)
		if next != rate {
			s.next = ratePart{next, end, after}
			break
		}
		end = after
	}
	return rate, min(end, until)
}

// rateAt returns the rate at a time, in units per millisecond, and a later time until which it is sure to last. t must not
// decrease between calls.
func (s *source) rateAt(t units.Millis) (rate uint64, end units.Millis) {
	w := s.w
	begin := max(w.start, w.backlog.end)
	switch {
	case t < begin:
		return 0, begin // the producers have not started
	case t >= w.stop: // produce.stop has passed
		return 0, units.Never
	}
	end = w.stop
	if len(w.series) > 0 {
		measured, until := w.seriesAt(t)
		rate = w.units(measured)
		end = min(end, until)
	} else {
		rate = s.curve(t, &end)
	}
	if !w.burst.Zero() { // a burst without a rate adds nothing, so its times need not lower end
		rate += s.bursting(t, &end)
	}
	left, until := w.load.At(t, int64(rate))
	return uint64(left), min(end, until)
}

// curve returns the rate at a time, in units per millisecond, with the daily and weekly weights and the growth. It lowers end
// to the next time at which one of them may change.
func (s *source) curve(t units.Millis, end *units.Millis) uint64 {
	w := s.w
	// The weights are applied to the unit first, which [workload.setUnit] made divisible for them. A single weight applies at
	// all times, and does not lower end.
	unit := int64(w.unit)
	if len(w.daily) > 1 {
		part, partEnd := w.dailyPart(t)
		unit = intmath.MulDiv(unit, w.daily[part], wholeWeight)
		*end = min(*end, partEnd)
	} else {
		unit = intmath.MulDiv(unit, w.daily[0], wholeWeight)
	}
	if len(w.weekly) > 1 {
		unit = intmath.MulDiv(unit, w.weekly[t/units.Day%7], wholeWeight) // the scenario starts on the first day of the pattern
		*end = min(*end, t-t%units.Day+units.Day)
	} else {
		unit = intmath.MulDiv(unit, w.weekly[0], wholeWeight)
	}
	if w.rate.Zero() {
		return 0 // only bursts or a backlog are written, and growth applies to neither
	}
	rate := intmath.MulDiv(unit, w.rate.Amount(), int64(w.rate.Per()))
	if w.growth != 0 {
		if s.month != t/month { // the factor at the start of a month is calculated once
			s.month = t / month
			s.grown = w.grown(s.month * month)
		}
		// Growth is applied in steps, each with its average factor, so that the rate is constant within a step.
		growth := usage.Growth(w.growth)
		rate = intmath.MulDiv(rate, growth.InStep(s.grown, t), growthOne)
		*end = min(*end, t-t%growth.Step()+growth.Step())
	}
	return uint64(rate)
}

// bursting is the rate that a burst adds at a time; it lowers end to where that may change.
func (s *source) bursting(t units.Millis, end *units.Millis) uint64 {
	w := s.w
	if t < w.first {
		*end = min(*end, w.first)
		return 0
	}
	since := t - w.first // becomes the time since the latest burst began
	if w.every != units.Never {
		since %= w.every
		if w.lasts < w.every { // otherwise the bursts have no pause, and the rate never changes
			*end = min(*end, intmath.Add(t-since, w.every))
		}
	}
	if since >= w.lasts {
		return 0 // the burst is over
	}
	if w.lasts < w.every {
		*end = min(*end, intmath.Add(t-since, w.lasts))
	}
	return w.units(w.burst)
}

// run returns the calls between the current position and end, at a rate in units per millisecond, and advances to end. ok is
// false if there are none.
func (s *source) run(rate uint64, end units.Millis) (sim.Step, bool) {
	from := s.pos
	s.pos = end
	if rate == 0 {
		return sim.Step{}, false
	}
	w := s.w
	// The batch size depends on the throughput, because more records arrive within linger.ms at a higher one.
	b := w.batching.atFraction(int64(rate), units.Millis(w.unit), w.records)
	call := uint64(w.callAmount(b)) * w.unit // in units

	// Call i is in the run if due + i·call < rate·(end − from). The product needs 128 bits: hi and lo. more and rest are the
	// halves of the product minus due.
	hi, lo := bits.Mul64(rate, uint64(end-from))
	rest, borrow := bits.Sub64(lo, s.due, 0)
	more, borrow := bits.Sub64(hi, 0, borrow)
	if borrow != 0 || more|rest == 0 { // the difference is negative or zero
		// The span ends before the next call. Its traffic is at most due, so it fits in lo.
		s.due -= lo
		return sim.Step{}, false
	}
	// The number of calls is that difference divided by call, rounded up.
	up, carry := bits.Add64(rest, call-1, 0)
	more += carry
	count := uint64(math.MaxInt64)
	if more < call { // otherwise the quotient overflows
		count, _ = bits.Div64(more, up, call)
	}
	at := from + units.Millis(s.due/rate) // the first call is made when the traffic reaches due
	s.due += count*call - lo              // the true value is from 0 to call−1, so that wrapping around does no harm
	run := w.calls(int64(min(count, math.MaxInt64)), b)
	// The calls are call/rate ms apart. Simplest returns a fraction whose denominator is at most exact, and which gives calls 0 to exact
	// the same times. With exact = rate, it only reduces the fraction.
	exact := int64(rate)
	if w.rounds() {
		// That uses the finest unit, so both terms are huge, and would overflow where the simulation skips over many segments. Only the
		// calls of this run need exact times. The minimum of 2^20 keeps the fraction close to the true interval in a short run too.
		exact = max(run.Count, 1<<20)
	}
	run.IntervalNum, run.IntervalDen = intmath.Simplest(int64(call), int64(rate), exact)
	return s.turned(sim.Step{At: at, Do: run}), true
}

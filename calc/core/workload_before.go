package core

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// earlierTraffic is a workload before its time 0. It has the throughput of that time, and all that recurs. It is a [sim.Traffic].
type earlierTraffic struct {
	work         workload
	atAppendTime bool // see [source.storedAtAppendTime]
}

// PastTraffic implements [sim.Producers].
func (s *source) PastTraffic() sim.Traffic {
	w := *cmp.Or(s.later, s.w).withoutLoad()
	w.backlog, w.history, w.runCache = backlog{}, history{}, nil
	w.growth, w.stop = 0, units.Never
	if !w.burstsInPast() {
		w.burst = units.Rate{}
	}
	if repeatsAll := w.cycle.repeats() && w.cycle.from == 0; len(w.series) > 0 && !repeatsAll {
		w.rate = w.rateBeforeSeries()
		w.series, w.cycle = nil, seriesCycle{}
	}
	w.setUnit()
	// Timestamps stand for the modification times that give segments without any their age.
	return &earlierTraffic{w, s.storedAtAppendTime || w.stamp.Kind == sim.AbsentTimestamp}
}

func (p *earlierTraffic) Pattern() (daily units.Bytes, period units.Millis) {
	if p.work.start > 0 { // the producers have yet to start
		return 0, 0
	}
	amount, per := p.work.finalByteRate().Ratio()
	return units.Bytes(intmath.MulDiv(amount, int64(units.Day), int64(max(per, 1)))), p.work.period()
}

func (p *earlierTraffic) Lasting(time units.Millis) (steps sim.StepSource, now units.Millis) {
	w := p.work
	whole := 7 * units.Day // so that the pattern continues at the place where the change begins it
	if w.cycle.repeats() {
		whole = w.cycle.length()
	}
	now = (time/whole + 1) * whole
	w.first = w.recurringBefore(now).first
	w.start, w.until = max(now-time, w.start), now-1
	return w.newSource(nil), now
}

func (p *earlierTraffic) AtOnce(size units.Bytes, age units.Millis) sim.StepSource {
	w := p.work
	w.history = history{bytes: size, age: age}
	w.start, w.until = 1, 0
	source := w.played().newSource(nil)
	source.storedAtAppendTime = p.atAppendTime
	return source
}

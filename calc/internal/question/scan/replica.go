package scan

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// forecaster simulates replicas. It keeps the last result, which the other replicas of a partition share.
type forecaster struct {
	model      *model
	log        *snapshot.Log
	config     *config
	usage      trajectory
	sizeSeries sizeSeries
	spentTimes []units.Millis // memory for the times of the next [Logs.Continue]
	shapes     map[shape]*sample
	// A question that needs no lower or no upper end saves its simulations. The lower end is then 0, and the upper the mean.
	noLow, noHigh bool
}

// shape is what the logs of small topics must have in common to share a simulation. Its numbers are rounded.
type shape struct {
	past                       sim.LogConfig
	config                     config
	margin, repeat             bool
	size, age, span, low, high int
	keys, lowKeys              int
}

// sample is the forecast for the first log of a shape.
type sample struct {
	size  units.Bytes
	usage trajectory
}

func (m *model) newForecaster() *forecaster {
	return &forecaster{model: m, usage: make(trajectory, len(m.times)), shapes: map[shape]*sample{}}
}

// usageOf returns the forecast for a replica. It is valid until the next call. A replica that is still being copied counts at its full
// size. An orphan, or a replica of unknown throughput or storage, keeps its size.
func (f *forecaster) usageOf(r *replica, c *config) trajectory {
	log := r.standIn()
	u := f.usage
	if log == f.log && c == f.config { // another replica of the partition has the same stand-in, so its forecast is still in u
		return u
	}
	f.log, f.config = log, c
	if r.keepsSize() {
		for i := range u {
			u[i] = level{low: r.size(), mean: r.size(), high: r.size()}
		}
		return u
	}
	next := f.continuation(r, c)
	key, shared := f.shapeOf(r, c)
	if s := f.shapes[key]; shared && s != nil { // a log of 110 MB gets the forecast for a similar one of 100 MB, times 1.1
		own := func(b units.Bytes) units.Bytes { return scaled(b, next.size, s.size) }
		for i, l := range s.usage {
			u[i] = level{own(l.low), own(l.mean), own(l.high), own(l.meanCopy), own(l.highCopy), own(l.guess)}
		}
		return u
	}
	f.combine(next)
	if r.skipsRetention() { // it moves between log directories, or is far above its size limit
		f.withoutRetention(r.partition, next.size)
	}
	if shared {
		f.shapes[key] = &sample{next.size, slices.Clone(u)}
	}
	return u
}

// keepsSize reports whether a replica is forecast at today's size: an orphan receives nothing, and an unknown throughput or storage cannot
// be simulated.
func (r *replica) keepsSize() bool {
	return r.orphan || !r.partition.rate.Known() || r.partition.topic.isUnmodeled()
}

// standIn returns the log whose forecast is that of a replica.
func (r *replica) standIn() *snapshot.Log {
	switch {
	case r.keepsSize() || r.stalled: // one that the log cleaner skips does not shrink to the size of the others
		return r.Log
	case r.skipsRetention(): // the same without retention; the copy of a move grows to the size of its source
		return r.source()
	}
	return cmp.Or(r.partition.retained, r.partition.largest)
}

// combine sets the usage to the forecast for a log.
func (f *forecaster) combine(next *continuation) {
	p := next.replica.partition
	mean := next.on(traffic.Mean)
	high := mean
	if !f.noHigh {
		high = next.on(traffic.High)
	}
	var low []units.Bytes
	if !f.noLow {
		low = next.on(traffic.Low).size
	}
	for i := range f.usage {
		// The sides can cross, because at a lower throughput a segment can roll and be deleted later. So they are kept in order.
		l := level{mean: mean.size[i], meanCopy: mean.copyAt(i), high: max(high.size[i], mean.size[i])}
		// The copy is what a cleaning adds for a while. With it, too, the upper end must not be below the mean.
		l.highCopy = max(high.copyAt(i), l.meanCopy-(l.high-l.mean))
		if low != nil {
			l.low = min(low[i], l.mean)
		}
		if next.guessesKeys { // the key count is unknown, and the mean adds no key, so any growth above it is a guess
			l.guess = l.high - l.mean
		}
		f.usage[i] = l
	}
	// With an unknown retention, the simulation may keep records that Kafka deletes, so its growth alone must raise no alarm. A measured
	// throughput shows for how long the log has grown. An estimated one does not, so all growth is a guess.
	if !next.config.limitKnown() && p.estimated {
		f.markGuess(next.size, 0)
	} else if !next.config.limitKnown() {
		f.markGuess(next.size, p.timeFor(next.size))
	}
}

// markGuess adapts the usage of a log whose retention is unknown. Retention may stop its growth at any time, so the lower
// bound does not grow. Growth for as long again as the log took to reach its size is likely, and the rest is a guess.
func (f *forecaster) markGuess(size units.Bytes, age units.Millis) {
	likely := size
	for i := range f.usage {
		l := &f.usage[i]
		l.low = min(l.low, size)
		if f.model.times[i] <= age {
			likely = max(likely, l.high)
		} else if i > 0 && f.model.times[i-1] < age { // the age ends within this interval, so a part of its growth is likely
			likely += scaled(l.high-likely, age-f.model.times[i-1], f.model.times[i]-f.model.times[i-1])
		}
		l.guess = max(l.high-likely, 0)
	}
}

// shapeOf returns the shape of a replica's log. ok is false if it needs a simulation of its own.
func (f *forecaster) shapeOf(r *replica, c *config) (s shape, ok bool) {
	p := r.partition
	t := r.partition.topic
	e := r.partition.estimate
	if !t.isSmall { // a shared forecast is approximate, so it only saves time on the smaller topics of a large cluster
		return s, false
	}
	// A shape has only a config, a size, an age and a constant throughput. Logs that depend on anything else cannot share one.
	hasFault := r.stalled || p.skipsRetention() || p.isIrregular()
	hasOwnTraffic := t.shape() != nil || e.Future > 0 || t.keyBytes > 0
	if hasFault || hasOwnTraffic {
		return s, false
	}
	if !c.timeKnown || !c.limitKnown() { // an unknown retention is inferred from each log's own segments
		return s, false
	}
	if p.rate.Mean == 0 || p.largest.Bytes == 0 { // the figures below are relative to these
		return s, false
	}
	// A shared forecast is scaled by the size, so that is rounded most: to 4 steps per doubling, against 16 for the age and 32 for
	// the time in which the log was written. The bounds of the throughput are in 32nds of the mean, and the keys in parts of the size.
	size := p.largest.Bytes
	s = shape{
		past: t.today.log, config: *c, margin: f.model.hasMargin(t), size: rounded(size, 2), span: rounded(timeToWrite(size, p.rate.Mean), 5),
		low: int(scaled(int64(32), p.rate.Low, p.rate.Mean)), high: int(scaled(int64(32), p.rate.High, p.rate.Mean)),
	}
	// A size limit is not scaled with the log, so logs that can reach one must have nearly the same size.
	reach := sum(size, written(p.rate.High, f.model.horizon))
	if retention, limited := c.localTime(); limited {
		reach = min(reach, sum(size, written(p.rate.High, retention)))
	}
	if _, limit := c.log.LocalRetention(); 0 <= limit && limit <= reach {
		s.size = rounded(size, 5)
	}
	if e.Oldest != nil {
		s.age = rounded(ageOf(e.Oldest), 4)
	}
	if e.Keys != nil { // the log shows compaction, so its size depends on its keys too
		s.repeat = t.keysRepeat()
		s.keys = int(scaled(int64(16), e.Keys.Likely, size))
		s.lowKeys = int(scaled(int64(8), e.Keys.LowBytes, size))
	}
	return s, true
}

// rounded returns a number that is equal for values with the same magnitude and the same leading bits.
func rounded[T ~int64](value T, precision int) int {
	length := bits.Len64(uint64(value))
	return length<<(precision+1) | int(value>>max(length-precision-1, 0))
}

package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/units"
)

const (
	// Time i of a forecast with n intervals is (i/n)² of the horizon. Peaks within an interval are added as if they coincided, so more
	// intervals are more exact. A cluster gets replicaIntervals divided by its replicas, within these bounds. See [forecastTimes].
	fewestIntervals, mostIntervals = 64, 512
	replicaIntervals               = 1_000_000
	shortestInterval               = 30 * units.Second
	// pastIntervals cover pastSpan, or the horizon if that is shorter.
	pastIntervals = 28
	pastSpan      = 7 * units.Day

	// The parts say how finely a log is simulated: see [run.coarsen]. In a cluster with more than detailedPartitions, the largest
	// topics get mediumParts, until they have that many partitions together. The others get coarseParts, and their logs share a
	// simulation if they have the same [shape].
	detailedPartitions                  = 500
	fineParts, mediumParts, coarseParts = 512, 128, 32
	// A topic with under one in minorShare of all bytes follows its cycle only as closely as its segments do. See [run.writes].
	minorShare = 20
)

// trajectory is the forecast for some replicas, with one element for each of [model.times].
type trajectory []level

// level is the usage at one time.
type level struct {
	low units.Bytes // at the lowest throughput
	// mean and high are the peak since the previous time, at the average and at the highest throughput.
	mean, high units.Bytes
	// meanCopy and highCopy come on top: the largest copy that the log cleaner makes. It cleans one log at a time.
	meanCopy, highCopy units.Bytes
	// guess is the part of high that rests on unknown configs or keys. See [forecaster.markGuess].
	guess units.Bytes
}

func (l *level) highest() units.Bytes { return intmath.Add(l.high, l.highCopy) }

func (l *level) likely() units.Bytes { return intmath.Add(l.mean, l.meanCopy) }

// add adds the usage of a replica whose size is now. With a sign of -1, it removes it again, except for its copies.
func (u trajectory) add(replica trajectory, now, sign units.Bytes) {
	u[0].low += sign * now
	u[0].mean += sign * now
	u[0].high += sign * now
	for i := 1; i < len(u); i++ {
		l, r := &u[i], &replica[i]
		l.low = intmath.Add(l.low, sign*r.low)
		l.mean = intmath.Add(l.mean, sign*r.mean)
		l.high = intmath.Add(l.high, sign*r.high)
		l.meanCopy = max(l.meanCopy, r.meanCopy)
		l.highCopy = max(l.highCopy, r.highCopy)
		l.guess = intmath.Add(l.guess, sign*r.guess)
	}
}

// peak returns the peak at the average and at the highest throughput.
func (u trajectory) peak() (mean, high units.Bytes) {
	for _, l := range u {
		mean = max(mean, l.likely())
		high = max(high, l.highest())
	}
	return mean, max(high, mean)
}

// certainPeak returns the peak at the highest throughput, without what rests on unknown configs or keys.
func (u trajectory) certainPeak() (peak units.Bytes) {
	for _, l := range u {
		peak = max(peak, l.highest()-l.guess)
	}
	return peak
}

// forecastTimes returns the times from 0 to the horizon at which usage is known. A fill time is interpolated between two of
// them, so each is at most a third later than the one before. A long horizon then does not blur the next hours.
func forecastTimes(horizon units.Millis, replicas int) (times []units.Millis) {
	intervals := int64(min(max(replicaIntervals/max(replicas, 1), fewestIntervals), mostIntervals))
	for i, t := intervals, horizon; t > 0; {
		times = append(times, t)
		i = max(i-1, 0)
		// The times are built from the horizon down, and each is at least 1 ms earlier than the last.
		square := min(scaled(horizon, i*i, intervals*intervals), t-1)
		if t > shortestInterval { // near 0, the squares are too far apart: 4 is followed by 1
			square = max(square, t-t/4)
		}
		t = square
	}
	times = append(times, 0)
	slices.Reverse(times)
	return times
}

func (m *model) replicaCount() (replicas int) {
	for _, d := range m.dirs {
		replicas += len(d.replicas)
	}
	return replicas
}

// rank decides how finely each topic is simulated, and returns the number of partitions.
func (m *model) rank() (total int) {
	for _, t := range m.largest {
		t.parts, t.isSmall = fineParts, total > detailedPartitions
		total += len(t.partitions)
	}
	var weight units.Bytes
	for _, t := range m.topics {
		weight = sum(weight, t.weight())
	}
	for _, t := range m.topics {
		// A minor topic is simulated in steps of up to a day, unless its throughput rises.
		if t.weight() < weight/minorShare && !t.estimate.Shape.Rises() {
			t.grain = units.Day
		}
		if t.isSmall {
			t.parts = coarseParts
		} else if total > detailedPartitions || t.grain > 0 {
			t.parts = mediumParts
		}
	}
	return total
}

// weight returns what a topic stores, and what one replica of it may receive in a week.
func (t *topic) weight() units.Bytes { return sum(t.bytes, written(t.rate.High, pastSpan)) }

// partitionsPerReport is how many partitions are simulated between two calls of a [Progress].
const partitionsPerReport = 16

// forecast simulates every partition, and adds up the usage of each log directory and volume. It returns false if progress has
// stopped it.
func (m *model) forecast(progress Progress) bool {
	total, done := m.rank(), 0
	replicas := m.replicaCount()
	// The days of a plain scan have the same times for any longer horizon, so that a what-if changes only what it affects.
	m.times = forecastTimes(min(m.horizon, estimate.DefaultHorizon), replicas)
	for _, t := range forecastTimes(m.horizon, replicas) {
		if t > estimate.DefaultHorizon {
			m.times = append(m.times, t)
		}
	}
	for _, d := range m.dirs {
		d.usage = make(trajectory, len(m.times))
		for k := range layers {
			// The chart has a layer for each of the largest topics, and one for all others.
			d.layers[k] = make([]units.Bytes, len(m.times))
			d.past[k] = make([]units.Bytes, pastIntervals)
		}
	}
	f := m.newForecaster()
	for _, t := range m.topics {
		// The expected size is cached across what-ifs. It belongs to the whole topic, so its key has no partition.
		t.expected = m.remember(t, memoKey{partition: -1, planned: t.planned, rate: t.rate}, func() Range {
			f.setExpected(t)
			return t.expected
		})
		for i := range t.partitions {
			done++
			if done%partitionsPerReport == 1 && !progress(done, total) { // 1, so that the first partition reports too
				return false
			}
			p := &t.partitions[i]
			for k := range p.replicas {
				r := &p.replicas[k]
				u, layer := f.usageOf(r, &t.planned), r.dir.layers[t.layer]
				r.dir.usage.add(u, r.size(), 1)
				if v := r.dir.volume; r.isIncoming() {
					if v.incoming == nil {
						v.incoming = make(trajectory, len(m.times))
					}
					v.incoming.add(u, r.size(), 1)
				}
				r.growth = u[len(u)-1].high - r.size()
				// An unknown retention matters if it lets the replica grow by over a tenth. A guess can also rest on unknown keys, and v.guessed
				// must not name a topic whose retention is known.
				if v := r.dir.volume; u[len(u)-1].guess > r.size()/10 && !t.planned.limitKnown() {
					v.guessed[t] = sum(v.guessed[t], u[len(u)-1].guess)
				}
				for n := 1; n < len(layer); n++ {
					layer[n] = sum(layer[n], u[n].high)
				}
				layer[0] += r.size() // the chart starts at the observed size
				m.addPast(r)
			}
		}
	}
	for _, v := range m.volumes {
		v.usage = make(trajectory, len(m.times))
		for _, d := range v.dirs {
			for i, l := range d.usage {
				// The log cleaner's copies add up too, unlike within one log directory (see [usage.add]). That is the cautious case: the log
				// directories may belong to several brokers, each with its own log cleaner.
				to := &v.usage[i]
				*to = level{sum(to.low, l.low), sum(to.mean, l.mean), sum(to.high, l.high), sum(to.meanCopy, l.meanCopy),
					sum(to.highCopy, l.highCopy), sum(to.guess, l.guess)}
			}
		}
		m.excuseQuiet(v)  // compacted topics that are too quiet to show a throughput
		m.doubtSharing(v) // empty log directories that may be separate disks
		f.lookFurther(v)  // a rise of the throughput that may last
		m.findFloods(v)   // fast writes that may be a copy
	}
	return progress(total, total)
}

package cluster

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the rest in every simulation: the part of a measured size that the throughput and the settings do not explain.
//
// If a higher throughput would explain the size, the logs are simulated with that one, so the rest follows every change. The sizes if the rest
// stays as it is are calculated from the same logs. A rest that no throughput explains, such as data above a size limit, always stays.

// RestReading says what a change does to the rest.
type RestReading uint8

// The readings.
const (
	HigherReading RestReading = iota // at each time, the one that uses more space
	RestFollows
	RestStays
)

// WithRest returns the topics that have a rest of more than a tenth of their size.
func (d *Description) WithRest() (topics []*Topic) {
	for i := range d.Topics {
		if t := &d.Topics[i]; t.size.Rest() > 0 {
			topics = append(topics, t)
		}
	}
	return topics
}

// RestReading returns the reading that the description is simulated with.
func (d *Description) RestReading() RestReading { return d.restReading }

// mayBeStuck reports whether a topic keeps more than any throughput explains.
func mayBeStuck(s *measured.Size) bool { return isUnexplained(s) && !s.IsScaled() }

// fillingRate returns [infer.Topic.Filling]. A series says nothing about the past, so its first day stands for that.
func (d *Description) fillingRate(t *Topic) measured.PerDay {
	window := 7 * units.Day
	switch {
	case HasSetting(d, t, "produce.series"):
		window = units.Day
	case !HasSetting(d, t, "topic.peak"):
		return 0
	}
	horizon := window
	if log := LogOf(d, t); limit.Expires(log) {
		retention, _ := log.LocalRetention()
		window = min(window, max(retention, units.Second))
	}
	in := InputOf(d, t)
	for _, key := range keyset.NotOfFillingRate {
		in.Reset(key)
	}
	s, err := scenarioFor(in, horizon)
	if err != nil { // the run reports it
		return 0
	}
	return measured.Over(bytesTimes(s.MostBytes(window), int64(t.Partitions)), window)
}

// addRestOfShares notes where today's total throughput explains less than the measured sizes. A change inherits that with them.
func (l *loader) addRestOfShares() {
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		if !t.shared || l.Earlier[t.Name] != nil || t.observed != nil || !t.size.Known() || mayBeStuck(t.size) {
			continue
		}
		if share := measured.PerDay(l.Description.dailyBytes(t)); 0 < share && share < t.size.Low {
			t.size = new(*t.size)
			t.size.Written, t.size.Explains, t.size.Sustains = share, share, t.size.Rate
		}
	}
}

// simulatedRate returns a throughput of the topic as it is simulated. Only the simulation has that rate, so that every throughput in an
// answer compares with the user's.
func (t *Topic) simulatedRate(rate units.Rate) units.Rate {
	if !t.size.IsScaled() {
		return rate
	}
	return rate.Scaled(t.size.Scale())
}

// simulatedLoads is [Topic.simulatedRate] for the daily peak and the series among some settings. Bursts stay as they are.
func (t *Topic) simulatedLoads(settings conf.Edits) (loads conf.Edits) {
	for _, key := range []string{"topic.peak", "produce.series"} {
		if value, given := lastValue(settings, key); given && t.size.IsScaled() {
			num, den := t.size.Scale()
			loads = append(loads, scaledRate(conf.Edit{Key: key, Value: value}, num, den))
		}
	}
	return loads
}

// replicaRest is the rest in one replica.
type replicaRest struct {
	bytes units.Bytes
	// explained is the share of the simulated log that the user's throughput has written. It is zero if the log is simulated without the rest.
	explained Factor
	// obeysLimit reports that a size limit deletes it. That of disk.used may be outside the logs.
	obeysLimit bool
}

// divideRest gives the partitions of a topic their shares of its rest.
func (t *Topic) divideRest(partitions []partition) {
	rest := t.size.Rest()
	if rest == 0 {
		return
	}
	all := total(t.Present)
	for i := range partitions {
		p := &partitions[i]
		share := rest / units.Bytes(len(partitions))
		if all > 0 && len(t.Present) == len(partitions) {
			share = units.Bytes(intmath.MulDiv(int64(rest), int64(t.Present[i]), int64(all)))
		}
		if t.size.IsScaled() {
			p.rest.explained = Factor{int64(t.size.Bytes - rest), int64(t.size.Bytes)}
		} else {
			p.present, p.stored.Bytes = max(p.present-share, 0), max(p.stored.Bytes-share, 0)
		}
		p.rest.obeysLimit = t.size.ObeysLimit && !t.size.IsDiskUsage
		// With another replication factor, the rest still has the same bytes in total.
		p.rest.bytes = units.Bytes(intmath.MulDiv(int64(share), t.size.Replicas, int64(max(t.Replication, 1))))
	}
}

// keepRest adds the rest to the simulated classes.
func (r *runner) keepRest() {
	for i := range r.classes {
		c := &r.classes[i]
		if c.high == nil || !r.keepsRest(c) {
			continue
		}
		withRest := c.sizeWithRest(r.d.restReading, r.horizon)
		c.simulated.resize(withRest)
		if c.settled != nil {
			c.settled.resize(withRest)
		}
	}
}

func (r *runner) keepsRest(c *class) bool {
	return c.rest.bytes != 0 && (c.rest.explained.Den == 0 || r.d.restReading != RestFollows)
}

// sizeWithRest returns the function that turns a simulated size of the class into the size under a reading.
func (c *class) sizeWithRest(reading RestReading, horizon units.Millis) func(units.Bytes) units.Bytes {
	overhead, explained := usage.OverheadOf(c.input.Given), c.explainedSize(horizon)
	allowed, isLimited := limit.OnDisk(c.scenario, c.scenario.Log())
	return func(size units.Bytes) units.Bytes {
		withRest := intmath.Add(explained(size), overhead.On(c.rest.bytes))
		if isLimited && c.rest.obeysLimit {
			withRest = min(withRest, max(size, overhead.On(allowed)))
		}
		if reading == RestStays {
			return withRest
		}
		return max(size, withRest)
	}
}

// explainedSize returns the function that gives the part of a simulated size which the user's throughput has written.
func (c *class) explainedSize(horizon units.Millis) func(units.Bytes) units.Bytes {
	part, log := c.rest.explained, c.scenario.Log()
	if part.Den == 0 {
		return func(size units.Bytes) units.Bytes { return size }
	}
	share := func(size units.Bytes) units.Bytes {
		return units.Bytes(intmath.MulDiv(int64(size), part.Num, part.Den))
	}
	allowed, isLimited := limit.OnDisk(c.scenario, log)
	if !isLimited {
		return share
	}
	// A size limit does not shrink with the throughput. The user's throughput fills such a log as far as it can.
	retention, sizeLimit := log.LocalRetention()
	if !limit.Expires(log) {
		retention = horizon
	}
	overhead := usage.OverheadOf(c.input.Given)
	filled := overhead.On(min(allowed, share(MostBytes(c.scenario, retention))))
	return func(size units.Bytes) units.Bytes {
		if size < overhead.On(sizeLimit) {
			return share(size)
		}
		return max(share(size), min(size, filled))
	}
}

// resize applies a rising function to all sizes. Its series may be remembered ones, so they are copied.
func (s *simulated) resize(to func(units.Bytes) units.Bytes) {
	s.low, s.high, s.cleaning = convert(s.low, to), convert(s.high, to), nil
	peak := to(s.load.Bytes)
	s.load.Bytes, s.addedRest = peak, peak-s.load.Bytes
}

// KeepsRest reports whether the answer is clearly higher than if the rest of every topic followed the change.
func (r *Result) KeepsRest() bool {
	var rest, added units.Bytes
	run := r.layout.runner
	for _, t := range run.topics {
		if !t.size.IsScaled() {
			continue
		}
		for _, class := range t.classes {
			if class == internalClass {
				continue
			}
			c := &run.classes[class]
			rest, added = intmath.Add(rest, c.rest.bytes), intmath.Add(added, cmp.Or(c.settled, &c.simulated).addedRest)
		}
	}
	return added > rest/20
}

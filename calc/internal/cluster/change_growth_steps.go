package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file lets a step change disk.growth as the same setting does without a step, from its day on.

// addShares adds the share of a topic's data to those of a growth, for each time between two of its steps. today is the config that the
// growth was observed with. It reports whether a config or a step raises the share.
func (c continuation) addShares(shares map[usage.Retentions]int64, d *Description, today sim.LogConfig, data int64) (raises bool) {
	configs, times := Phases{{0, LogOf(d, c.now)}}, []units.Millis{0}
	for _, step := range typedSteps(d, c.now) {
		if change, ok := step.Do.(sim.Configure); ok {
			configs, times = append(configs, Phase{step.At, change.Log}), append(times, step.At)
		}
	}
	traffic := slices.DeleteFunc(slices.Clone(d.Changes), func(step Change) bool {
		f, ok := step.Do.(Traffic)
		return !ok || f.Topic != "" && !isNameOf(f.Topic, c.now)
	})
	for _, step := range traffic {
		times = append(times, step.At)
	}
	slices.Sort(times)
	times = slices.Compact(times)

	own := map[usage.Retentions]int64{}
	var gained units.Millis // by which the records are older than today's
	for i, from := range times {
		r, written := c.longerRetention(today, configs.At(from)), data
		for _, step := range traffic {
			if f := step.Do.(Traffic); step.At <= from {
				written = intmath.MulDiv(written, f.Num, f.Den)
			}
		}
		raises = raises || r.Today > 0 || written > data
		r.From, r.Gained = from, min(gained, r.Changed-r.Today)
		if i+1 < len(times) {
			r.Until = times[i+1]
			gained = min(r.Gained+r.Until-from, r.Changed-r.Today)
		}
		own[r] = max(written, data)
	}
	if !raises {
		own = map[usage.Retentions]int64{{}: data}
	}
	for r, share := range own {
		shares[r] = intmath.Add(shares[r], share)
	}
	return raises
}

// sharesOfSteps is [editedShares] for topics that store what their throughput and their first config give.
func sharesOfSteps(d *Description) (shares map[usage.Retentions]int64, raises bool) {
	if !slices.ContainsFunc(d.Topics, func(t Topic) bool { return d.stepsOf(&t, d.Changes) != nil }) && len(d.Changes) == 0 {
		return nil, false
	}
	shares = map[usage.Retentions]int64{}
	var all int64
	for i := range d.Topics {
		t := &d.Topics[i]
		log := LogOf(d, t)
		stored := d.steadyCopy(t, log)
		data := intmath.Mul(int64(stored), int64(t.Replication)*int64(max(t.Count, 1)))
		all = intmath.Add(all, data)
		c := continuation{past: &baselineTopic{Topic: t, peaks: []units.Bytes{stored}}, now: t}
		raises = c.addShares(shares, d, log, data) && data > 0 || raises
	}
	return asShares(shares, all), raises
}

// steadyCopy estimates one copy of a topic at its retention limits. It is 0 without any.
func (d *Description) steadyCopy(t *Topic, log sim.LogConfig) (stored units.Bytes) {
	kept, _ := log.LocalRetention()
	expires := limit.Expires(log) && !limit.IsForever(kept)
	if expires {
		stored = units.Bytes(intmath.MulDiv(d.dailyBytes(t), int64(kept), int64(units.Day)))
	}
	if size, isLimited := limit.OfReplica(log); isLimited {
		if room := units.Bytes(intmath.Mul(int64(size), int64(t.Partitions))); room < stored || !expires {
			return room
		}
	}
	return stored
}

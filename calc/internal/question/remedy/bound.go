package remedy

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the fixes for a topic without a throughput. Each is simulated at the throughput that reaches its bound.

// QuickEvents limits a simulation of a throughput that nobody specified.
const QuickEvents = 300_000

// bound is what a fix promises at any throughput.
type bound struct {
	rate    measured.PerDay // of a partition
	promise brief.Part
	holds   func(*Trial) bool
}

func (v *verifier) attemptAtBound(settings conf.Edits, b *bound) *Fix {
	change, changed := v.search.apply(settings)
	if change == nil {
		return nil
	}
	in := changed.Input()
	for _, key := range keyset.NotOfOneReplica {
		in.Reset(key)
	}
	s, ok := infer.At(in, b.rate)
	if !ok || infer.Events(s) > QuickEvents {
		return nil
	}
	after := v.run(s, change)
	if after == nil || after.Counts.Deletions == 0 || !b.holds(after) || after.Counts.MemoryMaps*v.search.Replicas > outcome.MapLimit {
		return nil
	}
	return &Fix{Settings: change, Effect: b.promise, Change: v.search.sinceToday(effect.OfSettings(v.search.Simulated.Scenario.Input(), change...), change)}
}

// hasOnlyBounds reports whether the topic has neither a throughput nor scheduled changes.
func (s *Search) hasOnlyBounds() bool {
	return outcome.IsExample(s.Simulated) && !s.Simulated.Scenario.Input().IsSet(conf.Steps)
}

// atBound returns an option with smaller segments. Under a size limit, they can delete records within the retention time.
func (s *Search) atBound(setting conf.Edit, b *bound) []Option {
	o := either(setting)
	o.bound = b
	if s.Log.RetentionBytes >= 0 && !s.Log.TieredCopy() {
		o.loss = effect.Retained
	}
	return []Option{o}
}

// LowerAgeBound rolls segments sooner, so that a quiet partition keeps its records for less time.
func LowerAgeBound(s *Search) []Option {
	const shortest = units.Minute // shorter ones cause too many files
	ages, _ := limit.AgesOf(s.Simulated.Scenario, s.Log)
	if !s.hasOnlyBounds() || ages.Merged || ages.Retention < 10*units.Second || ages.Segment <= max(ages.Retention/4, ages.Check, shortest) {
		return nil
	}
	log := s.Log
	log.SegmentMs = max(SegmentTime(ages.Retention), shortest)
	after, _ := limit.AgesOf(s.Simulated.Scenario, log)
	return s.atBound(conf.SegmentMs.To(log.SegmentMs), &bound{
		rate:    measured.Over(log.SegmentBytes/2, ages.Segment), // a segment does not fill before it rolls
		promise: explain.StayEffect(after.Most),
		holds:   func(t *Trial) bool { return t.Ages.AtDeletion.High <= after.Most },
	})
}

// LowerSizeBound proposes segments of an eighth of the size limit, if they are larger than it.
func LowerSizeBound(s *Search) []Option {
	log, local := s.Log, outcome.LocalRetention(s.Log)
	if !s.hasOnlyBounds() || log.Compact || log.SegmentBytes <= local.Bytes || local.Bytes < 8*units.MiB {
		return nil
	}
	log.SegmentBytes = s.powerOfTwo(conf.SegmentBytes, local.Bytes/8)
	replica, _ := outcome.ReplicaAtLimit(s.Simulated.Scenario, log)
	within := units.Hour
	if limit.Expires(log) {
		within = min(within, local.Ms/2)
	}
	rate := measured.Over(replica, within) // the limit deletes before the retention time does
	scenario := s.Simulated.Scenario
	window := intmath.Add(limit.Window(log, limit.CheckInterval(scenario, log)), limit.UploadWait(scenario, log))
	return s.atBound(conf.SegmentBytes.To(log.SegmentBytes), &bound{
		rate:    rate,
		promise: explain.LimitEffect(replica),
		holds:   func(t *Trial) bool { return t.Peak.Log.Bytes <= replica+rate.In(window) },
	})
}

// Package present finds the log that a partition has now, and continues it: as it is, or with a change.
//
// It only arranges the steps of a plan. Every roll and deletion is that of package sim.
package present

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Basis says where a log comes from.
type Basis uint8

// The bases.
const (
	None        Basis = iota // the input describes no log
	Simulated                // from a throughput, since the topic was created
	Illustrated              // from settings, at a throughput that shows their effect
	Entered                  // from a size or an age
	Scanned                  // from the offsets and timestamps of a running cluster
	Listed                   // from the segment files
)

// Outlook says whether the future of a log is known.
type Outlook uint8

// The outlooks. Only a log that continues has any time after now.
const (
	Unexplained Outlook = iota // its settings do not explain it
	NoRetention                // the input does not show its retention
	NoThroughput
	Continues
)

// Log is a partition's log from now on.
type Log struct {
	core.Answer // its Timeline is that of Plan
	Plan        sim.Plan
	Basis       Basis
	Outlook     Outlook
	Daily       units.Bytes // written per day

	// Stored reports that the plan first writes what the partition has today, until Now. Otherwise the log starts empty.
	Stored  bool
	Now     units.Millis
	Undated bool // the ages of the stored records are unknown

	Partition string         // its name, if it was scanned or listed
	Bases     []units.Offset // of the listed segments
}

// Of returns the log that the input of a simulation describes. alive cancels a further simulation by returning false.
func Of(a *core.Answer, unexplained bool, alive func() bool) *Log {
	s := a.Scenario
	in, config := s.Input(), s.Log()
	l := &Log{Answer: *a, Plan: s.Plan(), Basis: Simulated, Outlook: Continues, Daily: s.MeanBytes(units.Day)}
	age := Age(in)
	hasSize := entered(in, "partition.size", units.ParseBytes)+entered(in, "topic.size", units.ParseBytes) > 0
	if !hasSize && !in.HasThroughput() && !l.illustrate(age) {
		return &Log{Answer: *a}
	}
	// The age of a compacted or a tiered log says nothing about its local size.
	ageGivesSize := age > 0 && l.Daily > 0 && !config.Compact && !config.TieredCopy() && !in.IsSet(conf.Backlog)
	switch {
	case hasSize || ageGivesSize:
		if !l.store(hasSize, age, unexplained) {
			return &Log{Answer: *a}
		}
	case unexplained:
		return &Log{Answer: *a}
	}
	if l.Basis != Simulated && !l.isRunOf(a) {
		l.Run(alive)
	}
	return l
}

// Age returns the entered age of the oldest record, or 0.
func Age(in core.Input) units.Millis { return entered(in, "oldest.record", units.ParseMillis) }

func entered[T any](in core.Input, key string, parse func(string) (T, error)) (value T) {
	if text, given := in.Given(key); given {
		value, _ = parse(text) // the scenario is valid
	}
	return value
}

// isRunOf reports whether a simulation starts with the entered log, so that it need not be repeated.
func (l *Log) isRunOf(a *core.Answer) bool {
	return l.Basis == Entered && l.Outlook == Continues && l.Plan.Remote == nil &&
		slices.Equal(sim.NewSimulation(l.Plan).Played(0).Lives(), a.Timeline.At(0).Lives())
}

// Run simulates the plan.
func (l *Log) Run(alive func() bool) {
	if l.Outlook != Continues {
		l.Plan.Until = l.Now
		l.Plan.Cleaner = nil
	}
	l.Timeline = sim.RunPlan(l.Plan, sim.Regular{}, func(units.Millis) bool { return alive() })
}

// illustrate sets the throughput at which the settings have the effect that an answer without one states: a size limit is
// reached, or a quiet segment outlives the retention time. It reports false if they have neither.
func (l *Log) illustrate(age units.Millis) bool {
	s := l.Scenario
	config := s.Log()
	_, hasDisk := s.Disk()
	quiet := min(units.KiB*units.Bytes(units.Day/units.Second), perDay(config.SegmentBytes/3*2, min(config.MaxSegmentMs(), max(age, 14*units.Day))))
	full := intmath.Add(config.RetentionBytes, config.SegmentBytes/2)
	expires := config.RetentionMs >= 0
	l.Basis = Illustrated
	switch {
	case config.Compact, !config.Delete, config.TieredCopy() && age > 0:
		return false
	case config.TieredCopy() || len(s.Steps()) > 0: // their checks use the example throughput
		return true
	case expires && age > config.RetentionMs:
		l.Daily = quiet
	case config.RetentionBytes > 0 && age > 0:
		l.Daily = perDay(config.RetentionBytes, age)
	case config.RetentionBytes >= 0 && expires:
		l.Daily = perDay(full, min(config.RetentionMs/2, units.Day))
	case config.RetentionBytes >= 0:
		l.Daily = full
	case expires && !hasDisk:
		l.Daily = quiet
	default:
		return false
	}
	illustrated, err := changed(s.Input(), conf.Produce.To(units.RateOf(max(l.Daily, 1), units.Day)))
	if err == nil {
		l.Scenario, l.Plan = illustrated, illustrated.Plan()
	}
	return err == nil
}

func perDay(size units.Bytes, time units.Millis) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(size), int64(units.Day), int64(max(time, 1))))
}

// changed returns the scenario of an input with other settings. An empty value unsets its key.
func changed(in core.Input, settings ...conf.Edit) (core.Scenario, error) {
	for _, p := range settings {
		in.Reset(p.Key)
		if p.Value != "" {
			in.Apply(p)
		}
	}
	return core.NewScenario(in)
}

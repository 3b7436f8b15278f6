package calc

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
)

// This file continues the data that a topic has written with other settings.

func historyOf(s usage.Stored) history { return history{s.Bytes, s.Age} }

// replacesStoredAt returns when new records have replaced those that the log starts with. It is Never if that is after the horizon.
func (s *Scenario) replacesStoredAt() Millis {
	if at := s.settlingTime(s.localRetentionCycle); at <= s.horizon {
		return at
	}
	return Never
}

// fromStored returns the profiles of partitions that start with some data. simulated has the profile of each class, and indexes has the class
// of each partition, which it replaces with the index in the result.
func (s *Scenario) fromStored(stored []usage.Stored, simulated []usage.Profile, indexes []int, alive func() bool) (profiles []usage.Profile) {
	type start struct {
		class int
		history
	}
	_, classes := s.classes()
	known := map[start]int{}
	for n, class := range indexes {
		key := start{class: class}
		if n < len(stored) {
			key.history = historyOf(stored[n].Kept(s.log))
		}
		if len(known) > exactClasses {
			key.bytes = Bytes(usage.Group(int64(key.bytes)))
		}
		if _, exists := known[key]; !exists {
			known[key] = len(profiles)
			profiles = append(profiles, s.scaled(classes[class].scale).startingWith(key.history, simulated[class], alive))
		}
		indexes[n] = known[key]
	}
	return profiles
}

// startingWith returns the profile of a partition that starts with some data. It changes the workload.
func (s *Scenario) startingWith(stored history, simulated usage.Profile, alive func() bool) usage.Profile {
	axis, replaced := s.axis(), s.replacesStoredAt()
	switch {
	case s.work.history.bytes > 0: // the simulated log has not started empty
		replaced = Never
	case stored.bytes == 0:
		return simulated
	}
	s.work.history = stored
	p, _ := axis.FromStored(simulated, replaced, func(until Millis) usage.Profile {
		plan := s.Plan()
		plan.Until = until
		t, _ := sim.SurveyWhile(usage.Outlined(plan), nil, axis.Span, nil, alive)
		_, high := axis.Series(t, s.sparseFiles)
		p := usage.NewProfile(high)
		p.Daily, p.Cleaning = simulated.Daily, axis.CleaningOf(t, high, s.sparseFiles, s.log, s.cleaner.threads)
		return p
	})
	return p
}

// transitionOfTopic is the transition of a topic without brokers. Its sizes are those of all partitions, with one replica each.
func (s *Scenario) transitionOfTopic(own *usage.Workload) *usage.Transition {
	var today usage.Start
	for _, stored := range s.site().Stored {
		today.Used = intmath.Add(today.Used, stored.Bytes)
		today.Swing = intmath.Add(today.Swing, stored.Segment+stored.Bytes/100)
	}
	alone := &usage.Workload{Axis: own.Axis, Profiles: own.Profiles, Topics: []usage.Topic{{Replication: 1, Profiles: own.Topics[0].Profiles}}}
	_, t, _ := usage.Evaluate(alone, usage.NewPlacement(usage.DefaultSite().Cluster, alone.Topics)).Transition(today, usage.Goals{}) // t is nil after an error
	return t
}

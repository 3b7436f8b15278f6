package store

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/provider"
)

// This file serves the controls that the Plan and Partition tabs share. Each method passes the call on to the one that is shown.

// Text returns what was entered for a setting or an option, or "". On the Plan tab, it is that of the cluster.
func (s *Store) Text(key string) string {
	if s.ShowsPlan() {
		return s.Plan.Document.Cluster.Get(key)
	}
	return s.Partition.text(key)
}

// Set sets a setting or an option. Empty text unsets it. Consecutive changes of one key are one undo step.
func (s *Store) Set(key, value string) {
	s.Change(key, view.Pairs{{Key: key, Value: value}})
}

// Apply sets several keys in one undo step.
func (s *Store) Apply(pairs ...view.Pair) { s.Change("", pairs) }

// Change sets several keys. Consecutive changes with the same gesture are one undo step, unless that is "".
func (s *Store) Change(gesture string, pairs view.Pairs) {
	if s.ShowsPlan() {
		s.Plan.SetFields(gesture, pairs...)
	} else {
		s.Partition.change(gesture, pairs)
	}
}

// Reset unsets a key, and the broker settings that it inherits from.
func (s *Store) Reset(key string) {
	pairs := view.Pairs{{Key: key}}
	if row, synonym, ok := core.SettingOf(key); ok && synonym == nil {
		for _, inherited := range row.Inherits {
			pairs = append(pairs, view.Pair{Key: inherited.Key})
		}
	}
	s.Apply(pairs...)
}

// ResetAll returns to the input of the embedding page, or to Kafka's defaults. The log of a plan's topic returns to its plan.
func (s *Store) ResetAll() {
	s.LinkProblems = nil
	switch {
	case s.ShowsPlan():
		s.Plan.Open(*s.Plan.home)
	case s.Partition.showsPlannedTopic():
		s.Handover.DiscardLogEdits()
	default:
		s.Partition.reset()
	}
}

// Rename moves the value of an unknown key to a setting.
func (s *Store) Rename(from, to string) {
	s.Apply(view.Pair{Key: to, Value: s.Text(from)}, view.Pair{Key: from})
}

// RunOn selects a service and one of its plans, or [view.AllServices]. Both may be empty.
func (s *Store) RunOn(service, servicePlan string) {
	if service == provider.Services()[0].ID { // self-managed Kafka
		service = ""
	}
	if s.ShowsPlan() {
		s.Plan.runOn(service, servicePlan)
	} else {
		s.Partition.runOn(service, servicePlan)
	}
}

// KafkaVersion returns the version that is simulated.
func (s *Store) KafkaVersion() string {
	if plan := s.Plan.Document; s.ShowsPlan() {
		return view.Clip(cmp.Or(plan.Cluster.Get("kafka.version"), plan.Today.Get("kafka.version"), core.Defaults().Text(conf.KafkaVersion)))
	}
	return s.Partition.scenario.Version().String()
}

// ShowsExample reports whether the input equals an example.
func (s *Store) ShowsExample(e Example) bool {
	if s.ShowsPlan() {
		return s.Plan.Document.Equal(openedExamples()[e].plan)
	}
	return s.Partition.hasExample(e)
}

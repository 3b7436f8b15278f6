package scenario

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
)

// This file tells an export whether a change needs a reassignment. Nothing is simulated.

// Reassignment is what a scenario does to the replicas that exist.
type Reassignment struct {
	Needed bool // the change itself moves, adds or removes replicas
	// Planned reports that the files name the brokers, and that the simulation chooses among them.
	Planned    bool
	Lowered    []string // the topics that get a lower replication factor
	AddsDirs   bool     // the change has brokers or log directories that the files lack
	DropsDirs  bool     // it lacks log directories of the brokers in the files
	GrowsDisks bool     // it gives the brokers more space, or another log directory
	// EditsLogDirs reports that the change adds a path to log.dirs, which no exported command does.
	EditsLogDirs bool
}

// ReassignmentFrom compares the scenario with today's cluster. If that is nil, the files stand for it.
func (s *Scenario) ReassignmentFrom(today *Scenario) (r Reassignment) {
	now := s.mergeAll(false).Description
	isReal := cluster.NamesBrokers(now)
	r.Planned = isReal && cluster.Reassigns(now) && s.HasBrokerDisks()
	if today == nil {
		r.Needed = isReal && cluster.Reassigns(now)
		return r
	}
	old := today.mergeAll(false).Description
	was, is := cluster.BrokersOf(old), cluster.BrokersOf(now)
	if !old.BrokersAssumed() {
		r.AddsDirs = isReal && is.DirCount() > was.DirCount()
		r.DropsDirs = isReal && is.DirCount() < was.DirCount() && len(is.Brokers) >= len(was.Brokers)
		r.Needed = len(is.Brokers) < len(was.Brokers) || is.DirCount() != was.DirCount() && !r.AddsDirs
	}
	r.EditsLogDirs = s.AddDir != today.AddDir
	r.GrowsDisks = 0 < was.Disk() && was.Disk() < is.Disk() || r.EditsLogDirs
	r.Needed = r.Needed || is.Balanced && !was.Balanced
	factors := make(map[string]int, len(old.Topics))
	for i := range old.Topics {
		factors[old.Topics[i].Name] = old.Topics[i].Replication
	}
	for i := range now.Topics {
		t := &now.Topics[i]
		if factor, exists := factors[t.Name]; exists && factor != t.Replication {
			r.Needed = true
			if t.Replication < factor {
				r.Lowered = append(r.Lowered, t.Name)
			}
		}
	}
	return r
}

// HasBrokerDisks reports whether the customer of the scenario's service, if it has one, chooses the disks of each broker.
// Any other service also places the replicas itself.
func (s *Scenario) HasBrokerDisks() bool {
	offer := s.Offer()
	if offer == nil {
		return true
	}
	request := s.requestFor(calc.Input{})
	return request.Limits().Scope == provider.BrokerStorage && !offer.AlwaysTiered
}

// SettingsSince returns the settings that today's cluster lacks, or has with another value.
func (s *Scenario) SettingsSince(today *Scenario) []calc.Pair {
	had := make(map[calc.Pair]bool, len(today.Settings))
	for _, p := range today.Settings {
		had[p] = true
	}
	return without(s.Settings, func(p calc.Pair) bool { return had[p] })
}

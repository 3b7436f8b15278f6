package scenario

import (
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// This file has what a scenario remembers: its own results, and the work on today's side of a plan, which stays the same while the user
// edits the change.

// Identity is shared by scenarios with the same input. The zero Identity matches none, and a new scenario has that, so an edit can only
// lose remembered work. A copy of the struct keeps it, and so may differ only in flags that no remembered result depends on, or that its
// key has.
type Identity string

// mostRememberedValues limits the settings and the measured replicas of a side of today. The work on a snapshot of that size takes about
// 150 MB, and a larger one needs that memory for its answer.
const mostRememberedValues = 30_000

// The tables have the last plan's side of today, and the results that one comparison with it needs.
var (
	lastToday    = memo.New(1, func(Identity, *Scenario) int { return 1 })
	recentWork   = memo.New(8, func(Identity, *any) int { return 1 })
	lastIdentity atomic.Int64
)

// Remember returns a result that depends only on what an identity stands for. Nobody may change it. calculate is as in
// [memo.Table.GetComplete].
func Remember[T any](identity Identity, calculate func() (result T, isComplete bool)) T {
	if identity == "" {
		result, _ := calculate()
		return result
	}
	work := recentWork.GetComplete(identity, func() (*any, bool) {
		result, isComplete := calculate()
		return new(any(result)), isComplete
	})
	return (*work).(T)
}

// Identity is zero unless the scenario is today's side of a plan, or a [Scenario.Variant] of that.
func (s *Scenario) Identity() Identity { return s.identity }

// With returns the identity of something that depends only on this one and on some plain values.
func (id Identity) With(values ...any) Identity {
	if id == "" {
		return ""
	}
	return id + Identity(fmt.Sprintf(" %#v", values))
}

// Variant is [Scenario.Edited] for an edit that is always the same for its name, so that the work on the result can be remembered.
func (s *Scenario) Variant(name string, edit func(*Input)) *Scenario {
	return s.Edited(edit).identified(s.identity.With("variant", name))
}

// recognized gives a newly loaded side of today the identity of the last one with the same input, or else a new one.
func (s *Scenario) recognized() *Scenario {
	if !s.Input.filed.IsKept() { // a Go program may edit the inventory
		return s
	}
	if len(s.Input.Settings)+len(s.Input.Inventory.Sizes) > mostRememberedValues {
		return s
	}
	own := s.values()
	known, isFound := lastToday.Find(own.hasValuesOf)
	if !isFound {
		own.identity = Identity(fmt.Sprint(lastIdentity.Add(1)))
		known = lastToday.Get(own.identity, func() *Scenario { return own })
	}
	return s.identified(known.identity)
}

// values returns a copy of a scenario without its caches, and without the functions that every request brings anew.
func (s *Scenario) values() *Scenario {
	own := *s
	own.Input.Read, own.Input.Forecast, own.Input.split, own.Input.cache, own.Input.filed = nil, nil, nil, nil, nil
	own.results, own.today = nil, nil
	return &own
}

// hasValuesOf compares two results of [Scenario.values]. It covers every field, also a future one, and no function equals another.
func (s *Scenario) hasValuesOf(known *Scenario) bool {
	other := *known
	other.identity = s.identity
	hasSameFiles := len(s.Input.Files) == 0 || s.Input.Inventory == other.Input.Inventory
	return hasSameFiles && reflect.DeepEqual(s, &other)
}

// identified gives a newly loaded scenario an identity, and the results of an earlier one that had it.
func (s *Scenario) identified(identity Identity) *Scenario {
	s.identity = identity
	s.results = Remember(identity.With("results"), func() (*results, bool) { return s.results, true })
	return s
}

// results are all that a scenario calculates from its input on demand, and then remembers.
type results struct {
	merged      byView[func() *cluster.Merged]    // see [Scenario.mergeAll]
	sizes       byView[map[string]*measured.Size] // see [Scenario.measuredSizes]
	bareListing func() *estimate.Cluster          // see [Scenario.bareListing]
}

func resultsOf(s *Scenario) *results {
	return &results{
		merged:      onceByView(func(oneTopic bool) func() *cluster.Merged { return cluster.MergeForSeveral(s.inputOfAll(oneTopic)) }),
		sizes:       onceByView(s.explainSizes),
		bareListing: sync.OnceValue(s.Input.readBareListing),
	}
}

// remembers reports whether the scenario may use its [results]. It uses none while its input can still change: in a [draft], after
// [Scenario.EditInPlace], and once another program has its inventory.
func (s *Scenario) remembers() bool { return s.results != nil && !s.Input.filed.IsLent() }

// EditInPlace prepares a scenario for a caller that changes its settings or its inventory. It then remembers nothing, which would be outdated.
func (s *Scenario) EditInPlace() { s.Input.filed, s.results, s.identity = nil, nil, "" }

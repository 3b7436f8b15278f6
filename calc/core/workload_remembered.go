package core

import (
	"fmt"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/sim"
)

// This file remembers the runs of a workload, which the bounds read many times. The probes of a search for a retention have different
// scenarios with equal workloads, so those share their runs.

const (
	// fewRuns is the maximum number of runs that are remembered. It covers an hourly pattern for ten years, in 4 MiB.
	fewRuns = 100_000
	// fewestSharedRuns take much longer to list than their workload takes to identify.
	fewestSharedRuns = 200
)

// runCache finds the [knownRuns] of a scenario at their first use.
type runCache struct {
	steps []sim.Step
	once  sync.Once
	known *knownRuns
}

// knownRuns holds the runs of a workload from their first use on, unless there are more than fewRuns.
type knownRuns struct {
	expected int64 // see [workload.runs]
	once     sync.Once
	few      []runAt
	isFew    bool
	most     sync.Map // the results of [Scenario.MostBytes], by window and horizon
}

// recentRuns has the runs of about 400 partitions that grow for two years. Its limit is in bytes.
var recentRuns = memo.New(16<<20, func(id string, k *knownRuns) int { return 4<<10 + len(id) + 48*int(k.expected) })

// knownRuns returns what is known of the runs of a workload that has a runCache.
func (w *workload) knownRuns() *knownRuns {
	cache := w.runCache
	cache.once.Do(func() {
		expected, _ := w.runs()
		own := &knownRuns{expected: expected}
		// Steps split the runs, and a series takes as long to identify as to list.
		if len(cache.steps) > 0 || len(w.series) > 0 || expected < fewestSharedRuns || expected > fewRuns {
			cache.known = own
			return
		}
		values := *w // all of them, so that a new field needs no change here
		values.runCache = nil
		cache.known = recentRuns.Get(fmt.Sprint(values), func() *knownRuns { return own })
	})
	return cache.known
}

// runsOfAppends returns the runs of the scenario. The caller must not change them.
func (s *Scenario) runsOfAppends() []runAt {
	if cache := s.work.runCache; cache != nil {
		k := s.work.knownRuns()
		k.once.Do(func() {
			if runs := s.work.listRuns(cache.steps); len(runs) <= fewRuns {
				k.few, k.isFew = runs, true
			}
		})
		if k.isFew {
			return k.few
		}
	}
	return s.work.listRuns(s.steps)
}

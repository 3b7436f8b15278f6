package answer

import (
	"context"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/units"
)

// This file simulates today's cluster with only a part of a change, because an operator may stop after any step.

// partialChange is today's brokers and throughputs with some exported settings, and without them.
type partialChange struct {
	settings  conf.Edits
	changed   *clusterResult
	unchanged func() *clusterResult // simulated on demand; nil if the export is canceled
}

// partialChangeOf simulates some settings, which are as topic:key or for the brokers. It returns nil unless today is a known and valid cluster.
func (r *resolvedPlan) partialChangeOf(ctx context.Context, settings conf.Edits) *partialChange {
	if r.today == nil {
		return nil
	}
	if i := slices.IndexFunc(r.partial, func(s *partialChange) bool { return slices.Equal(s.settings, settings) }); i >= 0 {
		return r.partial[i]
	}
	today := r.source.derived(r.baseline()).asToday()
	c, err := today.in.Cluster()
	if err != nil {
		return nil
	}
	exists := map[string]bool{}
	for i := range c.Description.Topics {
		exists[c.Description.Topics[i].Name] = true
	}
	applied := r.explainingSettings()
	for _, p := range settings {
		if !exists[p.Topic] && len(exists) == 1 { // only the export names it
			p.Topic = ""
		}
		applied = append(applied, p)
	}
	_, after := compared(ctx, today, today.with(applied...), false)
	simulate := func(in *scenario.Scenario) *clusterResult {
		a, err := Cluster{}.withoutDetails().judge(&job{ctx, today.derived(in)})
		if err != nil {
			return nil
		}
		return a.ofCluster()
	}
	s := &partialChange{settings, simulate(after.in), sync.OnceValue(func() *clusterResult { return simulate(after.in.Unchanged()) })}
	if s.changed == nil {
		return nil
	}
	r.partial = append(r.partial, s)
	return s
}

// explainingSettings returns the settings of the change that no command has, but without which compaction and tiering have no size.
func (r *resolvedPlan) explainingSettings() (settings conf.Edits) {
	for _, p := range r.source.forSelected().in.SettingsSince(r.baseline()) {
		row, _, _ := core.SettingOf(p.Key)
		explains := (row.Own || row.Broker) && (row.Group == core.Compacting || row.Group == core.Tiering)
		if explains && !slices.Contains(r.newTopics, p.Topic) {
			settings = append(settings, p)
		}
	}
	return settings
}

// fills returns when a disk is full, if the settings bring that forward. The stop may be nil.
func (s *partialChange) fills() *rollout.Filling {
	if s == nil || s.changed.disks.FullAt() == units.Never || s.unchanged() == nil {
		return nil
	}
	if !rollout.IsSooner(s.changed.disks.FullAt(), s.unchanged().disks.FullAt()) {
		return nil
	}
	return s.changed.filling()
}

// filling returns when the first disk is full.
func (r *clusterResult) filling() *rollout.Filling {
	return &rollout.Filling{At: r.disks.FullAt(), IsDated: !r.hasAssumedPace() && !r.startsEmpty()}
}

// laterSizes returns what one copy of each topic needs in the second half of the simulation, when today's
// records no longer count. The sum has the name "". A topic without a throughput or a measured size has 0.
func (r *clusterResult) laterSizes() map[string]units.Bytes {
	result, isUnknown := r.logDirs, map[string]bool{}
	for _, t := range cluster.UnknownRatesIn(result).Open {
		isUnknown[t.Name] = t.Present == nil
	}
	w := cluster.EvaluationOf(result).Workload.Settled()
	peaks := make([]units.Bytes, len(w.Profiles))
	for i, p := range w.Profiles {
		peaks[i] = p.Peak
		if p.High != nil {
			peaks[i] = slices.Max(p.High.From(w.Len() / 2))
		}
	}
	sizes := map[string]units.Bytes{}
	for _, t := range w.Topics {
		for _, i := range t.Profiles {
			sizes[t.Name] = intmath.Add(sizes[t.Name], peaks[i])
		}
		if isUnknown[t.Name] {
			sizes[t.Name] = 0
		}
		sizes[""] = intmath.Add(sizes[""], sizes[t.Name])
	}
	return sizes
}

package remedy

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Limits on the simulations for one finding. A scenario with more than half of maxEvents still gets two of its own size.
const (
	MaxTrials = 12
	maxEvents = 4_000_000
)

// verifier simulates the candidates for one finding.
type verifier struct {
	search    *Search
	target    Problem
	trials    int   // remaining simulations
	events    int64 // remaining events
	exhausted bool
}

func (s *Search) newVerifier(target Problem) *verifier {
	return &verifier{search: s, target: target, trials: MaxTrials, events: max(maxEvents, 2*s.cost(s.Simulated.Scenario))}
}

// Fixes returns the fixes for a finding, the least harmful first. exhausted reports that a candidate was skipped for its cost.
func (s *Search) Fixes(target Problem, candidates Candidates) (all []Fix, exhausted bool) {
	v := s.newVerifier(target)
	configured := false // a Kafka setting helps on today's disks
	for _, o := range candidates(s) {
		if o.hardware {
			all = append(all, hardwareFixes(s.Hardware, s.Trial)...)
			continue
		}
		if o.lastResort && configured {
			continue
		}
		if fix := v.best(o); fix != nil {
			fix = v.withLargestLimit(fix, o)
			fix.Caveat = o.caveat
			fix.Change.Loss = max(fix.Change.Loss, o.loss)
			fix = v.withLongestTime(fix, o)
			all = append(all, *fix)
			needsLargerDisk := slices.ContainsFunc(fix.Settings, func(p conf.Edit) bool { return p.Sets(conf.Disk) })
			configured = configured || fix.ChangesKafka() && !needsLargerDisk
		}
	}
	return all, v.exhausted
}

func (s *Search) cost(of core.Scenario) int64 { return intmath.Mul(outcome.CostOf(of), s.Topics) }

func hardwareFixes(propose Hardware, t *Trial) (all []Fix) {
	if t.Largest == nil {
		return nil
	}
	for _, found := range propose(t.Largest) {
		fix := Fix{Settings: found.Settings, Effect: brief.Text(found.Effect), Change: found.Change, OfExisting: found.OfExisting, Peak: found.Peak, Remarks: found.Remarks}
		if t.Largest.Horizon <= t.GrowsAfter { // no longer simulation has found the peak
			fix.Until = t.GrowsAfter
		}
		all = append(all, fix)
	}
	return all
}

// best returns the first attempt that passes, and prefers one without side effects.
func (v *verifier) best(o Option) (best *Fix) {
	if o.preferred != nil {
		if fix := v.attempt(o.preferred, o); fix != nil && len(fix.Added) == 0 && !v.raisesPeak(fix) {
			return fix
		}
	}
	for _, settings := range o.attempts {
		fix := v.attempt(settings, o)
		if fix != nil && (o.inOrder || len(fix.Added) == 0) {
			return fix
		}
		best = cmp.Or(best, fix)
	}
	return best
}

// raisesPeak reports whether a fix adds more than 5 % to the peak of a partition.
func (v *verifier) raisesPeak(fix *Fix) bool {
	before := v.search.Peak.Allocated.Bytes
	return fix.After.Peak.Allocated.Bytes-before > before/20
}

// attempt returns a candidate as a fix, or nil if it does not pass.
func (v *verifier) attempt(settings conf.Edits, o Option) *Fix {
	if o.bound != nil {
		return v.attemptAtBound(settings, o.bound)
	}
	makesRoom := v.target.Kind == DiskFull || v.target.Kind == DiskTight
	fix, resolved := v.trial(settings)
	if resolved && !makesRoom && outcome.KeysAssumed(fix.After.Simulated) && !outcome.KeysAssumed(v.search.Simulated) {
		fix.Added = nil // with unique keys as a stand-in, the sizes say nothing about this fix
		return fix
	}
	if fix != nil && o.needsSpace && (resolved || makesRoom) && fix.After.TooFull {
		if larger := hardwareFixes(v.search.LargerDisk, fix.After); larger != nil {
			fix, resolved = v.trial(slices.Concat(settings, larger[0].Settings))
		}
	}
	if !resolved || v.isWorse(fix) || makesRoom && fix.After.TooFull {
		return nil
	}
	return fix
}

// apply returns the settings that change something, and the scenario with them. There are none if Kafka or the service would
// refuse them, or if they must not be advised.
func (s *Search) apply(settings conf.Edits) (change conf.Edits, changed core.Scenario) {
	in := s.Simulated.Scenario.Input()
	for _, p := range settings {
		if given, _ := in.Given(p.Key); p.Value == "" || p.Value == given || !p.Sets(conf.Horizon) && p.Value == in.Get(p.Key) {
			continue
		}
		if s.KeepsRetention && keyset.RetentionAndPolicy.Has(p.Key) || in.Set(p.Key, p.Value) != nil {
			return nil, changed
		}
		change = append(change, p)
	}
	changed, err := core.NewScenario(in)
	if err != nil || s.Refuses(change) || s.Paused && retainsLess(s.Simulated.Scenario.Log(), changed.Log()) {
		return nil, changed
	}
	return change, changed
}

// retainsLess reports whether a change lowers a limit of the local log.
func retainsLess(before, after sim.LogConfig) bool {
	from, to := outcome.LocalRetention(before), outcome.LocalRetention(after)
	return to.Ms >= 0 && (from.Ms < 0 || to.Ms < from.Ms) || to.Bytes >= 0 && (from.Bytes < 0 || to.Bytes < from.Bytes)
}

// run simulates a change, unless the budget is used up.
func (v *verifier) run(s core.Scenario, change conf.Edits) *Trial {
	if v.trials == 0 || v.search.cost(s) > v.events {
		v.exhausted = true
		return nil
	}
	v.trials--
	v.events -= v.search.cost(s)
	return v.search.Try(s, change)
}

// trial simulates some settings, or returns nil. resolved reports that the finding is gone.
func (v *verifier) trial(settings conf.Edits) (fix *Fix, resolved bool) {
	change, s := v.search.apply(settings)
	if change == nil {
		return nil, false
	}
	after := v.run(s, change)
	if after == nil {
		return nil, false
	}
	fix = &Fix{Settings: change, After: after, Until: after.GrowsAfter, Change: v.search.sinceToday(effect.OfRuns(v.search.Simulated, after.Simulated), change)}
	resolved = true
	for _, p := range after.Problems {
		switch {
		case p.Kind == SizeLimits && !p.Warn: // it only informs
		case p.Row == v.target.Row:
			resolved = false
		case !slices.ContainsFunc(v.search.Problems, func(old Problem) bool { return old.Row == p.Row && old.Warn == p.Warn }):
			fix.Added = append(fix.Added, p)
		}
	}
	return fix, resolved
}

// isWorse reports whether a fix causes a more severe finding, or makes a disk that fills up do so sooner.
func (v *verifier) isWorse(fix *Fix) bool {
	if fix.OnlyHorizon() {
		return false // a longer simulation reveals problems but causes none
	}
	before, after := v.search.Simulated.Disk, fix.After.Simulated.Disk
	if before != nil && after != nil && before.Full.At != units.Never && after.Full.At < before.Full.At-before.Full.At/100 {
		return true
	}
	return slices.ContainsFunc(fix.Added, func(p Problem) bool {
		switch {
		case p.Kind == ShortHorizon:
			return false
		case p.Kind == DiskFullLater && v.target.Kind.IsOfDisk():
			return fix.After.TooFull
		case p.Kind == DiskFull || p.Kind == DiskFullLater:
			return true
		case p.Warn != v.target.Warn:
			return p.Warn
		}
		return p.Row < v.target.Row
	})
}

// sinceToday returns the effect of a change on the running topic. asked is its effect on the settings that were asked about,
// which may keep records that do not exist yet.
func (s *Search) sinceToday(asked effect.Effect, change conf.Edits) effect.Effect {
	today := effect.ConfigOf(s.Today)
	planned := effect.ConfigOf(s.Simulated.Scenario.Input())
	isWhatIf := func(p conf.Edit) bool { return today[p.Key] != planned[p.Key] }
	if !slices.ContainsFunc(change, isWhatIf) {
		return asked
	}
	return effect.OfSettings(s.Today, change...)
}

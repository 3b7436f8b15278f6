package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file solves for the maximum size of autoscaling, with steps that keep up.

// autoscale gives the solver those disks, unless their size is the question.
func (s *solver) autoscale(c *scenario.Cluster) {
	if s.target == Disk {
		return
	}
	c.Autoscale(false)
	if a := cluster.AutoscalingOf(c.Description); a != nil {
		s.template, s.disk = s.template.WithAutoscaling(*a), a.Most
	}
}

// policyOf returns the autoscaling of an attempt, which must have some.
func policyOf(a *attempt) usage.Autoscaling { return cluster.Paced(a.placement.Autoscaling, a.topics) }

// checkSteps lets an attempt that fits at the maximum size fail if autoscaling may not provide that in time.
func (s *solver) checkSteps(a *attempt) {
	if !a.fits || a.placement.Autoscaling == nil {
		return
	}
	limiting := usage.Case{Fullest: a.limiting.Fullest, Failure: failures[a.limiting.kind]}
	scaled := policyOf(a).WithMargin().Follow(limiting, usage.GrowingDisks{DiskGrowth: s.diskGrowth(a)}, a.workload.Span)
	if !scaled.Holds() {
		a.fits, a.lag, s.lagged = false, &scaled, true
	}
}

// boughtDisk returns the disk of a broker before autoscaling.
func (a *attempt) boughtDisk() calc.Bytes { return a.placement.Autoscaling.BoughtSize(a.disk) }

// autoscaleCases gives each case the size that its disks reach. One whose steps do not keep up is above the limit.
func (s *solver) autoscaleCases(r *Solution, a *attempt) {
	if a.placement.Autoscaling == nil {
		return
	}
	for i := range r.diskCases {
		c := &r.diskCases[i]
		if c.Contents == nil {
			continue
		}
		failure := failures[c.Kind]
		scaled := policyOf(a).Follow(usage.Case{Fullest: c.Fullest, Failure: failure}, c.Growth, c.Span)
		c.scaled, c.Fullest.SizeAtPeak = &scaled, scaled.Size
		c.UsagePermille = format.Permille(c.Fullest.Peak, scaled.Size)
		if !scaled.Holds() {
			lagging := brief.Lagging{Scaled: scaled, Disk: brief.FullestBroker, Lost: failure, IsUndated: c.Kind == TrafficDoubled}
			found := lagging.Headline(brief.Words{Units: s.units})
			c.WithinLimit, c.Full, c.Note = false, c.Full || scaled.Fails(), lagging.Note()
			c.Sentence = format.SpellOut(brief.Words{Units: s.units}.Sentences(found, found.Then))
		}
	}
	r.Normal = r.diskCases[0].Case
}

// MaximumOf returns the size that autoscaling allows in a solution, or 0.
func MaximumOf(r *Solution) calc.Bytes {
	if len(r.diskCases) == 0 || r.diskCases[0].scaled == nil {
		return 0
	}
	return r.diskCases[0].scaled.Most
}

// addAutoscaling names the size that the disks reach, with the solved value or else with the given size limits.
func (s *solver) addAutoscaling(d *brief.Draft, r *Solution, a *attempt, isSolved bool) {
	c := r.deciding()
	if c.scaled == nil {
		return
	}
	if !a.fits { // the size is only that of the closest attempt
		d.UsesAutoscaling = true
		return
	}
	scaled := fit.Autoscaled{Lagging: brief.Lagging{Scaled: *c.scaled, Disk: brief.FullestBroker, Lost: failures[c.Kind]}, Peak: c.level()}
	if isSolved && scaled.LacksRates && scaled.Size > scaled.Start { // the status of a solved value does not depend on the throughput
		scaled.LacksRates = false
		d.Say(brief.Risk, "The answer holds only if autoscaling keeps up. Set topic.produce to check that.")
	}
	if !s.scenario.IsCompared() || s.scenario.BeforeChange().Autoscales() {
		scaled.Today = s.scenario.UsedBytes()
	}
	scaled.AddTo(d)
	switch {
	case !isSolved || !s.lagged:
	case s.survive == Normal:
		d.Say(brief.Risk, "The pace of autoscaling limits this answer, and not its maximum. The answer holds with pauses of 24 hours between steps.")
	default:
		d.Say(brief.Risk, fmt.Sprintf("The data must also fit before each step of autoscaling. A lower %s leaves more room for that.", scenario.TargetKey))
	}
}

// explainLag says why the closest attempt does not fit, although it would at the maximum size.
func (s *solver) explainLag(r *Solution, a *attempt) {
	w := brief.Words{Units: s.units}
	found := brief.Lagging{Scaled: *a.lag, Disk: brief.FullestBroker, Lost: failures[a.limiting.kind], IsUndated: true}.Headline(w)
	switch s.target {
	case Brokers:
		r.Brokers = nil
	case Retention:
		r.RetentionMs = nil
	}
	r.problem("disk", "%s; use larger disks, or a lower %s", format.SpellOut(found.Phrase(w).String()), scenario.TargetKey)
}

// higherMaximum returns the fix that raises the maximum of autoscaling, if that is enough.
func (s *solver) higherMaximum(a *attempt, least calc.Bytes) (fix testedFix, ok bool) {
	policy := a.placement.Autoscaling
	if policy == nil || a.lag != nil {
		return fix, false
	}
	for _, needed := range slices.Compact([]calc.Bytes{least, min(2*least, policy.Steps.Most), policy.Steps.Most}) {
		if setting, most, isSold := fit.HigherMaximum(*policy, needed, s.units); isSold && most > policy.Most {
			if fix, ok = s.test(a, []calc.Pair{setting}); ok || !s.mayTryAgain(a) {
				break
			}
		}
	}
	return fix, ok
}

package solver

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file sizes a service for the workload that the user has described, where a default would cut that workload short or reject it.
// The answer is that of the same question with the needed settings, and it names them.

// answerWithNeeds solves the question. If it is for the storage at a service, the answer has the size limits that keep the specified
// retention times, and the plan, units, brokers or partitions with which the service accepts the topics.
func (s *solver) answerWithNeeds() (*Solution, error) {
	if s.solvesThroughLimits() {
		return s.answerThroughLimits()
	}
	if s.service.Offer == nil || s.target != Disk {
		return s.answer()
	}
	counts, limits := s.neededLimits()
	order, limited := counts, s
	if limits != nil {
		var err error
		if limited, err = s.withNeeds(slices.Concat(counts, limits)); err != nil {
			return nil, err
		}
	}
	r, err := limited.storage()
	if err != nil {
		return nil, err
	}
	if r.blamed != nil { // the first fix changes only what was assumed
		needed := r.fixes[0].settings
		if ordered, err := limited.withNeeds(needed); err == nil {
			ordered.ordered = needed
			if accepted, err := ordered.storage(); err == nil && accepted.Fits {
				r = accepted
				order = slices.Concat(counts, needed)
			}
		}
	}
	r.addNeeds(order, limits)
	return r, nil
}

// withOrder adds the settings that an answer was solved with to one of its fixes, whose figure rests on them too. With the fix alone, the
// question would find others.
func (s *solver) withOrder(fix brief.Fix) brief.Fix {
	if s.ordered == nil {
		return fix
	}
	fix.Settings = slices.Concat(entered(s.ordered), fix.Settings)
	if fix.Short != "" {
		fix.Short = asEntered(s.ordered) + " " + fix.Short
	}
	return fix
}

// storage solves for the disk or the storage to order.
func (s *solver) storage() (*Solution, error) {
	if s.ordersReservation() {
		return s.reservation()
	}
	return s.answer()
}

// withNeeds returns the solver for the user's own question with some settings added.
func (s *solver) withNeeds(settings []core.Pair) (*solver, error) {
	other, err := s.withScenario(s.scenario.With(nil, settings))
	other.ofFix = false
	return other, err
}

// neededLimits returns a size limit for each topic whose retention time the service's default limit would end early. counts raises the
// assumed partition counts with which a limit would exceed the service's maximum.
func (s *solver) neededLimits() (counts, limits []core.Pair) {
	timed := *s
	timed.varied = nil
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		if s.isCutByDefault(s.topics, t) && !limit.IsForever(cluster.LogOf(s.topics, t).RetentionMs) { // no limit keeps records forever
			timed.varied = append(timed.varied, i)
		}
	}
	if timed.varied == nil {
		return nil, nil
	}
	sizes, _, err := timed.limitsThatKeepTime()
	if err != nil {
		return nil, nil // the answer is then for the default limits, and asks for others
	}
	req, _ := s.service.Request(s.topics) // the scenario has validated the options
	_, most := boundsOf(req, "retention.bytes")
	assumed := cluster.ChoicesOf(s.topics).Partitions
	for _, i := range timed.varied {
		t, size := &s.topics.Topics[i], sizes[i]
		// A throughput per partition or a skew would not be divided evenly among more partitions.
		if in := s.topics.TopicInput(t); size > most && assumed[t.Name] > 0 && !in.IsSet("produce") && !in.IsSet("skew") {
			usable := s.units.DownAsSetting(most) // the limit is rounded up as it is printed
			times := intmath.MulDivUp(int64(size), 1, int64(usable))
			size = units.Bytes(intmath.MulDivUp(int64(size), 1, times))
			counts = append(counts, core.Pair{Key: s.keyOf(t, "partitions"), Value: strconv.FormatInt(times*int64(t.Partitions), 10)})
		}
		limits = append(limits, core.Pair{Key: s.keyOf(t, "retention.bytes"), Value: s.units.SettingUp(size)})
	}
	differs := func(p core.Pair) bool { return p.Value != limits[0].Value }
	if len(limits) == len(s.topics.Topics) && !slices.ContainsFunc(limits, differs) {
		return counts, s.forAll("retention.bytes", limits[0].Value)
	}
	return counts, limits
}

// addNeeded lists some settings without which a solution does not hold.
func (r *Solution) addNeeded(settings []core.Pair) {
	for _, p := range settings {
		r.Fixes = append(r.Fixes, Fix{p.Key, p.Value, fmt.Sprintf("The answer needs %s=%s.", p.Key, p.Value)})
	}
}

// addNeeds makes a solution name the settings that it was solved with, and that the user has not entered.
func (r *Solution) addNeeds(order, limits []core.Pair) {
	needed := slices.Concat(order, limits)
	if len(needed) == 0 {
		return
	}
	entry := brief.Entry{Rank: brief.Risk, Clause: brief.Needs{Settings: entered(needed)}}
	if len(order) == 0 {
		entry.Clause = brief.NeedsSizeLimit{Settings: entered(limits), MayBeLower: r.SolvedFor != Disk}
	} else if len(limits) > 1 { // the fix lists them
		entry.Clause = brief.Words{}.Say("%s; %s", brief.Needs{Settings: entered(order)}, brief.NeedsSizeLimit{Settings: entered(limits)})
	}
	r.Headline += "; " + entry.Clause.Phrase(brief.Words{}).String()
	if r.Fits {
		r.addNeeded(needed)
		fix := brief.Fix{Settings: entered(needed), Effect: "the service then accepts the topics"}
		fix.IsInHeadline = limits == nil && len(needed) <= mostListedSettings
		if limits != nil {
			fix.Effect = "keeps the retention time, up to this throughput"
		}
		if len(needed) > mostListedSettings {
			fix.Short = asEntered(needed[:1]) + " …"
		}
		if r.SolvedFor == Disk || len(r.Topics) > 1 { // otherwise the next step sets the limit
			entry.Fixes = []brief.Fix{fix}
		}
	}
	draft, plan := r.Draft, r.Plan
	r.Draft = func() brief.Draft {
		d := draft()
		d.Add(entry)
		return d
	}
	r.Plan = func() *Plan {
		p := plan()
		if p != nil && r.Fits {
			p.Solved = slices.Concat(p.Solved, needed)
		}
		return p
	}
}

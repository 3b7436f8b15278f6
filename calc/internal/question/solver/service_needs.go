package solver

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file sizes a service for the workload that the user has described, where a default would cut that workload short or reject it.
// The answer is that of the same question with the needed settings, and it names them.

// answerWithNeeds is [job.answer]. If the problem is the storage at a service, the answer has the size limits that keep the specified
// retention times, and the plan, units, brokers or partitions with which the service accepts the topics.
func (j job) answerWithNeeds(p *problem.Problem) (*Solution, error) {
	if p.Service().Offer == nil || !p.DiskIsOpen() {
		return j.answer(p)
	}
	counts, limits := j.neededLimits(p)
	if limits != nil {
		var err error
		if p, err = p.With(slices.Concat(counts, limits), j.progress); err != nil {
			return nil, err
		}
	}
	r, err := j.answer(p)
	if err != nil {
		return nil, err
	}
	if r.headline.blamed != nil { // the first fix changes only what was assumed
		needed := r.fixes[0].settings
		if ordered, err := p.With(needed, j.progress); err == nil {
			if accepted, err := j.answer(ordered); err == nil && accepted.Fits {
				r = accepted
				r.order.replacing = needed
			}
		}
	}
	r.addNeeds(slices.Concat(counts, r.order.replacing), limits)
	return r, nil
}

// neededLimits returns a size limit for each topic whose retention time the service's default limit would end early. counts raises the
// assumed partition counts with which a limit would exceed the service's maximum.
func (j job) neededLimits(p *problem.Problem) (counts, limits conf.Edits) {
	var timed []int
	for i := range p.Topics().Topics {
		t := &p.Topics().Topics[i]
		if p.IsCutByDefault(p.Topics(), t) && !limit.IsForever(cluster.LogOf(p.Topics(), t).RetentionMs) { // no limit keeps records forever
			timed = append(timed, i)
		}
	}
	if timed == nil {
		return nil, nil
	}
	sizes, err := search.LimitsThatKeepTime(p, j.progress, timed)
	if err != nil {
		return nil, nil // the answer is then for the default limits, and asks for others
	}
	req, _ := p.Service().Request(p.Topics()) // the scenario has validated the options
	_, most := search.BoundsOf(req, conf.RetentionBytes)
	assumed := cluster.ChoicesOf(p.Topics()).Partitions
	for _, i := range timed {
		t, size := &p.Topics().Topics[i], sizes[i]
		// A throughput per partition or a skew would not be divided evenly among more partitions.
		if in := p.Topics().TopicInput(t); size > most && assumed[t.Name] > 0 && !in.IsSet(conf.Produce) && !in.IsSet(conf.Skew) {
			usable := p.Units().DownAsSetting(most) // the limit is rounded up as it is printed
			times := intmath.MulDivUp(int64(size), 1, int64(usable))
			size = units.Bytes(intmath.MulDivUp(int64(size), 1, times))
			counts = append(counts, p.ForTopic(t, conf.Partitions.To(times*int64(t.Partitions))))
		}
		limits = append(limits, p.ForTopic(t, conf.RetentionBytes.ToText(p.Units().SettingUp(size))))
	}
	differs := func(setting conf.Edit) bool { return setting.Value != limits[0].Value }
	if len(limits) == len(p.Topics().Topics) && !slices.ContainsFunc(limits, differs) {
		return counts, p.ForAll(limits[0].For(""))
	}
	return counts, limits
}

// addNeededLimits puts the size limits that a solved retention time or throughput needs into the headline, and among the solved settings.
func (de *describer) addNeededLimits(r *Solution, a *search.Attempt) {
	r.addNeeded(de.words.unknown().settings(a))
	var limits conf.Edits
	for _, i := range slices.Sorted(maps.Keys(a.NeededLimits)) {
		limits = append(limits, de.problem.ForTopic(&a.Topics.Topics[i], conf.RetentionBytes.ToText(de.problem.Units().SettingUp(a.NeededLimits[i]))))
	}
	r.addNeeds(nil, limits)
}

// addNeeded lists some settings without which a solution does not hold.
func (r *Solution) addNeeded(settings conf.Edits) {
	for _, p := range settings {
		r.Fixes = append(r.Fixes, Fix{p.Target(), p.Value, fmt.Sprintf("The answer needs %s.", p)})
	}
}

// addNeeds makes a solution name the settings that it was solved with, and that the user has not entered.
func (r *Solution) addNeeds(order, limits conf.Edits) {
	needed := slices.Concat(order, limits)
	if len(needed) == 0 {
		return
	}
	entry := brief.Entry{Rank: brief.Risk, Clause: brief.Needs{Settings: brief.Arguments(needed)}}
	if len(order) == 0 {
		entry.Clause = brief.NeedsSizeLimit{Settings: brief.Arguments(limits), MayBeLower: r.SolvedFor != Disk}
	} else if len(limits) > 1 { // the fix lists them
		entry.Clause = brief.Words{}.Say("%s; %s", brief.Needs{Settings: brief.Arguments(order)}, brief.NeedsSizeLimit{Settings: brief.Arguments(limits)})
	}
	r.Headline += "; " + entry.Clause.Phrase(brief.Words{}).String()
	if r.Fits {
		r.addNeeded(needed)
		fix := brief.Fix{Settings: needed, Effect: "the service then accepts the topics"}
		fix.IsInHeadline = limits == nil && len(needed) <= mostListedSettings
		if limits != nil {
			fix.Effect = "keeps the retention time, up to this throughput"
		}
		if len(needed) > mostListedSettings {
			fix.Short = brief.AsTyped(needed[:1]...) + " …"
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

// withOrder adds the settings that an answer was solved with to one of its fixes, whose figure rests on them too. With the fix alone, the
// question would find others.
func (dr *drafter) withOrder(fix brief.Fix) brief.Fix {
	r := dr.solution
	if r.order.replacing == nil {
		return fix
	}
	fix.Settings = slices.Concat(r.order.replacing, fix.Settings)
	if fix.Short != "" {
		fix.Short = brief.AsTyped(r.order.replacing...) + " " + fix.Short
	}
	return fix
}

// withNeededLimit returns the solved configs of a topic with its size limit, which is no optional guard here. It also updates r.RetentionBytes.
func withNeededLimit(r *Solution, config map[string]int64, size units.Bytes) map[string]int64 {
	if r.RetentionBytes == nil || size > *r.RetentionBytes {
		r.RetentionBytes = &size
	}
	all := map[string]int64{}
	maps.Copy(all, config)
	all["retention.bytes"] = int64(size)
	return all
}

// IsOptional reports whether a config of [TopicResult] is only suggested as a guard, and was not simulated.
func IsOptional(r *Result, key string) bool {
	return r.SolvedFor == Retention && r.StorageKey != "storage" && strings.HasSuffix(key, ".bytes")
}

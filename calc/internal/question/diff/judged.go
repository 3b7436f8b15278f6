package diff

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file hands the disks to the cluster, and takes its verdict.

// Sides returns the cluster before and after the change. Both are nil if it has no disks, service, quota or running brokers to judge.
func (r *Result) Sides() (today, changed *scenario.Scenario) {
	after := r.change.After
	canFail := r.Disk != nil || after.Service.Offer != nil || cluster.HasUploadQuota(after.Description) || cluster.NamesBrokers(after.Description)
	if len(after.Description.Topics) == 0 || !canFail {
		return nil, nil
	}
	r.facts.IsEmpty = r.isEmpty()
	return r.change.Sides(r.facts)
}

// StartsEmpty reports whether the cluster has no topic before the change.
func (r *Result) StartsEmpty() bool { return len(r.change.Before.Description.Topics) == 0 }

// RaisesUsage reports whether some disk can get fuller by more than a negligible amount.
func (r *Result) RaisesUsage() bool {
	d := r.Disk
	lowersQuota := slices.ContainsFunc(r.defaults.Settings, func(s Setting) bool { return s.Key == upload.QuotaKey && s.isLowered() })
	if lowersQuota || r.steps.Len() > 0 || d == nil {
		return d != nil || lowersQuota || r.mayAdd()
	}
	return d.Exceeded || r.some((*Topic).growsInUsedSpace) || r.losesStorage() || r.defaultsGrow() || r.addsToDisks() || r.segmentsMayPassLimit() ||
		d.grows && d.After.Peak-d.Before.Peak > d.After.Size/negligibleShare ||
		r.some(func(t *Topic) bool {
			return t.mayGrow() || t.keepsLonger() || t.growsFromUnknown() || t.Before.Basis == Throughput && t.after != nil && t.after.Partitions > t.before.Partitions
		})
}

// growsInUsedSpace reports whether a topic within disk.used may need more space, which no level includes.
func (t *Topic) growsInUsedSpace() bool { return t.after != nil && t.after.isUnsized && t.grows() }

// RaisesSomeTopic reports whether some topic needs more space, even if others free as much.
func (r *Result) RaisesSomeTopic() bool { return r.Disk != nil && r.Disk.grows }

// MayHideChange reports whether some input that changes is not applied, so that the change may do more than the figures show.
func (r *Result) MayHideChange() bool { return len(r.change.Gaps) > 0 }

// HasOnlyLooseLimits reports whether the disks are above the usage limit only at size limits that were as loose before. Those predict nothing.
func (r *Result) HasOnlyLooseLimits() bool {
	return r.Disk != nil && !r.Disk.Exceeded && !r.simulated && !r.hasUsedSpace && r.Disk.above(r.Disk.Fullest)
}

// JudgedBy gives the disks the sizes that autoscaling reaches in a comparison of the [Result.Sides].
func (r *Result) JudgedBy(c *fit.Cluster) {
	d := r.Disk
	if d == nil {
		return
	}
	if c.CountsGrowth() && c.Disks.Scenario.Today().DiskUsed() != "" { // the growth says how today's usage goes on
		r.Assumed = slices.DeleteFunc(slices.Clone(r.Assumed), func(a core.Assumption) bool { return a.Key == "today" })
	}
	reached := func(c *fit.Cluster) units.Bytes { return c.Disks.Bar(c.Worst, units.Never).Enlarged.AtPeak }
	if d.After.sizeAtPeak, d.Fullest.sizeAtPeak = reached(c), reached(c); c.Baseline != nil {
		d.Before.sizeAtPeak = reached(c.Baseline)
	}
	d.lags = c.IsAutoscaled() && c.Scaled().Fails() && d.After.Peak > d.Before.Peak
}

// LedBy returns the draft of the disks with what only the draft of the change knows.
func (r *Result) LedBy(d, own brief.Draft) brief.Draft {
	d = r.namingUncounted(d)
	verdict := d.Brief()
	r.ofDisks, r.AboutDisks = verdict.Headline, []string{verdict.Cause}
	d.Question, d.Figures, d.IsInFigures, d.Next, d.Price = own.Question, own.Figures, own.IsInFigures, own.Next, own.Price
	d.Unused = slices.DeleteFunc(slices.Clone(own.Unused), func(key string) bool { return !slices.Contains(d.Unused, key) })
	d.Gaps = slices.Concat(own.Gaps, d.Gaps)
	_, entries := own.Apart()
	for _, e := range entries {
		if e.Rank == brief.Answer {
			d.Add(brief.Entry{Rank: brief.Loss, Alerts: e.Alerts, Status: e.Status})
			d.Say(brief.Risk, d.Words().Sentences(r.whatChanges(core.Printable, nil)...))
		} else if e.Rank == brief.Loss || e.Says != nil {
			d.Add(e)
		}
	}
	return d
}

// namingUncounted returns the draft of the disks. If a topic of unknown size changes, the new usage and the fixes say that they leave it out.
func (r *Result) namingUncounted(d brief.Draft) brief.Draft {
	changed := r.filter(func(t *Topic) bool { return t.Settings != nil || t.before == nil })
	changed = slices.DeleteFunc(changed, func(t *Topic) bool { return !slices.Contains(r.uncounted, t.after) })
	if len(changed) == 0 {
		return d
	}
	w, without := d.Words(), withoutTopics(len(changed))
	noted := func(text string) string { return w.Join("; ", brief.Text(text), brief.Text(without)).String() }
	d, entries := d.Apart()
	d.Bars, d.Rows = slices.Clone(d.Bars), slices.Clone(d.Rows)
	for _, bars := range [][]brief.Bar{d.Bars, d.Rows} {
		for i, bar := range bars {
			if bar.Side == brief.WithTheChange && (bar.Status != brief.Fails || !r.some((*Topic).growsInUsedSpace)) { // else its date is "at the latest"
				bars[i].Note = noted(bar.Note)
			}
		}
	}
	for _, e := range entries {
		e.Fixes = slices.Clone(e.Fixes)
		for i, f := range e.Fixes {
			e.Fixes[i].Effect, e.Fixes[i].Remarks = noted(f.Effect), append(slices.Clip(f.Remarks), without)
		}
		d.Add(e)
	}
	return d
}

// AsFixesOfFiles returns those of some fixes that the tools accept. A setting applies to both sides, so it would hide a change of the same value.
func (r *Result) AsFixesOfFiles(fixes []brief.Fix) []brief.Fix {
	fixes = slices.DeleteFunc(slices.Clone(fixes), func(f brief.Fix) bool { return r.IsRefused() || r.change.Refusal(f.Settings...) != "" })
	for i, f := range fixes {
		if slices.ContainsFunc(f.Settings[:min(len(f.Settings), 1)], func(p conf.Edit) bool {
			return p.Target() != "placement" && (r.brokerChanges != nil || p.Topic != "" || scenario.AffectsSize(p.Target()) && !cluster.IsBrokerKey(p.Target()))
		}) {
			fixes[i].Effect += "; set it in the files"
		}
	}
	return fixes
}

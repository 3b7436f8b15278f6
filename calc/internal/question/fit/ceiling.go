package fit

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file judges the disks by the ceiling of their service, which may act before they are full.

// judgeCeiling finds the ceiling, and when the simulation or disk.growth takes each disk there.
func (c *Cluster) judgeCeiling() {
	c.ceiling = c.input.Ceiling(usage.Fullest{}, 0)
	c.stayBelowCeiling()
	c.growth = c.observeGrowth()
	c.thresholds = c.simulatedThresholds()
}

// stayBelowCeiling lowers the usage limit to a threshold below it, so that no fix ends above either. An instance has the limit that
// its service recommends, like a solved one.
func (c *Cluster) stayBelowCeiling() {
	size := c.Cluster.SmallestDir()
	if !c.ceiling.IsThreshold() || size == 0 {
		return
	}
	percent := max(intmath.MulDiv(int64(c.ceiling.Of(size)), 100, int64(size)), 1)
	if c.followsInstance() {
		percent = c.input.Service.Limits.UsagePercent
	}
	if share := percent * scenario.Whole / 100; share < c.Goals.UsageLimit() {
		c.Goals.MaxUsage, c.input.MaxUsage = share, share
	}
}

// differsFromToday reports whether the cluster is not that of today.
func (c *Cluster) differsFromToday() bool {
	return c.isProposed || c.IsCompared() && !c.ChangesNothing()
}

// judgedDisks returns each log directory in normal operation, or an instance as one disk. It also returns what each stores today, or 0.
func (c *Cluster) judgedDisks() (disks []usage.Fullest, today []calc.Bytes) {
	if c.isInstance() {
		instance, used := c.instance()
		return []usage.Fullest{instance}, []calc.Bytes{used}
	}
	today = cluster.MeasuredByDir(c.result)
	isSteady := c.StartsSteady(c.input.Description) && !c.IsCompared()
	for i := range c.result.Dirs {
		disks = append(disks, cluster.AsDisk(&c.result.Dirs[i]))
		if isSteady {
			today[i] = disks[i].Peak
		}
	}
	return disks, today
}

// simulatedThresholds returns when each of the [Cluster.judgedDisks] reaches the threshold without disk.growth. It is nil if the ceiling is none.
func (c *Cluster) simulatedThresholds() (all []brief.FullAt) {
	if !c.ceiling.IsThreshold() {
		return nil
	}
	disks, today := c.judgedDisks()
	isChanged := c.differsFromToday()
	// The swing of disk.used is invented, and a size limit has no time.
	followsLogs := !(c.growth != nil && c.growth.Today != nil && c.DiskUsed() != "") && !cluster.UnknownRatesIn(c.result).Any() &&
		!cluster.KeysAssumed(c.result) && (!c.isInstance() || c.followsInstance())
	isRunning := c.growth != nil || c.IsCompared() || !cluster.LacksSizes(c.input.Description)
	for i, disk := range disks {
		when, level := brief.FullAt{At: calc.Never, Ceiling: c.ceiling}, c.ceiling.Of(disk.Size)
		switch {
		case disk.Size == 0 || !isRunning && c.Fails():
		case today[i] >= level && (!isChanged || c.isProposed) && today[i] <= disk.Size:
			when.At, when.Now = 0, !isChanged
		case followsLogs:
			when.At = usage.FirstAt(disk.Series, level, c.result.Span)
			if when.At == 0 && !isChanged {
				when.At, when.Within = c.result.Span, true
			}
		}
		all = append(all, when)
	}
	return all
}

// firstThreshold returns the index of the first disk that reaches the threshold without disk.growth, or -1.
func (c *Cluster) firstThreshold() int {
	first := -1
	for i, when := range c.thresholds {
		if when.At != calc.Never && (first < 0 || when.At < c.thresholds[first].At) {
			first = i
		}
	}
	return first
}

// simulatedEnd returns when the first disk reaches its ceiling without disk.growth, or Never.
func (c *Cluster) simulatedEnd() calc.Millis {
	end := calc.Never
	if !c.isInstance() {
		end = firstFull(c.result)
	}
	if i := c.firstThreshold(); i >= 0 {
		end = min(end, c.thresholds[i].At)
	}
	return end
}

// simulatedThreshold returns when a disk reaches the threshold, or nil if none does before disk.growth takes it there.
func (c *Cluster) simulatedThreshold() *brief.FullAt {
	if i := c.firstThreshold(); i >= 0 && !c.FillsAsObserved() {
		return &c.thresholds[i]
	}
	return nil
}

// ReachesCeiling reports whether disk.growth takes a disk to its ceiling in the time to plan for, or the logs take it to a threshold.
func (c *Cluster) ReachesCeiling() bool { return c.FillsAsObserved() || c.simulatedThreshold() != nil }

// thresholdFinding is the verdict on a [Cluster.simulatedThreshold].
func (c *Cluster) thresholdFinding(when brief.FullAt) brief.Finding {
	var w brief.Words
	var blocks brief.Part
	disks, today := c.judgedDisks()
	i, name := c.firstThreshold(), c.fullestName()
	found := brief.Finding{Fact: brief.FillsUp{Disk: name, FullAt: when}}
	level := brief.Usage{Disk: name, Amount: brief.Amount{Bytes: disks[i].Peak, Size: disks[i].Size}}
	switch {
	case when.Now:
		level.Bytes, level.Basis = today[i], brief.Measured
		blocks = c.alsoBlocks(level.Amount)
	case c.differsFromToday():
		if c.IsCompared() && !c.fromToday().hasDates() {
			when.At = 0
		}
		found.Fact = w.Say("%s, %s", brief.WithChange{}, brief.FillsUp{Disk: name, FullAt: when})
	}
	found.Then = brief.Several{level, c.atThreshold(), blocks}
	return found
}

// alsoBlocks says that a usage has also reached a higher threshold, at which the service blocks writes. Otherwise it returns nil.
func (c *Cluster) alsoBlocks(used brief.Amount) brief.Part {
	for _, g := range c.input.Service.Limits.Thresholds {
		if g.Effect == provider.Blocked && g.Percent > c.ceiling.Percent && used.Bytes >= (usage.Ceiling{Percent: g.Percent}).Of(used.Size) {
			return brief.Words{}.Say("from %d %%, it also blocks writes", g.Percent)
		}
	}
	return nil
}

// atThreshold returns the sentences that follow the date of the ceiling.
func (c *Cluster) atThreshold() brief.AtThreshold {
	t := brief.AtThreshold{Ceiling: c.ceiling, Disk: c.fullestName()}
	if c.ceiling.Proviso == usage.IfDynamicRetention {
		t.Full = firstFull(c.result)
		if c.growth != nil {
			t.Full = min(t.Full, c.growth.sizeAt)
		}
	}
	return t
}

// addThreshold leads with a [Cluster.simulatedThreshold], and reports whether there is one.
func (c *Cluster) addThreshold(d *brief.Draft) bool {
	when := c.simulatedThreshold()
	if when == nil {
		return false
	}
	found := c.thresholdFinding(*when)
	d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: found, Holds: found})
	return true
}

// markThreshold gives the bar of one of the [Cluster.judgedDisks] the time at which it reaches the threshold without disk.growth.
func (c *Cluster) markThreshold(bar *brief.Bar, i int) {
	if c.thresholds != nil && c.thresholds[i].At != calc.Never && (c.growth == nil || c.thresholds[i].At <= c.growth.fullByDir[i]) {
		bar.Status, bar.Note = brief.Fails, c.thresholds[i].Phrase(brief.Words{}).String()
	}
}

// drawThreshold adds the threshold to the course of a disk.
func (c *Cluster) drawThreshold(course *usage.Course) {
	if !c.ceiling.IsThreshold() || course.Size == 0 {
		return
	}
	var w brief.Words
	course.Threshold, course.Action = c.ceiling.Of(course.Size), brief.Acted(c.ceiling.Action).Phrase(w).Capital()
	if when := c.simulatedThreshold(); when != nil {
		course.FullAt, course.Full = when.At, when.Phrase(w).Capital()
	}
}

// ceilingFinding is the verdict on disks for which [Cluster.ReachesCeiling] holds.
func (c *Cluster) ceilingFinding() brief.Finding {
	if when := c.simulatedThreshold(); when != nil {
		return c.thresholdFinding(*when)
	}
	return c.growthFinding()
}

// Breach returns the [Cluster.ReachesCeiling] as the verdict of a service's rule. ok is false if there is none.
func (c *Cluster) Breach() (v provider.Verdict, ok bool) {
	svc := &c.input.Service
	if svc.Offer == nil || !c.ReachesCeiling() {
		return v, false
	}
	found := c.ceilingFinding()
	sentence := format.SpellOut(brief.Words{Units: c.Units}.Sentences(found, found.Then))
	v = provider.Verdict{Service: svc.Offer.ID, Effect: provider.Blocked, Sentence: sentence}
	var rule *provider.Rule
	if c.ceiling.IsThreshold() {
		rule = svc.UsageRule()
		isFirst := func(g provider.Rung) bool { return g.Percent == c.ceiling.Percent && g.Free == c.ceiling.Free }
		v.Effect = svc.Limits.Thresholds[slices.IndexFunc(svc.Limits.Thresholds, isFirst)].Effect
	} else if c.ceiling.Largest > 0 {
		rule, v.Effect = svc.AutoscalingRule(), provider.Outgrown
	}
	if rule != nil {
		v.Rule, v.Error, v.Source = rule.ID, rule.Error, rule.Source
	}
	return v, true
}

package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file judges the disks by the ceiling of their service, which may act before they are full.

// stayBelow lowers the usage limit to a threshold below it, so that no fix ends above either. The advice of a service lowers only the
// default. size is that of the smallest disk, or 0.
func (d *Disks) stayBelow(ceiling usage.Ceiling, size units.Bytes) {
	threshold := cmp.Or(ceiling.Percent, 100)
	if ceiling.Free > 0 && size > 0 {
		threshold = max(intmath.MulDiv(int64(ceiling.Of(size)), 100, int64(size)), 1)
	}
	percent := threshold
	if d.Goals.Usage.Share == 0 {
		percent = min(percent, cmp.Or(ceiling.Advised, percent))
	}
	if limit := d.Goals.UsageLimit(); limit.AtMost(percent) != limit {
		d.Goals.Usage, d.limitIsThreshold = limit.AtMost(percent), percent == threshold
	}
}

// stayBelowCeiling is [Disks.stayBelow] for a cluster. An instance has the limit that its service recommends, like a solved one.
func (c *Cluster) stayBelowCeiling() {
	ceiling, size := c.outlook.ceiling, c.Disks.Cluster.SmallestDir()
	if c.followsInstance() {
		ceiling.Percent = ceiling.Advised
	} else if c.isInstance() {
		ceiling.Advised = 0
	}
	if size > 0 {
		c.Disks.stayBelow(ceiling, size)
		c.input.Usage, c.Disks.limitIsThreshold = c.Disks.Goals.Usage, c.Disks.limitIsThreshold && !c.followsInstance()
	}
}

// ReachesThreshold reports whether the service of a topic acts on its fullest disk.
func (t *Topic) ReachesThreshold() bool {
	return t.input.Ceiling.IsReached(t.Worst.Peak, t.Worst.Size) && (t.answer.Timeline.Err() == nil || t.Disks.Scenario.Today().IsRunning())
}

// differsFromToday reports whether the cluster is not that of today.
func (c *Cluster) differsFromToday() bool {
	return c.Disks.Scenario.Input.IsCompared() && !c.Disks.Scenario.ChangesNothing()
}

// thresholdFinding is the verdict on a [outlook.threshold].
func (c *Cluster) thresholdFinding(when brief.FullAt) brief.Finding {
	var blocks brief.Part
	disks, today := c.outlook.disks, c.outlook.today
	i, name := c.outlook.firstThreshold(), c.fullestName()
	found := brief.Finding{Fact: brief.FillsUp{Disk: name, FullAt: when}}
	level := brief.Usage{Disk: name, Bytes: disks[i].Peak, Size: disks[i].Size}
	switch {
	case when.Now:
		level.Bytes, level.Basis = today[i], brief.Measured
		blocks = c.alsoBlocks(level.Amount)
	case c.differsFromToday():
		if c.Baseline != nil && !c.fromToday().hasDates() { // the check of a service has the changed side alone
			when.At = 0
		}
		found.Fact = brief.FillsWithChange{Disk: name, FullAt: when}
	}
	found.Then = brief.Several{level, c.atThreshold(), blocks}
	if c.Disks.Scenario.Input.IsCompared() && !when.Now && c.risesUntil() > 0 { // its peak is only that of the simulated time
		found.Then = c.atThreshold()
	}
	return found
}

// alsoBlocks says that a usage has also reached a higher threshold, at which the service blocks writes. Otherwise it returns nil.
func (c *Cluster) alsoBlocks(used brief.Amount) brief.Part {
	for _, g := range c.input.Service.Limits.Thresholds {
		if g.Effect == provider.Blocked && g.Percent > c.outlook.ceiling.Percent && used.Bytes >= (usage.Ceiling{Percent: g.Percent}).Of(used.Size) {
			return brief.Words{}.Say("from %d %%, it also blocks writes", g.Percent)
		}
	}
	return nil
}

// atThreshold returns the sentences that follow the date of the ceiling.
func (c *Cluster) atThreshold() brief.AtThreshold {
	t := brief.AtThreshold{Ceiling: c.outlook.ceiling, Disk: c.fullestName()}
	if c.outlook.ceiling.Proviso == usage.IfDynamicRetention {
		t.Full = firstFull(c.result)
		for _, f := range c.outlook.futures {
			if c.Disks.growth != nil && f.Logs.Size > 0 {
				t.Full = min(t.Full, f.Reaches(f.Logs.Size))
			}
		}
	}
	return t
}

// addThreshold leads with a [outlook.threshold], and reports whether there is one.
func (c *Cluster) addThreshold(d *brief.Draft) bool {
	when := c.outlook.threshold()
	if when == nil {
		return false
	}
	found := c.thresholdFinding(*when)
	d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: found, Holds: found})
	return true
}

// markThreshold gives the bar of one of the [outlook.disks] the time at which it reaches the threshold without disk.growth.
func (c *Cluster) markThreshold(bar *brief.Bar, i int) {
	o := &c.outlook
	if o.thresholds == nil || o.thresholds[i].At == units.Never {
		return
	}
	if end, _ := o.futures[i].End(); c.Disks.growth == nil || o.thresholds[i].At <= end {
		bar.Status, bar.Note = brief.Fails, o.thresholds[i].Phrase(brief.Words{}).String()
	}
}

// drawThreshold adds the threshold to the course of a disk.
func (dr drawer) drawThreshold(course *usage.Course) {
	c := dr.cluster
	if !c.outlook.ceiling.IsThreshold() || course.Size == 0 {
		return
	}
	var w brief.Words
	course.Threshold, course.Action = c.outlook.ceiling.Of(course.Size), brief.Acted(c.outlook.ceiling.Action).Phrase(w).Capital()
	if when := c.outlook.threshold(); when != nil {
		course.FullAt, course.Full = when.At, when.Phrase(w).Capital()
	}
}

// ceilingFinding is the verdict on disks for which [Cluster.ReachesCeiling] holds.
func (c *Cluster) ceilingFinding() brief.Finding {
	if c.lags() {
		return c.autoscaled().Headline(brief.Words{Units: c.Disks.Units})
	}
	if when := c.outlook.threshold(); when != nil {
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
	sentence := format.SpellOut(brief.Words{Units: c.Disks.Units}.Sentences(found, found.Then))
	v = provider.Verdict{Service: svc.Offer.ID, Effect: provider.Blocked, Sentence: sentence}
	var rule *provider.Rule
	if c.outlook.ceiling.IsThreshold() {
		rule = svc.UsageRule()
		isFirst := func(g provider.Rung) bool {
			return g.Percent == c.outlook.ceiling.Percent && g.Free == c.outlook.ceiling.Free
		}
		v.Effect = svc.Limits.Thresholds[slices.IndexFunc(svc.Limits.Thresholds, isFirst)].Effect
	} else if c.outlook.ceiling.Largest > 0 {
		rule, v.Effect = svc.AutoscalingRule(), provider.Outgrown
	}
	if rule != nil {
		v.Rule, v.Error, v.Source = rule.ID, rule.Error, rule.Source
	}
	return v, true
}

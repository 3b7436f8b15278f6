package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/sim"
)

// This file has the fix for space that many topics waste together, so that no change of the largest one is enough.

// addSmallerSegments proposes one segment setting for all topics.
func (ad adviser) addSmallerSegments(all *diskFixes) {
	c := ad.cluster
	until, bounded := c.plannedTime(c.result.Growing != nil)
	if !bounded {
		return
	}
	setting, matter := c.Segments()
	if !matter {
		return
	}
	change, suitsAll := ad.effectOnAll(setting)
	if !suitsAll {
		return
	}
	retry := c.Disks.Until(until).Again(conf.Edits{setting})
	worst, ok := c.Disks.fits(retry)
	if !ok || ad.harmsBrokers(retry.Description) {
		return
	}
	fix := c.Disks.fixWith(worst, setting)
	fix.Change = change
	if len(c.input.Description.Topics) > 1 {
		fix = fix.WithRemark(", ", "if set for all topics")
	}
	fix = fix.OnlyUntil(until).WithRemark("; ", remoteSegments(c.input.Description, conf.Edits{setting}))
	all.add(fix, c.Worst, worst)
}

// effectOnAll returns what segment.ms or segment.bytes does to the topic that loses most. suitsAll is false if it would give some
// topic larger segments, or ones that are too small for its batches, or if the service does not accept it.
func (ad adviser) effectOnAll(setting conf.Edit) (worst effect.Effect, suitsAll bool) {
	c := ad.cluster
	all := c.input.Description
	for i := range all.Topics {
		t := &all.Topics[i]
		in, log := all.TopicInput(t), cluster.LogOf(all, t)
		if c.Disks.Scenario.Offer().Refuses(in, conf.Edits{setting}) || !mayRollSooner(log, setting) {
			return worst, false
		}
		worst = worst.Or(effect.OfSettings(cluster.CurrentInput(c.input.Description, t), setting))
		if log.RetentionBytes >= 0 && !log.TieredCopy() { // the size limit may then delete records within the retention time
			worst.Loss = effect.Retained
		}
	}
	return worst, true
}

func mayRollSooner(log sim.LogConfig, setting conf.Edit) bool {
	if ms, ok := core.AmountIn(conf.SegmentMs, setting); ok {
		return ms <= log.SegmentMs
	}
	size, ok := core.AmountIn(conf.SegmentBytes, setting)
	return ok && remedy.LeastSegment(log) <= size && size <= log.SegmentBytes
}

// harmsBrokers reports whether a broker has too many memory maps for some topics, or falls behind with their uploads.
func (ad adviser) harmsBrokers(d *cluster.Description) bool {
	c := ad.cluster
	return cluster.UploadBacklog(d, c.Disks.Cluster, c.Disks.Goals.OfDisks().Survive) != nil ||
		slices.ContainsFunc(FaultsWhile(Suspects(d), len(c.Disks.Cluster.Brokers), c.Disks.Units, c.Disks.Alive), IsTooManyMaps)
}

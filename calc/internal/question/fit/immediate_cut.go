package fit

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the shorter retention that relieves a running cluster at once.

// mostCutTopics is the number of topics that such a fix names.
const mostCutTopics = 3

// MildestCut returns the longest retention time that fits and its comparison, for one that changes nothing yet. It cuts only the largest
// topics, and as few of them as leave a third of their time. Both results are nil if none is enough. So is that of compare for invalid settings.
func (c *Cluster) MildestCut(compare func(conf.Edits) *Cluster) (settings conf.Edits, cut *Cluster) {
	if !c.isTooFull() {
		return nil, nil
	}
	today, largest := c.level(), c.largestCuttable()
	var longest units.Millis
	for i, t := range largest {
		kept, _ := t.Log.LocalRetention()
		longest = max(longest, kept)
		try := func(time units.Millis) (used units.Bytes, fits bool) {
			shorter := c.keepingAtMost(time, largest[:i+1])
			tried := compare(shorter)
			if tried == nil {
				return 0, false
			}
			if fits = !tried.isTooFull(); fits {
				settings, cut = shorter, tried
			}
			return tried.level().Peak, fits
		}
		if remedy.LongestTime(remedy.TimeProbe{}, remedy.TimeProbe{Time: longest, Used: today.Peak}, c.Disks.limit().Of(today.Size), try) >= longest/3 {
			break
		}
	}
	return settings, cut
}

// largestCuttable returns the topics with a known retention time that use most of the fullest log directory.
func (c *Cluster) largestCuttable() (largest []cluster.TopicChange) {
	topics := c.fromToday().Topics()
	dir, peak := cluster.FullestDir(c.result)
	if dir == nil {
		return nil
	}
	for _, share := range dir.Filling {
		isOwn := func(t cluster.TopicChange) bool { return includes(t.Topic, share.Topic) }
		i := slices.IndexFunc(topics, isOwn)
		if i < 0 || share.Bytes < peak/20 || slices.ContainsFunc(largest, isOwn) || len(largest) == mostCutTopics {
			continue
		}
		t := topics[i]
		needsManyNames := cluster.IsDiskUsage(t.Topic) && len(topics) > mostCutTopics+1
		if limit.Expires(t.Log) && !t.Log.Compact && !t.RetentionAssumed && !needsManyNames && effect.MayCut(t.Name, t.Input()) &&
			!slices.Contains(cluster.PausedTopics(c.Disks.Scenario.Input.Inventory), t.Name) {
			largest = append(largest, t)
		}
	}
	return largest
}

// RetentionForCut asks for the retention time of the largest topic that could be cut if that were known. It is nil without such a topic.
func (c *Cluster) RetentionForCut() brief.Part {
	dir, peak := cluster.FullestDir(c.result)
	if dir == nil {
		return nil
	}
	d := c.input.Description
	for _, share := range dir.Filling {
		i := slices.IndexFunc(d.Topics, func(t cluster.Topic) bool { return includes(&t, share.Topic) })
		if i < 0 || share.Bytes < peak/20 {
			continue
		}
		t := &d.Topics[i]
		if !cluster.RetentionAssumed(t) || cluster.LogOf(d, t).Compact || !effect.MayCut(t.Name, cluster.InputOf(d, t)) {
			continue
		}
		const gain = "a shorter one could be offered as a fix for the next days. That frees space at once, and deletes records" //text:yes
		if cluster.IsDiskUsage(t) && len(d.Topics) > 1 {
			return brief.Words{}.Say("if you add today's retention of the other data, %s", gain)
		} else if cluster.IsDiskUsage(t) || cluster.Unnamed(t) {
			return brief.Words{}.Say("if you add today's retention, %s", gain)
		}
		return brief.Words{}.Say("if you add today's retention of %s, %s", core.Printable(t.Name), gain)
	}
	return nil
}

// keepingAtMost returns the settings that lower the retention time of some topics. That for the data of disk.used has no name, so each
// other topic then gets its own.
func (c *Cluster) keepingAtMost(time units.Millis, cut []cluster.TopicChange) (settings conf.Edits) {
	const total, local = conf.RetentionMs, conf.LocalRetentionMs
	own := map[conf.ID]conf.Edits{}
	var reachesAll conf.ID
	for _, t := range c.fromToday().Topics() {
		key, name := total, c.nameInEdits(t.Topic)
		if t.Log.TieredCopy() { // that frees the disks, and deletes nothing
			key = local
		}
		kept, _ := t.Log.LocalRetention()
		isCut := kept > time && slices.ContainsFunc(cut, func(other cluster.TopicChange) bool { return other.Topic == t.Topic })
		if cluster.IsDiskUsage(t.Topic) {
			if isCut {
				settings, reachesAll = slices.Insert(settings, 0, key.To(time)), key
			}
			continue
		}
		if isCut {
			settings = append(settings, key.To(time).For(name))
		} else if t.Log.Delete {
			own[key] = append(own[key], key.ToText(kept.Text()).For(name))
		}
		if t.Log.Delete && key == local {
			own[total] = append(own[total], total.ToText(t.Log.RetentionMs.Text()).For(name))
		}
	}
	return append(settings, own[reachesAll]...)
}

// AsCut returns a comparison with a shorter retention as a fix, with its loss and its conditions.
func (c *Cluster) AsCut(settings conf.Edits) (fix brief.Fix, freed brief.FreesNow) {
	d := c.Draft(Advice{})
	c.AddBaseline(&d)
	fix = c.Disks.fixWith(c.level(), settings...)
	var conditions []brief.Part
	for _, g := range d.Gaps {
		if g.OfFreedSpace && g.If != "" && g.Otherwise != "" {
			conditions = append(conditions, d.Words().Say("%s (otherwise %s)", g.If, g.Otherwise))
		} else if g.OfFreedSpace && g.If != "" {
			conditions = append(conditions, brief.Text(g.If))
		}
	}
	if used := []*cluster.Topic{cluster.DiskUsageOf(c.input.Description)}; used[0] != nil && cluster.SizeOf(used[0]).Rest() > 0 && !isOtherData(c.Disks.Scenario, used) {
		conditions = append(conditions, brief.Text(restGap(c.input.Description, used).If))
	}
	if slices.ContainsFunc(c.fromToday().Topics(), func(t cluster.TopicChange) bool { return t.Log.TieredCopy() && t.Log != t.Old }) {
		conditions = append(conditions, d.Words().Say("if the older segments are in remote storage"))
	}
	fix = fix.WithRemark(", ", d.Words().Join(", and ", conditions...).String())
	if freed = c.fromToday().freed(); freed.Bytes > 0 && (c.Disks.Scenario.Today().UsedLevels() != nil || c.Disks.Scenario.Today().DiskUsed() == "") { // the disks differ
		fix = fix.WithRemark("; ", d.Words().Say("frees %s in total at once", freed.Bytes).String())
	} else if freed.Bytes > 0 {
		fix = fix.WithRemark("; ", d.Words().Say("frees %s per disk at once", freed.Bytes/units.Bytes(max(c.Disks.Cluster.DirCount(), 1))).String())
	}
	for _, t := range CutOf(c.Disks.Scenario, c.input.Description, -1, c.Disks.alive).Losses() {
		fix.Change = fix.Change.Or(t.Effect)
	}
	return fix, freed
}

// onTodaysDisks gives the stage of a cut the disks of today, because the space that the change adds comes later.
func (r *stageReader) onTodaysDisks(e *brief.Event) {
	c, cut := r.cluster, e.Stages.Of(usage.StageCut)
	if cut == nil || e.Stages[0].Size == 0 || c.IsAutoscaled() {
		return
	}
	cut.Size = e.Stages[0].Size
	e.UntilSpace = brief.Amount{Bytes: r.future.At(r.cutLogs, r.restoreAt), Size: cut.Size}
	if c.judgesInstance() || c.Disks.Cluster.DirCount() == r.today.Dirs && c.Baseline.Disks.Cluster.SmallestDir()*units.Bytes(r.today.Dirs) == r.today.Capacity {
		return // each disk has the same records as after the change
	}
	retry := c.Disks.Until(r.restoreAt).Again(append(c.Baseline.Disks.hardwareSettings(), restoreAfter(r.restoreAt-r.cutAt)))
	if retry == nil || retry.Placed == nil {
		e.UntilSpace.Bytes = units.Bytes(intmath.MulDiv(int64(e.UntilSpace.Bytes), int64(c.Disks.Cluster.DirCount()), int64(r.today.Dirs)))
		cut.Used = units.Bytes(intmath.MulDiv(int64(cut.Used), int64(c.Disks.Cluster.DirCount()), int64(r.today.Dirs)))
		return
	}
	retry.Placed = retry.Placed.From(r.afterDeletion() + retry.Placed.Span)
	if future, err := c.Disks.futureOf(retry); err == nil {
		today := func(b units.Bytes) units.Bytes { // no setting takes an added log directory away
			b = units.Bytes(intmath.MulDiv(int64(b), int64(retry.Placed.Placement.Capacity()), int64(r.today.Capacity)))
			return min(usage.OnDiskOf(cut.Size, []units.Bytes{b}, future.Logs.Size)[0], e.Stages[0].Used+future.Added())
		}
		cut.Used, e.UntilSpace.Bytes = min(today(future.Logs.Peak), e.Stages[0].Used), today(future.Level())
	}
}

// hardwareSettings returns those that give another side of a comparison these brokers and disks.
func (d Disks) hardwareSettings() conf.Edits {
	return d.Scenario.Input.Settings.Only("disk", "volumes", "replication.factor").With("brokers", strconv.Itoa(len(d.Cluster.Brokers)))
}

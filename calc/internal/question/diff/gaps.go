package diff

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// mayGrow reports whether a topic can need more space after the change, by an amount that is not in the totals.
func (t *Topic) mayGrow() bool {
	switch {
	case t.freesLater():
		return true
	case t.After.addsUp():
		return false
	case t.before == nil || t.Before.addsUp() || t.compactsLess():
		return true
	case t.after.Replication > t.before.Replication && (t.Before.Basis == Unbounded || t.before.log.Compact):
		return true // a shorter retention may free nothing
	case t.After.Basis == Unbounded:
		return t.Before.Basis != Unbounded
	}
	return t.Before.Basis == TimeLimit && t.After.Bytes > t.Before.Bytes
}

// freesLater reports whether deleted data stays on the disks for more than an hour longer, which only a simulation shows.
func (t *Topic) freesLater() bool {
	return t.before != nil && t.after != nil && t.After.Basis != Throughput && t.after.window-t.before.window > units.Hour
}

// compactsLess reports whether the log cleaner removes fewer records of a compacted topic, or removes them later.
func (t *Topic) compactsLess() bool {
	if !t.before.log.Compact {
		return false
	}
	return !t.after.log.Compact || slices.ContainsFunc(t.Settings, func(s Setting) bool {
		return s.delaysCleaning() || (s.Key == "segment.ms" || s.Key == "segment.bytes") && !s.isLowered()
	})
}

// delaysCleaning reports whether a change of a setting can make the log cleaner remove records later.
func (s Setting) delaysCleaning() bool {
	switch conf.IDOf(s.Key) {
	case conf.LogCleanerEnable:
		return s.After == "false"
	case conf.LogCleanerThreads, conf.LogCleanerDedupeBufferSize, conf.LogCleanerIOBufferSize, conf.LogCleanerIOBufferLoadFactor:
		return s.isLowered() // these are its resources
	}
	row, _, _ := core.SettingOf(s.Key)
	return row.Group == core.Compacting && !s.isLowered()
}

// isLowered reports whether a setting is a number that gets smaller.
func (s Setting) isLowered() bool {
	old, oldErr := strconv.ParseFloat(s.Before, 64)
	now, newErr := strconv.ParseFloat(s.After, 64)
	return oldErr == nil && newErr == nil && now < old
}

// keepsLonger reports whether a topic keeps its records longer, which its figure, a size limit, does not show.
func (t *Topic) keepsLonger() bool {
	return t.Before.Basis == SizeLimit && t.After.Basis == SizeLimit && t.deletesLater()
}

// deletesLater reports whether a topic gets a longer retention time or less compaction.
func (t *Topic) deletesLater() bool {
	return t.before.hasTimeLimit && (!t.after.hasTimeLimit || t.after.retention > t.before.retention) || t.compactsLess()
}

// growsFromUnknown reports whether a topic can need more space, and has a size only after the change. No total has its increase.
func (t *Topic) growsFromUnknown() bool {
	return t.after != nil && !t.Before.addsUp() && t.After.addsUp() && (t.deletesLater() || t.after.Replication > t.before.Replication)
}

// mayExceedIncrease reports whether growth that is in no total, but has a known maximum, can exceed MaxIncrease.
func (r *Result) mayExceedIncrease() bool {
	if r.MaxIncrease == nil || r.ExceedsMaxIncrease() {
		return false
	}
	most := r.Increase()
	for _, t := range r.Topics {
		if t.growsFromUnknown() {
			most = intmath.Add(most, t.After.Bytes)
		} else if segments := t.moreSegments(); segments > 0 {
			most = intmath.Add(most, times(segments, t.after.Replication))
		}
	}
	return most > *r.MaxIncrease
}

// defaultsGrow reports whether a topic that uses the defaults can need more space, also if it is tiered or compacted.
func (r *Result) defaultsGrow() bool {
	old, now := r.defaults.before.log, r.defaults.after.log
	old.RemoteStorage, now.RemoteStorage = true, true
	oldTime, oldSize := old.LocalRetention()
	newTime, newSize := now.LocalRetention()
	rollsLater := now.SegmentBytes > old.SegmentBytes || now.SegmentMs > old.SegmentMs
	return r.defaults.grows() || isLonger(newTime, oldTime) || isLonger(newSize, oldSize) || rollsLater ||
		slices.ContainsFunc(r.defaults.Settings, Setting.delaysCleaning)
}

// losesStorage reports whether the change removes brokers or makes their disks smaller.
func (r *Result) losesStorage() bool {
	return slices.ContainsFunc(r.brokerChanges, removesStorage)
}

// isChecked reports whether there is a limit that sizes can exceed.
func (r *Result) isChecked() bool { return r.Disk != nil || r.MaxIncrease != nil }

// diskSettings are those that give the brokers a disk.
const diskSettings = "brokers=N disk=SIZE" //text:no

// growsUnchecked reports whether the change can add to disks whose size is not known.
func (r *Result) growsUnchecked() bool {
	return r.Disk == nil && r.change.After.Service.HasDisks() && r.mayAdd()
}

// becomesEndless reports whether the change removes the last setting that deletes records of a topic.
func (t *Topic) becomesEndless() bool {
	return t.before != nil && t.after != nil && t.before.deletes() && !t.after.deletes()
}

func (c *config) deletes() bool { return c.hasSizeLimit || c.hasTimeLimit || c.log.Compact }

// fillsAnyDisk reports whether the change is a risk to disks of unknown size, however large they are.
func (r *Result) fillsAnyDisk() bool {
	return r.growsUnchecked() && (r.some((*Topic).becomesEndless) || r.defaults.becomesEndless() && r.affectsUndeclared())
}

// mayAdd reports whether the change can raise the usage of a disk. A topic that loses a config inherits the brokers' value,
// which may be in a file that was not read.
func (r *Result) mayAdd() bool {
	return r.losesStorage() || r.defaultsGrow() || r.addsToDisks() || slices.ContainsFunc(r.Topics, func(t Topic) bool {
		isInherited := func(s Setting) bool { return t.before.input.IsSetByName(s.Key) && !t.after.input.IsSetByName(s.Key) }
		return t.grows() || t.moreSegments() > 0 || slices.ContainsFunc(t.Settings, isInherited)
	})
}

// negligibleShare is the part of one log directory, 0.1 %, by which all topics may grow whatever else the disks hold.
const negligibleShare = 1000

// addsToDisks reports whether the topics of known size grow by more than a negligible amount, apart from a saving that is not proven.
func (r *Result) addsToDisks() bool {
	return r.Disk != nil && r.Disk.increase+r.Disk.unproven > r.Disk.Fullest.Size/negligibleShare
}

// mayLackRoom reports whether a topic may fill the disks before it reaches its size limit. d may be nil.
func (d *Disk) mayLackRoom(limit units.Bytes) bool {
	return d != nil && (d.above(d.Fullest) || len(d.uncounted) > 0 && limit > d.Fullest.Size/negligibleShare)
}

// affectsUndeclared reports whether the change can fill the disks through topics that the input does not have.
func (r *Result) affectsUndeclared() bool {
	if r.Unchanged+len(r.Topics) == 0 && !r.hasUsedSpace {
		return r.losesStorage() || r.defaultsGrow()
	}
	isInherited := func(s Setting) bool { return s.Key != "partitions" && s.Key != "replication.factor" }
	return r.change.Undeclared && r.defaultsGrow() && slices.ContainsFunc(r.defaults.Settings, isInherited)
}

// unknownSizes returns the gaps of all sizes that the check depends on, also those that matter only once the others are known.
func (r *Result) unknownSizes() (gaps []gap.Gap) {
	needsDisk := r.fillsAnyDisk()
	if needsDisk {
		gaps = []gap.Gap{{Missing: "the size of the disks", About: gap.Usage, Next: gap.Set("", diskSettings)}}
	} else if !r.isChecked() {
		return nil
	}
	onDisks := r.Disk != nil || needsDisk
	if onDisks && r.affectsUndeclared() {
		gaps = append(gaps, gap.Gap{Missing: "the topics that the files do not declare", About: gap.Usage, Next: gap.Advise("a snapshot of partsize scan")})
	}
	mayExceed := r.mayExceedIncrease()
	mayNeedRoom := r.some(func(t *Topic) bool { return t.mayGrow() || t.keepsLonger() && r.Disk.mayLackRoom(t.After.Bytes) })
	hasTopicsOfUnknownSize := r.Disk != nil && len(r.Disk.uncounted) > 0
	mayCrowdThem := hasTopicsOfUnknownSize && (!r.hasUsedSpace && (r.addsToDisks() || r.losesStorage()) || slices.ContainsFunc(r.Disk.uncounted, (*state).isMoved))
	isOpen := mayExceed || mayNeedRoom || mayCrowdThem
	var changed, others []*state
	var segments units.Bytes
	isChanged := map[*state]bool{}
	for _, t := range r.Topics {
		if t.mayGrow() || onDisks && t.keepsLonger() || (onDisks || mayExceed) && t.moreSegments() > 0 {
			changed = append(changed, t.after)
			isChanged[t.after] = true
			segments = intmath.Add(segments, r.moreSegmentsOnDisk(&t))
		} else if mayExceed && t.growsFromUnknown() {
			changed = append(changed, t.before)
		}
	}
	if !isOpen && segments == 0 {
		return gaps
	}
	if onDisks {
		others = slices.DeleteFunc(slices.Clone(r.uncounted), func(s *state) bool { return isChanged[s] })
	}
	g := r.sizeGap(changed, others)
	if !isOpen && !r.segmentsMayPassLimit() {
		g.AtMost = segments
	}
	return append([]gap.Gap{g}, gaps...)
}

// sizeGap returns the gap of some changed and some other topics. One of the lists may be empty.
func (r *Result) sizeGap(changed, others []*state) gap.Gap {
	g := gap.Gap{About: gap.Usage}
	var missing []string
	switch {
	case len(changed) > 1:
		missing = append(missing, fmt.Sprintf("the throughput of %d topics", len(changed)))
	case changed == nil:
	case !changed[0].HasThroughput():
		missing = append(missing, fmt.Sprintf("the throughput of %s", changed[0].Name))
	case changed[0].lacksKeys():
		missing = append(missing, fmt.Sprintf("the number of keys of %s", changed[0].Name))
	default:
		missing = append(missing, fmt.Sprintf("the time for which %s grows", changed[0].Name))
	}
	if len(others) > 0 {
		missing = append(missing, fmt.Sprintf("the size of %s", textfmt.Count(len(others), "other topic", "other topics")))
	}
	g.Missing = textfmt.And(missing)

	all := r.settingsFor(slices.Concat(changed, others))
	added := r.settingsFor(slices.DeleteFunc(slices.Clone(changed), func(s *state) bool { return s.was != nil && s.hasTimeLimit }))
	switch {
	case len(others) == 0 || r.measured || added == all:
		g.Next = all
	case added.Text == "":
		g.Next = gap.Advise(fmt.Sprintf("a snapshot of partsize scan, or %s", all))
	default:
		g.Next = gap.Advise(fmt.Sprintf("a snapshot of partsize scan and %s; or %s", added, all))
	}
	return g
}

// isMoved reports whether the change gives a partition of the topic another broker.
func (s *state) isMoved() bool { return s.was != nil && moves(s.was, s) }

func (s *state) lacksKeys() bool {
	return s.log.Compact && !s.log.Delete && !s.input.IsSet(conf.RecordKeys)
}

// staysEndless reports whether nothing limits the topic, and that alone does not fail the change.
func (s *state) staysEndless() bool {
	return s.figure().Basis == Unbounded && !s.input.IsSet(conf.RecordKeys) && (s.log.Compact || s.was.figure().Basis == Unbounded)
}

// settingsFor returns the settings that give some topics a size. Many topics share one, unless it would replace measured values.
func (r *Result) settingsFor(topics []*state) (next gap.Next) {
	const mostNamed = 3
	var texts []string
	add := func(topic, setting string) {
		one := gap.Set(topic, setting)
		if texts == nil {
			next = one
		}
		if !slices.Contains(texts, one.Text) {
			texts = append(texts, one.Text)
		}
	}
	for _, s := range topics {
		name := s.Name
		if len(topics) > mostNamed && !r.measured {
			name = ""
		}
		if !s.HasThroughput() {
			add(name, "topic.produce=RATE")
		}
		switch {
		case s.lacksKeys():
			add(name, "topic.keys=N")
		case s.grows, s.staysEndless() && r.change.After.Description.Horizon == 0,
			r.Disk == nil && !s.log.Compact && s.figure().Basis == Unbounded: // no disk shows that it grows without end
			add("", "horizon=TIME")
		}
	}
	next.Text = strings.Join(texts, " ")
	return next
}

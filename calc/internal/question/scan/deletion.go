package scan

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file describes what the user's own change deletes, with the bounds and the words of --free.

// deletion is the records that a change deletes.
type deletion struct {
	records []string // noun phrases; nil if it deletes none that are retained today
	groups  []string // that may not have read them
	topics  []string // that lose them; only [model.whatIfDeletes] sets it
}

// deletionBy returns what a topic loses with another config.
func (m *model) deletionBy(t *topic, log sim.LogConfig) (d deletion) {
	for _, changed := range effect.OfLogs(t.today.log, log).Changes {
		// Only a change that deletes records which are retained today counts. If no file shows the key, the setting states today's
		// value, and is no change.
		if changed.Loss != effect.Retained || !t.KnowsConfig(changed.Key) {
			continue
		}
		// The planner has no target directory, so bound calculates only the loss.
		p, c := &planner{forecaster: &forecaster{model: m}}, t.newChange(KindRetention)
		c.key = changed.Key
		switch c.key {
		case "retention.ms":
			c.value = int64(log.RetentionMs)
			c.safe = log.RetentionMs // no younger record is deleted
		case "retention.bytes":
			c.value = int64(log.RetentionBytes)
		default: // such as cleanup.policy; any record can be affected, so every group that is not at the log end is named
			d.records = append(d.records, noLongerKept(t, c.key))
			d.groups = append(d.groups, m.groupsBehind(t, (*partition).logEnd)...)
			continue
		}
		p.bound(&c)
		// The bounds cover only the local log, and need the offsets of a scan. Without those, all records may be lost. A size cannot be
		// turned into offsets either if compaction has left gaps in them.
		bySize := c.key == "retention.bytes"
		hasNoBound := t.today.log.RemoteStorage || bySize && t.today.log.Compact || t.any(func(p *partition) bool { return p.last() == nil })
		// A log that is still growing can reach a size limit later, and then loses records before they expire.
		cutsLater := bySize && c.kind == KindExpired && t.keptAtPresentRate(log.RetentionBytes) < t.today.log.RetentionMs
		if hasNoBound || cutsLater {
			c.kind = KindRetention
			c.lost = wholeTopic
			c.unbounded = true
		}
		if bySize && t.isBlocked() { // as in [planner.cut]
			c.kind = KindRetention
		}
		_, records := p.describe(&c)
		switch older, listed := m.listedOlderThan(t, log.RetentionMs); {
		case listed == 0 || bySize || c.lost != wholeTopic:
		case older == 0:
			records = fmt.Sprintf("nothing now, by the file times, and later the records of %s that are older than %s", t.Name, format.Duration(log.RetentionMs))
		default:
			records = fmt.Sprintf("%s, which the file times put at %s of its listed segments", records, format.Share(older, listed))
		}
		d.records = append(d.records, records)
		d.groups = append(d.groups, m.groupsBehind(t, func(p *partition) units.Offset {
			lacksLocalOffsets := t.today.log.RemoteStorage && p.LocalStart == nil
			if p.last() == nil || bySize && (t.today.log.Compact || lacksLocalOffsets) {
				return p.logEnd()
			}
			return c.firstKept[p]
		})...)
	}
	return d
}

// listedOlderThan returns a topic's listed bytes that were written more than some time ago, and all of them. It is no bound, because
// retention goes by the timestamps of the records. Both are 0 without dates, and for a tiered topic, whose remote segments a listing lacks.
func (m *model) listedOlderThan(t *topic, age units.Millis) (older, all units.Bytes) {
	for r := range t.replicas {
		if r.lastWrite(len(r.Segments)) == 0 {
			continue
		}
		for _, s := range r.Segments {
			all = sum(all, s.Bytes)
			if s.Modified < m.TakenAt-age {
				older = sum(older, s.Bytes)
			}
		}
	}
	if m.TakenAt <= 0 || t.today.log.RemoteStorage {
		return 0, 0
	}
	return older, all
}

// logEnd returns the log end offset, or the largest offset if it was not read.
func (p *partition) logEnd() units.Offset {
	if last := p.last(); last != nil {
		return last.End
	}
	return math.MaxInt64
}

func noLongerKept(t *topic, key string) string {
	return fmt.Sprintf("the records of %s that the new %s no longer keeps", t.Name, key)
}

// unreadText names the consumer groups that have not read some deleted records.
func (m *model) unreadText(groups []string) string {
	groups = slices.Compact(slices.Sorted(slices.Values(groups)))
	return advice.Unread(firstOf(groups, 4), len(groups), m.sawAllGroups())
}

// whatIfDeletion says what the what-ifs delete, or returns "". unread reports whether a consumer group is known to be behind.
func (m *model) whatIfDeletion() (text string, unread bool) {
	loss, groups, unread := m.whatIfLoss()
	return sentences(loss, groups), unread
}

// whatIfLoss is [model.whatIfDeletion] with the sentence about the consumer groups apart.
func (m *model) whatIfLoss() (loss, groups string, unread bool) {
	return m.lossOf(m.whatIfDeletes(2)) // the first screen has little room
}

// whatIfDeletes returns what the what-ifs delete. The largest topic with a loss is described, and the others have only their age.
// most is as in [advice.LostRecords].
func (m *model) whatIfDeletes(most int) (all deletion) {
	var others []advice.TopicLoss
	for _, t := range m.largest {
		d := m.deletionBy(t, t.planned.log)
		all.groups = append(all.groups, d.groups...)
		if d.records == nil {
			continue
		}
		all.topics = append(all.topics, t.Name)
		if all.records == nil {
			all.records = d.records
		} else {
			others = append(others, advice.LossOf(t.Name, effect.OfLogs(t.today.log, t.planned.log)))
		}
	}
	all.records = append(all.records, advice.LostRecords(others, most)...)
	return all
}

func (m *model) lossOf(all deletion) (loss, groups string, unread bool) {
	if all.records == nil {
		return "", "", false
	}
	return advice.Lost(strings.Join(all.records, "; ")), m.unreadText(all.groups), all.groups != nil
}

// Deletion is what some settings delete. It is empty if they delete no retained record.
type Deletion struct {
	Text     string   // which records, and who has not read them
	Topics   []string // that Text is about
	IsUnread bool     // a consumer group is known to be behind
}

// Deletion returns what the settings delete.
func (l *Logs) Deletion() Deletion {
	m := l.model()
	if m == nil {
		return Deletion{}
	}
	all := m.whatIfDeletes(advice.MostLosses)
	loss, groups, unread := m.lossOf(all)
	return Deletion{Text: sentences(loss, groups), Topics: all.topics, IsUnread: unread}
}

// deletedUnread names the consumer groups whose committed offset is before the start of a log, or returns "".
func (m *model) deletedUnread() string {
	var topics, groups []string
	for _, t := range m.largest {
		isLost := func(commit snapshot.Commit) bool {
			p := t.partitionOf(commit)
			if p == nil || t.estimate.IsPurged() { // an application deletes those records on purpose
				return false
			}
			return 0 <= commit.Offset && commit.Offset < valueOf(p.last()).Start
		}
		for _, g := range m.Groups {
			if slices.ContainsFunc(g.Offsets[t.Name], isLost) {
				topics = appendNew(topics, t.Name)
				groups = appendNew(groups, g.Name)
			}
		}
	}
	if groups == nil {
		return ""
	}
	return fmt.Sprintf(textfmt.Plural(len(groups),
		"Group %s is behind the log start of %s: Kafka has deleted records that it had not read.",
		"Groups %s are behind the log start of %s: Kafka has deleted records that they had not read."), firstOf(groups, 3), topicList(topics))
}

// groupsBehind returns the consumer groups whose committed offset is before the first offset that a partition keeps.
func (m *model) groupsBehind(t *topic, firstKept func(*partition) units.Offset) (names []string) {
	for _, g := range m.Groups {
		if slices.ContainsFunc(g.Offsets[t.Name], func(commit snapshot.Commit) bool {
			p := t.partitionOf(commit)
			// A group that is behind the log start cannot read the records before it anyway, so the change must delete later ones.
			return p != nil && max(commit.Offset, valueOf(p.last()).Start, 0) < firstKept(p)
		}) {
			names = append(names, g.Name)
		}
	}
	return names
}

// partitionOf returns the partition of a committed offset, or nil.
func (t *topic) partitionOf(commit snapshot.Commit) *partition {
	if i, ok := slices.BinarySearchFunc(t.partitions, commit.Partition, func(p partition, id int32) int { return cmp.Compare(p.ID, id) }); ok {
		return &t.partitions[i]
	}
	return nil
}

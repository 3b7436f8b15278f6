package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file decides which topics may lose records to free space.

// holdsState reports whether a topic's owner cannot do without its records, as with Kafka's own topics, those of Kafka
// Streams and compacted topics.
func (t *topic) holdsState() bool {
	hasPolicyForState := !t.today.log.Delete || t.today.log.Compact
	isManaged := t.Internal || t.estimate.IsPurged() // by Kafka, or by an application that deletes what it has processed
	return isManaged || t.isNamedLikeState() || hasPolicyForState
}

func (t *topic) isNamedLikeState() bool {
	return strings.HasPrefix(t.Name, "_") || strings.HasSuffix(t.Name, "-changelog") || estimate.IsRepartition(t.Name)
}

// canShrink reports whether a replica has records, and is neither unassigned nor the copy of a move.
func (r *replica) canShrink() bool { return r.Bytes > 0 && !r.orphan && !r.Future }

// candidates returns the largest of the topics that may lose records.
func (p *planner) candidates() []*topic {
	topics := p.shrinkable()
	if i := slices.Index(topics, p.blamed); i >= maxCandidates { // the topic that causes the usage is a candidate even if it is small
		topics[maxCandidates-1] = p.blamed
	}
	return topics[:min(len(topics), maxCandidates)]
}

// shrinkable returns the topics of the target directory that may lose records, largest first, and notes why others are left out.
func (p *planner) shrinkable() (topics []*topic) {
	sizes, excluded := map[*topic]units.Bytes{}, map[string][]string{}
	for _, r := range p.dir.replicas {
		if t := r.partition.topic; !t.holdsState() && r.canShrink() {
			sizes[t] += r.Bytes
		}
	}
	for _, t := range slices.SortedFunc(maps.Keys(sizes), func(a, b *topic) int {
		return cmp.Or(descending(sizes[a], sizes[b]), cmp.Compare(a.Name, b.Name))
	}) {
		// Each check returns why a lower retention could delete more than stated or free nothing, or "".
		if reason := cmp.Or(p.model.unknownStorage(t.Topic), p.model.policyObstacle(t), p.doubtfulSize(t), p.pauseObstacle(t), p.retentionObstacle(t)); reason != "" {
			excluded[reason] = append(excluded[reason], t.Name)
		} else {
			topics = append(topics, t)
		}
	}
	p.noteExcluded(excluded)
	return topics
}

// noteExcluded says why some topics lose no records. excluded has their names by the reason.
func (p *planner) noteExcluded(excluded map[string][]string) {
	for _, reason := range slices.Sorted(maps.Keys(excluded)) {
		note := fmt.Sprintf("Nothing is deleted from %s, because of %s.", topicList(excluded[reason]), reason)
		if reason == notRead {
			note = sentences(note, fmt.Sprintf("Add the output of %s.", configsCommand))
		}
		p.notes = appendNew(p.notes, note)
	}
}

// doubtfulSize returns a reason if the topic may be much larger than its listing, so that a limit would delete much more.
func (p *planner) doubtfulSize(t *topic) string {
	v := p.dir.volume
	// df confirms a listing that may omit segments if the replicas explain over nine tenths of the usage.
	if confirmed := v.total > 0 && v.used()-v.replicas < v.used()/10; confirmed || !p.model.mayOmitSegments(t) {
		return ""
	}
	return "a listing that may be shortened"
}

func (m *model) mayOmitSegments(t *topic) bool {
	return slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapSegments && slices.Contains(g.Topics, t.Name) })
}

// retentionObstacle returns why a lower retention is no option for a topic, or "". A size limit needs no throughput, but its effect is then
// uncertain, so only the blamed topic and those with blocked retention get one.
func (p *planner) retentionObstacle(t *topic) string {
	switch c := &t.today; {
	case !c.timeKnown:
		return notRead
	case c.log.RemoteStorage && c.log.RemoteCopyDisable, t.any(func(p *partition) bool { return p.notUploaded > 0 }):
		return "segments that are not uploaded"
	case t.any(func(p *partition) bool { return p.pending > 0 }): // its retention was probably just lowered
		return fmt.Sprintf("expired segments that Kafka should delete by itself within %s", roundedUp(c.deletionTime()))
	case t.any(func(p *partition) bool {
		return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.overLimit > 0 })
	}):
		return "a replica that already exceeds its size limit"
	case t != p.blamed && !t.isBlocked() && t.lacksThroughput():
		return "an unknown throughput (set TOPIC:topic.produce)"
	}
	return ""
}

func (t *topic) lacksThroughput() bool {
	return t.any(func(p *partition) bool { return p.largest != nil && !p.rate.Known() })
}

func (t *topic) any(condition func(*partition) bool) bool {
	for i := range t.partitions {
		if condition(&t.partitions[i]) {
			return true
		}
	}
	return false
}

// most returns the largest size of any partition that has a replica.
func (t *topic) most(size func(*partition) units.Bytes) (most units.Bytes) {
	for i := range t.partitions {
		if p := &t.partitions[i]; p.largest != nil {
			most = max(most, size(p))
		}
	}
	return most
}

func (t *topic) isBlocked() bool { return t.any((*partition).blocked) }

package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file recognizes what a start on a full disk has destroyed: segments, or the cluster's metadata.

const metadataLog = "__cluster_metadata"

// isKafkasOwn reports whether a topic is one that Kafka creates for its coordinators. Nobody deletes those on purpose.
func isKafkasOwn(topic string) bool {
	return topic == "__consumer_offsets" || topic == "__transaction_state" || topic == "__share_group_state"
}

// stray is a directory that a broker has renamed, because the metadata does not have its replica.
type stray struct {
	snapshot.Entry
	at    place
	topic string
}

func (m *model) strays() (all []stray) {
	for i := range m.Brokers {
		for _, d := range placesOf(&m.Brokers[i]) {
			for _, e := range d.Other {
				if match := partitionDirectory.FindStringSubmatch(e.Name); e.Kind == snapshot.KindStray && match != nil {
					all = append(all, stray{e, d, match[1]})
				}
			}
		}
	}
	return all
}

// lostMetadata returns the evidence that the cluster's metadata was lost, or "".
func (m *model) lostMetadata() string {
	strays := m.strays()
	if strays == nil {
		return ""
	}
	if slices.ContainsFunc(m.in.Incidents, func(i observe.Incident) bool { return i.Kind == observe.Emptied && i.Topic == metadataLog }) {
		return "The broker's log shows that recovery emptied the metadata log."
	}
	// A live scan that could list the topics knows all of them. Files may show only some.
	allTopics := m.BootstrapServer != "" && !m.lacks(snapshot.GapTopics)
	if allTopics && len(m.Topics) == 0 {
		return "The cluster has no topics."
	}
	for _, s := range strays {
		if isKafkasOwn(s.topic) && !m.couldHaveMoved(s, allTopics) {
			return fmt.Sprintf("Even %s is stray, and no reassignment explains that.", s.topic)
		}
	}
	// A complete listing of the log directory has stray replicas, and no others.
	if !allTopics && len(m.Topics) == 0 && strays[0].at.Listed {
		return "All listed replicas are stray."
	}
	return ""
}

// couldHaveMoved reports whether a reassignment can explain a stray replica. It cannot if the cluster has one broker or lacks
// the topic, or if the broker has the same partition again.
func (m *model) couldHaveMoved(s stray, allTopics bool) bool {
	t := m.Topic(s.topic)
	if allTopics && (t == nil || len(m.Brokers) == 1) {
		return false
	}
	return t == nil || !slices.ContainsFunc(t.Partitions, func(p snapshot.Partition) bool {
		return strings.HasPrefix(s.Name, fmt.Sprintf("%s-%d.", t.Name, p.ID)) &&
			slices.ContainsFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == s.at.broker.ID })
	})
}

const restoreStrays = "The manual's page disk-full.md shows how to restore their records."

func saveStrays() Step {
	return newStep(StepSaveStrays, "Keep the stray directories: they may be the only copies",
		sentences("Pause the producers, which can create the topics anew. Back up every directory whose name ends in -stray.", restoreStrays))
}

// lossFindings returns the findings about lost metadata and emptied segments.
func (m *model) lossFindings() (all []Finding) {
	if evidence := m.lostMetadata(); evidence != "" {
		var entries []snapshot.Entry
		var size units.Bytes
		for _, s := range m.strays() {
			entries = append(entries, s.Entry)
			size = sum(size, s.Bytes)
		}
		all = append(all, Finding{
			ID: MetadataLost, Title: "The cluster's metadata may be lost",
			Cause:    "A start on a full disk can erase the metadata log. The broker then marks the replicas that it no longer knows as stray.",
			Evidence: sentences(evidence, fmt.Sprintf("Stray replicas use %s, and may be the only copies.", m.units.Size(size))),
			Next:     sentences(fmt.Sprintf("Do not delete %s.", m.largestEntries(entries)), restoreStrays),
		})
	}
	if f := m.emptiedSegments(); f != nil {
		all = append(all, *f)
	}
	if f := m.writeFailed(); f != nil {
		all = append(all, *f)
	}
	return all
}

func (m *model) emptiedSegments() *Finding {
	emptied := slices.DeleteFunc(slices.Clone(m.in.Incidents), func(i observe.Incident) bool { return i.Kind != observe.Emptied })
	if len(emptied) == 0 {
		return nil
	}
	var names []string
	for _, i := range emptied {
		names = appendNew(names, cmp.Or(i.Replica(), "a partition"))
	}
	first := emptied[0]
	f := &Finding{
		ID: SegmentsEmptied, Broker: first.Broker,
		Title:    fmt.Sprintf("Recovery has emptied segments of %s", firstOf(names, 2)),
		Cause:    "On a full disk, recovery takes a failed write for corruption. It then deletes the segment's records, and all later ones.",
		Evidence: fmt.Sprintf("%s shows that the records from offset %d on were deleted.", lineName(first.Place), first.Offset),
		Next: "Stop automatic restarts, and make room before the next start. A follower copies the records again from its leader. " +
			"Without another replica, they are lost.",
	}
	if first.Topic != "" { // the line may not name the partition
		f.Topic = &first.Topic
	}
	return f
}

// wasEmptied reports whether a broker's log shows that recovery has emptied a segment of a partition.
func (m *model) wasEmptied(p *partition) bool {
	return slices.ContainsFunc(m.in.Incidents, func(i observe.Incident) bool {
		return i.Kind == observe.Emptied && i.Topic == p.topic.Name && i.Partition == p.ID
	})
}

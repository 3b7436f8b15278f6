package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the failures of the log cleaner that a broker's log shows.

// cleanerFailure returns the logged failure that keeps the log cleaner from a replica, or nil. If the broker of the log or
// of the replica is unknown, the two are taken to be the same.
func (m *model) cleanerFailure(r *replica) *observe.Incident {
	for k := range m.in.Incidents {
		i := &m.in.Incidents[k]
		p := r.partition
		switch {
		case i.Broker != nil && r.Broker >= 0 && *i.Broker != r.Broker: // the log is known to be of another broker
		case i.Kind == observe.CleanerDied && p.topic.today.log.Compact: // that affects every compacted topic
			return i
		case i.Kind == observe.Uncleanable && i.Topic == p.topic.Name && i.Partition == p.ID && p.topic.today.mayBeCompacted():
			return i
		}
	}
	return nil
}

// mayBeCompacted reports whether the log cleaner may be in charge of a topic. Otherwise retention applies without it, even to a
// partition that was marked as uncleanable under an earlier cleanup.policy.
func (c *config) mayBeCompacted() bool { return c.log.Compact || !c.policyKnown }

// loggedStall returns the finding for a logged failure of the log cleaner.
func loggedStall(i *observe.Incident) Finding {
	f := Finding{
		ID: CleanerStalled, Broker: i.Broker, Title: "The log cleaner has died",
		Cause:    "The broker compacts no topic until it restarts.",
		Evidence: fmt.Sprintf("%s shows that the cleaner thread has died.", lineName(i.Place)),
		Next:     "Fix the error in the lines after it. Then restart the broker, but only if its volumes have room.",
		logged:   true,
	}
	if i.Kind == observe.Uncleanable {
		f.Title = fmt.Sprintf("The log cleaner does not compact topic %s", i.Topic)
		f.Topic = &i.Topic
		f.subject = i.Topic
		f.Cause = "After an error, the log cleaner skips a partition until the broker restarts."
		f.Evidence = fmt.Sprintf("%s shows that %s is marked as uncleanable.", lineName(i.Place), i.Replica())
	}
	return f
}

// unmatchedStalls returns a finding for each logged failure of the log cleaner that no replica of the input has reported.
func (m *model) unmatchedStalls(reported []Finding) (all []Finding) {
	for k := range m.in.Incidents {
		i := &m.in.Incidents[k]
		needsNoCleaner := func(t *topic) bool { return t.Name == i.Topic && !t.today.mayBeCompacted() }
		if i.Kind != observe.Uncleanable && i.Kind != observe.CleanerDied || slices.ContainsFunc(m.topics, needsNoCleaner) {
			continue
		}
		f := loggedStall(i)
		// One finding is enough for a line of the log, and for all uncleanable partitions of a topic.
		isKnown := func(other Finding) bool {
			sameTopic := f.Topic != nil && valueOf(other.Topic) == *f.Topic
			return other.logged && (other.Evidence == f.Evidence || sameTopic)
		}
		if !slices.ContainsFunc(reported, isKnown) && !slices.ContainsFunc(all, isKnown) {
			all = append(all, f)
		}
	}
	return all
}

// hugeInternalLog is a size that a partition of Kafka's own compacted topics hardly reaches while it is cleaned: about 50 of their
// segments.
const hugeInternalLog = 5 * units.GiB

const cleanerErrors = "grep -hE 'ERROR|WARN' log-cleaner.log*" //text:no

// suspectedStall returns the finding for a huge partition of one of Kafka's own compacted topics, or nil. It needs only sizes.
func (m *model) suspectedStall(t *topic) *Finding {
	c := &t.today
	// Only these two topics are known to stay small. Any other compacted topic may be huge because it has many keys. Kafka creates both
	// as compacted, so a cleanup.policy that the input does not show counts as compact.
	isKafkasOwn := t.Name == "__consumer_offsets" || t.Name == "__transaction_state"
	if !isKafkasOwn || !c.mayBeCompacted() {
		return nil
	}
	var largest, smallest *replica
	for r := range t.replicas {
		if r.orphan || r.Bytes == 0 { // neither an unassigned nor an empty replica shows whether the log cleaner works
			continue
		}
		if largest == nil || r.Bytes > largest.Bytes {
			largest = r
		}
		if smallest == nil || r.Bytes < smallest.Bytes {
			smallest = r
		}
	}
	// A lag keeps records from the log cleaner on purpose, but even a very busy partition of these topics gets under 1 MiB/s.
	withinLag := scaled(units.MiB, c.log.MinCompactionLagMs, units.Second)
	if largest == nil || largest.Bytes < sum(hugeInternalLog, withinLag) {
		return nil
	}
	// With a larger segment.bytes, the size can be normal: 5 GiB are only 5 segments of 1 GiB, and the active one is never cleaned. An
	// unknown segment.bytes must not excuse the size: it may hold the general default of 1 GiB, and these topics default to 100 MiB.
	const manySegments = 10
	if hasFewSegments := c.segmentKnown && largest.Bytes/manySegments < c.log.SegmentBytes; hasFewSegments {
		return nil
	}
	// An open transaction has its own finding. And a listing of the segments (Cleaned) can show that the log cleaner keeps up. Without a
	// listing, leavesDirty is always false, which proves nothing.
	if largest.partition.openTransaction || largest.Cleaned != nil && !c.leavesDirty(largest.Log) {
		return nil
	}
	f := &Finding{
		ID: CleanerStalled, Broker: idOf(largest.dir.Broker), Path: &largest.dir.Path,
		Title:    fmt.Sprintf("One partition of %s uses %s", t.Name, m.units.Size(largest.Bytes)),
		Cause:    fmt.Sprintf("The log cleaner has probably stopped compacting partition %d.", largest.partition.ID),
		Evidence: "Compaction normally keeps this topic small.",
	}
	f.fact = brief.Title(f.Title)
	// Name a partition of normal size, for comparison. Another replica of the same partition would give that partition two sizes.
	if smallest.Bytes < hugeInternalLog/5 && smallest.partition != largest.partition {
		f.Evidence = fmt.Sprintf("Compaction normally keeps this topic small: partition %d uses %s.",
			smallest.partition.ID, m.units.Size(smallest.Bytes))
	}
	m.onBroker(f, "Look for errors of the log cleaner. Do not delete these files or set a retention: they hold current state.", cleanerErrors)
	if m.cleanerIsOff(largest.dir.Broker) {
		m.blameCleanerConfig(f, largest.dir.Broker)
	}
	return f
}

// blameCleanerConfig completes the finding for a broker whose log cleaner is switched off. Such a cleaner logs no error.
func (m *model) blameCleanerConfig(f *Finding, b *snapshot.Broker) {
	off, on := "log.cleaner.enable=false", "log.cleaner.enable=true"
	if !strings.EqualFold(m.brokerValue(b, "log.cleaner.enable"), "false") {
		off, on = "log.cleaner.threads=0", "log.cleaner.threads=1"
	} else if m.brokerValue(b, "log.cleaner.threads") == "0" {
		on = "log.cleaner.enable=true and log.cleaner.threads=1"
	}
	f.Cause = fmt.Sprintf("The log cleaner is switched off by %s.", off)
	f.Next = fmt.Sprintf("Set %s, and restart %s.", on, brokerName(b))
	f.Commands = nil
}

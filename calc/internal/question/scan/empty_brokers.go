package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// emptyBrokers returns the finding for brokers without data, if they could relieve the others.
func (m *model) emptyBrokers() []Finding {
	stored := map[*snapshot.Broker]units.Bytes{}
	var most units.Bytes // on the fullest broker that a reassignment could relieve
	for _, d := range m.dirs {
		stored[d.Broker] = sum(stored[d.Broker], d.Replicas)
		if len(d.replicas) > 1 { // moving the only replica would just fill the other broker as much
			most = max(most, stored[d.Broker])
		}
	}
	var ids []int32
	for i := range m.Brokers {
		b := &m.Brokers[i]
		bytes, seen := stored[b] // one without an online log directory is not known to be empty
		// If most is 0, no broker has anything to hand over.
		if isEmpty := seen && bytes == 0; isEmpty && most > 0 && m.isSpare(b) && m.hasRoomToSpare(b) {
			ids = append(ids, b.ID)
		}
	}
	if ids == nil {
		return nil
	}
	fact := brief.EmptyBrokers(someBrokers(ids))
	f := Finding{
		ID: EmptyBroker, Broker: &ids[0], Title: fact.Phrase(brief.Words{}).Capital(), fact: fact,
		Cause: sentences(fmt.Sprintf(textfmt.Plural(len(ids), "Broker %s may be new or retiring.", "Brokers %s may be new or retiring."), fact.Names),
			"Kafka does not move existing replicas to a new broker."),
		Evidence: fmt.Sprintf("The fullest broker stores %s.", m.units.Size(most)),
		Next: textfmt.Plural(len(ids), "If it is new, plan a reassignment with placement=balanced, and export its moves.",
			"If they are new, plan a reassignment with placement=balanced, and export its moves."),
	}
	if m.isMoving() {
		f.Next = awaitMove
	} else if !slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.total == 0 }) { // an average needs every capacity
		var used, total units.Bytes
		for _, v := range m.volumes {
			if m.countsInAverage(v) {
				used = sum(used, v.used())
				total = sum(total, v.total)
			}
		}
		f.Evidence = fmt.Sprintf("If you move replicas there, the disks are %s full on average.", format.Share(used, total))
	}
	return []Finding{f}
}

// retiredBrokers names the brokers that are cordoned and store nothing, as between a drain and the stop. It is "" without any.
func (m *model) retiredBrokers() string {
	isRetired := map[*snapshot.Broker]bool{}
	for _, d := range m.dirs {
		others, seen := isRetired[d.Broker]
		isRetired[d.Broker] = (others || !seen) && len(d.replicas) == 0 && m.IsCordoned(d.Broker, d.LogDir)
	}
	var ids []int32
	for i := range m.Brokers {
		b := &m.Brokers[i]
		isAssigned := func(p *partition) bool { return slices.Contains(p.Replicas, b.ID) }
		if isRetired[b] && b.ID >= 0 && !m.notGiven(snapshot.GapLogDirs, b) && !slices.ContainsFunc(m.topics, func(t *topic) bool { return t.any(isAssigned) }) {
			ids = append(ids, b.ID)
		}
	}
	if ids == nil {
		return ""
	}
	return fmt.Sprintf(textfmt.Plural(len(ids), "Broker %s is cordoned, and has no replicas.", "Brokers %s are cordoned, and have no replicas."), someBrokers(ids).Names)
}

// hasRoomToSpare reports whether a broker without replicas has a volume that could relieve the fullest one. Other data rules that out
// if it takes over half of the volume, and leaves it within a tenth of the fullest.
func (m *model) hasRoomToSpare(b *snapshot.Broker) bool {
	var fullest int64
	for _, v := range m.volumes {
		if v.total > 0 && v.replicas > 0 {
			fullest = max(fullest, v.pressure())
		}
	}
	return slices.ContainsFunc(m.dirs, func(d *logDir) bool {
		v := d.volume
		isTaken := v.isOnOneBroker() && v.outside() > v.total/2 && v.pressure() > fullest-fullest/10
		return d.Broker == b && !isTaken
	})
}

// isOnlyController reports whether a node's own config shows that it is no broker, although it has a log directory.
func isOnlyController(b *snapshot.Broker) bool { return b.Config["process.roles"] == "controller" }

// isSpare reports whether a broker without data can take replicas. One that is assigned data has lost it, or is catching up.
func (m *model) isSpare(b *snapshot.Broker) bool {
	unusable := func(d snapshot.LogDir) bool { return d.Error != "" || m.IsCordoned(b, &d) }
	if b.ID < 0 || b.State == snapshot.Stopped || isOnlyController(b) { // a reassignment needs the broker's ID
		return false
	}
	if slices.ContainsFunc(b.LogDirs, unusable) || m.notGiven(snapshot.GapLogDirs, b) { // the files may not show all its replicas
		return false
	}
	isAssigned := func(p *partition) bool {
		hasLog := slices.ContainsFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == b.ID })
		return p.size() > 0 && (hasLog || slices.Contains(p.Replicas, b.ID))
	}
	return !slices.ContainsFunc(m.topics, func(t *topic) bool { return t.any(isAssigned) })
}

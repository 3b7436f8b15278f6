package scan

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

// This file has the state of a cluster after a failure. recovery.go has the steps that follow from it.

// place is a log directory of a broker, online or not.
type place struct {
	broker *snapshot.Broker
	*snapshot.LogDir
}

func placesOf(b *snapshot.Broker) (all []place) {
	for k := range b.LogDirs {
		all = append(all, place{b, &b.LogDirs[k]})
	}
	return all
}

func (d place) name() string { return name(d.broker, d.Path) }

// flag returns the value of --on.
func (d place) flag() string {
	if d.broker.ID < 0 {
		return d.Path
	}
	return fmt.Sprintf("%d:%s", d.broker.ID, d.Path)
}

func (d place) isMeasured() bool { return d.Total != nil && d.Usable != nil }

// isServed reports whether a scan has seen the log directory online.
func (d place) isServed() bool { return d.broker.State == snapshot.Running && d.Error == "" }

// sharesVolume reports whether two log directories of a broker are the same, or on the same volume.
func (d place) sharesVolume(other place) bool {
	hasSameMount := d.broker == other.broker && d.Mount != "" && d.Mount == other.Mount
	return d.LogDir == other.LogDir || hasSameMount
}

// isFull reports whether the volume was measured as full. Unless Kafka serves the log directory, that includes a volume
// whose free space a recovery can use up.
func (m *model) isFull(d place) bool {
	switch {
	case !d.isMeasured():
		return false
	case *d.Usable < fullBelow(*d.Total):
		return true
	case d.isServed() || !d.Listed: // it needs no recovery, or no listing shows how many replicas it would recover
		return false
	}
	return *d.Usable < perReplica(recoveryWrites, len(m.dirAt(d).replicas))
}

// isDown reports whether Kafka does not serve a log directory, and so runs no retention check in it. If only files
// show a full volume, a failed write, or a nearly full volume without a Kafka process, it has stopped the directory.
func (m *model) isDown(d place) bool {
	if d.Error != "" || d.broker.State == snapshot.Stopped || m.mayHaveStoppedIn(d) {
		return true
	}
	if d.isServed() {
		return false
	}
	isFull, hasFailed := m.isFull(d), m.hasFailedWrite(d.broker)
	// Nothing shows the state of the directory, so it is inferred from a full volume, or from a failed write in the broker's log.
	if d.Listed || m.BootstrapServer != "" {
		return isFull || hasFailed
	}
	return isFull && hasFailed // with neither a listing nor a scan, one sign alone is not enough
}

// hasFailed reports whether a broker is stopped, or has a log directory that is down.
func (m *model) hasFailed(b *snapshot.Broker) bool {
	return b.State == snapshot.Stopped || slices.ContainsFunc(placesOf(b), m.isDown)
}

// anyHasFailed reports whether any broker is stopped, or has a log directory that is down.
func (m *model) anyHasFailed() bool {
	for i := range m.Brokers {
		if m.hasFailed(&m.Brokers[i]) {
			return true
		}
	}
	return false
}

// hasEnded reports whether a broker's process has ended. It does once a write has failed in its last log directory.
func (m *model) hasEnded(b *snapshot.Broker) bool {
	if b.State == snapshot.Stopped {
		return true
	}
	return !isRunning(b) && len(b.LogDirs) == 1 && m.hasFailedWrite(b)
}

// isRunning reports whether a broker has answered. Only a running broker reports a log directory as offline.
func isRunning(b *snapshot.Broker) bool {
	if b.State != "" {
		return b.State == snapshot.Running
	}
	return slices.ContainsFunc(b.LogDirs, func(d snapshot.LogDir) bool { return d.Error != "" })
}

func brokerName(b *snapshot.Broker) string { return brokerNames([]*snapshot.Broker{b}) }

// brokerNames names all of some brokers, because a recovery step must not leave one out.
func brokerNames(brokers []*snapshot.Broker) string {
	var ids []string
	for _, b := range brokers {
		if b.ID < 0 {
			return textfmt.Plural(len(brokers), "the broker", "the brokers")
		}
		ids = appendNew(ids, strconv.Itoa(int(b.ID)))
	}
	return textfmt.Plural(len(ids), "broker ", "brokers ") + textfmt.And(ids) //text:yes
}

// leaderless returns the partitions of a topic that have no leader.
func leaderless(t *snapshot.Topic) (names []string) {
	for _, p := range t.Partitions {
		if valueOf(p.Leader) < 0 {
			names = append(names, fmt.Sprintf("%s-%d", t.Name, p.ID))
		}
	}
	return names
}

// failure returns what has failed, or nil.
func (m *model) failure() *Failure {
	// The lists are empty and not nil, so that JSON has [] for them.
	f := &Failure{
		Stopped: append([]int32{}, m.stoppedBrokers()...), Unreachable: []int32{},
		Offline: []string{}, Full: []string{}, Leaderless: []string{},
		LostMetadata: m.lostMetadata() != "",
	}
	for i := range m.Brokers {
		b := &m.Brokers[i]
		if b.State == snapshot.Unreachable {
			f.Unreachable = append(f.Unreachable, b.ID)
		}
		for _, d := range placesOf(b) {
			if d.Error != "" { // the broker reports it as offline
				f.Offline = append(f.Offline, d.name())
			}
			if m.isFull(d) {
				f.Full = append(f.Full, d.name())
			}
		}
	}
	for _, t := range m.largest {
		f.Leaderless = append(f.Leaderless, leaderless(t.Topic)...)
	}
	f.NoController = m.lacksController(len(f.Unreachable) > 0)
	// An unreachable broker alone is no failure: it is in the metadata, and only the scan's connection to it has failed.
	showsFailure := len(f.Stopped)+len(f.Offline)+len(f.Full)+len(f.Leaderless) > 0 || f.NoController || f.LostMetadata
	if !showsFailure && !m.anyMayHaveStopped() && !m.logShowsFailure() { // a broker's log can be the only input
		return nil
	}
	f.Steps = m.recoverySteps(f, nil)
	return f
}

// lacksController reports whether the controller is silent. If every broker was reached, and other requests have timed out
// too, the cluster may only be slow.
func (m *model) lacksController(anyUnreachable bool) bool {
	controller, others := m.timeouts()
	return controller && (anyUnreachable || !others)
}

// timeouts reports whether the one request that only the controller answers has timed out, and whether others have.
func (m *model) timeouts() (controller, others bool) {
	for _, g := range m.Gaps {
		switch {
		case g.Reason != snapshot.Failed || !isTimeout(g.Detail):
		case g.What == snapshot.GapReassignments: // ListPartitionReassignments
			controller = true
		default:
			others = true
		}
	}
	return controller, others
}

// minInSync returns a topic's min.insync.replicas: its override, or else the default of the cluster, of a broker, or of Kafka.
func (m *model) minInSync(t *topic) int {
	const key = "min.insync.replicas"
	values := []string{t.Config[key], m.TopicDefaults[key]}
	for i := range m.Brokers {
		values = append(values, m.brokerValue(&m.Brokers[i], key))
	}
	for _, value := range values {
		if n, err := strconv.Atoi(value); err == nil {
			return n
		}
	}
	return 1
}

// stopEffect says what happens to producers while a broker is stopped. blocked are the partitions that then reject writes.
//
// Kafka: Partition.appendRecordsToLeader.
func (m *model) stopEffect(b *snapshot.Broker) (text string, blocked []string) {
	var offline, rejecting []string
	// The lists are complete only if a scan has seen the broker running, and has read all topics.
	known := b.State == snapshot.Running && !m.lacks(snapshot.GapTopics)
	for _, t := range m.largest {
		minimum := m.minInSync(t)
		for _, p := range t.Partitions {
			inSync := p.ISR
			if inSync == nil { // files show only the assignment
				inSync = p.Replicas
			}
			name := fmt.Sprintf("%s-%d", t.Name, p.ID)
			switch {
			case valueOf(p.Leader) < 0 || !slices.Contains(inSync, b.ID): // the stop changes nothing for it
			case len(inSync) == 1: // no other replica can become the leader
				offline = append(offline, name)
			case len(inSync) == min(minimum, len(p.Replicas)):
				// For example, 2 are in sync with min.insync.replicas=2. With fewer, the partition rejects writes already. Kafka caps
				// the minimum at the replication factor (Partition.effectiveMinIsr).
				rejecting = append(rejecting, name)
			case t.Config == nil: // the topic may override the minimum
				known = false
			}
		}
	}
	var effects []string
	if offline != nil {
		effects = append(effects, fmt.Sprintf(textfmt.Plural(len(offline),
			"While it is stopped, %s has no leader, and rejects reads and writes.",
			"While it is stopped, %s have no leader, and reject reads and writes."), firstOf(offline, 2)))
	}
	if rejecting != nil {
		effects = append(effects, fmt.Sprintf(textfmt.Plural(len(rejecting),
			"While it is stopped, %s is below min.insync.replicas, and rejects writes with acks=all.",
			"While it is stopped, %s are below min.insync.replicas, and reject writes with acks=all."), firstOf(rejecting, 2)))
	}
	if !known {
		effects = append(effects, "Any partition that falls below min.insync.replicas rejects writes with acks=all.")
	}
	if effects == nil {
		return "Producers that work now switch to other replicas.", nil
	}
	return sentences(effects...), append(offline, rejecting...)
}

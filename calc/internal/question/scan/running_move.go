package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file describes the moves that are in progress. A scan takes seconds, which cannot show that one has stalled.

func (p *partition) isBeingMoved() bool { return p.isMoving() || p.movesBetweenDirs() }

// isMoving reports whether some replica is being moved, between brokers or log directories.
func (m *model) isMoving() bool {
	return slices.ContainsFunc(m.topics, func(t *topic) bool {
		return slices.ContainsFunc(t.partitions, func(p partition) bool { return p.isBeingMoved() })
	})
}

// beingEmptied returns the brokers that a running move takes all replicas from. They must receive none.
func (m *model) beingEmptied() map[int32]bool {
	emptied := map[int32]bool{}
	for _, t := range m.topics {
		for i := range t.partitions {
			for _, id := range t.partitions[i].Removing {
				emptied[id] = true
			}
		}
	}
	for id := range emptied {
		stays := func(p *partition) bool { return slices.Contains(p.Replicas, id) && !slices.Contains(p.Removing, id) }
		emptied[id] = !slices.ContainsFunc(m.topics, func(t *topic) bool { return t.any(stays) })
	}
	return emptied
}

// runningMove names the partitions that are being moved, with the bytes still to copy. It is "" without any.
func (r *Result) runningMove() string {
	m := r.model
	var names []string
	var left units.Bytes
	for _, t := range m.largest {
		for i := range t.partitions {
			if p := &t.partitions[i]; p.isBeingMoved() {
				names = append(names, fmt.Sprintf("%s-%d", t.Name, p.ID))
				left = sum(left, p.leftToFetch(), p.leftBetweenDirs())
			}
		}
	}
	switch {
	case names == nil:
		return ""
	case left == 0: // the sizes are unknown, or the copies have caught up
		return fmt.Sprintf("A move of %s is in progress.", firstOf(names, 3))
	}
	return sentences(fmt.Sprintf("A move of %s is in progress, with %s still to copy.", firstOf(names, 3), m.units.Size(left)), r.effectOfMove())
}

// effectOfMove names a disk that a running reassignment overfills, or else one above the usage limit that it relieves. It may be "".
func (r *Result) effectOfMove() (effect string) {
	m := r.model
	for i := range r.LogDirs {
		d := &r.LogDirs[i]
		if d.dir == nil || d.Capacity == nil {
			continue
		}
		switch v := d.dir.volume; {
		case r.Cause != nil && r.Cause.ID == RunningMove && v == r.LogDirs[0].dir.volume: // the headline has it
		case m.lackedByMove(v, v.usage) > 0:
			return fmt.Sprintf("It does not fit into %s, which has %s free, so cancel it or enlarge that disk.", d.Name, m.units.Size(v.usable))
		case v.moved.toRemove > v.moved.toReceive && effect == "" && v.used() > m.limit().Of(v.total):
			effect = fmt.Sprintf("It frees %s in %s once it ends.", m.units.Size(m.units.Down(v.moved.toRemove-v.moved.toReceive)), d.Name)
		}
	}
	return effect
}

// movedBytes is what a running reassignment does to some log directories.
type movedBytes struct {
	received, toReceive units.Bytes // of the replicas that it adds
	toRemove, toCopy    units.Bytes // the replicas that it removes, and what their successors still lack
}

func (b *movedBytes) add(d *logDir) {
	for _, r := range d.replicas {
		switch p := r.partition; {
		case slices.Contains(p.Removing, r.Broker):
			b.toRemove, b.toCopy = sum(b.toRemove, r.Bytes), sum(b.toCopy, p.leftToFetch())
		case r.isIncoming():
			b.received, b.toReceive = sum(b.received, r.Bytes), sum(b.toReceive, r.toReceive())
		}
	}
}

// addAwaitedReplicas adds an empty replica for each added one that has no log yet, as in the first moments of a move.
func (m *model) addAwaitedReplicas() {
	for _, t := range m.topics {
		for i := range t.partitions {
			p := &t.partitions[i]
			for _, id := range p.Adding {
				if dir := m.awaitingDir(p, id); dir != nil {
					p.replicas = append(p.replicas, replica{Log: &snapshot.Log{Broker: id, Dir: dir.Index}, partition: p, dir: dir})
					dir.replicas = append(dir.replicas, &p.replicas[len(p.replicas)-1])
				}
			}
		}
	}
}

// awaitingDir returns the log directory in which a broker is about to create an added replica. It is nil if the log exists, or if the
// input may only omit it. Kafka: LogManager.nextLogDirs prefers the one with the fewest replicas.
func (m *model) awaitingDir(p *partition, broker int32) (next *logDir) {
	hasLog := slices.ContainsFunc(p.Logs, func(l snapshot.Log) bool { return l.Broker == broker })
	if hasLog || slices.Contains(p.ISR, broker) || estimate.WholeLog(p.Partition) == 0 {
		return nil
	}
	for _, d := range m.dirs {
		switch {
		case d.Broker.ID != broker || m.IsCordoned(d.Broker, d.LogDir):
		case m.isPartial(d.volume):
			return nil
		case next == nil || len(d.replicas) < len(next.replicas):
			next = d
		}
	}
	return next
}

// isIncoming reports whether a running reassignment is copying a replica.
func (r *replica) isIncoming() bool {
	return slices.Contains(r.partition.Adding, r.Broker) && !slices.Contains(r.partition.ISR, r.Broker)
}

// toReceive returns what a running reassignment has yet to copy into a replica.
func (r *replica) toReceive() units.Bytes {
	if !r.isIncoming() {
		return 0
	}
	return max(estimate.WholeLog(r.partition.Partition)-r.Bytes, 0)
}

// stepsOfMove returns the steps for the replicas that a running reassignment takes off a log directory, or copies into it.
func (p *planner) stepsOfMove() (steps []FirstStep) {
	var moved movedBytes
	moved.add(p.dir)
	if moved.toRemove > 0 {
		step := FirstStep{
			Kind: FirstWait, Text: fmt.Sprintf("A running move frees %s here once it ends.", p.model.units.Size(p.model.units.Down(moved.toRemove))),
			Note: "A move can stall, so scan again to see that it advances.",
		}
		if moved.toCopy > 0 {
			step.Note = sentences(fmt.Sprintf("It has %s still to copy.", p.model.units.Size(moved.toCopy)), step.Note)
		}
		steps = append(steps, *step.finished())
	}
	if v := p.dir.volume; p.model.lackedByMove(v, v.usage) > 0 {
		steps = append(steps, *p.model.cancellation(v).finished())
	} else if moved.received > 0 {
		step := FirstStep{
			Kind: FirstCheck, Text: fmt.Sprintf("A running move has copied %s here. Cancelling it frees that space.", p.model.units.Size(p.model.units.Down(moved.received))),
			Note: "Nothing is lost if the replicas that it was to replace are in sync.",
		}
		steps = append(steps, *step.finished())
	}
	return steps
}

// leftToFetch returns what the new replicas of a reassignment still lack.
func (p *partition) leftToFetch() (left units.Bytes) {
	copied := map[int32]units.Bytes{}
	for _, log := range p.Logs {
		copied[log.Broker] = max(copied[log.Broker], log.Bytes)
	}
	for _, id := range p.Adding {
		if !slices.Contains(p.ISR, id) {
			left = sum(left, max(estimate.WholeLog(p.Partition)-copied[id], 0))
		}
	}
	return left
}

// leftBetweenDirs returns what the copies in other log directories still lack. Kafka reports such a copy, or a listing shows it.
func (p *partition) leftBetweenDirs() (left units.Bytes) {
	for i := range p.replicas {
		r := &p.replicas[i]
		if r.movesTo == nil || r.Future {
			continue
		}
		var copied units.Bytes
		for _, log := range p.Logs {
			if log.Future && log.Broker == r.Broker {
				copied = log.Bytes
			}
		}
		for _, e := range r.movesTo.Other {
			if e.Kind == snapshot.KindFuture && strings.HasPrefix(e.Name, r.name()+".") {
				copied = max(copied, e.Bytes)
			}
		}
		left = sum(left, max(r.Bytes-copied, 0))
	}
	return left
}

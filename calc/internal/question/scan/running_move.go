package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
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
func (m *model) runningMove() string {
	var names []string
	var left calc.Bytes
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
	return fmt.Sprintf("A move of %s is in progress, with %s still to copy.", firstOf(names, 3), m.units.Size(left))
}

// awaitDrain returns the step for the replicas that a running reassignment takes off a log directory. It is nil without any.
func (p *planner) awaitDrain() []FirstStep {
	var freed, left calc.Bytes
	for _, r := range p.dir.replicas {
		if slices.Contains(r.partition.Removing, r.Broker) {
			freed, left = sum(freed, r.Bytes), sum(left, r.partition.leftToFetch())
		}
	}
	if freed == 0 {
		return nil
	}
	step := FirstStep{
		Kind: FirstWait, Text: fmt.Sprintf("A running move frees %s here once it ends.", p.units.Size(p.units.Down(freed))),
		Note: "A move can stall, so scan again to see that it advances.",
	}
	if left > 0 {
		step.Note = sentences(fmt.Sprintf("It has %s still to copy.", p.units.Size(left)), step.Note)
	}
	return []FirstStep{*step.finished()}
}

// leftToFetch returns what the new replicas of a reassignment still lack.
func (p *partition) leftToFetch() (left calc.Bytes) {
	var whole calc.Bytes // the leader's log, or else the largest
	isLeaderKnown := p.Leader != nil && *p.Leader >= 0
	copied := map[int32]calc.Bytes{}
	for _, log := range p.Logs {
		if slices.Contains(p.Adding, log.Broker) {
			copied[log.Broker] = max(copied[log.Broker], log.Bytes)
		} else if isLeaderKnown && log.Broker == *p.Leader || !isLeaderKnown && slices.Contains(p.Replicas, log.Broker) {
			whole = max(whole, log.Bytes)
		}
	}
	for _, id := range p.Adding {
		if !slices.Contains(p.ISR, id) {
			left = sum(left, max(whole-copied[id], 0))
		}
	}
	return left
}

// leftBetweenDirs returns what the copies in other log directories still lack. Kafka reports such a copy, or a listing shows it.
func (p *partition) leftBetweenDirs() (left calc.Bytes) {
	for i := range p.replicas {
		r := &p.replicas[i]
		if r.movesTo == nil || r.Future {
			continue
		}
		var copied calc.Bytes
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

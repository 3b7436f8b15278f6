// Package permit decides what permits a move of a replica, and which precautions a reassignment needs. The exports and the
// scan choose replicas in their own ways, and ask here before they print a move.
package permit

import (
	"slices"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Obstacle is the reason why a partition is not moved.
type Obstacle int

// The obstacles.
const (
	Unlisted    Obstacle = iota // the files do not prove its whole replica list, or its size
	Offline                     // no running replica is in sync
	Reassigning                 // it is being moved, between brokers or log directories
	NoBroker                    // the new replica list has a broker that is down, or too few different ones
	LosesRack                   // more of its replicas would share a rack
	Closed                      // a destination accepts no replica
	LongName                    // Kafka cannot name its copy in another log directory
	Unseen                      // the files do not show how full a destination is
	NoRoom                      // a copy would fill a disk
	Exposes                     // a copy could fill another log directory of its broker, and nothing can prevent that
	Crowded                     // a destination is above the usage limit, and its broker has another with room
	None
)

// Facts are what the files show of a partition.
type Facts struct {
	Settled bool // no reassignment of it is in progress
	Listed  bool // its whole replica list and its size are known
	Served  bool // a running replica is in sync
}

// Obstacle returns what forbids every move of the partition.
func (f Facts) Obstacle() Obstacle {
	switch {
	case !f.Settled:
		return Reassigning
	case !f.Listed:
		return Unlisted
	case !f.Served:
		return Offline
	}
	return None
}

// Place is where a replica is.
type Place struct {
	Broker int32
	Path   string // "" if it is unknown
}

// Replica is a replica in its place.
type Replica struct {
	Place
	Bytes units.Bytes // that it holds there, or that its copy will hold
}

// Move is the replicas of a partition, before and after a reassignment.
type Move struct {
	placement.Partition
	From, To []Replica
	Traffic
}

// Copies returns the replicas that the move creates.
func (m Move) Copies() []Replica { return without(m.To, m.From) }

// without returns the replicas whose place the others do not have. An unknown path matches any.
func without(replicas, others []Replica) (rest []Replica) {
	for _, r := range replicas {
		if !slices.ContainsFunc(others, func(other Replica) bool {
			return other.Broker == r.Broker && (other.Path == r.Path || other.Path == "" || r.Path == "")
		}) {
			rest = append(rest, r)
		}
	}
	return rest
}

func isOn(broker int32, replicas []Replica) bool {
	return slices.ContainsFunc(replicas, func(r Replica) bool { return r.Broker == broker })
}

// Check returns what forbids a move beside those that were added. The partition's [Facts] must permit it too.
func (l *Ledger) Check(m Move) Obstacle {
	switch {
	case slices.ContainsFunc(m.To, l.isLost), len(m.To) < len(m.From), repeatsBroker(m.To):
		return NoBroker
	case l.losesRack(m) && !(l.Repairs && slices.ContainsFunc(m.From, l.isLost)):
		return LosesRack
	}
	for _, r := range m.Copies() {
		if obstacle := l.checkCopy(m, r); obstacle != None {
			return obstacle
		}
	}
	if l.Exposing(m) != nil {
		return Exposes
	}
	return None
}

// checkCopy counts on no space that another move frees, because Kafka makes the copies in any order.
func (l *Ledger) checkCopy(m Move, r Replica) Obstacle {
	if !l.Accepts(r.Place, isOn(r.Broker, m.From)) {
		return Closed
	}
	switch d := l.Dir(r.Place); {
	case isOn(r.Broker, m.From) && !m.Movable():
		return LongName
	case d.Unseen:
		return Unseen
	case r.Bytes > d.Room():
		return NoRoom
	}
	return None
}

// Accepts reports whether a log directory may receive a replica. within is for one that its broker has already.
func (l *Ledger) Accepts(p Place, within bool) bool {
	d := l.Dir(p)
	if d == nil || d.Cordoned {
		return false
	}
	state := l.brokers[p.Broker].State
	return state == Running || state == Impaired && within
}

// Receives reports whether a broker may receive a new replica.
func (l *Ledger) Receives(id int32) bool {
	b := l.brokers[id]
	return b != nil && slices.ContainsFunc(b.Dirs, func(d Dir) bool { return l.Accepts(Place{id, d.Path}, false) })
}

func (l *Ledger) isLost(r Replica) bool {
	b := l.brokers[r.Broker]
	return b != nil && b.State == Down
}

func repeatsBroker(replicas []Replica) bool {
	for i, r := range replicas {
		if isOn(r.Broker, replicas[:i]) {
			return true
		}
	}
	return false
}

// losesRack reports whether a move leaves a partition less spread over the racks. An added replica may have to share one.
func (l *Ledger) losesRack(m Move) bool {
	if len(m.To) > len(m.From) {
		return l.countRacks(m.To) < l.countRacks(m.From)
	}
	return l.sharedRacks(m.To) > l.sharedRacks(m.From)
}

// countRacks returns the number of replicas that are not known to share a rack with an earlier one.
func (l *Ledger) countRacks(replicas []Replica) (racks int) {
	for i := range replicas {
		if l.sharedRacks(replicas[:i+1]) == l.sharedRacks(replicas[:i]) {
			racks++
		}
	}
	return racks
}

// sharedRacks returns the number of pairs of replicas that are known to be in one rack.
func (l *Ledger) sharedRacks(replicas []Replica) (pairs int) {
	for i, r := range replicas {
		for _, other := range replicas[:i] {
			if a, b := l.brokers[r.Broker], l.brokers[other.Broker]; a != nil && b != nil && a.Rack != "" && a.Rack == b.Rack {
				pairs++
			}
		}
	}
	return pairs
}

package permit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/units"
)

// Cluster is a running cluster before a reassignment.
type Cluster struct {
	Brokers []Broker
	Limit   goal.Limit
	// Version is that of the oldest broker. It is 0 unless a scan shows it, and with it the cordons that are set.
	Version units.Version
	// Repairs lets a lost replica be replaced in a rack that has the partition. The caller must then count those partitions.
	Repairs bool
}

// Broker is a broker with its log directories that are online.
type Broker struct {
	ID    int32
	Rack  string // "" if it has none, or if it is unknown
	State State
	Dirs  []Dir
}

// State says what a broker can do.
type State int

// The states.
const (
	Silent   State = iota // it is in the metadata, but does not answer
	Down                  // Kafka's tool refuses a replica list that has it
	Impaired              // it runs, but may refuse a new replica, as with a log directory that is offline
	Running
)

// Dir is a log directory.
type Dir struct {
	Path     string
	Size     units.Bytes // 0 if it is unknown
	Used     units.Bytes
	Cordoned bool
	Unseen   bool // it may hold more than Used
	Volume   int  // equal for log directories that share one, or 0

	// Incoming starts with what its replicas have yet to catch up on. Both grow with the moves.
	Incoming, Outgoing units.Bytes

	named    int         // the moves that name it
	arriving units.Bytes // the part of Incoming that is new to its broker
	beside   units.Bytes // what the moves copy into the other log directories of its volume
}

// RealSize returns the size to check copies against. A larger disk in the settings may not have been bought yet. A size of 0
// is unknown.
func RealSize(planned, measured units.Bytes) units.Bytes {
	if planned == 0 || measured == 0 {
		return max(planned, measured)
	}
	return min(planned, measured)
}

// Ledger is a cluster with the moves of one reassignment.
type Ledger struct {
	Cluster
	brokers map[int32]*Broker
	moves   []Move
}

// New returns a ledger without moves. It changes the cluster's log directories as moves are added.
func New(c Cluster) *Ledger {
	l := &Ledger{Cluster: c, brokers: map[int32]*Broker{}}
	for i := range c.Brokers {
		l.brokers[c.Brokers[i].ID] = &c.Brokers[i]
	}
	return l
}

// Dir returns a log directory, or nil if it is lost or unknown.
func (l *Ledger) Dir(p Place) *Dir {
	if b := l.brokers[p.Broker]; b != nil {
		if i := slices.IndexFunc(b.Dirs, func(d Dir) bool { return d.Path == p.Path }); i >= 0 {
			return &b.Dirs[i]
		}
	}
	return nil
}

// Add adds a move, without checking it.
func (l *Ledger) Add(m Move) {
	l.book(m, 1)
	l.moves = append(l.moves, m)
}

// book adds a move to the sums of its log directories, or subtracts it.
func (l *Ledger) book(m Move, sign int) {
	for _, r := range m.Copies() {
		if d := l.Dir(r.Place); d != nil {
			d.named += sign
			d.Incoming += units.Bytes(sign) * r.Bytes
			if !isOn(r.Broker, m.From) {
				d.arriving += units.Bytes(sign) * r.Bytes
			}
			l.bookBeside(d, units.Bytes(sign)*r.Bytes)
		}
	}
	for _, r := range without(m.From, m.To) {
		if d := l.Dir(r.Place); d != nil {
			d.Outgoing += units.Bytes(sign) * r.Bytes
		}
	}
}

// bookBeside takes the room for a copy into a log directory from the others on its volume.
func (l *Ledger) bookBeside(d *Dir, size units.Bytes) {
	if d.Volume == 0 {
		return
	}
	for _, b := range l.Brokers {
		for i := range b.Dirs {
			if other := &b.Dirs[i]; other != d && other.Volume == d.Volume {
				other.beside += size
			}
		}
	}
}

// Back returns the ledger of the moves that undo these, once they have ended.
func (l *Ledger) Back() *Ledger {
	c := l.Cluster
	c.Brokers = slices.Clone(c.Brokers)
	for i := range c.Brokers {
		b := &c.Brokers[i]
		b.Dirs = slices.Clone(b.Dirs)
		for k, d := range b.Dirs {
			b.Dirs[k] = Dir{Path: d.Path, Size: d.Size, Used: d.Used + d.Incoming - d.Outgoing, Cordoned: d.Cordoned, Unseen: d.Unseen}
		}
	}
	back := New(c)
	for _, m := range l.moves {
		back.Add(Move{m.Partition, m.To, m.From, m.after(m)})
	}
	return back
}

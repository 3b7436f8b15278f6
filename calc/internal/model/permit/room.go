package permit

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// This file chooses among the log directories of a broker. One that is above the usage limit is the last choice: a copy brings
// it closer to full, and a log directory that a move names cannot be cordoned.

// reserveParts keeps one part of a disk in so many free for what is written during a move.
const reserveParts = 50

func (d Dir) reserve() units.Bytes { return d.Size / reserveParts }

// Room returns the bytes that may still be copied into the log directory. It is negative if there is not even the reserve.
func (d Dir) Room() units.Bytes {
	if d.Size == 0 {
		return math.MaxInt64
	}
	return d.Size - d.reserve() - d.Used - d.Incoming - d.beside
}

func (l *Ledger) isAboveLimit(d Dir) bool {
	return d.Size > 0 && d.Used > l.Limit.Of(d.Size)
}

// IsAboveLimit reports whether a log directory is above the usage limit before the moves.
func (l *Ledger) IsAboveLimit(p Place) bool {
	d := l.Dir(p)
	return d != nil && l.isAboveLimit(*d)
}

// Crowds reports whether a move copies a replica into a log directory that is above the usage limit.
func (l *Ledger) Crowds(m Move) bool {
	return slices.ContainsFunc(m.Copies(), func(r Replica) bool { return l.IsAboveLimit(r.Place) })
}

// Redirect returns a move whose copies avoid the log directories above the usage limit, as far as their brokers have others
// with room. A replica that is in such another one stays there.
func (l *Ledger) Redirect(m Move) Move {
	m.To = slices.Clone(m.To)
	for _, r := range m.Copies() {
		if !l.IsAboveLimit(r.Place) {
			continue
		}
		path, most := r.Path, r.Bytes-1
		for _, d := range l.brokers[r.Broker].Dirs {
			other := Replica{Place{r.Broker, d.Path}, r.Bytes}
			if d.Size == 0 || l.isAboveLimit(d) || d.Cordoned {
				continue
			}
			if slices.ContainsFunc(m.From, func(old Replica) bool { return old.Place == other.Place }) {
				path = d.Path
				break
			}
			if d.Room() > most {
				path, most = d.Path, d.Room()
			}
		}
		m.To[slices.Index(m.To, r)].Path = path
	}
	return m
}

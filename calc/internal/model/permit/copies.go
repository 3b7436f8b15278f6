package permit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file tells package throttle what the moves copy, and how much time they have.

// Traffic is what decides how fast a partition is copied.
type Traffic struct {
	throttle.Writes
	Leader    *int32 // nil if it is unknown
	OutOfSync []int32
}

// after returns the traffic once a move has ended. A leader that leaves hands over to the first new replica.
//
// Kafka: PartitionChangeBuilder.electAnyLeader.
func (t Traffic) after(m Move) Traffic {
	if t.Leader != nil && !isOn(*t.Leader, m.To) {
		t.Leader = &m.To[0].Broker
	}
	t.OutOfSync = nil
	return t
}

// Load returns the copies of the moves that were added.
func (l *Ledger) Load() (load throttle.Load) {
	for _, m := range l.moves {
		if m.From != nil { // a new partition has nothing to copy
			load.Add(l.copyOf(m))
		}
	}
	return load
}

func (l *Ledger) copyOf(m Move) throttle.Copy {
	c := throttle.Copy{Writes: m.Writes}
	for _, r := range m.Copies() {
		c.Bytes = max(c.Bytes, r.Bytes)
		if isOn(r.Broker, m.From) {
			c.Within = append(c.Within, r.Broker)
		} else {
			c.Receivers = append(c.Receivers, r.Broker)
		}
	}
	for _, r := range m.From {
		if !l.isLost(r) && !slices.Contains(m.OutOfSync, r.Broker) {
			c.Leaders = append(c.Leaders, r.Broker)
		}
	}
	c.Followers = max(len(c.Leaders)-1, 0)
	if m.Leader != nil && slices.Contains(c.Leaders, *m.Leader) {
		c.Leaders = []int32{*m.Leader}
	}
	return c
}

// FullIn returns when a disk is full while the moves run. forecast is that time without them, or [throttle.NoForecast].
//
// Kafka pauses retention on a replica that moves between log directories, so both of them grow by all its writes.
func (l *Ledger) FullIn(forecast units.Millis) units.Millis {
	paused := map[*Dir]units.ByteRate{}
	for _, m := range l.moves {
		for _, r := range slices.Concat(without(m.From, m.To), m.Copies()) {
			if d := l.Dir(r.Place); d != nil && d.Size > 0 && isOn(r.Broker, m.From) && isOn(r.Broker, m.To) {
				paused[d] = intmath.Add(paused[d], m.Mean)
			}
		}
	}
	first := units.Never
	for d, writes := range paused {
		if writes > 0 {
			first = min(first, placement.CopyTime(d.Size-d.Used-d.Incoming-d.beside, writes))
		}
	}
	switch {
	case first == units.Never:
		return forecast
	case forecast == units.Never, forecast == throttle.NoForecast:
		return first
	case forecast == 0:
		return 0
	}
	// The forecast may be for the same disk, which then grows at both rates.
	return units.Millis(intmath.MulDiv(int64(first), int64(forecast), int64(intmath.Add(first, forecast))))
}

package provider

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Use compares reserved storage with simulated usage. Both figures exclude replicas.
type Use struct {
	Reserved  units.Bytes
	Simulated units.Bytes // at the peak of each topic
	Percent   string      // of Reserved, with one digit after the point
	Sentence  string
}

// ReservedUse compares the reservation with the simulation. ok is false unless the service reserves the whole retention size, the
// reservation is finite, and the peak of every topic is known.
func ReservedUse(r Request) (u Use, ok bool) {
	a, ok := NewAccount(r)
	if !ok || !a.Admits() {
		return u, false // the service does not reserve the retention size
	}
	if len(r.Topics) == 0 || a.Endless {
		return u, false // there is no topic, or one with retention.bytes=-1, so no finite reservation to compare with
	}
	sum := int64(0)
	subject := "Peak usage"
	for i := range r.Topics {
		t := &r.Topics[i]
		if t.Traffic == nil || t.Traffic.Peak == 0 {
			return u, false // a peak of 0 means unknown, and a sum without this topic would be too low
		}
		if a.Topics[i].Flat && r.lacksKeys(t) {
			return u, false // the peak is that of unique keys, which nobody has specified
		}
		if t.Traffic.Worst {
			subject = "Worst-case usage" // this topic was calculated, not simulated
		}
		sum = intmath.Add(sum, r.occupiedBy(t)) // all partitions, with one replica each
	}
	u.Reserved, u.Simulated = a.Reserved, units.Bytes(sum)
	u.Percent = percent(sum, int64(a.Reserved))
	switch {
	case u.Simulated <= u.Reserved:
		u.Sentence = fmt.Sprintf("%s is %s, or %s %% of the reserved %s.", subject, r.size(u.Simulated), u.Percent, r.size(u.Reserved))
	default:
		u.Sentence = fmt.Sprintf("%s is %s, which exceeds the reservation by %s. The formula omits data written between retention checks.",
			subject, r.size(u.Simulated), r.size(u.Simulated-u.Reserved))
	}
	return u, true
}

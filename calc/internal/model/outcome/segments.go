package outcome

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file says how large and how many the segments are, and what rolls them.

// MapLimit is the default of vm.max_map_count on Linux.
const MapLimit = 65_530

// ManySegmentsFrom is the number of segments in one partition that is worth a note.
const ManySegmentsFrom = 2000

// LargestSegment returns the size that a segment reaches before it rolls, and the setting that rolls it.
func (o *Outcome) LargestSegment() (units.Bytes, string) {
	if byTime := o.Simulated.Scenario.MostBytes(o.Log.SegmentMs); o.Log.SegmentMs < o.Simulated.Timeline.Until() && byTime < o.Log.SegmentBytes {
		return byTime, "segment.ms"
	}
	return o.Log.SegmentBytes, "segment.bytes"
}

// indexKey is the setting that rolls a segment when one of its indexes is full.
const indexKey = "segment.index.bytes"

// IndexRolls returns the number of segments that rolled because an index was full.
func (o *Outcome) IndexRolls() (n int64) {
	for _, r := range o.Counts.RollsBy {
		if KeyOf(r.Reason) == indexKey {
			n += r.Count
		}
	}
	return n
}

// IndexedSegment returns the average size of a segment if a full index has rolled every one, and otherwise 0.
func (o *Outcome) IndexedSegment() units.Bytes {
	if o.Counts.Rolls == 0 || o.IndexRolls() < o.Counts.Rolls {
		return 0
	}
	return o.Simulated.Scenario.MeanBytes(o.Simulated.Timeline.Until()) / units.Bytes(o.Counts.Rolls)
}

// fullSegment returns the size at which a segment is full, and the setting that decides it.
func (o *Outcome) fullSegment() (units.Bytes, string) {
	if indexed := o.IndexedSegment(); 0 < indexed && indexed < o.Log.SegmentBytes {
		return indexed, indexKey
	}
	return o.Log.SegmentBytes, "segment.bytes"
}

// PreallocationKey returns the setting that preallocates the most space.
func (o *Outcome) PreallocationKey() string {
	if o.Log.Preallocate && o.Log.SegmentBytes > 2*o.Log.SegmentIndexBytes {
		return "preallocate"
	}
	return "segment.index.bytes"
}

// rolledByTime is the reason of a roll by segment.ms.
const rolledByTime sim.Reason = "segment.ms"

// maxRollSearch is the number of events up to which the longest roll is found by a replay.
const maxRollSearch = 50_000

// LongestRollKey returns the setting that ends the longest time for which a segment stays active. After a backlog or a
// burst, that is not the setting behind most rolls.
func (o *Outcome) LongestRollKey() string {
	return RollKey(o.Log, o.longestRoll().reason)
}

// roll is the end of the time for which a segment is active.
type roll struct {
	reason sim.Reason
	active units.Millis // [units.Never] if the simulation has too many events to search
}

func (o *Outcome) longestRoll() roll {
	if o.longest == nil {
		o.longest = new(o.findLongestRoll())
	}
	return *o.longest
}

func (o *Outcome) findLongestRoll() roll {
	t := o.Simulated.Timeline
	if o.Counts.Events > maxRollSearch {
		if o.Counts.RollsBy.Of(rolledByTime) > 0 {
			return roll{rolledByTime, units.Never} // it is the upper limit for every segment
		}
		reason, _ := TopReason(o.Counts.RollsBy)
		return roll{reason, units.Never}
	}
	var reason sim.Reason
	var last, longest units.Millis
	for e := range t.Events(0, t.Until()) {
		if e.Kind != sim.Roll {
			continue
		}
		active := e.At - last
		if e.Reason == sim.ByRetention {
			active -= max(LocalRetention(o.Log).Ms, 0) // it was idle for that long
		}
		if last = e.At; active > longest {
			longest, reason = active, e.Reason
		}
	}
	// The last segment has not rolled yet, so its recent growth decides.
	simulation := t.At(t.Until())
	if active, ok := simulation.SegmentOf(LogEnd(simulation) - 1); ok && active.Active && t.Until()-active.First > longest {
		age := t.Until() - active.First
		earlier, _ := t.At(t.Until() - age/2).LifeOf(active.Base)
		if size, key := o.fullSegment(); age+TimeFor(size-active.Bytes, active.Bytes-earlier.Bytes, age/2) < o.Log.MaxSegmentMs() {
			return roll{sim.Reason(key), age}
		}
		return roll{rolledByTime, age}
	}
	return roll{reason, longest}
}

// ActiveTime estimates how long a segment stays active at the average throughput.
func (o *Outcome) ActiveTime() units.Millis {
	size, _ := o.fullSegment()
	return min(TimeFor(size, o.Simulated.Scenario.MeanBytes(units.Day), units.Day), o.Log.SegmentMs)
}

// MainRollKey returns the setting behind most rolls, or "".
func (o *Outcome) MainRollKey() string {
	if reason, _ := TopReason(o.Counts.RollsBy); KeyOf(reason) != "" {
		return RollKey(o.Log, reason)
	}
	return ""
}

// BrokerMaps returns the memory maps on the fullest broker. With skew, it assumes that they follow the bytes.
func (o *Outcome) BrokerMaps() int64 {
	a := o.Simulated
	all := o.Counts.MemoryMaps * o.Replicas
	if !a.Scenario.Skewed() || all <= MapLimit {
		return all
	}
	own := max(BrokerPeak(a)-Placed(a).Broker.Others, 0)
	return min(all, intmath.MulDiv(o.Counts.MemoryMaps, int64(own), int64(max(ReplicaPeak(a), 1)))+2*o.Replicas)
}

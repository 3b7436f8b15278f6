package usage

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Stored is the data that a replica has when its settings change.
type Stored struct {
	Bytes units.Bytes
	Age   units.Millis // of its oldest record
	// Segment is the size of its segments, which no later setting changes.
	Segment units.Bytes
	// Ahead is by how much its timestamps are in the future, which no later setting changes either.
	Ahead units.Millis
	// Retained also has the records that are only in remote storage.
	Retained Retained
	// Past has written it. It is nil outside a comparison, where the plan itself stands for it, with Config unless that is nil.
	Past   *Past
	Config *sim.LogConfig
	// QuotaShare is its part of what the broker can upload, if the change turns tiering on. It is 0 if the partitions do not wait for each other.
	QuotaShare units.ByteRate

	written units.Millis // for how long Past is simulated; 0 for a measured size
}

// StoredBy returns some data in the segments of the config that has written it.
func StoredBy(log sim.LogConfig, size units.Bytes, age units.Millis) Stored {
	s := Stored{Bytes: size, Age: age, Retained: Retained{size, age, log.TieredCopy()}}
	s.Segment = min(log.SegmentBytes, s.since(log.MaxSegmentMs()).Bytes)
	return s
}

// Grouped returns the data with its amounts rounded by [Group].
func (s Stored) Grouped() Stored {
	s.Bytes, s.QuotaShare = units.Bytes(Group(int64(s.Bytes))), units.ByteRate(Group(int64(s.QuotaShare)))
	s.Retained.Bytes = units.Bytes(Group(int64(s.Retained.Bytes)))
	s.Segment = 0 // a simulation rolls its own segments
	return s
}

// since returns the data that is younger than some age.
func (s Stored) since(age units.Millis) Stored {
	if age >= s.Age {
		return s
	}
	return Stored{Bytes: units.Bytes(intmath.MulDiv(int64(s.Bytes), int64(age), int64(s.Age))), Age: age, Segment: s.Segment}
}

// Kept estimates the size and the age of the data that outlasts the first retention check, for the figures that [Stored.Continue] does not give,
// such as the bytes that a reassignment copies. Kafka deletes only whole segments, so half a segment is left beyond a limit on average.
//
// The local limits of a tiered log delete nothing at that check, because its segments have to be uploaded first. The records of a compacted log
// are not spread evenly over its age, so only a simulation shows what it loses.
func (s Stored) Kept(log sim.LogConfig) Stored {
	if !log.Delete || log.Compact || s.Bytes == 0 {
		return s
	}
	if s.WasIdle() {
		return s.keptOfIdle(log)
	}
	segment := s.Segment
	rollTime := units.Millis(intmath.MulDiv(int64(s.Age), int64(segment), int64(s.Bytes)))
	if log.RetentionMs >= 0 && s.Age-rollTime > log.RetentionMs {
		s = s.since(log.RetentionMs + rollTime/2)
	}
	if log.RetentionBytes >= 0 && s.Bytes-segment > log.RetentionBytes {
		kept := log.RetentionBytes + segment/2
		s = Stored{Bytes: kept, Age: units.Millis(intmath.MulDiv(int64(s.Age), int64(kept), int64(s.Bytes))), Segment: segment}
	}
	return s
}

// WasIdle reports whether the log receives no records today.
func (s Stored) WasIdle() bool {
	if s.Past == nil {
		return false
	}
	daily, _ := s.Past.traffic.Pattern()
	return daily == 0
}

// keptOfIdle is [Stored.Kept] for a log whose segments no write changes, so that it needs no average.
func (s Stored) keptOfIdle(log sim.LogConfig) Stored {
	var excess units.Bytes
	if today, kept := s.Past.plan, log.RetentionMs; kept >= 0 {
		if today.Log.RetentionMs < 0 || kept < today.Log.RetentionMs { // more records expire until the first check, which can be hours away
			kept = max(kept-today.Broker.InitialTaskDelay, 0)
		}
		excess = s.Bytes - s.since(kept).Bytes
	}
	if log.RetentionBytes >= 0 {
		excess = max(excess, s.Bytes-log.RetentionBytes)
	}
	if s.Segment == 0 || excess < s.Segment {
		return s
	}
	kept := s.Bytes - excess/s.Segment*s.Segment
	return Stored{Bytes: kept, Age: units.Millis(intmath.MulDiv(int64(s.Age), int64(kept), int64(s.Bytes))), Segment: s.Segment}
}

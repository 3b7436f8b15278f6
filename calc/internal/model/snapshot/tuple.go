package snapshot

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc/units"
)

// The types in this file are numerous, so JSON has each as an array of its fields. New fields go at the end.

// Reading is the state of a partition's leader at one time.
type Reading struct {
	At     units.Millis
	Start  units.Offset // log start offset, or None
	End    units.Offset // high watermark
	Stable units.Offset // last stable offset, or None
	Bytes  units.Bytes  // size of the leader's log, or None
}

// Size is the size of a log at one time.
type Size struct {
	At    units.Millis
	Bytes units.Bytes
}

// Record is the offset and the timestamp of a record.
type Record struct {
	Offset    units.Offset
	Timestamp units.Millis
}

// Lookup is the first record whose timestamp is Time or later. Offset and Timestamp are None if Kafka found no record.
type Lookup struct {
	Time      units.Millis
	Offset    units.Offset
	Timestamp units.Millis
}

// Segment is a .log file.
type Segment struct {
	Base     units.Offset
	Bytes    units.Bytes
	Modified units.Millis // or None
}

// Commit is the committed offset of a consumer group: the next record that it reads.
type Commit struct {
	Partition int32
	Offset    units.Offset
}

func (r Reading) MarshalJSON() ([]byte, error) {
	return fmt.Appendf(nil, "[%d,%d,%d,%d,%d]", r.At, r.Start, r.End, r.Stable, r.Bytes), nil
}

func (s Size) MarshalJSON() ([]byte, error) { return fmt.Appendf(nil, "[%d,%d]", s.At, s.Bytes), nil }

func (r Record) MarshalJSON() ([]byte, error) {
	return fmt.Appendf(nil, "[%d,%d]", r.Offset, r.Timestamp), nil
}

func (l Lookup) MarshalJSON() ([]byte, error) {
	return fmt.Appendf(nil, "[%d,%d,%d]", l.Time, l.Offset, l.Timestamp), nil
}

// MarshalJSON avoids package fmt, because a large listing has a million segments.
func (s Segment) MarshalJSON() ([]byte, error) {
	text := append(make([]byte, 0, 48), '[')
	for _, n := range [...]int64{int64(s.Base), int64(s.Bytes), int64(s.Modified)} {
		text = append(strconv.AppendInt(text, n, 10), ',')
	}
	text[len(text)-1] = ']'
	return text, nil
}

func (c Commit) MarshalJSON() ([]byte, error) {
	return fmt.Appendf(nil, "[%d,%d]", c.Partition, c.Offset), nil
}

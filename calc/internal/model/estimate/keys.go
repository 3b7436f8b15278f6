package estimate

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// Keys bounds the distinct keys that a compacted log has now. A producer can add new keys at any time.
//
// The upper bounds take each stored record as a key. The lower bounds count the part of the log that is already clean.
// A listing shows that part. Otherwise it follows from min.cleanable.dirty.ratio, if the log cleaner keeps up.
type Keys struct {
	Low, High           int64       // High is math.MaxInt64 without an upper bound
	LowBytes, HighBytes units.Bytes // of one replica with one record per key

	// Repeat reports whether the log shows that keys repeat: compaction has removed a quarter of what was written.
	Repeat bool
	// Likely is a cautious estimate between LowBytes and HighBytes.
	Likely units.Bytes
}

func (k *Keys) add(other *Keys) {
	k.Low, k.High = intmath.Add(k.Low, other.Low), intmath.Add(k.High, other.High)
	k.LowBytes, k.HighBytes = intmath.Add(k.LowBytes, other.LowBytes), intmath.Add(k.HighBytes, other.HighBytes)
	k.Repeat, k.Likely = k.Repeat || other.Repeat, intmath.Add(k.Likely, other.Likely)
}

// batchHeader is the size of a record batch without records. After cleaning, a record can be alone in its batch.
const batchHeader = 61

func (m *measurement) boundKeys(c *config) {
	cleaned := 0
	if m.listed != nil && m.listed.Cleaned != nil {
		cleaned = int(*m.listed.Cleaned)
	}
	size, ok := m.smallestLog()
	if !ok || !c.compacted && (c.policyKnown || cleaned == 0) {
		return
	}
	k := Keys{HighBytes: size, High: int64(units.Never)}
	switch {
	case m.listed != nil && m.listed.Cleaned != nil:
		k.LowBytes, k.HighBytes = sizeOf(m.listed.Segments[:cleaned]), m.listed.Bytes
	case c.compactionLag <= 0 || m.Throughput.Known():
		// The cleaner ignores the active segment and recent records, and may not have seen the last closed segment yet.
		recent := times(units.Bytes(m.Throughput.Mean), ratio{int64(c.compactionLag), int64(units.Day)})
		k.LowBytes = times(size-intmath.Add(intmath.Add(c.segmentBytes, c.segmentBytes), recent), c.cleanShare)
	}
	if readings := m.partition.Readings; len(readings) > 0 {
		last := readings[len(readings)-1]
		k.High = int64(max(last.End-max(last.Start, 0), 0))
	}
	if m.recordSize.known() {
		k.High = min(k.High, intmath.Add(times(int64(k.HighBytes), ratio{m.recordSize.den, m.recordSize.num}), 1))
		k.Low = int64(k.LowBytes / intmath.Add(m.RecordBytes, batchHeader+1))
	}
	if k.HighBytes == 0 {
		k.High = 0
	}
	k.Low = min(k.Low, k.High)
	m.Keys = &k
	m.estimateKeys(cleaned)
	k.Repeat = k.Repeat || c.fewKeys
}

// estimateKeys compares the size of a compacted log with what was written to it.
func (m *measurement) estimateKeys(cleaned int) {
	k, size := m.Keys, m.recordSize
	k.Likely = k.HighBytes
	if readings := m.partition.Readings; len(readings) > 0 {
		if !size.known() {
			size = ratio{int64(assumedRecordBytes), 1}
		}
		last := readings[len(readings)-1]
		k.Repeat = k.HighBytes < times(units.Bytes(last.End-max(last.Start, 0)), size)/4*3
		return
	}
	if cleaned == 0 {
		return
	}
	segments := m.listed.Segments
	written := times(units.Bytes(segments[cleaned].Base-segments[0].Base), size)
	if !size.known() && m.Oldest != nil && m.Oldest.High != units.Never {
		period := m.Oldest.High - (m.listed.ListedAt - segments[cleaned-1].Modified)
		written = times(units.Bytes(m.Throughput.Mean), ratio{int64(period), int64(units.Day)})
	}
	// New keys are no more frequent in the dirty part than they were in the clean part.
	if k.Repeat = k.LowBytes < written/4*3; k.Repeat {
		k.Likely = k.LowBytes + times(k.HighBytes-k.LowBytes, ratio{int64(k.LowBytes), int64(written)})
	}
}

// withdrawRepeat clears [Keys.Repeat] if it rests only on [assumedRecordBytes], and the logs say otherwise: each still has its
// first record, and enough bytes for one at every offset. Small records then explain the size as well as repeated keys do.
func withdrawRepeat(all []measurement, c *config) {
	if c.fewKeys || slices.ContainsFunc(all, func(m measurement) bool { return m.Keys != nil && m.Keys.Repeat && !m.mayHaveEveryRecord() }) {
		return
	}
	for i := range all {
		if k := all[i].Keys; k != nil {
			k.Repeat = false
		}
	}
}

func (m *measurement) mayHaveEveryRecord() bool {
	p := m.partition
	if m.recordSize.known() || m.Records.Source != Offsets || len(p.Lookups) == 0 {
		return false
	}
	first, last := p.Lookups[0], p.Readings[len(p.Readings)-1]
	return first.Time == 0 && first.Offset == max(last.Start, 0) && int64(m.Keys.HighBytes)/batchHeader >= m.Keys.High
}

// shareKeys lowers the likely keys of each partition to those of the smallest, if the sizes differ only as they do
// between two cleanings. Keys are spread evenly by their hash.
func shareKeys(all []measurement) {
	least, most := units.Bytes(units.Never), units.Bytes(0)
	for i := range all {
		k := all[i].Keys
		if k == nil || !k.Repeat {
			return
		}
		least, most = min(least, k.Likely), max(most, k.Likely)
	}
	for i := 0; i < len(all) && most/3 <= least; i++ {
		k := all[i].Keys
		k.Likely = max(min(k.Likely, intmath.Add(least, least/10)), k.LowBytes)
	}
}

// smallestLog returns the size of the replica that is cleaned best. Replicas that are not in sync do not count.
func (m *measurement) smallestLog() (size units.Bytes, ok bool) {
	p := m.partition
	if m.listed != nil {
		return m.listed.Bytes, true
	}
	for _, log := range p.Logs {
		if isComplete(p, &log) && (!ok || log.Bytes < size) {
			size, ok = log.Bytes, true
		}
	}
	return size, ok
}

func isComplete(p *snapshot.Partition, log *snapshot.Log) bool {
	return !log.Future && (len(p.ISR) == 0 || slices.Contains(p.ISR, log.Broker))
}

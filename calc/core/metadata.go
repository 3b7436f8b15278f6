package core

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/chunked"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file models the topic __remote_log_metadata: its events, their partitions and sizes, and their deletion.
//
// Not modelled: events that share a batch because they fall within the producer's linger.ms, leader changes, the
// broker's segment.jitter.ms, and rolls caused by a full index. The events of a deleted topic do share a batch: ten use
// 812 B instead of 1320 B.
//
// Kafka: TopicBasedRemoteLogMetadataManager, RemoteLogMetadataSerde.

// MetadataTopicName is the topic's name.
const MetadataTopicName = "__remote_log_metadata"

// EventShape holds the values that determine the size of an event in __remote_log_metadata.
type EventShape struct {
	Topic  int         // length of the topic name in bytes: 1 to 249
	Epochs int         // leader epochs in the segment, ≥ 1
	Custom units.Bytes // size of the storage plugin's custom metadata; 0 for none
	// TxnTag is true if COPY_SEGMENT_STARTED marks the transaction index as empty. Kafka 4.0 and later do that for a
	// segment without one.
	TxnTag bool
}

// Value returns the length of the event's value.
//
// Kafka: RemoteLogSegmentMetadataRecord, RemoteLogSegmentMetadataUpdateRecord.
func (e EventShape) Value(s sim.RemoteState) units.Bytes {
	// Every event has 57 fixed bytes: the frame header, the topic and segment IDs, the partition, the broker, the time, the state,
	// and one byte for each length prefix and list of tagged fields. A prefix that needs more than that byte adds the rest.
	name := compactLength(units.Bytes(e.Topic)) - 1 + units.Bytes(e.Topic)
	if s != sim.CopySegmentStarted {
		n := 57 + name + e.Custom
		if e.Custom > 0 {
			n += compactLength(e.Custom) - 1
		}
		return n
	}
	// COPY_SEGMENT_STARTED adds 29 bytes: two offsets, the largest timestamp, the size, and the length of the epoch list. A leader
	// epoch has 4 bytes, an offset of 8, and 1 for its tagged fields.
	n := 86 + name + 13*units.Bytes(e.Epochs) + compactLength(units.Bytes(e.Epochs)) - 1
	if e.TxnTag {
		n += 3 // a tagged field: its tag, its length and its value
	}
	return n
}

// Batch returns the size of a batch that contains only the event.
func (e EventShape) Batch(s sim.RemoteState) units.Bytes { return eventBatch(e.Value(s)) }

// eventBatch returns the size of a batch with one record that has no key.
func eventBatch(value units.Bytes) units.Bytes {
	return sim.RecordShape{Key: sim.Null, Value: value}.BatchBytes(1, 0)
}

// compactLength returns the size of the length prefix of a compact string or array, which is n+1 as an unsigned varint.
func compactLength(n units.Bytes) units.Bytes {
	size := units.Bytes(1)
	for n++; n >= 128; n >>= 7 {
		size++
	}
	return size
}

// TopicID is the ID that Kafka assigns to a topic. The zero value means no ID.
type TopicID [16]byte

// ParseTopicID parses an ID as Kafka's tools print it: 22 characters of URL-safe base64.
func ParseTopicID(text string) (id TopicID, ok bool) {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	if len(text) != 22 {
		return id, false
	}
	// Each character adds 6 bits, and each 8 make a byte. The last 4 of the 132 bits are padding.
	var bits, have, n int
	for i := range len(text) {
		v := slices.Index([]byte(letters), text[i])
		if v < 0 {
			return TopicID{}, false
		}
		bits, have = bits<<6|v, have+6
		if have >= 8 {
			have -= 8
			id[n] = byte(bits >> have)
			n++
		}
		bits &= 1<<have - 1
	}
	return id, true
}

// TopicIDOf derives a stable ID from the name of a topic whose ID is unknown. Kafka's IDs are random, so the real
// metadata partition of a partition can differ, but the distribution is the same.
func TopicIDOf(name string) (id TopicID) {
	// The name is hashed with FNV-1a, and SplitMix64 expands the hash to 16 bytes.
	h := uint64(14695981039346656037)
	for i := range len(name) {
		h = (h ^ uint64(name[i])) * 1099511628211
	}
	for i := range 2 {
		h += 0x9e3779b97f4a7c15
		z := h
		z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
		z = (z ^ z>>27) * 0x94d049bb133111eb
		z ^= z >> 31
		for j := range 8 {
			id[8*i+j] = byte(z >> (56 - 8*j))
		}
	}
	return id
}

// MetadataPartition returns the partition of __remote_log_metadata that receives a partition's events. of is the
// partition count of the metadata topic.
//
// Kafka: RemoteLogMetadataTopicPartitioner.metadataPartition, Utils.murmur2.
func MetadataPartition(id TopicID, partition int32, of int64) int64 {
	// Kafka hashes the two halves of the ID and the partition with Java's Objects.hash. long is Long.hashCode.
	long := func(b []byte) int32 {
		v := uint64(0)
		for _, x := range b[:8] {
			v = v<<8 | uint64(x)
		}
		return int32(uint32(v ^ v>>32))
	}
	hash := int32(1)
	for _, h := range [...]int32{long(id[8:]), long(id[:8]), partition} {
		hash = 31*hash + h
	}
	key := []byte{byte(hash >> 24), byte(hash >> 16), byte(hash >> 8), byte(hash)}
	return int64(partitionOf(string(key), int(of)))
}

// MetadataConfig is the configuration of __remote_log_metadata.
type MetadataConfig struct {
	Partitions int64 // remote.log.metadata.topic.num.partitions, ≥ 1
	Replicas   int64 // remote.log.metadata.topic.replication.factor, ≥ 1
	Log        sim.LogConfig
	Broker     sim.BrokerConfig
	Version    units.Version
}

// Plan returns the plan of one metadata partition, for a [Simulation] that shows every file. Its events are those of
// streams. Events in the same millisecond follow the order of the streams.
func (c MetadataConfig) Plan(streams []*RemoteCourse, epoch, until units.Millis) sim.Plan {
	return sim.Plan{Log: c.Log, Broker: c.Broker, Version: c.Version, Epoch: epoch, Until: until,
		Steps: &eventSource{streams, make([]int, len(streams))}}
}

// eventSource merges the events of several partitions in time order.
type eventSource struct {
	streams []*RemoteCourse
	next    []int
}

func (s *eventSource) Next() (sim.Step, bool) {
	best := -1
	for i, c := range s.streams {
		if s.next[i] < len(c.at) && (best < 0 || c.at[s.next[i]] < s.streams[best].at[s.next[best]]) {
			best = i
		}
	}
	if best < 0 {
		return sim.Step{}, false
	}
	c, i := s.streams[best], s.next[best]
	s.next[best]++
	return sim.Step{At: c.at[i], Do: sim.Append{
		Count: 1, IntervalDen: 1, Batch: c.sum[i+1] - c.sum[i], Records: 1, Batches: 1, Offset: -1, Producer: 0, Producers: 1,
	}}, true
}

func (s *eventSource) Clone() sim.StepSource { return &eventSource{s.streams, slices.Clone(s.next)} }

// RemoteCourse is the immutable history of one tiered partition over its whole plan: the events that it wrote to
// __remote_log_metadata, and the life of each remote segment.
type RemoteCourse struct {
	at      []units.Millis                  // time of event i
	sum     []units.Bytes                   // total batch size of the events before i
	started []int32                         // index of segment i's COPY_SEGMENT_STARTED event, ascending
	all     chunked.List[sim.RemoteSegment] // in order of their first event
	until   units.Millis
	runs    units.Millis // longest time that one run of the expiration task spends on deletions
}

// stepsBetween is the number of simulation steps between two checks for cancellation. They take about half a
// millisecond in a browser.
const stepsBetween = 256

// simulateRemote simulates a tiered partition and returns its remote history. The plan must have remote storage, and
// shape determines the event sizes. wanted periodically receives the simulated time; if it returns false, the result is
// nil. The error reports a failure of Kafka itself.
func simulateRemote(p sim.Plan, shape EventShape, wanted func(at units.Millis) bool) (*RemoteCourse, error) {
	s := sim.NewSimulation(usage.Outlined(p))
	history := s.RecordRemoteHistory()
	for n := 1; ; n++ {
		at, ok := s.Next()
		if !ok {
			break
		}
		if n%stepsBetween == 0 && !wanted(at) {
			return nil, nil
		}
		s.Step()
	}
	return courseOf(history, shape, p.Until, wanted), s.Err()
}

// courseOf converts a recorded history to a course: it adds up the sizes of the events, and measures the longest run of the
// expiration task. wanted may be nil. If it returns false, the result is nil.
func courseOf(c *sim.RemoteHistory, shape EventShape, until units.Millis, wanted func(at units.Millis) bool) *RemoteCourse {
	out := &RemoteCourse{all: c.Segments, until: until, sum: make([]units.Bytes, 1, c.Events.Len()+1), at: make([]units.Millis, 0, c.Events.Len())}
	out.started = make([]int32, 0, c.Segments.Len())
	var sizes [sim.DeleteSegmentFinished + 1]units.Bytes // of an event, by state
	for s := range sim.DeleteSegmentFinished + 1 {
		sizes[s] = shape.Batch(s)
	}
	deleting := units.Never // when the current run of the expiration task began to delete
	for i := range c.Events.Len() {
		// A history can have millions of events, so this loop must be cancellable too, but without a call per event. The simulation
		// is over, so the reported time is its end.
		if (i+1)%chunked.Length == 0 && wanted != nil && !wanted(until) {
			return nil
		}
		e := c.Events.At(i)
		out.at = append(out.at, e.At)
		out.sum = append(out.sum, out.sum[i]+sizes[e.State])
		switch {
		case e.State == sim.CopySegmentStarted:
			out.started = append(out.started, int32(i))
		case e.Copy: // the copy task wrote it: a finished upload, or the cleanup of a failed one, which waits for no other deletion
		case e.State == sim.DeleteSegmentStarted:
			deleting = min(deleting, e.At) // a run can delete several segments, and counts from the first
		case e.State == sim.DeleteSegmentFinished:
			out.runs = max(out.runs, e.At-deleting)
			if !c.GoesOn(i) {
				deleting = units.Never // no further deletion starts in this millisecond, so the run has ended
			}
		}
	}
	return out
}

// reshaped returns the same course with events of another shape.
func (c *RemoteCourse) reshaped(from, to EventShape) *RemoteCourse {
	if from == to {
		return c
	}
	d := *c
	d.sum = make([]units.Bytes, 1, len(c.sum))
	var old, now [4]units.Bytes
	for s := range sim.RemoteState(4) {
		old[s], now[s] = from.Batch(s), to.Batch(s)
	}
	for i := range c.at {
		// The states are not stored. All but COPY_SEGMENT_STARTED have the same size, so the old size tells them apart.
		size := now[sim.CopySegmentFinished]
		if c.sum[i+1]-c.sum[i] == old[sim.CopySegmentStarted] {
			size = now[sim.CopySegmentStarted]
		}
		d.sum = append(d.sum, d.sum[i]+size)
	}
	return &d
}

// Segments returns the segments whose upload has started, in order.
func (c *RemoteCourse) Segments() []sim.RemoteSegment { return c.all.Slice() }

// Events returns the number and the total size of the written events.
func (c *RemoteCourse) Events() (count int64, bytes units.Bytes) {
	return int64(len(c.at)), c.sum[len(c.at)]
}

// from returns the index of the first event at or after t, searching from event i.
func (c *RemoteCourse) from(i int, t units.Millis) int {
	// The event is usually near i, so the step doubles until it passes t. A binary search within the last step follows.
	step := 1
	for i+step < len(c.at) && c.at[i+step] < t {
		i += step
		step *= 2
	}
	high := min(i+step, len(c.at))
	for i < high {
		mid := int(uint(i+high) / 2)
		if c.at[mid] < t {
			i = mid + 1
		} else {
			high = mid
		}
	}
	return i
}

// metadataSegment is a segment of a partition of __remote_log_metadata.
type metadataSegment struct {
	first, last units.Millis // timestamps of its first and last event
	bytes       units.Bytes
	ends        []int32      // for each stream, the index of the first event after this segment
	lost        units.Millis // when retention deleted the segment, or [Never]
	lostBy      sim.Reason
}

func (g *metadataSegment) empty() bool { return g.bytes == 0 }

// metadataLog simulates one metadata partition segment by segment, because a year of 1,000 tiered partitions has
// millions of events. It applies the engine's rules for single-record batches whose timestamps equal the clock. A
// property test compares it with the engine.
type metadataLog struct {
	config  MetadataConfig
	streams []*RemoteCourse
	until   units.Millis
	pos     []int // number of appended events of each stream
	live    []metadataSegment
	total   units.Bytes
	gone    func(g *metadataSegment, from []int32) // called for each segment that retention deletes
	wanted  func() bool                            // called before each check that may delete; false cancels; may be nil

	front   []int32 // for each stream, the index of the first event that is not deleted
	samples []units.Millis
	sample  func(i int, live units.Bytes) // called with the log size at each sample time
	sampled int
}

// simulate runs the log to its end.
func (m *metadataLog) simulate() {
	m.pos = make([]int, len(m.streams))
	m.front = make([]int32, len(m.streams))
	m.live = []metadataSegment{m.newSegment()}
	last := units.Millis(-1) // time of the previous check
	for {
		// Skip to the next retention check that may delete something.
		tick := m.tickFrom(max(m.nextLoss(), last+1))
		if m.wanted != nil && !m.wanted() {
			return
		}
		m.takeSamples(tick)
		if tick > m.until {
			m.advance(intmath.Add(m.until, 1))
			return
		}
		m.advance(tick)
		m.retain(tick)
		last = tick
	}
}

func (m *metadataLog) newSegment() metadataSegment { return metadataSegment{lost: units.Never} }

// takeSamples reports the log size at the sample times before the retention check at tick.
func (m *metadataLog) takeSamples(tick units.Millis) {
	for m.sampled < len(m.samples) && m.samples[m.sampled] < tick {
		live := m.total
		for i, c := range m.streams {
			live += c.sum[c.from(m.pos[i], m.samples[m.sampled]+1)] - c.sum[m.pos[i]]
		}
		m.sample(m.sampled, live)
		m.sampled++
	}
}

// tickFrom returns the time of the first retention check at or after t.
func (m *metadataLog) tickFrom(t units.Millis) units.Millis {
	at, period := m.config.Broker.InitialTaskDelay, m.config.Broker.RetentionCheckInterval
	if t <= at {
		return at
	}
	if t == units.Never {
		return units.Never
	}
	n := (t - at - 1) / period
	if n >= (units.Never-at)/period {
		return units.Never // the time would overflow
	}
	return at + (n+1)*period
}

// nextEvent returns the time of the next event to append.
func (m *metadataLog) nextEvent() units.Millis {
	at := units.Never
	for i, c := range m.streams {
		if m.pos[i] < len(c.at) {
			at = min(at, c.at[m.pos[i]])
		}
	}
	return at
}

// nextLoss returns a time before which no retention check deletes anything.
func (m *metadataLog) nextLoss() units.Millis {
	oldest, alone := &m.live[0], len(m.live) == 1
	next := units.Never
	last := oldest.last
	if oldest.empty() {
		last = m.nextEvent() // the log is empty, so the next event is the first that can expire
		if last == units.Never {
			return units.Never
		}
	}
	if ms := m.config.Log.RetentionMs; ms >= 0 {
		next = intmath.Add(last+1, ms) // a segment expires once its newest event is more than retention.ms old
	}
	limit := m.config.Log.RetentionBytes
	switch {
	case limit < 0: // no size limit
	case alone && limit > 0:
		// Deleting the only segment would leave less than the limit, so it must roll first: by time, or up to one event before it is
		// full. With retention.bytes=0, Kafka deletes even the active segment, which the default case covers.
		const largestEvent = 8192 // an upper bound
		next = min(next, max(intmath.Add(m.firstOf(oldest)+1, m.config.Log.MaxSegmentMs()), 0),
			m.bytesAt(m.config.Log.SegmentBytes-oldest.bytes-largestEvent))
	default:
		// Kafka deletes the oldest segment once the rest of the log is at least retention.bytes. An empty segment needs an event first.
		next = min(next, m.bytesAt(intmath.Add(limit, max(oldest.bytes, 1))-m.total))
	}
	return next
}

// firstOf returns the timestamp from which a segment's roll time counts. For an empty segment, that is the next
// event's.
func (m *metadataLog) firstOf(g *metadataSegment) units.Millis {
	if g.empty() {
		return min(m.nextEvent(), units.Never-1) // the caller adds 1
	}
	return g.first
}

// bytesAt returns the earliest time t such that the events before t add at least b bytes, or Never.
func (m *metadataLog) bytesAt(b units.Bytes) units.Millis {
	if b <= 0 {
		return 0
	}
	sum := func(t units.Millis) (n units.Bytes) {
		for i, c := range m.streams {
			n += c.sum[c.from(m.pos[i], t)] - c.sum[m.pos[i]]
		}
		return n
	}
	low, high := units.Millis(0), intmath.Add(m.until, 1)
	if sum(high) < b {
		return units.Never
	}
	for low < high {
		if mid := low + (high-low)/2; sum(mid) >= b {
			high = mid
		} else {
			low = mid + 1
		}
	}
	return low
}

// advance appends all events before a time.
func (m *metadataLog) advance(t units.Millis) {
	for {
		next := m.nextEvent()
		if next >= t {
			return
		}
		g := &m.live[len(m.live)-1]
		if g.empty() {
			g.first = next
		} else if next-g.first > m.config.Log.MaxSegmentMs() {
			m.roll() // by time
			continue
		}
		// Append up to the time of the next roll by time. If the segment is full before that, it rolls by size.
		if m.fill(g, min(t, intmath.Add(g.first+1, m.config.Log.MaxSegmentMs()))) {
			m.roll()
		}
	}
}

// fill appends the events before t that fit in the active segment, and at least one if the segment is empty. full is
// true if an event did not fit.
func (m *metadataLog) fill(g *metadataSegment, t units.Millis) (full bool) {
	room := m.config.Log.SegmentBytes - g.bytes
	// sum returns the size of the events before t that are not appended yet.
	sum := func(t units.Millis) (n units.Bytes) {
		for i, c := range m.streams {
			n += c.sum[c.from(m.pos[i], t)] - c.sum[m.pos[i]]
		}
		return n
	}
	// Find the latest time before which all events fit, and append those in bulk.
	fit := t
	if sum(t) > room {
		low, high := units.Millis(0), t // invariant: sum(low) fits
		for low+1 < high {
			if mid := low + (high-low)/2; sum(mid) <= room {
				low = mid
			} else {
				high = mid
			}
		}
		fit = low
	}
	for i, c := range m.streams {
		end := c.from(m.pos[i], fit)
		m.take(g, i, end)
	}
	if fit == t {
		return false // all of them fit
	}
	// The segment becomes full within the millisecond fit. A search by time cannot split it, so its events are appended one by one.
	for i, c := range m.streams {
		for m.pos[i] < len(c.at) && c.at[m.pos[i]] == fit {
			// An empty segment accepts an event of any size, or else the log would roll forever.
			if size := c.sum[m.pos[i]+1] - c.sum[m.pos[i]]; size > m.config.Log.SegmentBytes-g.bytes && !g.empty() {
				return true
			}
			m.take(g, i, m.pos[i]+1)
		}
	}
	return false
}

// take appends a stream's events before event end.
func (m *metadataLog) take(g *metadataSegment, stream, end int) {
	c, from := m.streams[stream], m.pos[stream]
	if end <= from {
		return
	}
	n := c.sum[end] - c.sum[from]
	g.bytes += n
	m.total += n
	g.last = max(g.last, c.at[end-1])
	m.pos[stream] = end
}

// roll closes the active segment.
func (m *metadataLog) roll() {
	g := &m.live[len(m.live)-1]
	g.ends = make([]int32, len(m.pos))
	for i, p := range m.pos {
		g.ends[i] = int32(p)
	}
	m.live = append(m.live, m.newSegment())
}

// retain runs a retention check, which deletes by size and then by time.
func (m *metadataLog) retain(now units.Millis) {
	excess := m.total - m.config.Log.RetentionBytes
	if m.config.Log.RetentionBytes >= 0 && excess >= 0 {
		m.drop(now, sim.BySize, func(g *metadataSegment) bool {
			if excess < g.bytes { // the rest of the log would be below retention.bytes
				return false
			}
			excess -= g.bytes
			return true
		})
	}
	if ms := m.config.Log.RetentionMs; ms >= 0 {
		m.drop(now, sim.ByTime, func(g *metadataSegment) bool { return now-g.last > ms })
	}
}

// drop deletes the oldest segments for as long as rule selects them.
func (m *metadataLog) drop(now units.Millis, reason sim.Reason, rule func(g *metadataSegment) bool) {
	n := 0
	for n < len(m.live) && !m.live[n].empty() && rule(&m.live[n]) {
		n++
	}
	if n == len(m.live) {
		m.roll() // a log always has an active segment, so Kafka rolls before it deletes the last one
	}
	for i := range n {
		g := &m.live[i]
		g.lost, g.lostBy = now, reason
		m.total -= g.bytes
		if m.gone != nil {
			m.gone(g, m.front)
		}
		m.front = g.ends
	}
	m.live = slices.Delete(m.live, 0, n)
}

package scan

import (
	"iter"
	"math"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// batchBytes is the size of a simulated batch. A scan does not see batches, and their size only affects the indexes.
const batchBytes = units.KiB

// run is one simulation of a log, from today's content on.
type run struct {
	config
	past    sim.LogConfig // under which today's content was written
	history []piece
	rate    estimate.PerDay
	shape   *traffic.Shape // of the rate over time; may be nil
	side    traffic.Side
	grain   units.Millis // periods with less than half a segment are joined up to this length
	shift   units.Millis // of the timestamps of new records

	keys      units.Bytes // the size of one record per key; 0 if compaction removes nothing
	clean     units.Bytes // the part of the history that is already compacted
	noUploads bool
	lateCheck bool // the next retention check is a whole interval away

	batch units.Bytes // set by coarsen
}

// sizeSeries is the disk usage of a log at each of some times, the first of which is 0.
type sizeSeries struct {
	at     []units.Bytes
	high   []units.Bytes // the peak since the previous time, without copied
	copied []units.Bytes // the most that a cleaning adds to high until the old files are deleted

	settled bool
	steady  sim.Range[units.Bytes] // of the .log files, if it has settled
}

func (c *sizeSeries) reset(n int) {
	*c = sizeSeries{at: append(c.at[:0], make([]units.Bytes, n)...), high: append(c.high[:0], make([]units.Bytes, n)...),
		copied: append(c.copied[:0], make([]units.Bytes, n)...)}
}

func (r *run) size() (size units.Bytes) {
	for _, p := range r.history {
		size = sum(size, p.bytes)
	}
	return size
}

// writes yields the periods of constant throughput until a time, each as its end and its bytes.
func (r *run) writes(until units.Millis) iter.Seq2[units.Millis, units.Bytes] {
	return func(yield func(units.Millis, units.Bytes) bool) {
		var start, from units.Millis
		var bytes units.Bytes
		for to, ratio := range r.shape.Steps(r.side, until) {
			bytes = min(sum(bytes, written(scaled(r.rate, ratio, traffic.Whole), to-from)), maxWritten)
			from = to
			if to < until && to-start < r.grain && bytes < r.log.SegmentBytes/2 {
				continue
			}
			if !yield(to, bytes) {
				return
			}
			start = to
			bytes = 0
		}
	}
}

// writtenUntil returns the bytes that are written until a time.
func (r *run) writtenUntil(until units.Millis) (size units.Bytes) {
	for _, bytes := range r.writes(until) {
		size = sum(size, bytes)
	}
	return size
}

// segmentSpan returns for how long a segment is active.
func (r *run) segmentSpan() units.Millis {
	return min(r.log.MaxSegmentMs(), timeToWrite(r.log.SegmentBytes, r.rate))
}

// lifetime estimates how long it takes until all of today's segments are replaced. It is [units.Never] if that does not
// happen. It only decides how long and how finely to simulate.
func (r *run) lifetime() units.Millis {
	log := &r.log
	ahead := max(r.shift, 0) // a future timestamp delays the deletion, and the end of a compaction lag, by as much as it is ahead
	for _, p := range r.history {
		ahead = max(ahead, p.to)
	}
	if r.keys > 0 {
		lag := log.MinCompactionLagMs
		if lag > 0 { // otherwise, the log cleaner ignores timestamps
			lag = sum(lag, ahead)
		}
		// A compacted log first grows to one record per key. It is cleaned once the dirty part has the share min.cleanable.dirty.ratio: with
		// 0.5, once that is as large as the clean part.
		dirty := scaled(r.keys, log.MinCleanableRatio, sim.WholeRatio-log.MinCleanableRatio)
		return sum(timeToWrite(r.keys-r.size(), r.rate), lag, timeToWrite(dirty, r.rate), r.segmentSpan(), r.backoff)
	}
	life := units.Never
	// A log that is compacted and has no keys here is one that the log cleaner skips, so not even retention applies to it. Without uploads,
	// local retention deletes nothing, and without writes, no segment replaces today's.
	if deletes := log.Delete && !log.Compact && !r.noUploads; !deletes || r.rate == 0 {
		return life
	}
	ms, bytes := log.LocalRetention()
	if ms >= 0 {
		life = sum(ms, ahead)
	}
	if bytes >= 0 {
		life = min(life, timeToWrite(bytes, r.rate))
	}
	return sum(life, r.segmentSpan(), r.deletionTime())
}

// coarsen enlarges tiny segments and lengthens short intervals, so that a log has at most about parts segments. That
// bounds the work, and overstates the log by at most one part.
func (r *run) coarsen(horizon units.Millis, parts int64) {
	size, life := r.size(), min(r.lifetime(), horizon)
	var span units.Millis // the time that today's log covers
	for _, p := range r.history {
		span = sum(span, p.to-p.from)
	}
	most := sum(size, written(r.rate, life))
	// most must include a rise of the throughput, or the log would get more segments than parts allows. The sides after High always assume
	// a lasting one.
	if r.shape.Rises() || r.side > traffic.High {
		most = sum(size, r.writtenUntil(life))
	}
	r.batch = max(batchBytes, most>>32) // a segment has at most 2³¹ offsets
	// A segment gets at least half a part, by size and by time: with 512 parts, a log of 1 TiB has segments of at least 1 GiB.
	for _, log := range []*sim.LogConfig{&r.log, &r.past} {
		log.SegmentBytes = max(log.SegmentBytes, most/units.Bytes(2*parts), r.batch)
		log.SegmentMs = max(log.MaxSegmentMs(), sum(span, life)/units.Millis(2*parts))
		log.MaxCompactionLagMs = max(log.MaxCompactionLagMs, log.SegmentMs) // it rolls the segments of a compacted log too
		// The observed records were accepted, and indexes depend on the batches.
		log.TimestampBeforeMax = units.Never
		log.TimestampAfterMax = units.Never
		log.MaxMessageBytes = math.MaxInt32
		log.SegmentIndexBytes = 1 << 50
		log.IndexIntervalBytes = max(log.IndexIntervalBytes, 4*units.KiB)
	}
	_, limit := r.log.LocalRetention()
	// A size limit makes every retention check a step of the simulation, so a limit that the log does not reach within the horizon is
	// removed. The MiB is a safety margin.
	if limit >= 0 && limit > sum(size, r.writtenUntil(horizon), units.MiB) {
		r.log.RetentionBytes = -1
		r.log.LocalRetentionBytes = -2 // as retention.bytes
		limit = -1
	}
	// With a size limit or uploads, each run of those tasks is a step of the simulation, so their number is bounded like that of the
	// segments.
	if limit >= 0 || r.log.RemoteStorage {
		r.broker.RetentionCheckInterval = max(r.broker.RetentionCheckInterval, life/units.Millis(2*parts))
		r.uploadInterval = max(r.uploadInterval, life/units.Millis(2*parts), 1)
	}
}

func (r *run) appendOf(count int64, num, den int64, shift units.Millis) sim.Append {
	return sim.Append{
		Count: count, IntervalNum: num, IntervalDen: den, Batch: r.batch, Records: 1, Batches: 1,
		Timestamp: sim.Timestamp{Kind: sim.AppendTimestamp, Shift: shift}, Offset: -1, Producer: -1, Producers: 1,
	}
}

// replay returns the steps that write today's log, the config that they start from, and the time of the snapshot. Nothing is deleted until
// then.
func (r *run) replay() (steps sim.StepList, open sim.LogConfig, now units.Millis) {
	// The past config without all that would remove records, or replace their observed timestamps. Segments still roll by its size and time.
	open = r.past
	open.RetentionMs = -1
	open.RetentionBytes = -1
	open.Compact = false
	open.RemoteStorage = false
	open.LogAppendTime = false
	// The steps switch between these configs to give the log the segments that were observed.
	whole := open    // never rolls
	rolling := open  // rolls at the next batch
	cleaning := open // compacts at once
	whole.SegmentBytes = math.MaxInt64 / 2
	whole.SegmentMs = units.Never
	whole.SegmentJitterMs = 0
	rolling.SegmentBytes = r.batch
	cleaning.Compact = true
	cleaning.MinCleanableRatio = 0
	cleaning.MinCompactionLagMs = 0
	cleaning.FileDeleteDelayMs = 0

	pieces := r.history
	dirty := -1 // the index of the first piece that is not compacted, if any is
	// The part that Kafka has already compacted must be cleaned in the replay too. Otherwise the whole log would count as dirty, and the
	// next cleaning would come too early.
	if r.keys > 0 && r.clean > 0 {
		pieces, dirty = split(pieces, r.clean)
		now = r.backoff + 1 // the time that clean, below, waits for the log cleaner
	}
	// The replay takes as long as the pieces span, and its end is the time of the snapshot.
	for _, p := range pieces {
		now += p.to - p.from
	}
	var at units.Millis
	var bytes units.Bytes
	var batches int64
	current := &open
	configure := func(log *sim.LogConfig) {
		if log != current {
			steps = append(steps, sim.Step{At: at, Do: sim.Configure{Log: *log}})
			current = log
		}
	}
	clean := func() {
		configure(&cleaning)
		at += r.backoff + 1
	}
	for i, p := range pieces {
		bytes = sum(bytes, p.bytes)
		// Rounding the running total lets no errors add up. A piece with any bytes gets a batch, which carries its timestamp.
		count := max(int64(bytes/r.batch)-batches, min(int64(p.bytes), 1))
		batches += count
		if p.rolls && count > 0 { // a segment rolls only for a batch, so an empty piece cannot begin one
			configure(&rolling)
			// The last argument shifts the timestamps from the time of the replay to those of the piece.
			steps = append(steps, sim.Step{At: at, Do: r.appendOf(1, 0, 1, now+p.from-at)})
			count--
		}
		if i == dirty { // all earlier pieces are compacted, and this one has begun its segment
			clean()
		}
		if p.closed { // a listing shows that no segment begins inside it
			configure(&whole)
		} else {
			configure(&open)
		}
		if count > 0 {
			steps = append(steps, sim.Step{At: at, Do: r.appendOf(count, int64(p.to-p.from), count, now+p.from-at)})
		}
		at += p.to - p.from
	}
	if dirty == len(pieces) { // the whole log is compacted
		clean()
	}
	return steps, open, now
}

// epoch is far enough from 1970 for the oldest record.
const epoch = 4 * maxAge

// plan returns the simulation that writes today's log and continues it for some time, and the time of the snapshot in it.
func (r *run) plan(until units.Millis, checkInterval units.Millis) (plan sim.Plan, now units.Millis) {
	steps, open, now := r.replay()
	steps = append(steps, sim.Step{At: now, Do: sim.Configure{Log: r.log}})
	// The replay has no uploads, and local retention deletes only uploaded segments, so today's closed segments are marked as uploaded.
	// noUploads simulates uploads that do not run.
	if r.log.TieredCopy() && !r.noUploads {
		uploaded := units.Offset(r.size()/r.batch) - 2 // the offset before the last, so the active segment is never included
		steps = append(steps, sim.Step{At: now, Do: sim.CopiedTo{Offset: max(uploaded, -1)}},
			sim.Step{At: now, Do: sim.CopyEvery{Period: r.uploadInterval}})
	}
	var from units.Millis
	var rest units.Bytes // less than a batch
	for to, bytes := range r.writes(until) {
		if count := int64((rest + bytes) / r.batch); count > 0 {
			steps = append(steps, sim.Step{At: now + 1 + from, Do: r.appendOf(count, int64(to-from), count, r.shift)})
		}
		from = to
		rest = (rest + bytes) % r.batch
	}
	plan = sim.Plan{Log: open, Broker: r.broker, Version: r.version, Epoch: epoch, Until: now + until, Steps: &steps}
	plan.Broker.ProducerExpirationCheck = 100 * maxAge // never
	plan.Broker.InitialTaskDelay = now + 1             // of the first retention check
	// The upper bound assumes that a check has just run.
	if r.lateCheck {
		plan.Broker.InitialTaskDelay = sum(now, checkInterval)
	}
	if r.keys > 0 {
		// Each batch is one record, and the keys repeat in turn, so that compaction leaves about r.keys bytes.
		keys := &sim.KeyModel{Distribution: sim.CycleKeys, Keys: int64(r.keys/r.batch) + 1,
			Shape: sim.RecordShape{Key: 8, Value: 900}}
		plan.Cleaner = &sim.CleanerConfig{Backoff: r.backoff, MapKeys: math.MaxInt64 / 4, Keys: keys}
	}
	return plan, now
}

// maxWritten limits what is written in one simulation, so that no size overflows.
const maxWritten units.Bytes = 1 << 60

// simulate writes the sizes of the log at the given times to c. Once the log has settled, it stops and repeats the last cycles.
func (r run) simulate(times []units.Millis, parts int64, c *sizeSeries) {
	horizon, checkInterval := times[len(times)-1], r.broker.RetentionCheckInterval
	r.rate = min(r.rate, scaled(estimate.PerDay(maxWritten), units.Day, max(horizon, units.Day))) // against an overflow
	// A cautious limit: the replay adds log.cleaner.backoff.ms to its times, so a longer one counts as a day.
	r.backoff = min(r.backoff, units.Day)
	r.coarsen(horizon, parts)
	life := r.lifetime()
	// The size repeats from one deleted segment to the next, or in a compacted log, from one cleaning to the next.
	cycle := sum(r.segmentSpan(), r.deletionTime())
	if r.keys > 0 {
		cycle = life
	}
	changesUntil, period := r.shape.Settles(r.side)
	// The log has settled once today's segments are replaced, and its throughput only repeats.
	settles := sum(life, cycle, changesUntil)
	// The peak of a cycle depends on how long after a roll the retention check runs, so several further cycles are simulated.
	// With 512 parts, those are 32 cycles, unless four lifetimes are shorter.
	const partsPerCycle, mostLifetimes = 16, 4
	furtherCycles := min(scaled(cycle, parts, partsPerCycle), scaled(life, mostLifetimes, int64(1)))
	stop := min(sum(settles, furtherCycles, period), horizon)
	plan, now := r.plan(stop, checkInterval)
	s := sim.NewSimulation(plan)
	for next, ok := s.Next(); ok && next <= now; next, ok = s.Next() { // today's log, which is not recorded
		s.StepBefore(now+1, false)
	}

	c.reset(len(times))
	rec := recorder{sizeSeries: c, times: times, compacts: r.keys > 0, settles: settles, steadyLow: math.MaxInt64}
	c.steady = sim.Range[units.Bytes]{Low: math.MaxInt64}
	rec.observe(0, 0, s.Usage())
	for next, ok := s.Next(); ok; next, ok = s.Next() {
		s.Step()
		rec.observe(next-now, s.Now()-now, s.Usage())
	}
	rec.finish(stop)
}

// recorder turns the steps of a simulation into a series. A log grows evenly during a step, so the simulation need not stop
// at the times of the series.
type recorder struct {
	*sizeSeries
	times    []units.Millis
	done     int // the number of times that are recorded
	compacts bool
	settles  units.Millis

	kept, all                        units.Bytes // the usage without and with the files that a cleaning has replaced
	highKept, highAll                units.Bytes // since the last recorded time
	steadyLow, steadyKept, steadyAll units.Bytes // since it has settled
}

// observe adds a step that lasts from one time to another, and ends with some usage.
func (r *recorder) observe(from, to units.Millis, u sim.Usage) {
	kept := u.Allocated
	if r.compacts { // the files that a cleaning has replaced count apart, because only one log is cleaned at a time
		kept -= u.AwaitingAllocated
	}
	for r.done < len(r.times) && r.times[r.done] < to { // the times within the step are interpolated
		grown := scaled(kept-r.kept, r.times[r.done]-from, to-from)
		r.record(r.kept+grown, r.all+grown)
	}
	r.kept = kept
	r.all = u.Allocated
	r.highKept = max(r.highKept, r.kept)
	r.highAll = max(r.highAll, r.all)
	if r.done == 0 { // the first call is for time 0, and its step has no length
		r.record(r.kept, r.kept)
	}
	if to >= r.settles {
		r.steadyLow = min(r.steadyLow, r.kept)
		r.steadyKept = max(r.steadyKept, r.kept)
		r.steadyAll = max(r.steadyAll, r.all)
		r.steady = sim.Range[units.Bytes]{Low: min(r.steady.Low, u.Log), High: max(r.steady.High, u.Log)}
	}
}

// record sets the usage at the next time.
func (r *recorder) record(kept, all units.Bytes) {
	r.at[r.done] = kept
	r.high[r.done] = max(r.highKept, kept)
	r.copied[r.done] = max(r.highAll, all) - r.high[r.done]
	r.highKept = kept
	r.highAll = all
	r.done++
}

// finish records the remaining times. After the end of the simulation, a log that has settled repeats its last cycles.
func (r *recorder) finish(end units.Millis) {
	for r.done < len(r.times) {
		r.settled = r.times[r.done] > end && r.steadyAll > 0
		if r.settled {
			r.highKept = max(r.highKept, r.steadyKept)
			r.highAll = max(r.highAll, r.steadyAll)
			// The position in the cycle is unknown that far ahead, so the size is the middle of the range.
			r.kept = r.steadyLow + (r.steadyKept-r.steadyLow)/2
			r.all = r.kept
		}
		r.record(r.kept, r.all)
	}
}

package scan

import (
	"iter"
	"math"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/traffic"
)

// batchBytes is the size of a simulated batch. A scan does not see batches, and their size only affects the indexes.
const batchBytes = calc.KiB

// run is one simulation of a log, from today's content on.
type run struct {
	config
	past    calc.LogConfig // under which today's content was written
	history []piece
	rate    estimate.PerDay
	shape   *traffic.Shape // of the rate over time; may be nil
	side    traffic.Side
	shift   calc.Millis // of the timestamps of new records

	keys      calc.Bytes // the size of one record per key; 0 if compaction removes nothing
	clean     calc.Bytes // the part of the history that is already compacted
	noUploads bool
	lateCheck bool // the next retention check is a whole interval away

	batch calc.Bytes // set by coarsen
}

// course is the disk usage of a log at each of some times, the first of which is 0.
type course struct {
	at     []calc.Bytes
	high   []calc.Bytes // the peak since the previous time, without copied
	copied []calc.Bytes // the most that a cleaning adds to high until the old files are deleted

	settled bool
	steady  calc.Range[calc.Bytes] // of the .log files, if it has settled
}

func (c *course) reset(n int) {
	*c = course{at: append(c.at[:0], make([]calc.Bytes, n)...), high: append(c.high[:0], make([]calc.Bytes, n)...),
		copied: append(c.copied[:0], make([]calc.Bytes, n)...)}
}

func (r *run) size() (size calc.Bytes) {
	for _, p := range r.history {
		size = sum(size, p.bytes)
	}
	return size
}

// writes yields the periods of constant throughput until a time, each as its end and its bytes.
func (r *run) writes(until calc.Millis) iter.Seq2[calc.Millis, calc.Bytes] {
	return func(yield func(calc.Millis, calc.Bytes) bool) {
		var from calc.Millis
		for to, ratio := range r.shape.Steps(r.side, until) {
			if !yield(to, min(written(scaled(r.rate, ratio, 1000), to-from), maxWritten)) {
				return
			}
			from = to
		}
	}
}

// writtenUntil returns the bytes that are written until a time.
func (r *run) writtenUntil(until calc.Millis) (size calc.Bytes) {
	for _, bytes := range r.writes(until) {
		size = sum(size, bytes)
	}
	return size
}

// segmentSpan returns for how long a segment is active.
func (r *run) segmentSpan() calc.Millis {
	return min(r.log.MaxSegmentMs(), timeToWrite(r.log.SegmentBytes, r.rate))
}

// lifetime estimates how long it takes until all of today's segments are replaced. It is [calc.Never] if that does not
// happen. It only decides how long and how finely to simulate.
func (r *run) lifetime() calc.Millis {
	log := &r.log
	if r.keys > 0 {
		dirty := scaled(r.keys, log.MinCleanableRatio, calc.WholeRatio-log.MinCleanableRatio)
		return sum(timeToWrite(r.keys-r.size(), r.rate), log.MinCompactionLagMs, timeToWrite(dirty, r.rate), r.segmentSpan(), r.backoff)
	}
	life := calc.Never
	if log.Compact || !log.Delete || r.noUploads || r.rate == 0 {
		return life
	}
	ms, bytes := log.LocalRetention()
	if ms >= 0 {
		ahead := max(r.shift, 0)
		for _, p := range r.history {
			ahead = max(ahead, p.to)
		}
		life = sum(ms, ahead)
	}
	if bytes >= 0 {
		life = min(life, timeToWrite(bytes, r.rate))
	}
	return sum(life, r.segmentSpan(), r.deletionTime())
}

// coarsen enlarges tiny segments and lengthens short intervals, so that a log has at most about parts segments. That
// bounds the work, and overstates the log by at most one part.
func (r *run) coarsen(horizon calc.Millis, parts int64) {
	size, life := r.size(), min(r.lifetime(), horizon)
	var span calc.Millis
	for _, p := range r.history {
		span = sum(span, p.to-p.from)
	}
	most := sum(size, written(r.rate, life))
	r.batch = max(batchBytes, most>>32) // a segment has at most 2³¹ offsets
	for _, log := range []*calc.LogConfig{&r.log, &r.past} {
		log.SegmentBytes = max(log.SegmentBytes, most/calc.Bytes(2*parts), r.batch)
		log.SegmentMs = max(log.MaxSegmentMs(), sum(span, life)/calc.Millis(2*parts))
		log.MaxCompactionLagMs = max(log.MaxCompactionLagMs, log.SegmentMs)
		// The observed records were accepted, and indexes depend on the batches.
		log.TimestampBeforeMax, log.TimestampAfterMax, log.MaxMessageBytes = calc.Never, calc.Never, math.MaxInt32
		log.SegmentIndexBytes, log.IndexIntervalBytes = 1<<50, max(log.IndexIntervalBytes, 4*calc.KiB)
	}
	_, limit := r.log.LocalRetention()
	if limit > sum(size, r.writtenUntil(horizon), calc.MiB) {
		r.log.RetentionBytes, r.log.LocalRetentionBytes, limit = -1, -2, -1 // the simulation skips checks only without a limit
	}
	if limit >= 0 || r.log.RemoteStorage {
		r.broker.RetentionCheckInterval = max(r.broker.RetentionCheckInterval, life/calc.Millis(2*parts))
		r.uploadInterval = max(r.uploadInterval, life/calc.Millis(2*parts), 1)
	}
}

func (r *run) appendOf(count int64, num, den int64, shift calc.Millis) calc.Append {
	return calc.Append{
		Count: count, IntervalNum: num, IntervalDen: den, Batch: r.batch, Records: 1, Batches: 1,
		Timestamp: calc.Timestamp{Kind: calc.AppendTimestamp, Shift: shift}, Offset: -1, Producer: -1, Producers: 1,
	}
}

// replay returns the steps that write today's log, and the time of the snapshot. Nothing is deleted until then.
func (r *run) replay() (steps calc.StepList, open calc.LogConfig, now calc.Millis) {
	open = r.past
	open.RetentionMs, open.RetentionBytes, open.Compact, open.RemoteStorage, open.LogAppendTime = -1, -1, false, false, false
	whole, rolling, cleaning := open, open, open
	whole.SegmentBytes, whole.SegmentMs, whole.SegmentJitterMs, rolling.SegmentBytes = math.MaxInt64/2, calc.Never, 0, r.batch
	cleaning.Compact, cleaning.MinCleanableRatio, cleaning.MinCompactionLagMs, cleaning.FileDeleteDelayMs = true, 0, 0, 0

	pieces, dirty := r.history, -1
	if r.keys > 0 && r.clean > 0 {
		pieces, dirty = split(pieces, r.clean)
		now = r.backoff + 1
	}
	for _, p := range pieces {
		now += p.to - p.from
	}
	var at calc.Millis
	var bytes calc.Bytes
	var batches int64
	current := &open
	configure := func(log *calc.LogConfig) {
		if log != current {
			steps, current = append(steps, calc.Step{At: at, Do: calc.Configure{Log: *log}}), log
		}
	}
	clean := func() {
		configure(&cleaning)
		at += r.backoff + 1
	}
	for i, p := range pieces {
		bytes = sum(bytes, p.bytes)
		count := max(int64(bytes/r.batch)-batches, min(int64(p.bytes), 1))
		batches += count
		if p.rolls && count > 0 {
			configure(&rolling)
			steps, count = append(steps, calc.Step{At: at, Do: r.appendOf(1, 0, 1, now+p.from-at)}), count-1
		}
		if i == dirty {
			clean()
		}
		if p.closed {
			configure(&whole)
		} else {
			configure(&open)
		}
		if count > 0 {
			steps = append(steps, calc.Step{At: at, Do: r.appendOf(count, int64(p.to-p.from), count, now+p.from-at)})
		}
		at += p.to - p.from
	}
	if dirty == len(pieces) {
		clean()
	}
	return steps, open, now
}

// epoch is far enough from 1970 for the oldest record.
const epoch = 4 * maxAge

func (r *run) plan(until calc.Millis, checkInterval calc.Millis) (plan calc.Plan, now calc.Millis) {
	steps, open, now := r.replay()
	steps = append(steps, calc.Step{At: now, Do: calc.Configure{Log: r.log}})
	if r.log.TieredCopy() && !r.noUploads {
		uploaded := calc.Offset(r.size()/r.batch) - 2 // never the active segment
		steps = append(steps, calc.Step{At: now, Do: calc.CopiedTo{Offset: max(uploaded, -1)}},
			calc.Step{At: now, Do: calc.CopyEvery{Period: r.uploadInterval}})
	}
	var from calc.Millis
	var rest calc.Bytes // less than a batch
	for to, bytes := range r.writes(until) {
		if count := int64((rest + bytes) / r.batch); count > 0 {
			steps = append(steps, calc.Step{At: now + 1 + from, Do: r.appendOf(count, int64(to-from), count, r.shift)})
		}
		from, rest = to, (rest+bytes)%r.batch
	}
	plan = calc.Plan{Log: open, Broker: r.broker, Version: r.version, Epoch: epoch, Until: now + until, Steps: &steps}
	plan.Broker.ProducerExpirationCheck, plan.Broker.InitialTaskDelay = 100*maxAge, now+1
	if r.lateCheck {
		plan.Broker.InitialTaskDelay = sum(now, checkInterval)
	}
	if r.keys > 0 {
		keys := &calc.KeyModel{Distribution: calc.CycleKeys, Keys: int64(r.keys/r.batch) + 1,
			Shape: calc.RecordShape{Key: 8, Value: 900}}
		plan.Cleaner = &calc.CleanerConfig{Backoff: r.backoff, MapKeys: math.MaxInt64 / 4, Keys: keys}
	}
	return plan, now
}

// maxWritten limits what is written in one simulation, so that no size overflows.
const maxWritten calc.Bytes = 1 << 60

// simulate writes the course of the log to c. Once the log has settled, it stops and repeats the last cycles.
func (r run) simulate(times []calc.Millis, parts int64, c *course) {
	horizon, checkInterval := times[len(times)-1], r.broker.RetentionCheckInterval
	r.rate, r.backoff = min(r.rate, scaled(estimate.PerDay(maxWritten), calc.Day, max(horizon, calc.Day))), min(r.backoff, calc.Day)
	r.coarsen(horizon, parts)
	life := r.lifetime()
	cycle := sum(r.segmentSpan(), r.deletionTime())
	if r.keys > 0 {
		cycle = life
	}
	settles := sum(life, cycle, r.shape.Settles(r.side))
	meetings := min(scaled(cycle, parts, 16), scaled(life, 4, int64(1))) // rolls and checks meet in many ways
	stop := min(sum(settles, meetings, r.shape.Period()), horizon)
	plan, now := r.plan(stop, checkInterval)
	s := calc.NewSimulation(plan)
	for next, ok := s.Next(); ok && next <= now; next, ok = s.Next() {
		s.StepBefore(now+1, false)
	}

	c.reset(len(times))
	var kept, all calc.Bytes // the usage without and with the files that a cleaning has replaced
	var steadyLow, steadyKept, steadyAll calc.Bytes = math.MaxInt64, 0, 0
	c.steady = calc.Range[calc.Bytes]{Low: math.MaxInt64}
	observe := func() {
		u := s.Usage()
		if kept, all = u.Allocated, u.Allocated; r.keys > 0 {
			kept -= u.AwaitingAllocated
		}
		if s.Now()-now >= settles {
			steadyLow, steadyKept, steadyAll = min(steadyLow, kept), max(steadyKept, kept), max(steadyAll, all)
			c.steady.Low, c.steady.High = min(c.steady.Low, u.Log), max(c.steady.High, u.Log)
		}
	}
	observe()
	c.at[0], c.high[0] = kept, kept
	for i := 1; i < len(times); i++ {
		limit, highKept, highAll := now+times[i], kept, all
		for next, ok := s.Next(); ok && next <= limit; next, ok = s.Next() {
			s.StepBefore(limit+1, false)
			observe()
			highKept, highAll = max(highKept, kept), max(highAll, all)
		}
		if c.settled = times[i] > stop && steadyAll > 0; c.settled {
			highKept, highAll = max(highKept, steadyKept), max(highAll, steadyAll)
			kept = steadyLow + (steadyKept-steadyLow)/2
			all = kept
		}
		c.at[i], c.high[i], c.copied[i] = kept, highKept, highAll-highKept
	}
}

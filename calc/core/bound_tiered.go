package core

import (
	"math"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The worst case of a tiered log. A segment leaves the local log once local retention has expired it
// and its upload is finished. So the worst case needs W, the longest wait of a closed segment for its
// upload.
//
// Let o be the oldest segment at time t. It rolled at c, and its newest record was appended at a. The
// log holds o and everything appended after a. If an append rolled o, the first check at which o is
// both uploaded and expired deletes it, so t ≤ max(c + W, a + retention) + check interval. If a check
// rolled o because it had expired, t ≤ c + W + check interval. By size: if a check keeps o, then either
// the rest of the log is below the limit, or o is not uploaded and the rest was written within W.
//
// W consists of a run of the copy task that is in progress, the task interval, and the run that
// uploads the segment. A run uploads what has rolled since the previous run began. Its length D is
// therefore at most the time to upload what can roll in D plus one interval. The smallest such D is
// found by iterating from 0.

// whyNoTieredBound explains why most tiered scenarios with changes have no closed-form worst case.
const whyNoTieredBound = "segments stay on disk until they are uploaded, and the upload time has no known limit with scheduled changes, a copy lag, a quota or a backlog"

// maxUploadWait returns the longest time from a segment's roll to the end of its upload. ok is false if it is unknown.
func (s Scenario) maxUploadWait() (wait units.Millis, ok bool) {
	r, c := s.remote, &s.log
	if r == nil || r.CopyQuota != math.MaxInt64 || s.work.follower {
		return 0, false // maxUploadTime covers neither uploads that steps state, nor waits for a quota, nor a follower, which uploads nothing
	}
	// maxUploadTime counts at most one roll per segment.ms of the clock, and uneven timestamps can roll segments more often. The
	// second term is only cautious: a shorter max.compaction.lag.ms rolls segments only on a compacted topic.
	if !s.evenTimestamps() || c.MaxCompactionLagMs < c.SegmentMs {
		return 0, false
	}
	if ms, bytes := c.CopyLag(); ms != 0 && bytes != 0 {
		return 0, false // a copy lag delays the uploads; Kafka ignores the lag if either of its limits is 0
	}
	for _, step := range s.steps { // every tiered scenario has a CopyEvery step, which starts the uploads
		if _, setsInterval := step.Do.(sim.CopyEvery); !setsInterval {
			return 0, false // any other scheduled change, such as an outage, can delay them too
		}
	}
	if !s.rollsAreFew() { // maxUploadTime does not count rolls for a full index or for offsets
		return 0, false
	}
	run := units.Millis(0) // D, the longest run of the copy task; see the top of the file
	for {
		next := s.maxUploadTime(intmath.Add(intmath.Add(run, r.TaskInterval), 1))
		if next <= run {
			break // a run of this length uploads all that can roll during the previous run and the interval
		}
		run = next
		if run > s.horizon {
			return 0, false // the uploads do not keep up
		}
	}
	// W is two runs and the interval between them, with a margin of 2 ms.
	return intmath.Add(intmath.Add(intmath.Add(run, run), r.TaskInterval), 2), true
}

// rollsAreFew reports whether segments roll only by size, by time or at a retention check, and never because an index
// is full or offsets overflow.
func (s Scenario) rollsAreFew() bool {
	c := &s.log
	// A full segment must stay below the capacity of its time index, which has the larger entries, and below 2^31 offsets. The 3
	// spare entries cover the rounding and the entry that Kafka reserves for the roll.
	entries := int64(c.SegmentBytes/s.perEntry()) + 3
	records := s.work.batching.records(s.work.peak())
	offsets := intmath.Add(intmath.MulDivUp(int64(c.SegmentBytes), records, int64(s.work.batching.size(records))), records)
	return c.SegmentBytes > s.LargestAppend() && entries < int64(c.SegmentIndexBytes)/int64(sim.TimeIndexEntry) && offsets < sim.MaxRelativeOffset
}

// perEntry returns the minimum bytes of batches between two index entries.
func (s Scenario) perEntry() units.Bytes { return max(s.log.IndexIntervalBytes+1, sim.BatchHeader) }

// maxUploadTime returns the longest time needed to upload the segments that can roll within span.
func (s Scenario) maxUploadTime(span units.Millis) units.Millis {
	r, c := s.remote, &s.log
	written := s.MostBytes(span)
	// Segments roll by size, at most one append short of full; by time, with the largest jitter; and at a retention check that
	// finds the active segment expired. Each of the three quotients is rounded down, so each gets 1 more.
	closed := int64(written/(c.SegmentBytes-s.LargestAppend()+1)) + int64(span/(max(c.SegmentMs-c.SegmentJitterMs, 0)+1)) +
		int64(span/s.broker.RetentionCheckInterval) + 3
	took := units.Millis(intmath.MulDiv(closed, int64(intmath.Add(r.UploadLatency, 1)), 1))
	amount, per := r.Upload.Ratio()
	if amount == 0 {
		return took // no upload rate is set, so only the latency counts
	}
	// Besides its batches, an upload has both indexes, the producer snapshot and the leader epochs.
	const (
		perIndexEntry = int64(sim.OffsetIndexEntry + sim.TimeIndexEntry)
		spareEntries  = 3 * perIndexEntry // per segment, on top of the entries that its size accounts for
		perProducer   = 64                // at least the 46 bytes of a snapshot entry
		others        = 256               // allowance for the snapshot's header and the leader epochs
	)
	batches := intmath.Add(c.SegmentBytes, written) // the first segment may have been nearly full when the span began
	stored := intmath.Add(batches, units.Bytes(intmath.MulDivUp(int64(batches), perIndexEntry, int64(s.perEntry()))))
	stored = intmath.Add(stored, units.Bytes(intmath.MulDiv(closed, spareEntries+others+perProducer*s.work.batching.producers, 1)))
	return intmath.Add(took, units.Millis(intmath.MulDivUp(int64(stored), int64(per), amount)))
}

// waiting returns the term for the data that waits for its upload.
func (w *worstCaseConfig) waiting() Term {
	return Term{Bytes: w.s.MostBytes(w.waits), Keys: []string{"remote.log.manager.task.interval.ms", "remote.upload.rate"},
		Formula: "written while a closed segment waits for its upload, at most " + w.waits.String()}
}

// byCopy returns the bound of a log whose segments expire before they are uploaded.
func (w *worstCaseConfig) byCopy() Bound {
	kept := w.waiting()
	toCheck := w.sinceCheck(intmath.Add(w.waits, w.check))
	toRemoval := w.sinceCheck(intmath.Add(intmath.Add(w.waits, w.check), w.delay))
	return w.sum(conf.RetentionMs, w.oldest(false), kept, toCheck-kept.Bytes, toRemoval-toCheck)
}

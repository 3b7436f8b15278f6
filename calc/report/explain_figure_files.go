package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// filesReceipt breaks down the maximum number of segments, open files or memory maps of one replica.
func filesReceipt(a *core.Answer, of string) (r Receipt) {
	t := a.Timeline
	counts := t.Counts()
	r.of = ofThings
	if of == OfSegments {
		at := counts.SegmentsAt
		u := stateAt(t, at, func(u *sim.Usage) bool { return u.Segments == counts.Segments }).Usage()
		r.Title = "Segments per replica"
		if closed := u.Segments - 1; closed > 0 {
			by := sim.Reason(MainReason(counts.RollsBy))
			r.add("Closed segments", sizeText(a, u.Log)+" of records in total; rolled by", outcome.KeyOf(by), ruleRoll, closed)
		}
		r.add("Active segment", "every log has exactly one", "", ruleOpen, 1)
		r.Total = ReceiptLine{What: "Maximum, first reached at " + Clock(at, 1), Value: u.Segments}
		return r
	}
	at, u := mostOpenFiles(t)
	r.Title = "Open files per replica"
	r.add("Live segments", "one open .log file each; their number depends on", "segment.bytes", ruleOpen, u.Segments)
	r.add("Deleted segments", "files remain open for", "file.delete.delay.ms", ruleRemove, u.OpenFiles-u.Segments)
	r.Total = ReceiptLine{What: "Maximum, first reached at " + Clock(at, 1), Value: u.OpenFiles}
	if of == OfMaps {
		r.Title = "Memory maps per replica"
		r.times("One .index and one .timeindex per segment", "", rulePreallocate, 2)
		r.Total.Value = u.MemoryMaps
		r.note("By default, Linux allows %s memory maps per process (vm.max_map_count). All replicas on a broker count towards this limit.", Number(outcome.MapLimit))
	}
	return r
}

// indexReceipt breaks down the space that is not record data at the peak: indexes, snapshots and block
// rounding.
func indexReceipt(a *core.Answer) (r Receipt) {
	t := a.Timeline
	peak := t.Peak().Allocated
	simulation := stateAt(t, peak.At, func(u *sim.Usage) bool { return u.Allocated == peak.Bytes })
	u, p := simulation.Usage(), simulation.Parts()
	r.Title = "Indexes, snapshots and block rounding at the peak"
	entries := func(p *sim.Part, each string) string {
		return Number(p.Entries) + " entries of " + each + " in " + count(p.Files, "file", "files") + "; at most one entry per"
	}
	r.add("Offset indexes of closed segments", entries(&p.Index, "8"+space+"B"), "index.interval.bytes", ruleOffsets, int64(p.Index.Allocated))
	r.add("Time indexes of closed segments", entries(&p.TimeIndex, "12"+space+"B"), "index.interval.bytes", ruleTimes, int64(p.TimeIndex.Allocated))
	r.add("Indexes of the active segment", sizeText(a, p.ActiveIndex.Apparent+p.ActiveTimes.Apparent)+" preallocated as sparse files by", "segment.index.bytes",
		rulePreallocate, int64(p.ActiveIndex.Allocated+p.ActiveTimes.Allocated))
	r.add("Aborted transactions", count(p.TxnIndex.Files, "file", "files"), "", ruleAborted, int64(p.TxnIndex.Allocated))
	r.add("Producer snapshots", count(p.Snapshots.Files, "file", "files")+"; producers expire after", "producer.id.expiration.ms", ruleSnapshot, int64(p.Snapshots.Allocated))
	r.add("Leader epoch checkpoint and partition metadata", "2 files", "", ruleCheckpoint, int64(p.Checkpoint.Allocated+p.Metadata.Allocated))
	r.add("Block rounding of .log files", "files use whole blocks of 4096"+space+"B", "", ruleAppend, int64(p.Logs.Allocated-u.Log))
	r.Total = ReceiptLine{What: "Total overhead, at " + Clock(peak.At, 1), Value: int64(u.Allocated - u.AwaitingAllocated - u.Log)}
	return r
}

// lengthReceipt breaks down the peak apparent size, which is the sum of all file lengths.
func lengthReceipt(a *core.Answer) (r Receipt) {
	t := a.Timeline
	peak := t.Peak().Apparent
	sim := stateAt(t, peak.At, func(u *sim.Usage) bool { return u.Apparent == peak.Bytes })
	u, p := sim.Usage(), sim.Parts()
	r.Title = "Apparent size per partition (ls, du --apparent-size)"
	r.add("Records", "live segments, as reported by kafka-log-dirs", "", ruleAppend, int64(u.Log))
	r.add("Preallocated for records", "", "preallocate", ruleOpen, int64(p.Logs.Apparent-u.Log))
	r.add("Indexes of closed segments", "trimmed to their entries; at most one entry per", "index.interval.bytes", ruleOffsets, int64(p.Index.Apparent+p.TimeIndex.Apparent))
	r.add("Indexes of the active segment", "two files, each preallocated to", "segment.index.bytes", rulePreallocate, int64(p.ActiveIndex.Apparent+p.ActiveTimes.Apparent))
	r.add("Aborted transactions", "", "", ruleAborted, int64(p.TxnIndex.Apparent))
	r.add("Snapshots, checkpoint and metadata", count(p.Snapshots.Files+2, "file", "files"), "", ruleSnapshot, int64(p.Snapshots.Apparent+p.Checkpoint.Apparent+p.Metadata.Apparent))
	r.add(count(u.OpenFiles-u.Segments, "deleted segment", "deleted segments"), "including indexes; files remain on disk for", "file.delete.delay.ms", ruleRemove, int64(u.Awaiting))
	r.Total = ReceiptLine{What: "Maximum, at " + Clock(peak.At, 1), Value: int64(u.Apparent)}
	r.note("Actual disk usage at that time is %s. Preallocated (sparse) files use no blocks until they are written.", sizeText(a, u.Allocated))
	return r
}

// mostOpenFiles returns the time and the usage at which the number of open files is highest.
func mostOpenFiles(t *sim.Timeline) (units.Millis, sim.Usage) {
	counts := t.Counts()
	at := counts.OpenFilesAt
	sim := stateAt(t, at, func(u *sim.Usage) bool { return u.OpenFiles == counts.OpenFiles })
	// A cleaning opens files some time after the last roll.
	for sim.Usage().OpenFiles < counts.OpenFiles {
		if _, more := sim.Next(); !more {
			break
		}
		sim.Step()
		at = sim.Now()
	}
	return at, sim.Usage()
}

package sim

import "sort"

// Files holds the lengths of the files with one base offset; −1 for a file that does not exist.
type Files struct {
	Base                                      Offset
	Log, Index, TimeIndex, TxnIndex, Snapshot Bytes
}

// Directory lists the partition's directory, in order of base offset.
type Directory struct {
	Segments              []Files // a row may have only a snapshot
	Deleted               []Files // the files that end in .deleted
	Cleaned               []Files // the files that end in .cleaned
	LeaderEpochCheckpoint Bytes
	PartitionMetadata     Bytes
	Gone                  bool // the topic was deleted and its directory removed

	Left, DeletedLeft Left // the segments that [Simulation.DirectoryEnds] omits
}

// Left counts the segments that a listing omits, and their files.
type Left struct{ Segments, Files int64 }

// count returns the number of files that exist.
func (f *Files) count() (n int64) {
	for _, b := range [...]Bytes{f.Log, f.Index, f.TimeIndex, f.TxnIndex, f.Snapshot} {
		if b >= 0 {
			n++
		}
	}
	return n
}

// Usage is a log's disk usage at one instant. Each total names the tool that reports it.
type Usage struct {
	Log       Bytes // batches of segments that are not deleted: kafka-log-dirs
	Apparent  Bytes // lengths of all files: ls -l, du --apparent-size
	Allocated Bytes // 4096-byte blocks of all files, without the directory itself: du

	Indexes  Bytes // part of Apparent: offset, time and transaction indexes of segments that are not deleted
	Awaiting Bytes // part of Apparent: all files that end in .deleted
	// AwaitingLog is the size of the batches in files that end in .deleted.
	AwaitingLog Bytes
	// AwaitingAllocated is the part of Allocated that is in files that end in .deleted.
	AwaitingAllocated Bytes

	// Unlinked is the size of .log files that a later cleaning has overwritten but Kafka still holds
	// open. df counts them, du and ls do not. Apparent, Allocated and the Awaiting totals include them.
	Unlinked Bytes
	// Clean and Dirty add up to Log if a log cleaner runs. Dirty includes the active segment.
	Clean, Dirty Bytes

	Segments   int64 // live segments
	OpenFiles  int64 // one per segment, including deleted segments until their files are removed
	MemoryMaps int64 // two per segment, counted in the same way

	Remote         Bytes // batches in remote storage, which retention.bytes counts; 0 if remote storage is not simulated
	RemoteStored   Bytes // Remote plus indexes, producer snapshots and leader epochs
	RemoteSegments int64 // segments in remote storage, including those being deleted and failed uploads that still have metadata
}

// use sets all fields of u except those of remote storage. Only the active segment is measured here, because the log has
// running totals for the closed segments (closedSum) and for the files that wait for removal (waitSum).
func (l *log) use(u *Usage) {
	n := l.segments.len()
	if n == 0 {
		*u = Usage{} // the topic was deleted, and its directory removed
		return
	}
	s := l.segments.last()
	index := max(s.txn, 0) // a file that does not exist has the length −1
	allocated := l.closedSum.allocated + l.waitSum.allocated + blocks(s.size) + blocks(index) + blocks(max(s.snapshot, 0)) + smallFileBlocks

	// Kafka creates an index on first use, as a sparse file of segment.index.bytes rounded down to whole entries. Only
	// the written entries use blocks. The active segment is closed, and its indexes trimmed, while the broker is stopped.
	if s.hasIndex {
		used := OffsetIndexEntry * Bytes(s.entries)
		allocated += blocks(used)
		if !s.closed {
			used = s.capacity &^ (OffsetIndexEntry - 1) // the entry size, 8, is a power of two
		}
		index += used
	}
	if s.hasTimes {
		used := TimeIndexEntry * Bytes(s.times)
		allocated += blocks(used)
		if !s.closed {
			used = Bytes(uint64(s.capacity)/uint64(TimeIndexEntry)) * TimeIndexEntry
		}
		index += used
	}
	u.Log = l.closedSum.log + s.size
	u.Apparent = l.closedSum.apparent + max(s.size, s.prealloc) + index + max(s.snapshot, 0) + l.waitSum.apparent + l.epochFile + metadataFile
	u.Allocated = allocated
	u.Indexes = l.closedSum.index + index
	u.Awaiting = l.waitSum.apparent
	u.AwaitingLog = l.waitSum.log
	u.AwaitingAllocated = l.waitSum.allocated
	u.Segments = int64(n)
	u.OpenFiles = int64(n + len(l.deleted.items) - l.deleted.head - l.alone) // l.alone counts entries with only a snapshot, which is not open
	u.MemoryMaps = 2 * u.OpenFiles
	for _, s := range l.producers.strays { // snapshots without a segment, as a clean stop leaves at the log end
		u.Apparent += s.size
		u.Allocated += blocks(s.size)
	}
	if l.cleaner != nil {
		l.useCleaner(u)
	}
}

// Part sums the files of one kind.
type Part struct {
	Files, Entries      int64
	Apparent, Allocated Bytes
}

// add counts a file, of whose length only the written bytes use blocks. A negative length means that there is no file.
func (p *Part) add(length, written Bytes, entries int64) {
	if length < 0 {
		return
	}
	p.Files++
	p.Entries += entries
	p.Apparent += length
	p.Allocated += blocks(written)
}

// Parts holds the files of the live segments by kind. With the files that wait for removal, they
// add up to Apparent and Allocated of [Usage].
type Parts struct {
	Logs                     Part // all segments
	Index, TimeIndex         Part // closed segments
	ActiveIndex, ActiveTimes Part // the active segment; their length is preallocated, and blocks are allocated as entries are written
	TxnIndex, Snapshots      Part
	Checkpoint, Metadata     Part // leader-epoch-checkpoint, partition.metadata
}

// All returns the parts in declaration order.
func (p *Parts) All() [9]Part {
	return [...]Part{p.Logs, p.Index, p.TimeIndex, p.ActiveIndex, p.ActiveTimes, p.TxnIndex, p.Snapshots, p.Checkpoint, p.Metadata}
}

// Parts returns the current disk usage by kind of file.
func (s *Simulation) Parts() (p Parts) {
	l := s.log
	n := l.segments.len()
	if n == 0 {
		return p // the topic was deleted, and its directory removed
	}
	for i := range n {
		g := l.segments.get(i)
		index, times := &p.Index, &p.TimeIndex
		if i == n-1 {
			index, times = &p.ActiveIndex, &p.ActiveTimes
		}
		p.Logs.add(g.logFile(), g.size, 0)
		index.add(g.indexFile(), OffsetIndexEntry*Bytes(g.entries), g.entries)
		times.add(g.timesFile(), TimeIndexEntry*Bytes(g.times), g.times)
		p.TxnIndex.add(g.txn, g.txn, 0)
		p.Snapshots.add(g.snapshot, g.snapshot, 0)
	}
	for _, g := range l.producers.strays { // snapshots without a segment
		p.Snapshots.add(g.size, g.size, 0)
	}
	// Each counts as one block, as in [log.use].
	p.Checkpoint = Part{Files: 1, Apparent: l.epochFile, Allocated: blockSize}
	p.Metadata = Part{Files: 1, Apparent: metadataFile, Allocated: blockSize}
	return p
}

// directory lists the files of the live segments, and of those that wait for removal. first and last are how many of the
// oldest and of the newest segments each list has. The segments in between are only counted.
func (l *log) directory(first, last int) (d Directory) {
	if l.segments.len() == 0 {
		return Directory{Gone: true}
	}
	d.LeaderEpochCheckpoint, d.PartitionMetadata = l.epochFile, metadataFile
	d.Segments, d.Left = filesOf(l.segments.len(), first, last, func(i int) (Files, int) {
		s := l.segments.get(i)
		return Files{s.base, s.logFile(), s.indexFile(), s.timesFile(), s.txn, s.snapshot}, l.segments.alike(i)
	})
	for _, s := range l.producers.strays { // a snapshot without a segment gets a row of its own
		d.Segments = append(d.Segments, Files{s.at, noFile, noFile, noFile, noFile, s.size})
	}
	deleted, omitted := l.listedDeleted() // the old copy of a cleaner's [settledPrefix] is only counted
	d.Deleted, d.DeletedLeft = filesOf(len(deleted), first, last, func(i int) (Files, int) {
		f := &deleted[i]
		return Files{f.base, f.log, f.index, f.times, f.txn, f.snap}, 1
	})
	d.DeletedLeft.Segments += omitted.Segments
	d.DeletedLeft.Files += omitted.Files
	if c := l.cleaner; c != nil && c.hasUnswapped {
		// A cleaning is under way or has failed, so its new segment still has the suffix .cleaned.
		s := &c.unswapped
		d.Cleaned = []Files{{s.base, s.logFile(), s.indexFile(), s.timesFile(), noFile, noFile}}
	}
	for _, files := range [][]Files{d.Segments, d.Deleted} {
		sort.SliceStable(files, func(i, k int) bool { return files[i].Base < files[k].Base })
	}
	return d
}

// filesOf lists the given numbers of first and last segments out of n, and counts the others. files
// returns the files of segment i, and how many segments from i on have as many files.
func filesOf(n, first, last int, files func(i int) (Files, int)) (all []Files, between Left) {
	for i := 0; i < n; {
		f, alike := files(i)
		if i < first || i >= n-last {
			all = append(all, f)
			i++
			continue
		}
		alike = min(alike, n-last-i) // equal segments are counted at once, but only up to the last ones, which are listed
		between.Segments += int64(alike)
		between.Files += int64(alike) * f.count()
		i += alike
	}
	return all, between
}

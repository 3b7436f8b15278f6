package sim

// leave ends a fast-forward. It turns the counts of the [steadyState] back into the log's lists, totals and offsets, and
// adds its events to the run's statistics.
//
// Segments are numbered in the order in which the run fills them. w.firstOnDisk is the oldest that has files, w.firstLive the
// oldest that is not deleted, and w.active the newest. w.done counts the append calls, and w.was holds all four as on entry.
func (w *steadyState) leave(r *runner) {
	l, f, t := w.log, w.run, r.t
	if w.done != w.was.done { // calls were made
		w.syncRun()
		w.now = max(w.now, w.call(w.done-1))
	}
	l.now = w.now
	w.listDeleted()
	w.listSegments()
	l.closedSum, l.waitSum = w.closed, w.wait
	l.closedSum.plus(&w.unit, w.active-w.firstLive)
	l.waitSum.plus(&w.unit, w.firstLive-w.firstOnDisk)
	if w.active > w.was.active {
		// The segment that was active on entry has rolled. It was counted with the pattern's snapshot size, but keeps its own.
		l.closedSum.apparent += w.entrySnapshot - w.snapshot
		l.closedSum.allocated += blocks(w.entrySnapshot) - blocks(w.snapshot)
	}
	g := l.active()
	l.logEnd = g.base + Offset((w.done-w.first-w.active*w.full)*f.Records)
	l.highWatermark = l.logEnd // a log whose high watermark is held is never fast-forwarded
	l.producers.mapEnd = max(l.logEnd, l.producers.mapEnd)
	if w.firstLive > w.was.firstLive {
		// Retention has moved the log start offset, and with it the start of the leader epoch; see [log.startAt].
		l.logStart = l.segments.at(0).base
		l.localStart = max(l.localStart, l.logStart)
		l.epochStart = max(l.epochStart, l.logStart)
	}
	if w.firstLive > w.was.firstLive || w.active > w.was.active {
		// A roll takes a snapshot, and a deletion makes [log.startAt] look up the newest one. Either way it is the active segment's.
		l.producers.lastSnap = g.base
	}
	r.front, r.readable, r.onDisk = w.front, w.front, w.onDisk
	t.counts.count(w.active-w.was.active, w.firstOnDisk-w.was.firstOnDisk, &w.tally)
	if t.band != nil { // the steady-state range has begun, and counts each check that deleted something as a cycle
		t.band.cycles += int(w.tally.checks)
	}
	w.sim.known = false // the times of the next task and step have changed
	if f.done == f.Count {
		w.sim.dropFinished()
	}
	l.use(&r.usage)
	// A check records only the log and its indexes, and a removal only the disk usage, so the last bucket may lack a maximum.
	u := &r.usage
	t.envelope[len(t.envelope)-1].grow(u.Log, u.Indexes, u.Apparent, u.Allocated)
}

// count adds the events of a [steadyState].
func (c *Counts) count(rolls, removals int64, d *deletionCounts) {
	c.MemoryMaps = max(c.MemoryMaps, 2*c.OpenFiles) // two indexes per segment
	c.Rolls += rolls
	c.Deletions += d.bySize + d.byTime
	c.Removals += removals
	c.Events += rolls + d.bySize + d.byTime + removals
	c.RollsBy.add(rollReasons[fullSegment], rolls)
	// A [Tally] lists reasons in the order of their first occurrence, and a check deletes by size before it deletes by time.
	if d.firstBySize == 0 {
		c.DeletionsBy.add(ByTime, d.byTime)
		c.DeletionsBy.add(BySize, d.bySize)
		return
	}
	c.DeletionsBy.add(BySize, d.bySize)
	c.DeletionsBy.add(ByTime, d.byTime)
}

// listDeleted updates the log's list of files that wait for removal.
func (w *steadyState) listDeleted() {
	l := w.log
	// Drop the files that waited on entry and were removed since. Then add those that were deleted since and still wait.
	l.deleted.popFront(int(min(w.firstOnDisk, w.was.firstLive) - w.was.firstOnDisk))
	k := max(w.firstOnDisk, w.was.firstLive)
	for _, group := range w.groups.all() {
		for ; k < group.upTo; k++ {
			d := l.deleted.extend()
			*d = deletedFiles{
				base: w.base + w.span*Offset(k), size: w.unit.log, log: w.unit.log, index: OffsetIndexEntry * Bytes(w.run.uniform.entries),
				times: TimeIndexEntry * Bytes(w.times), txn: noFile, snap: w.snapshot, snapBlocks: blocks(w.snapshot),
				due: group.due, snapDue: group.due, made: group.due - w.delay, firstAt: w.begins(k),
			}
			if w.uneven { // the time indexes differ in size, so w.times does not apply
				d.times = TimeIndexEntry * Bytes(w.timesOf(k))
			}
			d.blocks = blocks(d.log) + blocks(d.index) + blocks(d.times)
		}
	}
}

// listSegments updates the log's list of segments.
func (w *steadyState) listSegments() {
	l, e := w.log, &w.run.uniform
	k := w.was.active
	deleted := int(w.firstLive - w.was.firstLive)
	if deleted < l.segments.len() {
		// The segment that was active on entry is still in the log, and receives its further calls.
		l.segments.popFront(deleted)
		w.write(l.segments.last(), k)
		k++
	} else {
		// All listed segments were deleted. Those that were both created and deleted since entry each drew a random
		// jitter, so the generator must advance as it does in stepping.
		l.segments.clear()
		l.skipJitter(w.firstLive - k - 1)
		k = w.firstLive
	}
	w.append(k)
	if w.active == w.was.active {
		return // nothing rolled, so the run still fills the same segment
	}
	// The run remembers from which offset on its segments are equal (since). If the snapshot size has changed, that is the
	// first segment that was created here. w.base is never below e.since, so the second term is only a safeguard.
	if e.snapshot != w.snapshot || e.since > w.base {
		e.since, e.snapshot = w.base+w.span*Offset(w.was.active+1), w.snapshot
	}
	e.base, e.from = w.base+w.span*Offset(w.active), w.first+w.active*w.full
}

// append adds the segments from number k on to the log.
func (w *steadyState) append(k int64) {
	l, c := w.log, &w.log.config
	if k > w.active {
		return // nothing rolled, and listSegments has already updated the active segment
	}
	// From minPatternSegments on, equal closed segments are stored as one [pattern], which makes the log faster to copy. With
	// jitter they are not equal, because each draws its own.
	jitters := min(c.SegmentJitterMs, c.SegmentMs) > 0
	// A log has only one pattern, and replacing it copies all segments. That is worthwhile only if the new closed segments are
	// at least as many as the listed ones. Nothing is replaced if the log has no pattern, or if all its segments fit the new one.
	n := int(w.active - k)
	hasNoPattern := l.segments.older == 0
	allFitPattern := w.offPattern == 0
	patternPays := hasNoPattern || allFitPattern || n >= l.segments.len()
	if !jitters && n >= minPatternSegments && patternPays {
		l.segments.follow(&w.pattern, k, w.active)
		k = w.active
	}
	for ; k <= w.active; k++ {
		g := l.segments.extend()
		w.pattern.write(g, k)
		if jitters {
			g.jitter = l.drawJitter()
		}
	}
	// The pattern describes closed segments, so the last one is reopened as the active segment.
	g := l.segments.last()
	g.closed = false
	g.prealloc = w.prealloc
	g.lastTime = NoTimestamp
	w.write(g, w.active)
}

// write fills g with the calls of segment k, and closes it unless it is the active one.
func (w *steadyState) write(g *segment, k int64) {
	f := w.run
	from := w.first + k*w.full
	n := min(w.done-from, w.full)
	// The segment's calls gap, 2·gap and so on get an offset index entry: with a gap of 5, 21 calls have 4 entries.
	entries := int64(uint64(n-1) / uint64(w.gap))
	g.size, g.entries, g.acc = w.size*Bytes(n), entries, w.size*Bytes(n-entries*w.gap)
	g.mtime = w.call(from + n - 1)
	g.maxTs = g.mtime + f.clock
	if k == w.active {
		g.times = w.indexed(from, entries)
		if entries > 0 { // before the roll, the time index gets entries only together with the offset index
			g.lastTime = w.call(from+entries*w.gap) + f.clock
		}
		return
	}
	g.times = w.times
	g.lastTime = g.maxTs // the roll adds the largest timestamp to the time index
	g.closed = true
	if w.uneven { // the time indexes differ in size, so w.times does not apply
		g.times = w.timesOf(k)
	}
	if g.prealloc > g.size {
		g.mtime = w.begins(k + 1) // the roll truncates the preallocated .log, which modifies the file
	}
	g.prealloc = 0
}

package sim

// leave ends a fast-forward. It turns the counts of the [steadyState] back into the log's lists, totals and offsets, and
// adds its events to the run's statistics.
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
		// The segment that was active on entry was counted with the standard snapshot size. Correct that.
		l.closedSum.apparent += w.held - w.snapshot
		l.closedSum.allocated += blocks(w.held) - blocks(w.snapshot)
	}
	g := l.active()
	l.logEnd = g.base + Offset((w.done-w.first-w.active*w.full)*f.Records)
	l.highWatermark = l.logEnd
	l.producers.mapEnd = max(l.logEnd, l.producers.mapEnd)
	if w.firstLive > w.was.firstLive {
		// Retention has moved the log start offset, and with it the start of the leader epoch; see [log.startAt].
		l.logStart = l.segments.at(0).base
		l.localStart = max(l.localStart, l.logStart)
		l.epochStart = max(l.epochStart, l.logStart)
	}
	if w.firstLive > w.was.firstLive || w.active > w.was.active {
		l.producers.lastSnap = g.base // the newest snapshot is that of the last roll
	}
	r.front, r.readable, r.onDisk = w.front, w.front, w.onDisk
	t.counts.count(w.active-w.was.active, w.firstOnDisk-w.was.firstOnDisk, &w.tally)
	if t.band != nil {
		t.band.cycles += int(w.tally.checks)
	}
	w.sim.known = false // the times of the next task and step have changed
	if f.done == f.Count {
		w.sim.dropFinished()
	}
	l.use(&r.usage)
	// A check and a removal each record only some of the totals.
	u := &r.usage
	t.envelope[len(t.envelope)-1].grow(u.Log, u.Indexes, u.Apparent, u.Allocated)
}

// count adds the events of a [steadyState].
func (c *Counts) count(rolls, removals int64, d *deletionCounts) {
	c.MemoryMaps = max(c.MemoryMaps, 2*c.OpenFiles)
	c.Rolls += rolls
	c.Deletions += d.bySize + d.byTime
	c.Removals += removals
	c.Events += rolls + d.bySize + d.byTime + removals
	c.RollsBy.add(rollReasons[fullSegment], rolls)
	if d.lead == 0 {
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
			if w.uneven {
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
		l.segments.popFront(deleted)
		w.write(l.segments.last(), k)
		k++
	} else {
		l.segments.clear()
		l.skipJitter(w.firstLive - k - 1)
		k = w.firstLive
	}
	w.append(k)
	if w.active == w.was.active {
		return
	}
	if e.snapshot != w.snapshot || e.since > w.base {
		e.since, e.snapshot = w.base+w.span*Offset(w.was.active+1), w.snapshot
	}
	e.base, e.from = w.base+w.span*Offset(w.active), w.first+w.active*w.full
}

// append adds the segments from number k on to the log.
func (w *steadyState) append(k int64) {
	l, c := w.log, &w.log.config
	if k > w.active {
		return
	}
	jitters := min(c.SegmentJitterMs, c.SegmentMs) > 0
	// A log has one pattern. To replace it, all segments are copied, which only a long run is worth.
	n := int(w.active - k)
	replacingPays := l.segments.older == 0 || w.odd == 0 || n >= l.segments.len()
	if !jitters && n >= minPatternSegments && replacingPays {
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
	entries := int64(uint64(n-1) / uint64(w.gap))
	g.size, g.entries, g.acc = w.size*Bytes(n), entries, w.size*Bytes(n-entries*w.gap)
	g.mtime = w.call(from + n - 1)
	g.maxTs = g.mtime + f.clock
	if k == w.active {
		g.times = w.indexed(from, entries)
		if entries > 0 {
			g.lastTime = w.call(from+entries*w.gap) + f.clock
		}
		return
	}
	g.times = w.times
	g.lastTime = g.maxTs
	g.closed = true
	if w.uneven {
		g.times = w.timesOf(k)
	}
	if g.prealloc > g.size {
		g.mtime = w.begins(k + 1)
	}
	g.prealloc = 0
}

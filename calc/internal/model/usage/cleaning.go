package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Equal compacted partitions are cleaned at the same simulated instant, so each has a second copy at its peak. A real log
// cleaner takes them one at a time, and the old files of most are gone before it starts the last.
//
// Kafka: LogCleaner.CleanerThread.cleanFilthiestLog.

// Cleaning separates the second copy from the size of a compacted replica.
type Cleaning struct {
	without Series      // the maximum in each interval, without the second copy
	copy    units.Bytes // its share of the peak
	most    units.Bytes // of all second copies on one disk
}

// cleanerRate is the most that a cleaner thread is assumed to write per second.
const cleanerRate = units.GiB

// CleaningOf returns the second copy of a simulated replica, or nil if it has none. high is its maximum in each interval.
func (a Axis) CleaningOf(t *sim.Timeline, high Series, sparseFiles bool, log sim.LogConfig, threads int64) *Cleaning {
	if !log.Compact || t.Counts().Cleanings == 0 {
		return nil
	}
	_, without := a.series(t, func(b *sim.Bucket) sim.Range[units.Bytes] {
		size := b.Log.High + b.Log.High/128 + 64*units.KiB // with indexes, snapshots and whole blocks
		switch {
		case sparseFiles: // dense indexes need more; the two of the active segment are mostly empty
			size = max(size, b.Log.High+b.Indexes.High-2*log.SegmentIndexBytes)
		case log.Preallocate: // a cleaning usually follows a roll, so the active segment is still empty
			size += b.Indexes.High + log.SegmentBytes
		default:
			size += b.Indexes.High
		}
		return sim.Range[units.Bytes]{Low: size, High: size}
	}, false)
	for i := range without {
		without[i] = min(without[i], high[i])
	}
	c := &Cleaning{without: without, copy: slices.Max(high) - slices.Max(without)}
	withinDelay := units.Bytes(intmath.MulDiv(int64(cleanerRate), int64(max(log.FileDeleteDelayMs, units.Second)), int64(units.Second)))
	c.most = units.Bytes(intmath.MulDiv(int64(max(c.copy, intmath.Add(withinDelay, log.SegmentBytes))), max(threads, 1), 1))
	return c
}

// Joined returns the second copy of a replica that was simulated in two parts, of which c is the last. join combines their series.
func (c *Cleaning) Joined(first *Cleaning, join func(first, last Series) Series) *Cleaning {
	if c == nil || first == nil {
		return nil
	}
	return &Cleaning{join(first.without, c.without), c.copy, c.most}
}

// Staggered returns the workload with the second copies reduced to what the log cleaners of some disks can cause together.
// Each replica keeps the same share of its copy. An earlier reduction is undone first, because more disks have more cleaners.
func (w *Workload) Staggered(disks int) *Workload {
	w = w.unstaggered()
	if !slices.ContainsFunc(w.Profiles, func(p Profile) bool { return p.Cleaning != nil }) {
		return w
	}
	var all, most int64
	for i, n := range w.ReplicasByProfile() {
		if c := w.Profiles[i].Cleaning; c != nil && n > 0 {
			all, most = intmath.Add(all, intmath.MulDiv(int64(c.copy), n, 1)), max(most, intmath.MulDiv(int64(c.most), int64(disks), 1))
		}
	}
	if all <= most {
		return w
	}
	staggered := &Workload{w.Axis, w.Topics, slices.Clone(w.Profiles)}
	for i, p := range w.Profiles {
		if p.Cleaning == nil {
			continue
		}
		high := p.Cleaning.without.Expanded(max(len(p.Cleaning.without), len(p.High)))
		largest := p.largestCopy()
		for k := range high {
			copied := min(max(0, p.High.At(k)-high[k]), largest)
			high[k] += units.Bytes(intmath.MulDivUp(int64(copied), most, all))
		}
		p.High, p.Peak, p.Cleaning, p.whole = high, slices.Max(high), nil, &w.Profiles[i]
		staggered.Profiles[i] = p
	}
	return staggered
}

// largestCopy limits the second copy of a replica whose log cleaners are at their limit. They clean today's data no faster than later records.
func (p *Profile) largestCopy() (largest units.Bytes) {
	if p.Settled == nil || p.Settled.Cleaning == nil {
		return p.Peak
	}
	for k, size := range p.Settled.High {
		largest = max(largest, size-p.Settled.Cleaning.without.At(k))
	}
	return max(largest, p.Cleaning.copy)
}

// isStaggered reports whether [Workload.Staggered] has reduced a second copy.
func (w *Workload) isStaggered() bool {
	return slices.ContainsFunc(w.Profiles, func(p Profile) bool { return p.whole != nil })
}

// unstaggered returns the workload with the whole second copy of every replica.
func (w *Workload) unstaggered() *Workload {
	if !w.isStaggered() {
		return w
	}
	restored := &Workload{w.Axis, w.Topics, slices.Clone(w.Profiles)}
	for i, p := range w.Profiles {
		if p.whole != nil {
			restored.Profiles[i] = *p.whole
		}
	}
	return restored
}

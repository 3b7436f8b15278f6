package report

import (
	"cmp"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/units"
)

// Danger describes which remote segments of a partition are orphaned, according to the metadata check. The
// zero value means that nothing is known.
type Danger struct {
	Windows []core.Window
	// Restart is when all brokers restart; segments without metadata are orphaned permanently from then on.
	// With [units.Never], a segment counts for as long as a restart would orphan it.
	Restart units.Millis
	Until   units.Millis // nothing is known after this time
}

// DangerOf extracts the data for partition 0 of the first topic. A truncated list would understate the risk, so it counts as
// unknown.
func DangerOf(f *core.MetadataFinding) Danger {
	if f == nil || f.Short {
		return Danger{}
	}
	d := Danger{Windows: f.Windows, Restart: units.Never, Until: f.Horizon}
	if f.Chosen {
		d.Restart = f.Restart.At
	}
	return d
}

// Chosen reports whether the user chose the restart time.
func (d *Danger) Chosen() bool { return len(d.Windows) > 0 && d.Restart != units.Never }

// span returns the interval in which a segment is orphaned. ok is false if it never is.
func (d *Danger) span(v *core.Window) (from, to units.Millis, ok bool) {
	switch {
	case !d.Chosen():
		return v.Lost, v.Deleted, true
	case v.Lost <= d.Restart && d.Restart < v.Deleted:
		return d.Restart, units.Never, true
	}
	return 0, 0, false
}

// orphanChange is a change in the amount of orphaned data.
type orphanChange struct {
	at       units.Millis
	dangling units.Bytes // may be negative
	stays    units.Bytes // bytes that stay in remote storage past their deletion time
}

// steps returns the changes in time order, merging simultaneous ones.
func (d *Danger) steps() []orphanChange {
	var all []orphanChange
	for i := range d.Windows {
		v := &d.Windows[i]
		from, to, ok := d.span(v)
		if !ok {
			continue
		}
		all = append(all, orphanChange{at: from, dangling: v.Log})
		if to != units.Never {
			all = append(all, orphanChange{at: to, dangling: -v.Log})
		} else if v.Deleted != units.Never {
			all = append(all, orphanChange{at: v.Deleted, stays: v.Log})
		}
	}
	stable.Sort(all, func(a, b orphanChange) int { return cmp.Compare(a.at, b.at) })
	joined := all[:0]
	for _, s := range all {
		if n := len(joined); n > 0 && joined[n-1].at == s.at {
			joined[n-1].dangling += s.dangling
			joined[n-1].stays += s.stays
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}

// at returns the orphaned bytes at a time, and how many of them the simulation has already deleted.
func (d *Danger) at(t units.Millis) (dangling, stays units.Bytes) {
	for i := range d.Windows {
		v := &d.Windows[i]
		from, to, ok := d.span(v)
		if ok && from <= t && t < to {
			dangling += v.Log
			if v.Deleted <= t {
				stays += v.Log
			}
		}
	}
	return dangling, stays
}

// mark adds orphaned bytes to the samples, and inserts samples where the amount changes.
func (d *Danger) mark(all []laneSample) []laneSample {
	steps := d.steps()
	if len(steps) == 0 || len(all) == 0 {
		return all
	}
	out := make([]laneSample, 0, len(all)+2*len(steps))
	var now orphanChange
	put := func(s laneSample) {
		s.remote += now.stays
		s.dangling = min(now.dangling, s.remote)
		out = append(out, s)
	}
	k := 0
	happens := func() {
		now.dangling += steps[k].dangling
		now.stays += steps[k].stays
		k++
	}
	for i := range all {
		s := &all[i]
		for k < len(steps) && (steps[k].at < s.at || i == 0 && steps[k].at == s.at) {
			if i == 0 {
				happens()
				continue
			}
			there := between(&all[i-1], s, steps[k].at)
			put(there)
			happens()
			put(there)
		}
		// The last of several simultaneous samples follows the change.
		if last := i+1 == len(all) || all[i+1].at > s.at; last && k < len(steps) && steps[k].at == s.at {
			if all[i-1].at < s.at {
				put(*s)
			}
			happens()
		}
		put(*s)
	}
	return out
}

// between interpolates between two samples.
func between(a, b *laneSample, at units.Millis) laneSample {
	s := *a
	part := float64(at-a.at) / float64(max(b.at-a.at, 1))
	on := func(to *units.Bytes, next units.Bytes) { *to += units.Bytes(float64(next-*to) * part) }
	s.at = at
	on(&s.log, b.log)
	on(&s.rest, b.rest)
	on(&s.wait, b.wait)
	on(&s.alone, b.alone)
	on(&s.past, b.past)
	on(&s.remote, b.remote)
	return s
}

// verb returns the predicate that describes orphaned data.
func (d *Danger) verb() string {
	if d.Chosen() {
		return "is orphaned by the restart"
	}
	return "would be orphaned by a restart or reassignment"
}

// left returns the orphaned segments that the simulation deleted before a window, oldest first.
func (d *Danger) left(w Window) []laneLife {
	var all []laneLife
	for i := range d.Windows {
		v := &d.Windows[i]
		if _, to, ok := d.span(v); ok && v.Deleted <= w.From && to > w.From {
			before := w.From - 1
			all = append(all, laneLife{base: v.Base, bytes: v.Log, begin: before, closed: before, deleted: before, gone: before,
				copied: v.Started, expired: v.Deleted})
		}
	}
	stable.Sort(all, func(a, b laneLife) int { return cmp.Compare(a.base, b.base) })
	return all
}

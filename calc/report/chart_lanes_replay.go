package report

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// laneLife is the local and remote life cycle of a segment. Times that are not reached are Never.
type laneLife struct {
	base                   units.Offset
	bytes                  units.Bytes
	newest                 units.Millis
	begin, closed          units.Millis
	deleted, gone          units.Millis // local deletion of the segment, and of its files
	copied, expired        units.Millis // end of the upload, and remote deletion
	local, active, present bool         // current state: in the local log, active, in remote storage
}

// laneTrack follows the segments of a partition.
type laneTrack struct {
	lives    []laneLife
	place    map[units.Offset]int
	both     units.Bytes // uploaded part of the local log
	deleting units.Offset
	fails    bool // the current remote deletion cleans up a failed upload

	waiting []int // closed segments that are not yet uploaded, oldest first
	pastTo  int   // number of waiting segments that are past the local retention time
	past    units.Bytes
}

// stepsBetween is the number of simulation steps between calls of yield.
const stepsBetween = 64

// replayLanes replays a window and returns the usage at each step and the life cycle of each segment.
func replayLanes(a *core.Answer, w Window, yield func() bool) (all []laneSample, lives []laneLife, ok bool) {
	simulation := a.Timeline.At(w.From)
	t := newLaneTrack(simulation, w.From)
	take := func(at units.Millis, u sim.Usage) {
		s := laneSample{sample: sampleOf(at, u), alone: max(u.Log-t.both, 0), remote: u.Remote}
		s.past = min(t.pastAt(simulation, at, u.Log), s.alone)
		if n := len(all); n > 0 {
			s.at = max(s.at, all[n-1].at)
			if s == all[n-1] {
				return
			}
		}
		all = append(all, s)
	}
	before := simulation.Usage()
	take(w.From, before)
	for steps := 1; ; steps++ {
		next, more := simulation.Next()
		if !more || next > w.To {
			break
		}
		if steps%stepsBetween == 0 && yield != nil && !yield() {
			return nil, nil, false
		}
		take(next, before)
		for _, e := range simulation.StepBefore(w.To+1, true) {
			t.apply(e, simulation)
		}
		before = simulation.Usage()
		take(simulation.Now(), before)
	}
	take(w.To, before)
	return all, t.lives, true
}

// newLaneTrack returns the state of all segments at a time.
func newLaneTrack(sim *sim.Simulation, at units.Millis) *laneTrack {
	t := &laneTrack{place: map[units.Offset]int{}, deleting: -1}
	for _, r := range sim.RemoteSegments() {
		if r.Failed || r.Finished == units.Never {
			continue
		}
		t.place[r.Base] = len(t.lives)
		t.lives = append(t.lives, laneLife{base: r.Base, bytes: r.Log, begin: at, closed: min(r.Finished, at), deleted: min(at-1, r.Finished),
			gone: min(at-1, r.Finished), copied: min(r.Finished, at), expired: units.Never, present: true})
	}
	for _, g := range sim.Lives() {
		i, known := t.place[g.Base]
		if !known {
			i = len(t.lives)
			t.place[g.Base] = i
			t.lives = append(t.lives, laneLife{base: g.Base, copied: units.Never, expired: units.Never})
		}
		life := &t.lives[i]
		life.bytes, life.newest, life.begin = g.Bytes, g.Newest, min(g.First, at)
		life.closed, life.deleted, life.gone = at, units.Never, units.Never
		switch {
		case g.Deleted:
			life.deleted, life.gone = min(g.Gone, at), g.Due
		case g.Active:
			life.closed, life.active, life.local = units.Never, true, true
		default:
			life.local = true
		}
	}
	stable.Sort(t.lives, func(a, b laneLife) int { return cmp.Compare(a.base, b.base) })
	for i := range t.lives {
		life := &t.lives[i]
		t.place[life.base] = i
		switch {
		case !life.local || life.active:
		case life.present:
			t.both += life.bytes
		default:
			t.waiting = append(t.waiting, i)
		}
	}
	if len(sim.RemoteSegments()) == 0 { // scheduled changes may control the uploads
		t.both = max(sim.Usage().Log-sim.NotCopied(), 0)
	}
	return t
}

// apply updates the segments for an event.
func (t *laneTrack) apply(e sim.Event, simulation *sim.Simulation) {
	i, known := t.place[e.Base]
	switch e.Kind {
	case sim.Roll:
		t.close(simulation, e.At)
		t.begin(e)
	case sim.Replace:
		t.leave(e.Base, e.At)
		t.begin(e)
	case sim.Delete:
		t.leave(e.Base, e.At)
	case sim.Remove:
		if known && t.lives[i].deleted != units.Never {
			t.lives[i].gone = e.At
		}
	case sim.CopyFinished:
		if known {
			life := &t.lives[i]
			life.copied, life.present = e.At, true
			if life.local {
				t.both += life.bytes
			}
			t.dequeue(i)
		}
	case sim.RemoteDeleteStarted:
		t.deleting, t.fails = e.Base, e.Reason == sim.CopyFails
	case sim.RemoteDeleteFinished:
		if known && t.lives[i].present && !(t.fails && t.deleting == e.Base) {
			t.lives[i].present, t.lives[i].expired = false, e.At
		}
	case sim.Copied:
		t.both = max(simulation.Usage().Log-simulation.NotCopied(), 0)
	case sim.TopicGone, sim.DirGone:
		for k := range t.lives {
			life := &t.lives[k]
			if e.Kind == sim.DirGone {
				life.gone = min(life.gone, e.At)
			}
			life.deleted, life.closed = min(life.deleted, e.At), min(life.closed, e.At)
			life.local, life.active = false, false
		}
		t.both, t.waiting, t.pastTo, t.past = 0, nil, 0, 0
	}
}

// close rolls the active segment.
func (t *laneTrack) close(sim *sim.Simulation, at units.Millis) {
	for i := len(t.lives) - 1; i >= 0; i-- {
		if life := &t.lives[i]; life.active {
			life.active, life.closed = false, at
			if g, ok := sim.LifeOf(life.base); ok {
				life.bytes, life.newest = g.Bytes, g.Newest
			}
			t.waiting = append(t.waiting, i)
			return
		}
	}
}

// begin adds a new active segment. A deleted segment may have had the same base offset.
func (t *laneTrack) begin(e sim.Event) {
	t.place[e.Base] = len(t.lives)
	t.lives = append(t.lives, laneLife{base: e.Base, begin: e.At, closed: units.Never, deleted: units.Never, gone: units.Never,
		copied: units.Never, expired: units.Never, local: true, active: true})
}

// leave removes a segment from the local log.
func (t *laneTrack) leave(base units.Offset, at units.Millis) {
	i, ok := t.place[base]
	if !ok || !t.lives[i].local {
		return
	}
	life := &t.lives[i]
	if life.present {
		t.both -= life.bytes
	}
	life.local, life.active = false, false
	life.deleted, life.closed = at, min(life.closed, at)
	t.dequeue(i)
}

// dequeue removes a segment from those that await their upload.
func (t *laneTrack) dequeue(i int) {
	k := slices.Index(t.waiting, i)
	if k < 0 {
		return
	}
	if k < t.pastTo {
		t.pastTo--
		t.past -= t.lives[i].bytes
	}
	t.waiting = slices.Delete(t.waiting, k, k+1)
}

// pastAt returns the bytes of closed segments that local retention would delete if they were uploaded.
func (t *laneTrack) pastAt(sim *sim.Simulation, at units.Millis, log units.Bytes) units.Bytes {
	c := sim.Config()
	ms, limit := c.LocalRetention()
	for t.pastTo < len(t.waiting) {
		life := &t.lives[t.waiting[t.pastTo]]
		if ms < 0 || at-life.newest <= ms {
			break
		}
		t.past += life.bytes
		t.pastTo++
	}
	past := t.past
	if limit >= 0 {
		rest := log - t.both - past
		for _, i := range t.waiting[t.pastTo:] {
			if rest -= t.lives[i].bytes; rest < limit {
				break
			}
			past += t.lives[i].bytes
		}
	}
	return past
}

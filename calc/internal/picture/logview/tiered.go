package logview

import (
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// danger returns when the partition's remote segments lose their metadata, and when all brokers restart.
func (l *Log) danger() report.Danger {
	d := report.DangerOf(l.Metadata)
	if l.Metadata == nil || !l.Tiered() {
		d.Windows, d.Restart = nil, units.Never
	}
	return d
}

// inheritRisk replaces the windows of a log that continues today's from some time. Its own check assumes a new topic, but no change
// restores metadata that is already deleted.
func (l *Log) inheritRisk(today *Log, changedAt units.Millis) {
	if l.Metadata == nil || l.source.Plan.Remote == nil {
		return
	}
	simulation := sim.NewSimulation(l.source.Plan)
	history := simulation.RecordRemoteHistory()
	l.advance(simulation, func(sim.Event) bool { return false })

	before, own := today.danger(), l.danger().Windows
	l.Metadata = new(*l.Metadata)
	l.Metadata.Windows = nil
	for i := range history.Segments.Len() {
		g := history.Segments.At(i)
		lost := max(lossOf(own, g.Started), changedAt)
		if old := windowOf(&before, g.Base); old != nil && old.Lost <= changedAt {
			lost = old.Lost
		}
		if lost < g.Deleted && !g.Failed {
			l.Metadata.Windows = append(l.Metadata.Windows,
				core.Window{Base: g.Base, Log: g.Log, Newest: g.Newest - l.source.Plan.Epoch, Lost: lost, Deleted: g.Deleted})
		}
	}
}

// lossOf returns when the metadata that is written at some time is deleted, according to the windows of a check. After the last
// one, it has the shortest life of that one.
func lossOf(windows []core.Window, written units.Millis) units.Millis {
	if len(windows) == 0 {
		return units.Never
	}
	w := windows[sort.Search(len(windows)-1, func(i int) bool { return windows[i].MetadataNewest >= written })]
	return w.Lost + max(written-w.MetadataNewest, 0)
}

// windowOf returns the time in which a restart orphans a remote segment, or nil if there is no such time.
func windowOf(d *report.Danger, base units.Offset) *core.Window {
	i := sort.Search(len(d.Windows), func(i int) bool { return d.Windows[i].Base >= base })
	if i == len(d.Windows) || d.Windows[i].Base != base {
		return nil
	}
	return &d.Windows[i]
}

// isOrphaned reports whether the restart has orphaned a segment by some time.
func isOrphaned(d *report.Danger, w *core.Window, at units.Millis) bool {
	return w.Lost <= d.Restart && d.Restart <= at && d.Restart < w.Deleted
}

// addRemote lists the segments in remote storage, and below them the metadata segments that describe them.
func (r *Row) addRemote(sim *sim.Simulation) {
	danger := r.log.danger()
	var remote, metadata stacker
	lostAt := units.Millis(-1) // of the last metadata segment
	add := func(base units.Offset, bytes units.Bytes, newest units.Millis) {
		f := File{State: Uploaded, Base: base, Count: 1, Bytes: bytes, oldest: newest - r.log.timeFor(bytes), newest: newest}
		listing, lost := f, units.Never
		listing.State = Listed
		if w := windowOf(&danger, base); w != nil {
			lost = w.Lost
			if isOrphaned(&danger, w, r.At) {
				f.State, listing.State = Orphaned, Lost
			} else if lost <= r.At {
				f.State, listing.State = AtRisk, Lost
			}
		}
		remote.add(f)
		if lost == lostAt {
			metadata.files[len(metadata.files)-1].absorb(&listing)
		} else {
			metadata.add(listing)
		}
		lostAt = lost
	}
	// The simulation has no restart, so it has deleted the orphans on time.
	for i := range danger.Windows {
		if w := &danger.Windows[i]; w.Deleted <= r.At && isOrphaned(&danger, w, r.At) {
			add(w.Base, w.Log, w.Newest)
		}
	}
	epoch := r.log.answer.Scenario.Plan().Epoch
	for _, g := range sim.RemoteSegments() {
		if !g.Failed && g.Finished <= r.At {
			add(g.Base, g.Log, g.Newest-epoch)
		}
	}
	near := min(sim.NotCopied(), r.Usage.Log)
	r.Remote.Files = remote.placed(near)
	r.Metadata.Files = metadata.placed(near)

	known := r.Remote.only(Uploaded, AtRisk)
	all := slices.Concat(known, slices.DeleteFunc(r.Local.only(Active, Closed), func(f File) bool { return f.Near >= near && f.State != Active }))
	r.Remote.Limit = r.timeLimit("retention.ms", r.config.RetentionMs, all)
	if size := r.config.RetentionBytes; size >= 0 && (r.Remote.Limit.Key == "" || size < r.Remote.Limit.Line) {
		r.Remote.Limit = Limit{Key: "retention.bytes", BySize: true, Size: size, Line: size}
	}
	if r.log.Metadata != nil {
		r.Metadata.Limit = r.timeLimit("retention.ms", r.log.Metadata.Retention, all)
	} else {
		r.Metadata.Files = nil
	}
}

// timeFor returns how long it takes on average to write some bytes.
func (l *Log) timeFor(bytes units.Bytes) units.Millis {
	return units.Millis(min(float64(bytes)/float64(max(l.written(units.Day), 1))*float64(units.Day), float64(36500*units.Day)))
}

// remoteWait explains the oldest remote segment.
func (r *Row) remoteWait(simulation *sim.Simulation) Wait {
	l, danger := r.log, r.log.danger()
	if len(r.Remote.Files) == 0 {
		w := Wait{Reason: NothingUploaded, Until: l.nextEvent(simulation, r.At, sim.CopyFinished).At}
		if simulation.RemoteIsDown() {
			w.Reason = RemoteDownAndEmpty
		} else if r.Usage.Segments > 1 {
			w.Reason = Uploading
		}
		return w
	}
	oldest := r.Remote.Files[0]
	w := Wait{Oldest: oldest, Until: units.Never, Step: units.Never}
	window := windowOf(&danger, oldest.Base)
	switch {
	case oldest.State == Orphaned:
		w.Reason = Forgotten
		return w
	case oldest.State == AtRisk:
		w.Reason, w.Until = MetadataLost, window.Deleted
		if r.At < danger.Restart && danger.Restart < window.Deleted {
			w.Reason, w.Step = RestartAhead, danger.Restart
		}
		return w
	case window != nil:
		w.Reason = MetadataFirst
		w.Until = window.Deleted
		w.Step = window.Lost
		return w
	}
	w.Until = l.remoteGone.get(l, oldest.Base, func() units.Millis {
		from := l.answer.Timeline.Latest(func(s *sim.Simulation) bool {
			start, _, _, _ := s.Offsets()
			return s.Now() <= r.At || start <= oldest.Base
		})
		return l.advance(from, func(e sim.Event) bool {
			return e.Kind == sim.RemoteDeleteFinished && e.Base == oldest.Base && e.At > r.At && // it may be a failed upload of the same segment
				!slices.ContainsFunc(from.RemoteSegments(), func(g sim.RemoteSegment) bool { return g.Base == oldest.Base && !g.Failed })
		}).At
	})
	switch limit := r.Remote.Limit; {
	case limit.Key == "":
		w.Reason = RemoteUnlimited
	case oldest.Near >= limit.Line && simulation.RemoteIsDown():
		w.Reason = RemoteDown
	case oldest.Near >= limit.Line:
		w.Reason = RemoteTask
	default:
		w.Reason = RemoteRetained
	}
	return w
}

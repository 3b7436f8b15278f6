package trace

import (
	"fmt"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Replay simulates the steps of a scenario or a trace, and returns the resulting trace. Samples
// have no rows where those of t have none. It returns an error where Kafka itself fails, and
// [ErrTooManyCleanings].
func Replay(t *Trace) (*Trace, error) {
	r := replay{sim: sim.NewSimulation(t.Plan()), given: t}
	got := *t
	got.Events, got.Samples = nil, nil
	r.out = &got
	if got.KafkaVersion == "" {
		got.KafkaVersion = "4.3.1"
	}
	err := r.play()
	return r.out, err
}

// replay records the events and samples of a simulation as the recorder does.
type replay struct {
	sim        *sim.Simulation
	given, out *Trace
	nextSample units.Millis
	down       bool  // the broker is down
	cleaned    bool  // the cleaner's current round has cleaned the log
	work       int64 // see maxCleanerWork
}

func (r *replay) play() error {
	until := r.out.Until
	for r.sim.Err() == nil {
		if r.work > maxCleanerWork {
			return ErrTooManyCleanings
		}
		task, step := r.sim.Due()
		switch next := min(task, step); {
		case !r.down && r.nextSample < task && r.nextSample <= min(step, until) && r.nextSample <= until:
			r.sample(r.nextSample, "periodic")
			r.nextSample = r.after(r.nextSample)
		case next > until:
			r.sample(until, "end")
			return nil
		default:
			r.events(r.sim.StepBefore(r.nextSample, true))
		}
	}
	return r.sim.Err()
}

// after returns the time of the periodic sample that follows the one at t.
func (r *replay) after(t units.Millis) units.Millis {
	if r.out.SampleEvery == 0 {
		return units.Never
	}
	return t + r.out.SampleEvery
}

// events records the effects of one step of the simulation.
func (r *replay) events(events []sim.Event) {
	for _, e := range events {
		r.out.Events = append(r.out.Events, r.event(e))
	}
	switch r.sim.Turn() {
	case sim.TaskTurn, sim.CallTurn:
		if len(events) > 0 || r.cleaned {
			r.sample(r.sim.Now(), "events")
		}
		r.cleaned = false
	case sim.CleaningTurn:
		c := r.sim.LastCleaning()
		r.cleaned, r.work = true, r.work+c.Read+c.Segments*c.NewSegments
		if view := r.sim.MidCleaning(); view != nil {
			r.sampleOf(view, r.sim.Now(), "cleaning")
		}
	case sim.StopTurn:
		r.down = true
		r.sample(r.sim.Now(), "events")
	case sim.StartTurn:
		r.down = false
		for r.nextSample < r.sim.Now() {
			r.nextSample = r.after(r.nextSample)
		}
		r.sample(r.sim.Now(), "step")
	case sim.OtherTurn:
		r.sample(r.sim.Now(), "step")
	}
}

// event converts an event of the simulation. Traces give no reason for a cleaning, or for the
// removal of the segments that it replaced.
func (r *replay) event(e sim.Event) Event {
	out := Event{T: e.At, Kind: e.Kind.String(), Base: max(e.Base, 0), HasBase: e.Base >= 0, Reason: string(e.Reason)}
	switch {
	case e.Kind == sim.Cleaned:
		c := r.sim.LastCleaning()
		out.Reason, out.Cleaning = "", &Cleaning{c.Limit, c.End, c.Before, c.After, c.Read, c.Kept, r.sim.CleanedGroups()}
	case e.Kind == sim.Uncleanable:
		out.Cleaning = &Cleaning{Groups: r.sim.CleanedGroups()}
	case e.Reason == sim.ByCleaning:
		out.Reason = ""
	}
	return out
}

// sample records the files on disk.
func (r *replay) sample(at units.Millis, why string) { r.sampleOf(r.sim, at, why) }

func (r *replay) sampleOf(sim *sim.Simulation, at units.Millis, why string) {
	start, localStart, end, _ := sim.Offsets()
	usage := sim.Usage()
	s := Sample{
		T: at, Why: why, LogStart: start, LocalStart: -1, LogEnd: end,
		Size: usage.Log, HasRows: true,
		Apparent: usage.Apparent - usage.Unlinked, Allocated: usage.Allocated - usage.Unlinked, Unlinked: usage.Unlinked,
	}
	if sim.Config().RemoteStorage {
		s.LocalStart = localStart
	}
	if n := len(r.out.Samples); n < len(r.given.Samples) {
		s.HasRows = r.given.Samples[n].HasRows
	}
	if s.HasRows {
		dir := sim.Directory()
		s.Segments, s.Deleted = rowsOf(dir.Segments), rowsOf(dir.Deleted)
		for _, f := range dir.Cleaned {
			for _, file := range []File{{"index", f.Index}, {"log", f.Log}, {"timeindex", f.TimeIndex}} {
				if file.Size >= 0 {
					s.Other = append(s.Other, File{fmt.Sprintf("%020d.%s.cleaned", f.Base, file.Name), file.Size})
				}
			}
		}
		if !dir.Gone {
			s.Other = append(s.Other, File{"leader-epoch-checkpoint", dir.LeaderEpochCheckpoint}, File{"partition.metadata", dir.PartitionMetadata})
		}
	}
	r.out.Samples = append(r.out.Samples, s)
}

func rowsOf(files []sim.Files) []Row {
	var rows []Row
	for _, f := range files {
		rows = append(rows, Row{
			int64(f.Base), int64(f.Log), int64(f.Index), int64(f.TimeIndex), int64(f.TxnIndex), int64(f.Snapshot),
		})
	}
	return rows
}

package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// This file has the stages of an event, which is a load that ends, a cut of the retention that ends, or both.

// StageKind is a moment of an event.
type StageKind uint8

// The kinds, in their usual order.
const (
	StageToday      StageKind = iota
	StageStart                // of a load on a later day, before any cut has deleted records
	StageCut                  // once it has deleted them; beside a load, that level does not last
	StagePeak                 // of the load
	StageRestore              // of the old retention
	StageSecondPeak           // the old retention keeps the last records of the load, below the level of the peak
	StageAfter                // neither the load nor the cut has left a trace
)

// Stage is the fullest disk at such a moment.
type Stage struct {
	Kind       StageKind
	At         units.Millis
	Used, Size units.Bytes // Size is 0 if it is unknown; with autoscaling, it is the size at that time
	Date       string      // "" unless the user has typed a date
	// Likely is 0 unless the Used of a peak is an upper bound, because it adds up topics that peak at different times of one interval.
	// It is then the level that the fullest disk has in a closer simulation.
	Likely units.Bytes
	// NeverFits reports a restore that is no plan, because the old retention does not fit on any day.
	NeverFits bool
}

// Stages are those of one event, in order of time. Each kind occurs at most once.
type Stages []Stage

// Of returns the stage of some kind, or nil.
func (all Stages) Of(kind StageKind) *Stage {
	if i := slices.IndexFunc(all, func(s Stage) bool { return s.Kind == kind }); i >= 0 {
		return &all[i]
	}
	return nil
}

// Starts returns when the event starts.
func (all Stages) Starts() units.Millis {
	if start := all.Of(StageStart); start != nil {
		return start.At
	}
	return 0
}

// Ends returns the time of the last stage.
func (all Stages) Ends() units.Millis { return all[len(all)-1].At }

// At returns a level of the logs with the growth until some time.
func (f Future) At(logs units.Bytes, t units.Millis) units.Bytes {
	return max(f.raised(logs, min(t, f.growth.Time)), logs)
}

// WithoutLoad returns the future without a load whose records are on the disk between two times.
func (f Future) WithoutLoad(from, to units.Millis) Future {
	f.way, f.growth, f.logsAt = slices.Clone(f.way), f.growth.withoutLoad(), nil
	last := min(int(to/f.span)+1, len(f.way)-1)
	for i := int(from / f.span); i < last; i++ {
		f.way[i] = min(f.way[i], f.way[last])
	}
	return f
}

// Staying returns the future of a disk whose logs have the same level from today on.
func (f Future) Staying(logs units.Bytes) Future {
	f.way, f.logsAt = slices.Repeat([]units.Bytes{logs}, len(f.way)), nil
	return f
}

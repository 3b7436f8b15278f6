package answer

import (
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Stage is the fullest disk at one moment of a load or a cut that ends. Its time counts from today.
type Stage struct {
	ID   string       `json:"id"` // "today", "start", "cut", "peak", "restore", "second_peak" or "after"
	At   units.Millis `json:"t_ms"`
	Date string       `json:"date,omitempty"` // as YYYY-MM-DD, if the input has a date
	Used units.Bytes  `json:"used_bytes"`     // with disk.growth; 0 if unknown
	Size units.Bytes  `json:"size_bytes"`     // 0 if unknown
	// Likely is 0 unless the Used of a peak is an upper bound. It is then the level in a closer simulation.
	Likely units.Bytes `json:"likely_bytes,omitempty"`
	// NeverFits reports a restore that is no plan, because the old retention does not fit on any day.
	NeverFits bool `json:"never_fits,omitempty"`
}

//text:no
var stageIDs = [...]string{
	usage.StageToday: "today", usage.StageStart: "start", usage.StageCut: "cut", usage.StagePeak: "peak", usage.StageRestore: "restore",
	usage.StageSecondPeak: "second_peak", usage.StageAfter: "after",
}

// stagesOf returns nil for no event.
func stagesOf(e *brief.Event) (all []Stage) {
	if e == nil {
		return nil
	}
	for _, s := range e.Stages {
		all = append(all, Stage{stageIDs[s.Kind], s.At, s.Date, s.Used, s.Size, s.Likely, s.NeverFits})
	}
	return all
}

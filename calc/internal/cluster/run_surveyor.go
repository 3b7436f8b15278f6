package cluster

import (
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// surveyor simulates the logs of one goroutine, until the run is canceled.
type surveyor struct {
	alive    func() bool
	canceled bool          // a timeline was cut short, so no later result may be remembered
	spent    *sim.Timeline // the last one, whose memory the next reuses
}

// survey is [sim.Survey] with [usage.Outlined]. The timeline is valid until the next call.
func (s *surveyor) survey(p sim.Plan) *sim.Timeline { return s.surveyUntil(p, 0, nil) }

// surveyUntil is the same for [sim.SurveyUntil].
func (s *surveyor) surveyUntil(p sim.Plan, width units.Millis, enough func(units.Millis, *sim.Usage) bool) *sim.Timeline {
	t, complete := sim.SurveyWhile(usage.Outlined(p), s.spent, width, enough, s.alive)
	s.spent, s.canceled = t, s.canceled || !complete
	return t
}

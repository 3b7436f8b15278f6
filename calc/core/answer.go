package core

import (
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Answer holds all results of one simulation.
type Answer struct {
	Scenario    Scenario
	Timeline    *sim.Timeline
	Bound       Bound
	Compacted   Bound // worst case of a compacted log
	Short       ShortFormula
	NotFollowed []NotFollowed
	Disk        *DiskUse // nil: no disk was given

	// AllPartitions is the sum of the peaks of all partitions, with one replica each. With skew, this is less than the
	// hottest partition's peak times the number of partitions.
	AllPartitions sim.Peak
}

// Run simulates a scenario to its horizon.
func Run(s Scenario) Answer { return RunWith(s, nil) }

// RunWith is [Run] with a progress callback. progress receives the simulated time at least a thousand times, and cancels the
// run by returning false. The figures of a canceled run mean nothing.
func RunWith(s Scenario, progress func(at units.Millis) bool) Answer {
	wanted := true // stays false once progress has canceled the run
	report := func(at units.Millis) bool {
		wanted = wanted && (progress == nil || progress(at))
		return wanted
	}
	logs := s.rememberedLogs(report)
	m := s.measure(logs, func() bool { return report(s.horizon) })
	if !wanted && s.disk > 0 { // the answer has the same shape as a finished one
		m.disk = &DiskUse{Size: s.disk, Full: sim.Moment{At: units.Never}}
	}
	return answerOf(s, logs.hottest, m)
}

// answerOf completes a simulation with the results that are calculated without one, such as the worst case.
func answerOf(s Scenario, t *sim.Timeline, m measurement) Answer {
	s.Placed = m.report
	return Answer{
		Scenario: s, Timeline: t, Bound: BoundOf(s).unlessExceeded(&s, t), Compacted: CompactedOf(s).unlessExceeded(&s, t),
		Short: ShortFormulaOf(s, t), NotFollowed: s.NotFollowed(), Disk: m.disk, AllPartitions: m.allPartitions,
	}
}

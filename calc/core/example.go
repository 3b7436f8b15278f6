package core

import "slices"

// lowerExamples replace the default throughput if nobody specified one, and the default has too many events to simulate.
var lowerExamples = [...]string{"32KiB/s", "1KiB/s", "32B/s", "1B/s", "0"} //text:no

// exampleEvents is the number of events up to which a lowered example is simulated in a fraction of a second.
const exampleEvents = 300_000

// withLowerExample returns the scenario at a lower example throughput, if that solves all problems. Valid settings must not
// be refused for a throughput that nobody specified.
func withLowerExample(in Input, problems []problem) (s Scenario, ok bool) {
	if in.HasThroughput() || slices.ContainsFunc(problems, func(p problem) bool { return !p.err.HorizonTooLong }) {
		return s, false // the user's throughput must not be replaced, and a lower one helps only against too many events
	}
	for _, in.example = range lowerExamples {
		r := newResolver(in, every)
		r.trial = true
		lower := r.scenario()
		if len(r.problems) > 0 {
			continue
		}
		// A still lower example is preferred only if it more than halves the events.
		if !ok || lower.events < s.events/2 {
			s, ok = lower, true
		}
		if s.events <= exampleEvents {
			break
		}
	}
	return s, ok
}

// writesNothingReal reports whether the throughput is an example, or zero as for a cluster's topic whose throughput is unknown.
func (in Input) writesNothingReal() bool {
	for _, key := range [...]string{"produce", "topic.produce"} {
		if text, given := in.Given(key); given {
			rate, err := parseRate(text)
			return err == nil && rate.Zero()
		}
	}
	return !in.HasThroughput()
}

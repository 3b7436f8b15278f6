package core

// KafkaRejects reports whether no topic can have the configs of an input together, such as a local retention above the total one.
// Unlike [NewScenario], it ignores the limits of a simulation.
func KafkaRejects(in Input) bool {
	r := newResolver(in, every)
	r.validateLog(new(r.log()))
	return len(r.problems) > 0
}

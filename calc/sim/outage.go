package sim

// Outage is a period in which remote storage is unavailable. To is [Never] if it does not end.
type Outage struct{ From, To Millis }

// OutageEffect is the effect of a remote storage outage on the local disk. Segments that are not
// uploaded cannot be deleted.
type OutageEffect struct {
	Outage
	Healthy Bytes  // peak of Allocated before the outage
	Peak    Moment // peak from the start of the outage until Back
	Back    Millis // when usage is back to Healthy after the outage; [Never] if not within the plan
}

// OutageEffect simulates an outage of the plan again and returns its effect.
func (t *Timeline) OutageEffect(o Outage) OutageEffect {
	return t.OutageEffectWith(o, func(Millis) bool { return true })
}

// OutageEffectWith is [Timeline.OutageEffect] with a callback, which receives the simulated time
// now and then. If it returns false, the result is incomplete.
func (t *Timeline) OutageEffectWith(o Outage, wanted func(at Millis) bool) OutageEffect {
	e := OutageEffect{Outage: o, Back: Never}
	// The healthy peak is that of the buckets that end before the outage, and of the outage's first instant. The bucket in
	// which the outage begins is left out, because its peak may already include the backlog.
	for _, b := range t.envelope {
		if b.To > o.From {
			break
		}
		e.Healthy = max(e.Healthy, b.Allocated.High)
	}
	sim := t.At(o.From)
	e.Healthy = max(e.Healthy, sim.Usage().Allocated)
	e.Peak = Moment{o.From, sim.Usage().Allocated}
	// Step until usage is back at that peak after the outage, the plan ends, or the caller cancels.
	for n := 1; ; n++ {
		next, ok := sim.Next()
		if !ok || (n%pauseSteps == 0 && !wanted(next)) { // the caller is asked only every pauseSteps steps
			return e
		}
		limit := Never
		if next < o.To {
			limit = o.To // one step can make many appends, and must not carry them past the end of the outage
		}
		sim.StepBefore(limit, false)
		now, used := sim.Now(), sim.Usage().Allocated
		e.Peak.reach(now, used)
		// Usage is usually below Healthy early in the outage too, which must not count as the recovery.
		if now >= o.To && used <= e.Healthy {
			e.Back = now
			return e
		}
	}
}

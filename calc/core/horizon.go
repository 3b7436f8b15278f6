package core

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// minHorizon is the shortest horizon that is chosen automatically.
const minHorizon = 30 * units.Day

// HorizonGiven reports whether the input sets the horizon. If it does not, the horizon reaches the steady state where
// the limits of the simulation allow.
func (s Scenario) HorizonGiven() bool { return s.input.IsSet(conf.Horizon) }

// SteadyHorizon estimates the simulated time that is needed to see the log at its largest, including a full cycle of
// retention. ok is false if the log never stops growing, or not within 100 years.
func (s Scenario) SteadyHorizon() (needed units.Millis, ok bool) {
	return s.steadyAfter, s.steadyAfter != units.Never
}

// EmptiedAfter returns a time by which retention has deleted all local records of a log that starts with some, and receives no more. It
// is [units.Never] for any other log.
func (s Scenario) EmptiedAfter() units.Millis {
	retention, _ := s.log.LocalRetention()
	hasRecords := s.work.backlog.calls > 0 || s.work.history.bytes > 0 || s.site().Stored != nil && s.largestStored().Bytes > 0
	if !hasRecords || !s.isIdle() || !s.log.Delete || retention < 0 {
		return units.Never
	}
	wait := intmath.Add(s.broker.InitialTaskDelay, intmath.Add(s.broker.RetentionCheckInterval, s.log.FileDeleteDelayMs))
	return intmath.Add(intmath.Add(s.work.backlog.end, wait), intmath.Add(retention, s.MostAhead()))
}

// isIdle reports whether nothing is written or changed after the data at the start.
func (s *Scenario) isIdle() bool {
	return s.work.finalByteRate().Zero() && s.lastChange() <= s.work.backlog.end
}

// scenario resolves the settings. Without a given horizon, it uses the first of the automatic horizons that stays within
// the limits of the simulation.
func (r *resolver) scenario() Scenario {
	horizon := units.Millis(r.number(conf.Horizon))
	untried := *r // a copy without the problems that this horizon causes
	s := r.scenarioUntil(horizon)
	if len(r.problems) > 0 {
		// If the default of 30 days has too many events, a shorter horizon may still do.
		if shorter, trial, ok := untried.shortened(r.problems); ok {
			*r = *trial
			return shorter
		}
		return s
	}
	settles := s.settlingTime(s.retentionCycle)
	// Unless the user chose the horizon, try longer ones that would show more. Each is tried on a copy of the resolver, so that the
	// problems of a rejected horizon are not reported.
	if !s.HorizonGiven() {
		for _, horizon := range s.automaticHorizons(settles) {
			trial := *r
			if longer := trial.scenarioUntil(horizon); len(trial.problems) == 0 {
				s = longer
				break
			}
		}
	}
	s.steadyAfter = settles
	if s.work.grows() {
		s.steadyAfter = units.Never // settlingTime ignores the growth of the throughput
	}
	return s
}

// shortened resolves the settings for a shorter horizon, if the only problem is that the default one has too many events. The
// shorter one must be at least twice the time to the steady state, or the peak could be understated. A horizon that the user set is
// never replaced.
func (r *resolver) shortened(problems []problem) (Scenario, *resolver, bool) {
	if r.in.IsSet(conf.Horizon) || len(problems) != 1 || !problems[0].err.HorizonTooLong {
		return Scenario{}, nil, false
	}
	for _, horizon := range [...]units.Millis{7 * units.Day, units.Day, 6 * units.Hour, units.Hour, 10 * units.Minute} {
		trial := *r
		s := trial.scenarioUntil(horizon)
		if len(trial.problems) > 0 {
			continue // still too many events
		}
		s.steadyAfter = s.settlingTime(s.retentionCycle)
		if s.work.grows() || s.log.Compact || s.steadyAfter > horizon/2 {
			// A growing throughput has no steady state, and a still shorter horizon is even further from covering a late one.
			// Excluding compacted logs is only a cautious limit. In each case, the user gets the error about too many events.
			break
		}
		// Try the next shorter horizon only if this one is slow to simulate, and far longer than the steady state needs. The next
		// is at least a seventh as long, so it still covers twice a steady state that takes at most a sixteenth of this one.
		quick := s.events <= MaxEvents/20
		mostlyNeeded := s.steadyAfter > horizon/16
		shortest := horizon == 10*units.Minute
		if quick || mostlyNeeded || shortest {
			return s, &trial, true
		}
	}
	return Scenario{}, nil, false
}

// automaticHorizons returns the horizons above the minimum that are worth simulating, the best first. The caller takes the
// first that has few enough events. settles is when the log reaches its steady state, or Never.
func (s *Scenario) automaticHorizons(settles units.Millis) []units.Millis {
	var horizons []units.Millis
	tryUpTo := func(needed, longest units.Millis) {
		// The default horizon covers a shorter time, and a century is the maximum horizon, which also excludes Never.
		if needed > minHorizon && needed <= units.Millis(century) {
			// A tenth more shows the last cycle, and covers the error of the estimate.
			days := units.Millis(intmath.MulDivUp(int64(needed), 11, int64(10*units.Day)))
			horizons = append(horizons, min(days*units.Day, longest))
		}
	}
	try := func(needed units.Millis) { tryUpTo(needed, units.Millis(century)) }
	// A log that never stops growing is followed until its disk is full, but for at most usage.LongestFill (10 years). A scheduled
	// change after that time lifts the limit, so that the change is simulated.
	longestFill := units.Millis(century)
	if settles == units.Never && s.lastChange() < usage.LongestFill {
		longestFill = usage.LongestFill
	}
	// A tiered log settles on the local disk long before it does in remote storage, if it ever does there.
	local := s.settlingTime(s.localRetentionCycle)
	if local >= settles {
		local = 0 // the local log settles no sooner, as without tiered storage, so it adds no horizon
	}
	stillGrows := settles == units.Never || s.work.grows()
	if shared := s.site().Horizon; shared > 0 && stillGrows {
		return []units.Millis{shared}
	}
	// Others are the topics that share the disks, with the horizon for which they were simulated. A log that settles shows its peak
	// within its own horizon. A horizon that is below the default one, or ends before the local steady state, would show too little.
	if others := s.site().Others; others != nil && others.Horizon > max(minHorizon, local) && stillGrows {
		horizons = append(horizons, others.Horizon) // a log that still grows must be followed as long as its neighbours
	}
	// The longest comes first: the steady state, the local steady state, and the last scheduled change. The time at which
	// the disk is full goes before or after the local steady state, according to its length.
	if stored := s.storedSettlesBy(); stored > settles || settles == units.Never && stored > local { // today's data takes longer than the new records
		try(stored)
	}
	try(s.EmptiedAfter())
	try(settles)
	full := s.timeToFillDisk()
	if full < settles && full >= local { // a disk that would fill only after the steady state never fills
		tryUpTo(max(full, s.lastChange()), longestFill)
	}
	try(local)
	if full < local { // the fallback if the local steady state has too many events
		tryUpTo(max(full, s.lastChange()), longestFill)
	}
	try(s.lastChange())
	return horizons
}

// grows reports whether the throughput rises without end.
func (w *workload) grows() bool {
	return w.growth > 0 && w.stop == units.Never && !w.load.Rest(w.rate).Zero()
}

// lastChange is the time from which on neither the configuration nor the pattern of the traffic changes.
func (s *Scenario) lastChange() units.Millis {
	w := s.work
	last := max(w.start, w.backlog.end, w.load.To) // when the producers begin, or a load ends
	if w.stop != units.Never {
		last = max(last, w.stop)
	}
	if n := len(w.series); n > 0 {
		last = max(last, w.series[n-1].at)
	}
	if !w.burst.Zero() {
		last = max(last, w.first+w.lasts) // the end of the first burst
	}
	for _, step := range s.steps {
		last = max(last, step.At)
		switch do := step.Do.(type) {
		case sim.Restart:
			last = max(last, intmath.Add(step.At, do.Down))
		case sim.RemoteStore:
			if do.Down != units.Never { // an outage without an end changes nothing after its start
				last = max(last, intmath.Add(step.At, do.Down))
			}
		}
	}
	return last
}

// settlingTime estimates when the log has been through a full cycle of retention with its final configuration and its final
// throughput, without growth. cycle returns the length of that cycle. The result is Never if nothing limits the log, if
// deletion is stalled permanently, or if the time exceeds the maximum horizon.
func (s *Scenario) settlingTime(cycle func(*sim.LogConfig, units.Rate) units.Millis) units.Millis {
	w := s.work
	last := s.lastChange()
	rate := w.finalByteRate()
	config := s.log
	from := max(w.start, w.backlog.end) // when the last cycle begins in which the log still grows
	stalled := map[string]bool{}        // what currently keeps segments from being deleted
	for _, step := range s.steps {
		switch do := step.Do.(type) {
		case sim.Configure:
			// The log grows again if the change retains records for longer: in total, on the broker, or by their timestamps.
			longer := cycle(&do.Log, rate) > cycle(&config, rate) || s.localRetentionCycle(&do.Log, rate) > s.localRetentionCycle(&config, rate)
			if longer || loosens(&config, &do.Log) || config.LogAppendTime && !do.Log.LogAppendTime && s.MostAhead() > 0 {
				from = max(from, step.At)
			}
			config = do.Log
		case sim.Append:
			if do.Timestamp.Shift > 0 { // a record from the future keeps all later segments until it expires
				from = max(from, step.At)
			}
		case sim.HighWatermark:
			// Kafka deletes nothing above a held high watermark, and uploads nothing above a held last stable offset. followOffset
			// releases either, so the last step of each kind decides.
			stalled["high watermark"] = do.Offset != followOffset //text:no
		case sim.LastStable:
			stalled["last stable offset"] = do.Offset != followOffset //text:no
		case sim.RemoteStore:
			stalled["remote storage"] = do.Down == units.Never //text:no
		case sim.DeleteTopic:
			return step.At // nothing is left to settle
		}
	}
	if rate.Zero() {
		return last // without traffic, the log does not grow after the last change, even if deletion is stalled
	}
	for _, isStalled := range stalled {
		if isStalled {
			return units.Never
		}
	}
	// Recurring bursts raise the average rate from the first burst on, and so does each rise of a series: the log grows again. A
	// single burst leaves the final rate as it is, and last covers its end.
	if !w.burst.Zero() && w.every != units.Never {
		from = max(from, w.first)
	}
	from = max(from, w.cycle.from, w.load.To)
	for i := 1; i < len(w.series) && !w.cycle.repeats(); i++ { // the period below covers the rises within a cycle
		if w.series[i].rate.Above(w.series[i-1].rate) {
			from = max(from, w.series[i].at)
		}
	}
	// One more period of the traffic pattern makes sure that its peak falls on a full log.
	needed := max(last, intmath.Add(intmath.Add(from, cycle(&config, rate)), w.period()))
	if needed > units.Millis(century) {
		return units.Never // beyond the maximum horizon
	}
	return needed
}

// loosens reports whether a change lifts any limit of a log. The log can then grow although its cycle is no longer, because a cycle
// also has waiting times in which it stays small.
func loosens(old, c *sim.LogConfig) bool {
	above := func(now, before int64) bool { return before >= 0 && (now < 0 || now > before) } // negative means unlimited
	return old.Compact && !c.Compact || c.MinCompactionLagMs > old.MinCompactionLagMs || c.MinCleanableRatio > old.MinCleanableRatio ||
		above(int64(c.RetentionMs), int64(old.RetentionMs)) || above(int64(c.RetentionBytes), int64(old.RetentionBytes))
}

// rollTime estimates how long a segment stays active.
func (s *Scenario) rollTime(c *sim.LogConfig, rate units.Rate) units.Millis {
	full := timeToWrite(c.SegmentBytes, rate)
	// Kafka measures segment.ms between the timestamps of records, so a fixed timestamp never reaches it. Only a retention time,
	// which deletes the active segment too, then ends a segment early.
	if s.work.stamp.Kind == sim.FixedTimestamp && !c.LogAppendTime && (!c.Delete || c.RetentionMs < 0) {
		return full
	}
	return min(c.MaxSegmentMs(), full)
}

// retentionCycle estimates the time from the first record until two segments have been deleted, locally and in remote
// storage. It is Never if no segment is ever deleted.
func (s *Scenario) retentionCycle(c *sim.LogConfig, rate units.Rate) units.Millis {
	if c.Compact {
		return s.compactionCycle(c, rate)
	}
	if !c.Delete && !c.TieredCopy() {
		return units.Never // an empty cleanup.policy deletes nothing, except the uploaded segments of a tiered log
	}
	segment := s.rollTime(c, rate)
	retained := units.Never
	if c.RetentionMs >= 0 {
		retained = intmath.Add(c.RetentionMs, s.MostAhead()) // future timestamps expire that much later
	}
	if c.RetentionBytes >= 0 {
		retained = min(retained, timeToWrite(c.RetentionBytes, rate))
	}
	wait := intmath.Add(intmath.Add(s.broker.InitialTaskDelay, s.broker.RetentionCheckInterval), c.FileDeleteDelayMs)
	return intmath.Add(intmath.Add(retained, intmath.Add(segment, segment)), wait)
}

// localRetentionCycle is like retentionCycle, but ignores remote storage.
func (s *Scenario) localRetentionCycle(c *sim.LogConfig, rate units.Rate) units.Millis {
	local := *c
	local.RetentionMs, local.RetentionBytes = c.LocalRetention()
	return s.retentionCycle(&local, rate)
}

// timeToFillDisk estimates when the disk is full if nothing is deleted. It is Never without a disk.
func (s *Scenario) timeToFillDisk() units.Millis {
	if s.disk == 0 {
		return units.Never
	}
	// With skew, the average partition is the slowest that the fullest disk can fill at.
	rate := s.work.finalByteRate().Scaled(s.hottest.den, s.hottest.num)
	return intmath.Add(max(s.work.start, s.work.backlog.end), timeToWrite(s.disk/units.Bytes(s.evenReplicas()), rate))
}

// timeToWrite is the time in which a byte rate writes size bytes, or Never.
func timeToWrite(size units.Bytes, rate units.Rate) units.Millis {
	if rate.Zero() {
		return units.Never
	}
	return units.Millis(intmath.MulDivUp(int64(size), int64(rate.Per()), rate.Amount()))
}

// finalByteRate is the average throughput in bytes after the last change, without growth.
func (w *workload) finalByteRate() units.Rate {
	if w.stop != units.Never {
		return units.Rate{} // produce.stop ends all traffic
	}
	rate := w.mean()
	if w.cycle.repeats() {
		rate = w.cycle.average
	} else if n := len(w.series); n > 0 {
		rate = w.series[n-1].rate
	}
	rate = w.load.Rest(rate.Plus(w.burstAverage()))
	if rate.Records() { // the bytes per record depend on how full the batches are at this rate
		b := w.batching.at(rate)
		rate = rate.Scaled(int64(b.bytes), b.records)
		rate = rate.Counting(false)
	}
	return rate
}

// period is the longest cycle of the traffic's pattern; 0 for constant traffic.
func (w *workload) period() units.Millis {
	var period units.Millis
	switch {
	case w.cycle.repeats():
		period = w.cycle.length()
	case uneven(w.weekly):
		period = 7 * units.Day
	case uneven(w.daily):
		period = units.Day
	}
	if !w.burst.Zero() && w.every != units.Never {
		period = max(period, w.every)
	}
	return period
}

package estimate

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// This file finds a surge in a listing. The dates of the newest segment alone can be those of a copy, and the second size alone that of
// one batch or of a slow script. So a forecast needs both, and one of them only puts an all-clear in doubt.
//
// Each broker's listing is judged by itself, and a partition gets the highest result. So a further listing hides no surge.

// surge is what the listings show of a partition's present throughput. The zero value is nothing unusual.
type surge struct {
	rate  PerDay       // that both the dates and the second size show
	lasts units.Millis // for how long the alarm at least assumes that rate
	// likely and bound are set even if only one of the two shows a surge. bound is the most that it may be.
	likely, bound PerDay
	recent        PerDay // as of [recentPace], if that is a surge
}

func (s surge) orHigher(other surge) surge {
	return surge{
		max(s.rate, other.rate), max(s.lasts, other.lasts), max(s.likely, other.likely), max(s.bound, other.bound), max(s.recent, other.recent),
	}
}

// newestWrites is what the listing of one replica, or of several, shows of the present.
type newestWrites struct {
	usual  PerDay      // the mean, or the throughput a day earlier if that is higher
	pace   PerDay      // by the dates; 0 if those may be of a copy
	recent PerDay      // as of [recentPace]
	growth units.Bytes // as of [laterGrowth]
	// These are parts of pace. No earlier burst was about as fast as novel, and a young replica shows alone as its own throughput.
	// unchecked is that of the replicas whose second size fell.
	novel, alone, unchecked PerDay
}

func (w newestWrites) plus(other newestWrites) newestWrites {
	growth := max(w.growth, other.growth)
	if min(w.growth, other.growth) >= 0 {
		growth = intmath.Add(w.growth, other.growth)
	}
	return newestWrites{
		usual: intmath.Add(w.usual, other.usual), pace: intmath.Add(w.pace, other.pace), recent: intmath.Add(w.recent, other.recent), growth: growth,
		novel: intmath.Add(w.novel, other.novel), alone: intmath.Add(w.alone, other.alone), unchecked: intmath.Add(w.unchecked, other.unchecked),
	}
}

func (w newestWrites) isSurge(rate PerDay) bool { return traffic.IsSurge(int64(rate), int64(w.usual)) }

// findSurges sets the surge of each partition. script returns the longest time between the two sizes on a broker.
func findSurges(all []measurement, c *config, script func(broker int32) units.Millis) {
	type replica struct {
		*measurement
		newestWrites
	}
	byBroker := map[int32][]replica{}
	for i := range all {
		m := &all[i]
		for k := 0; k < len(m.partition.Logs) && m.listed != nil && m.Throughput.Known(); k++ {
			if log := &m.partition.Logs[k]; m.showsPresent(log) {
				byBroker[log.Broker] = append(byBroker[log.Broker], replica{m, m.newestWrites(log, c)})
			}
		}
	}
	for broker, replicas := range byBroker {
		whole := newestWrites{growth: -1}
		for _, r := range replicas {
			whole = whole.plus(r.newestWrites)
		}
		for _, r := range replicas {
			s := whole.surgeOf(r.newestWrites, script(broker))
			r.surge = r.surge.orHigher(s)
		}
	}
}

// surgeOf judges the replicas of a topic on one broker, and returns the result for one of them. Batches make a single one too uneven.
func (w newestWrites) surgeOf(own newestWrites, script units.Millis) (s surge) {
	if w.isSurge(w.recent) {
		s.recent = own.recent
	}
	goesOn := w.isSurge(w.pace) && !hasStopped(w.growth, w.pace)
	isNovel, showsAlone := w.novel > w.pace/2, w.alone > w.pace/2
	isConfirmed := goesOn && (showsAlone || w.isSurge(perDay(w.growth, longestScript)))
	mayGoOn := goesOn && isNovel && w.growth >= 0 || w.isSurge(w.pace) && w.unchecked > w.pace/2
	if !isConfirmed && !mayGoOn && !w.isSurge(perDay(w.growth, script)) {
		return s
	}
	s.likely, s.bound = own.pace, max(perDay(own.growth, shortestScript), own.unchecked)
	if own.growth >= 0 { // the dates understate a surge that began in the active segment, and overstate one that has slowed
		s.likely = min(max(own.pace, perDay(own.growth, script/2)), s.bound)
	}
	switch {
	case !isConfirmed:
	case showsAlone: // the young replica's output has this alarm by itself, so it gets no weaker and no later
		s.rate, s.lasts = s.likely, DefaultHorizon
	case isNovel:
		s.rate, s.lasts = s.likely, traffic.NovelSurge
	default:
		s.rate = s.likely
	}
	return s
}

// showsPresent reports whether the newest writes to a replica are recent records. One that catches up receives older ones.
func (m *measurement) showsPresent(log *snapshot.Log) bool {
	p := m.partition
	if len(log.Segments) == 0 || log.Future || !isDated(log) || isOutOfSync(p, log) && isShort(p, log) {
		return false
	}
	// The in-sync replicas can be those of a later output.
	return !slices.ContainsFunc(p.Logs, func(other snapshot.Log) bool { return lacksRecords(log, &other, log.ListedAt-shortPeriod) })
}

// newestWrites returns those of a replica.
func (m *measurement) newestWrites(log *snapshot.Log, c *config) newestWrites {
	w := newestWrites{usual: m.Throughput.Mean, growth: laterGrowth(log)}
	if yesterday := log.ListedAt - units.Day; m.curve != nil { // a daily peak or a nightly job is no surge
		w.usual = max(w.usual, perDay(m.curve.totalAt(yesterday)-m.curve.totalAt(yesterday-units.Minute), units.Minute))
	}
	if isOutOfSync(m.partition, log) { // it may be fetching what it has missed
		return w
	}
	points := writtenOverTime(log, max(m.CopyOf(log).Segments, firstDirty(log, c), loadedAtOnce(log)), firstWrite(log, c))
	if w.pace, w.recent = newestPace(points), recentPace(points); hasShrunk(log) {
		w.unchecked = w.pace
	}
	if !points.hadBurst(max(w.pace, perDay(w.growth, longestScript)) / 2) {
		w.novel = w.pace
	}
	if w.isSurge(w.pace) && m.youngReplicaShows(w, log) {
		w.alone = w.pace
	}
	return w
}

// youngReplicaShows reports whether a replica with far less history than the measured one shows a surge, which the dates of log
// confirm. That replica confirms itself only if it was listed later than the measured one, and its second size shows the surge too.
func (m *measurement) youngReplicaShows(w newestWrites, log *snapshot.Log) bool {
	isYoung := func(l *snapshot.Log) bool { return len(l.Segments) > 0 && dateSpan(l) < dateSpan(m.listed)/2 }
	if isYoung(log) {
		return log.ListedAt > m.listed.ListedAt && w.isSurge(perDay(w.growth, longestScript))
	}
	return slices.ContainsFunc(m.partition.Logs, func(other snapshot.Log) bool {
		return isYoung(&other) && w.isSurge(newestPace(writtenOverTime(&other, 0, other.Created)))
	})
}

// hadBurst reports whether a closed segment in a result of [writtenOverTime] was written at some speed, and a later one was not.
func (c curve) hadBurst(speed PerDay) bool {
	wasFast := false
	for i := 1; i < len(c)-2; i++ {
		isFast := c.speed(i-1, i) >= speed
		if wasFast && !isFast {
			return true
		}
		wasFast = isFast
	}
	return false
}

// listedSurge returns the surge of a whole topic, without a bound.
func listedSurge(all []measurement) (whole surge) {
	total := func(rateOf func(surge) PerDay) (sum PerDay) {
		if !slices.ContainsFunc(all, func(m measurement) bool { return rateOf(m.surge) > 0 }) {
			return 0
		}
		for i := range all {
			sum = intmath.Add(sum, max(rateOf(all[i].surge), all[i].Throughput.Mean))
		}
		return sum
	}
	whole.rate, whole.likely = total(func(s surge) PerDay { return s.rate }), total(func(s surge) PerDay { return s.likely })
	whole.recent = total(func(s surge) PerDay { return s.recent })
	for i := range all {
		whole.lasts = max(whole.lasts, all[i].surge.lasts)
	}
	return whole
}

// doubtSurge raises the bounds of a topic to the throughput that its second sizes may show. The forecast may take even a surge for a burst.
func (t *Topic) doubtSurge(all []measurement) {
	for i := range all {
		if m := &all[i]; m.surge.bound > m.Bound && m.Purged == 0 && t.Doubt != traffic.Purged {
			t.Doubt, m.Bound = traffic.Grew, m.surge.bound
		}
	}
}

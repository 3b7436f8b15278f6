package solver

import (
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file solves for the retention time or the throughput at a service that reserves storage by retention.bytes. Neither changes the
// reservation by itself, so each value is tried with the size limits that keep the retention time, and those are part of the answer.

// solvesThroughLimits reports whether the question is of that kind.
func (s *solver) solvesThroughLimits() bool {
	return (s.target == Retention || s.target == Throughput) && s.service.Limits.Scope == provider.ReservedStorage
}

// searchThroughLimits returns the highest value whose size limits can be reserved, or else the lowest.
func (s *solver) searchThroughLimits() (*attempt, error) {
	guess, least, most := s.trafficRange()
	round := s.roundTraffic
	if s.target == Retention {
		q := s.newRetentionSearch()
		guess = int64(units.Day)
		least = int64(q.least)
		most = int64(q.most)
		round = func(x int64) int64 { return int64(s.shownRetention(&attempt{retention: q.snap(units.Millis(x))})) }
	}
	x, bounded := infer.Highest(guess, most, wholeReservation, func(x int64) (units.Bytes, bool) {
		a, err := s.withNeededLimits(max(x, least))
		if err != nil {
			return 0, false
		}
		return s.reservedShare(a), true
	})
	// The search is exact to 0.2 %, so the next value that the headline can show may fit too.
	a, err := s.tryThroughLimits(max(round(min(x+x/500, most)), least))
	if err != nil || !a.fits {
		a, err = s.tryThroughLimits(max(round(x), least))
	}
	if err != nil || !a.fits || s.target != Throughput {
		return a, err
	}
	a.cutShort = !bounded
	return s.belowThrottling(a, least)
}

// belowThrottling lowers the throughput of an attempt until the service accepts its writes.
func (s *solver) belowThrottling(a *attempt, least int64) (*attempt, error) {
	if !s.order(a).throttled {
		return a, nil
	}
	for low, high := least, a.traffic; high-low > max(low/1000, 1); {
		middle := low + (high-low)/2
		lower, err := s.tryThroughLimits(s.roundTraffic(middle))
		switch {
		case err != nil:
			return nil, err
		case s.order(lower).throttled:
			high = middle
		default:
			a = lower
			low = middle
			lower.byThrottling = true
		}
	}
	return a, nil
}

// tryThroughLimits simulates a value with its size limits.
func (s *solver) tryThroughLimits(x int64) (*attempt, error) {
	limited, err := s.withNeededLimits(x)
	if err != nil {
		return nil, err
	}
	w, err := s.simulate(limited.topics)
	if err != nil {
		return nil, err
	}
	a, err := s.try(limited.topics, w, s.place(w, s.brokers), false)
	if err != nil {
		return nil, err
	}
	a.retention = limited.retention
	a.traffic = limited.traffic
	a.neededLimits = limited.neededLimits
	// The brokers get whatever disk they need.
	a.fits = s.reservedShare(a) <= wholeReservation
	a.disk = s.smallestDisk(a, a.needs)
	return a, nil
}

// withNeededLimits returns an attempt that has only its value, its size limits and its topics.
func (s *solver) withNeededLimits(x int64) (*attempt, error) {
	a, timed := &attempt{}, *s
	if s.target == Retention {
		a.retention = units.Millis(x)
		timed.topics = s.withRetention(units.Millis(x))
	} else {
		a.traffic = x
		timed.topics = s.withTraffic(x)
	}
	timed.varied = nil
	followsValue := false
	for i := range timed.topics.Topics {
		t := &timed.topics.Topics[i]
		isSolved := slices.Contains(s.varied, i) || s.isScaled(t) && !s.isSpared(t)
		if timed.written(t) && limit.Expires(cluster.LogOf(timed.topics, t)) && (isSolved || s.isCutByDefault(timed.topics, t)) {
			timed.varied = append(timed.varied, i)
			followsValue = followsValue || isSolved
		}
	}
	if !followsValue {
		return nil, scenario.InputError("retention.ms", "without a retention time, the throughput does not change what %s reserves; set retention.ms, such as 3d",
			s.service.Offer.Name)
	}
	limits, horizon, err := timed.limitsThatKeepTime()
	if err != nil {
		return nil, err
	}
	req, _ := s.service.Request(s.topics) // the scenario has validated the options
	smallest, _ := boundsOf(req, "retention.bytes")
	for i, size := range limits {
		limits[i] = s.units.UpAsSetting(max(size, smallest))
	}
	a.neededLimits = limits
	a.topics = timed.withSizeLimits(func(i int) units.Bytes { return limits[i] })
	a.topics.Horizon = horizon
	return a, nil
}

// wholeReservation is the [solver.reservedShare] of topics that reserve all that they may.
const wholeReservation = 1 << 40

// reservedShare returns the higher of two shares: that of the permitted reservation, and that of the maximum retention.bytes.
func (s *solver) reservedShare(a *attempt) units.Bytes {
	req, _ := s.service.Request(a.topics) // the scenario has validated the options
	account, _ := provider.NewAccount(*req)
	_, most := boundsOf(req, "retention.bytes")
	share := func(part, whole units.Bytes) units.Bytes {
		return units.Bytes(intmath.MulDivUp(int64(part), wholeReservation, int64(max(whole, 1))))
	}
	return max(share(account.Reserved, account.Limit), share(slices.Max(slices.Collect(maps.Values(a.neededLimits))), most))
}

// answerThroughLimits is [solver.answer] with the size limits in the headline and among the solved settings.
func (s *solver) answerThroughLimits() (*Solution, error) {
	a, err := s.search()
	if err != nil {
		return nil, err
	}
	r, err := s.solution(a, s.comparePlacements(a))
	if err != nil || !r.Fits {
		return r, err
	}
	r.addNeeded(s.solvedSettings(a))
	var limits []core.Pair
	for _, i := range slices.Sorted(maps.Keys(a.neededLimits)) {
		limits = append(limits, core.Pair{Key: s.keyOf(&a.topics.Topics[i], "retention.bytes"), Value: s.units.SettingUp(a.neededLimits[i])})
	}
	r.addNeeds(nil, limits)
	return r, nil
}

// withNeededLimit returns the solved configs of a topic with its size limit, which is no optional guard here. It also updates r.RetentionBytes.
func withNeededLimit(r *Solution, config map[string]int64, size units.Bytes) map[string]int64 {
	if r.RetentionBytes == nil || size > *r.RetentionBytes {
		r.RetentionBytes = &size
	}
	all := map[string]int64{}
	maps.Copy(all, config)
	all["retention.bytes"] = int64(size)
	return all
}

// IsOptional reports whether a config of [TopicResult] is only suggested as a guard, and was not simulated.
func IsOptional(r *Result, key string) bool {
	return r.SolvedFor == Retention && r.StorageKey != "storage" && strings.HasSuffix(key, ".bytes")
}

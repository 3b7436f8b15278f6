package search

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// reserved finds the retention time or the throughput at a service that reserves storage by retention.bytes. Neither changes the
// reservation by itself, so each value is tried with the size limits that keep the retention time, and those are part of the answer.
type reserved struct {
	problem *problem.Problem
	prober  *prober
	scale   scale
}

// scale is an unknown with which the topics store more.
type scale interface {
	unknown
	// bounds returns the first value to try, and the range that is searched.
	bounds() (guess, least, most int64)
	// round rounds a value down to the digits that the headline shows.
	round(x int64) int64
	// at returns an attempt that has only a value and its topics.
	at(x int64) *Attempt
}

// scaleOf returns the retention time or the throughput, whichever the prober's problem leaves open.
func scaleOf(pr *prober) scale {
	if pr.problem.Target() == problem.Retention {
		return retention{pr.problem, pr}
	}
	return throughput{pr.problem, pr}
}

func (u reserved) value(a *Attempt) int64 { return u.scale.value(a) }

func (u reserved) find() (*Attempt, error) {
	guess, least, most := u.scale.bounds()
	x, bounded := infer.Highest(guess, most, wholeReservation, func(x int64) (units.Bytes, bool) {
		a, err := u.withNeededLimits(max(x, least))
		if err != nil {
			return 0, false
		}
		return u.reservedShare(a), true
	})
	// The search is exact to 0.2 %, so the next value that the headline can show may fit too.
	a, err := u.try(max(u.scale.round(min(x+x/500, most)), least))
	if err != nil || !a.Fits {
		a, err = u.try(max(u.scale.round(x), least))
	}
	if err != nil || !a.Fits || u.problem.Target() != problem.Throughput {
		return a, err
	}
	a.CutShort = !bounded
	return u.belowThrottling(a, least)
}

// belowThrottling lowers the throughput of an attempt until the service accepts its writes.
func (u reserved) belowThrottling(a *Attempt, least int64) (*Attempt, error) {
	if !a.Order().Throttles() {
		return a, nil
	}
	for low, high := least, a.Traffic; high-low > max(low/1000, 1); {
		middle := low + (high-low)/2
		lower, err := u.try(u.scale.round(middle))
		switch {
		case err != nil:
			return nil, err
		case lower.Order().Throttles():
			high = middle
		default:
			a = lower
			low = middle
			lower.ByThrottling = true
		}
	}
	return a, nil
}

// try simulates a value with its size limits.
func (u reserved) try(x int64) (*Attempt, error) {
	limited, err := u.withNeededLimits(x)
	if err != nil {
		return nil, err
	}
	w, err := u.prober.simulate(limited.Topics)
	if err != nil {
		return nil, err
	}
	a, err := u.prober.try(limited.Topics, w, u.prober.place(w, u.problem.Brokers()), false)
	if err != nil {
		return nil, err
	}
	a.Retention = limited.Retention
	a.Traffic = limited.Traffic
	a.NeededLimits = limited.NeededLimits
	// The brokers get whatever disk they need.
	a.Fits = u.reservedShare(a) <= wholeReservation
	a.Disk = a.SmallestDisk(a.Needs)
	return a, nil
}

// withNeededLimits returns an attempt that has only its value, its size limits and its topics.
func (u reserved) withNeededLimits(x int64) (*Attempt, error) {
	p, a := u.problem, u.scale.at(x)
	withValue := p.WithTopics(a.Topics)
	var timed []int // the topics that need a size limit
	followsValue := false
	for i := range a.Topics.Topics {
		t := &a.Topics.Topics[i]
		isSolved := slices.Contains(p.Varied(), i) || p.IsScaled(t) && !p.IsSpared(t)
		if withValue.Written(t) && limit.Expires(cluster.LogOf(a.Topics, t)) && (isSolved || p.IsCutByDefault(a.Topics, t)) {
			timed = append(timed, i)
			followsValue = followsValue || isSolved
		}
	}
	if !followsValue {
		return nil, ErrReservesTheSame
	}
	limits, horizon, err := u.prober.limitsThatKeepTime(a.Topics, timed)
	if err != nil {
		return nil, err
	}
	req, _ := p.Service().Request(p.Topics()) // the scenario has validated the options
	smallest, _ := BoundsOf(req, conf.RetentionBytes)
	for i, size := range limits {
		limits[i] = p.Units().UpAsSetting(max(size, smallest))
	}
	a.NeededLimits = limits
	a.Topics = withSizeLimits(a.Topics, timed, func(i int) units.Bytes { return limits[i] })
	a.Topics.Horizon = horizon
	return a, nil
}

// wholeReservation is the [reserved.reservedShare] of topics that reserve all that they may.
const wholeReservation = 1 << 40

// reservedShare returns the higher of two shares: that of the permitted reservation, and that of the maximum retention.bytes.
func (u reserved) reservedShare(a *Attempt) units.Bytes {
	req, _ := u.problem.Service().Request(a.Topics) // the scenario has validated the options
	account, _ := provider.NewAccount(*req)
	_, most := BoundsOf(req, conf.RetentionBytes)
	share := func(part, whole units.Bytes) units.Bytes {
		return units.Bytes(intmath.MulDivUp(int64(part), wholeReservation, int64(max(whole, 1))))
	}
	return max(share(account.Reserved, account.Limit), share(slices.Max(slices.Collect(maps.Values(a.NeededLimits))), most))
}

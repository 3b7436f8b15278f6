package search

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// sizeLimitForTime finds retention.bytes without a disk: the smallest limit that keeps the retention time of each varied topic. It then
// solves for the disk. The SizeLimit of its attempt is the largest of those limits.
type sizeLimitForTime struct {
	problem *problem.Problem
	prober  *prober
}

func (sizeLimitForTime) value(a *Attempt) int64 { return int64(a.SizeLimit) }

func (u sizeLimitForTime) find() (*Attempt, error) {
	p := u.problem
	limits, horizon, err := u.prober.limitsThatKeepTime(p.Topics(), p.Varied())
	if err != nil {
		return nil, err
	}
	for i := range limits { // a partition also has the writes between two retention checks, and may have more today
		if t := &p.Topics().Topics[i]; problem.SizeKey(p.Topics().TopicInput(t)) == "retention.bytes" {
			limits[i] = max(limits[i], p.Units().UpAsSetting(fit.SmallestLimit(p.Scenario(), p.Topics(), t)))
		}
	}
	topics := withSizeLimits(p.Topics(), p.Varied(), func(i int) units.Bytes { return limits[i] })
	topics.Horizon = horizon
	limited := p.WithTopics(topics)
	a, err := disk{limited, newProber(limited, u.prober.progress, u.prober.limits)}.find()
	if err != nil {
		return nil, err
	}
	a.Problem = p // the limits are the answer, and no part of the question
	a.SizeLimit = slices.Max(slices.Collect(maps.Values(limits)))
	return a, nil
}

// LimitsThatKeepTime returns the smallest size limits that keep the retention times of a problem's topics at some indexes, by index.
func LimitsThatKeepTime(p *problem.Problem, meter *progress.Meter, indexes []int) (map[int]units.Bytes, error) {
	limits, _, err := newProber(p, meter, Limits{}).limitsThatKeepTime(p.Topics(), indexes)
	return limits, err
}

// limitsThatKeepTime returns, for the topics at some indexes, the maximum bytes that one of their partitions receives within the retention
// time. horizon is the time that was simulated.
func (pr *prober) limitsThatKeepTime(topics *cluster.Description, indexes []int) (limits map[int]units.Bytes, horizon units.Millis, err error) {
	// The simulation must cover a whole retention time. Today's limits would end it sooner, and today's data would count as written.
	unlimited := withSizeLimits(topics, indexes, func(int) units.Bytes { return NoSizeLimit })
	w, err := pr.simulateSettled(unlimited)
	if err != nil {
		return nil, 0, err
	}
	limits = map[int]units.Bytes{}
	next := 0 // index in the workload, where a topic with a Count has that many entries
	for i, described := range unlimited.Topics {
		if slices.Contains(indexes, i) {
			for _, profile := range w.Topics[next].Profiles {
				partition := w.Profiles[profile].Scenario
				time, _ := partition.Log().LocalRetention()
				written := partition.MostBytes(time)
				// MostBytes includes one more batch, which must not round 100MB up to 101MB.
				written -= written / 10_000
				limits[i] = max(limits[i], pr.problem.Units().UpAsSetting(max(written, 1)))
			}
			if log := cluster.LogOf(unlimited, &described); log.TieredCopy() && 0 <= log.RetentionBytes && log.RetentionBytes < limits[i] {
				return nil, 0, &RemoteLimitTooLow{Topic: described.Name, Has: log.RetentionBytes, Needs: limits[i]}
			}
		}
		next += max(described.Count, 1)
	}
	return limits, unlimited.Horizon, nil
}

package search

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// sizeLimit finds the largest retention.bytes that all partitions of the varied topics can reach together. That is the guaranteed limit,
// and [LargestAtTraffic] may find a larger one.
type sizeLimit struct {
	problem *problem.Problem
	prober  *prober
}

// NoSizeLimit is the value of retention.bytes without a limit.
const NoSizeLimit units.Bytes = -1

const (
	// smallestSizeLimit is the least that counts as an answer.
	smallestSizeLimit = units.MiB
	// firstSizeLimit is simulated first. Under a tiny limit, the simulation cannot skip any retention check.
	firstSizeLimit = units.GiB
)

func (sizeLimit) value(a *Attempt) int64 {
	if a.SizeLimit == NoSizeLimit {
		return int64(a.Disk)
	}
	return int64(a.SizeLimit)
}

// find finds the limit by arithmetic, and then simulates it. It lowers the limit if the simulation needs more, as it
// can for segments that wait for their upload.
func (u sizeLimit) find() (*Attempt, error) {
	// Any limit that fits gives the placement and the logs that the arithmetic needs. If the first does not fit, or cannot be simulated,
	// the smallest is tried.
	first, err := u.try(firstSizeLimit, nil)
	if err != nil || !first.Fits {
		first, err = u.try(smallestSizeLimit, nil)
	}
	if err != nil || !first.Fits {
		return first, err // even the smallest limit does not fit
	}
	_, serviceMaximum := first.ServiceBounds(conf.RetentionBytes)
	size := min(u.byArithmetic(first), serviceMaximum)
	for margin := int64(1); size >= smallestSizeLimit; margin *= 2 {
		size = u.problem.Units().DownAsSetting(size)
		a, err := u.try(size, first.Placement)
		if err != nil || a.Fits {
			return a, err
		}
		if a.Lag != nil {
			return u.withinPace(first, size)
		}
		// Shrink it in proportion to the excess, and by a margin that starts at 0.2 % and doubles.
		size = units.Bytes(intmath.MulDiv(int64(size), int64(a.Limit()), int64(a.Needs)))
		size -= units.Bytes(intmath.MulDiv(int64(size), margin, 500))
	}
	// The disks or the service allow less than the smallest answer. Its attempt only serves to explain that.
	least, err := u.try(smallestSizeLimit, first.Placement)
	if err == nil {
		least.Fits = false
	}
	return least, err
}

// withinPace bisects between an attempt that fits and a limit with which autoscaling falls behind. No arithmetic has that pace.
func (u sizeLimit) withinPace(best *Attempt, over units.Bytes) (*Attempt, error) {
	for fits := best.SizeLimit; over-fits > fits/200; {
		size := u.problem.Units().DownAsSetting((fits + over) / 2)
		if size <= fits {
			break
		}
		switch a, err := u.try(size, best.Placement); {
		case err != nil:
			return nil, err
		case a.Fits:
			best, fits = a, size
		default:
			over = size
		}
	}
	return best, nil
}

// byArithmetic returns the largest limit for the disks or the reserved storage of an attempt, or 0.
func (u sizeLimit) byArithmetic(a *Attempt) units.Bytes {
	p := u.problem
	if !p.LimitsReservation() {
		return infer.LargestSizeLimit(a.Evaluate(), a.LimitedTopics(), p.Survive(), a.Limit()-a.Growth)
	}
	account, _ := provider.NewAccount(*a.Request())
	return infer.LargestWithin(account.Limit, func(size units.Bytes) (units.Bytes, bool) {
		with := *a
		with.Topics = withSizeLimit(p, size)
		account, ok := provider.NewAccount(*with.Request())
		return account.Reserved, ok
	})
}

// try simulates the topics with a size limit. p is nil on the first call.
func (u sizeLimit) try(size units.Bytes, p *usage.Placement) (*Attempt, error) {
	simulate := u.prober.simulateAny // the arithmetic also covers a partition that takes decades to reach the limit
	if p == nil {                    // the first call rejects topics that never stop growing
		simulate = u.prober.simulate
	}
	d := withSizeLimit(u.problem, size)
	w, err := simulate(d)
	if err != nil {
		return nil, err
	}
	if p == nil {
		p = u.prober.place(w, u.problem.Brokers())
	}
	a, err := u.prober.try(d, w, p, false)
	for _, i := range u.problem.Varied() { // it is below size if retention.bytes caps the local limit of every topic
		_, applied := cluster.LogOf(d, &d.Topics[i]).LocalRetention()
		a.SizeLimit = max(a.SizeLimit, applied)
	}
	if u.problem.LimitsReservation() { // the reserved storage decides, so the brokers get whatever disk they need
		a.Disk = a.SmallestDisk(a.Needs)
		a.Fits = true
	}
	return a, err
}

// withSizeLimit returns a copy of a problem's topics with a size limit for the varied ones.
func withSizeLimit(p *problem.Problem, size units.Bytes) *cluster.Description {
	return withSizeLimits(p.Topics(), p.Varied(), func(int) units.Bytes { return size })
}

// withSizeLimits returns a copy of the topics with a size limit for those at some indexes.
func withSizeLimits(topics *cluster.Description, indexes []int, sizeOf func(topic int) units.Bytes) *cluster.Description {
	d := *topics
	d.Topics = slices.Clone(d.Topics)
	for _, i := range indexes {
		t := &d.Topics[i]
		value := sizeOf(i)
		if log := cluster.LogOf(&d, t); log.TieredCopy() && log.RetentionBytes >= 0 && (value < 0 || value > log.RetentionBytes) {
			value = log.RetentionBytes // Kafka rejects a larger local limit
		}
		_ = t.Set(problem.SizeKey(d.TopicInput(t)), value.ShortText()) // it is a valid size
		t.Present = nil                                                // the answer is for the steady state
	}
	return &d
}

// LimitedTopics returns the topics that get the limit, by their index in the workload.
func (a *Attempt) LimitedTopics() map[int]infer.Limited {
	w := a.Workload
	topics := map[int]infer.Limited{}
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i, described := range a.Topics.Topics {
		count := max(described.Count, 1)
		if slices.Contains(a.Problem.Varied(), i) {
			// The busiest partition stands for the topic, because it receives most between two retention checks.
			hottest := slices.MaxFunc(w.Topics[next].Profiles, func(x, y int) int { return cmp.Compare(w.Profiles[x].Rate, w.Profiles[y].Rate) })
			topic := infer.LimitedOf(w.Profiles[hottest].Scenario)
			for k := range count {
				topics[next+k] = topic
			}
		}
		next += count
	}
	return topics
}

// AllowsSizeLimit reports whether the arithmetic finds a limit for an attempt with other segments. It saves simulating them, which is
// slow for the small segments of a busy topic.
func (a *Attempt) AllowsSizeLimit(segment units.Bytes) bool {
	topics := a.LimitedTopics()
	for i, t := range topics {
		t.Log.SegmentBytes = segment
		topics[i] = t
	}
	return infer.LargestSizeLimit(a.Evaluate(), topics, a.Problem.Survive(), a.Limit()) >= smallestSizeLimit
}

// FitsWithoutSizeLimit reports whether the disks of an attempt hold the varied topics once their size limits are removed.
func (a *Attempt) FitsWithoutSizeLimit() bool {
	p := a.Problem
	// Without a throughput, the size without a limit is unknown. A reservation does not depend on what the topics store.
	if p.UnknownRates().Any() || p.LimitsReservation() || p.LimitsByTime() {
		return false
	}
	pr, d := newProber(p, a.Progress, Limits{}), withSizeLimit(p, NoSizeLimit)
	w, err := pr.simulate(d)
	if err != nil || w.Growing() {
		return false
	}
	unlimited, err := pr.try(d, w, a.Placement, false)
	return err == nil && unlimited.Fits
}

// KeptWithin returns how long the size limit keeps the hottest partition of a topic of the workload, at its mean throughput.
// reached reports that a partition exceeds the limit at its peak, or has no known throughput.
func (a *Attempt) KeptWithin(topic int) (kept units.Millis, reached bool) {
	kept = units.Never
	for _, i := range a.Workload.Topics[topic].Profiles {
		p := &a.Workload.Profiles[i]
		reached = reached || p.Rate == 0 || p.AtPeak.Log > a.SizeLimit
		if p.Rate > 0 {
			kept = min(kept, KeptBy(a.SizeLimit, p))
		}
	}
	return kept, reached
}

// CutsKnownTraffic reports whether the size limit of an attempt deletes records of a topic with a throughput before its retention time does.
func (a *Attempt) CutsKnownTraffic() bool {
	for topic := range a.LimitedTopics() {
		for _, i := range slices.Compact(slices.Clone(a.Workload.Topics[topic].Profiles)) {
			p := &a.Workload.Profiles[i]
			log := p.Scenario.Log()
			time, size := log.LocalRetention()
			if time < 0 {
				time = units.Never
			}
			isCapped := log.TieredCopy() && size == log.RetentionBytes // a larger local limit would change nothing
			if p.Rate > 0 && size >= 0 && !isCapped && KeptBy(size, p) < time {
				return true
			}
		}
	}
	return false
}

// RaisedLimits returns the topics that have a lower limit today than in an attempt, by their index.
func (a *Attempt) RaisedLimits() (topics []int) {
	for _, i := range a.Problem.Varied() {
		_, solved := cluster.LogOf(a.Topics, &a.Topics.Topics[i]).LocalRetention()
		if today := a.Problem.TodaysLimit(i); 0 <= today && today < solved {
			topics = append(topics, i)
		}
	}
	return topics
}

// lowerLimitOfBoth solves for the size limit on disks whose levels are listed. Those may show how many replicas each disk has, or only how
// large they are today, so the limit must fit either way. For example, 4 partitions can fill 3 disks equally, and one disk still has two.
func lowerLimitOfBoth(p *problem.Problem, meter *progress.Meter, limits Limits) (*Attempt, error) {
	placed, err := solveWithCounts(p.WithoutListedLevels(), meter, limits)
	if err != nil || !placed.Fits {
		return placed, err
	}
	listed, err := solveWithCounts(p, meter, limits)
	if err != nil || !listed.Fits || listed.Value() < placed.Value() {
		return listed, err
	}
	return placed, nil
}

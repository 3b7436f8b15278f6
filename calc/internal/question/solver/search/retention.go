package search

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/units"
)

// The range of retention times that is searched.
const (
	ShortestRetention = units.Second
	LongestRetention  = 3650 * units.Day
)

// retention finds the longest retention time of the varied topics.
type retention struct {
	problem *problem.Problem
	prober  *prober
}

func (retention) value(a *Attempt) int64 {
	if a.Retention == units.Unlimited { // it is stored as -1
		return int64(LongestRetention)
	}
	return int64(a.Retention)
}

func (u retention) find() (*Attempt, error) {
	a, err := u.longest()
	if err != nil || a.Fits || a.Lag != nil || a.Needs > u.problem.UsageLimit(a.Disk) {
		return a, err
	}
	// Only the bound of the internal topics is in the way. It is our assumption, so it must not reject the user's disk.
	return solveOnce(u.problem.WithoutReserve(), u.prober.progress, u.prober.limits)
}

// longest finds the longest retention time to within 0.2 %, or one step of its unit.
func (u retention) longest() (*Attempt, error) {
	q := u.newBracket()
	// If every topic has a size limit, those limits alone may keep the topics within the disks. An unlimited time is no answer if the
	// service or a tiered topic's retention.ms has lowered q.most.
	if q.most == LongestRetention && u.limitedBySize() {
		if a, err := q.try(units.Unlimited); err != nil || a.Fits {
			return a, err
		}
	}
	// A varying throughput is simulated to the horizon. If that takes a second or more, the probes use a shorter simulation with nearly
	// the same peak.
	q.shortened = cluster.Varies(u.problem.Topics()) && cluster.EffortOf(u.topicsWith(q.snap(units.Day)), u.prober.progress.Alive).Costly
	a, err := q.narrow()
	if err != nil || !q.shortened {
		return a, err
	}
	q.shortened = false // the answer is simulated in full
	// The full simulation may peak a little higher. Step down until it fits, by 0.2 % at first and then by twice as much each time.
	for retention, step := a.Retention, a.Retention/500; ; retention, step = q.snap(retention-step-1), 2*step {
		if a, err = q.try(retention); err != nil {
			return a, err
		}
		a.Costly = slices.ContainsFunc(a.Workload.Profiles, isStepped) // callers then skip optional searches
		if a.Fits || retention == q.least {
			return a, nil
		}
	}
}

// isStepped reports whether the simulation of a partition visits every segment, and cannot fast-forward.
func isStepped(p cluster.Profile) bool {
	return new(p.Scenario.Log()).TieredCopy() || p.Scenario.Input().IsSet(conf.ProduceGrowth)
}

// fits reports whether the disks hold one retention time.
func (u retention) fits(time units.Millis) bool {
	a, err := u.newBracket().try(time)
	return err == nil && a.Fits
}

func (u retention) bounds() (guess, least, most int64) {
	q := u.newBracket()
	return int64(units.Day), int64(q.least), int64(q.most)
}

func (u retention) round(x int64) int64 {
	return int64(ShownRetention(u.problem, u.newBracket().snap(units.Millis(x))))
}

func (u retention) at(x int64) *Attempt {
	return &Attempt{Retention: units.Millis(x), Topics: u.topicsWith(units.Millis(x))}
}

// ShownRetention returns a solved retention time as the headline shows it: rounded down to its two largest units.
func ShownRetention(p *problem.Problem, time units.Millis) units.Millis {
	steps := [...]units.Millis{units.Day, units.Hour, units.Minute, units.Second}
	for i, unit := range steps[1:] {
		if time >= steps[i] && p.Service().Limits.RetentionStep == 0 { // a service's step must not be rounded away
			return time / unit * unit
		}
	}
	return time
}

// topicsWith returns a copy of the topics with a retention time for the varied ones.
func (u retention) topicsWith(retention units.Millis) *cluster.Description {
	d := *u.problem.Topics()
	d.Topics = slices.Clone(d.Topics)
	for _, i := range u.problem.Varied() {
		t := &d.Topics[i]
		in := d.TopicInput(t)
		key, value := problem.RetentionKey(in), retention
		total := in.Value(conf.RetentionMs)
		exceedsTotal := total >= 0 && (retention < 0 || retention > total) // a negative time is unlimited
		if key == "local.retention.ms" && exceedsTotal {
			// Kafka rejects a local retention above retention.ms. The user's retention.ms caps it, and a default one is raised.
			if in.IsSet(conf.RetentionMs) {
				value = total
			} else {
				_ = t.Set("retention.ms", retention.Text())
			}
		}
		_ = t.Set(key, value.Text())
	}
	return &d
}

// limitedBySize reports whether all varied topics have a size limit.
func (u retention) limitedBySize() bool {
	p := u.problem
	return !slices.ContainsFunc(p.Varied(), func(i int) bool {
		in := p.Topics().TopicInput(&p.Topics().Topics[i])
		// local.retention.bytes counts only for a tiered topic.
		return in.Value(conf.RetentionBytes) < 0 && (problem.RetentionKey(in) == "retention.ms" || in.Value(conf.LocalRetentionBytes) < 0)
	})
}

// onlyCompacted reports whether all varied topics of an attempt are compacted.
func (u retention) onlyCompacted(a *Attempt) bool {
	return !slices.ContainsFunc(u.problem.Varied(), func(i int) bool { return !cluster.LogOf(a.Topics, &a.Topics.Topics[i]).Compact })
}

// bracket is the range in which the longest retention time that fits must lie.
type bracket struct {
	problem     *problem.Problem
	prober      *prober
	retention   retention
	placement   *usage.Placement // nil until the first probe
	fits, over  *Attempt         // the longest that fits and the shortest above it that does not; nil: none yet
	least, most units.Millis
	shortened   bool // the probes are shortened by [cluster.Shortened]
	guesses     int  // calls of [bracket.nextProbe] so far
}

func (u retention) newBracket() *bracket {
	p, l := u.problem, &u.problem.Service().Limits
	// A service narrows the range with its minimum, maximum and step, each of which is 0 if it has none.
	q := &bracket{problem: p, prober: u.prober, retention: u, least: max(ShortestRetention, l.MinRetention, l.RetentionStep, p.KeepingLoads())}
	q.most = max(q.least, min(LongestRetention, cmp.Or(p.Service().LongestRetention(), LongestRetention), p.RemoteRetention()))
	return q
}

// narrow returns the longest attempt that fits, or else the shortest. It starts at one day, and narrows the range between
// q.fits and q.over until no retention worth trying lies between them.
func (q *bracket) narrow() (*Attempt, error) {
	next := q.snap(units.Day)
	for {
		a, err := q.try(next)
		switch {
		case err != nil:
			return nil, err
		case !a.Fits:
			q.over = a
		case q.over != nil && a.Retention > q.over.Retention:
			// This only keeps the two ends in order. [bracket.nextProbe] stays below q.over, so no probe is expected here.
			q.fits, q.over = a, nil
		case q.over == nil && q.fits != nil && a.Needs == q.fits.Needs && a.Retention < q.most && q.retention.onlyCompacted(a):
			q.fits, next = a, q.most // compaction removes the records before retention does, so the times between are skipped
			continue
		default:
			q.fits = a
		}
		if q.fits != nil && q.over != nil && q.over.Retention <= q.after(q.fits.Retention) {
			// The range is closed. But the peak depends on where retention checks fall between rolls, so it can drop again.
			beyond, err := q.beyond()
			if err != nil || beyond == nil {
				return q.fits, err
			}
			q.fits, q.over = beyond, nil
		}
		if q.fits == nil && next == q.least {
			return q.over, nil // even the shortest does not fit
		}
		if q.fits != nil && q.fits.Retention >= q.most {
			return q.fits, nil // even the longest fits
		}
		next = q.nextProbe()
	}
}

// beyond returns the attempt with 2 % more retention than the best so far if that fits too, or nil.
func (q *bracket) beyond() (*Attempt, error) {
	more := q.fits.Retention + q.fits.Retention/50
	isSlow := len(q.fits.Workload.Profiles) > ManyProfiles || q.shortened
	// The extra probe is skipped if it is out of range, or if it takes too long. A service with a step would reject a time 2 % longer.
	if more > q.most || q.problem.Service().Limits.RetentionStep > 0 || isSlow {
		return nil, nil
	}
	a, err := q.try(more)
	if err != nil || !a.Fits {
		return nil, err
	}
	return a, nil
}

// nextProbe estimates the answer. Disk usage is nearly linear in the retention time.
func (q *bracket) nextProbe() units.Millis {
	limit := int64(max(1, cmp.Or(q.fits, q.over).Limit()))
	proportional := func(a *Attempt) units.Millis {
		return units.Millis(min(intmath.MulDiv(int64(a.Retention), limit, int64(max(1, a.Needs))), int64(q.most)))
	}
	switch {
	case q.over == nil:
		// Everything has fit so far. Overshoot the estimate to find a time that does not: by 1/16 at first, and by twice as much
		// with each guess, up to 16 times. The estimate itself grows at most a thousandfold per probe.
		q.guesses++
		guess := min(proportional(q.fits), 1000*q.fits.Retention)
		return max(q.after(q.fits.Retention), q.snap(guess+guess/16<<min(q.guesses-1, 8)))
	case q.fits == nil:
		// Nothing has fit so far. Undershoot: 7/8 of the estimate at first, and half of that share with each further guess.
		q.guesses++
		return q.snap(proportional(q.over) * 7 / 8 >> (q.guesses - 1))
	}
	low, high := q.fits, q.over
	guess := (low.Retention + high.Retention) / 2
	// The first guesses interpolate. That converges slowly where usage rises in steps, as it does for a short retention, so two
	// of every three later guesses bisect. So do all if the upper end fails by its pace, because its bytes then do not show the way.
	const interpolatedGuesses = 5
	q.guesses++
	bytesDecide := high.Lag == nil && high.Needs > low.Needs
	if bytesDecide && (q.guesses <= interpolatedGuesses || q.guesses%3 == 0) {
		guess = low.Retention + units.Millis(intmath.MulDiv(int64(high.Retention-low.Retention), limit-int64(low.Needs), int64(high.Needs-low.Needs)))
		guess -= guess / 1000 // aim just below, so that the next probe closes the bracket
	}
	// The probe must lie between the two ends, or the search would repeat one of them.
	return max(q.after(low.Retention), min(q.snap(guess), q.snap(high.Retention-1)))
}

// unit returns the step in which retention times of this length are tried.
func (q *bracket) unit(t units.Millis) units.Millis {
	if step := q.problem.Service().Limits.RetentionStep; step > 0 {
		return step
	}
	for _, u := range [...]units.Millis{units.Day, units.Hour, 10 * units.Minute, units.Minute, units.Second} {
		if t >= 200*u { // the largest unit that is at most 0.5 % of the time, such as hours from 200 h on
			return u
		}
	}
	return 10 // milliseconds
}

// snap rounds a time down to its unit, within the range that is searched.
func (q *bracket) snap(t units.Millis) units.Millis {
	if t >= q.most {
		return q.most
	}
	return max(q.least, t/q.unit(t)*q.unit(t))
}

// after returns the next retention time that is worth distinguishing from t: one unit or 0.2 % more, whichever is larger.
func (q *bracket) after(t units.Millis) units.Millis {
	return q.snap(t + max(q.unit(t), t/500))
}

// try simulates the topics with a retention time, and judges them on the given disks.
func (q *bracket) try(retention units.Millis) (*Attempt, error) {
	d := q.retention.topicsWith(retention)
	if q.shortened {
		d = cluster.Shortened(d)
	}
	w, err := q.prober.simulateSettled(d)
	if err != nil {
		return nil, err
	}
	if q.placement == nil {
		q.placement = q.prober.place(w, q.problem.Brokers()) // it does not depend on the sizes, so all probes share it
	}
	a, err := q.prober.try(d, w, q.placement, false)
	a.Retention = retention
	return a, err
}

package search

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/units"
)

// atTrafficSearch finds the largest size limit that fits at the known traffic. A comparison judges each candidate, and the figures of its
// attempt are those of that simulation.
type atTrafficSearch struct {
	problem  *problem.Problem
	prober   *prober
	comparer fit.Comparer
}

// LargestAtTraffic continues from the guaranteed size limit, which fits even if every partition reaches it. It returns the attempt with a
// larger limit, with none, or with today's, and the comparison that accepts it. The attempt is nil if there is no such limit.
//
// deletes reports whether the limit of an attempt deletes records that the input shows.
func LargestAtTraffic(guaranteed *Attempt, comparer fit.Comparer, deletes func(*Attempt) bool) (*Attempt, fit.Compared) {
	p := guaranteed.Problem.WithoutReserve() // as in a comparison
	u := atTrafficSearch{p, newProber(p, guaranteed.Progress, Limits{}), comparer}
	from := *guaranteed
	from.Problem = p
	larger, compared := u.largest(&from)
	// One limit for all topics gives room to those that have a lower one today, and no other topic may lose records for that.
	if shared := cmp.Or(larger, guaranteed); shared.RaisedLimits() != nil && deletes(shared) {
		if unchanged, verdict := u.withTodaysLimits(&from); unchanged != nil {
			larger, compared = unchanged, verdict
		}
	}
	if larger != nil {
		larger.Lagged = guaranteed.Lagged || u.prober.lagged
	}
	return larger, compared
}

// largest returns the attempt with the largest limit that a comparison accepts, or with none. It is nil if that is hardly above
// the guaranteed limit.
func (u atTrafficSearch) largest(guaranteed *Attempt) (largest *Attempt, verdict fit.Compared) {
	p := u.problem
	_, serviceMaximum := guaranteed.ServiceBounds(conf.RetentionBytes)
	search := infer.LimitSearch{From: u.probeOf(guaranteed), Most: min(serviceMaximum, guaranteed.Disk), Units: p.Units()}
	// A comparison is slow, and its disks alone are enough to choose the first limit.
	near := min(max(search.From.Projected(), guaranteed.SizeLimit), search.Most)
	wanted := withSizeLimit(p, near)
	estimate := u.attemptOf(u.comparer.Disks(u.settingsFor(wanted)), guaranteed, wanted, near)
	if estimate == nil {
		return nil, verdict
	}
	search.First = u.probeOf(estimate).Projected()
	try := func(size units.Bytes) (probe infer.LimitProbe) {
		wanted := withSizeLimit(p, size)
		compared := u.comparer.Verdict(u.settingsFor(wanted))
		if a := u.attemptOf(compared.Disks, guaranteed, wanted, size); a != nil {
			if probe = u.judged(a, compared, wanted); probe.Fits {
				largest, verdict = a, compared
			}
		}
		return probe
	}
	// A limit that cuts no topic, or that is near the size of a disk, may not be needed at all.
	mayNeedNone := serviceMaximum > guaranteed.Disk
	search.Try = func(size units.Bytes) (probe infer.LimitProbe) {
		if largest != nil && largest.SizeLimit == NoSizeLimit {
			return probe
		}
		if probe = try(size); probe.Fits && mayNeedNone && (!largest.CutsKnownTraffic() || size > guaranteed.Disk/2) {
			mayNeedNone = false
			try(NoSizeLimit)
		}
		return probe
	}
	search.Largest() // the last limit that fits is the largest
	return largest, verdict
}

// withTodaysLimits returns the attempt in which each varied topic keeps its limit, or nil unless a comparison accepts that.
func (u atTrafficSearch) withTodaysLimits(guaranteed *Attempt) (*Attempt, fit.Compared) {
	p := u.problem
	wanted := withSizeLimits(p.Topics(), p.Varied(), p.TodaysLimit)
	compared := u.comparer.Verdict(u.settingsFor(wanted))
	a := u.attemptOf(compared.Disks, guaranteed, wanted, NoSizeLimit)
	if a == nil || !u.judged(a, compared, wanted).Fits {
		return nil, compared
	}
	a.KeepsLimits = true
	return a, compared
}

// settingsFor returns the size limits of the varied topics as the settings of a solution.
func (u atTrafficSearch) settingsFor(topics *cluster.Description) conf.Edits {
	return append(u.problem.SolvedSettings(topics), u.problem.HeldSettings()...)
}

// attemptOf returns the disks of a comparison, which may be nil, as the attempt for the wanted limits. It is nil if the comparison has
// assumed other brokers or partitions than the guaranteed limit has, because the two values would then be for different clusters.
func (u atTrafficSearch) attemptOf(disks *fit.Cluster, guaranteed *Attempt, wanted *cluster.Description, size units.Bytes) *Attempt {
	if disks == nil {
		return nil
	}
	d, placed := disks.Description(), cluster.EvaluationOf(disks.Result()).Placement
	isSame := func(x, y cluster.Topic) bool {
		return x.Name == y.Name && x.Partitions == y.Partitions && x.Replication == y.Replication
	}
	if len(placed.Brokers) != guaranteed.Brokers || !slices.EqualFunc(d.Topics, guaranteed.Topics.Topics, isSame) {
		return nil
	}
	for _, i := range u.problem.Varied() { // the setting must have reached each topic
		_, has := cluster.LogOf(d, &d.Topics[i]).LocalRetention()
		if _, limit := cluster.LogOf(wanted, &wanted.Topics[i]).LocalRetention(); has != limit {
			return nil
		}
	}
	a, err := u.prober.try(d, WorkloadOf(disks.Result()), placed, false)
	if err != nil {
		return nil
	}
	a.SizeLimit, a.Fits = size, true // the comparison decides that
	return a
}

// judged returns the probe of an attempt, with the verdict of its comparison. wanted are the topics with its limits.
func (u atTrafficSearch) judged(a *Attempt, compared fit.Compared, wanted *cluster.Description) infer.LimitProbe {
	probe := u.probeOf(a)
	// A service may also keep some of the disk for itself.
	probe.Fits = compared.Fits && (u.problem.Service().Offer == nil || probe.Used <= probe.Allowed) && !u.lagsFromEmpty(wanted)
	return probe
}

// probeOf returns the fullest log directory of an attempt.
func (u atTrafficSearch) probeOf(a *Attempt) infer.LimitProbe {
	// A log with fewer segments grows in steps, which a straight line does not describe.
	const fewestSegments = 32
	probe := infer.LimitProbe{Size: a.SizeLimit, Used: a.Limiting.Peak}
	probe.Allowed = units.Bytes(intmath.MulDiv(int64(a.Limit()-(a.Needs-a.Limiting.Scaled)), int64(probe.Used), int64(max(a.Limiting.Scaled, 1))))
	var reaches []bool // by partition, through all topics
	limited := a.LimitedTopics()
	for i, t := range a.Workload.Topics {
		_, isLimited := limited[i]
		for _, k := range t.Profiles {
			p := &a.Workload.Profiles[k]
			reaches = append(reaches, isLimited && p.Peak >= a.SizeLimit && p.Scenario.Log().SegmentBytes <= a.SizeLimit/fewestSegments)
		}
	}
	for _, partition := range a.Limiting.Partitions {
		if reaches[partition] && a.Limiting.Received == 0 { // nothing lists the replicas that it receives after a failure
			probe.Reaching++
		}
	}
	return probe
}

// lagsFromEmpty reports whether autoscaling may fall behind some topics on a new cluster. A comparison cannot tell, because it starts from
// disks that have grown already.
func (u atTrafficSearch) lagsFromEmpty(d *cluster.Description) bool {
	p := u.problem
	if p.Template().Autoscaling == nil || !p.Scenario().Today().IsNew() {
		return false
	}
	w, err := u.prober.simulateAny(d)
	if err != nil {
		return true
	}
	a, err := u.prober.try(d, w, u.prober.place(w, p.Brokers()), false)
	return err != nil || a.Lag != nil
}

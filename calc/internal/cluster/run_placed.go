package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file connects a description with package usage, which places replicas for all other questions.

// BrokersOf returns the brokers of a description, and how replicas are placed on them.
func BrokersOf(d *Description) usage.Cluster {
	c := usage.Cluster{Version: cmp.Or(d.Version, defaultVersion()), Brokers: d.Brokers, Seed: d.Seed, Balanced: d.balanced, Internal: d.addsInternal(), Other: d.other, Order: d.order}
	c.HasReplicas = d.drawsBesideKnownReplicas()
	c.Today, c.Divisible, c.Used = d.realCluster.today, d.divided, d.used
	c.UsageLimit, c.Autoscaling = d.realCluster.limit, d.autoscaling
	if d.reassignment.Kept != nil {
		c = c.WithToday(func(t *usage.Today) { t.Reassignment = d.reassignment.Reassignment })
	}
	if d.selectsPlacement() {
		c.Seeds = 1
	}
	return c
}

func defaultVersion() units.Version { return core.Defaults().Value(conf.KafkaVersion) }

// Pin makes a description select the placement of one seed.
func Pin(d *Description, seed int64) { d.Seed, d.pinned = seed, true }

// ChoosesPlacement reports whether the input decides between Kafka's placement and the balanced one.
func ChoosesPlacement(d *Description) bool { return d.hasPlacement || d.balanced }

// Balance sets the placement of a description to the balanced one, or to Kafka's.
func Balance(d *Description, balanced bool) { d.balanced = balanced }

// HasRacks reports whether the racks were specified, even as one.
func HasRacks(d *Description) bool { return d.racked }

// reassign places the added replicas and those of removed brokers, unless [runner.balance] does. Every level of a change then has
// the same plan.
func (r *runner) reassign() {
	if Reassigns(r.d) && !r.d.balanced {
		r.plan()
		r.cluster = r.cluster.Planned()
	}
}

// balance reassigns the initial topics for placement=balanced.
func (r *runner) balance() {
	if r.d.balanced {
		r.plan()
	}
}

// plan gives the initial topics the places that the planner chooses.
func (r *runner) plan() {
	w := r.sizes()
	initial := slices.DeleteFunc(slices.Clone(r.topics), func(t *Topic) bool { return t.internal() || t.born > 0 })
	if w.Topics = w.Topics[:len(initial)]; len(initial) == 0 {
		return
	}
	planned := plannedTopics(w, r.cluster)
	if planned == nil {
		return // validation has already reported the error
	}
	r.unplanned = w.Topics
	for i, t := range planned {
		initial[i].Assignment, initial[i].Dirs = t.Assignment, t.Dirs
	}
}

// plannedTopics returns the topics of a workload after the reassignment, or nil if they cannot be placed.
func plannedTopics(w *usage.Workload, c usage.Cluster) []usage.Topic {
	if !c.Balanced {
		return usage.Reassigned(w, c)
	}
	e := usage.Evaluate(w, usage.NewPlacement(c, w.Topics))
	brokers, dirs, err := e.BalancedAssignment()
	if err != nil {
		return nil
	}
	topics := slices.Clone(e.Topics)
	for i := range topics {
		n := len(topics[i].Profiles)
		topics[i].Assignment, brokers = brokers[:n], brokers[n:]
		topics[i].Dirs, dirs = dirs[:n], dirs[n:]
	}
	return topics
}

// WorstDrawText returns a sentence if a result shows the worst of several random placements that differ, or "".
func WorstDrawText(r *Result) string {
	differs := slices.ContainsFunc(r.Draws, func(c Choice) bool { return c.Bytes.Largest != r.Draws[0].Bytes.Largest })
	if differs && !r.layout.runner.d.selectsPlacement() {
		return textfmt.Sentences(oddsText(r), usage.ArrivalText(r.Seed))
	}
	return ""
}

// FullestDir returns the log directory that uses the largest share of its size, or has the most bytes if no size is known.
// It returns nil if all are empty.
func FullestDir(r *Result) (fullest *Dir, peak units.Bytes) {
	most, sized := int64(0), r.layout.runner.cluster.Disk() > 0
	for i := range r.Dirs {
		d := &r.Dirs[i]
		_, b := d.Peak()
		if share := fullness(b, d.Size, sized); share > most {
			fullest, most, peak = d, share, b
		}
	}
	return fullest, peak
}

// fullness ranks a log directory. sized says whether any size is known.
func fullness(peak, size units.Bytes, sized bool) int64 {
	switch {
	case !sized:
		return int64(peak)
	case size == 0:
		return 0
	}
	return intmath.MulDivUp(int64(peak), 1<<44, int64(size))
}

// EvaluationOf returns the simulated topics of a result on its initial brokers, for the same placements.
func EvaluationOf(r *Result) *usage.Evaluation {
	w, c := r.layout.runner.sizes(), r.layout.runner.cluster
	if c.Balanced {
		copy(w.Topics, r.layout.runner.unplanned)
	}
	w.Profiles = r.layout.runner.unstaggered // a fix may try them on more brokers
	return usage.Evaluate(w, usage.NewPlacement(c, w.Topics))
}

// Hottest returns the scenario and the peak of a topic's largest partition. ok is false if nothing is written to it.
func Hottest(r *Result, topic string) (s core.Scenario, peak units.Bytes, ok bool) {
	run := r.layout.runner
	if i, known := run.byName[topic]; known && !run.topics[i].internal() {
		for _, k := range run.topics[i].classes {
			if c := &run.classes[k]; !c.idle() && c.load.Bytes > peak {
				s, peak = c.scenario, c.load.Bytes
			}
		}
	}
	return s, peak, peak > 0
}

// drawsBesideKnownReplicas returns [usage.Cluster.HasReplicas].
func (d *Description) drawsBesideKnownReplicas() bool {
	var isKnown, isDrawn bool
	for i := range d.Topics {
		t := &d.Topics[i]
		isKnown = isKnown || t.Assignment != nil
		isDrawn = isDrawn || len(t.Assignment) < t.Partitions
	}
	return isKnown && isDrawn
}

package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Workload is the simulated topics of a description before they are placed on brokers. A solver can
// try many clusters with one Workload.
type Workload struct {
	Horizon, Span units.Millis
	Topics        []WorkloadTopic // in order of creation, with numbered topics expanded
	Profiles      []Profile
	Preallocated  units.Bytes // of all replicas, assumed to use no space; see [SparseFiles]
	Assumed       []core.Assumption
	Warnings      []string
	ModelLimits   []string // as in [Result]

	maps int64 // the maximum memory maps of all replicas
}

// MapsPerBroker returns the memory maps of an average broker. The one with the most has at least as many.
func MapsPerBroker(w *Workload, brokers int) int64 { return w.maps / int64(max(brokers, 1)) }

// WorkloadTopic is a topic of a [Workload].
type WorkloadTopic struct {
	Name        string
	Replication int
	Profiles    []int // index in Workload.Profiles, for each partition
}

// Profile is the simulated disk usage of one replica. Identical partitions share a Profile.
type Profile struct {
	Scenario core.Scenario
	Usage    []units.Bytes // maximum in each interval of Workload.Span
	Peak     units.Bytes
	AtPeak   sim.Usage
	Remote   units.Bytes    // peak in remote storage, per partition
	Rate     units.ByteRate // initial write throughput
	Settles  units.Millis   // when the log has been through a cycle of retention; Never
	Growing  bool           // there is no steady state at the horizon
	// AddedRest is the part of Peak that is unexplained data beside the simulated log.
	AddedRest units.Bytes

	remoteSize usage.RemoteSize
}

// Simulate simulates the topics of a description, with its [Traffic] and [Set] changes. It ignores
// the brokers and the internal topics. progress and the error are as in [RunWorst].
func Simulate(d *Description, progress func(done, all int) bool) (*Workload, error) {
	topics := *d
	topics.Brokers = nil
	w, sizes, err := SimulateSizes(&topics, progress)
	if err != nil {
		return nil, err
	}
	for i, p := range sizes.Profiles {
		w.Profiles[i].Usage = p.High.Expanded(sizes.Len())
	}
	return w, nil
}

// SimulateSizes is [Simulate], but returns the sizes for package usage in place of [Profile.Usage]. It places nothing, but
// follows topics that never stop growing until the description's brokers are full.
func SimulateSizes(d *Description, progress func(done, all int) bool) (*Workload, *usage.Workload, error) {
	r, err := topicsOfWorkload(d, progress)
	if err != nil {
		return nil, nil, err
	}
	return r.workload(), r.sizes(), nil
}

// topicsOfWorkload returns a runner that has simulated the logs of a description, without its brokers.
func topicsOfWorkload(d *Description, progress func(done, all int) bool) (*runner, error) {
	r := newRunner(d, progress)
	r.noBrokers = true
	if err := r.check(); err != nil {
		return nil, err
	}
	r.all = len(r.classes)
	if r.simulateAll(); r.stopped {
		return nil, ErrStopped
	}
	return r, nil
}

// WorkloadOf returns the simulated topics of a result.
func WorkloadOf(r *Result) *Workload { return r.layout.runner.workload() }

func (r *runner) workload() *Workload {
	topics := slices.DeleteFunc(slices.Clone(r.topics), (*Topic).internal)
	warnings, modelLimits := r.warnings()
	w := &Workload{
		Horizon: r.horizon, Span: r.span(), Preallocated: r.preallocated(), Assumed: r.topicAssumptions(), Warnings: warnings, ModelLimits: modelLimits,
		Topics: convert(topics, func(t *Topic) WorkloadTopic { return WorkloadTopic{t.Name, t.Replication, t.classes} }),
		Profiles: convert(r.classes, func(c class) Profile {
			return Profile{c.scenario, nil, c.load.Bytes, c.atPeak, c.remoteSize.Bytes, c.load.Rate, c.settles, c.growing, c.addedRest, c.remoteSize}
		}),
	}
	for _, t := range topics {
		for _, class := range t.classes {
			w.maps += r.classes[class].maps * int64(t.Replication)
		}
	}
	return w
}

// sizes returns the simulated topics without the internal ones.
func (r *runner) sizes() *usage.Workload {
	w := &usage.Workload{Axis: r.axis(), Profiles: convert(r.classes, func(c class) usage.Profile {
		p := c.profile()
		p.SteadyFrom = c.steadyFrom
		if c.settled != nil {
			p.Settled = new(c.settled.profile())
		}
		return p
	})}
	w.Topics = slices.Grow(w.Topics, len(r.topics))
	for _, t := range r.topics {
		if t.internal() {
			continue
		}
		topic := usage.Topic{Name: t.Name, Replication: t.mostReplicas(), Profiles: t.classes, Assignment: t.Assignment, Dirs: t.Dirs, Initial: t.initialPartitions()}
		for _, i := range t.classes {
			topic.Rate = intmath.Add(topic.Rate, r.classes[i].load.Rate)
			topic.Remote = topic.Remote.Plus(r.classes[i].remoteSize)
		}
		if !t.Produce.Zero() && !t.Produce.Records() { // the rates of the partitions are rounded
			topic.Rate = units.ByteRate(t.Produce.PerSecond())
		}
		if len(t.classes) > 0 {
			topic.Growth = GrowthOf(r.classes[t.classes[0]].input)
		}
		w.Topics = append(w.Topics, topic)
	}
	return w
}

func (s *simulated) profile() usage.Profile {
	return usage.Profile{High: s.high, Peak: s.load.Bytes, Daily: s.daily, Margin: s.margin, Cleaning: s.cleaning}
}

// GrowthOf returns produce.growth of a validated input.
func GrowthOf(in core.Input) usage.Growth { return usage.Growth(in.Value(conf.ProduceGrowth)) }

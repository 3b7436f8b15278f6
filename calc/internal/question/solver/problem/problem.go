package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Target is the quantity to solve for.
type Target string

// The targets.
const (
	Disk       Target = "disk"
	Brokers    Target = "brokers"
	Retention  Target = "retention"
	Throughput Target = "throughput"
	SizeLimit  Target = "retention.bytes"
)

// IsHardware reports whether the answer is a disk size or a number of brokers.
func (t Target) IsHardware() bool { return t == Disk || t == Brokers }

// IsTopicLimit reports whether the answer is a retention time or a size limit.
func (t Target) IsTopicLimit() bool { return t == Retention || t == SizeLimit }

// Question is a sizing question without its input.
type Question struct {
	For   Target
	Topic string         // the only one whose retention, size limit or throughput is solved for; "": see [Problem.chooseVaried]
	Named scenario.Named // the topics of a change; see [Problem.chooseNamed]
	Seeds int
	// IgnoreSolved accepts a setting for the value to solve for, which a form always sends.
	IgnoreSolved bool

	spared        []string    // see [Problem.Sparing]
	held          []HeldValue // likewise
	assumesWrites bool        // see [Problem.assumeWrites]
}

// Problem is a valid question with all its defaults. Nobody may change it, or anything that it refers to, once it is posed.
type Problem struct {
	Scenario *scenario.Scenario // nil in [OfCluster]
	Input    Input
	Question Question
	Target   Target // "" in [OfCluster]

	// The topics. Varied, Named and Running follow their indexes.
	Topics                *cluster.Description // without brokers, and without the steps that change them
	Varied                []int                // those whose retention time or size limit is solved for
	Named                 []int                // those that a change narrows the question to, or nil
	Running               []bool               // it may exist already
	UnknownRates          cluster.UnknownRates
	AtTodaysSize, Keyless []string               // see [Problem.weighKeys]
	Existing              map[string]usage.Topic // today's replicas, in a comparison

	// The hardware.
	Template       usage.Cluster // the brokers of the input; at least one
	Brokers, Racks int           // 0: not specified
	Disk           units.Bytes   // per broker; 0: not specified
	Service        scenario.Service
	BilledBy       *provider.Service // also one whose limits do not apply; may be nil
	Prices         money.Prices

	// The goals.
	Usage   usage.Limit // without the threshold of a service; see [Problem.MaxUsage]
	Survive usage.Failure
	// ReservesInternal lets the headroom grow to hold the internal topics. A max.disk.usage that the user sets is the headroom as it is.
	ReservesInternal bool
	Units            format.Units // in which a solved size is rounded and printed

	// How the input was read.
	Typed            conf.Edits // the user's settings
	TotalStorage     string     // see [scenario.Scenario.StorageText]
	Unused           []string   // keys
	Assumed          []core.Assumption
	Warnings         []string
	RacksAssumed     bool
	ChoosesPlacement bool // the input has a value of placement
	OnlyLoad         bool // neither brokers nor a disk was specified
	DefaultRetention bool // the answer uses the default retention time, because no topic has a retention setting
	Reassigns        bool // under any placement, the answer needs replicas to be moved
	SkipsSteps       bool // the input has steps that only the cluster simulation follows
	InventedHorizon  bool // see [Problem.omitUnreserved]
}

// OfCluster returns a simulated cluster as a problem without an unknown, so that its disks can be explained like a solution.
func OfCluster(c *scenario.Cluster, result *cluster.Result, judged *fit.Cluster) *Problem {
	placed := cluster.EvaluationOf(result).Placement
	return &Problem{
		Topics: c.Description, Template: placed.Cluster, Racks: len(placed.Racks()), BilledBy: c.Service.Offer, Prices: c.Prices,
		Usage: c.UsageLimit(), Units: cluster.UnitsOf(result), Typed: c.Typed, TotalStorage: judged.Disks.Scenario.StorageText(),
	}
}

// SolvesThroughputUnasked reports whether the throughput is solved for only because the input leaves nothing else open.
func (p *Problem) SolvesThroughputUnasked() bool {
	return p.Target == Throughput && p.Question.For == ""
}

// AssumesWrites reports whether compacted topics have a throughput that nobody has specified.
func (p *Problem) AssumesWrites() bool { return p.Question.assumesWrites }

// Written reports whether anything is produced to a topic.
func (p *Problem) Written(t *cluster.Topic) bool {
	if !t.Produce.Zero() {
		return true
	}
	in := p.Topics.TopicInput(t)
	return in.IsSet("produce.series") || in.IsSet("burst.rate") || in.IsSet("topic.peak") || cluster.LoadedOnceIn(in) > 0
}

// IsPaused reports whether a replica of any topic is moving between log directories. Kafka pauses retention for that replica, so a lower
// retention would delete the records of the other partitions, and free nothing of this one.
func (p *Problem) IsPaused() bool {
	paused := p.Input.Paused
	return slices.ContainsFunc(p.Topics.Topics, func(t cluster.Topic) bool { return slices.Contains(paused, t.Name) })
}

// ReplicasOf returns the number of replicas, saturating above the limit of package cluster.
func ReplicasOf(d *cluster.Description) (n int) {
	for _, t := range d.Topics {
		n += int(min(intmath.MulDiv(int64(t.Partitions)*int64(t.Replication), int64(max(t.Count, 1)), 1), cluster.MaxReplicas))
		n = min(n, cluster.MaxReplicas)
	}
	return n
}

// Replication returns the highest replication factor.
func (p *Problem) Replication() (n int) {
	for _, t := range p.Topics.Topics {
		n = max(n, t.Replication)
	}
	return n
}

// FewestBrokers returns the smallest cluster that the replication factors and constraints allow.
func (p *Problem) FewestBrokers() int {
	n := max(p.Racks, p.Replication(), p.Input.LeastBrokers, p.Scenario.KeptBrokers())
	if p.Survive != usage.NoFailure {
		n = max(n, 2) // one broker must remain to take the lost replicas
	}
	return n
}

// BrokersOf returns a cluster with a number of the input's brokers.
func (p *Problem) BrokersOf(brokers int) usage.Cluster {
	c := p.Template.Resized(brokers)
	// The racks of the input stay only if it has the wanted number, both before and after the number of brokers changes.
	if len(c.Racks()) != p.Racks || len(p.Template.Racks()) != p.Racks {
		usage.AssignRacks(c.Brokers, p.Racks)
	}
	if p.Target == Disk {
		c = c.WithDisk(0) // today's disk sizes must not affect the size that is solved for
	}
	return c
}

// Trend returns disk.growth for some topics on some disks.
func (p *Problem) Trend(topics *cluster.Description, disks *usage.Placement) (none usage.Trend) {
	if p.Scenario == nil || p.Scenario.CountedGrowth(&p.Service, p.Topics) == 0 {
		return none
	}
	observed := p.Scenario.ObservedGrowth(&p.Service, p.Topics, p.Template.Resized(max(p.Brokers, len(p.Template.Brokers))).DirCount())
	switch isCompared := cluster.DeltaOf(topics) != nil; {
	case !p.Service.PerBroker() && (isCompared || p.Target.IsHardware()): // the brokers of an instance share it
		observed.Disks, observed.OfInstance = 1, true
	case !isCompared && !(p.Target.IsHardware() && (p.Target == Disk || cluster.NamesBrokers(p.Topics))): // nothing says which disks have grown
		return none
	}
	trend := cluster.TrendOf(topics, disks, observed)
	trend.Time = cluster.GrowthTime(p.Topics) // a probe may have a horizon of its own
	return trend
}

// Backlog returns how the uploads of some topics fall behind, or nil if they keep up or the simulated sizes include the backlog.
func (p *Problem) Backlog(d *cluster.Description, on usage.Cluster) *cluster.Backlog {
	b := cluster.UploadBacklog(d, on, p.Survive)
	if b == nil || b.Shared || (b.Lasting && d.Horizon == 0) {
		return b
	}
	return nil
}

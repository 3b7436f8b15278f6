package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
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
	Topic string         // the only one whose retention, size limit or throughput is solved for; "": see [poser.chooseVaried]
	Named scenario.Named // the topics of a change; see [poser.chooseNamed]
	Seeds int
	// IgnoreSolved accepts a setting for the value to solve for, which a form always sends.
	IgnoreSolved bool

	spared        []string    // see [Problem.Sparing]
	held          []HeldValue // likewise
	assumesWrites bool        // see [poser.assumeWrites]
}

// Problem is a valid question with all its defaults. It never changes once it is posed: only a [poser] and the copies in variants.go
// assign its fields, which the methods in fields.go explain and return.
type Problem struct {
	scenario *scenario.Scenario
	input    Input
	question Question
	target   Target

	topics       *cluster.Description
	varied       []int
	named        []int
	running      []bool
	unknownRates cluster.UnknownRates
	existing     map[string]usage.Topic

	template       usage.Cluster
	brokers, racks int
	disk           units.Bytes
	service        scenario.Service

	usage            goal.Limit
	survive          usage.Failure
	reservesInternal bool
	units            format.Units
	adjustments      Adjustments
}

// Adjustments are what [Pose] has added to the input, or left out of it. The answer must mention them.
type Adjustments struct {
	Assumed               []core.Assumption
	Warnings              []string
	RacksAssumed          bool
	OnlyLoad              bool     // neither brokers nor a disk was specified
	DefaultRetention      bool     // the answer uses the default retention time, because no topic has a retention setting
	Reassigns             bool     // under any placement, the answer needs replicas to be moved
	SkipsSteps            bool     // the input has steps that only the cluster simulation follows
	InventedHorizon       bool     // see [poser.omitUnreserved]
	AtTodaysSize, Keyless []string // see [poser.weighKeys]
}

// OfCluster returns a simulated cluster as a problem without an unknown, so that its disks can be explained like a solution.
func OfCluster(c *scenario.Cluster, result *cluster.Result, judged *fit.Cluster) *Problem {
	placed := cluster.EvaluationOf(result).Placement
	return &Problem{
		topics: c.Description, template: placed.Cluster, racks: len(placed.Racks()), usage: c.UsageLimit(), units: cluster.UnitsOf(result),
		input: Input{Typed: c.Typed, TotalStorage: judged.Disks.Scenario.Offer().StorageText(), BilledBy: c.Service.Offer, Prices: c.Prices},
	}
}

// DiskIsOpen reports whether the disk is solved for. The placement of an attempt then has no sizes, and a size is one to buy, which is rounded up.
func (p *Problem) DiskIsOpen() bool { return p.target == Disk }

// BrokersAreOpen reports whether the brokers are solved for. Each attempt then has its own number, so no figure of one holds for another.
func (p *Problem) BrokersAreOpen() bool { return p.target == Brokers }

// AssumesWrites reports whether compacted topics have a throughput that nobody has specified.
func (p *Problem) AssumesWrites() bool { return p.question.assumesWrites }

// Written reports whether anything is produced to a topic.
func (p *Problem) Written(t *cluster.Topic) bool {
	if !t.Produce.Zero() {
		return true
	}
	in := p.topics.TopicInput(t)
	return in.IsSet(conf.ProduceSeries) || in.IsSet(conf.BurstRate) || in.IsSet(conf.TopicPeak) || cluster.LoadedOnceIn(in) > 0
}

// IsPaused reports whether a replica of any topic is moving between log directories. Kafka pauses retention for that replica, so a lower
// retention would delete the records of the other partitions, and free nothing of this one.
func (p *Problem) IsPaused() bool {
	paused := p.input.Paused
	return slices.ContainsFunc(p.topics.Topics, func(t cluster.Topic) bool { return slices.Contains(paused, t.Name) })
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
	for _, t := range p.topics.Topics {
		n = max(n, t.Replication)
	}
	return n
}

// FewestBrokers returns the smallest cluster that the replication factors and constraints allow.
func (p *Problem) FewestBrokers() int {
	n := max(p.racks, p.Replication(), p.input.LeastBrokers, p.scenario.Offer().KeptBrokers())
	if p.survive != usage.NoFailure {
		n = max(n, 2) // one broker must remain to take the lost replicas
	}
	return n
}

// BrokersOf returns a cluster with a number of the input's brokers.
func (p *Problem) BrokersOf(brokers int) usage.Cluster {
	c := p.template.Resized(brokers)
	// The racks of the input stay only if it has the wanted number, both before and after the number of brokers changes.
	if len(c.Racks()) != p.racks || len(p.template.Racks()) != p.racks {
		usage.AssignRacks(c.Brokers, p.racks)
	}
	if p.DiskIsOpen() {
		c = c.WithDisk(0) // today's disk sizes must not affect the size that is solved for
	}
	return c
}

// Trend returns disk.growth for some topics on some disks.
func (p *Problem) Trend(topics *cluster.Description, disks *usage.Placement) (none usage.Trend) {
	if p.scenario == nil || p.scenario.Today().CountedGrowth(&p.service, p.topics) == 0 {
		return none
	}
	observed := p.scenario.Today().ObservedGrowth(&p.service, p.topics, p.template.Resized(max(p.brokers, len(p.template.Brokers))).DirCount())
	switch isCompared := cluster.DeltaOf(topics) != nil; {
	case !p.service.PerBroker() && (isCompared || p.target.IsHardware()): // the brokers of an instance share it
		observed.Disks, observed.OfInstance = 1, true
	case !isCompared && !(p.target.IsHardware() && (p.DiskIsOpen() || cluster.NamesBrokers(p.topics))): // nothing says which disks have grown
		return none
	}
	trend := cluster.TrendOf(topics, disks, observed)
	trend.Time = cluster.GrowthTime(p.topics) // a probe may have a horizon of its own
	return trend
}

// Backlog returns how the uploads of some topics fall behind, or nil if they keep up or the simulated sizes include the backlog.
func (p *Problem) Backlog(d *cluster.Description, on usage.Cluster) *cluster.Backlog {
	b := cluster.UploadBacklog(d, on, p.survive)
	if b == nil || b.Shared || (b.Lasting && d.Horizon == 0) {
		return b
	}
	return nil
}

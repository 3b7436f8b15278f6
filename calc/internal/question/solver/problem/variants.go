package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// This file has all the ways from one problem to another. None changes the first.

// With poses the same question with some settings added to the input.
func (p *Problem) With(settings conf.Edits, meter *progress.Meter) (*Problem, error) {
	q := p.question
	// The changed input must not lead to another target. With only a load it cannot, and a named target would need the brokers.
	if !p.adjustments.OnlyLoad {
		q.For = p.target
	}
	return Pose(p.scenario.With(nil, settings), q, meter)
}

// For poses another question about the same input, whose value for that target is ignored.
func (p *Problem) For(target Target, meter *progress.Meter) (*Problem, error) {
	return Pose(p.scenario, Question{For: target, Seeds: p.question.Seeds, IgnoreSolved: true}, meter)
}

// Sparing poses the question for the named topics without some. Those have the value that the change requests, unless they are held.
func (p *Problem) Sparing(spared []string, held []HeldValue, meter *progress.Meter) (*Problem, error) {
	q, in := p.question, p.scenario
	q.held = slices.Concat(held, q.held)
	q.spared = slices.DeleteFunc(slices.Concat(q.spared, spared), func(topic string) bool { return q.heldConfig(topic) != nil })
	q.Named = scenario.Named{ForAll: q.Named.ForAll}
	q.Named.Set = slices.DeleteFunc(p.NamesAt(p.named), func(name string) bool { return slices.Contains(spared, name) })
	if held != nil {
		in = in.With(nil, q.heldSettings())
	}
	return Pose(in, q, meter)
}

// The other variants need no checks and no further defaults, so the input is not read again.

// Under returns the problem for Kafka's placement or for the balanced one.
func (p Problem) Under(balanced bool) *Problem {
	p.template.Balanced = balanced
	return &p
}

// InRacks returns the problem for another number of racks.
func (p Problem) InRacks(racks int) *Problem {
	p.racks = racks
	return &p
}

// WithOnePlacement returns the problem for a single random placement.
func (p Problem) WithOnePlacement() *Problem {
	p.template.Seeds = 1
	return &p
}

// WithoutListedLevels returns the problem in which the replicas lie as Kafka places them, whatever disk.used lists.
func (p Problem) WithoutListedLevels() *Problem {
	p.template.Used = nil
	return &p
}

// WithTopics returns the problem for the same topics with other settings or partition counts.
func (p Problem) WithTopics(topics *cluster.Description) *Problem {
	p.topics = topics
	return &p
}

// WithoutReserve returns the problem in which only max.disk.usage limits a disk, and not the bound of the internal topics.
func (p Problem) WithoutReserve() *Problem {
	p.reservesInternal = false
	return &p
}

// AtMaximumDisk returns the problem in which the disks have the maximum size of autoscaling from the start.
func (p Problem) AtMaximumDisk() *Problem {
	p.template = p.template.WithDisk(p.disk)
	return &p
}

// ForBrokersWith returns the problem of how many brokers with some disk hold the topics.
func (p Problem) ForBrokersWith(disk units.Bytes) *Problem {
	p.target, p.disk, p.template = Brokers, disk, p.template.WithDisk(disk)
	return &p
}

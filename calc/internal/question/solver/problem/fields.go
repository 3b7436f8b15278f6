package problem

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file lets other packages read a problem. Structs are returned as copies. The scenario, the topics and the slices are too large for
// that, so a search changes only its own copy of the topics.

// Scenario returns the input. It is nil in [OfCluster].
func (p *Problem) Scenario() *scenario.Scenario { return p.scenario }

// Input returns the facts about the input that the topics and the hardware do not show.
func (p *Problem) Input() Input { return p.input }

// Question returns what was asked.
func (p *Problem) Question() Question { return p.question }

// Target returns what is solved for, which the question may have left open. It is "" in [OfCluster].
func (p *Problem) Target() Target { return p.target }

// Topics returns the cluster without its brokers, and without the steps that change them.
func (p *Problem) Topics() *cluster.Description { return p.topics }

// Varied returns the indexes of the topics whose retention time or size limit is solved for.
func (p *Problem) Varied() []int { return p.varied }

// Named returns the indexes of the topics that a change narrows the question to, or nil.
func (p *Problem) Named() []int { return p.named }

// Running reports for each topic whether it may exist already.
func (p *Problem) Running() []bool { return p.running }

// UnknownRates returns the topics without a throughput.
func (p *Problem) UnknownRates() cluster.UnknownRates { return p.unknownRates }

// Existing returns today's replicas, in a comparison.
func (p *Problem) Existing() map[string]usage.Topic { return p.existing }

// Template returns the brokers of the input, and at least one.
func (p *Problem) Template() usage.Cluster { return p.template }

// Brokers returns their number, or 0 if the input has none.
func (p *Problem) Brokers() int { return p.brokers }

// Racks returns their number.
func (p *Problem) Racks() int { return p.racks }

// Disk returns the size per broker, or 0 if the input has none.
func (p *Problem) Disk() units.Bytes { return p.disk }

// Service returns a copy of the service. Its Offer is nil unless its limits apply.
func (p *Problem) Service() *scenario.Service { return new(p.service) }

// Usage returns the user's limit of a disk. [Problem.MaxUsage] includes the service's threshold.
func (p *Problem) Usage() goal.Limit { return p.usage }

// Survive returns the failure that the disks must have room for.
func (p *Problem) Survive() usage.Failure { return p.survive }

// ReservesInternal reports whether the headroom grows to hold the internal topics. A max.disk.usage that the user sets is the headroom as it is.
func (p *Problem) ReservesInternal() bool { return p.reservesInternal }

// Units returns those in which a solved size is rounded and printed.
func (p *Problem) Units() format.Units { return p.units }

// Adjustments returns what was added to the input, or left out of it.
func (p *Problem) Adjustments() Adjustments { return p.adjustments }

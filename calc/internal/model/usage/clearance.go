package usage

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file rules out failures without their whole reassignment. Only the worst failure counts, and most lost brokers have too little
// data to compete with it.

// clearance knows how many more bytes each broker of a layout can receive before one of its units may exceed a level.
type clearance struct {
	evaluation *Evaluation
	scope      Scope
	placed     *layout
	bounds     []units.Bytes // by unit, at least its peak; they may fall
	level      units.Bytes   // like [Fullest.Scaled]; a negative one rules out nothing

	free     []units.Bytes // by broker
	freeFor  units.Bytes   // the level for which free was calculated
	least    units.Bytes   // of free
	received []units.Bytes // scratch space, by broker; all zero between calls
}

func (e *Evaluation) newClearance(scope Scope, l *layout, bounds []units.Bytes) *clearance {
	return &clearance{evaluation: e, scope: scope, placed: l, bounds: bounds, level: -1, freeFor: -1}
}

// measure brings the free space up to date, and reports whether it can rule out anything. It cannot with top-ups, which move too.
func (c *clearance) measure() bool {
	if c.level < 0 || c.evaluation.overflows || c.placed.topUps != nil {
		return false
	}
	if c.freeFor == c.level {
		return true
	}
	if c.free == nil {
		c.free, c.received = make([]units.Bytes, len(c.evaluation.Placement.Brokers)), make([]units.Bytes, len(c.evaluation.Placement.Brokers))
	}
	c.freeFor, c.least = c.level, math.MaxInt64
	for broker := range c.free {
		c.free[broker] = c.freeOn(broker)
		c.least = min(c.least, c.free[broker])
	}
	return true
}

// freeOn returns what the fullest unit of a broker can receive.
func (c *clearance) freeOn(broker int) units.Bytes {
	if c.scope == Broker {
		return c.level - c.bounds[broker]
	}
	free := units.Bytes(math.MaxInt64)
	for dir, end := c.evaluation.Placement.dirsOfBroker(broker); dir < end; dir++ {
		free = min(free, c.evaluation.Placement.unscale(dir, c.level, c.evaluation.disk)-c.bounds[dir])
	}
	return free
}

// holdsAllOf reports whether each unit would stay within the level even with all replicas of some brokers.
func (c *clearance) holdsAllOf(lost []int32) bool {
	if c.placed.bySize != nil || !c.measure() { // a plan by size may move other replicas
		return false
	}
	var sum units.Bytes
	for _, broker := range lost {
		for dir, end := c.evaluation.Placement.dirsOfBroker(int(broker)); dir < end; dir++ {
			sum = intmath.Add(sum, c.evaluation.bound(c.placed.partitionsOf[dir]))
		}
	}
	return sum <= c.least
}

// holdsImproved reports whether each unit would stay within the level after [balancing.improveRepair]. For the sizes that were
// balanced, that never fills the fullest log directory further than the moves by count.
func (c *clearance) holdsImproved(byCount []move) bool {
	b := c.placed.bySize
	if b == nil || c.scope != LogDir || c.evaluation.Workload != b.evaluation.Workload || !slices.Equal(c.evaluation.Placement.Dirs, b.evaluation.Placement.Dirs) || !c.measure() {
		return false
	}
	return c.evaluation.fullestAfter(c.placed, byCount) <= c.level
}

// holds reports whether each unit would stay within the level even with all replicas that its broker receives.
func (c *clearance) holds(moves []move) bool {
	if !c.measure() {
		return false
	}
	for _, m := range moves {
		if int(m.partition) < c.evaluation.Placement.partitions { // internal topics have no size
			c.received[m.to] += c.evaluation.peakOf(m.partition)
		}
	}
	holds := true
	for _, m := range moves {
		holds = holds && c.received[m.to] <= c.free[m.to]
		c.received[m.to] = 0
	}
	return holds
}

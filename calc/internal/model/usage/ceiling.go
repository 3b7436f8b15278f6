package usage

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Ceiling is the usage that ends a disk's time, and what happens there. The zero value is a full disk.
type Ceiling struct {
	Service string // as a headline names it
	Action  Action
	Proviso Proviso

	// A threshold of a service is a Percent of the disk, or else an amount of Free space.
	Percent int64
	Free    units.Bytes
	Advised int64       // the percentage that the service advises to stay below, or 0
	Largest units.Bytes // the maximum size of autoscaling, or 0
}

// Action is what happens at a [Ceiling].
type Action uint8

// The actions.
const (
	Fills Action = iota
	Outgrows
	BlocksWrites
	StopsProducers
	DeletesRecords
	MayDeleteRecords
	DeletesOrBlocks
	CutsRetention
)

// Proviso is a condition of an [Action] that the input does not show.
type Proviso uint8

// The provisos.
const (
	Always Proviso = iota
	UnlessAutoscaler
	UnlessEnlarged
	UnlessTrimmed
	IfDynamicRetention // without it, the disk fills up
	IfLongPause        // autoscaling waits for a [LongPause] before each step
)

// IsThreshold reports whether the service acts before the disk is full.
func (c Ceiling) IsThreshold() bool { return c.Percent > 0 || c.Free > 0 }

// IsReached reports whether a usage reaches the threshold on a disk of known size.
func (c Ceiling) IsReached(used, disk units.Bytes) bool {
	return c.IsThreshold() && disk > 0 && used >= c.Of(disk)
}

// Of returns the usage at which a disk reaches the ceiling.
func (c Ceiling) Of(disk units.Bytes) units.Bytes {
	level := disk - c.Free
	if c.Percent > 0 {
		level = units.Bytes(intmath.MulDivUp(int64(disk), c.Percent, 100))
	}
	return max(level, 1)
}

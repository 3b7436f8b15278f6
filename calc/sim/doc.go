// Package sim simulates the files of one Kafka partition replica, to the byte: appends, segment
// rolls, retention, the log cleaner and tiered storage.
//
// A [Plan] says what happens to the log. [RunPlan] simulates it and returns a [Timeline] with the
// peak, the steady state and the usage over time. [NewSimulation] steps through it event by event.
//
// A year at 10 MiB/s has twenty billion batches, which is too many to simulate one by one. A fluid model cannot be
// exact, because Kafka rolls, indexes and expires by batch. So a plan has runs of equal batches at a fixed rational
// interval. The simulation calculates how many fit before the next roll, task or other run, and appends them at once,
// in integer arithmetic with 128-bit products. Time is derived from the batch number and never the reverse, because
// several batches can arrive in one millisecond. Batches with different sizes or decreasing timestamps are appended one
// by one. Property tests compare both paths with an independent batch-by-batch oracle.
//
// Two shortcuts repeat the rules of rolls and retention, so each must support a new rule or decline it. fastforward.go
// skips whole segments of a steady log, exactly. outline.go serves a survey, which needs only the extremes, and may be off
// by an entry or two of a time index. Tests compare both with stepping.
//
// The package takes resolved settings and does not validate them. Package core builds a plan from Kafka's configuration
// keys and a workload.
package sim

import "github.com/partsize/partsize/calc/units"

// Quantities of package [units].
type (
	Bytes   = units.Bytes
	Millis  = units.Millis
	Offset  = units.Offset
	Rate    = units.Rate
	Version = units.Version
)

// Constants of package [units].
const (
	Unlimited   = units.Unlimited
	NoTimestamp = units.NoTimestamp
	Never       = units.Never
	KiB         = units.KiB
	MiB         = units.MiB
	GiB         = units.GiB
	Second      = units.Second
	Minute      = units.Minute
	Hour        = units.Hour
	Day         = units.Day
	V2_8        = units.V2_8
	V3_0        = units.V3_0
	V3_7        = units.V3_7
	V4_0        = units.V4_0
	V4_1        = units.V4_1
	V4_3        = units.V4_3
	V4_4        = units.V4_4
)

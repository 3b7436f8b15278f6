package sizing

import "github.com/partsize/partsize/calc/internal/question/solver"

// A question and its answer.
type (
	Kind   = solver.Kind
	Option = solver.Option
	Result = solver.Result
	Target = solver.Target
)

// The quantities to solve for.
const (
	Disk      = solver.Disk
	Brokers   = solver.Brokers
	Retention = solver.Retention
)

// The cases that a cluster is checked for.
const (
	Normal         = solver.Normal
	BrokerLost     = solver.BrokerLost
	RackLost       = solver.RackLost
	TrafficDoubled = solver.TrafficDoubled
)

// Options returns the settings that a sizing question accepts in addition to those of package core.
func Options() []Option { return solver.Options() }

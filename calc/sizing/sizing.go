package sizing

import "github.com/partsize/partsize/calc/internal/question/solver"

// A question and its answer.
type (
	Case        = solver.Case
	Chart       = solver.Chart
	Cluster     = solver.Cluster
	Comparison  = solver.Comparison
	Cost        = solver.Cost
	Fix         = solver.Fix
	Kind        = solver.Kind
	Option      = solver.Option
	Problem     = solver.Problem
	Request     = solver.Request
	Result      = solver.Result
	Target      = solver.Target
	Term        = solver.Term
	TopicResult = solver.TopicResult
)

// Format is the value of Result.Format.
const Format = solver.Format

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

// Solve answers a sizing question. If nothing fits, the result says why and Result.Fits is false.
//
// onProgress may be nil. It receives the fraction of the work that is done, in percent; if it returns false, Solve stops
// with fleet.ErrStopped. Any other error is bad input and joins one *fleet.Problem per mistake. The result is never nil:
// after an error it has only the problems and the warnings.
//
// Deprecated: Use answer.Ask with answer.Size.
func Solve(req Request, onProgress func(percent int) bool) (*Result, error) {
	return solver.Solve(req, onProgress)
}

// Describe turns a request into its cluster, without solving anything. The service's defaults apply.
//
// Deprecated: Use answer.Load.
func Describe(req Request) (cluster Cluster, err error) { return solver.Describe(req) }

// Refusal returns the result for bad input: the problems that err joins, and the warnings.
//
// Deprecated: Use answer.Invalid, which answer.Ask returns for bad input.
func Refusal(err error, warnings []string) *Result { return solver.Refusal(err, warnings) }

// Options returns the settings that a [Request] accepts in addition to those of package calc.
func Options() []Option { return solver.Options() }

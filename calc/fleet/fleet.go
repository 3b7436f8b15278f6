package fleet

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// The input of a simulation.
type (
	AddPartitions = cluster.AddPartitions
	Change        = cluster.Change
	Create        = cluster.Create
	Description   = cluster.Description
	File          = cluster.File
	Input         = cluster.Input
	Key           = cluster.Key
	Limits        = cluster.Limits
	Set           = cluster.Set
	Skew          = cluster.Skew
	SkewKind      = cluster.SkewKind
	Topic         = cluster.Topic
	Traffic       = cluster.Traffic
)

// The results of a simulation.
type (
	Broker        = cluster.Broker
	Choice        = cluster.Choice
	Copy          = cluster.Copy
	Course        = cluster.Course
	Dir           = cluster.Dir
	Held          = cluster.Held
	Profile       = cluster.Profile
	Result        = cluster.Result
	Return        = cluster.Return
	Share         = cluster.Share
	TopicReturn   = cluster.TopicReturn
	Workload      = cluster.Workload
	WorkloadTopic = cluster.WorkloadTopic
)

// Mistakes in the input.
type (
	Place    = cluster.Place
	Problem  = cluster.Problem
	Problems = cluster.Problems
)

// The kinds of skew.
const (
	Even    = cluster.Even
	Zipf    = cluster.Zipf
	Weights = cluster.Weights
	Keyed   = cluster.Keyed
)

// The format of a description, its default log directory, and its limits.
const (
	Format        = cluster.Format
	DefaultLogDir = cluster.DefaultLogDir
	MaxChanges    = cluster.MaxChanges
	MaxClasses    = cluster.MaxClasses
	MaxDirs       = cluster.MaxDirs
	MaxDraws      = cluster.MaxDraws
	MaxReplicas   = cluster.MaxReplicas
	MaxSize       = cluster.MaxSize
)

var (
	// ErrStopped is returned when a progress callback cancels a run.
	ErrStopped = cluster.ErrStopped
	// Levels are the usage thresholds, in percent of a log directory's size.
	Levels = cluster.Levels
	// SparseFiles is the assumption that preallocated files use no space.
	SparseFiles = cluster.SparseFiles
)

// Decode reads a cluster description in the format partsize-cluster/1.
func Decode(data []byte) (*Description, error) { return cluster.Decode(data) }

// IsDescription reports whether data is meant to be a cluster description.
func IsDescription(data []byte) bool { return cluster.IsDescription(data) }

// Load merges files and settings into one description. The error joins one [*Problem] per mistake.
//
// Deprecated: Use answer.Load.
func Load(in Input) (d *Description, warnings []string, err error) { return cluster.Load(in) }

// ReadFiles is [Load] for descriptions and the files that package inventory reads without a parser.
//
// Deprecated: Use answer.Load.
func ReadFiles(files []File) (d *Description, warnings []string, err error) {
	return cluster.Load(Input{Files: files})
}

// Sources returns the files that are not descriptions, for [inventory.Read].
func Sources(files []File) []inventory.Source { return cluster.Sources(files) }

// Run simulates a cluster with the placement of its seed. progress may be nil; if it returns false, Run stops with
// [ErrStopped]. Any other error joins one [*Problem] per mistake.
//
// Deprecated: Use answer.Ask with answer.Cluster.
func Run(d *Description, progress func(done, all int) bool) (*Result, error) {
	return cluster.Run(d, progress)
}

// Simulate simulates the topics of a description without placing them. progress and the error are as in [Run].
func Simulate(d *Description, progress func(done, all int) bool) (*Workload, error) {
	return cluster.Simulate(d, progress)
}

// UniformBrokers returns count brokers with IDs from 1 and one log directory each, assigned to the racks in turn.
func UniformBrokers(count, racks int, size calc.Bytes) []placement.BrokerSpec {
	return cluster.UniformBrokers(count, racks, size)
}

// Spread returns the most even, the median and the least even placement by size. ok is false if draws is empty.
func Spread(draws []Choice) (most, middle, least Choice, ok bool) { return cluster.Spread(draws) }

// Fulls counts the placements in which a log directory fills up, and returns the earliest and the latest such time.
func Fulls(draws []Choice) (n int, first, last calc.Millis) { return cluster.Fulls(draws) }

// OwnKey reports whether the cluster simulation controls a setting itself.
func OwnKey(key string) bool { return cluster.OwnKey(key) }

// ParseFactor parses the factor of a [Traffic] change.
func ParseFactor(text string) (num, den int64, err error) { return cluster.ParseFactor(text) }

// ParseSkew parses the syntax of [calc.ParseSkew].
func ParseSkew(text string) (Skew, error) { return cluster.ParseSkew(text) }

// ProblemsOf splits an error of this package into its problems.
func ProblemsOf(err error) (all []*Problem) { return cluster.ProblemsOf(err) }

// ProblemsJSON returns the JSON answer for invalid input.
func ProblemsJSON(err error, warnings []string) ([]byte, error) {
	return cluster.ProblemsJSON(err, warnings)
}

// MergeAssumptions joins two lists. For a key that both have, the first one's entry is kept.
func MergeAssumptions(first, second []calc.Assumption) []calc.Assumption {
	return cluster.MergeAssumptions(first, second)
}

// AssumptionsText formats assumptions as a section for a terminal. It is empty if there are none.
func AssumptionsText(assumed []calc.Assumption) string {
	var t layout.Terminal
	if layout.Assumptions(&t, assumed); t.Len() == 0 {
		return ""
	}
	return "\n" + t.String()
}

// Premise returns the clause ", assuming key=value" for the assumptions that can change a verdict most, or "".
func Premise(assumed []calc.Assumption, topics int) string { return cluster.Premise(assumed, topics) }

// TopicList names the first few of some topics: "topic a" or "topics a, b and c".
func TopicList(names []string) string { return cluster.TopicList(names) }

// Wrap breaks text into lines of at most 80 columns, with one prefix for the first line and another for the rest.
func Wrap(text, first, rest string) string { return format.Wrap(calc.Printable(text), first, rest) }

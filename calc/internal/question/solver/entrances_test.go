package solver

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// These functions are the short way into the package for its tests.

// Request is a sizing question.
type Request struct {
	// Input has the files, topics and settings. Its Settings may also contain the [Options] and the
	// options of the service.
	cluster.Input
	For     Target // "": the one of the three that is not specified
	Service string // ID of a managed service; "" for self-managed brokers
	Seeds   int    // the answer is for the worst of this many placements; with 0, it holds for 95 of 100
	// IgnoreSolved accepts a setting for the quantity to solve for, and ignores it. It is for forms
	// that keep all three values.
	IgnoreSolved bool
	// Assumed lists the inputs that the caller supplied in the user's place. The answer names them.
	Assumed []core.Assumption
}

// Load returns the scenario and the question of a request.
func Load(req Request) (*scenario.Scenario, Question) {
	s := scenario.Load(scenario.Request{Input: req.Input, ServiceID: req.Service, Assumed: req.Assumed})
	return s.WithOpenDisk(string(req.For)), Question{For: req.For, Seeds: req.Seeds, IgnoreSolved: req.IgnoreSolved}
}

// Solve is [SolveScenario] for a request.
func Solve(req Request, onProgress func(percent int) bool) (*Result, error) {
	in, q := Load(req)
	solution, err := SolveScenario(in, q, onProgress)
	return solution.Result, err
}

// Cluster is the cluster that a [Request] specifies.
type Cluster struct {
	*cluster.Description
	Warnings []string
	Assumed  []core.Assumption // about the service
}

// Describe turns a request into its cluster, without solving anything. The service's defaults apply;
// settings that only sizing uses are ignored. The error is as in [cluster.Merged.Review].
func Describe(req Request) (Cluster, error) {
	s, _ := Load(req)
	c, err := s.Cluster()
	if err == nil {
		c.ShareStorage()
	}
	return Cluster{c.Description, c.Warnings, append(c.Service.Assumptions(), slices.DeleteFunc(slices.Clone(cluster.Assumed(c.Description)),
		func(a core.Assumption) bool { return a.Key == "brokers" })...)}, err
}

package solver

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// Cluster is the cluster that a [Request] specifies.
type Cluster struct {
	*cluster.Description
	Warnings []string
	Assumed  []calc.Assumption // about the service
}

// Describe turns a request into its cluster, without solving anything. The service's defaults apply;
// settings that only sizing uses are ignored. The error is as in [cluster.Load].
func Describe(req Request) (Cluster, error) {
	s, _ := Load(req)
	c, err := s.Cluster()
	if err == nil {
		c.ShareStorage()
	}
	return Cluster{c.Description, c.Warnings, append(c.Service.Assumptions(), slices.DeleteFunc(slices.Clone(cluster.Assumed(c.Description)),
		func(a calc.Assumption) bool { return a.Key == "brokers" })...)}, err
}

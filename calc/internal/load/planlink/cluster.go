package planlink

import (
	"cmp"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
)

// Cluster is the cluster of a link's Cluster view.
type Cluster struct {
	Scenario    *scenario.Scenario
	Description *cluster.Description // without the files; incomplete if there are problems
	Problems    []scenario.FormProblem
	Warnings    []string
	Assumed     []core.Assumption
	Decimal     bool // sizes are shown in TB and not in TiB, as the disk size was entered
}

// LoadCluster adds the cluster of a link to an input. If hasFiles is true, files define the brokers and the topics, and
// the link has only their defaults.
func LoadCluster(state link.State, in scenario.Request, hasFiles bool) *Cluster {
	state = state.With(link.View, link.ClusterView)
	disk, _ := state.Settings.Given("disk")
	disk = cmp.Or(link.ClusterOption(state.Options, link.ClusterSize), disk)
	units := format.Choose(func(key string) (string, bool) { return disk, key == "disk" }).For(0, format.Decimal)
	c := &Cluster{Decimal: units == format.Decimal}
	if hasFiles {
		in.LinkDefaults = &state
		c.Scenario = scenario.Load(in)
		c.Description = c.Scenario.Input.Defaults.Description
		c.Problems = c.Scenario.Input.Defaults.Problems
		c.Warnings = c.Scenario.Input.Defaults.Warnings
		return c
	}

	d := withDefaultsOfView(Read(state))
	in.Plan, in.FieldOfLink = &d, fieldsOf(state, d)
	c.Scenario = scenario.Load(in)
	described, err := c.Scenario.Cluster()
	if err == nil {
		described.ShareStorage()
	}
	c.Description = described.Description
	c.Warnings = described.Warnings
	c.Assumed = described.Assumed
	for _, p := range cluster.ProblemsOf(err) {
		c.Problems = append(c.Problems, scenario.FormProblem{Field: c.Scenario.Input.FieldOf(p), Text: p.Says(), Cause: p})
	}
	return c
}

// withDefaultsOfView adds the limits and the path that the details of a Cluster view have. They change no figure.
func withDefaultsOfView(d planfile.Document) planfile.Document {
	if d.Baseline != nil { // they would count as changes
		return d
	}
	for _, key := range []string{link.ClusterFiles, link.ClusterMaps} {
		d.Cluster = d.Cluster.With(key, link.ClusterOption(d.Cluster, key))
	}
	if len(d.Cluster.Only(logDirs, "volumes")) == 0 {
		d.Cluster = d.Cluster.With(logDirs, cluster.CountedDir(0))
	}
	return d
}

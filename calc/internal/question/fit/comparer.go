package fit

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has what a solved size limit and a fix need to rely on the known traffic.

// Comparer compares today's cluster with the input and some further settings.
type Comparer interface {
	Verdict(settings conf.Edits) Compared
	// Disks only simulates the changed cluster, which is much faster. It returns nil if the settings are invalid.
	Disks(settings conf.Edits) *Cluster
}

// Compared is the verdict of a comparison. It fits only with the status ok, or if only OfFreedSpace withholds that.
type Compared struct {
	infer.LimitProbe
	Disks *Cluster // nil if the comparison is about one topic
	// The conditions of the verdict.
	Only             []brief.Part
	Premise          brief.Part
	ShrinksUsedSpace bool
	OfFreedSpace     []gap.Gap
}

// Result returns the simulation that is judged.
func (c *Cluster) Result() *cluster.Result { return c.result }

// AddWay says how full the disks of a comparison get before they settle.
func (c *Cluster) AddWay(d *brief.Draft) {
	if from := c.fromToday(); from.Way != nil {
		from.addWay(d)
	}
}

// MayBeFillingUp reports whether the throughput of some topic follows from a size that may not be that of its steady state.
func MayBeFillingUp(s *scenario.Scenario) bool {
	if s.Goals.SteadyToday || s.Goals.Growth > 0 {
		return false
	}
	hasYoungLogs := func(s *scenario.Scenario) bool { return cluster.YoungLogs(s.Described(scenario.Plan{})) != nil }
	return hasYoungLogs(s) || s.Input.IsCompared() && hasYoungLogs(s.BeforeChange())
}

// limitProbe returns [remedy.Search.Compare] for a topic. name is as in [Disks.typed].
func (d Disks) limitProbe(name string) func(change conf.Edits) infer.LimitProbe {
	return func(change conf.Edits) infer.LimitProbe {
		if d.Compare == nil || MayBeFillingUp(d.Scenario) {
			return infer.LimitProbe{}
		}
		return d.Compare.Verdict(d.typed(name, change)).LimitProbe
	}
}

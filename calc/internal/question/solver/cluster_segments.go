package solver

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// SegmentsOfCluster returns the setting for all topics of a simulated cluster that a solution would propose to roll segments sooner.
// matter is false unless it could free much of the space.
func SegmentsOfCluster(d *cluster.Description, result *cluster.Result) (setting core.Pair, matter bool) {
	s := &solver{topics: d, target: Disk}
	setting.Key, setting.Value, matter = s.smallerSegments(&attempt{topics: d, workload: workloadOf(result)})
	return setting, matter
}

package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// CostOfHardware returns the monthly cost of a cluster without simulating it. isKnown is false if its disks may change, or if a topic may
// use remote storage.
func CostOfHardware(s *scenario.Scenario, d *cluster.Description) (cost brief.Cost, isKnown bool) {
	mayBeTiered := func(t cluster.Topic) bool {
		return cluster.LogOf(d, &t).RemoteStorage || cluster.HasSetting(d, &t, "steps")
	}
	brokers := cluster.BrokersOf(d)
	if brokers.Autoscaling != nil || len(d.Changes) > 0 || slices.ContainsFunc(d.Topics, mayBeTiered) {
		return cost, false
	}
	cost, _ = Disks{Scenario: s, Goals: s.Goals, Cluster: brokers}.Price().(brief.Cost)
	return cost, true
}

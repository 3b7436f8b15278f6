package answer

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

// addDefaults lists the defaults that the line below the headline shows for a single topic. A broker config shows the defaults that
// apply, and the questions about all topics of some files list their own. It also explains the defaults of a service that follow from the input.
func (a *Answer) addDefaults(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	a.addServiceConditions(d, s)
	solvesRetention := a.solvesFor(sizing.Retention)
	if len(s.Input.Files) > 0 && (s.Input.Inventory.HasBroker || o.Selected < 0) {
		return
	}
	var topic cluster.Topic
	partitions, replication := true, true
	switch {
	case o.Selected >= 0 || len(o.Description.Topics) == 1:
		topic = o.Description.Topics[max(o.Selected, 0)]
		partitions, replication = cluster.Specified(&topic)
	case len(o.Description.Topics) == 0 && a.isSize() && len(a.ofSize().solution.Topics) == 1:
		// For "--for retention.bytes disk=2TB", the solver adds a topic with the common settings, and lists its counts itself.
	default:
		return
	}
	in := cluster.InputOf(o.Description, &topic)
	fit.ListDefaults(d, in, func(key string) bool {
		switch key {
		case "partitions":
			return partitions
		case "replication.factor":
			return replication
		}
		return in.IsSet(key) || key == "retention.ms" && solvesRetention
	})
}

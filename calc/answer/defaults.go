package answer

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

// addDefaults lists the defaults that the line below the headline shows for a single topic. A broker config shows the defaults that
// apply, and the questions about all topics of some files list their own.
func (a *Answer) addDefaults(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	topic := o.Selected
	if topic < 0 && len(o.Topics) == 1 {
		topic = 0
	}
	if topic < 0 || len(s.Files) > 0 && (s.Inventory.HasBroker || o.Selected < 0) {
		return
	}
	result, isSize := a.Detail.(*sizing.Result)
	solvesRetention := isSize && result.SolvedFor == sizing.Retention
	in := cluster.InputOf(o.Description, &o.Topics[topic])
	partitions, replication := cluster.Specified(&o.Topics[topic])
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

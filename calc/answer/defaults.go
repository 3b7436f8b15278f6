package answer

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addDefaults lists the defaults that the line below the headline shows for a single topic. A broker config shows the defaults that
// apply, and the questions about all topics of some files list their own.
func addDefaults(d *brief.Draft, s *scenario.Scenario, q Question, o scenario.Omissions) {
	topic := o.Selected
	if topic < 0 && len(o.Topics) == 1 {
		topic = 0
	}
	if topic < 0 || len(s.Files) > 0 && (s.Inventory.HasBroker || o.Selected < 0) {
		return
	}
	_, isSize := q.(Size)
	in := cluster.InputOf(o.Description, &o.Topics[topic])
	partitions, replication := cluster.Specified(&o.Topics[topic])
	fit.ListDefaults(d, in, func(key string) bool {
		switch key {
		case "partitions":
			return partitions
		case "replication.factor":
			return replication
		}
		mayBeSolved := isSize && strings.HasPrefix(key, "retention.") // the solver lists it if it is not
		return in.IsSet(key) || mayBeSolved
	})
}

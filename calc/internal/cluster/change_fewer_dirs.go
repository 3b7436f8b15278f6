package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
)

// LosesDirs reports whether a broker that stays has fewer log directories after a change.
func LosesDirs(old, now usage.Cluster) bool {
	counts := make(map[int32]int, len(old.Brokers))
	for _, b := range old.Brokers {
		counts[b.ID] = len(b.Dirs)
	}
	return slices.ContainsFunc(now.Brokers, func(b placement.BrokerSpec) bool { return len(b.Dirs) < counts[b.ID] })
}

package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// NamedRemovals is [cluster.NamedRemovals] for the input.
func (in *Input) NamedRemovals() []int32 { return cluster.NamedRemovals(in.Settings) }

// rejectCountBesideRemoval reports a change that both names the brokers to remove and sets their number, even today's.
func (r *reader) rejectCountBesideRemoval(changes []core.Pair) {
	if removal := link.Pairs(changes).Only(cluster.RemoveBrokerKey); len(removal) > 0 && names.HasKey(changes, "brokers") {
		r.in.reject(cluster.CountBesideRemoval(removal[0]))
	}
}

// rejectSecondRemoval reports settings that name the brokers to remove twice, and differently. If the last one won, replicas could move to
// the brokers of the first.
func (r *reader) rejectSecondRemoval(settings []core.Pair) {
	removals := link.Pairs(settings).Only(cluster.RemoveBrokerKey)
	var all []int32
	differs := false
	for _, p := range removals {
		ids := cluster.NamedRemovals([]core.Pair{p})
		differs = differs || !slices.Equal(ids, cluster.NamedRemovals(removals))
		all = append(all, ids...)
	}
	if !differs {
		return
	}
	var ids []string
	for _, id := range slices.Compact(slices.Sorted(slices.Values(all))) {
		ids = append(ids, strconv.Itoa(int(id)))
	}
	r.in.reject(invalid(removals[len(removals)-1], "is specified more than once",
		fmt.Sprintf("name all brokers in one list: remove_broker=%s", strings.Join(ids, ","))))
}

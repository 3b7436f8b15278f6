package cluster

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// RemoveBrokerKey is the setting that names the brokers to empty, such as 2 or 2,5.
const RemoveBrokerKey = "remove_broker"

// RemovedBrokers returns the IDs of the brokers that the settings remove, in ascending order. It is nil unless the input shows where
// some replicas are.
func RemovedBrokers(d *Description) (ids []int32) {
	for _, b := range d.reassignment.removed {
		ids = append(ids, b.ID)
	}
	slices.Sort(ids)
	return ids
}

// withRemovedBrokers returns the brokers during a reassignment.
func (d *Description) withRemovedBrokers() []placement.BrokerSpec {
	return slices.Concat(d.Brokers, d.reassignment.removed)
}

// PositionsOf returns the index that each broker had before any were removed, and their number then. Values that are listed for the
// brokers in turn follow it.
func PositionsOf(d *Description) (positions []int, all int) {
	if r := &d.reassignment; len(r.positions) == len(d.Brokers) {
		return r.positions, len(d.Brokers) + len(r.removed)
	}
	for i := range d.Brokers {
		positions = append(positions, i)
	}
	return positions, len(d.Brokers)
}

// knowsReplicas reports whether the input shows where some replicas are.
func (l *loader) knowsReplicas() bool {
	return slices.ContainsFunc(l.Description.Topics, func(t Topic) bool {
		return t.Assignment != nil || l.filed[t.Name].Assignment != nil || l.Description.realCluster.lists(t.Name)
	})
}

// resize changes the number of brokers. New brokers are empty.
func (l *loader) resize(count int) {
	if count > len(l.Description.Brokers) || !l.knowsReplicas() {
		l.Description.Brokers = BrokersOf(l.Description).Resized(count).Brokers
		return
	}
	_, removed := BrokersOf(l.Description).Shrunk(count)
	l.remove(idsOf(removed))
}

func idsOf(brokers []placement.BrokerSpec) []int32 {
	return convert(brokers, func(b placement.BrokerSpec) int32 { return b.ID })
}

// remove takes some brokers out of the cluster. [loader.reassignReplicas] then moves their replicas.
func (l *loader) remove(ids []int32) {
	r, all := &l.Description.reassignment, l.Description.Brokers
	l.Description.Brokers, r.RemovesBrokers = nil, true
	for i, b := range all {
		if slices.Contains(ids, b.ID) {
			r.removed = append(r.removed, b)
		} else {
			l.Description.Brokers, r.positions = append(l.Description.Brokers, b), append(r.positions, i)
		}
	}
}

// CountBesideRemoval is the problem of a change that has both brokers and [RemoveBrokerKey].
func CountBesideRemoval(removal conf.Edit) *units.FieldError {
	return &units.FieldError{
		Key: removal.Key, Value: removal.Value, Problem: "conflicts with another number of brokers in the same change",
		Hint: "use only one of them; to replace a broker, first add the new one to the cluster, and scan again",
	}
}

// removeNamed applies [RemoveBrokerKey]. count is the setting brokers, or 0.
func (l *loader) removeNamed(p conf.Edit, count int) {
	const mostListed = 30
	reject := func(problem, hint string) {
		l.reject("", &units.FieldError{Key: p.Key, Value: p.Value, Problem: problem, Hint: hint})
	}
	ids, existing := parseBrokerIDs(p.Value), slices.Sorted(slices.Values(idsOf(l.Description.Brokers)))
	unknown := slices.IndexFunc(ids, func(id int32) bool { return !slices.Contains(existing, id) })
	switch {
	case ids == nil:
		reject("is not a list of broker IDs", "write remove_broker=2, or remove_broker=2,5")
	case !l.knowsReplicas():
		remaining := "N" //text:no
		if !l.Description.brokersAssumed && len(l.Description.Brokers) > len(ids) {
			remaining = strconv.Itoa(len(l.Description.Brokers) - len(ids))
		}
		reject("needs the real replicas, which the input does not show",
			fmt.Sprintf(`set brokers=%s instead, or use the snapshot of "partsize scan --save" as today's cluster`, remaining))
	case count > 0 && count != len(l.Description.Brokers):
		l.reject("", CountBesideRemoval(p))
	case unknown >= 0:
		listed := textfmt.First(convert(existing, func(id int32) string { return strconv.Itoa(int(id)) }), mostListed)
		reject(fmt.Sprintf("the cluster has no broker %d", ids[unknown]), fmt.Sprintf("its IDs are %s", textfmt.And(listed)))
	case len(ids) == len(existing):
		reject("leaves no broker for the replicas", "first add the new brokers to the cluster, and scan again")
	default:
		l.remove(ids)
		l.Description.reassignment.isNamed = true
	}
}

// NamedRemovals returns the IDs that [RemoveBrokerKey] has among some settings, in ascending order. It is nil without a valid list.
func NamedRemovals(settings conf.Edits) []int32 {
	return parseBrokerIDs(valueOf(settings, RemoveBrokerKey))
}

// closeEmptiedBrokers keeps new replicas away from the brokers that a running reassignment takes all replicas from.
func (l *loader) closeEmptiedBrokers() {
	loses, keeps := map[int32]bool{}, map[int32]bool{}
	for _, t := range l.Description.realCluster.topics {
		for n, ids := range t.Replicas {
			for _, id := range ids {
				keeps[id] = true
			}
			for _, id := range t.Removing[n] {
				loses[id] = true
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(loses)) {
		if today := l.Description.realCluster.today; !keeps[id] && !l.Description.realCluster.isDown(id) {
			today.Closed = append(today.Closed, id)
		}
	}
}

// parseBrokerIDs returns the different IDs of a list, or nil if it is invalid.
func parseBrokerIDs(list string) (ids []int32) {
	for text := range textfmt.SplitList(list) {
		id, err := strconv.ParseUint(text, 10, 31)
		if err != nil {
			return nil
		}
		ids = append(ids, int32(id))
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

package cluster

import (
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// addReportedRacks takes the racks from the brokers' configs, if all running brokers report one, or all report that they have none.
func (l *loader) addReportedRacks() {
	v, reported := &l.Description.realCluster, ReportedRacks(l.Inventory)
	if len(reported) == 0 || len(l.Description.Brokers) == 0 {
		return
	}
	racks, racked := map[int32]string{}, 0
	for _, b := range l.Description.Brokers {
		if rack, isReported := reported[b.ID]; isReported {
			racks[b.ID], racked = rack, racked+min(len(rack), 1)
		} else if !v.isDown(b.ID) {
			return
		}
	}
	if racked != 0 && racked != len(racks) {
		return
	}
	if !v.knowsRacksOf(l.Description.Brokers) { // a snapshot or a description comes first
		v.racks = racks
	}
	if maps.Equal(v.racks, racks) {
		l.Use.Parts |= inventory.RackCounts
	}
}

// applyRealRacks puts the brokers into their real racks, if all are known. Only a different number of racks is a what-if.
func (l *loader) applyRealRacks() {
	if v := &l.Description.realCluster; v.today != nil {
		v.today.AssumesRacks = !v.oneRack && !v.knowsRacksOf(l.Description.Brokers)
	}
	names := slices.Compact(slices.Sorted(maps.Values(l.Description.realCluster.racks)))
	typed, _ := parseCount(valueOf(l.Use.Overrides, "racks"))
	if len(names) == 0 || slices.Max(names) == "" || typed > 0 && typed != len(names) || !l.Description.realCluster.knowsRacksOf(l.Description.Brokers) {
		return
	}
	if l.Description.realCluster.today != nil {
		l.Description.realCluster.today.KnowsRacks = true
	}
	for i := range l.Description.Brokers {
		b := &l.Description.Brokers[i]
		rack, known := l.Description.realCluster.racks[b.ID]
		if !known {
			rack = l.Description.realCluster.likelyRack(b.ID, names)
		}
		b.Rack, b.Racked = rack, rack != ""
	}
}

// knowsRacksOf reports whether the files show the rack of each broker that runs, or that it has none.
func (v *realCluster) knowsRacksOf(brokers []placement.BrokerSpec) bool {
	return !slices.ContainsFunc(brokers, func(b placement.BrokerSpec) bool {
		_, known := v.racks[b.ID]
		return !known && !v.isDown(b.ID)
	})
}

// assumedRacks returns [Delta.AssumedRacks].
func assumedRacks(d *Description) int {
	if v := &d.realCluster; d.reassignment.removed == nil || v.today == nil || v.oneRack || v.knowsRacksOf(d.withRemovedBrokers()) {
		return 0
	}
	return len(usage.Cluster{Brokers: d.withRemovedBrokers()}.Racks())
}

// likelyRack returns the rack that most partitions of a stopped broker lack, or else a rack of its own. No move depends on it.
func (v *realCluster) likelyRack(stopped int32, names []string) string {
	peers, partitions := map[string]int{}, 0
	for _, t := range v.topics {
		for _, ids := range t.Replicas {
			if !slices.Contains(ids, stopped) {
				continue
			}
			partitions++
			for _, id := range ids {
				if rack, known := v.racks[id]; known {
					peers[rack]++
				}
			}
		}
	}
	if rack := slices.MinFunc(names, func(a, b string) int { return peers[a] - peers[b] }); 4*peers[rack] <= partitions || len(names) == 1 {
		return rack
	}
	return "broker-" + strconv.Itoa(int(stopped))
}

// contradictsRacksOf reports whether some brokers share racks in another way than the files show.
func (v *realCluster) contradictsRacksOf(brokers []placement.BrokerSpec) bool {
	pairs, actual, planned := map[[2]string]bool{}, map[string]bool{}, map[string]bool{}
	for _, b := range brokers {
		if rack, known := v.racks[b.ID]; known {
			pairs[[2]string{rack, b.Rack}], actual[rack], planned[b.Rack] = true, true, true
		}
	}
	return len(pairs) != len(actual) || len(pairs) != len(planned)
}

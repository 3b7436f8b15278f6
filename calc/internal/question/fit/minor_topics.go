package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps remarks on very small topics off a first screen.

// isMinor reports whether some topics have at most 3 % of the data.
func isMinor(part, all units.Bytes) bool { return part > 0 && part <= all/100*3 }

func isRecordSize(a core.Assumption) bool { return a.Key == "record.value" }

// IgnoresRecordSize reports whether a record size is assumed only for minor topics.
func IgnoresRecordSize(w *cluster.Workload) bool {
	isAssumed := make([]bool, len(w.Profiles))
	for i := range w.Profiles {
		isAssumed[i] = slices.ContainsFunc(w.Profiles[i].Scenario.Assumed(), isRecordSize)
	}
	var assumed, all units.Bytes
	for _, t := range w.Topics {
		for _, i := range t.Profiles {
			size := outcome.Times(w.Profiles[i].Peak, int64(t.Replication))
			all = intmath.Add(all, size)
			if isAssumed[i] {
				assumed = intmath.Add(assumed, size)
			}
		}
	}
	return isMinor(assumed, all)
}

// isMinorDelay reports whether a fault is only that the segments of minor topics roll late.
func isMinorDelay(found []sharedFault, topics []*equalTopics) bool {
	var late, all units.Bytes
	for _, t := range found {
		if stay, isLate := t.fault.Fault.(explain.Outlives); !isLate || stay.Compacted || stay.Delay.Kind != outcome.WholeSegments {
			return false
		}
		late = intmath.Add(late, outcome.Times(t.bytes, int64(len(t.names))))
	}
	for _, t := range topics {
		all = intmath.Add(all, outcome.Times(t.bytes, int64(len(t.names))))
	}
	return isMinor(late, all)
}

package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the doubts of a bound about the disks that disk.used lists. Each disk keeps its own unexplained bytes, and those of a drained
// broker come on top.

// ifAlwaysSettled returns by how much the level rises if some topics have their settled size all along. It is negative if the level falls.
func (b bounded) ifAlwaysSettled(includes func(usage.Topic) bool) units.Bytes {
	w, settled := *b.e.Workload, b.e.Workload.Settled()
	if b.worst.IsSettled || !slices.ContainsFunc(w.Topics, includes) {
		return 0
	}
	w.Topics, w.Profiles = slices.Clone(w.Topics), slices.Clone(w.Profiles)
	constant := map[int]int{}
	for i := range w.Topics {
		if !includes(w.Topics[i]) {
			continue
		}
		w.Topics[i].Profiles = slices.Clone(w.Topics[i].Profiles)
		for n, profile := range w.Topics[i].Profiles {
			if _, known := constant[profile]; !known {
				constant[profile], w.Profiles = len(w.Profiles), append(w.Profiles, usage.Profile{Peak: settled.Profiles[profile].Peak})
			}
			w.Topics[i].Profiles[n] = constant[profile]
		}
	}
	with, err := b.e.Worst(usage.LogDir, b.worst.Failure)
	without, otherErr := usage.Evaluate(&w, b.e.Placement).Worst(usage.LogDir, b.worst.Failure)
	if err != nil || otherErr != nil { // as in [bounded.judge]
		return b.worst.Size
	}
	return without.Peak - min(with.Peak, b.worst.Peak)
}

// freedForAWhile returns the data of the named topics that the level lacks only during their cuts, and their fewest replicas.
func (b bounded) freedForAWhile() (_ units.Bytes, replicas int) {
	dips := map[string]bool{}
	for i := range b.changed.Topics {
		if t := &b.changed.Topics[i]; !cluster.IsDiskUsage(t) && cluster.PhasesOf(b.changed, t).Dips() {
			dips[t.Name], replicas = true, min(cmp.Or(replicas, t.Replication), t.Replication)
		}
	}
	relief, all := max(b.ifAlwaysSettled(func(t usage.Topic) bool { return dips[t.Name] }), 0), b.e.Placement.Used.Total()
	return units.Bytes(intmath.MulDiv(int64(all), int64(relief), int64(max(b.counted(all), 1)))), replicas
}

func (b bounded) isUsedSpace(t usage.Topic) bool {
	used := cluster.DiskUsageOf(b.changed)
	return used != nil && used.Name == cmp.Or(t.Name, cluster.DefaultTopic)
}

// asUneven is what the figures assume about the topics on the disks of a list.
type asUneven struct{}

func (asUneven) Phrase(w brief.Words) brief.Phrase {
	return w.Say("each topic is as uneven as the disks")
}

// ofListedDisks returns the doubts about where the data of a list is.
func (b bounded) ofListedDisks() []doubt {
	u, settled, scan := b.e.Placement.Used, b.e.Workload.Settled(), gap.Run("partsize scan")
	unexplained := max(b.Most-b.Counted, 0) // what the figures lack of the bound
	// avoided is what the named topics lack, if compared with the unexplained space. capped is its part that the figures keep off the fullest disk.
	var stored, avoided, capped units.Bytes
	avoid := func(data units.Bytes, replicas int) {
		if avoided = intmath.Add(avoided, data); u.Rest.Name != "" { // beside a rest, no disk has more than one copy
			capped += max(b.counted(data)-max(data/units.Bytes(max(replicas, 1)), b.even(data)), 0)
		}
	}
	avoid(b.freedForAWhile())
	for _, t := range settled.Topics {
		held, exists := u.Topics[cmp.Or(t.Name, cluster.DefaultTopic)]
		size, isUsedSpace := cluster.PeakOf(settled, t), b.isUsedSpace(t)
		if most := b.Raised(units.Bytes(intmath.Mul(int64(held.OneCopy()), int64(held.Replication)))); !isUsedSpace && size < most-most/100 {
			avoid(most-size, t.Replication)
		}
		if !b.worst.IsSettled && (!isUsedSpace || b.Most == b.Follows) {
			size = cluster.PeakOf(b.e.Workload, t)
		}
		if exists || isUsedSpace {
			stored = intmath.Add(stored, size)
		}
	}

	// The fullest disk has an even share of the explained data, unless its excess leaves no room for that.
	excess, total := u.Excess(), u.Total()-u.Overstated
	rest := intmath.Mul(int64(u.Rest.OneCopy), int64(u.Rest.Replication))
	explained := int64(total) - rest
	possible, least := intmath.Mul(int64(slices.Max(u.ByLevel(total))-excess), int64(len(u.Levels))), b.even(avoided)
	uneven := doubt{clause: asUneven{}, gap: ListedGap("the topics on the fullest disk", "", scan)}
	moves := b.e.Placement.EvensOut() || b.e.Placement.Balanced
	if excess > 0 && possible < explained && b.atMost(avoided) > least {
		least = units.Bytes(intmath.MulDiv(int64(least), possible, explained))
		uneven = doubt{clause: b.Say("the fullest broker's excess belongs to these topics"), gap: ListedGap("why the disks differ", "", scan), evidence: brief.Excess(excess)}
	}
	uneven.more = max(b.atMost(avoided)-capped-least, 0)

	moved := doubt{clause: b.Say("the fullest broker's excess can be moved"), gap: ListedGap("why the disks differ", "", scan)}
	if moved.more = b.atMost(stored) - b.counted(stored); moved.more > 0 && (excess == 0 || cluster.CanEvenOut(b.changed)) {
		moved.clause, moved.gap = b.Say("the moves also even out the other disks"), ListedGap("moves between the remaining brokers", "", gap.Advise(brief.AsTyped(brief.Balancing)))
	} else if excess > 0 && moved.more == 0 && moves { // no replicas explain it, so no move takes it away
		all := intmath.Add(stored, intmath.Add(avoided, unexplained))
		unmoved := slices.Max(u.ByLevel(all)) - b.e.Placement.OnFullest(onAverage(all, b.e, usage.Case{Fullest: b.worst.Fullest}))
		among := total // the figures spread it with this data
		if b.e.Placement.HasUnequalRacks() {
			among = max(total/units.Bytes(len(b.e.Placement.Racks())), slices.Max(u.ByLevel(total)))
		}
		spread := units.Bytes(intmath.MulDiv(int64(b.counted(all)), int64(excess), int64(max(among, 1))))
		moved.more, moved.evidence = max(min(excess-spread, unmoved), 0), brief.Excess(excess)
	}
	equal := doubt{clause: b.Say("topics cause the differences between the disks"), gap: ListedGap("why the disks differ", "", scan)}
	equal.more = max(b.ofAddedReplicas(stored), b.ofSurvivors(intmath.Add(stored, intmath.Add(avoided, unexplained))))
	return []doubt{uneven, moved, equal}
}

// ofAddedReplicas returns what the fullest disk gains if it gets its even share of further replicas. The figures give it at most one copy of all data.
func (b bounded) ofAddedReplicas(stored units.Bytes) units.Bytes {
	u := b.e.Placement.Used
	var added units.Bytes
	for _, t := range b.e.Workload.Topics {
		name := cmp.Or(t.Name, cluster.DefaultTopic)
		held := u.Topics[name]
		if name == u.Rest.Name {
			held = usage.Held{Replication: u.Rest.Replication, Partitions: []units.Bytes{u.Rest.OneCopy}}
		}
		added = intmath.Add(added, units.Bytes(intmath.Mul(int64(held.OneCopy()), int64(max(t.Replication-held.Replication, 0)))))
	}
	if total := u.Total() - u.Overstated; added > 0 && !b.e.Placement.EvensOut() && !b.e.Placement.Balanced && len(b.e.Placement.Dirs) == len(u.Levels) {
		onEach := intmath.Add(intmath.Mul(int64(slices.Max(u.ByLevel(total))), int64(len(u.Levels))), int64(added))
		return max(units.Bytes(intmath.MulDiv(int64(b.even(stored)), onEach, int64(intmath.Add(total, added))))-b.counted(stored), 0)
	}
	return 0
}

// ofSurvivors returns what other files can add after a failure that leaves each broker one copy of all data. The figures make those equally full.
func (b bounded) ofSurvivors(data units.Bytes) units.Bytes {
	if lost := b.e.Placement.LeavesOneCopy(b.worst.Failure); lost > 0 && !b.e.Placement.Balanced {
		return max(b.e.Placement.Used.AfterDrain(b.even(data), len(b.e.Placement.Dirs)-lost)-b.even(data), 0)
	}
	return 0
}

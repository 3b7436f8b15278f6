package pullrequest

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
)

// This file applies a change of brokers and volumes as its tool does.

// keepPoolOrder puts the old pools first and in their old order, so that added ones do not take the IDs of their brokers.
func (s *side) keepPoolOrder(before *side) {
	rank := map[string]int{} // below 0 for the old pools
	for i, p := range slices.Backward(before.scenario.Input.Inventory.Pools) {
		rank[p.Name] = i - len(before.scenario.Input.Inventory.Pools)
	}
	slices.SortStableFunc(s.scenario.Input.Inventory.Pools, func(a, b inventory.Pool) int { return rank[a.Name] - rank[b.Name] })
}

// refuseStorage gives each pool whose change of storage is refused its old volumes. A volume that the change shrinks has the
// smaller size, because the pool may be created again with it.
//
// Source: StorageDiff and KafkaPool of Strimzi. Kubernetes accepts no change to the claim templates of a StatefulSet.
func (s *side) refuseStorage(before *side, changes []*resourceChange) (departures []Departure) {
	for i := range s.scenario.Input.Inventory.Pools {
		now := &s.scenario.Input.Inventory.Pools[i]
		old := poolNamed(before.scenario.Input.Inventory.Pools, now.Name)
		if old == nil {
			continue
		}
		volumes := slices.Clone(old.Volumes)
		for k := range volumes {
			if v := sameVolume(now, old, k); v != nil && v.Bytes < volumes[k].Bytes {
				volumes[k] = *v
			}
		}
		d, refused := refusalOf(now.Name, changes)
		if !slices.Equal(volumes, old.Volumes) {
			d.Outcome = CannotShrink
		} else if !refused {
			continue
		}
		now.Volumes = volumes
		departures = append(departures, d)
	}
	return departures
}

// keepFixedVolumes gives each volume that grows its old size, if its storage class does not allow that.
//
// Source: PvcReconciler of Strimzi, which only warns. Kubernetes rejects the change of such a claim.
func (s *side) keepFixedVolumes(before *side) (departures []Departure) {
	for _, old := range before.scenario.Input.Inventory.Pools {
		now := poolNamed(s.scenario.Input.Inventory.Pools, old.Name)
		if now == nil {
			continue
		}
		written := now.Volumes
		now.Volumes = slices.Clone(written)
		for k := range old.Volumes {
			if v := sameVolume(now, &old, k); v != nil && v.Fixed {
				v.Bytes = min(v.Bytes, old.Volumes[k].Bytes)
			}
		}
		if !slices.Equal(now.Volumes, written) {
			departures = append(departures, Departure{Outcome: CannotGrow, Pool: now.Name})
		}
	}
	return departures
}

// keepIgnored gives the pools their old brokers and volumes if the tool ignores a change of them, or is paused. A change of
// the brokers' settings that it may ignore is a gap.
func (s *side) keepIgnored(before *side, resources []inventory.Resource) (departures []Departure, gaps []gap.Gap) {
	for _, r := range resources {
		if r.Topic != "" || r.Ignored == nil {
			continue
		}
		for i := range s.scenario.Input.Inventory.Pools {
			now := &s.scenario.Input.Inventory.Pools[i]
			written, old := *now, cmp.Or(poolNamed(before.scenario.Input.Inventory.Pools, now.Name), now)
			if slices.Contains(r.Ignored, "disk") && !lacksVolume(now, old) {
				now.Volumes = old.Volumes
			}
			if slices.Contains(r.Ignored, "brokers") {
				now.Brokers = min(now.Brokers, old.Brokers)
			}
			if keepsVolumes := fmt.Sprint(written.Volumes) != fmt.Sprint(now.Volumes); keepsVolumes || written.Brokers != now.Brokers {
				departures = append(departures, Departure{Outcome: Unaltered, Tool: r.Tool, Pool: now.Name, From: r.Address, KeepsVolumes: keepsVolumes})
			}
		}
		if slices.Contains(r.Ignored, "config") && !sameSettings(before.scenario.Input.Inventory.Broker, s.scenario.Input.Inventory.Broker) {
			gaps = append(gaps, gap.Gap{
				Missing: fmt.Sprintf("the broker settings of %s, which is paused or ignores changes", shown(r.Address)), Of: r.File,
				Next: gap.Do("check that the new settings are applied"),
			})
		}
	}
	return departures, gaps
}

// ClaimEdit is what a changed field does to the volume claims of a StatefulSet that is created again.
type ClaimEdit uint8

// The edits, the most severe first.
const (
	MayDetach   ClaimEdit = iota // the brokers may not find their data
	KeepsClaims                  // only the claims of new brokers differ
	Resizes
)

//text:no
var (
	claimSizes      = namesOf("persistence>size requests>storage")
	claimProperties = namesOf("apiVersion kind labels annotations selector storageClass storageClassName accessMode accessModes")
)

func (f fieldChange) claimEdit() ClaimEdit {
	switch {
	case claimSizes.endsPath(f.path):
		return Resizes
	case slices.ContainsFunc(f.path, func(key string) bool { return claimProperties[strings.ToLower(key)] }):
		return KeepsClaims
	}
	return MayDetach
}

// refusalOf reports whether the storage of a pool changes in a field that its tool cannot change.
func refusalOf(pool string, changes []*resourceChange) (d Departure, refused bool) {
	d = Departure{Outcome: StorageRefused, Pool: pool}
	for _, c := range changes {
		if c.resource().Pool != pool || c.old == nil || c.now == nil {
			continue
		}
		d.Tool = c.resource().Tool
		if fields := c.fields(); fields != nil {
			worst := slices.MinFunc(fields, func(a, b fieldChange) int { return cmp.Compare(a.claimEdit(), b.claimEdit()) })
			d.Cause = shown(pathText(worst.path))
			d.Edit = worst.claimEdit()
			return d, true
		}
	}
	return d, false
}

func poolNamed(pools []inventory.Pool, name string) *inventory.Pool {
	if i := slices.IndexFunc(pools, func(p inventory.Pool) bool { return p.Name == name }); i >= 0 {
		return &pools[i]
	}
	return nil
}

// sameVolume returns the volume of a pool that has the ID of the other's volume number i, or else its position. It may be nil.
func sameVolume(p, other *inventory.Pool, i int) *inventory.Volume {
	id := other.Volumes[i].ID
	for k, v := range p.Volumes {
		if id != nil && v.ID != nil && *id == *v.ID || (id == nil || v.ID == nil) && k == i {
			return &p.Volumes[k]
		}
	}
	return nil
}

// lacksVolume reports whether a pool lacks one of the other's volumes.
func lacksVolume(p, other *inventory.Pool) bool {
	for i := range other.Volumes {
		if sameVolume(p, other, i) == nil {
			return true
		}
	}
	return false
}

// lostStorage returns a gap for each pool that loses brokers or volumes, because Kafka moves no replica by itself. A volume
// claim is named after its pool and its ID, so the same size under another name is an empty disk. reassigned reports that
// the user plans a reassignment.
func lostStorage(before, after *inventory.Inventory, oldResources []inventory.Resource, reassigned bool) (gaps []gap.Gap) {
	// Strimzi keeps the volumes of a Kafka resource for a new pool with the name kafka.
	const migrated = "kafka" //text:no
	isNew := func(p inventory.Pool) bool { return poolNamed(before.Pools, p.Name) == nil }
	moveFirst := gap.Advise("placement=balanced, after a reassignment")
	brokersAreEmpty := reassigned || removesOnlyEmptyBrokers(before, after)
	for i := range before.Pools {
		old := &before.Pools[i]
		now := poolNamed(after.Pools, old.Name)
		isCluster := slices.ContainsFunc(oldResources, func(r inventory.Resource) bool { return r.Address == "Kafka "+old.Name }) //text:no
		if successor := poolNamed(after.Pools, migrated); isCluster && now == nil && successor != nil && isNew(*successor) {
			now = successor
		}
		add := func(missing string, next gap.Next) {
			gaps = append(gaps, gap.Gap{Missing: fmt.Sprintf(missing, textfmt.Shown(old.Name)), Of: old.Name, Next: next})
		}
		lose := func(missing string, next gap.Next) {
			add(missing, next)
			gaps[len(gaps)-1].Loses = true
		}
		inKubernetes := old.Volumes != nil && !slices.Contains([]string{".tf", ".json"}, path.Ext(old.File))
		switch {
		case now == nil && !inKubernetes: // see unaccounted
		case now == nil && slices.ContainsFunc(after.Pools, isNew):
			lose("the replicas of the pool %s, which are lost when a new pool replaces it", gap.Advise("a reassignment while both pools exist"))
		case now == nil:
			if !brokersAreEmpty {
				add("the replicas of the pool %s, which is removed", moveFirst)
			}
		case (old.Volumes == nil) != (now.Volumes == nil), (old.Brokers == 0) != (now.Brokers == 0):
			add("the size of the pool %s, which only one side specifies", NextStep(""))
		case lacksVolume(now, old) && lacksVolume(old, now):
			lose("the replicas on a volume of the pool %s, which are lost when it gets another ID", gap.Advise("a reassignment while both volumes exist"))
		case lacksVolume(now, old) && !reassigned:
			add("the replicas on the volume that the pool %s loses", moveFirst)
		case now.Brokers < old.Brokers && !brokersAreEmpty:
			add("the replicas on the brokers that the pool %s loses", moveFirst)
		}
	}
	return gaps
}

// removesOnlyEmptyBrokers reports whether the running cluster shows that the brokers which remain have all replicas. A pool
// loses its highest IDs, but nothing shows which IDs belong to which of several pools.
func removesOnlyEmptyBrokers(before, after *inventory.Inventory) bool {
	var remaining int64
	for _, p := range before.Pools {
		if now := poolNamed(after.Pools, p.Name); now != nil {
			remaining += min(p.Brokers, now.Brokers)
		}
	}
	needed := map[int32]bool{}
	for _, t := range before.Topics {
		for _, ids := range t.Replicas {
			for _, id := range ids {
				needed[id] = true
			}
		}
	}
	if len(needed) == 0 {
		return false
	}
	if len(before.Pools) > 1 {
		return int64(len(needed)) == remaining
	}
	ids := slices.Sorted(maps.Keys(needed))
	highest := ids[len(ids)-1]
	if len(before.LogDirs) == 0 { // an ID between the others may be that of an empty broker
		return int64(highest-ids[0]) < remaining
	}
	for _, dir := range before.LogDirs {
		if dir.Broker < highest {
			needed[dir.Broker] = true
		}
	}
	return int64(len(needed)) <= remaining
}

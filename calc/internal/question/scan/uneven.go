package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/balance"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file finds disks that a reassignment would relieve. It needs only today's sizes.

// leastUneven is the minimum size by which the fullest disk must exceed the average to be worth a finding.
const leastUneven = 64 * units.MiB

// mostBalanced is the largest total size that is balanced, 1 EiB. It leaves room for sums in 64 bits.
const mostBalanced units.Bytes = 1 << 60

// spread is how the data is spread over the volumes.
type spread struct {
	fullest, emptiest *volume
	helps             bool         // balancing takes a tenth from the fullest
	balanced          brief.Level  // of the fullest volume afterwards, if it helps
	mostFreed         *units.Bytes // on the fullest volume, if whole replicas are too large for balancing to help
}

// level returns the usage of a volume.
func (v *volume) level() brief.Level { return brief.Level{Bytes: v.used(), Size: v.total} }

// isLeftOutOfBalance reports whether a volume would look emptier than it is, or cannot take replicas.
func (m *model) isLeftOutOfBalance(v *volume) bool {
	return m.isPartial(v) || isOnlyController(v.dirs[0].Broker)
}

func (m *model) isAllCordoned(v *volume) bool {
	return !slices.ContainsFunc(v.dirs, func(d *logDir) bool { return !m.IsCordoned(d.Broker, d.LogDir) })
}

// countsInAverage reports whether a volume has a part in the usage that balancing would reach.
func (m *model) countsInAverage(v *volume) bool {
	return !m.isLeftOutOfBalance(v) && !m.isAllCordoned(v)
}

// findSpread returns the fullest and the emptiest volume, and the effect of balancing. It is nil unless several volumes are known with all
// their replicas, and nothing has failed.
func (m *model) findSpread() *spread {
	spansBrokers := func(v *volume) bool { return v.dirs[0].Broker != v.dirs[len(v.dirs)-1].Broker }
	volumes := slices.DeleteFunc(slices.Clone(m.volumes), m.isLeftOutOfBalance)
	// The planner gives each disk to one broker. And after a failure, the recovery comes before any balancing.
	if len(volumes) < 2 || m.anyHasFailed() || slices.ContainsFunc(volumes, spansBrokers) {
		return nil
	}
	disks, loads := m.balancedDisks(volumes)
	var used, size units.Bytes
	for i, load := range loads {
		used = sum(used, load)
		size = sum(size, units.Bytes(disks[i].Weight))
	}
	if used == 0 || max(used, size) > mostBalanced { // there is nothing to balance, or the sums could overflow
		return nil
	}
	const million = int64(1_000_000)
	share := func(i int) int64 { return scaled(million, loads[i], units.Bytes(disks[i].Weight)) }
	ends := func() (emptiest, fullest int) {
		for i := range loads {
			if !disks[i].Closed && (disks[emptiest].Closed || share(i) < share(emptiest)) {
				emptiest = i
			}
			if share(i) > share(fullest) {
				fullest = i
			}
		}
		return emptiest, fullest
	}
	emptiest, fullest := ends()
	before, average := share(fullest), scaled(million, used, size)
	s := &spread{fullest: volumes[fullest], emptiest: volumes[emptiest]}
	// Moves cost time and traffic, so the fullest volume must lose a tenth of its data, as from 80 % to 72 %.
	isWorthIt := func(after int64) bool {
		return after <= before-before/10 && scaled(loads[fullest], before-after, before) >= leastUneven
	}
	if !isWorthIt(average) { // no plan brings the fullest volume below the average, so the planner need not run
		return s
	}
	c, today := m.balancedCluster(volumes, disks), loads[fullest]
	// Whole replicas move, so the plan can fall short of the average.
	for i, partitions := range balance.Plan(c) {
		for n, planned := range partitions {
			p := &c.Topics[i][n]
			for k := range planned {
				loads[p.Disks[k]] -= p.Peak
				loads[planned[k]] += p.Peak
			}
		}
	}
	if _, after := ends(); share(after) <= before-before/10 {
		s.helps = true
		for i, v := range volumes { // the other data that the plan has ignored stays on the disks too
			loads[i] = sum(loads[i], v.outside()-disks[i].Other)
		}
		_, after = ends()
		s.balanced = brief.Level{Bytes: max(loads[after], 0), Size: volumes[after].total}
	} else {
		s.mostFreed = new(scaled(today, before-share(after), before))
	}
	return s
}

// balancedDisks returns the volumes as the planner sees them, and their usage. One of unknown capacity counts like the largest.
// Other data counts only from a tenth of a volume on, so that the rounded figures of df -h decide nothing.
func (m *model) balancedDisks(volumes []*volume) (disks []balance.Disk, loads []units.Bytes) {
	brokers := map[*snapshot.Broker]int{}
	largest := slices.MaxFunc(volumes, func(a, b *volume) int { return cmp.Compare(a.total, b.total) }).total
	for _, v := range volumes {
		b := v.dirs[0].Broker
		if _, seen := brokers[b]; !seen {
			brokers[b] = len(brokers)
		}
		d := balance.Disk{Broker: brokers[b], Weight: int64(cmp.Or(v.total, largest, units.TiB)), Room: units.Bytes(units.Never)}
		d.Closed = m.isAllCordoned(v)
		if v.outside() > v.total/10 {
			d.Other = v.outside()
		}
		disks = append(disks, d)
		loads = append(loads, sum(d.Other, v.replicas))
	}
	return disks, loads
}

// balancedCluster returns the input of the planner. The planner has one size for all replicas of a partition. That is the smallest, so that
// no move frees more than its replica has, and all other bytes stay on their disks.
func (m *model) balancedCluster(volumes []*volume, disks []balance.Disk) balance.Cluster {
	c := balance.Cluster{Disks: slices.Clone(disks)}
	index, racks := map[*volume]int32{}, map[string]int{}
	for i, v := range volumes {
		index[v] = int32(i)
		c.Disks[i].Other += v.replicas        // the replicas that may move are subtracted below
		if disks[i].Broker < len(c.Brokers) { // a further volume of a broker that was added
			continue
		}
		rack := v.dirs[0].Broker.Rack
		if _, seen := racks[rack]; !seen {
			racks[rack] = len(racks)
		}
		c.Brokers = append(c.Brokers, balance.Broker{Rack: racks[rack]})
	}
	for _, t := range m.largest {
		var partitions []balance.Partition
		for i := range t.partitions {
			part := &t.partitions[i]
			p := balance.Partition{Peak: units.Bytes(units.Never), Rate: 1}
			for k := range part.replicas {
				r := &part.replicas[k]
				disk, known := index[r.dir.volume]
				// A volume that is listed only in part is not among the disks. An orphan is not in the assignment, so no reassignment moves
				// it. A broker counts once, although it has two logs while a replica moves between its log directories.
				if known && !r.orphan && !slices.ContainsFunc(p.Disks, func(other int32) bool { return disks[other].Broker == disks[disk].Broker }) {
					p.Disks = append(p.Disks, disk)
					p.Peak = min(p.Peak, r.size())
				}
			}
			// It stays where it is if it is on none of these volumes, if it is empty, or if it is being moved already.
			if p.Disks == nil || p.Peak <= 0 || part.isMoving() {
				continue
			}
			for _, disk := range p.Disks {
				c.Disks[disk].Other = max(c.Disks[disk].Other-p.Peak, 0)
			}
			partitions = append(partitions, p)
		}
		if partitions != nil {
			c.Topics = append(c.Topics, partitions)
		}
	}
	return c
}

// gainsLittle reports whether the fullest volume is within the limit today, and another would be about as full after balancing.
// That happens if the plan has ignored other data on the volumes.
func (s *spread) gainsLittle(limit goal.Limit) bool {
	before := format.Permille(s.fullest.used(), s.fullest.total)
	isWithinLimit := s.fullest.total > 0 && limit.Status(s.fullest.used(), s.fullest.total) == brief.OK
	return isWithinLimit && format.Permille(s.balanced.Bytes, s.balanced.Size) > before-before/20
}

// awaitMove replaces the advice to balance while a move runs, which may itself be the balancing.
const awaitMove = "Wait until the running move has ended, and scan again."

// withUneven adds the finding for uneven disks, unless an empty broker explains them. It is minor if all disks stay within the limit.
func (r *Result) withUneven() *Result {
	s := r.model.findSpread()
	r.spread = s
	if s == nil || !s.helps || slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.ID == EmptyBroker }) {
		return r
	}
	w := brief.Words{Units: r.Units}
	fullest := s.fullest.dirs[0]
	limit := r.model.limit()
	stored := w.Sentences(brief.Stored{Disk: brief.Name(fullest.name()), Level: s.fullest.level()})
	f := Finding{
		ID: UnevenDisks, Broker: idOf(fullest.Broker), Path: &fullest.Path, Title: "The disks are used unevenly",
		Cause:    "Kafka does not balance by size.",
		Evidence: sentences(stored, fmt.Sprintf("Balancing brings the fullest disk to about %s.", s.balanced.Phrase(w))),
		Next:     "Plan a reassignment with placement=balanced, and export its moves.",
		Commands: []string{}, Undo: []string{},
		// A verdict of Fits implies that the capacity is known.
		Minor: s.gainsLittle(limit) || !slices.ContainsFunc(r.LogDirs, func(d LogDir) bool {
			return d.Verdict != Fits || limit.Status(valueOf(d.VolumePeak), *d.Capacity) != brief.OK
		}),
	}
	if r.model.isMoving() {
		f.Evidence, f.Next = stored, awaitMove
	}
	r.Findings = append(r.Findings, f)
	stable.Sort(r.Findings, byUrgency)
	return r
}

// balancingHelps reports whether a reassignment would relieve the fullest disk, and whether that matters.
func (r *Result) balancingHelps() bool {
	return r.Failure == nil && slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.isOfPlacement() && !f.Minor })
}

package fit

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file qualifies an answer that counts on less of the data of disk.used.

// AddShrunkSpace gives such an answer its condition and, beside named topics, the level if only they shrink. today is as in
// [cluster.ShrinksUsedSpace]. worst is the level of the answer, and e has its logs.
func AddShrunkSpace(d *brief.Draft, today, changed *cluster.Description, e *usage.Evaluation, worst usage.Case) {
	d.ShrinksUsedSpace = cluster.ShrinksUsedSpace(today, changed)
	if !d.ShrinksUsedSpace || worst.Size == 0 || cluster.DiskUsageOf(changed) == nil {
		return
	}
	named := cluster.ShrunkTopics(today, changed)
	if named == nil || changed.RestReading() == cluster.RestFollows {
		return
	}
	if freed := cluster.UsedSpaceToday(today, changed) - peakOf(e.Workload, cluster.DiskUsageOf(changed).Name); freed > 0 { // or the change grows that data
		share := calc.Bytes(intmath.MulDiv(int64(freed), int64(worst.Size), int64(max(capacityAfter(worst.Failure, e.Cluster, worst.Size), 1))))
		level := brief.Amount{Bytes: intmath.Add(worst.Peak, share), Size: worst.ShownSize()}
		d.Add(brief.Entry{Rank: brief.Failure, Says: brief.IfOnlyNamed{Topics: cluster.TopicList(named), Several: len(named) > 1, Amount: level}})
	}
}

// peakOf returns the peaks of all replicas of a topic.
func peakOf(w *usage.Workload, name string) (sum calc.Bytes) {
	for _, t := range w.Topics {
		if t.Name != name {
			continue
		}
		for partition, profile := range t.Profiles {
			sum = intmath.Add(sum, calc.Bytes(intmath.Mul(int64(w.Profiles[profile].Peak), int64(t.Replicas(partition)))))
		}
	}
	return sum
}

// capacityAfter returns the size of all disks that remain after a failure. Disks without a size of their own have the given one.
func capacityAfter(f usage.Failure, on usage.Cluster, size calc.Bytes) calc.Bytes {
	all := int64(on.Capacity())
	if all == 0 {
		all = intmath.Mul(int64(size), int64(on.DirCount()))
	}
	parts := map[usage.Failure]int64{usage.BrokerLost: int64(len(on.Brokers)), usage.RackLost: int64(len(on.Racks()))}[f]
	if parts < 2 {
		return calc.Bytes(all)
	}
	return calc.Bytes(intmath.MulDiv(all, parts-1, parts))
}

// ShrinksUsedSpace is [cluster.ShrinksUsedSpace] for the new side of a comparison.
func (c *Cluster) ShrinksUsedSpace() bool {
	return cluster.ShrinksUsedSpace(c.input.Description, c.input.Description)
}

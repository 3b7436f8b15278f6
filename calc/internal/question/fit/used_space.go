package fit

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file qualifies an answer that counts on less of the data of disk.used.

// AddShrunkSpace gives such an answer its condition and, beside named topics, the level if only they shrink. today is as in
// [cluster.ShrinksUsedSpace]. worst is the level of the answer, and e has its logs.
func AddShrunkSpace(d *brief.Draft, today, changed *cluster.Description, e *usage.Evaluation, worst usage.Case) {
	d.ShrinksUsedSpace = cluster.ShrinksUsedSpace(today, changed)
	named := cluster.ShrunkTopics(today, changed)
	if peak, isHigher := peakIfUsedSpaceStays(today, changed, e, worst); isHigher && named != nil {
		level := brief.Amount{Bytes: peak, Size: worst.ShownSize()}
		d.Add(brief.Entry{Rank: brief.Failure, Says: brief.IfOnlyNamed{Topics: cluster.TopicList(named), Several: len(named) > 1, Amount: level}})
	}
}

// addShrunkSpace is [AddShrunkSpace] for a comparison. If the change needs the space that this data frees, both levels lead, and the higher
// one decides. A cut alone never takes a disk above today's level, so it keeps its verdict.
func (c *Cluster) addShrunkSpace(d *brief.Draft, worst usage.Case) {
	today, changed, e := c.Baseline.input.Description, c.input.Description, cluster.EvaluationOf(c.result)
	stays := worst
	stays.Peak, _ = peakIfUsedSpaceStays(today, changed, e, worst)
	status, own := c.limit().Status(stays.Peak, stays.Size), c.statusOfLevel()
	if c.outlook.ceiling.IsReached(stays.Peak, stays.Size) {
		status = brief.Fails
	}
	// A failure that only one side must survive is no rise. Nor is a faster disk.growth, because data that stays does not grow faster.
	before, after := c.Baseline.withoutFailure(), c.withoutFailure()
	after.Peak, _ = peakIfUsedSpaceStays(today, changed, e, after)
	const onePercent = 10_000
	rises := shareOf(after) > shareOf(before)+onePercent
	isExplained := c.Baseline.Given(cluster.TotalKey) != nil // what it leaves unexplained has two readings of its own
	if !rises || isExplained || brief.Worst(own, status) == own || c.Fails() || c.ReachesCeiling() {
		AddShrunkSpace(d, today, changed, e, worst)
		return
	}
	d.ShrinksUsedSpace = true
	levels := brief.RestLevels{
		Higher: brief.RestLevel{Amount: brief.Amount{Bytes: stays.Peak, Size: worst.ShownSize()}, Stays: true},
		Lower:  brief.RestLevel{Amount: brief.Amount{Bytes: worst.Peak, Size: worst.ShownSize()}},
	}
	step := brief.Step{Type: "scan", For: "to find which topics use the space"}
	d.Add(brief.Entry{Rank: brief.Failure, Status: status, Headline: brief.Finding{Fact: levels}, Next: []brief.Step{step}})
}

// withoutFailure returns the peak and the size of the fullest disk in normal operation, without disk.growth.
func (c *Cluster) withoutFailure() (normal usage.Case) {
	if dir, peak := cluster.FullestDir(c.result); dir != nil {
		normal.Peak, normal.Size = peak, dir.Size
	}
	return normal
}

// peakIfUsedSpaceStays returns the peak of the fullest disk if the data of disk.used keeps today's size. It is 0 unless that is higher.
func peakIfUsedSpaceStays(today, changed *cluster.Description, e *usage.Evaluation, worst usage.Case) (_ units.Bytes, isHigher bool) {
	if worst.Size == 0 || cluster.DiskUsageOf(changed) == nil || changed.RestReading() == cluster.RestFollows || !cluster.ShrinksUsedSpace(today, changed) {
		return 0, false
	}
	freed := cluster.UsedSpaceToday(today, changed) - peakOf(e.Workload, cluster.DiskUsageOf(changed).Name)
	if freed <= 0 { // the change grows that data
		return 0, false
	}
	share := units.Bytes(intmath.MulDiv(int64(freed), int64(worst.Size), int64(max(capacityAfter(worst.Failure, e.Cluster, worst.Size), 1))))
	return intmath.Add(worst.Peak, share), true
}

// peakOf returns the peaks of all replicas of a topic.
func peakOf(w *usage.Workload, name string) (sum units.Bytes) {
	for _, t := range w.Topics {
		if t.Name != name {
			continue
		}
		for partition, profile := range t.Profiles {
			sum = intmath.Add(sum, units.Bytes(intmath.Mul(int64(w.Profiles[profile].Peak), int64(t.Replicas(partition)))))
		}
	}
	return sum
}

// capacityAfter returns the size of all disks that remain after a failure. Disks without a size of their own have the given one.
func capacityAfter(f usage.Failure, on usage.Cluster, size units.Bytes) units.Bytes {
	all := int64(on.Capacity())
	if all == 0 {
		all = intmath.Mul(int64(size), int64(on.DirCount()))
	}
	parts := map[usage.Failure]int64{usage.BrokerLost: int64(len(on.Brokers)), usage.RackLost: int64(len(on.Racks()))}[f]
	if parts < 2 {
		return units.Bytes(all)
	}
	return units.Bytes(intmath.MulDiv(all, parts-1, parts))
}

// ShrinksUsedSpace is [cluster.ShrinksUsedSpace] for the new side of a comparison.
func (c *Cluster) ShrinksUsedSpace() bool {
	return cluster.ShrinksUsedSpace(c.input.Description, c.input.Description)
}

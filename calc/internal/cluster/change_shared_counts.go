package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// SharedCounts returns the assumed partition counts for both sides of a change, by topic. A count that uses the log directories of its
// side evenly still does so: it is 18 for 6 and 9 brokers. Otherwise the difference would be that of an uneven placement.
func SharedCounts(before, after *Description) map[string]int {
	counts := map[string]int{}
	divisors := map[string]int{}
	for _, d := range []*Description{before, after} {
		dirs := max(BrokersOf(d).DirCount(), 1)
		for name, count := range ChoicesOf(d).Partitions {
			counts[name] = max(counts[name], count)
			divisors[name] = max(divisors[name], 1)
			if count%dirs == 0 {
				divisors[name] *= dirs / int(intmath.GCD(int64(divisors[name]), int64(dirs)))
			}
		}
	}
	for name, divisor := range divisors {
		if even := (counts[name] + divisor - 1) / divisor * divisor; even <= mostSharedCount {
			counts[name] = even
		}
	}
	for i := range before.Topics {
		t := &before.Topics[i]
		isMeasured := t.size != nil || before.usageTopic != ""
		_, isShared := counts[t.Name]
		switch {
		case isShared && before.hasLoadPerPartition(t): // more partitions would receive more than today
			counts[t.Name] = t.Partitions
		case t.divisible, t.countAssumed && isMeasured && before.inflatesUsage(t, counts[t.Name]):
			delete(counts, t.Name) // each side divides that data among its own count
		}
	}
	return counts
}

// inflatesUsage reports whether the segments of more partitions would add over 0.5 % to the disks. Measured usage includes its segments.
func (d *Description) inflatesUsage(t *Topic, count int) bool {
	added := intmath.Mul(int64(max(count-t.Partitions, 0)*t.Replication), int64(LogOf(d, t).SegmentBytes))
	capacity := BrokersOf(d).Capacity()
	return capacity > 0 && added > int64(capacity/200)
}

// mostSharedCount keeps a topic on hundreds of disks from getting more partitions than anybody would create.
const mostSharedCount = 10_000

// AssumesCounts reports whether some topic of today has a count that [SharedCounts] chooses.
func (b *Baseline) AssumesCounts() bool {
	return slices.ContainsFunc(b.d.Topics, func(t Topic) bool { return t.countAssumed && !t.divisible })
}

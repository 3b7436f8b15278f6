package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
)

// DiskUsage is the peak usage of the fullest broker's disk, or of the instance's disk.
type DiskUsage struct {
	Scope     StorageScope // [BrokerStorage] or [InstanceStorage]
	Used      calc.Bytes
	Size      calc.Bytes // 0 if not specified
	Percent   string     // of Size, with one decimal; "" without a size
	Brokers   int64      // specified or assumed; 0 for an instance's disk
	Unbounded bool       // a topic never stops growing, and Used is the usage at the end of the simulation
}

// DiskUsage returns the peak disk usage. It returns false if the plan has no disk or the usage of a topic is unknown.
func (r *Request) DiskUsage() (DiskUsage, bool) {
	limits := r.Limits()
	d := DiskUsage{Scope: limits.Scope}
	if d.Scope != BrokerStorage && d.Scope != InstanceStorage || r.service().AlwaysTiered {
		return DiskUsage{}, false
	}
	u := r.usage(&Ladder{Whose: string(d.Scope)})
	if !u.known {
		return DiskUsage{}, false
	}
	d.Used, d.Unbounded = calc.Bytes(plus(int64(u.bytes), int64(limits.Overhead))), u.growing != nil
	if d.Scope == BrokerStorage {
		d.Brokers = r.brokers()
	} else if disk, err := r.played(); err == nil {
		d.Used = disk.Peak.Bytes
	}
	if disk, known := r.finalDiskSize(); known {
		for _, rule := range r.rules() {
			if rule.Ladder != nil {
				d.Used = r.afterTrimming(rule.Ladder, d.Used, disk)
			}
		}
		d.Size, d.Percent = disk, percent(int64(d.Used), int64(disk))
	}
	return d, true
}

// diskSize returns the option disk. For a service that has no option storage, that is accepted in its place.
func (r *Request) diskSize() (calc.Bytes, bool) {
	disk, known := r.option("disk")
	if !known && !r.service().Fills {
		disk, known = r.option("storage")
	}
	return calc.Bytes(disk), known
}

// finalDiskSize is diskSize after autoscaling.
func (r *Request) finalDiskSize() (calc.Bytes, bool) {
	if grown, ok := r.grown(); ok {
		return grown, true
	}
	return r.diskSize()
}

// brokers returns the specified broker count. The default is raised to the highest replication factor.
func (r *Request) brokers() int64 {
	n, _ := r.option("brokers")
	if r.text("brokers") == "" {
		for i := range r.Topics {
			n = max(n, r.replicas(&r.Topics[i]))
		}
	}
	return max(n, 1)
}

// occupied returns the peak size of one replica: the simulated size, or else the maximum that retention.bytes allows.
// basis says which. ok is false if neither is available.
func (r *Request) occupied(t *Topic) (b calc.Bytes, basis string, ok bool) {
	if t.Traffic != nil && (t.Traffic.Peak > 0 || t.Traffic.fromScenario && t.Traffic.Mean == 0) {
		if t.Traffic.Worst {
			return t.Traffic.Peak, "worst case, not simulated", true
		}
		return t.Traffic.Peak, "simulated peak", true
	}
	key := "retention.bytes"
	retention, _ := r.number(t, key)
	if local, _ := r.number(t, "local.retention.bytes"); r.tiered(t) && more(retention, local) {
		key, retention = "local.retention.bytes", local
	}
	if _, del := r.policy(t); !del || retention < 0 {
		return 0, "neither a size limit nor the write throughput is specified", false
	}
	segment, _ := r.number(t, "segment.bytes")
	index, _ := r.number(t, "segment.index.bytes")
	return calc.Bytes(plus(retention, plus(segment, 2*index))), key + " + segment.bytes + 2 × segment.index.bytes per replica", true
}

// occupiedBy returns the peak size of n partitions of a topic, with one replica each. With skew they are the hottest.
func (r *Request) occupiedBy(t *Topic, n int64) int64 {
	one, _, _ := r.occupied(t)
	b := times(int64(one), n)
	if !t.skewed() || t.Traffic.allPartitions == 0 {
		return b
	}
	if disk := t.Traffic.fullestDisk; disk != nil && disk.Replicas == n {
		return int64(disk.Most.Bytes)
	}
	return min(b, int64(t.Traffic.allPartitions))
}

// usage is the peak usage of one disk.
type usage struct {
	known   bool
	bytes   calc.Bytes
	basis   string // how bytes was calculated, or why it is unknown
	largest *Topic // the topic with the largest share
	growing *Topic // a topic that never stops growing, if any
}

// usage returns the peak usage of the disk that a ladder watches.
func (r *Request) usage(l *Ladder) usage {
	u := usage{known: len(r.Topics) > 0}
	most := int64(-1)
	for i := range r.Topics {
		t := &r.Topics[i]
		_, basis, ok := r.occupied(t)
		if !ok {
			return usage{basis: basis}
		}
		if total := times(r.occupiedBy(t, t.partitions()), r.replicas(t)); total > most {
			most, u.largest, u.basis = total, t, basis
		}
		if t.unbounded() && !(l.trims() && r.tiered(t)) && (u.growing == nil || r.lacksKeys(u.growing)) {
			u.growing = t
		}
	}
	u.bytes = calc.Bytes(r.onFullestDisk(l, r.occupiedBy))
	if l.Whose != "instance" && u.known && slices.ContainsFunc(r.Topics, func(t Topic) bool { return t.skewed() }) {
		u.basis += ", if the hottest partitions share a broker"
	} else if l.Whose != "instance" && u.known && r.placedUnevenly(u.largest) {
		u.basis += ", with an even spread; Kafka's placement can put more replicas on one broker"
	}
	return u
}

// placedUnevenly reports whether Kafka can put more of a topic's replicas on one broker than an even spread does.
func (r *Request) placedUnevenly(t *Topic) bool {
	brokers := r.brokers()
	replicas := min(r.replicas(t), brokers)
	return calc.MostReplicasPerBroker(t.partitions(), replicas, brokers) > calc.ReplicasPerBroker(times(t.partitions(), replicas), brokers)
}

// lacksKeys reports whether the topic is compacted and the number of its keys is not specified.
func (r *Request) lacksKeys(t *Topic) bool {
	compact, _ := r.policy(t)
	return compact && !t.Config.IsSet("record.keys") && !t.Config.IsSet("record.keys.distribution")
}

// growth explains why a topic never stops growing.
func (r *Request) growth(t *Topic) string {
	if r.lacksKeys(t) {
		return capital(named(t.Name)) + " is compacted and record.keys is not specified. With unique keys it never stops growing."
	}
	return capital(named(t.Name)) + " never stops growing, because nothing limits its size."
}

// largestShare names the largest of several topics.
func (r *Request) largestShare(u usage) string {
	if len(r.Topics) < 2 || u.largest == nil || u.largest.Name == "" {
		return ""
	}
	return fmt.Sprintf(" The largest topic is %s.", u.largest.Name)
}

// placements is the number of random placements from which onFullestDisk takes the worst.
const placements = 20

// onFullestDisk sums a quantity over the replicas on the fullest disk. amount returns it for n replicas of one topic.
//
// Each topic's replicas are spread evenly. As in Kafka's placement, the remainder is assigned to consecutive brokers from
// a random start. For a single topic the result is that of [calc.Scenario.ReplicasPerDisk].
func (r *Request) onFullestDisk(l *Ladder, amount func(t *Topic, n int64) int64) int64 {
	common := int64(0)
	if l.Whose == "instance" {
		copies, _ := r.option("copies")
		for i := range r.Topics {
			common = plus(common, times(amount(&r.Topics[i], r.Topics[i].partitions()), max(copies, 1)))
		}
		return common
	}
	type remainder struct{ disks, amount int64 }
	var remainders []remainder
	brokers, upper := r.brokers(), int64(0)
	disks := brokers * r.volumes(l)
	for i := range r.Topics {
		t := &r.Topics[i]
		replicas := times(t.partitions(), min(r.replicas(t), brokers))
		n, rest := calc.ReplicasPerBroker(replicas, disks), replicas%disks
		if rest == 0 || t.skewed() {
			common = plus(common, amount(t, n))
			continue
		}
		less := amount(t, n-1)
		extra := amount(t, n) - less
		common, upper = plus(common, less), plus(upper, extra)
		remainders = append(remainders, remainder{rest, extra})
	}
	if len(remainders) < 2 || upper == noMost {
		return plus(common, upper)
	}
	worst, random := int64(0), uint64(1)
	steps := make([]int64, disks+1) // each disk's amount minus that of the disk before it
	for range placements {
		clear(steps)
		for _, rest := range remainders {
			random = random*6364136223846793005 + 1442695040888963407 // Knuth's MMIX generator
			start := int64(random>>33) % disks
			end := start + rest.disks
			steps[start] += rest.amount
			if end > disks {
				steps[0] += rest.amount
				end -= disks
			}
			steps[end] -= rest.amount
		}
		sum := int64(0)
		for _, step := range steps[:disks] {
			sum += step
			worst = max(worst, sum)
		}
	}
	return plus(common, worst)
}

// volumes returns the number of disks per broker that a ladder distinguishes.
func (r *Request) volumes(l *Ladder) int64 {
	if l == &wholeBroker {
		return 1
	}
	n, _ := r.option("volumes")
	return max(n, 1)
}

// wholeBroker selects all volumes of the fullest broker together.
var wholeBroker = Ladder{Whose: "broker"}

// onDisk returns the highest number of a topic's replicas on the disk that a ladder watches.
func (r *Request) onDisk(l *Ladder, t *Topic) int64 {
	if l.Whose == "instance" {
		copies, _ := r.option("copies")
		return times(t.partitions(), max(copies, 1))
	}
	brokers := r.brokers()
	return calc.ReplicasPerBroker(times(t.partitions(), min(r.replicas(t), brokers)), brokers*r.volumes(l))
}

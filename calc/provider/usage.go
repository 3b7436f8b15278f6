package provider

import (
	"cmp"
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// DiskUsage is the peak usage of the fullest broker's disk, or of the instance's disk.
type DiskUsage struct {
	Scope     StorageScope // [BrokerStorage] or [InstanceStorage]
	Used      units.Bytes
	Size      units.Bytes // 0 if not specified
	Percent   string      // of Size, with one decimal; "" without a size
	Brokers   int64       // specified or assumed; 0 for an instance's disk
	Unbounded bool        // a topic never stops growing, and Used is the usage at the end of the simulation

	// GrowsAfter is the specified horizon, if usage is still rising then. Otherwise it is 0.
	GrowsAfter units.Millis
}

// DiskUsage returns the peak disk usage. It returns false if the plan has no disk or the usage of a topic is unknown.
func (r *Request) DiskUsage() (DiskUsage, bool) {
	limits := r.Limits()
	d := DiskUsage{Scope: limits.Scope}
	hasDisk := d.Scope == BrokerStorage || d.Scope == InstanceStorage
	if !hasDisk || r.service().AlwaysTiered { // an AlwaysTiered service decides itself what stays on its disks
		return DiskUsage{}, false
	}
	u := r.usage(&Ladder{Whose: string(d.Scope)})
	if !u.known {
		return DiskUsage{}, false
	}
	d.Used = units.Bytes(intmath.Add(int64(u.bytes), int64(limits.Overhead))) // Overhead is the space that the service uses itself
	d.Unbounded = u.growing != nil
	for _, t := range r.Topics {
		if t.Traffic != nil {
			d.GrowsAfter = max(d.GrowsAfter, t.Traffic.growsAfter)
		}
	}
	// The peak of an instance's disk (ApsaraMQ) depends on the service's cleanup, so a simulation of that replaces the sum: on the
	// specified disk, or else without a size. The sum stays if the cleanup cannot be simulated, as with a compacted topic.
	if d.Scope == BrokerStorage {
		d.Brokers = r.brokers()
	} else if disk, err := r.played(); err == nil {
		d.Used = disk.Peak.Bytes
	} else if disk, err := SimulateCleanup(*r, r.Horizon()); err == nil {
		d.Used = disk.Peak.Bytes
	}
	if disk, known := r.sizeUnder(u); known {
		for _, rule := range r.rules() {
			if rule.Ladder != nil { // thresholds of disk usage
				d.Used = r.afterTrimming(rule.Ladder, d.Used, disk) // above one, Redpanda removes local copies of tiered data
			}
		}
		d.Size, d.Percent = disk, percent(int64(d.Used), int64(disk))
	}
	return d, true
}

// diskSize returns the option disk.
func (r *Request) diskSize() (units.Bytes, bool) {
	disk, known := r.option("disk")
	return units.Bytes(disk), known
}

// finalDiskSize is diskSize after autoscaling.
func (r *Request) finalDiskSize() (units.Bytes, bool) {
	if grown, ok := r.grown(); ok {
		return grown, true
	}
	return r.diskSize()
}

// sizeUnder returns the final size of the disk that has a load. Log directories can differ in size.
func (r *Request) sizeUnder(u load) (units.Bytes, bool) {
	final, known := r.finalDiskSize()
	// The fullest log directory's own size applies, if it is known (above 0). That size is from before any autoscaling, so it is out of
	// date once the disks have been enlarged.
	if initial, _ := r.diskSize(); final == initial && u.dir.Size > 0 {
		return u.dir.Size, true
	}
	return final, known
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
func (r *Request) occupied(t *Topic) (b units.Bytes, basis string, ok bool) {
	if tr := t.Traffic; tr != nil {
		idle := tr.fromScenario && tr.Mean == 0 // its peak of 0 is a result, and does not mean unknown
		switch {
		case tr.Peak <= 0 && !idle: // the peak is unknown, so the size limit below applies
		case tr.Worst:
			return tr.Peak, "the calculated worst case", true
		default:
			return tr.Peak, "the simulated peak", true
		}
	}
	for _, stage := range r.stages(t) {
		size, formula, limited := r.atSizeLimit(stage)
		if !limited {
			return 0, formula, false
		}
		if size >= b {
			b, basis = size, formula
		}
	}
	return b, basis, true
}

// atSizeLimit is [Request.occupied] for a topic without a throughput.
func (r *Request) atSizeLimit(t *Topic) (b units.Bytes, basis string, ok bool) {
	bytes := func(key conf.ID) units.Bytes { n, _ := r.number(t, key); return units.Bytes(n) }
	log := sim.LogConfig{
		RetentionBytes: bytes(conf.RetentionBytes), LocalRetentionBytes: bytes(conf.LocalRetentionBytes), RemoteStorage: r.tiered(t),
		SegmentBytes: bytes(conf.SegmentBytes), SegmentIndexBytes: bytes(conf.SegmentIndexBytes),
	}
	log.Compact, log.Delete = r.policy(t)
	if r.service().Cleans && !log.Compact { // see [Request.applyCleanup]
		return 0, "the service does not apply retention.bytes", false
	}
	// Redpanda's local retention may exceed the total retention, which then limits the size on the disk.
	if more(int64(log.LocalRetentionBytes), int64(log.RetentionBytes)) {
		log.LocalRetentionBytes = log.RetentionBytes
	}
	if b, ok = limit.OfReplica(log); !ok {
		return 0, "neither a size limit nor the write throughput is specified", false
	}
	return usage.OverheadOf(t.Config.Given).On(b), fmt.Sprintf("%s for each replica", limit.Formula(log)), true
}

// occupiedAt returns the peak size of one replica of a partition.
func (r *Request) occupiedAt(t *Topic, partition int) int64 {
	if w := t.simulatedSizes(); w != nil && t.skewed() {
		return int64(w.Profiles[w.Topics[0].Profiles[partition]].Peak)
	}
	one, _, _ := r.occupied(t)
	return int64(one)
}

// measuredAt returns the measured size of one replica of a partition, with the overhead, or 0.
func (r *Request) measuredAt(t *Topic, partition int) int64 {
	// The setting is the size of the average partition, and the partitions differ as their throughputs do.
	size, _ := r.number(t, conf.PartitionSize)
	if size > 0 && t.skewed() && partition < len(t.Traffic.weights) {
		size = intmath.MulDiv(intmath.Mul(size, t.partitions()), t.Traffic.weights[partition], t.Traffic.shares)
	}
	return int64(usage.OverheadOf(t.Config.Given).On(units.Bytes(max(size, 0))))
}

// measuredOn returns the sum of the measured sizes on the disk that a ladder watches.
func (r *Request) measuredOn(l *Ladder) units.Bytes {
	return units.Bytes(r.bytesOnFullestDisk(l, r.measuredAt))
}

// leastOn returns what the disk that a ladder watches needs at least, although the throughput of some topics is unknown.
func (r *Request) leastOn(l *Ladder) units.Bytes {
	return units.Bytes(r.bytesOnFullestDisk(l, func(t *Topic, partition int) int64 {
		if tr := t.Traffic; tr == nil || tr.Worst || tr.example || r.lacksKeys(t) { // its peak is only an upper bound, or an example
			return r.measuredAt(t, partition)
		}
		return r.occupiedAt(t, partition)
	}))
}

// occupiedBy returns the sum of the peak sizes of a topic's partitions, with one replica each.
func (r *Request) occupiedBy(t *Topic) (sum int64) {
	if t.simulatedSizes() == nil || !t.skewed() {
		return intmath.Mul(r.occupiedAt(t, 0), t.partitions())
	}
	for n := range int(t.partitions()) {
		sum = intmath.Add(sum, r.occupiedAt(t, n))
	}
	return sum
}

// load is the peak usage of one disk.
type load struct {
	dir     usage.Fullest
	known   bool
	bytes   units.Bytes
	basis   string // how bytes was calculated, or why it is unknown
	largest *Topic // the topic with the largest share
	growing *Topic // a topic that never stops growing, if any
	limited bool   // some topic has no throughput, and counts with its size limit
}

// verb tells a prediction from a limit.
func (u load) verb() string {
	if u.limited {
		return "can reach"
	}
	return "peaks at"
}

// caveat returns a sentence, with a leading space, about what a size limit leaves out, or "".
func (u load) caveat() string {
	if u.limited {
		return " The limit applies to each partition, and writes between two retention checks come on top."
	}
	return ""
}

// usage returns the peak usage of the disk that a ladder watches.
// A ladder is a list of thresholds, for the fullest broker or volume, or for a whole instance.
func (r *Request) usage(l *Ladder) load {
	u := load{known: len(r.Topics) > 0}
	most := int64(-1) // size of the largest topic, with all replicas
	worst := ""       // the basis of a topic that was not simulated, which then describes the total
	for i := range r.Topics {
		t := &r.Topics[i]
		_, basis, ok := r.occupied(t)
		if !ok {
			return load{basis: basis} // one unknown topic makes the total unknown
		}
		u.limited = u.limited || t.Traffic == nil
		if t.Traffic != nil && t.Traffic.Worst { // its peak is a calculated worst case
			worst = basis
		}
		if total := intmath.Mul(r.occupiedBy(t), r.replicas(t)); total > most {
			most = total
			u.largest, u.basis = t, basis
		}
		// A service that trims (Redpanda) removes local copies of tiered data, so a tiered topic does not fill its disk. A topic that is
		// sure to grow takes precedence over a compacted one that only seems to, because its key count is unknown. Of several, the fastest
		// fills the disk.
		fills := t.unbounded() && !(l.trims() && r.tiered(t))
		if fills && (u.growing == nil || r.lacksKeys(u.growing) || !r.lacksKeys(t) && t.wholeTopic(t.Traffic.Mean) > u.growing.wholeTopic(u.growing.Traffic.Mean)) {
			u.growing = t
		}
	}
	u.dir = r.fullestDisk(l)
	u.bytes = u.dir.Peak
	u.basis = cmp.Or(worst, u.basis)
	if u.dir.Received > 0 { // the disk receives replicas after a broker failure, and has its peak then
		u.basis += ", " + "once the lost replicas are reassigned"
	}
	if stored := r.storedOn(l); stored > u.bytes {
		u.bytes, u.basis = stored, "the initial size (stored)"
	}
	return u
}

// lacksKeys reports whether the topic is compacted and the number of its keys is not specified.
func (r *Request) lacksKeys(t *Topic) bool {
	compact, _ := r.policy(t)
	return compact && !t.Config.IsSet(conf.RecordKeys) && !t.Config.IsSet(conf.RecordKeysDistribution)
}

// growth explains why a topic never stops growing.
func (r *Request) growth(t *Topic) string {
	if r.lacksKeys(t) {
		return textfmt.Capital(named(t.Name)) + " is compacted and record.keys is not specified. With unique keys it never stops growing."
	}
	return textfmt.Capital(named(t.Name)) + " never stops growing, because nothing limits its size."
}

// largestShare names the largest of several topics, and Kafka's internal topics if they use a tenth or more.
func (r *Request) largestShare(l *Ladder, u load) (text string) {
	if len(r.Topics) > 1 && u.largest != nil && u.largest.Name != "" {
		text = fmt.Sprintf(" The largest topic is %s.", u.largest.Name)
	}
	return text + r.internalShare(l, u.bytes)
}

// internalShare returns a sentence, with a leading space, if Kafka's internal topics are a tenth or more of a disk's usage, or "".
func (r *Request) internalShare(l *Ladder, used units.Bytes) string {
	if internal := units.Bytes(r.bytesOnFullestDisk(l, noBytes)); internal > 0 && internal >= used/10 {
		return fmt.Sprintf(" Kafka's internal topics use up to %s of the disk.", r.size(internal))
	}
	return ""
}

// volumes returns the number of disks per broker that a ladder distinguishes.
func (r *Request) volumes(l *Ladder) int64 {
	if l == &wholeBroker {
		return 1 // this ladder counts all volumes of a broker together
	}
	n, _ := r.option("volumes")
	return max(n, 1)
}

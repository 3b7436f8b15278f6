package provider

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// each returns the reservation for one partition of a topic, by the formula of [Reservation].
// A service leaves the parts that it does not count at zero. On IBM Event Streams, retention.bytes=1GiB with 512 MiB segments and 10 MiB
// indexes reserves 1024 + 512 + 2 × 10 × 3 = 1596 MiB.
func (v *Reservation) each(r *Request, t *Topic) units.Bytes {
	if v.flat(r, t) {
		return v.OnlyKeys // with cleanup.policy=compact alone, IBM reserves a fixed size
	}
	segment, _ := r.number(t, conf.SegmentBytes)
	if v.Segment > 0 { // the service has a segment size of its own
		segment = int64(v.Segment)
	}
	sum := intmath.Mul(v.Segments, segment)
	retention := int64(0)
	if v.Retention { // the service reserves the whole retention size in advance
		retention, _ = r.number(t, conf.RetentionBytes)
		if retention < 0 {
			return units.Bytes(noMost) // retention.bytes=-1 reserves without limit
		}
		sum = intmath.Add(sum, retention)
	}
	if v.Indexes > 0 {
		// Every segment counts with full-size indexes: those of the retention size, and the active one.
		index, _ := r.number(t, conf.SegmentIndexBytes)
		sum = intmath.Add(sum, intmath.Mul(intmath.Mul(v.Indexes, index), retention/max(segment, 1)+1))
	}
	if v.Copies { // every replica counts; IBM's storage size excludes replicas
		sum = intmath.Mul(sum, r.replicas(t))
	}
	return units.Bytes(sum)
}

// largestStage returns the topic in the one of its [Request.stages] that reserves the most.
func (v *Reservation) largestStage(r *Request, t *Topic) *Topic {
	return slices.MaxFunc(r.stages(t), func(a, b *Topic) int { return cmp.Compare(v.each(r, a), v.each(r, b)) })
}

// limit returns how much of a storage size may be reserved: a percentage of what the service does not use itself (Less).
func (v *Reservation) limit(storage units.Bytes) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(max(storage-v.Less, 0)), v.Percent, 100))
}

// reserve checks whether the topics' reservation fits the storage. It returns nil if it does.
func (r *Request) reserve(rule *Rule) *Verdict {
	v := rule.Reservation
	if len(r.Topics) == 0 {
		return nil
	}
	account := r.account(rule)
	// Known says that the storage size is specified, and Endless that a topic has retention.bytes=-1 and so reserves without limit.
	if !account.Known && account.Endless {
		return &Verdict{Sentence: account.endless(r)} // no storage is enough, so there is no need to ask for its size
	}
	if sizes := r.Limits().Sizes; !account.Known && len(sizes) > 0 && account.Needed() > slices.Max(sizes) {
		// It is no use asking for a size if even the largest on offer is too small.
		sized, storage := *r, set("storage", SizeText(slices.Max(sizes)))
		_ = sized.Apply(storage) // the service's own size is valid
		says := sized.reserve(rule)
		says.explain(fmt.Sprintf("The largest storage size on %s is %s.", r.who(), storage.Main.Value))
		says.require(storage)
		return says
	}
	if !account.Known {
		says := &Verdict{Effect: Unknown, Missing: []string{v.Of}, Fixes: account.buy(r), Sentence: fmt.Sprintf(
			"%s reserves %s for these topics. To check this limit, specify the storage size (storage). The minimum is %s.",
			r.who(), r.size(account.Reserved), r.sizeUp(account.Needed()))}
		if v.Of == "disk" { // the service reserves from the brokers' disks (Huawei, Yandex)
			// This reservation covers only the active segments, so the verdict also says what the data needs.
			says.Sentence = fmt.Sprintf("%s requires %s for the active segments of all replicas. To check this limit, specify the disk size per broker (disk).", r.who(), r.size(account.Reserved))
			if u := r.usage(&Ladder{Whose: "broker"}); u.known && u.growing == nil { // otherwise the data has no peak to state
				says.explain(fmt.Sprintf("The fullest broker %s %s with its data. This is %s.", u.verb(), r.size(u.bytes), u.basis))
			}
		}
		return says
	}
	if account.Over() == 0 {
		return nil
	}
	says := account.verdict(r)
	says.propose = func() []Fix { return account.waysOut(r) }
	if before := r.Before; before != nil && len(before.Topics) > 0 { // the request is a change of existing topics
		// The service rejects only operations that reserve more. Its documentation confirms the rejection only for new topics and
		// partitions, so the verdict on a change of settings states that doubt.
		was := before.account(rule)
		switch {
		case r.grows(): // new topics and partitions are rejected, even if other changes free more than they reserve
		case account.Reserved <= was.Reserved:
			says.Effect = Advised
			says.explain("This change reserves no more than before, so it is allowed. New topics and partitions will be rejected.")
		default: // only settings have changed
			says.explain(configDoubt)
		}
	}
	return says
}

// beyondStorage checks that the data fits into the storage of a service that reserves it. The reservation does not ensure that, because
// it has a fixed size for a compacted topic, whatever that topic stores.
func (r *Request) beyondStorage() *Verdict {
	a, _ := NewAccount(*r)
	if !a.Known {
		return nil
	}
	var certain, possible int64
	var keyless *Topic
	for i := range r.Topics {
		t := &r.Topics[i]
		var measured, peak int64
		if a.Topics[i].Flat { // retention cuts any other topic to its reservation
			measured = intmath.Mul(r.measuredAt(&Topic{Config: t.Config}, 0), t.partitions()) // without traffic, 0 is the average partition
		}
		if isWritten := t.Traffic != nil && t.Traffic.Mean > 0; isWritten && a.Topics[i].Flat {
			peak = r.occupiedBy(t)
		} else if isWritten {
			peak = min(r.occupiedBy(t), int64(a.Topics[i].Total))
		}
		most := max(measured, peak)
		if peak > measured && a.Topics[i].Flat && r.lacksKeys(t) {
			keyless, peak = t, 0 // that peak assumes unique keys
			if t.unbounded() {   // with those, the topic grows beyond the simulated time
				most = int64(afterLongestFill(units.Bytes(most), t.wholeTopic(t.Traffic.Mean)))
			}
		}
		possible = intmath.Add(possible, most)
		certain = intmath.Add(certain, max(measured, peak))
	}
	switch {
	case a.Over() > 0 || certain <= int64(a.Limit) && possible <= int64(a.Storage):
		return nil // the rule on the reservation reports the first case
	case certain <= int64(a.Storage) && possible > int64(a.Storage):
		return r.askForKeys(keyless, true)
	}
	const cause = "A compacted topic can store more than the service reserves for it."
	a.Reserved = units.Bytes(certain) // the size to buy must hold the data, with the same headroom
	if certain <= int64(a.Storage) {
		v := stating(fmt.Sprintf("The topics store %s of %s (%s %%), which is more than they may reserve.",
			r.size(a.Reserved), r.size(a.Storage), percent(certain, int64(a.Storage))), cause)
		v.Effect, v.Fixes = Advised, a.buy(r)
		return v
	}
	v := stating(fmt.Sprintf("The topics store %s, which exceeds the storage of %s.", r.size(a.Reserved), r.size(a.Storage)), cause)
	v.Effect, v.Fixes = Blocked, a.buy(r)
	return v
}

// configDoubt explains [Admission.Unverified].
const configDoubt = "This is unverified. The source says that configuration changes are checked too, but it lists only new topics and partitions as rejected."

// grows reports whether a topic is new, or has more partitions than before.
func (r *Request) grows() bool {
	for i := range r.Topics {
		if old := r.previous(&r.Topics[i]); old == nil || old.partitions() < r.Topics[i].partitions() {
			return true
		}
	}
	return false
}

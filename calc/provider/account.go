package provider

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Account is the storage that a service reserves for the topics of an instance.
//
// Source: for IBM Event Streams, its page on reserved disk usage.
type Account struct {
	Known    bool        // Storage is known
	Storage  units.Bytes // of the instance
	Limit    units.Bytes // maximum reservation
	Reserved units.Bytes // by all topics
	Endless  bool        // a topic has no size limit; Reserved is then math.MaxInt64
	Topics   []Reserved  // in the request's order
	// Other is Storage with its unit read the other way, such as 2 TiB for 2 TB. It is 0 if the text has no such unit.
	Other     units.Bytes
	OtherText string

	rule *Rule
	req  *Request
}

// Reserved is the reservation for one topic.
type Reserved struct {
	Topic      string
	Partitions int64
	Assumed    bool        // the partition count is not specified
	Each       units.Bytes // per partition; includes replicas only if the service counts them
	Total      units.Bytes
	Flat       bool        // the same for every compacted topic, whatever its settings
	Ignored    []string    // specified settings that do not affect the reservation
	Terms      []core.Term // breakdown of Each; set for the first topic only
}

// NewAccount calculates the reservation for the request's topics. ok is false if the plan reserves no storage.
func NewAccount(r Request) (a Account, ok bool) {
	s, plan := r.service(), r.Plan()
	for i := range s.Rules {
		rule := &s.Rules[i]
		if rule.Reservation != nil && rule.holdsFor(plan.ID) {
			return r.account(rule), true
		}
	}
	return Account{}, false
}

// account calculates what the request's topics reserve under a rule, and the limit that the storage sets. The rule's field Of names the
// option with the storage size: "storage" for a whole instance (IBM Event Streams), or "disk" for each broker (Huawei, Yandex).
func (r *Request) account(rule *Rule) Account {
	v := rule.Reservation
	a := Account{rule: rule, req: r}
	storage, known := r.option(v.Of)
	if v.Of == "disk" {
		// The option is the size of one disk, and the service uses v.Less of each for itself: 33 GB on Huawei. A smaller disk
		// leaves nothing to reserve.
		disks := r.brokers() * r.volumes(nil)
		less := intmath.Mul(int64(v.Less), disks)
		storage = intmath.Mul(storage, disks)
		a.Limit = units.Bytes(intmath.MulDiv(max(storage-less, 0), v.Percent, 100))
	} else {
		a.Limit = v.limit(units.Bytes(storage))
	}
	a.Known, a.Storage = known, units.Bytes(storage)
	if other, _, otherwise, ok := OtherReading(r.text(v.Of)); ok && v.Of == "storage" {
		// A user who wrote 2TB may have 2 TiB, which is 10 % more. The verdict says if that would be enough. It compares Other with the
		// reservation of the whole instance, so the size of a single disk would not do.
		a.Other, a.OtherText = otherwise, other
	}
	a.Topics = make([]Reserved, len(r.Topics))
	for i := range r.Topics {
		a.Topics[i] = v.of(r, &r.Topics[i])
	}
	if len(a.Topics) > 0 {
		a.Topics[0].Terms = v.terms(r, v.largestStage(r, &r.Topics[0]))
	}
	a.addUp()
	return a
}

// addUp sums the reservations of all topics.
func (a *Account) addUp() {
	sum := int64(0)
	a.Endless = false
	for i := range a.Topics {
		sum = intmath.Add(sum, int64(a.Topics[i].Total))
		a.Endless = a.Endless || a.Topics[i].Each == noMost // noMost stands for an unlimited reservation
	}
	a.Reserved = units.Bytes(sum)
}

// of returns the reservation for a topic, without its breakdown.
func (v *Reservation) of(r *Request, t *Topic) Reserved {
	each := v.each(r, v.largestStage(r, t))
	d := Reserved{Topic: t.Name, Partitions: t.partitions(), Assumed: t.Uncounted(), Each: each, Total: units.Bytes(intmath.Mul(int64(each), t.partitions()))}
	d.Flat = v.flat(r, t)
	if d.Flat {
		// These are the settings that would otherwise decide the size. The user is told that they do not affect the reservation.
		for _, key := range keyset.SizeOfLog {
			if _, given := t.Config.Given(key); given {
				d.Ignored = append(d.Ignored, key)
			}
		}
	}
	return d
}

// flat reports whether the reservation of a topic is the same whatever its settings are. IBM Event Streams reserves a fixed size
// (OnlyKeys, 1 GiB) per partition with cleanup.policy=compact alone. OnlyKeys is 0 for a service without such a size.
func (v *Reservation) flat(r *Request, t *Topic) bool {
	compact, del := r.policy(t)
	return compact && !del && v.OnlyKeys > 0
}

// terms returns the breakdown of the reservation for one partition: one term for each part of the formula of [Reservation].
// A service leaves the parts that it does not count at zero. IBM Event Streams counts retention.bytes, one segment and two indexes
// per segment. Huawei counts one segment per replica, and Yandex two.
func (v *Reservation) terms(r *Request, t *Topic) (all []core.Term) {
	if v.flat(r, t) {
		return []core.Term{{Bytes: v.OnlyKeys, Formula: "fixed size with cleanup.policy=compact", Keys: []string{"cleanup.policy"}}}
	}
	segment, _ := r.number(t, conf.SegmentBytes)
	key := "segment.bytes"
	if v.Segment > 0 { // the service has a segment size of its own
		segment, key = int64(v.Segment), "segment size"
	}
	retention := int64(0)
	if v.Retention {
		retention, _ = r.number(t, conf.RetentionBytes)
		all = append(all, core.Term{Bytes: units.Bytes(retention), Formula: "retention.bytes = " + SizeText(units.Bytes(retention)), Keys: []string{"retention.bytes"}})
	}
	if retention < 0 {
		return all // retention.bytes=-1 makes the reservation unlimited, so the other terms do not matter
	}
	if v.Segments > 0 {
		formula := key + " = " + SizeText(units.Bytes(segment))
		if v.Segments > 1 {
			formula = fmt.Sprintf("%d × %s", v.Segments, formula)
		}
		all = append(all, core.Term{Bytes: units.Bytes(intmath.Mul(v.Segments, segment)), Formula: formula, Keys: []string{"segment.bytes"}})
	}
	if v.Indexes > 0 {
		index, _ := r.number(t, conf.SegmentIndexBytes)
		n := retention/max(segment, 1) + 1 // the segments of the retention size, and the active segment
		all = append(all, core.Term{Bytes: units.Bytes(intmath.Mul(intmath.Mul(v.Indexes, index), n)),
			Formula: fmt.Sprintf("%d × segment.index.bytes = %s × %d segments, ⌊retention.bytes ÷ segment.bytes⌋ + 1", v.Indexes, units.Bytes(index).Text(), n),
			Keys:    []string{"segment.index.bytes", "retention.bytes", "segment.bytes"}})
	}
	if n := r.replicas(t); v.Copies && n > 1 {
		// The service counts every replica (Copies), and the terms so far cover only one. With 3 replicas, the other two are two thirds
		// of the total.
		each := v.each(r, t)
		all = append(all, core.Term{Bytes: each - each/units.Bytes(n), Formula: fmt.Sprintf("further replicas, with replication.factor = %d", n), Keys: []string{"replication.factor"}})
	}
	return all
}

// Admits reports whether the service reserves the full retention size and rejects operations that exceed the limit, as
// IBM Event Streams does. Other services count only data that cannot be deleted.
func (a *Account) Admits() bool { return a.rule.Reservation.Retention }

// Over is how much is reserved beyond the limit, or 0.
func (a *Account) Over() units.Bytes { return max(a.Reserved-a.Limit, 0) }

// Free is how much may be reserved in addition.
func (a *Account) Free() units.Bytes { return max(a.Limit-a.Reserved, 0) }

// Percent returns the reserved share of the storage with one decimal, like IBM's metric
// ibm_eventstreams_instance_reserved_disk_space_percent.
func (a *Account) Percent() string { return percent(int64(a.Reserved), int64(a.Storage)) }

// PercentOf is a topic's part of the storage.
func (a *Account) PercentOf(d Reserved) string { return percent(int64(d.Total), int64(a.Storage)) }

// Needed returns the minimum storage for the topics. For a service with a disk per broker, that is the size of one disk.
func (a *Account) Needed() units.Bytes {
	v := a.rule.Reservation
	n := intmath.MulDivUp(int64(a.Reserved), 100, v.Percent) // with a limit of 90 %, a reservation of 900 GB needs 1 TB
	if v.Of == "disk" {
		disks := a.req.brokers() * a.req.volumes(nil)
		return units.Bytes(intmath.Add(intmath.MulDivUp(n, 1, disks), int64(v.Less)))
	}
	return units.Bytes(intmath.Add(n, int64(v.Less)))
}

// Fit returns how many more partitions of the given size fit.
func (a *Account) Fit(each units.Bytes) int64 { return a.FitInPlaceOf(Reserved{}, each) }

// FitInPlaceOf returns how many partitions of the given size fit without one of the topics.
func (a *Account) FitInPlaceOf(topic Reserved, each units.Bytes) int64 {
	if each <= 0 {
		return 0
	}
	fit := int64(max(a.Limit-(a.Reserved-topic.Total), 0) / each)
	if most := a.req.Limits().MaxPartitions; most > 0 {
		existing, _ := a.req.fact(nil, "partitions.total")
		fit = min(fit, max(most-existing+topic.Partitions, 0))
	}
	return fit
}

// verdict describes a reservation above the limit.
func (a *Account) verdict(r *Request) *Verdict {
	v := a.rule.Reservation
	if a.Endless {
		return stating(a.endless(r))
	}
	limit := fmt.Sprintf("the reservation limit of %s (%d %% of %s)", r.size(a.Limit), v.Percent, r.size(a.Storage))
	if v.Of == "disk" {
		limit = fmt.Sprintf("the %s that the disks have for data", r.size(a.Limit))
	}
	largest := slices.MaxFunc(a.Topics, func(x, y Reserved) int { return cmp.Compare(x.Total, y.Total) })
	if len(a.Topics) == 1 {
		return stating(fmt.Sprintf("Only %d of %d partitions fit within %s.", int64(a.Limit/max(largest.Each, 1)), largest.Partitions, limit),
			fmt.Sprintf("%s reserves %s per partition.", r.who(), r.size(largest.Each)), a.otherReading(r))
	}
	return stating(fmt.Sprintf("%s reserves %s for these topics, which exceeds %s.", r.who(), r.size(a.Reserved), limit),
		fmt.Sprintf("The largest reservation is %s, for %s.", r.size(largest.Total), named(largest.Topic)), a.otherReading(r))
}

// endless describes an unlimited reservation.
func (a *Account) endless(r *Request) string {
	return fmt.Sprintf("%s reserves retention.bytes per partition, so retention.bytes=-1 (unlimited) exceeds any storage size.", r.who())
}

// otherReading returns a sentence, with a leading space, if the topics fit when the storage's unit is read as binary, and otherwise "".
func (a *Account) otherReading(r *Request) string {
	if a.Other == 0 || a.Reserved > a.rule.Reservation.limit(a.Other) {
		return ""
	}
	return fmt.Sprintf(" The topics would fit if the storage is %s, which is %s.", a.OtherText, r.size(a.Other))
}

// waysOut proposes fixes for a reservation above the limit.
func (a *Account) waysOut(r *Request) []Fix {
	return slices.Concat(a.fewer(r), a.buy(r), a.shrink(r, noMost))
}

// fewer proposes fewer partitions for a single topic. Kafka cannot remove existing partitions.
func (a *Account) fewer(r *Request) []Fix {
	if len(a.Topics) != 1 {
		return nil
	}
	one, least := a.Topics[0], int64(1)
	if old := r.previous(&r.Topics[0]); old != nil {
		least = old.partitions()
	}
	if n := int64(a.Limit / max(one.Each, 1)); n >= least && n < one.Partitions {
		return []Fix{set("partitions", strconv.FormatInt(n, 10))}
	}
	return nil
}

// leastRetentionBytes is the lowest retention.bytes that a fix proposes. It is the minimum of IBM Event Streams.
const leastRetentionBytes = int64(100 * units.KiB)

// hugeRetentionBytes stands for an unlimited retention.bytes as the upper end of a search.
const hugeRetentionBytes = 1 << 60

// mostShrunk is the number of topics that one fix may limit.
const mostShrunk = 3

// shrink proposes a smaller retention.bytes for the topics whose value is unlimited or above highest, or else for the one with the
// largest reservation.
func (a *Account) shrink(r *Request, highest int64) []Fix {
	if !a.rule.Reservation.Retention || len(a.Topics) == 0 {
		return nil // retention.bytes is not part of this service's formula, or there is no topic to change
	}
	var shrunk []*Topic
	var others units.Bytes // not Reserved minus those topics, because an unlimited topic saturates that sum
	most := 0
	for i, reserved := range a.Topics {
		if limit, _ := r.number(&r.Topics[i], conf.RetentionBytes); more(limit, highest) && !reserved.Flat {
			shrunk = append(shrunk, &r.Topics[i])
		} else if others = intmath.Add(others, reserved.Total); reserved.Total > a.Topics[most].Total {
			most = i
		}
	}
	if shrunk == nil && !a.Topics[most].Flat { // a flat reservation does not depend on the settings
		shrunk, others = []*Topic{&r.Topics[most]}, others-a.Topics[most].Total
	}
	if shrunk == nil || len(shrunk) > mostShrunk {
		return nil
	}
	// Find the largest value with which those topics fit into what the others leave.
	now, _ := r.number(shrunk[0], conf.RetentionBytes)
	if now < 0 {
		now = hugeRetentionBytes
	}
	n, ok := largest(0, now, func(n int64) bool {
		sum := others
		for _, t := range shrunk {
			c := *t
			c.memo = nil // the cache of parsed settings has the old retention.bytes
			c.Config.Put(conf.RetentionBytes, units.Bytes(n))
			sum = intmath.Add(sum, a.rule.Reservation.of(r, &c).Total)
		}
		return sum <= a.Limit
	})
	if !ok || n < leastRetentionBytes {
		return nil // no value that the service accepts is small enough
	}
	var all Fix
	for i, t := range shrunk {
		f := set("retention.bytes", r.units().SettingDown(units.Bytes(n)))
		if len(r.Topics) > 1 { // the fix must name its topic
			f = f.of(t)
			f.Text += onTopic(t)
		}
		if i == 0 {
			all = f
		} else {
			all, _ = all.with(f) // their keys differ
		}
	}
	return []Fix{all}
}

// withinStorage proposes a retention.bytes whose reservation fits the storage, if a topic's would not with the highest value that
// the service accepts. Without a storage size, the fix is for the largest on offer.
func (r *Request) withinStorage(t *Topic, highest int64) (fixes []Fix) {
	sized, storage := *r, Fix{}
	if sizes := r.Limits().Sizes; r.text("storage") == "" && len(sizes) > 0 {
		storage = set("storage", SizeText(slices.Max(sizes)))
		_ = sized.Apply(storage) // the service's own size is valid
	}
	a, ok := NewAccount(sized)
	if !ok || !a.Known {
		return nil
	}
	for _, f := range a.shrink(&sized, highest) {
		limit, _ := core.ParseAmount(conf.RetentionBytes, f.Main.Value)
		changesTopic := len(r.Topics) == 1 || slices.ContainsFunc(f.Edits(), func(p conf.Edit) bool { return p.Topic == t.Name && p.Sets(conf.RetentionBytes) })
		if !changesTopic || int64(limit) >= highest {
			continue
		}
		if storage.Main.Key != "" {
			f, _ = f.with(storage)
		}
		fixes = append(fixes, f)
	}
	return fixes
}

// largest returns the largest n in [low, high] for which ok is true. ok must be true up to some n and false above it.
func largest(low, high int64, ok func(int64) bool) (int64, bool) {
	if !ok(low) {
		return 0, false
	}
	for low < high {
		mid := low + (high-low+1)/2
		if ok(mid) {
			low = mid
		} else {
			high = mid - 1
		}
	}
	return low, true
}

// buy proposes the smallest sufficient storage size on offer.
func (a *Account) buy(r *Request) []Fix {
	if a.Endless {
		return nil // no size is enough for an unlimited reservation
	}
	need, of := a.Needed(), a.rule.Reservation.Of
	if of == "disk" {
		// This reservation counts only one or two segments per replica. The disk must also hold the data, below max.disk.usage.
		if u := r.usage(&Ladder{Whose: "broker"}); u.known {
			need = max(need, r.maxUsage().least(u.bytes+a.rule.Reservation.Less))
		}
		return r.largerDisk(need)
	}
	limits := r.Limits()
	if len(limits.Sizes) == 0 { // the plan has no list of sizes, so any size can be proposed
		return []Fix{set(of, r.units().SettingUp(need))}
	}
	offered, ok := limits.Purchasable(need)
	if !ok {
		return nil // even the largest size on offer is too small
	}
	return []Fix{set(of, SizeText(offered))}
}

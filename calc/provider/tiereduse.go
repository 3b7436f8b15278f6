package provider

import (
	"math"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// TieredUse estimates the storage of tiered topics: on all disks together, and in remote storage, which has one copy.
// It uses the retention limits and the average throughput, and assumes that each rolled segment is uploaded
// immediately. Data written between retention checks is excluded.
type TieredUse struct{ Local, Remote calc.Range[calc.Bytes] }

// TieredUseOf estimates the storage of the request's tiered topics. ok is false if there are none, or if one has
// neither a size limit nor a time limit with known traffic.
func TieredUseOf(r Request) (u TieredUse, ok bool) {
	for i := range r.Topics {
		t := &r.Topics[i]
		if !r.tiered(t) {
			continue
		}
		segment, _ := r.number(t, "segment.bytes")
		if closes, known := r.closes(t); known {
			segment = min(segment, intmath.MulDivUp(int64(closes), int64(t.Traffic.Mean), 1000))
		}
		local, limited := r.kept(t, "local.retention.ms", "local.retention.bytes")
		whole, also := r.kept(t, "retention.ms", "retention.bytes")
		if !limited || !also {
			return TieredUse{}, false
		}
		ok = true
		all := intmath.Mul(t.partitions(), r.replicas(t))
		u.Local.Low = calc.Bytes(intmath.Add(int64(u.Local.Low), intmath.Mul(local, all)))
		u.Local.High = calc.Bytes(intmath.Add(int64(u.Local.High), intmath.Mul(intmath.Add(local, segment), all)))
		u.Remote.Low = calc.Bytes(intmath.Add(int64(u.Remote.Low), intmath.Mul(max(whole-segment, 0), t.partitions())))
		u.Remote.High = calc.Bytes(intmath.Add(int64(u.Remote.High), intmath.Mul(whole, t.partitions())))
	}
	return u, ok
}

// kept returns the bytes per partition that the stricter of two limits retains.
func (r *Request) kept(t *Topic, byTime, bySize string) (int64, bool) {
	n := int64(math.MaxInt64)
	if ms, ok := r.number(t, byTime); ok && ms >= 0 && t.Traffic != nil {
		n = intmath.MulDivUp(ms, int64(t.Traffic.Mean), 1000)
	}
	if b, ok := r.number(t, bySize); ok && b >= 0 {
		n = min(n, b)
	}
	return n, n < math.MaxInt64
}

package cluster

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// This file relates a throughput to a list of uneven disks. The throughput has written what the disks really hold. Every disk counts as the
// fullest, so the logs are simulated with as much more throughput as they have more data.

// unevenness is the size that the data of disk.used is counted with, divided by its real size. It is zero for any other topic.
type unevenness Factor

func (d *Description) unevennessOf(t *Topic) unevenness {
	counted := intmath.Mul(int64(total(t.Present)), int64(t.Replication))
	if held := int64(d.usageHeld); t.Name == d.usageTopic && held > 0 && counted > held+held/100 {
		return unevenness{counted, held}
	}
	return unevenness{}
}

// raise returns a throughput as if every disk received as much as the fullest.
func (u unevenness) raise(rate measured.PerDay) measured.PerDay {
	if u.Den == 0 {
		return rate
	}
	return measured.PerDay(intmath.MulDiv(int64(rate), u.Num, u.Den))
}

// addTo completes a size that was explained with the raised throughput of typed.
func (u unevenness) addTo(size *measured.Size, typed measured.PerDay) {
	if u.Den == 0 || typed == 0 || size.Excess > 0 {
		return
	}
	size.Raised = cmp.Or(size.Explains, u.raise(typed))
	size.Sustains = max(size.Sustains, size.Raised)
	size.Explains = measured.PerDay(intmath.MulDivUp(int64(size.Raised), u.Den, u.Num))
}

// HasUnevenDisks reports whether the data of disk.used is counted with more than it really stores.
func (d *Description) HasUnevenDisks() bool {
	used := DiskUsageOf(d)
	return used != nil && d.usageHeld > 0 && used.size != nil && used.size.AllReplicas() > d.usageHeld+d.usageHeld/100
}

// Package upload compares the tiered throughput that a broker leads with its upload quota.
//
// All partitions of a broker share one quota. Kafka checks it before an upload, and then charges the whole segment. The charge is
// forgotten after 11 seconds, however large it was. So a broker uploads its quota, or one segment every 11 seconds if that is more.
// A waiting upload asks again only once a second, so very small segments may reach up to a tenth less than the quota.
//
// Kafka: RLMCopyTask.copyLogSegmentsToRemote, RLMQuotaManager, SampledStat.purgeObsoleteSamples.
package upload

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// QuotaKey is the broker config of the quota.
const QuotaKey = "remote.log.manager.copy.max.bytes.per.second"

// WindowSeconds is the default of remote.log.manager.copy.quota.window.num, times that of the window's size.
const WindowSeconds = 11

// whole is the [Load.Share] of uploads that use up the quota.
const whole = 1 << 40

// Load is the uploads of some partitions that one broker leads.
type Load struct {
	Rate  units.ByteRate // that is written to them
	Share int64          // of the broker's time, for which their segments use up the quota
}

// Of returns the load of one partition. It is zero if the log uploads nothing.
func Of(log sim.LogConfig, quota units.Bytes, rate units.ByteRate) Load {
	if !log.TieredCopy() || rate <= 0 {
		return Load{}
	}
	segment := min(int64(log.SegmentBytes), intmath.MulDiv(int64(rate), int64(log.MaxSegmentMs()), int64(units.Second)))
	return Load{rate, intmath.MulDiv(int64(rate), whole, allowed(quota, units.Bytes(segment)))}
}

// allowed returns the bytes per second that a quota lets through in segments of some size.
func allowed(quota, segment units.Bytes) int64 { return int64(max(quota, segment/WindowSeconds, 1)) }

// Plus returns the load of both.
func (l Load) Plus(other Load) Load {
	return Load{intmath.Add(l.Rate, other.Rate), intmath.Add(l.Share, other.Share)}
}

// Times returns the load of n such partitions.
func (l Load) Times(n int64) Load {
	return Load{units.ByteRate(intmath.Mul(int64(l.Rate), n)), intmath.Mul(l.Share, n)}
}

// FallsBehind reports whether more is written than the quota lets through. An excess of up to 0.1 % comes from rounding to whole
// batches.
func (l Load) FallsBehind() bool { return l.Share > whole+whole/1000 }

// Allowed returns the throughput that the quota lets through, with the segments of these partitions.
func (l Load) Allowed() units.ByteRate {
	return units.ByteRate(intmath.MulDivUp(int64(l.Rate), whole, max(l.Share, 1)))
}

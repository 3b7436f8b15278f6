package upload

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// TooSlow reports whether a partition rolls its segments faster than it uploads them, even without a quota.
func TooSlow(log sim.LogConfig, remote sim.RemoteConfig, rate units.ByteRate) bool {
	if !log.TieredCopy() || rate <= 0 {
		return false
	}
	rollsAfter := min(int64(log.MaxSegmentMs()), intmath.MulDivUp(int64(log.SegmentBytes), int64(units.Second), int64(rate)))
	took := int64(remote.UploadLatency)
	if amount, per := remote.Upload.Ratio(); amount > 0 {
		segment := intmath.MulDiv(int64(rate), rollsAfter, int64(units.Second))
		took = intmath.Add(took, intmath.MulDivUp(segment, int64(per), amount))
	}
	return took > rollsAfter
}

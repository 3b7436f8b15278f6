package upload

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Copiers is the number of segments that a broker uploads at the same time.
//
// Kafka: the default of remote.log.manager.copier.thread.pool.size in RemoteLogManagerConfig.
const Copiers = 10

// poolRate returns the bytes per second that all copiers of a broker upload together.
func poolRate(remote sim.RemoteConfig) int64 {
	return intmath.Mul(max(remote.Upload.PerSecond(), 1), Copiers)
}

// Limit is what decides how fast a broker uploads a backlog.
type Limit uint8

// The limits.
const (
	ByCopiers Limit = iota
	ByQuota
	ByWindow // the quota is below one segment per window, which Kafka uploads in any case
)

// LimitOf returns the limit for segments of some size.
func LimitOf(remote sim.RemoteConfig, segment units.Bytes) Limit {
	switch rate := allowed(remote.CopyQuota, segment); {
	case rate >= poolRate(remote):
		return ByCopiers
	case rate > int64(remote.CopyQuota):
		return ByWindow
	}
	return ByQuota
}

// Queue is what some tiered partitions have to upload: their new records, and the data from before tiering was turned on.
type Queue struct {
	partitions int64
	writes     int64        // as [Load.Share]
	backlog    units.Millis // for which the old data alone keeps the broker busy
}

// AddWrites adds a partition, unless it uploads nothing.
func (q *Queue) AddWrites(log sim.LogConfig, remote sim.RemoteConfig, rate units.ByteRate) {
	if log.TieredCopy() {
		q.partitions++
		q.writes = intmath.Add(q.writes, max(Of(log, remote.CopyQuota, rate).Share, intmath.MulDiv(int64(rate), whole, poolRate(remote))))
	}
}

// AddBacklog adds the old data of a partition, in segments of some size.
func (q *Queue) AddBacklog(remote sim.RemoteConfig, size, segment units.Bytes) {
	rate := min(allowed(remote.CopyQuota, segment), poolRate(remote))
	q.backlog = intmath.Add(q.backlog, units.Millis(intmath.MulDivUp(int64(size), int64(units.Second), rate)))
}

// OnBusiestOf returns the part of the broker that leads the most partitions, if the leaders are spread evenly over some brokers.
func (q Queue) OnBusiestOf(brokers int64) Queue {
	led, all := intmath.MulDivUp(q.partitions, 1, brokers), max(q.partitions, 1)
	return Queue{led, intmath.MulDiv(q.writes, led, all), units.Millis(intmath.MulDiv(int64(q.backlog), led, all))}
}

// WaitsForCopiers reports whether the queue of one broker has more partitions than it can upload at once.
func (q Queue) WaitsForCopiers() bool { return q.partitions > Copiers }

// RateOf returns how fast a broker uploads one partition of its queue. The old data shares what the new records leave, so all
// partitions catch up at the same time. If they leave nothing, all fall behind alike.
func (q Queue) RateOf(written units.ByteRate, size units.Bytes) units.ByteRate {
	if q.writes >= whole {
		return max(units.ByteRate(intmath.MulDiv(int64(written), whole, q.writes)), 1)
	}
	catchesUp := max(intmath.MulDiv(int64(q.backlog), whole, whole-q.writes), 1)
	return intmath.Add(written, units.ByteRate(intmath.MulDivUp(int64(size), int64(units.Second), catchesUp)))
}

package upload

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Queue is what some tiered partitions have to upload: their new records, and the data from before tiering was turned on.
type Queue struct {
	partitions int64
	writes     int64        // as [Load.Share]
	backlog    units.Millis // for which the old data alone uses up the quota
}

// AddWrites adds a partition, unless it uploads nothing.
func (q *Queue) AddWrites(log sim.LogConfig, quota units.Bytes, rate units.ByteRate) {
	if log.TieredCopy() {
		q.partitions++
		q.writes = intmath.Add(q.writes, Of(log, quota, rate).Share)
	}
}

// AddBacklog adds the old data of a partition, in segments of some size.
func (q *Queue) AddBacklog(quota, size, segment units.Bytes) {
	q.backlog = intmath.Add(q.backlog, units.Millis(intmath.MulDivUp(int64(size), int64(units.Second), allowed(quota, segment))))
}

// OnBusiestOf returns the part of the broker that leads the most partitions, if the leaders are spread evenly over some brokers.
func (q Queue) OnBusiestOf(brokers int64) Queue {
	led, all := intmath.MulDivUp(q.partitions, 1, brokers), max(q.partitions, 1)
	return Queue{led, intmath.MulDiv(q.writes, led, all), units.Millis(intmath.MulDiv(int64(q.backlog), led, all))}
}

// RateOf returns how fast a broker uploads one partition of its queue. The old data shares what the new records leave of the quota, so all
// partitions catch up at the same time. If they leave nothing, all fall behind alike.
func (q Queue) RateOf(written units.ByteRate, size units.Bytes) units.ByteRate {
	if q.writes >= whole {
		return max(units.ByteRate(intmath.MulDiv(int64(written), whole, q.writes)), 1)
	}
	catchesUp := max(intmath.MulDiv(int64(q.backlog), whole, whole-q.writes), 1)
	return intmath.Add(written, units.ByteRate(intmath.MulDivUp(int64(size), int64(units.Second), catchesUp)))
}

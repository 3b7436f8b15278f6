package estimate

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// QuietGrowth returns the most that one log directory gains from a compacted topic that is too quiet to show its throughput.
// ok is false for any other topic, and if nothing shows how long its logs took to reach their size.
//
// The keys may keep growing at twice their average so far. The dirty part, three segments and the cleaner's copy come on top.
func (c *Cluster) QuietGrowth(name string, horizon units.Millis) (most units.Bytes, ok bool) {
	t, e := c.Topic(name), c.Estimate(name)
	if t == nil || e == nil || e.Throughput.Known() || e.Keys == nil || e.Future > 0 || e.Unmodeled != "" {
		return 0, false
	}
	config := configOf(c.Snapshot, t)
	if !config.cleanShare.known() {
		return 0, false
	}
	for i, p := range e.Partitions {
		stored := p.Keys.HighBytes
		if stored == 0 {
			continue
		}
		var age units.Millis
		switch readings := t.Partitions[i].Readings; {
		case p.Oldest != nil && p.Oldest.Low > 0:
			age = p.Oldest.Low
		case len(readings) > 1 && readings[0].End == readings[len(readings)-1].End: // as if a daily batch had written it all
			age = units.Day
		default:
			return 0, false
		}
		keys := intmath.Add(stored, times(stored, ratio{intmath.Mul(int64(horizon), 2), int64(age)}))
		withDirty := times(keys, ratio{config.cleanShare.den, config.cleanShare.num})
		for _, part := range []units.Bytes{withDirty, times(config.segmentBytes, ratio{3, 1}), keys - stored} {
			most = intmath.Add(most, part)
		}
	}
	return most, true
}

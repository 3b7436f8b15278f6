package why

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// keyBounds answers with the worst case of all replicas, if every topic is compacted and has a number of keys, but no throughput.
func (c *Cluster) keyBounds() *Finding {
	if !c.Unknown.NothingKnown() {
		return nil
	}
	all := explain.KeysOfCluster{Rate: megabytePerSecond}
	for _, t := range c.Unknown.Open {
		in := cluster.InputOf(c.Description, t)
		if !c.isCompacted(t) || !in.IsSet(conf.RecordKeys) {
			return nil
		}
		bound, rate, ok := keyBound(in)
		if !ok {
			return nil
		}
		replicas := intmath.Mul(int64(t.Partitions)*int64(t.Replication), int64(max(t.Count, 1)))
		all.Peak = intmath.Add(all.Peak, outcome.Times(usage.OverheadOf(in.Given).On(bound.OnDisk), replicas))
		all.Rate = min(all.Rate, rate)
	}
	return headlineOnly(Size, all)
}

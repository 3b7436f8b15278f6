package planfile

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// addStoredDefaults enters the values that a file implies, and that an empty field does not mean.
func (d *decoder) addStoredDefaults() {
	out := &d.out
	if !d.hasHorizon && len(out.Cluster.Only("horizon")) == 0 && (out.Grows() || d.describedGrowth()) {
		out.Cluster = out.Cluster.With("horizon", "1y")
	}
	for _, i := range d.even {
		if row := &out.Topics[i]; !HasSharedCount(*out) && row.Settings.Get("partitions") == "" {
			row.Settings = row.Settings.With("partitions", Even)
		}
	}
}

// describedGrowth reports whether a topic that is no row grows. With a step after the first year, the simulation is longer anyway.
func (d *decoder) describedGrowth() bool {
	described, err := cluster.Decode(d.described.file(nil))
	if err != nil { // there is none, or the merge reports its mistakes
		return false
	}
	for _, c := range described.Changes {
		if c.At > cluster.PlannedTime {
			return false
		}
		if create, creates := c.Do.(cluster.Create); creates {
			described.Topics = append(described.Topics, create.Topic)
		}
	}
	return slices.ContainsFunc(described.Topics, func(t cluster.Topic) bool { return Document{Cluster: link.PairsOf(t.Settings)}.Grows() })
}

// HasSharedCount reports whether a value for all topics decides the partition counts that the rows omit.
func HasSharedCount(d Document) bool {
	spread := d.Cluster.Get("spread")
	return len(d.Cluster.Only("partitions", "num.partitions")) > 0 || spread != "" && spread != Listed
}

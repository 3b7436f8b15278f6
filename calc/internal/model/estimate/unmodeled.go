package estimate

import (
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// markUnmodeled gives the reason to each topic whose disk usage does not follow Apache Kafka's rules.
func (c *Cluster) markUnmodeled() {
	type dirID struct{ broker, index int32 }
	foreign := map[dirID]bool{}
	for i := range c.Volumes {
		for _, d := range c.Volumes[i].Dirs {
			if c.Volumes[i].IsForeign() {
				foreign[dirID{d.Broker.ID, d.Index}] = true
			}
		}
	}
	for i := range c.Topics {
		t, e := &c.Topics[i], &c.Estimates[i]
		// A broker that reports Kafka's own config has Kafka's tiered storage, whatever its version seems to be.
		if evidence := c.UnmodeledTiering(t); evidence != "" && !strings.HasPrefix(evidence, "remote.storage.enable") {
			e.Unmodeled = evidence
		}
		for k := 0; k < len(t.Partitions) && len(foreign) > 0 && e.Unmodeled == ""; k++ {
			for _, l := range t.Partitions[k].Logs {
				if foreign[dirID{l.Broker, l.Dir}] {
					e.Unmodeled = "replicas are larger than the used space"
				}
			}
		}
	}
}

// IsForeign reports whether the replicas are too large to be stored on the volume as Kafka writes them. AutoMQ, for example,
// reports their sizes in object storage.
func (v *Volume) IsForeign() bool {
	replicas, used := v.Replicas(), v.Total-v.Usable
	return v.Total > 0 && (replicas-replicas/50 > v.Total || replicas/2 > used && replicas-used > units.GiB)
}

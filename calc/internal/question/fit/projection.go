package fit

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Projected says when the first disk is full, if that is after the horizon. Otherwise fact is nil. fails reports that the
// simulation should have reached that time.
func (c *Cluster) Projected() (fact brief.Part, fails bool) {
	r := c.result
	until, endsEarly := cluster.EndsEarly(c.input.Description)
	if c.Fails() || r.Growing == nil && !endsEarly {
		return nil, false
	}
	_, normal := cluster.FullestDir(r)
	p := cluster.Project(r, func(size units.Bytes) units.Bytes { // it leaves room for the failure that the disks must survive
		return units.Bytes(intmath.MulDiv(int64(size), int64(normal), int64(max(c.Worst.Peak, normal, 1))))
	})
	if p.Full == units.Never {
		return nil, false
	}
	growing := "the throughput" //text:yes
	if r.Growing != nil {
		growing = cluster.TopicList(r.Growing)
	}
	disk := brief.LogDir{Broker: p.Dir.Broker, Path: p.Dir.Path}.Phrase(brief.Words{Units: c.Disks.Units})
	after := brief.Outgrown{At: p.Full}.Text(p.Full)
	text := fmt.Sprintf("If the growth of %s continues, %s is full in about %s.", growing, disk, after)
	if c.Worst.Failure != usage.NoFailure {
		text = fmt.Sprintf("If the growth of %s continues, the disks have no room for the lost replicas in about %s.", growing, after)
	}
	return brief.Text(text), endsEarly && p.Full <= until && !cluster.KeysAssumed(r)
}

// Horizon returns the simulated time.
func (c *Cluster) Horizon() units.Millis { return c.result.Horizon }

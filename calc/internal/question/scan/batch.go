package scan

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file judges the fast writes that a live scan cannot tell from a batch that recurs. The forecast expects them to end as usual.
// A volume is unknown if they could fill it before the next hourly scan.

// runningBatch is when such writes fill a volume if they last.
type runningBatch struct {
	topic  *topic // that adds most
	fullIn units.Millis
}

// batchOn returns the running batches of a volume, or nil if it has room for an hour of them.
func (m *model) batchOn(v *volume) *runningBatch {
	period := min(traffic.Present, m.horizon)
	byTopic, total := map[*topic]units.Bytes{}, units.Bytes(0)
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			p := r.partition
			if r.keepsSize() || p.estimate.Batch <= p.rate.Mean || p.estimate.Purged > 0 || p.topic.rate.Source == sourceSetting {
				continue
			}
			added := r.growthAt(p.estimate.Batch-p.rate.Mean, period)
			byTopic[p.topic], total = sum(byTopic[p.topic], added), sum(total, added)
		}
	}
	free := max(v.usable, 0)
	if total <= free {
		return nil
	}
	return &runningBatch{mainCauses(byTopic)[0], scaled(period, free, total)}
}

func (b *runningBatch) gap() gap.Gap {
	name := b.topic.Name
	return gap.Gap{Missing: fmt.Sprintf("the end of the batch of %s", name), Of: name, Next: gap.Advise("scan again in a few minutes"), About: gap.Usage}
}

// batchDoubt returns the words for the running batch that could fill a volume first, or nil.
func (r *Result) batchDoubt() brief.Part {
	var soonest *runningBatch
	for _, d := range r.LogDirs {
		if d.dir == nil {
			continue
		}
		if b := d.dir.volume.batch; b != nil && (soonest == nil || b.fullIn < soonest.fullIn) {
			soonest = b
		}
	}
	if soonest == nil {
		return nil
	}
	return brief.RunningBatch{Topic: soonest.topic.Name, Rate: units.ByteRate(soonest.topic.estimate.Surge.PerSecond()), FullIn: soonest.fullIn}
}

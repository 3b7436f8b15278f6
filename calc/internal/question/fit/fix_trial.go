package fit

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file lets the user try a fix on a topic whose throughput is inferred from its size.

// ToTry returns the steps for trying some settings on the topics whose throughput is inferred from their size.
func ToTry(d *cluster.Description, settings conf.Edits, units format.Units) (steps []brief.Step) {
	for _, p := range settings {
		if row, _, known := core.SettingOf(p.Key); !known || row.Own {
			continue // hardware does not explain a size
		}
		for i := range d.Topics {
			t, name := &d.Topics[i], ""
			if p.Topic != "" || len(d.Topics) > 1 {
				name = t.Name
			}
			if p.Topic == "" || p.Topic == t.Name {
				steps = append(steps, keepThroughput(name, cluster.SizeOf(t), units)...)
			}
		}
	}
	return steps
}

// keepThroughput returns the step for trying a fix on a topic whose throughput is inferred. Otherwise the new settings would
// explain its size.
func keepThroughput(topic string, size *measured.Size, units format.Units) []brief.Step {
	if !size.Applies() || size.Bytes == 0 || size.Source != measured.FromSize {
		return nil
	}
	return []brief.Step{{Type: conf.TopicProduce.ToText(size.Rate.Setting(units)).For(topic).String(), For: "add it when you try a fix here"}}
}

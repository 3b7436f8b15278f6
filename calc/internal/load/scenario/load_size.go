package scenario

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the size of a topic that a change adds as a load that is written once.

// usualLoadTime is how long that takes, unless the topic has a [cluster.ForKey].
const usualLoadTime = units.Hour

// sizesAsLoads replaces the size of each new topic that has no throughput by a throughput that ends. today is the scenario before the changes.
func (in *Input) sizesAsLoads(today *Scenario, changes []core.Pair) []core.Pair {
	for i, p := range changes {
		name, key, isNamed := names.CutTopic(p.Key)
		if !isNamed || slices.Contains(loadsIn(changes), name) {
			continue
		}
		read, _ := notation.Read(key, p.Value)
		size, isValid := core.ParseAmount(conf.TopicSize, read.Value)
		if read.Key != conf.TopicSize.String() || !isValid || size <= 0 {
			continue
		}
		load := slices.Clone(changes)
		load[i] = core.Pair{Key: names.WithTopic(name, names.Throughput), Value: "1B/s"} //text:no
		lasts := core.Pair{Key: names.WithTopic(name, cluster.ForKey), Value: usualLoadTime.Text()}
		if own := valueOf(changes, lasts.Key); own != "" {
			lasts.Value = own
		} else if plain := valueOf(changes, cluster.ForKey); plain != "" && loadsIn(changes) == nil {
			lasts.Value = plain
		} else {
			load = append(load, lasts)
		}
		added := today.With(nil, load) // only that shows whether the topic is new, and its replicas
		topics := added.mergeAll(false).Description.Topics
		k := slices.IndexFunc(topics, func(t cluster.Topic) bool { return t.Name == name })
		if k < 0 || !slices.Contains(added.Input.added, name) || slices.Contains(today.Input.added, name) {
			continue
		}
		time, _ := ReadDuration(lasts) // an invalid one is reported as that of the load
		perSecond := intmath.MulDivUp(int64(size)/int64(max(topics[k].Replication, 1)), int64(units.Second), int64(max(time, units.Minute)))
		load[i].Value = fmt.Sprintf("%dB/s", max(perSecond, 1)) //text:no
		in.loadSizes = append(slices.Clip(in.loadSizes), core.Pair{Key: name, Value: p.Value})
		return in.sizesAsLoads(today, load)
	}
	return changes
}

// SizeOfLoad returns the size that a new topic is loaded with, as it was typed, or "" if it has a throughput instead.
func (in *Input) SizeOfLoad(topic string) string { return valueOf(in.loadSizes, topic) }

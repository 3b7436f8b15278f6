package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the size of a topic that a change adds as a load that is written once.

// usualLoadTime is how long that takes, unless the topic has a [cluster.ForKey].
const usualLoadTime = units.Hour

// sizesAsLoads replaces the size of each new topic that has no throughput by a throughput that ends.
func (r *reader) sizesAsLoads(changes []core.Pair) []core.Pair {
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
		added := r.baseline.With(nil, load) // only that shows whether the topic is new, and its replicas
		topics := added.mergeAll(false).Description.Topics
		k := slices.IndexFunc(topics, func(t cluster.Topic) bool { return t.Name == name })
		if k < 0 || !slices.Contains(added.Input.added, name) || slices.Contains(r.baseline.Input.added, name) {
			continue
		}
		load[i].Value = throughputOfLoad(int64(size), topics[k].Replication, lasts)
		r.in.loadSizes = append(slices.Clip(r.in.loadSizes), core.Pair{Key: name, Value: p.Value})
		return r.sizesAsLoads(load)
	}
	return changes
}

// rowsAsLoads is [reader.sizesAsLoads] for the new topics of a plan. Only a size with one of the durations is a load: without one, it is the
// size that a topic keeps.
func (r *reader) rowsAsLoads(d planfile.Document, durations []core.Pair) planfile.Document {
	resolved, added := d.Resolved(), planfile.NewRows(d)
	d.Topics = slices.Clone(d.Topics)
	for i, row := range d.Topics {
		name, typed := row.Label(), row.Settings.Get(conf.TopicSize.String())
		lasts := core.Pair{Key: names.WithTopic(name, cluster.ForKey)}
		if lasts.Value = valueOf(durations, lasts.Key); typed == "" || lasts.Value == "" || !planfile.HasToday(d) || !slices.Contains(added, name) ||
			slices.Contains(planfile.TriedLoads(d), name) {
			continue
		}
		replicas := countOf(cmp.Or(resolved.Topics[i].Settings.Get(conf.ReplicationFactor.String()), d.Cluster.Get("default.replication.factor")))
		if replicas < 1 {
			problem := invalid(core.Pair{Key: names.WithTopic(name, conf.TopicSize.String()), Value: typed}, "counts all replicas", "add the replication factor of the topic")
			r.in.reject(problem)
		}
		size, isValid := core.ParseAmount(conf.TopicSize, typed)
		if isValid { // otherwise it stays, and is reported
			row.Settings = row.Settings.Without(conf.TopicSize.String())
		}
		d.Topics[i].Settings = row.Settings.With(conf.TopicProduce.String(), throughputOfLoad(int64(size), replicas, lasts))
		r.in.loadSizes = append(slices.Clip(r.in.loadSizes), core.Pair{Key: name, Value: typed})
	}
	return d
}

// throughputOfLoad returns the throughput that writes a size with all replicas within a value of [cluster.ForKey].
func throughputOfLoad(size int64, replicas int, lasts core.Pair) string {
	time, _ := ReadDuration(lasts) // an invalid one is reported as that of the load
	perSecond := intmath.MulDivUp(size/int64(max(replicas, 1)), int64(units.Second), int64(max(time, units.Minute)))
	return fmt.Sprintf("%dB/s", max(perSecond, 1)) //text:no
}

// SizeOfLoad returns the size that a new topic is loaded with, as it was typed, or "" if it has a throughput instead.
func (c *Change) SizeOfLoad(topic string) string { return valueOf(c.loadSizes, topic) }

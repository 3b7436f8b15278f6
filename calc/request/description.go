package request

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/link"
)

// Scenario is the part of a cluster description that a link can hold.
type Scenario struct {
	Topics   []link.FurtherTopic
	Shared   link.Pairs // settings and options for all topics
	Warnings []string   // name what was left out
}

// ScenarioOf returns the topics and brokers of a valid description.
func ScenarioOf(d *fleet.Description) (s Scenario) {
	defaults, shared := link.SplitSettings(d.Settings)
	s.Shared = shared
	if d.Version != 0 {
		s.Shared = s.Shared.With("kafka.version", d.Version.String())
	}
	if d.Horizon != 0 {
		s.Shared = s.Shared.With("horizon", d.Horizon.Text())
	}
	s.addBrokers(d)
	for _, t := range d.Topics {
		settings := link.Override(defaults, t.Settings).With("partitions", strconv.Itoa(t.Partitions)).With("skew", cluster.SkewText(t.Skew))
		replicas := t.Replication
		for _, brokers := range t.Assignment {
			replicas = max(replicas, len(brokers))
		}
		if settings = settings.With("replication.factor", strconv.Itoa(replicas)); t.HasThroughput() && settings.Get("produce.series") == "" {
			settings = settings.With("topic.produce", t.Produce.ShortText())
		}
		if size := cluster.MeanSize(&t); size > 0 && settings.Get("topic.size") == "" && keepsOldData(d, &t) {
			settings = settings.With("partition.size", size.ShortText())
		}
		for i := range max(t.Count, 1) {
			name := t.Name
			if t.Count > 1 {
				name += "-" + strconv.Itoa(i+1)
			}
			s.Topics = append(s.Topics, link.FurtherTopic{Name: name, Settings: settings})
		}
	}
	if len(d.Changes) > 0 {
		s.Warnings = append(s.Warnings, "the description's steps are not used")
	}
	if slices.ContainsFunc(d.Topics, func(t fleet.Topic) bool { return t.Assignment != nil || t.Present != nil }) {
		s.Warnings = append(s.Warnings, "the topics are placed as new ones, and start empty unless they have a measured size in their settings")
	}
	return s
}

// keepsOldData reports whether a topic's throughput and retention would never produce what it stores today.
func keepsOldData(d *fleet.Description, t *fleet.Topic) bool {
	log := cluster.LogOf(d, t)
	return !t.HasThroughput() || t.Produce.Zero() || link.Pairs(t.Settings).Get("timestamp.shift") != "" ||
		!log.Compact && log.RetentionMs < 0 && log.RetentionBytes < 0
}

// addBrokers makes all brokers like the smallest one.
func (s *Scenario) addBrokers(d *fleet.Description) {
	var sizes []calc.Bytes
	var counts []int
	for _, b := range d.Brokers {
		counts = append(counts, len(b.Dirs))
		for _, dir := range b.Dirs {
			sizes = append(sizes, dir.Size)
		}
	}
	if sizes == nil {
		return
	}
	size, dirs := slices.Min(sizes), slices.Min(counts)
	s.Shared = s.Shared.With("brokers", strconv.Itoa(len(d.Brokers)))
	if size > 0 {
		s.Shared = s.Shared.With("disk", (size * calc.Bytes(dirs)).ShortText())
	}
	if racks := d.Racks(); racks > 1 {
		s.Shared = s.Shared.With(link.Racks, strconv.Itoa(racks))
	}
	if dirs > 1 {
		s.Shared = s.Shared.With(link.ClusterSource, link.FromScenario).With(link.ClusterDirs, strconv.Itoa(dirs))
	}
	if size != slices.Max(sizes) || dirs != slices.Max(counts) {
		s.Warnings = append(s.Warnings, "the brokers' log directories differ; every broker gets the lowest count and the smallest size")
	}
}

package diff

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has the changes to the cluster itself, which matter also if the files declare no topic.

// brokerChanges returns the differences in the brokers. disk is the smallest storage of a broker.
func brokerChanges(before, after *side) (all []changes.Brokers) {
	old := cluster.BrokersOf(before.Description)
	now := cluster.BrokersOf(after.Description)
	oldMaximum, maximum, autoscales := old.Disk(), now.Disk(), old.Autoscaling != nil || now.Autoscaling != nil
	old, now = old.AsBought(), now.AsBought()
	add := func(key string, isKnown bool, from, to int64) {
		if isKnown && from != to && from > 0 && to > 0 {
			all = append(all, changes.Brokers{Key: key, Before: from, After: to})
		}
	}
	counted := !before.Description.BrokersAssumed() && !after.Description.BrokersAssumed()
	add("brokers", counted, int64(len(old.Brokers)), int64(len(now.Brokers)))
	if old.Disk() > 0 && now.Disk() > 0 {
		add("disk", true, int64(old.Disk()), int64(now.Disk()))
		add("volumes", true, int64(old.FewestDirs()), int64(now.FewestDirs()))
	}
	add(provider.MaxDiskKey, autoscales, int64(oldMaximum), int64(maximum))
	add("racks", counted, int64(len(old.Racks())), int64(len(now.Racks())))
	add("disk.total", counted && all == nil, int64(old.Capacity()), int64(now.Capacity()))
	from, to := smallerDir(old, now)
	add("disk.dir", counted && !slices.ContainsFunc(all, removesStorage), int64(from), int64(to))
	return all
}

func removesStorage(b changes.Brokers) bool { return b.Key != "racks" && b.After < b.Before }

// smallerDir returns both sizes of a log directory that shrinks, or zeros. Others may grow by as much, so no sum shows it. The
// directories are paired by their rank in size, because IDs and paths can change with the pools.
func smallerDir(old, now usage.Cluster) (from, to units.Bytes) {
	descending := func(c usage.Cluster) (sizes []units.Bytes) {
		for _, b := range c.Brokers {
			for _, dir := range b.Dirs {
				sizes = append(sizes, dir.Size)
			}
		}
		slices.Sort(sizes)
		slices.Reverse(sizes)
		return sizes
	}
	before, after := descending(old), descending(now)
	for i := range min(len(before), len(after)) {
		if after[i] < before[i] {
			return before[i], after[i]
		}
	}
	return 0, 0
}

// defaultTopic returns a topic that has no settings of its own.
func defaultTopic(d *cluster.Description) *state {
	s := &state{input: d.TopicInput(&cluster.Topic{})}
	for _, p := range d.Settings {
		if p.Key == "num.partitions" {
			s.Partitions, _ = strconv.Atoi(p.Value)
		} else if p.Key == "default.replication.factor" {
			s.Replication, _ = strconv.Atoi(p.Value)
		}
	}
	s.Partitions = max(s.Partitions, 1)
	s.Replication = max(s.Replication, 1)
	s.config = resolve(s.input)
	return s
}

// ignoreLooseLimit removes the size limit of the topics that inherit one which no log directory can hold on either side. Only
// time limits such a topic. A limit that the change sets or alters always counts. It returns the names of those topics.
func ignoreLooseLimit(before, after *side) map[string]bool {
	largest := units.Bytes(0)
	for _, b := range slices.Concat(before.Description.Brokers, after.Description.Brokers) {
		for _, dir := range b.Dirs {
			largest = max(largest, dir.Size)
		}
	}
	// The settings are compared, because sizeLimit also changes with the size of a segment.
	_, old := before.defaults.log.LocalRetention()
	_, now := after.defaults.log.LocalRetention()
	if largest == 0 || min(before.defaults.sizeLimit, after.defaults.sizeLimit) <= largest || old != now {
		return nil
	}
	limit, _ := after.defaults.input.KafkaValue("retention.bytes")
	inherits := func(s *state) bool {
		if s == nil {
			return true
		}
		own, _ := s.input.KafkaValue("retention.bytes")
		return own == limit && s.sizeLimit > largest && !s.HasThroughput()
	}
	loose := slices.DeleteFunc(slices.Concat(before.topics, after.topics), func(s *state) bool {
		return !inherits(before.byName[s.Name]) || !inherits(after.byName[s.Name])
	})
	names := map[string]bool{}
	for _, s := range loose {
		names[s.Name] = true
		own := *s.config
		own.hasSizeLimit = false
		own.sizeLimit = 0
		s.config = &own
	}
	return names
}

// defaultParts describes the changes to the settings that topics inherit.
func (r *Result) defaultParts(q quote) []brief.Part {
	if r.defaults.Settings == nil {
		return nil
	}
	parts := []brief.Part{changes.Defaults(textfmt.First(r.defaults.what(q), maxSettings))}
	trend, ratio := r.defaults.trend()
	if len(r.Topics) == 0 && slices.Contains([]changes.Trend{changes.LosesLimit, changes.Grows, changes.Shrinks}, trend) {
		parts = append(parts, changes.DefaultTopic{Trend: trend, Ratio: ratio})
	}
	return parts
}

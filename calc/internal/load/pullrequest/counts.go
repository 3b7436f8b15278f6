package pullrequest

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// counts returns the partition count or the replication factor of an existing topic on both sides. old and now are those of the
// files, and any of the four may be nil. The brokers' default applies only when a topic is created, so a topic whose new files
// have no count keeps the one that it has.
func (c *topicChange) counts(topic, key, defaultKey string, old, now *inventory.Count) (was, is *inventory.Count) {
	supplied := func(s *side) *inventory.Count {
		return countOf(s.scenario.Input.Settings.Of(topic).Get(key))
	}
	inv, oldDefault := c.before.scenario.Input.Inventory, c.before.brokerValue(defaultKey)
	changesDefault := oldDefault != c.after.brokerValue(defaultKey)
	was = cmp.Or(old, supplied(c.before))
	is = cmp.Or(now, supplied(c.after))
	switch listed := c.listed[topic]; {
	case was != nil:
	case key == "partitions" && listed.partitions > 0:
		was = &inventory.Count{N: listed.partitions}
	case len(inv.Sizes) > 0: // the merge counts the listed replicas
	case oldDefault == "" && changesDefault && inv.CompleteBroker && !cluster.IsManaged(inv.Service):
		was = &inventory.Count{N: 1} // Kafka's default
	default:
		was = countOf(oldDefault)
	}
	if old != nil || changesDefault {
		is = cmp.Or(is, was)
	}
	return was, is
}

// listedCounts is what the sizes of a topic's replicas show.
type listedCounts struct{ partitions, replication int64 }

// listedCountsOf returns the counts of each topic that has sizes.
func listedCountsOf(sizes []inventory.Size) map[string]listedCounts {
	all, replicas := map[string]listedCounts{}, map[placement.Partition]int64{}
	for _, s := range sizes {
		p := placement.Partition{Topic: s.Topic, Number: s.Partition}
		if !s.Future {
			replicas[p]++
		}
		all[s.Topic] = listedCounts{max(all[s.Topic].partitions, int64(s.Partition)+1), max(all[s.Topic].replication, replicas[p])}
	}
	return all
}

// countOf returns nil unless a text is a positive number.
func countOf(text string) *inventory.Count {
	if n, err := strconv.ParseInt(text, 10, 32); err == nil && n > 0 {
		return &inventory.Count{N: n}
	}
	return nil
}

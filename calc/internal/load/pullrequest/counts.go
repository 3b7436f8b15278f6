package pullrequest

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// counts returns the partition count or the replication factor of an existing topic on both sides. old and now are those of the
// files, and any of the four may be nil. The brokers' default applies only when a topic is created, so a topic whose new files
// have no count keeps the one that it has.
func (c *topicChange) counts(topic, key, defaultKey string, old, now *inventory.Count) (was, is *inventory.Count) {
	supplied := func(s *side) *inventory.Count { return countOf(link.Pairs(s.Settings).Get(topic + ":" + key)) }
	oldDefault := c.before.brokerValue(defaultKey)
	was, is = cmp.Or(old, supplied(c.before)), cmp.Or(now, supplied(c.after))
	if len(c.before.Inventory.Sizes) == 0 { // otherwise the listed replicas show the count
		was = cmp.Or(was, countOf(oldDefault))
	}
	if old != nil || oldDefault != c.after.brokerValue(defaultKey) {
		is = cmp.Or(is, was)
	}
	return was, is
}

// countOf returns nil unless a text is a positive number.
func countOf(text string) *inventory.Count {
	if n, err := strconv.ParseInt(text, 10, 32); err == nil && n > 0 {
		return &inventory.Count{N: n}
	}
	return nil
}

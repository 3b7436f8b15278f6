package snapshot

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"sort"
	"strings"

	"github.com/partsize/partsize/calc/units"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Sort puts brokers and partitions in order of ID, and topics in order of name. The look-up methods rely on it.
func (s *Snapshot) Sort() {
	// A generic sort would add its code to the download for each of these types.
	sort.SliceStable(s.Brokers, func(i, k int) bool { return s.Brokers[i].ID < s.Brokers[k].ID })
	sort.SliceStable(s.Topics, func(i, k int) bool { return s.Topics[i].Name < s.Topics[k].Name })
	for _, t := range s.Topics {
		sort.SliceStable(t.Partitions, func(i, k int) bool { return t.Partitions[i].ID < t.Partitions[k].ID })
	}
}

// Zone returns the offset from UTC of the first listing that has a time zone, or else 0.
func (s *Snapshot) Zone() units.Millis {
	for i := range s.Brokers {
		if minutes := s.Brokers[i].UTCOffset; minutes != nil {
			return units.Millis(*minutes) * units.Minute
		}
	}
	return 0
}

// Broker returns the broker with the given ID, or nil.
func (s *Snapshot) Broker(id int32) *Broker {
	if i, ok := slices.BinarySearchFunc(s.Brokers, id, func(b Broker, id int32) int { return cmp.Compare(b.ID, id) }); ok {
		return &s.Brokers[i]
	}
	return nil
}

// Topic returns the topic with the given name, or nil.
func (s *Snapshot) Topic(name string) *Topic {
	if i, ok := s.TopicIndex(name); ok {
		return &s.Topics[i]
	}
	return nil
}

// TopicIndex returns the position of a topic in Topics.
func (s *Snapshot) TopicIndex(name string) (int, bool) {
	return slices.BinarySearchFunc(s.Topics, name, func(t Topic, name string) int { return strings.Compare(t.Name, name) })
}

// TopicConfig returns the values that apply to a topic, or nil if its config is unknown. A missing key has Kafka's
// default if [Topic.KnowsConfig] reports true.
func (s *Snapshot) TopicConfig(t *Topic) map[string]string {
	if t.Config == nil {
		return nil
	}
	return merge(s.TopicDefaults, t.Config)
}

// KnowsConfig reports whether the snapshot determines the value of a topic config.
func (t *Topic) KnowsConfig(key string) bool {
	return t.Config != nil && !slices.Contains(t.UnknownConfig, key)
}

// BrokerConfig returns the values that apply to a broker, or nil if none is known.
func (s *Snapshot) BrokerConfig(b *Broker) map[string]string {
	if b.Config == nil && s.BrokerDefaults == nil {
		return nil
	}
	return merge(s.BrokerDefaults, b.Config)
}

// IsCordoned reports whether a log directory accepts no replica, by the broker's answer or by its config.
func (s *Snapshot) IsCordoned(b *Broker, d *LogDir) bool {
	const key = "cordoned.log.dirs"
	list, own := b.Config[key]
	if !own {
		list = s.BrokerDefaults[key]
	}
	return d.Cordoned || Cordons(list, d.Path)
}

// Cordons reports whether a value of cordoned.log.dirs includes a log directory.
func Cordons(list, dir string) bool {
	return slices.ContainsFunc(slices.Collect(textfmt.SplitList(list)), func(entry string) bool {
		return entry == "*" || path.Clean(entry) == path.Clean(dir)
	})
}

func merge(defaults, overrides map[string]string) map[string]string {
	all := make(map[string]string, len(defaults)+len(overrides))
	maps.Copy(all, defaults)
	maps.Copy(all, overrides)
	return all
}

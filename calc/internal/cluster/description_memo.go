package cluster

import (
	"encoding/binary"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file remembers what follows from the settings of a topic. One answer asks for it dozens of times per topic, and an edit changes few topics.

// The results of [Description.TopicInput], [Description.newLoadedInput] and [LogOf], up to a limit in bytes.
var (
	topicInputs  = memo.New(4<<20, func(key string, _ core.Input) int { return 512 + 2*len(key) })
	loadedInputs = memo.New(4<<20, func(key string, _ core.Input) int { return 512 + 2*len(key) })
	topicLogs    = memo.New(4<<20, func(key string, _ sim.LogConfig) int { return 512 + len(key) })
)

// inputKey identifies everything that [Description.newTopicInput] reads.
func (d *Description) inputKey(t *Topic) string {
	return string(d.appendSettings(make([]byte, 0, 512), t))
}

// loadKey identifies everything that [Description.newLoadedInput] reads.
func (d *Description) loadKey(t *Topic) string {
	key := binary.AppendVarint(make([]byte, 0, 512), int64(d.Horizon))
	var produce string
	if !t.unset.produce || !t.Produce.Zero() {
		produce = t.Produce.ShortText()
	}
	key = appendPair(key, SkewText(t.typableSkew()), produce)
	size, age := units.Bytes(-1), units.Millis(0)
	if t.size != nil && t.size.Bytes != 0 {
		if size = MeanSize(t); t.observed != nil {
			age = t.size.Age
		}
	}
	key = binary.AppendVarint(binary.AppendVarint(key, int64(size)), int64(age))
	return string(d.appendSettings(key, t))
}

func (d *Description) appendSettings(key []byte, t *Topic) []byte {
	key = binary.AppendVarint(key, int64(d.Version))
	key = appendCount(key, t.Partitions, t.unset.partitions)
	key = appendCount(key, t.Replication, t.unset.replication)
	key = binary.AppendVarint(key, int64(len(d.Settings)+len(t.Settings)))
	for _, p := range d.Settings {
		key = appendPair(key, p.Key, p.Value)
	}
	for _, p := range t.Settings {
		key = appendPair(key, p.Key, p.Value)
	}
	for _, u := range d.unknown {
		key = appendPair(key, u.Key, u.Why)
	}
	for _, u := range t.unknown {
		key = appendPair(key, u.Key, u.Why)
	}
	return key
}

func appendCount(key []byte, count int, isUnset bool) []byte {
	mark := byte('=')
	if isUnset {
		mark = '?'
	}
	return append(binary.AppendVarint(key, int64(count)), mark)
}

// appendPair writes the lengths too, because a text may contain any separator.
func appendPair(key []byte, name, value string) []byte {
	key = append(binary.AppendVarint(key, int64(len(name))), name...)
	return append(binary.AppendVarint(key, int64(len(value))), value...)
}

package cluster

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// The parts of a description in JSON. docs/input-formats.md describes their fields.
type (
	headJSON struct {
		Format     string            `json:"format"`
		Version    string            `json:"kafka.version,omitempty"`
		Horizon    string            `json:"horizon,omitempty"`
		Seed       *int64            `json:"seed,omitempty"`
		Placement  string            `json:"placement,omitempty"`
		Internal   *bool             `json:"internal,omitempty"`
		Settings   map[string]string `json:"settings,omitempty"`
		OpenFiles  int64             `json:"ulimit,omitempty"`
		MemoryMaps int64             `json:"max_map_count,omitempty"`
	}
	brokersJSON struct {
		ID     int32   `json:"id"`
		Count  int     `json:"count,omitempty"`
		Rack   *string `json:"rack,omitempty"`
		Fenced bool    `json:"fenced,omitempty"`
		dirsJSON
	}
	dirsJSON struct {
		Paths []string `json:"log.dirs,omitzero"`
		Size  any      `json:"size,omitempty"` // of all, or a list
	}
	topicJSON struct {
		Name        string            `json:"name"`
		Count       int               `json:"count,omitempty"`
		Partitions  *int              `json:"partitions,omitempty"`
		Replication *int              `json:"replication.factor,omitempty"`
		Produce     string            `json:"produce,omitempty"`
		Skew        string            `json:"skew,omitempty"`
		Weights     []int64           `json:"weights,omitempty"`
		Keys        map[string]int64  `json:"keys,omitempty"`
		Settings    map[string]string `json:"settings,omitempty"`
		Assignment  [][]int32         `json:"assignment,omitzero"`
	}
	stepJSON map[string]any
)

// AppendJSON appends the description as [Decode] reads it, with one line for each broker, topic and step. The format has no
// place for the sizes and log directories of existing replicas. Topics are listed in the order in which the seed creates them.
func (d *Description) AppendJSON(b []byte) []byte {
	head := headJSON{
		Format: Format, Version: textIf(d.Version != 0, d.Version.String()), Horizon: textIf(d.Horizon != 0, d.Horizon.Text()),
		Seed: pointerIf(d.pinned || d.Seed != 1, d.Seed), Placement: textIf(d.balanced, "balanced"),
		Internal: pointerIf(d.pinned || !d.Internal, d.Internal), // a seed selects a placement only together with the internal topics
		Settings: settingsJSON(d.Settings), OpenFiles: max(d.Limits.OpenFiles, 0), MemoryMaps: max(d.Limits.MemoryMaps, 0),
	}
	b = append(b, bytes.TrimSuffix(marshal(head), []byte("}"))...)
	b = appendList(b, "brokers", groupBrokers(d.Brokers))
	created := BrokersOf(d).CreationOrder(d.Seed, len(d.Topics), func(i int) string { return d.Topics[i].Name })
	b = appendList(b, "topics", convert(created, func(i int) topicJSON { return encodeTopic(d.withAddedAssigned(d.Topics[i])) }))
	b = appendList(b, "steps", convert(d.Changes, encodeStep))
	return append(b, "}\n"...)
}

// appendList appends a field with one item per line, unless the list is empty.
func appendList[T any](b []byte, key string, items []T) []byte {
	if len(items) == 0 {
		return b
	}
	lines := convert(items, func(item T) []byte { return marshal(item) })
	return fmt.Appendf(b, ",%q:[\n%s]", key, bytes.Join(lines, []byte(",\n"))) //text:no
}

func marshal(v any) []byte {
	data, _ := json.Marshal(v) // it has only strings, integers and booleans
	return data
}

func textIf(set bool, text string) string {
	if set {
		return text
	}
	return ""
}

func pointerIf[T any](set bool, v T) *T {
	if set {
		return &v
	}
	return nil
}

func settingsJSON(pairs conf.Edits) map[string]string {
	settings := map[string]string{}
	for _, p := range pairs {
		settings[p.Key] = p.Value
	}
	delete(settings, usage.LoadKey)
	return settings
}

// groupBrokers joins consecutive brokers that differ only in their IDs.
func groupBrokers(brokers []placement.BrokerSpec) (groups []brokersJSON) {
	for i, b := range brokers {
		if last := brokers[max(i-1, 0)]; b.ID == last.ID+1 && b.Rack == last.Rack && b.Racked == last.Racked && b.Fenced == last.Fenced && slices.Equal(b.Dirs, last.Dirs) {
			group := &groups[len(groups)-1]
			group.Count = max(group.Count, 1) + 1
		} else {
			groups = append(groups, brokersJSON{ID: b.ID, Rack: pointerIf(b.Racked, b.Rack), Fenced: b.Fenced, dirsJSON: encodeDirs(b.Dirs)})
		}
	}
	return groups
}

func encodeDirs(dirs []placement.DirSpec) dirsJSON {
	out := dirsJSON{Paths: append([]string{}, convert(dirs, func(d placement.DirSpec) string { return d.Path })...)}
	if slices.ContainsFunc(dirs, func(d placement.DirSpec) bool { return d.Size != dirs[0].Size }) {
		out.Size = convert(dirs, func(d placement.DirSpec) string { return d.Size.Text() })
	} else if len(dirs) > 0 && dirs[0].Size > 0 {
		out.Size = dirs[0].Size.Text()
	}
	return out
}

// withAddedAssigned returns a topic with one of Kafka's placements for its added partitions. The format lists all partitions or none.
func (d *Description) withAddedAssigned(t Topic) Topic {
	if added := t.drawnAdded(t.Assignment); added > 0 && t.Assignment != nil {
		brokers := convert(d.Brokers, func(b placement.BrokerSpec) placement.Candidate {
			return placement.Candidate{ID: b.ID, Rack: b.Rack, Racked: b.Racked, Fenced: b.Fenced}
		})
		rows, _ := placement.Place(brokers, added, t.Replication, placement.NewRandom(d.Seed)) // a run reports the error
		t.Assignment = slices.Concat(t.Assignment, rows)
	}
	return t
}

func encodeTopic(t Topic) topicJSON {
	out := topicJSON{
		Name: t.Name, Produce: textIf(!t.unset.produce || !t.Produce.Zero(), t.Produce.Text()), Settings: settingsJSON(t.Settings), Assignment: t.Assignment,
		Partitions:  pointerIf(t.Assignment == nil && (!t.unset.partitions || t.Partitions != 1), t.Partitions),
		Replication: pointerIf(t.Assignment == nil && (!t.unset.replication || t.Replication != 1), t.Replication),
	}
	if t.Count > 1 {
		out.Count = t.Count
	}
	switch t.Skew.Kind {
	case Zipf:
		out.Skew = SkewText(t.Skew)
	case Weights:
		out.Weights = t.Skew.Weights
	case Keyed:
		out.Keys = map[string]int64{}
		for _, k := range t.Skew.Keys {
			out.Keys[k.Text] += k.Weight
		}
	}
	return out
}

func encodeStep(c Change) stepJSON {
	var step stepJSON
	switch do := c.Do.(type) {
	case Traffic:
		step = stepJSON{"traffic": fmt.Sprintf("%d/%d", do.Num, do.Den), "topic": do.Topic}
	case Set:
		step = stepJSON{"settings": settingsJSON(do.Settings), "topic": do.Topic}
	case Create:
		step = stepJSON{"create": encodeTopic(do.Topic)}
	case AddPartitions:
		step = stepJSON{"add_partitions": do.N, "topic": do.Topic}
	case placement.DeleteTopic:
		step = stepJSON{"delete": do.Topic}
	case placement.LoseBroker:
		step = stepJSON{"lose_broker": do.Broker, "replace": do.Move}
	case placement.LoseRack:
		step = stepJSON{"lose_rack": do.Rack, "replace": do.Move}
	case placement.FailDir:
		step = stepJSON{"fail_dir": do.Path, "broker": do.Broker}
	case placement.AddBroker:
		dirs := encodeDirs(do.Broker.Dirs)
		step = stepJSON{"add_broker": do.Broker.ID, "log.dirs": dirs.Paths, "size": dirs.Size}
		if do.Broker.Racked {
			step["rack"] = do.Broker.Rack
		}
	case placement.AddDir:
		step = stepJSON{"add_dir": do.Dir.Path, "broker": do.Broker, "size": encodeDirs([]placement.DirSpec{do.Dir}).Size}
	case placement.MoveLog:
		step = stepJSON{"move": do.Partition.String(), "broker": do.Broker, "dir": do.Path}
	case placement.Reassign:
		step = stepJSON{"reassign": do.Partition.String(), "to": append([]int32{}, do.Replicas...)}
	default:
		step = stepJSON{}
	}
	if step["at"] = c.At.Text(); c.Throttle > 0 {
		step["throttle"] = units.RateOf(units.Bytes(c.Throttle), units.Second).Text()
	}
	maps.DeleteFunc(step, func(key string, v any) bool {
		return v == nil || key == "topic" && v == "" || key == "replace" && v == true
	}) // the defaults
	return step
}

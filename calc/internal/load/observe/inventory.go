package observe

import (
	"maps"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// addInventory adds the configs, the assignment and the sizes that Kafka's tools printed.
func (b *builder) addInventory(inv *inventory.Inventory, options inventory.Options, outputs []*hostRun) {
	b.TopicDefaults = map[string]string{}
	for i := range inv.Topics {
		if inv.Topics[i].Name != "" {
			b.addTopic(&inv.Topics[i])
		}
	}
	if inv.HasBroker {
		b.addBrokerConfig(inv, options)
	}
	for _, d := range inv.LogDirs {
		broker := b.broker(d.Broker)
		index := logDir(broker, d.Path)
		dir := &broker.LogDirs[index]
		dir.Error = d.Error
		if d.Total > 0 { // 0 if the JSON has no totalBytes
			dir.Total, dir.Usable = &d.Total, &d.Usable
		}
	}
	isUsedDu := map[string]bool{}
	for _, out := range outputs {
		isUsedDu[out.name] = isUsedDu[out.name] || (out.listing != nil && out.listing.ofDu)
	}
	for _, size := range inv.Sizes {
		// A size with a directory and no broker is from du. It is used later, unless kafka-log-dirs.sh shows the sizes.
		if size.Dir == "" || (size.Broker == nil && len(inv.LogDirs) > 0 && !isUsedDu[size.File]) {
			b.gap(snapshot.GapLogDirs, snapshot.NotGiven, size.Prefix("sizes without a broker and a log directory were not used"))
			break
		}
	}
	for _, size := range inv.Sizes {
		if size.Broker != nil && size.Dir != "" {
			log := snapshot.Log{Broker: *size.Broker, Dir: logDir(b.broker(*size.Broker), size.Dir), Bytes: size.Bytes, Future: size.Future}
			b.setLog(partitionName{size.Topic, size.Partition}, log)
		}
	}
}

func (b *builder) addTopic(from *inventory.Topic) {
	t := b.topic(from.Name)
	t.ID = from.ID
	t.Config = map[string]string{}
	if from.Partitions != nil {
		t.PartitionCount = int32(min(from.Partitions.N, math.MaxInt32))
	}
	for _, s := range from.Settings {
		// min.insync.replicas does not affect disk usage, but a scan checks it before it suggests removing a replica.
		if row, _, _ := core.SettingOf(s.Key); row.Group == core.NoEffect && s.Key != "min.insync.replicas" {
			continue
		}
		// An inherited value is stored once for all topics, unless an earlier topic has inherited another one.
		if shared, ok := b.TopicDefaults[s.Key]; s.Origin != kafkaconf.OriginInherited || (ok && shared != s.Value) {
			t.Config[s.Key] = s.Value
		} else {
			b.TopicDefaults[s.Key] = s.Value
		}
	}
	for _, u := range from.Unknown {
		t.UnknownConfig = append(t.UnknownConfig, u.Key)
	}
	for id := range from.Replicas {
		p := b.partition(partitionName{from.Name, id})
		addAssignment(p, from)
		for _, broker := range p.Replicas {
			b.broker(broker)
		}
	}
}

// addAssignment gives a partition its listed replicas, with their states.
func addAssignment(p *snapshot.Partition, from *inventory.Topic) {
	except := func(all, some []int32) []int32 {
		return slices.DeleteFunc(slices.Clone(all), func(id int32) bool { return slices.Contains(some, id) })
	}
	lagging := from.OutOfSync[p.ID]
	p.Adding, p.Removing = from.Adding[p.ID], from.Removing[p.ID]
	p.Replicas = append(except(from.Replicas[p.ID], p.Removing), p.Removing...)
	if from.Reassigning[p.ID] && len(p.Adding)+len(p.Removing) == 0 { // an older saved plan lacks both lists
		p.Adding = lagging
	}
	if inSync := except(p.Replicas, lagging); len(lagging) > 0 && len(inSync) > 0 { // otherwise the listing may not show them
		p.ISR = inSync
	}
}

// addCordons gives each known broker its own cordons, if a file names the broker of any.
func (b *builder) addCordons(inv *inventory.Inventory) {
	for id, broker := range b.brokers {
		if cordoned, unnamed := cluster.CordonsOf(inv, id, pathsOf(broker)); len(inv.Cordons) > 0 && id >= 0 && !unnamed {
			broker.Config = map[string]string{cluster.CordonKey: strings.Join(cordoned, ",")}
		}
	}
}

// addBrokerConfig applies the broker configuration to all brokers. What a topic is shown to inherit takes precedence.
func (b *builder) addBrokerConfig(inv *inventory.Inventory, options inventory.Options) {
	b.BrokerDefaults = map[string]string{}
	settings := []kafkaconf.Setting{}
	for _, s := range inv.Broker {
		if s.Key != "node.id" && s.Key != "broker.id" && s.Key != "broker.rack" {
			b.BrokerDefaults[s.Key] = s.Value
			settings = append(settings, kafkaconf.Setting{Key: s.Key, Value: s.Value})
		}
	}
	for _, dir := range logDirsSetting(inv) {
		if path.IsAbs(dir) {
			b.configuredDirs = append(b.configuredDirs, dir)
		}
	}
	effective := kafkaconf.Assemble(kafkaconf.FormatProperties, settings, nil, kafkaconf.Options{Version: options.Version}).Read.Effective
	for _, key := range slices.Sorted(maps.Keys(effective)) {
		row, _, _ := core.SettingOf(key)
		_, shown := b.TopicDefaults[key]
		isSet := func(s core.Synonym) bool { _, ok := b.BrokerDefaults[s.Key]; return ok }
		if !shown && slices.ContainsFunc(row.Inherits, isSet) {
			b.TopicDefaults[key] = effective[key].String()
		}
	}
}

// addPastedSettings moves [cleanerKeys] from the shared settings to a broker, if they were pasted among the outputs of its host.
func (r *reading) addPastedSettings(b *builder) {
	for _, text := range r.rows {
		if text.pasted == nil || text.kind() != shell.Text || text.State != inventory.OutputRead {
			continue
		}
		for _, line := range text.pasted.Rows {
			key, value, _ := strings.Cut(strings.ReplaceAll(line.Text, " ", ""), "=")
			if !slices.Contains(cleanerKeys, key) {
				continue
			}
			if broker := r.brokerOfSettings(text, b); broker != nil {
				if broker.Config == nil {
					broker.Config = map[string]string{}
				}
				broker.Config[key] = value
				delete(b.BrokerDefaults, key)
			}
		}
	}
}

// brokerOfSettings returns the broker that some pasted settings belong to, by their own ID or by their host, or nil.
func (r *reading) brokerOfSettings(text row, b *builder) *snapshot.Broker {
	i := slices.IndexFunc(r.rows, func(other row) bool {
		isInSamePaste := other.source == text.source && other.pasted != nil
		if !isInSamePaste || other.Broker == nil || other.Guessed {
			return false
		}
		if id := idIn(text.pasted); id != nil { // "node.id=2" among the settings
			return *id == *other.Broker
		}
		return text.pasted.Label != "" && other.pasted.Label == text.pasted.Label
	})
	if i < 0 {
		return nil
	}
	return b.brokers[*r.rows[i].Broker]
}

package scenario

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
)

// TopicToday is the config that files show for an existing topic. The zero value says that nothing is known.
type TopicToday struct {
	Name      string     // "" if the files do not name the topic
	Overrides conf.Edits // with partitions and replication.factor
	Complete  bool       // the running cluster has listed all overrides, so the topic has no other
	Brokers   conf.Edits // under the brokers' keys
	// HasInherited reports that Overrides are from kafka-topics.sh, which also lists the values that are set on the brokers.
	HasInherited bool

	// reported are the topic's settings that no user has chosen for it, and that Overrides may lack. They are from any output of the
	// cluster, or are broker configs with the name of a topic config, such as min.insync.replicas.
	reported conf.Edits
}

// outputFormats are those in which a cluster reports its topics.
var outputFormats = []kafkaconf.Format{kafkaconf.FormatTopics, kafkaconf.FormatDescribe, kafkaconf.FormatBrokerLog, snapshot.Format}

// Input returns the values that are known to apply. The brokers' defaults are among them only if no unknown override can hide them.
func (t TopicToday) Input() core.Input {
	brokers := without(t.Brokers, func(p conf.Edit) bool {
		row, _, _ := core.SettingOf(p.Key)
		return !t.Complete && !row.Broker
	})
	return core.InputOf(slices.Concat(brokers, t.Overrides))
}

// Add records a value. It ignores Partsize's own keys, such as a throughput.
func (t *TopicToday) Add(key, value string) {
	switch row, synonym, known := core.SettingOf(key); {
	case !known || row.Own && len(row.Inherits) == 0:
	case synonym != nil || row.Broker:
		t.Brokers = append(t.Brokers.Without(key), conf.Edit{Key: key, Value: value})
	default:
		t.Overrides = append(t.Overrides.Without(key), conf.Edit{Key: key, Value: value})
	}
}

// topicToday returns what the files show of a topic. A link remembers that from the files that were pasted.
func (s *Scenario) topicToday(topic string) TopicToday {
	if s.Input.stated == nil {
		return s.today(topic)
	}
	t := s.Input.stated.topic(topic)
	today := parseToday(t.Origins.Get(link.Today))
	isUnnamed := t.Name == s.Input.Selected && s.Input.stated.settings.Get("topic.name") == ""
	if today.Name != "" && today.Name != t.Name && !isUnnamed { // it has been renamed
		return TopicToday{}
	}
	return today
}

// TodayIn returns the look-up of [TopicToday] by topic name. The running cluster outranks a manifest, which may not have been applied.
// A spreadsheet is a plan, and a broker's log shows a topic as it was created, so neither counts.
func TodayIn(inv *inventory.Inventory) func(topic string) TopicToday {
	formats, topics := map[string]kafkaconf.Format{}, map[string]*inventory.Topic{}
	var listed map[string]map[string]string
	var isExact map[string]bool
	var scanned *estimate.Cluster
	described := map[string]kafkaconf.Topic{} // by kafka-topics.sh
	index := sync.OnceFunc(func() {
		for _, f := range inv.Files {
			formats[f.Name] = f.Format
			if f.Format == snapshot.Format {
				scanned = cluster.Observed(inv)
			} else if f.Format == kafkaconf.FormatTopics && f.Document != nil && f.Document.Config != nil {
				for _, t := range f.Document.Config.Read.Topics {
					described[t.Name] = t
				}
			}
		}
		for i := range inv.Topics {
			topics[inv.Topics[i].Name] = &inv.Topics[i]
		}
		listed, isExact = listedOverrides(inv)
	})
	return func(name string) TopicToday {
		index()
		if topics[""] != nil && len(topics) == 1 {
			name = ""
		}
		today := TopicToday{Name: name}
		for _, s := range inv.Settings(topics[name]) {
			isPast := formats[s.File] == kafkaconf.FormatBrokerLog && link.IsTopicSetting(s.Key)
			looksOverridden := link.IsTopicSetting(s.Key) && (s.Origin == kafkaconf.OriginInherited || slices.Contains(inv.Broker, s))
			if formats[s.File] != sheet.Format && !isPast && !looksOverridden {
				today.Add(s.Key, s.Value)
			}
			if looksOverridden || link.IsTopicSetting(s.Key) && slices.Contains(outputFormats, formats[s.File]) {
				today.reported = today.reported.With(s.Key, s.Value)
			} else if link.IsTopicSetting(s.Key) { // it replaces the brokers' value
				today.reported = today.reported.Without(s.Key)
			}
		}
		if overrides, ok := listed[name]; ok {
			today.Complete, today.Overrides = true, today.Overrides.Only("partitions", "replication.factor")
			for _, key := range slices.Sorted(maps.Keys(overrides)) {
				today.Add(key, overrides[key])
			}
		}
		_, isDescribed := described[name]
		today.HasInherited = isDescribed && !isExact[name]
		if t := described[name]; t.Partitions != nil && t.Replication != nil {
			today.setCount(conf.Partitions, *t.Partitions)
			today.setCount(conf.ReplicationFactor, *t.Replication)
		}
		if scanned != nil {
			today.addScanned(scanned, topics[name], formats)
		}
		return today
	}
}

// addScanned adds what a snapshot shows of the topic, and what the merged files lack: counts that another file has replaced,
// and the absence of a size limit.
func (t *TopicToday) addScanned(c *estimate.Cluster, merged *inventory.Topic, formats map[string]kafkaconf.Format) {
	topic := c.Snapshot.Topic(t.Name)
	if topic == nil || merged == nil {
		return
	}
	t.setCount(conf.Partitions, int64(topic.PartitionCount))
	if n := merged.Replication; n != nil && formats[n.File] != snapshot.Format && len(topic.Partitions) > 0 {
		first := topic.Partitions[0]
		t.setCount(conf.ReplicationFactor, int64(len(first.Replicas)-len(first.Adding)))
	}
	if t.Complete && topic.KnowsConfig("retention.bytes") && !t.Input().IsSet(conf.RetentionBytes) {
		t.Add("log.retention.bytes", cmp.Or(c.TopicDefaults["retention.bytes"], "-1"))
	}
}

// setCount records a count, unless it is unknown.
func (t *TopicToday) setCount(key conf.ID, n int64) {
	if n > 0 {
		t.Overrides = t.Overrides.With(key.String(), strconv.FormatInt(n, 10))
	}
}

// listedOverrides returns the overrides of each topic for which a scan or one of Kafka's tools has listed them all.
// isExact has those whose list has no inherited values. Such a list outranks any other.
func listedOverrides(inv *inventory.Inventory) (all map[string]map[string]string, isExact map[string]bool) {
	all, isExact = map[string]map[string]string{}, map[string]bool{}
	for _, f := range inv.Files {
		if c := cluster.Observed(inv); c != nil && f.Format == snapshot.Format {
			for _, t := range c.Topics {
				if t.Config != nil && len(t.UnknownConfig) == 0 {
					all[t.Name], isExact[t.Name] = t.Config, true
				}
			}
		}
		if f.Document == nil || f.Document.Config == nil {
			continue
		}
		for _, t := range f.Document.Config.Read.Topics {
			rejected := slices.ContainsFunc(inv.Problems, func(p inventory.Problem) bool { return p.Topic == t.Name && p.File == f.Name })
			exact := f.Format != kafkaconf.FormatTopics
			if rejected || !listsAllOverrides(f.Format, &t) || isExact[t.Name] && !exact {
				continue
			}
			all[t.Name], isExact[t.Name] = map[string]string{}, exact
			for key, value := range t.Config {
				if value.Origin() != kafkaconf.OriginInherited {
					all[t.Name][key] = value.String()
				}
			}
		}
	}
	return all, isExact
}

func listsAllOverrides(format kafkaconf.Format, t *kafkaconf.Topic) bool {
	if format == kafkaconf.FormatTopics { // with its column Configs, it hides only times that the topic inherits
		return !slices.ContainsFunc(t.Unknown(), func(u kafkaconf.Unknown) bool { return !strings.HasSuffix(u.Key, ".ms") })
	}
	return format == kafkaconf.FormatDescribe && !t.Filtered()
}

// completeWord marks a complete list in the option [link.Today].
const completeWord = "complete" //text:no

// LinkText returns the value of [link.Today], such as "complete,topic.name:orders,cleanup.policy:compact/delete".
// A link has little room, so it gets at most those of the brokers' values that decide a deletion.
func (t TopicToday) LinkText(withBrokers bool) string {
	if !t.Complete && len(t.Overrides) == 0 {
		return ""
	}
	var items []string
	pairs := t.Overrides.With("topic.name", t.Name)
	if t.Complete {
		items, pairs = []string{completeWord}, slices.Concat(pairs, without(t.Brokers, func(p conf.Edit) bool {
			row, _, _ := core.SettingOf(p.Key)
			return !withBrokers || !slices.Contains(effect.DeletingKeys(), row.Key)
		}))
	}
	for _, p := range pairs {
		items = append(items, p.Key+":"+strings.ReplaceAll(strings.Join(strings.Fields(p.Value), ""), ",", "/"))
	}
	return strings.Join(items, ",")
}

func parseToday(text string) (t TopicToday) {
	for item := range strings.SplitSeq(text, ",") {
		switch key, value, _ := strings.Cut(item, ":"); key {
		case completeWord:
			t.Complete = true
		case "topic.name":
			t.Name = value
		default:
			t.Add(key, strings.ReplaceAll(value, "/", ","))
		}
	}
	return t
}

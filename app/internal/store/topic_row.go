package store

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Fields of a topic that are not simply a setting.
const (
	Messages  = "messages"       // a throughput in records per second
	Policy    = "cleanup.policy" // includes [Tiered]
	Overrides = link.OverridesColumn
)

// Tiered is the value of [Policy] for a topic with remote storage, which Kafka allows only without compaction.
const Tiered = "tiered" //text:no

const remoteStorage = "remote.storage.enable"

// TopicRow is a topic in the table of the Plan tab.
type TopicRow struct {
	Index int // 0 is the main topic
	link.FurtherTopic

	// Default returns the value that the topic has if it does not set a key.
	Default func(key string) string
}

// TopicRows returns all topics, as typed.
func (s *Store) TopicRows() []TopicRow { return topicRows(s.State) }

func topicRows(state link.State) (rows []TopicRow) {
	entered := view.Entered(state)
	_, shared := link.SplitSettings(entered)
	brokers := link.Input(shared)
	instance := sync.OnceValue(func() *provider.Request { return view.InstanceOf(state.Options) })
	fallback := func(key string) string {
		if text, ok := instance().Default(key); ok && !provider.ByBroker(&brokers, key) {
			return text
		}
		return brokers.Get(key)
	}
	for i, topic := range view.Topics(entered, state.Options) {
		rows = append(rows, TopicRow{i, topic, fallback})
	}
	return rows
}

// Has reports whether the topic sets a key.
func (r TopicRow) Has(key string) bool { return r.Settings.Get(key) != "" }

func (r TopicRow) value(key string) string { return cmp.Or(r.Settings.Get(key), r.Default(key)) }

// ThroughputKey returns the setting for the topic's throughput. A link may have it per partition.
func (r TopicRow) ThroughputKey() string {
	if r.Has(PerPartition) && !r.Has(PerTopic) {
		return PerPartition
	}
	return PerTopic
}

// SizeKey returns the setting for the topic's measured size. A link or a file may have that of one replica.
func (r TopicRow) SizeKey() string {
	if r.Has(PartitionSize) && !r.Has(TopicSize) {
		return PartitionSize
	}
	return TopicSize
}

// PolicyKeys returns the settings that the size depends on under the topic's cleanup policy, other than its retention.
func (r TopicRow) PolicyKeys() []string {
	switch policy := r.Text(Policy); {
	case policy == Tiered:
		return []string{"local.retention.ms"}
	case strings.Contains(policy, "compact"):
		return []string{"record.keys"}
	}
	return nil
}

// Keys returns the settings that have a field of their own. The others are in [Overrides].
func (r TopicRow) Keys() []string {
	keys := []string{view.NameKey, r.ThroughputKey(), r.SizeKey(), view.MeasuredRetention, OldestRecord, "record.value", "compression.ratio", "partitions",
		"replication.factor", "retention.ms", "retention.bytes", "segment.ms", "segment.bytes", "skew", Policy}
	if r.Text(Policy) == Tiered {
		keys = append(keys, remoteStorage)
	}
	return append(keys, r.PolicyKeys()...)
}

// Text returns the text of a field.
func (r TopicRow) Text(key string) string {
	switch key {
	case view.NameKey:
		return r.Name
	case Messages:
		if m := inMessages.FindStringSubmatch(r.Settings.Get(PerTopic)); m != nil {
			return m[1] + m[2]
		}
	case PerTopic:
		if r.Text(Messages) != "" {
			return ""
		}
	case Policy:
		if r.value(remoteStorage) == "true" && r.value(Policy) == "delete" {
			return Tiered
		}
		return r.value(Policy)
	case Overrides:
		return link.MoreList.NewTopic("", r.Settings.Without(r.Keys()...))[Overrides]
	}
	return r.Settings.Get(key)
}

// localRetention returns how long the topic's records stay on the brokers.
func (r TopicRow) localRetention() string {
	if local := r.value("local.retention.ms"); r.Text(Policy) == Tiered && !strings.HasPrefix(local, "-2") {
		return local
	}
	return r.value("retention.ms")
}

// MissingRetention returns the setting without which the meaning of a measured size would be a guess, or "". That is the
// retention that it was measured with, and then the one to plan for, unless both are the default.
func (r TopicRow) MissingRetention() string {
	switch {
	case !r.Has(r.SizeKey()) || view.HasThroughput(r.Settings) || r.Text(Policy) == "compact":
		return ""
	case !r.Has(view.MeasuredRetention):
		return view.MeasuredRetention
	case !r.Has("retention.ms") && !r.Has("local.retention.ms") && r.Text(view.MeasuredRetention) != r.localRetention():
		return "retention.ms"
	}
	return ""
}

// inMessages matches a throughput that belongs in the field for messages. 50M/s does not: it may lack a B.
var inMessages = regexp.MustCompile(`^(?:([\d.]+)|(.+) records)/s$`) //text:no

// messageRate returns the throughput for the text of that field.
//
//text:no
func messageRate(count string) string {
	if count = strings.TrimSuffix(count, "/s"); strings.Trim(count, "0123456789.") != "" {
		return count + " records/s"
	}
	return count + "/s"
}

// groupedCount matches a count such as 20,000.
var groupedCount = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+$`) //text:no

// changes returns the settings that a field's new text stands for. An empty value unsets its key.
func (r TopicRow) changes(key, text string) view.Pairs {
	unlessDefault := func(key, value string) view.Pair {
		if value == r.Default(key) {
			value = ""
		}
		return view.Pair{Key: key, Value: value}
	}
	// One kind of load replaces the other, unless the topic has both: it then starts at its size.
	hasSize, hasThroughput := r.Has(r.SizeKey()), r.Has(r.ThroughputKey())
	if key == link.DiskPrice {
		text = strings.Trim(text, "$€£¥ ")
	} else if (key == Messages || key == "record.keys") && groupedCount.MatchString(text) {
		text = strings.ReplaceAll(text, ",", "")
	}
	set := view.Pairs{{Key: key, Value: text}}
	switch {
	case key == Policy && text == Tiered:
		return view.Pairs{unlessDefault(Policy, "delete"), unlessDefault(remoteStorage, "true")}
	case key == Policy:
		return view.Pairs{unlessDefault(Policy, text), unlessDefault(remoteStorage, "false")}
	case key == Messages && text == "":
		return unset(PerTopic)
	case key == Messages:
		return r.changes(PerTopic, messageRate(text))
	case key == Overrides:
		return r.overrideChanges(text)
	case text == "":
	case key == PerTopic && hasSize && !hasThroughput:
		return append(unset(r.SizeKey(), view.MeasuredRetention, OldestRecord), set...)
	case key == PerTopic:
		return append(unset(PerPartition), set...)
	case key == TopicSize && !hasSize:
		return append(unset(r.ThroughputKey()), set...)
	}
	return set
}

func (r TopicRow) overrideChanges(text string) (changes view.Pairs) {
	typed := link.WordPairs(text)
	for _, old := range r.Settings.Without(r.Keys()...) {
		if !slices.Contains(typed, old) {
			changes = append(changes, view.Pair{Key: old.Key})
		}
	}
	for _, p := range typed {
		if !slices.Contains(r.Settings, p) {
			changes = append(changes, view.Pair{Key: provider.KafkasName(p.Key), Value: p.Value})
		}
	}
	return changes
}

func unset(keys ...string) (pairs view.Pairs) {
	for _, key := range keys {
		pairs = append(pairs, view.Pair{Key: key})
	}
	return pairs
}

// TopicProblem returns what is wrong with the text of a topic's field, whatever the other fields hold, or "".
func TopicProblem(key, text string) string {
	pairs := view.Pairs{}.With(key, text)
	switch {
	case key == view.NameKey && text == "":
		return "Enter a topic name."
	case text == "" || key == Policy:
		return ""
	case key == Messages:
		return TopicProblem(PerTopic, messageRate(text))
	case WithUnit(key, text) != "":
		return view.Suggesting(NeedsUnit(key, text), WithUnit(key, text))
	case key == Overrides:
		pairs = link.WordPairs(text)
	}
	for _, p := range pairs {
		if p.Value == "" {
			return "Enter settings as key=value, separated by spaces."
		}
		if problems := calc.Problems(new(calc.Input).Set(provider.KafkasName(p.Key), p.Value)); len(problems) > 0 {
			return view.Suggesting(view.ProblemText(problems[0], key), problems[0].Nearest)
		}
	}
	return ""
}

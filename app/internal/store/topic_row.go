package store

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// Messages is the field of a topic for a throughput in records per second.
const Messages = "messages"

// replacedByRate are the settings that a typed throughput of the topic replaces.
var replacedByRate = []string{PerPartition, view.SeriesKey}

// SettingOfField returns the setting that a field of a topic holds.
func SettingOfField(key string) string {
	if key == Messages {
		return PerTopic
	}
	return key
}

// ValuesOf returns what was entered for a topic, and otherwise what its running cluster shows.
func ValuesOf(row view.Row) view.Pairs {
	if row.Today == nil {
		return row.Settings
	}
	return link.Override(row.Today, row.Settings)
}

// TopicDefaults returns a function for the value of a setting in a topic that does not set it.
func TopicDefaults(plan *view.Document) func(key string) string {
	cluster := link.Override(plan.Today, plan.Cluster)
	instance := view.InstanceOf(cluster)
	shared := link.Input(slices.DeleteFunc(slices.Clone(cluster), func(p view.Pair) bool { return !IsSetting(p.Key) }))
	return func(key string) string {
		if text, ok := instance.Default(key); ok && !shared.IsSetByName(key) && !provider.ByBroker(&shared, key) {
			return text
		}
		return shared.Get(key)
	}
}

// ThroughputKeyOf returns the setting for a topic's throughput. A link may have it per partition.
func ThroughputKeyOf(settings view.Pairs) string {
	if settings.Get(PerPartition) != "" && settings.Get(PerTopic) == "" {
		return PerPartition
	}
	return PerTopic
}

// SizeKeyOf returns the setting for a topic's measured size. A link or a file may have that of one replica.
func SizeKeyOf(settings view.Pairs) string {
	if settings.Get(PartitionSize) != "" && settings.Get(TopicSize) == "" {
		return PartitionSize
	}
	return TopicSize
}

// FieldText returns the text of a topic's field. A throughput is in one of two fields, by its unit.
func FieldText(row view.Row, key string) string {
	text := row.Settings.Get(SettingOfField(key))
	switch {
	case key == view.NameKey:
		return row.Name
	case SettingOfField(key) != PerTopic:
		return text
	case view.InRecords(text) != (key == Messages):
		return ""
	case key == Messages:
		if typed := row.Origins.Get(view.TypedMessages); typed != "" && asThroughput(typed) == text {
			return typed
		}
		return strings.TrimSuffix(strings.TrimSuffix(text, view.RecordsPerSecond), "/s")
	}
	return text
}

// asThroughput completes the text of the field [Messages]. It stays as it was typed, unless it names its own period or unit.
func asThroughput(messages string) string {
	typed := strings.TrimSuffix(messages, "/s") + view.RecordsPerSecond
	if _, err := units.ParseRate(typed); err != nil {
		if read, err := link.ReadSetting("messages/s", messages); err == nil && read.Key == PerTopic {
			return read.Value
		}
	}
	return typed
}

// withField returns a topic with a new text in one field. One kind of load replaces the other, unless the topic has both: it
// then starts at its size.
func withField(row view.Row, key, text string) view.Row {
	if key == view.NameKey {
		row.Name = text
		return row
	}
	if SettingOfField(key) == PerTopic {
		row.Origins = row.Origins.Without(view.TypedMessages)
	}
	if key == Messages && text != "" {
		typed := text
		if text = asThroughput(typed); text != typed+view.RecordsPerSecond {
			row.Origins = row.Origins.With(view.TypedMessages, typed)
		}
	}
	switch key = SettingOfField(key); {
	case text == "":
	case key == PerTopic && view.HasSize(row.Settings) && !view.HasThroughput(row.Settings):
		row.Settings = row.Settings.Without(volumeKeys...)
	case key == PerTopic:
		row.Settings = row.Settings.Without(replacedByRate...)
	case key == TopicSize && !view.HasSize(row.Settings):
		row.Settings = row.Settings.Without(PerTopic, PerPartition)
	}
	row.Settings, row.Origins = row.Settings.With(key, text), withoutOrigin(row.Origins, key)
	return row
}

// withoutOrigin takes an edited setting off the lists that say where its value came from.
func withoutOrigin(options view.Pairs, key string) view.Pairs {
	for _, list := range options.Only(link.Inherited, link.MaybeInherited, link.Solved) {
		options = options.With(list.Key, strings.Join(slices.DeleteFunc(strings.Split(list.Value, ","), func(k string) bool { return k == key }), ","))
	}
	return options
}

// updated returns a topic with the values of a pasted one.
func updated(row, pasted view.Row) view.Row {
	if view.HasVolume(pasted.Settings) {
		row.Settings = row.Settings.Without(volumeKeys...).Without(view.SeriesKey)
	}
	for _, p := range pasted.Settings {
		row.Settings, row.Origins = row.Settings.With(p.Key, p.Value), withoutOrigin(row.Origins, p.Key)
	}
	if pasted.Origins != nil {
		row.Origins = pasted.Origins
	}
	return row
}

// localRetention returns how long a topic's records stay on the brokers.
func localRetention(row view.Row, defaults func(string) string) string {
	own := link.Input(link.WithKeys(ValuesOf(row))) // a link or a file may have a usual name, or the broker's key
	value := func(key string) string {
		if own.IsSetByName(key) || provider.ByBroker(&own, key) {
			return own.Get(key)
		}
		return defaults(key)
	}
	if local := value("local.retention.ms"); isTrue(value(tiering)) && !strings.HasPrefix(local, "-2") {
		return local
	}
	return value("retention.ms")
}

const tiering = "remote.storage.enable"

// isTrue reports whether the text of a flag turns it on, in any spelling.
func isTrue(text string) bool {
	read, _ := link.ReadSetting(tiering, text) // the question reports an invalid text
	return strings.EqualFold(read.Value, "true")
}

// MissingRetention returns the setting without which the meaning of a measured size would be a guess, or "". That is the
// retention that it was measured with, and then the one to plan for, unless both are the default.
func MissingRetention(row view.Row, defaults func(string) string) string {
	switch own := row.Settings; {
	case own.Get(SizeKeyOf(own)) == "" || view.HasThroughput(own) || conf.PolicyIn(cmp.Or(own.Get("cleanup.policy"), defaults("cleanup.policy"))) == conf.Compact:
		return ""
	case own.Get(view.MeasuredRetention) == "":
		return view.MeasuredRetention
	case own.Get("retention.ms")+own.Get("local.retention.ms") == "" && own.Get(view.MeasuredRetention) != localRetention(row, defaults):
		return "retention.ms"
	}
	return ""
}

// WithMeasuredRetentions writes out what a link or a file means by a measured size: it was measured with the topic's
// retention. A later edit of that retention then changes the disks, and not the throughput that explains the size.
func WithMeasuredRetentions(plan view.Document) view.Document {
	if plan.Baseline != nil { // today's values explain the sizes
		return plan
	}
	defaults := TopicDefaults(&plan)
	plan.Topics = slices.Clone(plan.Topics)
	for i, row := range plan.Topics {
		plan.Topics[i] = withMeasuredRetention(row, defaults)
		if key := MissingRetention(row, defaults); key == view.MeasuredRetention && plan.Question == "retention" && row.Settings.Get("retention.ms") == "" { // the answer says so
			plan.Topics[i].Origins = row.Origins.Listing(link.Inherited, key)
		}
	}
	return plan
}

func withMeasuredRetention(row view.Row, defaults func(string) string) view.Row {
	if key := MissingRetention(row, defaults); key != "" {
		row.Settings = row.Settings.With(key, localRetention(row, defaults))
	}
	return row
}

// SameValue reports whether two texts of a Kafka config have one value, as 3d and 72h do.
func SameValue(key, a, b string) bool {
	valueOf := func(text string) string {
		value, _ := link.Input(view.Pairs{{Key: key, Value: text}}).KafkaValue(key)
		return value
	}
	return a != "" && b != "" && SettingProblem(key, a)+SettingProblem(key, b) == "" && valueOf(a) != "" && valueOf(a) == valueOf(b)
}

// SettingProblem returns what is wrong with the text of a setting, whatever the other settings are, or "".
func SettingProblem(key, text string) string {
	if text == "" || !IsSetting(key) {
		return ""
	}
	if problems := core.Problems(new(core.Input).Set(key, text)); len(problems) > 0 {
		return view.Suggesting(view.ProblemText(problems[0], key), problems[0].Nearest)
	}
	return ""
}

// UnitProblem says why a valid value of a plan is probably far smaller than the user means, or returns "".
func UnitProblem(key, text string) string {
	if meant := WithUnit(key, text); meant != "" {
		return view.Suggesting(NeedsUnit(key, text), meant)
	}
	if both := monthsOrMinutes(key, text); both != nil {
		return fmt.Sprintf("The unit m is ambiguous. Enter %s or %s.", view.Clip(both[0]), view.Clip(both[1]))
	}
	return ""
}

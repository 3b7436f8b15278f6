package store

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

var settings = core.Settings()

// OtherKeys returns the settings that are set or invalid, except those in shown.
func (t *PartitionTab) OtherKeys(shown []string) (keys []string) {
	for i := range settings {
		if row := &settings[i]; (t.Settings.IsSetByName(row.Key) || t.problemOf(row) != nil) && !slices.Contains(shown, row.Key) {
			keys = append(keys, row.Key)
		}
	}
	return keys
}

// IsCompacted reports whether the topic's cleanup policy includes compaction.
func (t *PartitionTab) IsCompacted() bool { return t.scenario.Log().Compact }

// Deletes reports whether the topic's cleanup policy includes deletion.
func (t *PartitionTab) Deletes() bool { return t.scenario.Log().Delete }

// IsTiered reports whether the topic has remote storage enabled.
func (t *PartitionTab) IsTiered() bool { return t.scenario.Log().RemoteStorage }

// IsSetting reports whether key has a field in the form.
func IsSetting(key string) bool {
	_, _, ok := core.SettingOf(key)
	return ok
}

// basicKeys are entered for almost every scenario, so the form does not mark them as changed.
var basicKeys = slices.Concat([]string(keyset.Placement), []string{"disk"}, volumeKeys)

// volumeKeys say how much data a topic has. The form shows those of one scope together.
var volumeKeys = append([]string{PerPartition, PerTopic}, keyset.Measurement...)

// Field returns the field of a setting. The answer on screen says whether its value is assumed.
func (t *PartitionTab) Field(key string) view.Field {
	f, ok := t.fields[key]
	if !ok || key == PerTopic || key == PerPartition { // these also depend on whether a chart has arrived
		f = t.field(key)
		t.fields[key] = f
	}
	if f.Set || f.Locked || f.Ignored {
		return f
	}
	switch answer := t.shownResult(); {
	case key == "brokers" && answer.Assumed(key) != "":
		f.Text, f.Mark = answer.Assumed(key), "Assumed"
	case f.Text == "":
	case sizeInScope[key] != "" && answer.Assumed(PerPartition) != "":
		f.Mark = "Example"
	case answer.Assumed(key) != "":
		f.Mark = "Assumed"
	}
	return f
}

func (t *PartitionTab) field(key string) view.Field {
	row, _, _ := core.SettingOf(key)
	f := view.Field{ID: view.FieldID(key), Key: key, Label: row.Label, Ignored: !row.Followed, Locked: t.store.IsLocked(key)}
	unset := t.Settings
	unset.Reset(key)
	fallback := unset.Get(key)
	if text, ok := t.serviceDefault(key); ok {
		fallback, f.Mark = text, "Service default"
	}
	switch key { // these have no default that could be shown as a value
	case "brokers", "disk":
		fallback, f.Placeholder = "", "Not set"
	case TopicSize, PartitionSize, OldestRecord:
		fallback, f.Placeholder = "", "Optional"
	case view.MeasuredRetention:
		fallback, f.Label, f.Placeholder = "", "Measured with a retention of", t.Settings.Text(conf.RetentionMs)
	case "horizon":
		fallback, f.Placeholder = "", "Automatic"
	case PerTopic:
		fallback = link.TopicThroughput(t.scenario.Input())
	}
	if key == "disk" && view.InstanceOf(t.Options).Limits().Scope == view.InstanceStorage {
		f.Label = view.InstanceDiskLabel
	}
	isThroughput := key == PerTopic || key == PerPartition
	if placeholder := t.missingThroughput(); isThroughput && placeholder != "" {
		fallback, f.Placeholder = "", placeholder
	}

	text, given := t.Settings.Given(key)
	inherited := slices.IndexFunc(row.Inherits, func(syn core.Synonym) bool { return t.Settings.IsSetByName(syn.Key) })
	switch f.Text = fallback; {
	case given:
		f.Text, f.Mark, f.Set = text, "", true
		f.Changed = !slices.Contains(basicKeys, key)
		if f.Changed && text != fallback && fallback != "" {
			f.Mark = fmt.Sprintf("Default %s", fallback)
		}
	case inherited >= 0:
		broker := row.Inherits[inherited].Key
		f.Set, f.Changed, f.Mark = true, true, fmt.Sprintf("From %s=%s", broker, view.Clip(t.text(broker)))
	}
	if log := t.scenario.Log(); log.Compact && !log.Delete && (key == "retention.ms" || key == "retention.bytes") {
		f.Ignored, f.Mark = true, "No effect with cleanup.policy=compact"
	}
	if f.Locked {
		f.Changed, f.Mark = false, "Fixed by this page"
	}

	switch {
	case row.Kind == core.KindFlag:
		f.Choices = view.Choices("true", "false")
	case row.Kind == core.KindWord:
		f.Choices = view.Choices(row.Words...)
	case key == "cleanup.policy":
		f.Choices = view.Choices("delete", "compact", "compact,delete") //text:no
	}
	if p := t.problemOf(&row); p != nil {
		if f.Problem = view.ProblemText(p, key); p.Key == key && !f.Locked {
			f.Nearest = p.Nearest
		}
	} else if f.Nearest = WithUnit(key, text); f.Nearest != "" && !f.Locked {
		f.Problem = NeedsUnit(key, text)
	} else if f.Nearest = ""; f.Text != "" && f.Choices == nil {
		f.Reading = report.Reading(&row, f.Text)
	}
	return f
}

// OptionFields returns the fields for the options that the Partition tab's service uses, for any other that has a value, and for those in more.
func (t *PartitionTab) OptionFields(more []string) (fields []view.Field) {
	used := view.ServiceOf(t.Options).Options
	for _, o := range provider.Options() {
		f := view.Field{Key: o.Key, Label: o.Label, Choices: view.Choices(o.Words...)}
		i := slices.IndexFunc(used, func(u view.Field) bool { return u.Key == o.Key })
		if i >= 0 {
			f = used[i]
		}
		f.ID, f.Text = view.FieldID(o.Key), t.Options.Get(o.Key)
		if IsSetting(o.Key) || o.Key == link.Plan || i < 0 && f.Text == "" && !slices.Contains(more, o.Key) {
			continue
		}
		if o.Key == view.MaxDiskKey {
			f.Reading = "If autoscaling is on"
		}
		if f.Text != "" {
			for _, problem := range core.Problems(view.InstanceOf(t.Options.Only(link.Service)).Set(o.Key, f.Text)) {
				f.Problem = view.ProblemText(problem, o.Key)
			}
		}
		fields = append(fields, f)
	}
	return fields
}

// WithUnit returns what a bare number probably means, if it is too small for a retention time or a measured size. Otherwise it
// returns "". Such a number comes from a link or a key=value text, because a field adds the unit.
func WithUnit(key, text string) string {
	if !keyset.NeedsUnit.Has(key) || strings.ContainsFunc(text, unicode.IsLetter) {
		return ""
	}
	read, _ := link.ReadSetting(key, text) // an invalid value has no other meaning
	return read.Other.Value
}

// NeedsUnit says how a value was read that [WithUnit] completes.
func NeedsUnit(key, text string) string {
	if strings.HasSuffix(WithUnit(key, text), "d") {
		return fmt.Sprintf("Without a unit, this is %s ms.", strings.TrimSpace(text))
	}
	return fmt.Sprintf("Without a unit, this is %s bytes.", strings.TrimSpace(text))
}

// serviceDefault returns the selected service's own default for a setting.
func (t *PartitionTab) serviceDefault(key string) (string, bool) {
	if t.Options.Get(link.Service) == "" || provider.ByBroker(&t.Settings, key) {
		return "", false
	}
	return view.InstanceOf(t.Options).Default(key)
}

// problemOf returns the problem of a setting or of a broker setting that it inherits from.
func (t *PartitionTab) problemOf(row *core.Setting) *units.FieldError {
	for _, p := range t.problems {
		if RowKey(p.Key) == row.Key {
			return p
		}
	}
	return nil
}

// Time returns the value of a setting that is a time, or fallback if it is not set or invalid.
func (t *PartitionTab) Time(key string, fallback view.Millis) view.Millis {
	if at, err := units.ParseMillis(t.text(key)); err == nil {
		return at
	}
	return fallback
}

// Stepped returns the next sensible value of a setting above or below text.
func Stepped(key, text string, up bool) (string, bool) {
	if row, _, ok := core.SettingOf(key); ok {
		return report.Stepped(&row, text, up)
	}
	return "", false
}

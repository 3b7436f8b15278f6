package outcome

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// SettingChange is a setting whose effective value differs. A value is "" if the setting is not set and has no default.
type SettingChange struct{ Key, Label, Before, After string }

// ChangedSettings returns the settings that are set in at least one input and whose values differ.
func ChangedSettings(baseline, changed *core.Answer) (changes []SettingChange) {
	before, after := writtenInputs(baseline, changed)
	for _, row := range core.Settings() {
		if !before.IsSetByName(row.Key) && !after.IsSetByName(row.Key) {
			continue
		}
		value := func(in core.Input) string {
			if !in.IsSetByName(row.Key) && (row.Key == "horizon" || row.Key == "brokers") {
				return "" // the table's default does not apply to these
			}
			return strings.TrimSpace(in.Get(row.Key))
		}
		from, to := value(before), value(after)
		if parsed(&row, from) != parsed(&row, to) {
			changes = append(changes, SettingChange{row.Key, row.Label, from, to})
		}
	}
	return changes
}

// writtenInputs returns the inputs of two answers without the settings that only follow from a measured size.
func writtenInputs(baseline, changed *core.Answer) (before, after core.Input) {
	before, after = baseline.Scenario.Input(), changed.Scenario.Input()
	old, size := Placed(baseline).Measured, Placed(changed).Measured
	if old.Applies() && size.Applies() {
		before.Reset("topic.produce")
		after.Reset("topic.produce")
	} else if old.Applies() {
		before.PutText(conf.TopicProduce, old.Rate.Setting(SizesOf(changed).Units)) // without the digits that mean nothing
	}
	if old != nil && size != nil && old.Bytes == size.Bytes {
		for _, key := range [...]string{"topic.size", "partition.size"} {
			before.Reset(key)
			after.Reset(key)
		}
	}
	return before, after
}

// parsed returns a value that is equal for all spellings of a setting's text.
func parsed(row *core.Setting, text string) any {
	for _, name := range row.Names {
		if strings.EqualFold(text, name.Word) && name.Value == units.Unlimited {
			text = "-1"
		}
	}
	switch value := core.Parsed(row.Key, text).(type) {
	case nil:
		return text
	case units.Ratio:
		return value.String()
	case units.Rate:
		return [2]any{value.String(), value.PerSecond()}
	default:
		return value
	}
}

package answer

import "github.com/partsize/partsize/calc/internal/markup/advice"

// SettingChange says in words what it does to change a setting on a running cluster. All fields are "" for a key that
// changes nothing in Kafka, such as a throughput.
type SettingChange struct {
	Applies    string `json:"applies,omitempty"`         // where the change is made, and whether it needs a restart
	Deletes    string `json:"deletes_records,omitempty"` // which change deletes records, or "never"
	SideEffect string `json:"side_effect,omitempty"`
}

// ChangeOf describes a change of a setting, or of a broker default such as log.retention.hours.
func ChangeOf(key string) SettingChange {
	applies, deletes, side := advice.Describe(key)
	return SettingChange{applies, deletes, side}
}

// Fields returns the label and the text of each field.
func (c SettingChange) Fields() [][2]string {
	return advice.Labelled(c.Applies, c.Deletes, c.SideEffect)
}

package scenario

import (
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// Entered reports whether the user has typed a setting. If it was typed twice, as when a fix is appended to a command, replaced is
// the first value.
func (s *Scenario) Entered(key string) (replaced string, isTyped bool) {
	var values []string
	for _, p := range s.typed {
		p.Key = names.WithoutTopic(KafkaKey(p.Key))
		if notation.NeedsReading(p.Key) {
			if read, err := notation.Read(p.Key, p.Value); err == nil {
				p = read.Pair
			}
		}
		if p.Key == key {
			values = append(values, p.Value)
		}
	}
	if len(values) > 1 {
		return values[0], true
	}
	return "", values != nil
}

// ReplacedRetentions returns the running topics whose own retention time a typed one for all topics replaces. It may have been meant as
// the brokers' default.
func (s *Scenario) ReplacedRetentions() (topics []string) {
	typed := core.Pair{Key: "retention.ms", Value: valueOf(s.Input.Settings, "retention.ms")}
	wanted, err := units.ParseMillis(typed.Value)
	if err != nil || len(s.Input.Inventory.Sizes) == 0 {
		return nil
	}
	for i := range s.Input.Inventory.Topics {
		t := &s.Input.Inventory.Topics[i]
		if value, _ := valueInFile(t, typed.Key); value != "" && value != strconv.FormatInt(int64(wanted), 10) {
			topics = append(topics, t.Name)
		}
	}
	return topics
}

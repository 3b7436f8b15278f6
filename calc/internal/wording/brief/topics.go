package brief

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has what an answer says about single topics.

// AlsoOf continues [DeletesRecordsOf] with further topics. Loss may be "".
type AlsoOf DeletesRecordsOf

// Phrase implements [Part].
func (a AlsoOf) Phrase(w Words) Phrase {
	return w.Join(": ", w.Say("also of %s", a.Topics), Text(a.Loss))
}

// KeysInAll is the number of keys that a count per partition gives a topic.
type KeysInAll struct {
	Topic string // in words
	Keys  int64
}

// Phrase implements [Part].
func (k KeysInAll) Phrase(w Words) Phrase {
	return w.Say("%s is per partition, so %s has %s keys. For a total, use topic.keys", "record.keys", k.Topic, textfmt.Number(k.Keys))
}

// NormalAge is the age of a record that the settings explain.
type NormalAge units.Millis

// Phrase returns words such as "6-day-old records are normal".
func (age NormalAge) Phrase(w Words) Phrase {
	if days := units.Millis(age) / units.Day; units.Millis(age)%units.Day == 0 {
		return w.Say("%d-day-old records are normal", int64(days))
	}
	return w.Say("records aged %s are normal", units.Millis(age))
}

package effect

import (
	"cmp"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// This file chooses between the values that brokers may have for the default of a topic config.

// CompareKept returns a positive number if the value a of one of [keyset.Keeping] keeps more data than b, and 0 if both keep the same.
// The policy compact counts as keeping more than delete, because no record expires under it.
func CompareKept(key, a, b string) int {
	kept := func(value string) (rank int64) {
		if key != "cleanup.policy" {
			l, _ := limitOf(value)
			return l.whole
		}
		policy := conf.PolicyIn(value)
		if policy.Deletes() {
			rank -= 2
		}
		if policy.Compacts() {
			rank--
		}
		return rank
	}
	return cmp.Compare(kept(a), kept(b))
}

// MayKeepLess reports whether the value to of one of [keyset.Keeping] removes data that from keeps. That holds in both directions for the
// policies compact and delete.
func MayKeepLess(key, from, to string) bool {
	if key == "cleanup.policy" {
		return IfAdded.by(from, to)
	}
	return CompareKept(key, from, to) > 0
}

// Inherited returns the value that a topic config gets from some broker settings, in Kafka's notation, and the setting that decides
// it. If none does, or its value is invalid, isSet is false, and the result is Kafka's default.
func Inherited(key string, broker func(key string) (string, bool)) (value string, from conf.Edit, isSet bool) {
	row, _, _ := core.SettingOf(key)
	for _, s := range row.Inherits { // the finest unit comes first, and wins
		text, ok := broker(s.Key)
		if !ok {
			continue
		}
		setting := conf.Edit{Key: s.Key, Value: text}
		// A number counts even if it is out of bounds, as a retention of 0 is, because an input keeps it too.
		if n, err := strconv.ParseInt(text, 10, 64); err == nil && n >= 0 && row.Kind != core.KindWords {
			return strconv.FormatInt(intmath.Mul(n, max(s.Unit, 1)), 10), setting, true
		}
		if in, err := core.Alone(setting.Key, setting.Value); err == nil {
			if value, ok := in.KafkaValue(key); ok {
				return value, setting, true
			}
		}
	}
	value, _ = core.Defaults().KafkaValue(key)
	if len(row.Inherits) == 0 { // no broker setting stands for it, as for remote.storage.enable
		return value, conf.Edit{}, false
	}
	// Kafka has its default in the coarsest unit, which a setting in any unit replaces.
	coarsest := row.Inherits[len(row.Inherits)-1]
	from = conf.Edit{Key: coarsest.Key, Value: value}
	if n, err := strconv.ParseInt(value, 10, 64); err == nil {
		from.Value = strconv.FormatInt(n/coarsest.Unit, 10)
	}
	return value, from, false
}

// IsInheritedFrom reports whether a broker setting is a default of a topic config.
func IsInheritedFrom(key, brokerKey string) bool {
	row, synonym, _ := core.SettingOf(brokerKey)
	return synonym != nil && row.Key == key
}

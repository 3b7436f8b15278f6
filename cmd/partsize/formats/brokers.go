package formats

import (
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// brokerSettings merges the groups of brokers. Where they differ, the longest retention is used, and
// otherwise the first value.
func (f *file) brokerSettings() []kafkaconf.Setting {
	if f.brokers == nil {
		f.doc.PartialBroker = f.doc.PartialBroker || f.clusterWide != nil
		return f.clusterWide
	}
	type first struct {
		value, group string
		groups       int
	}
	compared := map[string]bool{"retention.ms": f.keepLongest("retention.ms"), "retention.bytes": f.keepLongest("retention.bytes")}
	all := []kafkaconf.Setting{}
	seen := map[string]*first{}
	for _, group := range f.brokers {
		for _, s := range group.settings {
			before := seen[s.Key]
			if before == nil {
				seen[s.Key] = &first{s.Value, group.name, 1}
				all = append(all, s)
				continue
			}
			before.groups++
			if before.value != s.Value && isLogSetting(s.Key) {
				used := kafkaconf.Setting{Key: s.Key, Value: before.value, Line: s.Line}
				f.warnOfOverride("", used, s.Value, "%s has %s=%s; the value %s of %s is used",
					safe(group.name), s.Key, safe(s.Value), safe(before.value), safe(before.group))
			}
		}
	}
	for _, s := range all {
		if before := seen[s.Key]; before.groups < len(f.brokers) && isLogSetting(s.Key) && isStorageKey(s.Key) && !compared[topicKeyOf(s.Key)] {
			f.warnOfOverride("", s, "", "%s is set for %s but not for all brokers; it is applied to all", s.Key, safe(before.group))
		}
	}
	return append([]kafkaconf.Setting{}, lastOfEach(append(all, f.clusterWide...))...) // not nil: there is a broker
}

// topicKeyOf returns the topic setting whose default a broker setting is, or "".
func topicKeyOf(key string) string {
	if row, _, ok := core.SettingOf(key); ok {
		return row.Key
	}
	return ""
}

// keepLongest removes a retention from all groups but those that retain the most, because their disks fill first. key is
// retention.ms or retention.bytes. It reports whether the groups differed, and the retention of each is known.
func (f *file) keepLongest(key string) (differ bool) {
	isRetention := func(s kafkaconf.Setting) bool { return topicKeyOf(s.Key) == key }
	limits, longest := map[int]int64{}, -1
	for i, group := range f.brokers {
		if !f.wholeBrokers && !group.isWhole && !slices.ContainsFunc(group.settings, isRetention) {
			continue
		}
		in := core.Defaults()
		for _, s := range group.settings {
			if isRetention(s) && in.Set(s.Key, s.Value) != nil {
				return false // the value is reported later
			}
		}
		value, _ := in.KafkaValue(key)
		if limits[i], _ = strconv.ParseInt(value, 10, 64); limits[i] < 0 {
			limits[i] = math.MaxInt64
		}
		if longest < 0 || limits[i] > limits[longest] {
			longest = i
		}
	}
	for i := range f.brokers {
		group := &f.brokers[i]
		if limit, ok := limits[i]; !ok || limit == limits[longest] {
			continue
		}
		differ = true
		line, has := 0, "the default "+key
		if at := slices.IndexFunc(group.settings, isRetention); at >= 0 {
			line, has = group.settings[at].Line, group.settings[at].Key+"="+safe(group.settings[at].Value)
		}
		f.warn(kafkaconf.Harmless, line, "%s has %s; the higher retention of %s is used for all brokers", safe(group.name), has, safe(f.brokers[longest].name))
		group.settings = slices.DeleteFunc(slices.Clone(group.settings), isRetention)
	}
	return differ && len(limits) == len(f.brokers)
}

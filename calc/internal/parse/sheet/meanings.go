package sheet

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// Meaning is a setting with a unit, which a user can choose for a column.
type Meaning struct{ ID, Label string }

// ignored is the ID of a column that is not read.
const ignored = "ignore"

func field(key, unit string, period units.Millis) notation.Field {
	last := unit[strings.LastIndexByte(unit, ' ')+1:]
	return notation.Field{Key: key, Text: unit, Class: figure.Lookup(last).Class, Period: int64(period)}
}

//text:no
func usualMeanings() (all []Meaning) {
	add := func(key string, period units.Millis, units ...string) {
		for _, unit := range units {
			all = append(all, meaningOf(field(key, unit, period)))
		}
	}
	add("", 0, "")
	add(nameKey, 0, "")
	add(throughputKey, units.Second, "B", "kB", "MB", "MiB", "Mbit")
	add(throughputKey, units.Day, "MB", "GB", "TB")
	for _, period := range []units.Millis{units.Second, units.Minute, units.Hour, units.Day} {
		add(throughputKey, period, "records")
	}
	add(recordSizeKey, 0, "B", "kB", "KiB")
	add("partitions", 0, "")
	add(replicasKey, 0, "")
	add("retention.ms", 0, "days", "hours", "months", "ms")
	add("retention.bytes", 0, "B", "GB")
	add("topic.size", 0, "B", "MB", "GB", "GiB", "TB")
	add("cleanup.policy", 0, "")
	add("compression.ratio", 0, "")
	add("topic.keys", 0, "")
	add(peakKey, units.Second, "MB", "records")
	add(peakKey, 0, "x")
	add("topic.peak.hours", 0, "hours")
	add("produce.growth", 30*units.Day, "%")
	add("produce.growth", 365*units.Day, "%")
	add("local.retention.ms", 0, "days", "hours")
	add("segment.bytes", 0, "B", "MiB")
	return all
}

// shortLabels replace the labels of settings above a narrow column.
var shortLabels = map[string]string{
	nameKey: "Name", throughputKey: "Throughput", recordSizeKey: "Message size", "retention.ms": "Retention", "topic.size": "Topic size",
	peakKey: "Peak", "topic.peak.hours": "Peak duration", "produce.growth": "Growth",
}

var periodLabels = map[units.Millis]string{
	units.Second: "per second", units.Minute: "per minute", units.Hour: "per hour", units.Day: "per day", 30 * units.Day: "per month", 365 * units.Day: "per year",
}

func meaningOf(f notation.Field) Meaning {
	if f.Key == "" {
		return Meaning{ignored, "Ignore"}
	}
	if f.ByKey {
		f.Text = cmp.Or(f.Context().Unit, map[figure.Quantity]string{figure.Size: "B", figure.Duration: "ms"}[f.Quantity()]) //text:no
	}
	row, _, _ := core.SettingOf(f.Key)
	m := Meaning{strings.TrimSuffix(fmt.Sprintf("%s,%s,%d", row.Key, f.Text, f.Period), ",,0"), cmp.Or(shortLabels[row.Key], row.Label)}
	period := periodLabels[units.Millis(f.Period)]
	switch {
	case f.Key == throughputKey && f.Text == "records" && period != "":
		m.Label = fmt.Sprintf("Messages %s", period)
	case f.Class == figure.Times:
		m.Label = "Peak factor"
	case period != "" && (f.Text == "" || units.Millis(f.Period) > units.Second):
		m.Label += ", " + strings.TrimSpace(f.Text+" "+period)
	case f.Period != 0:
		m.Label += ", " + f.Text + "/" + figure.PeriodText(f.Period)
	case f.Text != "":
		m.Label += ", " + f.Text
	}
	return m
}

// fieldWithID is the inverse of [meaningOf].
func fieldWithID(id string) (f notation.Field, ok bool) {
	if id == ignored {
		return f, true
	}
	parts := strings.Split(id+",,0", ",")
	period, err := strconv.ParseUint(parts[2], 10, 40)
	return field(parts[0], parts[1], units.Millis(period)), err == nil && (parts[0] == nameKey || isOfTopic(parts[0]))
}

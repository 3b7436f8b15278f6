package fields

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file decides whether a field describes today, or is a change as after --with. Only the author's link and list of fields decide
// that, so no edit alters the meaning of another field.

// IsChange reports whether a key is a change in the card of a plan. list is the value of [Option].
func IsChange(authored planfile.Document, list, key string) bool {
	asksForUsage := slices.ContainsFunc(strings.Split(list, ","), func(name string) bool {
		return Named(strings.TrimSpace(name)).Key == scenario.UsedKey
	})
	switch {
	case describesToday(key) || planfile.IsGoal(key):
		return false
	case isHardware(key) && asksForUsage && !holdsChange(authored): // readers enter their own cluster
		return false
	}
	return authored.Baseline != nil || ChangesMeasuredData(authored, key)
}

// IsMeasuredHardware reports whether a field has the disks on which disk.used was measured. Another value is another cluster, and no fix.
func IsMeasuredHardware(d planfile.Document, f Field) bool {
	return !f.IsChange && isHardware(f.Key) && hasRemainder(d)
}

func isHardware(key string) bool {
	return key == "disk" || key == "brokers" || key == provider.MaxDiskKey || key == provider.ScalingTargetKey
}

// holdsChange reports whether a plan differs from its baseline in more than its question and its goals.
func holdsChange(d planfile.Document) bool {
	if d.Baseline == nil {
		return false
	}
	values := func(side planfile.Document) planfile.Document {
		side = planfile.WithoutBlankRow(side)
		side.Question, side.Baseline = planfile.Fit, nil
		side.Cluster = side.Cluster.Without(scenario.UsedKey, scenario.GrowthKey).Without(link.QuestionKeys...)
		side.Topics = slices.Clone(side.Topics)
		for i := range side.Topics {
			side.Topics[i].Chosen = false
		}
		return side
	}
	today, _ := d.BeforeChange()
	return !values(today).Equal(values(d))
}

// describesToday reports whether a key is a measurement, which no change can alter.
func describesToday(key string) bool {
	return key == scenario.UsedKey || key == scenario.GrowthKey || keyset.Measurement.Has(key)
}

// ChangesMeasuredData reports whether a new value would explain a measured size anew, so that the disks would seem to stay as full as they are.
func ChangesMeasuredData(d planfile.Document, key string) bool {
	if describesToday(key) {
		return false
	}
	isMeasured := func(r planfile.Row) bool { return len(r.Settings.Only("topic.size", "partition.size")) > 0 }
	_, synonym, _ := core.SettingOf(key)
	return hasRemainder(d) || (link.IsTopicSetting(key) || synonym != nil) && slices.ContainsFunc(d.Topics, isMeasured)
}

package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestFixAppendedToAMeasurementIsNoOtherFault(t *testing.T) {
	for _, settings := range []string{
		"retention.bytes=100MiB topic.size=900MB",
		"retention.bytes=200MB partition.size=1GB partitions=3",
		"retention=1d oldest.record=6d",
		"retention=1h oldest.record=3d",
		"retention=1d oldest.record=3.5d partition.size=1.5GB",
		"retention=1d oldest.record=5d throughput=1kB/s",
		"retention=7d oldest.record=7d topic.size=400GB partitions=3 disk=300GB",
	} {
		fixes := ask(t, load(settings), answer.Partition{}).Brief().Fixes
		require.NotEmpty(t, fixes, settings)
		for _, fix := range fixes {
			change := strings.Join(fix.Settings, " ")
			if text := textOf(t, load(settings+" "+change), answer.Partition{}); strings.Contains(text, "\n1. ") {
				assert.Contains(t, text, "\n1. The segments were written before", "%s %s", settings, change)
			}
			b := comparedWith(t, answer.Input{Settings: pairs(settings)}, change).Brief()
			assert.NotContains(t, b.Headline+b.Cause+strings.Join(b.Findings, " "), "settings explain", "%s --with %s", settings, change)
		}
	}
}

func TestLoweredSettingExplainsOnlyWhatItsDefaultWould(t *testing.T) {
	for _, settings := range []string{
		"retention=1d segment.ms=2h oldest.record=60d",
		"retention.bytes=100MiB segment.bytes=8MiB topic.size=50GB",
		"retention=1d oldest.record=5d throughput=20MB/s segment.ms=2h",
	} {
		assert.NotContains(t, textOf(t, load(settings), answer.Partition{}), "lowered", settings)
	}
}

func TestMeasurementAboveTheSettingsIsNotOK(t *testing.T) {
	for measurement, status := range map[string]string{
		"oldest.record=5d": "unknown", "oldest.record=1d": "ok", "topic.size=20TB": "unknown", "topic.size=1.73TB": "ok",
	} {
		s := load("retention=1d throughput=20MB/s partitions=6 " + measurement)
		assert.Equal(t, status, ask(t, s, answer.Partition{}).Brief().Status, measurement)
	}
}

func TestOverriddenBrokerRetentionExplainsAnAge(t *testing.T) {
	for settings, says := range map[string]string{
		"log.retention.hours=24 retention.ms=7d oldest.record=5d":            "normal: the retention of 7 days overrides log.retention.hours=24",
		"log.retention.hours=24 log.retention.ms=604800000 oldest.record=5d": "overrides log.retention.hours=24",
		"log.retention.hours=24 retention.ms=7d oldest.record=5h":            "missing records have another cause",
		"log.retention.hours=168 oldest.record=5d":                           "missing records have another cause",
	} {
		assert.Contains(t, ask(t, load(settings), answer.Partition{}).Brief().Headline, says, settings)
	}
}

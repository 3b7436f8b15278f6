package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
)

const overriddenHours = "change of log.retention.hours has no effect, because retention.ms overrides it"

func screenOfChange(t *testing.T, baseline, changes string, files ...inventory.Source) string {
	today := answer.Load(answer.Input{Files: files, Settings: pairs(baseline)})
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(changes)...))
	require.NoError(t, err)
	return firstScreenOf(t, a)
}

// From 3 to 7 days takes 60 % to 140 %, so the unchanged level must not pass for the result of the change.
func TestGuardsAnOverriddenChangeGetsNoAllClear(t *testing.T) {
	t.Parallel()
	for _, today := range []string{
		"disk.used=60% retention=3d", "disk.used=60% retention=3d today=steady-state", "disk.used=60% retention=3d disk.growth=0.1GB/day",
		"throughput=1MB/s retention=3d", "a:throughput=0.5MB/s a:retention=3d b:throughput=0.5MB/s b:retention=2d",
	} {
		today = "brokers=3 replicas=3 disk=500GB " + today
		b := change(t, today, "log.retention.hours=168")
		assert.Equal(t, "unknown", b.Status, today)
		assert.Contains(t, sentencesOfBrief(answer.Brief{Headline: b.Headline}), overriddenHours, today)
		assert.NotContains(t, b.Headline, "fits", today)
		screen := screenOfChange(t, today, "log.retention.hours=168")
		assert.Contains(t, screen, "retention.ms=7d", today)
		assert.NotContains(t, screen, "deletes", today)
		assert.Equal(t, "fails", change(t, today, "retention.ms=7d").Status, today)

		assert.Regexp(t, `retention.ms=1d[^.]*deletes\s+records`, screenOfChange(t, today, "log.retention.hours=24"), today)

		for _, b := range []answer.Brief{
			change(t, today, "log.retention.hours=168 disk=600GB"),
			solvedFromToday(t, today, "log.retention.hours=168", answer.Size{For: sizing.Disk, AnswerOnly: true}).Brief(),
		} {
			assert.Equal(t, "unknown", b.Status, today)
			assert.Contains(t, sentencesOfBrief(b), overriddenHours, today)
		}
	}
}

func TestGuardsAnOverriddenChangeOfOneTopicGetsNoAllClear(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 replicas=3 disk=2TB a:throughput=1MB/s a:retention=3d b:throughput=1MB/s log.retention.hours=72"
	assert.Equal(t, "unknown", change(t, today, "a:log.retention.hours=96").Status)
	assert.Contains(t, screenOfChange(t, today, "a:log.retention.hours=96"), "a:retention.ms=4d")
	assert.Equal(t, "ok", change(t, today, "b:log.retention.hours=96").Status)
}

// Somebody has chosen that override, so a step that replaces it could delete records which must stay.
func TestGuardsAnOverrideInAFileGetsNoStep(t *testing.T) {
	t.Parallel()
	topics := inventory.Source{Name: "topics.csv", Data: []byte("topic,partitions,replicas,throughput,retention\na,6,3,1MB/s,3d\nb,6,3,1MB/s,2d\n")}
	b := change(t, "brokers=3 disk=1TB", "log.retention.hours=1", topics)
	assert.Equal(t, "unknown", b.Status)
	assert.Contains(t, sentencesOfBrief(b), overriddenHours)
	assert.NotContains(t, screenOfChange(t, "brokers=3 disk=1TB", "log.retention.hours=1", topics), "retention.ms=")
}

func TestABrokerConfigThatReachesSomeTopicIsAChange(t *testing.T) {
	t.Parallel()
	const disks = "brokers=3 replicas=3 disk=2TB today=steady-state "
	for today, changes := range map[string]string{
		"disk.used=30% log.retention.hours=72":                                        "log.retention.hours=96",
		"a:throughput=1MB/s a:retention=3d b:throughput=1MB/s log.retention.hours=72": "log.retention.hours=96",
		"disk.used=30% retention=3d":                                                  "log.retention.hours=96 retention=4d",
		"disk.used=30% retention=3d log.retention.hours=96":                           "disk=3TB",
	} {
		b := change(t, disks+today, changes)
		assert.Equal(t, "ok", b.Status, today)
		assert.NotContains(t, sentencesOfBrief(b), "overrides it", today)
	}
}

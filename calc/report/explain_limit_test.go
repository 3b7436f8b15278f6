package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

func TestLimitedByNamesTheDecidingSetting(t *testing.T) {
	t.Parallel()
	const compact, both, tiered = "cleanup.policy=compact ", "cleanup.policy=compact,delete ", "remote.storage.enable=true "
	for scenario, want := range map[string]string{
		compact + "record.keys=500":                                   "compaction, which skips the active segment (segment.bytes)",
		compact + "record.keys=50 produce=1kB/s":                      "compaction, which skips the active segment (segment.ms)",
		compact + "record.keys=500 max.compaction.lag.ms=5min":        "compaction, which skips the active segment (max.compaction.lag.ms)",
		compact + "record.keys=3000000":                               "compaction (record.keys)",
		compact + "record.keys=500 min.compaction.lag.ms=1d":          "compaction (min.compaction.lag.ms)",
		compact + "record.keys=3000000 min.cleanable.dirty.ratio=0.9": "compaction (min.cleanable.dirty.ratio)",
		both + "record.keys=100000 retention.ms=1d":                   "compaction, which skips the active segment (segment.bytes)",
		both + "record.keys=1000000 retention.bytes=50GiB":            "compaction (record.keys)",
		both + "record.keys=90000000 retention.bytes=5GiB":            "size (retention.bytes)",
		both + "retention.ms=1d":                                      "time (retention.ms)",
		tiered + "retention.ms=3d":                                    "time (retention.ms)",
		tiered + "retention.bytes=20GiB":                              "size (retention.bytes)",
		tiered + "local.retention.ms=1d cleanup.policy=":              "time (local.retention.ms)",
		tiered + "retention.ms=-1 local.retention.ms=45d":             "time (local.retention.ms)",
		"retention.bytes=20GiB|20d retention.bytes=-1":                "time (retention.ms)",
		"|25d retention.bytes=20GiB":                                  "size (retention.bytes)",
		"retention.ms=20d horizon=22d|15d delete-records 100000000":   "time (retention.ms)",
		"horizon=5d|3d delete-topic":                                  "the deletion of the topic",
		"kafka.version=3.9 timestamp.shift=20d":                       "time (retention.ms), measured from timestamps up to 20 d in the future",
	} {
		assert.Equal(t, want, plainSpaces(limitedBy(simulated(t, scenario)).String()), scenario)
	}
}

func TestAutomaticHorizonCoversLocalRetention(t *testing.T) {
	t.Parallel()
	for scenario, retained := range map[string]units.Bytes{
		"retention.ms=-1 local.retention.ms=45d":            388_800_000_000,
		"retention.ms=-1 local.retention.ms=45d disk=300GB": 388_800_000_000,
		"retention.ms=-1 local.retention.bytes=500GB":       500_000_000_000,
		"retention.ms=200y local.retention.ms=60d":          518_400_000_000,
	} {
		a := simulated(t, "remote.storage.enable=true produce=100kB/s "+scenario)
		assert.InDelta(t, int64(retained+units.GiB), int64(a.Timeline.Peak().Log.Bytes), float64(units.GiB), scenario)
		assert.False(t, outcome.KeepsGrowing(a), scenario)
	}
}

func TestSummarySaysWhatAChangeFrees(t *testing.T) {
	t.Parallel()
	for scenario, want := range map[string]string{
		"partitions=6 brokers=3 disk=8TB|8d retention.ms=1d":                        `change at 8 days frees 544 GB per partition \(1.09 TB on the fullest broker\) after 1 minute 30 seconds\.$`,
		"|8d30s retention.ms=1d":                                                    `frees 50\d GiB per partition after 6 minutes\.$`, // just after a check
		"|1d retention.ms=3d":                                                       `change at 1 day frees no disk space immediately\.$`,
		"file.delete.delay.ms=1d horizon=200h|8d retention.ms=1d":                   `frees no disk space`,
		"|8d delete-records 500000000":                                              `Deleting records at 8 days frees 40\d GiB per partition after 1 minute 30 seconds\.$`,
		"|8d delete-records 5":                                                      `frees no disk space immediately\.$`,
		"|3d delete-topic":                                                          `Deleting the topic at 3 days frees 254 GiB per partition after 1 minute\.$`,
		"record.keys=1000|3d cleanup.policy=compact":                                `Enabling compaction at 3 days frees 25\d GiB`,
		"cleanup.policy=compact produce=100kB/s|10d cleanup.policy=compact,delete":  `change at 10 days frees 2\d.\d GB`,
		"|8d hold-high-watermark; 17d follow-high-watermark":                        `Releasing the high watermark at 17 days frees 16\d GiB`,
		"|8d remote.storage.enable=true local.retention.ms=1h":                      `Enabling tiered storage at 8 days frees 5\d\d GiB`,
		"remote.storage.enable=true local.retention.ms=2d|8d local.retention.ms=1d": `change at 8 days frees 8\d.\d GiB`,
		"remote.storage.enable=true local.retention.ms=1h|8d retention.ms=1d":       `In remote storage, it frees 50\d GiB`,
	} {
		assert.Regexp(t, want, plainSpaces(sentenceOf(simulated(t, scenario)).String()), scenario)
	}
	assert.NotContains(t, sentenceOf(simulated(t, "|8d retention.ms=9d; 9d restart 1min")).String(), "frees")
}

func TestOldSegmentsOfALongCleaningDoNotAllWait(t *testing.T) {
	t.Parallel()
	for scenario, want := range map[string]units.Bytes{
		"horizon=30d":                         61 * units.GiB, // unchanged segments count as one block
		"horizon=3d":                          61 * units.GiB,
		"horizon=3d file.delete.delay.ms=10s": 11 * units.GiB,
	} {
		peak := simulated(t, "cleanup.policy=compact "+scenario).Timeline.AtPeak()
		assert.InDelta(t, int64(want), int64(peak.AwaitingLog), float64(2*units.GiB), scenario)
	}
	small := simulated(t, "cleanup.policy=compact produce=10kB/s").Timeline.AtPeak()
	assert.InEpsilon(t, int64(small.Log), int64(small.AwaitingLog), 0.2, "a short cleaning leaves a whole second copy")
}

func TestARecordSaysWhyItOutlivesRetention(t *testing.T) {
	t.Parallel()
	a := simulated(t, "produce=2kB/s retention.ms=2h")
	look, at := NewLook(a.Timeline), a.Timeline.Peak().Allocated.At
	offset, problem := Asked(a, look, at, "4d ago")
	require.Empty(t, problem)
	stay, ok := StayOf(a, look, at, -1, offset, nil)
	require.True(t, ok)
	assert.Regexp(t, `^Record [\d ]+ stays readable for 4 d in total, although retention.ms is 2 h\. `+
		`Its segment stays active for another 3 d 22 h \(segment.bytes\).* before the selected time`, plainSpaces(stay.Answer.String()))
}

package remedy_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

const threeBrokers = "topic.produce=1MB/s partitions=3 replication.factor=1 brokers=3 disk=50GB horizon=3d "

// stillGrowing have a full disk, and logs that grow beyond the horizon.
var stillGrowing = []string{
	"horizon=1h partitions=400 replication.factor=3 brokers=4 disk=1GiB produce=20kB/s cleanup.policy=compact log.cleaner.enable=false " +
		"log.retention.hours=24 retention.bytes=2GiB segment.index.bytes=16KiB timestamp.shift=40min",
	threeBrokers + "retention.ms=-1",
	threeBrokers + "retention.ms=7d",
	threeBrokers + "retention.ms=2d produce.growth=30%",
	threeBrokers + "cleanup.policy=compact record.keys.distribution=unique",
}

// holdsLater reports whether the disks of some settings are within their limit long after the horizon.
func holdsLater(t *testing.T, settings, fix []string) bool {
	return ask(t, answer.Partition{}, "", slices.Concat(settings, fix, []string{"horizon=20d"})...).Brief().Status == "ok"
}

func TestAFixHoldsAfterTheHorizonOrNamesIt(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, input := range append([]string{threeBrokers + "retention.ms=2d horizon=6d"}, stillGrowing...) {
		settings := strings.Fields(input)
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"}} {
			fixes := ask(t, q, "", settings...).Brief().Fixes
			require.NotEmpty(t, fixes, "%T %s", q, input)
			for _, fix := range fixes {
				assert.NotEqual(t, holdsLater(t, settings, fix.Settings), strings.HasPrefix(fix.Effect, "for "), "%T %s: %v", q, input, fix)
			}
		}
	}
}

func TestNoRemedyOnlyPostponesAFullDisk(t *testing.T) {
	t.Parallel()
	for _, input := range stillGrowing {
		settings := strings.Fields(input)
		full := ask(t, answer.Partition{}, "", settings...).Findings(t.Context())[0]
		require.Equal(t, "disk-full", full.ID, input)
		for _, r := range full.Remedies {
			var fix []string
			for _, s := range r.Settings {
				fix = append(fix, s.Key+"="+s.Value)
			}
			if strings.Contains(input, "produce.growth") {
				assert.Regexp(t, "for (the next 3|1 year)", r.Effect, input)
			} else {
				isForHorizon := strings.Contains(input, "retention.ms=7d") && strings.Contains(r.Effect, "for the next 3") // as on the first screen
				assert.NotEqual(t, isForHorizon, holdsLater(t, settings, fix), "%s with %v: %s", input, fix, r.Effect)
			}
		}
	}
}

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

// lasting is how long the remedies for a full disk hold.
type lasting int

const (
	forever      lasting = iota // each holds long after the horizon
	untilHorizon                // some only postpone the full disk, and name the horizon
	untilGrown                  // the throughput grows, so each names a time
)

// stillGrowing have a full disk, and logs that grow beyond the horizon.
var stillGrowing = []struct {
	input    string
	remedies lasting
}{
	{"horizon=1h partitions=400 replication.factor=3 brokers=4 disk=1GiB produce=20kB/s cleanup.policy=compact log.cleaner.enable=false " +
		"log.retention.hours=24 retention.bytes=2GiB segment.index.bytes=16KiB timestamp.shift=40min", forever},
	{threeBrokers + "retention.ms=-1", forever},
	{threeBrokers + "retention.ms=7d", untilHorizon},
	{threeBrokers + "retention.ms=2d produce.growth=30%", untilGrown},
	{threeBrokers + "cleanup.policy=compact record.keys.distribution=unique", forever},
}

// holdsLater reports whether the disks of some settings are within their limit long after the horizon.
func holdsLater(t *testing.T, settings, fix []string) bool {
	return ask(t, answer.Partition{}, "", slices.Concat(settings, fix, []string{"horizon=20d"})...).Brief().Status == "ok"
}

func TestAFixHoldsAfterTheHorizonOrNamesIt(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	inputs := []string{threeBrokers + "retention.ms=2d horizon=6d"}
	for _, c := range stillGrowing {
		inputs = append(inputs, c.input)
	}
	for _, input := range inputs {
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

func TestARemedyThatOnlyPostponesAFullDiskSaysSo(t *testing.T) {
	t.Parallel()
	for _, c := range stillGrowing {
		settings := strings.Fields(c.input)
		full := ask(t, answer.Partition{}, "", settings...).Findings(t.Context())[0]
		require.Equal(t, "disk-full", full.ID, c.input)
		require.True(t, c.remedies != untilGrown || len(full.Remedies) > 0, c.input)
		postponing := 0
		for _, r := range full.Remedies {
			var fix []string
			for _, s := range r.Settings {
				fix = append(fix, s.Key+"="+s.Value)
			}
			if c.remedies == untilGrown {
				assert.Regexp(t, "for (the next 3|1 year)", r.Effect, c.input)
				if strings.Contains(r.Effect, "for 1 year") {
					fix = append(fix, "horizon=365d")
				}
				assert.EqualValues(t, "ok", ask(t, answer.Partition{}, "", slices.Concat(settings, fix)...).Brief().Status, "%v: %s", fix, r.Effect)
				continue
			}
			holds := holdsLater(t, settings, fix)
			assert.Equal(t, !holds, strings.Contains(r.Effect, "for the next"), "%s with %v: %s", c.input, fix, r.Effect)
			if !holds {
				postponing++
			}
		}
		assert.Equal(t, c.remedies == untilHorizon, postponing > 0, c.input)
	}
}

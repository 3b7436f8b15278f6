package fit_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// oneDay puts a day of 1 MB/s on each broker, which is 86.4 GB. Whole segments and the time between two retention checks add less
// than the tolerance.
const (
	oneDay    = "topic.produce=1MB/s retention.ms=1d segment.bytes=64MiB partitions=3 replication.factor=3 brokers=3 "
	tolerance = 0.02
)

// disks is what some settings, after those of [oneDay], must lead to.
type disks struct {
	settings string
	status   string
	peak     float64 // in GB; 0 if it is not checked
	fullAt   float64 // in seconds; 0 if no disk fills up
}

func (want disks) check(t *testing.T, status string, peak units.Bytes, full brief.Date) {
	t.Helper()
	assert.Equal(t, want.status, status, want.settings)
	if want.peak > 0 {
		assert.InEpsilon(t, want.peak*1e9, float64(peak), tolerance, want.settings)
	}
	if assert.Equal(t, want.fullAt > 0, full.IsKnown && full.At != units.Never, want.settings) && want.fullAt > 0 {
		assert.InEpsilon(t, want.fullAt*1000, float64(full.At), tolerance, want.settings)
	}
}

// oneTopic has an alarm, and then the nearest input without it.
var oneTopic = []disks{
	{"disk=50GB", brief.Fails, 0, 50e9 / 1e6},
	{"disk=120GB", brief.OK, 86.4, 0},

	{"disk=100GB", brief.Tight, 86.4, 0},
	{"disk=100GB max.disk.usage=90%", brief.OK, 86.4, 0},

	// A size limit is per partition.
	{"disk=50GB retention.bytes=20GB", brief.Fails, 0, 50e9 / 1e6},
	{"disk=50GB retention.bytes=10GB", brief.OK, 3 * 10.2, 0},

	// A broker stores two of the three partitions, and all of them once another is lost.
	{"disk=100GB replication.factor=2 survive=broker", brief.Tight, 86.4, 0},
	{"disk=100GB replication.factor=2", brief.OK, 57.6, 0},

	{"disk=500GB retention.ms=-1 horizon=10d", brief.Fails, 0, 500e9 / 1e6},
	{"disk=500GB retention.ms=4d horizon=10d", brief.OK, 4 * 86.4, 0},

	// local.retention.ms defaults to retention.ms, so tiering alone frees nothing.
	{"disk=120GB retention.ms=3d remote.storage.enable=true", brief.Fails, 0, 120e9 / 1e6},
	{"disk=120GB retention.ms=3d remote.storage.enable=true local.retention.ms=1d", brief.OK, 86.4, 0},
}

func load(settings string) *scenario.Scenario {
	return scenario.Load(scenario.Request{Settings: link.Pairs(pairs(oneDay + settings)).Edits()})
}

// judge simulates a cluster, and lets its fixes do so again.
func judge(t *testing.T, s *scenario.Scenario) *fit.Cluster {
	input, err := s.Cluster()
	require.NoError(t, err)
	result, err := cluster.RunWorst(input.Description, 0, nil)
	require.NoError(t, err)
	c := fit.OfCluster(s, input, result)
	c.Segments = func() (conf.Edit, bool) { return conf.Edit{}, false }
	c.Disks.Again = func(settings conf.Edits) *fit.Retry {
		return &fit.Retry{Placed: cluster.EvaluationOf(judge(t, s.With(nil, settings)).Result())}
	}
	return c
}

func TestOfClusterJudgesTheFullestDisk(t *testing.T) {
	t.Parallel()
	for _, want := range oneTopic {
		c := judge(t, load(want.settings))
		b := c.Draft(fit.Advice{}).Brief()
		want.check(t, b.Status, c.Worst.Peak, b.LeadingDates().Full)
		assert.Equal(t, want.status == brief.Fails, c.Fails(), want.settings)
	}
}

func TestOfTopicJudgesTheFullestDisk(t *testing.T) {
	t.Parallel()
	for _, want := range oneTopic {
		s := load(want.settings)
		input := s.Topic(nil)
		require.Empty(t, input.Problems, want.settings)
		topic := fit.OfTopic(s, input, new(core.Run(input.Scenario)))
		b := topic.Draft(fit.TopicAdvice{}).Brief()
		want.check(t, b.Status, topic.Worst.Peak, b.LeadingDates().Full)
	}
}

func TestAComparisonStartsFromTodaysData(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Settings: pairs(oneDay + "disk=200GB")})
	for _, want := range []disks{
		// Nothing expires for two more days, so today's 86.4 GB rise by 1 MB/s.
		{"retention.ms=3d", brief.Fails, 0, (200e9 - 86.4e9) / 1e6},
		{"retention.ms=36h", brief.OK, 1.5 * 86.4, 0},

		// Today's records expire at 1 MB/s, so the usage rises by the difference.
		{"topic.produce=3MB/s", brief.Fails, 0, (200e9 - 86.4e9) / 2e6},
		{"topic.produce=1.5MB/s", brief.OK, 1.5 * 86.4, 0},
	} {
		a, err := answer.Ask(t.Context(), today, answer.Compare{With: today.With(nil, pairs(want.settings)...)})
		require.NoError(t, err, want.settings)
		b := a.Brief()
		want.check(t, b.Status, b.Bars[len(b.Bars)-1].Peak, brief.Date(b.Full))
	}
}

func TestAdviseChangesLittleMoreThanTheDisksNeed(t *testing.T) {
	t.Parallel()
	const spread = "partitions=12 replication.factor=1 " // 7.2 GB each
	for _, c := range []struct {
		settings    string
		key         conf.ID
		least, most float64 // in Kafka's unit
		deletes     bool
	}{
		{"disk=50GB", conf.Disk, 86.4e9 / 0.8, 86.4e9 / 0.8 * 1.05, false},
		{"disk=50GB max.disk.usage=50%", conf.Disk, 86.4e9 / 0.5, 86.4e9 / 0.5 * 1.05, false},
		{"disk=50GB", conf.RetentionMs, 40_000e3 * 0.9, 40_000e3, true}, // 80 % of the disk at 1 MB/s
		{spread + "disk=20GB", conf.Brokers, 6, 6, false},               // 16 GB hold two partitions
	} {
		judged := judge(t, load(c.settings))
		fixes := judged.Draft(judged.Advise()).Brief().Fixes
		i := slices.IndexFunc(fixes, func(fix brief.Fix) bool { return len(fix.Settings) == 1 && fix.Settings[0].SetsUnnamed(c.key) })
		require.GreaterOrEqual(t, i, 0, "%s has no fix with %s: %v", c.settings, c.key, fixes)

		edit := fixes[i].Settings[0]
		var in core.Input
		in.Apply(edit)
		values := map[conf.ID]any{conf.Disk: int64(in.Value(conf.Disk)), conf.RetentionMs: int64(in.Value(conf.RetentionMs)), conf.Brokers: in.Value(conf.Brokers)}
		assert.InDelta(t, (c.least+c.most)/2, values[c.key], (c.most-c.least)/2, "%s for %s", edit, c.settings)
		assert.Equal(t, c.deletes, fixes[i].Change.Loss != effect.NoLoss, "%s for %s", edit, c.settings)

		fixed := judge(t, load(c.settings+" "+edit.String()))
		b := fixed.Draft(fixed.Advise()).Brief()
		assert.Equal(t, brief.OK, b.Status, "%s for %s", edit, c.settings)
		assert.Empty(t, b.Fixes, "%s for %s", edit, c.settings)
	}
}

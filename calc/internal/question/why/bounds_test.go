package why_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// draftOf returns the draft for some settings, and their input.
func draftOf(t *testing.T, settings []string) (brief.Draft, core.Input) {
	var in cluster.Input
	for _, setting := range settings {
		key, value, _ := strings.Cut(setting, "=")
		in.Settings = append(in.Settings, conf.ReadEdit(key, value))
	}
	s := scenario.Load(scenario.Request{Input: in})
	topic := s.Topic(nil)
	require.False(t, topic.Failed(), "%v", topic.Problems)
	return fit.OfTopic(s, topic, new(core.Run(topic.Scenario))).Draft(fit.TopicAdvice{}), topic.Input
}

// drawSettings draws a topic without a throughput. kind selects the row of the table that it is likely to reach.
func drawSettings(random *rand.Rand, kind int) []string {
	var settings []string
	always := func(key string, values ...string) {
		settings = append(settings, key+"="+values[random.IntN(len(values))])
	}
	maybe := func(key string, values ...string) {
		if random.IntN(2) == 0 {
			always(key, values...)
		}
	}
	always("partitions", "1", "3", "8")
	always("replication.factor", "1", "3")
	maybe("segment.bytes", "64MiB", "250MB", "2000MiB")
	maybe("segment.ms", "10min", "5h", "1d")
	maybe("log.retention.check.interval.ms", "30s", "20min")
	maybe("file.delete.delay.ms", "0", "10min")
	switch kind {
	case 0:
		always("retention.ms", "1s", "10min", "10h", "3d")
		maybe("timestamp.shift", "1min")
	case 1:
		always("retention.bytes", "100MB", "2GiB", "30GiB")
		maybe("retention.ms", "1h", "-1")
		maybe("brokers", "3", "4")
	case 2:
		settings = append(settings, "remote.storage.enable=true", "retention.ms=3d")
		always("local.retention.ms", "10min", "6h")
	case 3:
		settings = append(settings, "cleanup.policy=compact", "horizon=3d")
		maybe("max.compaction.lag.ms", "2h")
	case 4:
		always("retention.ms", "1h", "1d")
		always("disk", "50GB", "1TB")
		maybe("brokers", "3", "4")
	case 6:
		settings = append(settings, "cleanup.policy=compact", "horizon=3d")
		always("record.keys", "100", "200000", "8000000")
		maybe("record.value", "50", "4000")
		maybe("min.cleanable.dirty.ratio", "0.1", "0.8")
		maybe("min.compaction.lag.ms", "1h")
		maybe("max.compaction.lag.ms", "2h")
	case 7:
		settings = append(settings, "cleanup.policy=compact,delete", "horizon=3d")
		always("retention.ms", "1h", "1d")
		maybe("retention.bytes", "2GiB")
		maybe("record.keys", "200000")
	default:
		always("retention.bytes", "100MB", "2GiB")
		always("disk", "40GiB", "100GB")
		maybe("brokers", "3", "4")
	}
	return settings
}

func TestTheSimulationKeepsEveryBoundOfAHeadline(t *testing.T) {
	t.Parallel()
	const kinds = 8
	draws := testsize.Pick(kinds, 120)
	random, checked := rand.New(rand.NewPCG(50, 1)), map[string]int{}
	for i := range draws {
		settings := drawSettings(random, i%kinds)
		d, in := draftOf(t, settings)
		headline := d.Brief().Headline
		assert.NotRegexp(t, `is unknown|…|^$`, headline, settings)
		// at simulates a throughput of the topic, in bytes per second.
		at := func(perSecond float64, check func(a *core.Answer, about string)) {
			rate := measured.PerDay(perSecond * 86_400)
			if s, ok := infer.At(in, rate); ok && infer.Events(s) < 200_000 && !s.UploadsFallBehind(4*s.MeanRate()) {
				checked[fmt.Sprintf("%T", d.Answer().Headline.Fact)]++
				check(new(core.Run(s)), fmt.Sprintf("%v topic.produce=%s: %s", settings, rate.Rate().Text(), headline))
			}
		}
		switch fact := d.Answer().Headline.Fact.(type) {
		case explain.Overrun:
			if fact.Scope == explain.OfTopic {
				checkBreakEven(t, at, fact.Rate, 0)
			}
		case explain.LiveKeys:
			partitions, _ := strconv.ParseFloat(in.Get("partitions"), 64)
			for _, share := range []float64{0.0001, 0.03, 1} {
				at(share*partitions*float64(fact.Rate)/86_400, func(a *core.Answer, about string) {
					u := a.Timeline.AtPeak()
					assert.LessOrEqual(t, u.Log+u.AwaitingLog, fact.Peak, about)
				})
			}
		case explain.Holds:
			checkBreakEven(t, at, fact.Rate, fact.Within)
		default:
			for _, perSecond := range []float64{0, 0.05, 20, 2e3, 1e5, 5e6, 3e8} {
				at(perSecond*(0.5+random.Float64()), func(a *core.Answer, about string) { checkBound(t, fact, a, about) })
			}
		}
	}
	for _, kind := range []string{"explain.Stay", "explain.Limits", "explain.Uncompacted", "explain.LiveKeys", "explain.Holds", "explain.Overrun"} {
		assert.GreaterOrEqual(t, checked[kind], draws/kinds, kind)
	}
}

// checkBreakEven checks the throughput that fills a disk, and that which keeps it within 80 %, if there is one. The margin is
// for the timing of the retention checks, of which a simulation shows one.
func checkBreakEven(t *testing.T, at func(float64, func(*core.Answer, string)), fills, within measured.PerDay) {
	for _, share := range []float64{0, 0.001, 0.4, 0.8, 0.97} {
		at(share*float64(fills)/86_400, func(a *core.Answer, about string) { assert.Less(t, a.Disk.Most.Bytes, a.Disk.Size, about) })
	}
	at(1.2*float64(fills)/86_400, func(a *core.Answer, about string) { assert.GreaterOrEqual(t, a.Disk.Most.Bytes, a.Disk.Size, about) })
	if within > 0 {
		at(0.97*float64(within)/86_400, func(a *core.Answer, about string) { assert.LessOrEqual(t, a.Disk.Most.Bytes, a.Disk.Size/10*8, about) })
	}
}

func checkBound(t *testing.T, fact brief.Part, a *core.Answer, about string) {
	s, timeline := a.Scenario, a.Timeline
	replicas := units.Bytes(s.Partitions() * s.ReplicationFactor())
	records := (timeline.AtPeak().Log + timeline.AtPeak().AwaitingLog) * replicas
	// written converts a size per 1 MB/s. A batch is written at once.
	written := func(per units.Bytes) units.Bytes {
		return units.Bytes(float64(per)*float64(s.MeanBytes(units.Day))*float64(s.Partitions())/86_400e6) + s.LargestAppend()*replicas
	}
	switch fact := fact.(type) {
	case explain.Stay:
		if s.Log().Compact {
			assert.True(t, fact.Disk.Cleaned, "the copies are not named: %s", about)
			assert.LessOrEqual(t, timeline.Peak().Log.Bytes*replicas, written(fact.Disk.Bytes)+fact.Disk.Segments, about)
			return
		}
		ages := timeline.Ages().Readable
		if fact.Local {
			ages = timeline.Ages().AtDeletion
		}
		if !ages.Empty() {
			assert.LessOrEqual(t, ages.High, fact.Most, about)
		}
		assert.Greater(t, timeline.Counts().FirstDeletion, fact.Least, about)
		if band, steady := timeline.Band(); steady {
			assert.GreaterOrEqual(t, band.Log.Low+2*s.LargestAppend(), s.MeanBytes(fact.Least), about)
		}
		assert.LessOrEqual(t, records, written(fact.Disk.Bytes)+fact.Disk.Segments, about)
	case explain.Limits:
		if fact.Cleaned { // the headline names the copies
			records = timeline.Peak().Log.Bytes * replicas
		}
		assert.LessOrEqual(t, records, fact.Topic+written(fact.PerRate), about)
		assert.Equal(t, fact.Replica*replicas, fact.Topic, about)
	case explain.FutureTimestamps:
		assert.Greater(t, timeline.Counts().FirstDeletion, fact.Least, about)
	case explain.Uncompacted:
		stats, _ := timeline.Cleaner()
		assert.LessOrEqual(t, stats.LargestActive, fact.Roll.Bytes, about)
		if perDay := s.MeanBytes(units.Day); perDay > 0 {
			pause := units.Millis(int64(s.LargestAppend()) * int64(units.Day) / int64(perDay))
			assert.LessOrEqual(t, stats.LongestActive, fact.Roll.Time+2*pause+units.Second, about)
		}
	case brief.Usage: // the size limits alone exceed the disk, or leave room for over 1 GB/s
	default:
		assert.Failf(t, "no bound is checked", "%T %s", fact, about)
	}
}

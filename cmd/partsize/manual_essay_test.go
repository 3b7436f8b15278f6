package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// essay is the text of "How Kafka uses your disk". Its tests simulate the scenarios of its own figures.
type essay struct {
	*testing.T
	text string
}

func readEssay(t *testing.T) essay {
	t.Parallel()
	text, err := os.ReadFile("../../docs/how-kafka-uses-your-disk.md")
	require.NoError(t, err)
	return essay{t, string(text)}
}

func (e essay) says(format string, args ...any) {
	e.Helper()
	claim := fmt.Sprintf(format, args...)
	assert.True(e, strings.Contains(e.text, claim), "the essay should say: %s", claim)
}

// ask answers a question about the scenario of a picture, with changes in the notation of a link.
func (e essay) ask(q answer.Question, picture, changes string) *answer.Answer {
	m := regexp.MustCompile(`partsize-` + picture + `\.svg#(\S+)`).FindStringSubmatch(e.text)
	require.NotNil(e, m, picture)
	state, _ := link.Parse(m[1] + changes)
	a, err := answer.Ask(e.Context(), answer.LoadLink(state.Pairs(), state.Options, nil), q)
	require.NoError(e, err)
	return a
}

func (e essay) simulate(picture, changes string) *core.Answer {
	return e.ask(answer.Partition{}, picture, changes).Detail.(*core.Answer)
}

func rounded[T ~int64](value, unit T) int { return int((value + unit/2) / unit) }

func inWords[T ~int64](value, unit T) string {
	return strings.Fields("zero one two three four five six seven eight nine")[rounded(value, unit)]
}

func TestEssayOnSegments(t *testing.T) {
	e := readEssay(t)
	a := e.simulate("roll-1", "")
	log, stay := a.Scenario.Log(), a.Timeline.Ages().Readable.High
	fill := rounded(stay-log.RetentionMs, units.Hour)
	e.says("Apache Kafka %s,", a.Scenario.Version())
	e.says("a retention of %s days, and find records that are %s days old", inWords(log.RetentionMs, units.Day), inWords(stay, units.Day))
	e.says("receives %d KiB/s, so it fills a segment of %d GiB in %d hours", rounded(units.Bytes(a.Scenario.MeanRate()), units.KiB), log.SegmentBytes/units.GiB, fill)
	e.says("(%d GiB by default), or if it comes more than `segment.ms` (%d days)", log.SegmentBytes/units.GiB, log.SegmentMs/units.Day)
	e.says("Select **%dd** to see the first roll", fill/24+1)
	e.says("that is %d days plus %d hours", log.RetentionMs/units.Day, fill)
	e.says("Every %s minutes", inWords(a.Scenario.Broker().RetentionCheckInterval, units.Minute))

	files := a.Timeline.At(2*units.Day).DirectoryEnds(1, 1).Segments
	closed, active := files[0], files[1]
	e.says("%d  00000000000000013258.index\n%d  0", active.Index, active.TimeIndex)
	e.says("sparse files of %d MiB", active.Index/units.MiB)
	e.says("up to 0.%d %% of the log", rounded(1000*(closed.Index+closed.TimeIndex), log.SegmentBytes))

	quiet := e.simulate("quiet-1", "")
	e.says("for all %s days of `segment.ms`. With a retention of %s day, its first record stays for %s.",
		inWords(quiet.Scenario.Log().SegmentMs, units.Day), inWords(quiet.Scenario.Log().RetentionMs, units.Day), inWords(quiet.Timeline.Ages().Readable.High, units.Day))
}

func TestEssayOnSizeLimitsAndCompaction(t *testing.T) {
	e := readEssay(t)
	a := e.simulate("limit-1", "")
	log, peak := a.Scenario.Log(), a.Timeline.Peak().Log.Bytes
	e.says("a partition to %d GiB, and it grows to %d GiB", log.RetentionBytes/units.GiB, rounded(peak, units.GiB))
	topic := report.TopicPeak(e.simulate("limit-1", "&partitions=30&replication.factor=3"))
	e.says("With 30 partitions and 3 replicas, these %d GiB become %d0 GiB", rounded(peak, units.GiB), rounded(topic, 10*units.GiB))
	busy := e.simulate("limit-1", "&produce=50MB/s&horizon=1d").Timeline.Peak().Allocated.Bytes
	e.says("At 50 MB/s, that adds up to %d GB", rounded(busy-peak, 1e9))
	e.says("default of %s days, but keeps no record for even %s", inWords(log.RetentionMs, units.Day), inWords(a.Timeline.Ages().Readable.High/units.Day+1, 1))

	compacted := e.simulate("cleaner-1", "")
	keys, err := strconv.Atoi(compacted.Scenario.Input().Get("record.keys"))
	require.NoError(t, err)
	clean := compacted.Timeline.At(compacted.Timeline.Until()).Usage().Clean
	e.says("The %d,000 keys below, with values of 1 KiB, need only %d MiB", keys/1000, rounded(clean, units.MiB))
	assert.Positive(t, compacted.Timeline.AtPeak().AwaitingLog, "the peak comes just after a cleaning")
}

func TestEssayOnServices(t *testing.T) {
	e := readEssay(t)
	disk := e.ask(answer.Service{ID: "apsaramq"}, "apsaramq-1", "&produce=1MB/s&disk=500GB").Instance.Disk
	require.Positive(t, disk.Kept[0].Forced)
	e.says("From %d %% disk usage", rounded(100*disk.Peak.Bytes, disk.Size))

	var reserved []units.Bytes
	for _, picture := range []string{"reserved-1", "reserved-2", "reserved-3"} {
		r := e.ask(answer.Service{ID: "ibm-event-streams"}, picture, "&storage=2TB").Reservation()
		e.says("above %d %% of your storage", rounded(100*r.Limit, r.Storage))
		reserved = append(reserved, r.Topics[0].Reserved)
	}
	assert.Less(t, reserved[1], min(reserved[0], reserved[2]), "smaller segments reserve less, until their indexes outweigh the saving")
}

func TestEssayOnAChange(t *testing.T) {
	e := readEssay(t)
	state, _ := link.Parse(regexp.MustCompile(`#(v=1&\S*baseline\.plan=[^\s)]+)`).FindStringSubmatch(e.text)[1])
	plan := answer.DocumentOfLink(state)
	a, err := answer.Ask(t.Context(), answer.LoadDocument(plan, answer.Input{}), answer.Cluster{AnswerOnly: true})
	require.NoError(t, err)
	old, now, way := plan.Baseline.Topics[0].Settings, plan.Topics[0].Settings, a.Brief().Transition
	spaced := strings.NewReplacer("MB", " MB", "d", "").Replace
	e.says("falls from %s to %s.", spaced(old.Get("topic.produce")), spaced(now.Get("topic.produce")))
	e.says("from %s days to %s.", spaced(old.Get("retention.ms")), spaced(now.Get("retention.ms")))
	e.says("deletes nothing for %d days", rounded(way.HighestAt, units.Day))
	assert.Less(t, *way.Settled, way.Today)
	assert.Equal(t, answer.Fails, a.Status)
}

func TestEssayOnDisks(t *testing.T) {
	e := readEssay(t)
	for _, disk := range e.ask(answer.Cluster{}, "disks-1", "").Plan().Cases[0].Disks {
		var replicas int64
		for _, part := range disk.Parts {
			replicas += int64(part.Replicas)
		}
		e.says("Each disk below received %s.", inWords(replicas, 1))
	}
	var receivers int64
	for _, disk := range e.ask(answer.Size{}, "lost-2", "").Plan().Cases[1].Disks {
		if slices.ContainsFunc(disk.Parts, func(part answer.PlanPart) bool { return part.Moved }) {
			receivers++
		}
	}
	e.says("%s neighbour receives them all", inWords(receivers, 1))
}

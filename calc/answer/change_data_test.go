package answer_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// sizeAfter returns the size in GB that follows some words in a brief, or 0 if it lacks them.
func sizeAfter(t *testing.T, words string, b answer.Brief) float64 {
	t.Helper()
	said := regexp.MustCompile(words + ` ([\d.]+ [GT]i?B)`).FindStringSubmatch(sentencesOfBrief(b))
	if said == nil {
		return 0
	}
	size, err := units.ParseBytes(strings.ReplaceAll(said[1], " ", ""))
	require.NoError(t, err)
	return float64(size) / 1e9
}

func exampleSnapshot(t *testing.T) inventory.Source {
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	return inventory.Source{Name: "snapshot.json", Data: data}
}

func TestAShorterRetentionFreesAPartOfTodaysSize(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 0))
	for range testsize.Pick(3, 20) {
		stored, age := 500+random.IntN(5000), 2+random.IntN(12)
		kept := 1 + random.IntN(age/2)
		topic := fmt.Sprintf("topic.size=%dGB oldest.record=%dd retention=14d partitions=6 replicas=3 segment.bytes=128MiB", stored, age)
		for _, disks := range []string{"", " brokers=3 disk=20TB"} {
			b := change(t, topic+disks, fmt.Sprintf("retention=%dd", kept))
			assert.InEpsilon(t, float64(stored*(age-kept))/float64(age), sizeAfter(t, "frees about", b), 0.05, "%s, %d days", topic+disks, kept)
		}
	}
	used := change(t, "brokers=3 disk=1TB disk.used=50% retention=10d today=steady-state", "retention=2d")
	assert.InEpsilon(t, 1200, sizeAfter(t, "frees about", used), 0.02)
	assert.Contains(t, used.Findings, "This assumes that all used space has this retention.")
}

func TestNothingIsFreedUnlessMeasuredRecordsAreOldEnough(t *testing.T) {
	t.Parallel()
	const young = "topic.size=90GB oldest.record=2d retention=7d partitions=6 replicas=3"
	b := change(t, young, "retention=3d")
	assert.NotRegexp(t, "frees|shrinks", sentencesOfBrief(b))
	assert.Regexp(t, `will peak at 15\d GB instead of 336 GB`, sentencesOfBrief(b))
	for today, changes := range map[string]string{
		young: "retention=14d",
		"throughput=1MB/s retention=7d partitions=6 brokers=3 disk=1TB": "retention=1d",
		"disk.used=50% brokers=3 disk=1TB":                              "retention=1d", // today's may be shorter
	} {
		assert.NotContains(t, sentencesOfBrief(change(t, today, changes)), "frees", today)
	}
}

func TestAReassignmentFromTypedFiguresNamesItsBytes(t *testing.T) {
	t.Parallel()
	const used = " disk=2TB disk.used=30% replicas=3"
	for _, c := range []struct {
		today, changes string
		copied         float64
	}{
		{"brokers=3" + used, "brokers=5", 720},
		{"brokers=4" + used, "brokers=8 placement=balanced", 1200},
		{"brokers=9" + used, "brokers=5 placement=balanced", 2400},
		{"brokers=6" + used, "replicas=4", 1200},
		{"brokers=3 racks=3" + used, "brokers=4 placement=balanced", 300}, // half of one rack's copy
		{"brokers=6 retention=4d" + used, "brokers=5 retention=2d", 300},  // after the deletion
		{"brokers=3 disk=2TB throughput=1MB/s retention=10d partitions=60 replicas=3", "brokers=6", 1296},
		{"brokers=6" + used, "replicas=2", 0},
		{"brokers=3" + used, "disk=3TB", 0},
		{"brokers=3" + used, "placement=balanced", 0},
	} {
		assert.InDelta(t, c.copied, sizeAfter(t, "copies about", change(t, c.today, c.changes)), c.copied/20, "%s --with %s", c.today, c.changes)
	}
}

func TestDetailsOfAUsedSpaceInventNoThroughput(t *testing.T) {
	t.Parallel()
	for retention, isKnown := range map[string]bool{"": false, "partitions=30": false, "retention=7d": true} {
		a := comparedWith(t, answer.Input{Settings: pairs("brokers=3 disk=2TB disk.used=85% replicas=3 " + retention)}, "brokers=5")
		var screen, details strings.Builder
		require.NoError(t, answer.Terminal{}.Write(&screen, a))
		require.NoError(t, a.Write(&details, answer.Text))
		assert.Equal(t, isKnown, strings.Contains(details.String(), "B/s"), details.String())
		assert.Equal(t, strings.Contains(details.String(), "Open files"), strings.Contains(screen.String(), "open files"))
		assert.NotContains(t, screen.String(), "replica moves")
	}
}

func TestUnequalRacksExplainTheLevelOfAChange(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=1TB disk.used=55% replicas=3 racks=3"
	assert.Contains(t, sentencesOfBrief(change(t, today, "brokers=5")), "the racks have 1 to 2 brokers")
	assert.NotContains(t, sentencesOfBrief(change(t, today, "brokers=9")), "the racks have")
}

func TestHeadlineOfAChangeSaysHowLongRecordsStay(t *testing.T) {
	t.Parallel()
	const topic = "retention=3d retention.bytes=30GB partitions=12 replicas=3 "
	for _, c := range []struct{ today, changes, stay string }{
		{topic + "throughput=1MB/s brokers=3 disk=1TB", "retention=10d", "records stay for 4 days 3 hours, not 10 days"},
		{topic + "topic.size=900GB today=steady-state", "retention=10d", "records stay for 3 days 16 hours, not 10 days"},
		{"brokers=3 disk=1TB disk.used=20%", "pay:throughput=1MB/s pay:partitions=12 pay:retention.bytes=30GB pay:retention=10d", "records stay for 4 days"},
		{topic + "throughput=1MB/s brokers=3 disk=1TB", "retention=4d", ""},
	} {
		headline := change(t, c.today, c.changes).Headline
		assert.Equal(t, c.stay != "", strings.Contains(headline, "records stay"), headline)
		assert.Contains(t, headline, c.stay)
	}
}

func TestADiskAboveTheLimitNamesItsClimb(t *testing.T) {
	t.Parallel()
	snapshot := exampleSnapshot(t)
	assert.Regexp(t, "first climbs to 8[67] %", change(t, "", "audit:retention.bytes=154GiB", snapshot).Headline)
	assert.NotContains(t, sentencesOfBrief(change(t, "", "audit:retention.bytes=81GiB", snapshot)), "climbs")
}

func TestGuardsTheHighestAgeHoldsForALongerSimulation(t *testing.T) {
	t.Parallel()
	stay := regexp.MustCompile(`stay for (up to|at least) (\d+) days`)
	ageOf := func(settings string) (days float64, isMaximum bool) {
		text := sentencesOfBrief(ask(t, load(settings), answer.Partition{}).Brief())
		said := stay.FindStringSubmatch(text)
		if said == nil {
			return 0, false
		}
		assert.Equal(t, said[1] == "at least", strings.Contains(text, "horizon"), text)
		days, _ = strconv.ParseFloat(said[2], 64)
		return days, said[1] == "up to"
	}
	const topic = "cleanup.policy=compact,delete partitions=6 segment.ms=1d "
	all := []string{"retention=28d throughput=50MB/day max.compaction.lag.ms=1d record.keys=100000", "retention=28d throughput=50MB/day"}
	random := rand.New(rand.NewPCG(1, 0))
	for range testsize.Pick(3, 80) {
		all = append(all, fmt.Sprintf("retention=%dd throughput=%dMB/day record.keys=%d max.compaction.lag.ms=%dd",
			3+random.IntN(28), 30+random.IntN(900), 20_000+random.IntN(400_000), 1+random.IntN(40)))
	}
	var kinds []bool
	for _, settings := range all {
		days, isMaximum := ageOf(topic + settings)
		if kinds = append(kinds, isMaximum); isMaximum {
			later, _ := ageOf(topic + settings + " horizon=3y")
			assert.LessOrEqual(t, later, 1.05*days+1, settings)
		}
	}
	assert.Equal(t, []bool{false, true}, kinds[:2])
}

func TestMergedSegmentsGetTheirFixWithoutAKeyCount(t *testing.T) {
	t.Parallel()
	b := ask(t, load("retention=28d segment.ms=1d throughput=50MB/day partitions=6 cleanup.policy=compact,delete"), answer.Partition{}).Brief()
	require.Len(t, b.Fixes, 1)
	assert.Equal(t, []string{"segment.bytes=16MiB"}, b.Fixes[0].Settings)
	assert.Regexp(t, "up to 30 d.* if no key repeats", b.Fixes[0].Effect)
}

func TestAPeakOffersTheAverageAsTheOtherReading(t *testing.T) {
	t.Parallel()
	for settings, isOffered := range map[string]bool{
		"throughput=30MB/s": true, "throughput=30MB/s topic.peak.included=false": false,
		"throughput=10MB/s": false, // the peak alone writes more
	} {
		var screen strings.Builder
		a := ask(t, load(settings+" peak=100MB/s topic.peak.hours=4h retention=24h brokers=4"), answer.Size{For: "disk", AnswerOnly: true})
		require.NoError(t, answer.Terminal{}.Write(&screen, a))
		assert.Equal(t, isOffered, strings.Contains(screen.String(), "topic.peak.included=true"), screen.String())
	}
}

func TestGuardsAFixOnApsaraMQKeepsWhatTheDiskHolds(t *testing.T) {
	t.Parallel()
	check := func(retention string) *answer.Answer {
		return ask(t, load("throughput=3MB/s partitions=24 replicas=3 disk=2500GB "+retention), answer.Service{ID: "apsaramq"})
	}
	fixes := check("retention=72h").Brief().Fixes
	i := slices.IndexFunc(fixes, func(f answer.Fix) bool { return f.DeletesRecords })
	require.GreaterOrEqual(t, i, 0)
	assert.Contains(t, fixes[i].Effect, "above the recommended 70 %")
	kept, err := units.ParseMillis(pairs(fixes[i].Settings[0])[0].Value)
	require.NoError(t, err)
	assert.Equal(t, answer.OK, check("retention="+kept.Text()).Status)
	assert.Equal(t, answer.Fails, check("retention="+(kept+units.Hour).Text()).Status)
}

package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// answerAboveFixes returns the first screen of an answer up to its fixes, with plain spaces.
func answerAboveFixes(t *testing.T, a *answer.Answer) string {
	t.Helper()
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return strings.Join(strings.Fields(regexp.MustCompile(`(?m)^(Fix|Assumed|Next) `).Split(screen.String(), 2)[0]), " ")
}

// numbersBefore returns the whole numbers of a text that some unit follows.
func numbersBefore(unit, text string) (all []float64) {
	for _, said := range regexp.MustCompile(`(\d+) `+unit).FindAllStringSubmatch(text, -1) {
		n, _ := strconv.ParseFloat(said[1], 64)
		all = append(all, n)
	}
	return all
}

// rowLevel returns the level of a row in percent.
func rowLevel(t *testing.T, b answer.Brief, label string) float64 {
	t.Helper()
	row := barOf(t, answer.Brief{Bars: b.Rows}, label)
	return 100 * float64(row.Peak) / float64(row.Size)
}

func TestRowsBesideAGrowthHaveTheLevelRightAfterTheChange(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 0))
	for round := range testsize.Pick(2, 9) {
		service, end := []string{"", "aiven", "yandex"}[round%3], []float64{100, 95, 97}[round%3]
		size, percent, days, kept := 1000<<random.IntN(3), float64(66+random.IntN(13)), float64(20+random.IntN(21)), float64(4+random.IntN(4))
		daily := (end - percent) / days
		today := fmt.Sprintf("brokers=3 disk=%dGB disk.used=%.0f%% replicas=3 retention=10d disk.growth=%.3fGB/day", size, percent, daily*float64(size)/100)
		for changes, want := range map[string]struct{ level, daily float64 }{
			fmt.Sprintf("retention=%.0fd", kept): {percent * kept / 10, daily},
			fmt.Sprintf("disk=%dGB", 2*size):     {percent / 2, daily / 2},
			"brokers=6 placement=balanced":       {percent / 2, daily / 2},
		} {
			a := compareOn(t, service, today, changes)
			b, screen := a.Brief(), answerAboveFixes(t, a)
			assert.InDelta(t, percent, rowLevel(t, b, "Today"), 0.1, screen)
			assert.InDelta(t, want.level, rowLevel(t, b, "After"), 1, screen)
			assert.LessOrEqual(t, slices.Max(numbersBefore("%", screen)), 100.0, screen)

			later := (end - want.level) / want.daily
			newDate, _, _ := strings.Cut(b.Headline, "instead of")
			dates := numbersBefore("days", newDate)
			assert.InDelta(t, later, dates[len(dates)-1], 2+later/25, screen)
			assert.InDelta(t, days, numbersBefore("d", b.Rows[0].Note)[0], 1, screen)
			assert.NotContains(t, screen, "Without the change")

			assert.Equal(t, "fails", b.Status)
			assert.InEpsilon(t, float64(size)*1e7*(percent+365*daily), float64(barOf(t, b, "Before").Peak), 0.02, "programs get the peak of the year")
			assert.Contains(t, strings.Join(b.Findings, " "), "Without the change", "the page and JSON have no rows")
		}
	}
}

func TestRowsShowOnlyTheLevelsThatTheChangeProduces(t *testing.T) {
	t.Parallel()
	const used = "brokers=6 disk=1TB disk.used=50% replicas=3 retention=10d "
	for _, c := range []struct {
		service, today, changes string
		after                   float64
		note                    string
	}{
		{"", used + "today=steady-state", "retention=-1", 50, "full after 9 d"},
		{"aiven", used + "today=steady-state", "retention=-1", 50, "writes blocked after 8 d"},
		{"", used + "disk.growth=0.25GB/day", "retention=22d", 110, "full after 9 d"},
		{"", used + "disk.growth=0.25GB/day", "retention=12d", 60, "71 % within 1 year"},
		{"", used + "disk.growth=1.2GB/day survive=broker", "retention=9d", 54, "full within 1 year"},
		{"", "throughput=1MB/s retention=3d partitions=12 replicas=3 brokers=3 disk=1TB", "retention=-1", 27, "full after 8 d"},
		{"apsaramq", "disk=2400GB disk.used=1.5TB disk.growth=10GB/day retention=72h", "retention=48h", 45, "early deletion after 95 d"},
	} {
		a := compareOn(t, c.service, c.today, c.changes)
		screen := answerAboveFixes(t, a)
		assert.InDelta(t, c.after, rowLevel(t, a.Brief(), "After"), 1, screen)
		assert.Contains(t, a.Brief().Rows[1].Note, c.note, screen)
		assert.LessOrEqual(t, slices.Max(numbersBefore("%", screen)), max(c.after, 100), screen)
	}
}

func TestRowsOfASnapshotLeaveOutBlockedRetention(t *testing.T) {
	t.Parallel()
	snapshot := exampleSnapshot(t)
	shorter := change(t, "", "orders:retention=1d", snapshot)
	assert.InDelta(t, 82, rowLevel(t, shorter, "Today"), 1)
	assert.InDelta(t, 56, rowLevel(t, shorter, "After"), 1)
	assert.Regexp(t, "full after 3 d.* full after 11 d", shorter.Rows[0].Note+" "+shorter.Rows[1].Note)
	assert.Greater(t, barOf(t, shorter, "After").Peak, 10*barOf(t, shorter, "After").Size)

	assert.InDelta(t, 124, rowLevel(t, change(t, "", "orders:retention=14d", snapshot), "After"), 2)
	assert.InDelta(t, 86.5, rowLevel(t, change(t, "", "audit:retention.bytes=154GiB", snapshot), "Highest"), 1)
}

func TestAComparisonThatSettlesOrGrowsInPercentKeepsItsBars(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=1TB disk.used=50% retention=10d today=steady-state "
	for _, more := range []string{"", "growth=5%/month", "horizon=5d"} {
		assert.Nil(t, change(t, today+more, "retention=22d").Rows, more)
	}
}

func TestHeadlineOfALossKeepsTheNewDateAndItsConditions(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=800GiB disk.used=74% disk.growth=3GiB/day retention=7d"
	for _, c := range []struct{ service, changes, want string }{
		{"", "retention=5d", `older than 5 days.* full after 125 days instead of 69`},
		{"aiven", "retention=5d", `deletes records.* blocks writes after 112 days instead of 56`},
		{"aiven", "retention=108h", `deletes records.* blocks writes after \d+ days[^,]*`},
		{"yandex", "retention=60h brokers=6", `deletes records.* above the 80 % limit after 355 days; this needs a reassignment`},
	} {
		b := compareOn(t, c.service, today, c.changes).Brief()
		assert.Regexp(t, c.want, b.Headline)
		assert.Contains(t, b.Reading, "The figures apply if all used space has this retention")
		assert.Contains(t, sentencesOfBrief(b), "records older than")
		assert.Equal(t, c.service == "aiven", strings.Contains(b.Headline+b.Reading, "unless autoscaling"), b.Headline)
	}
}

func TestRowsWithAutoscalingAreSharesOfTheSizeAtTheirTime(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=1000GiB disk.used=55% disk.growth=1GiB/day disk.max=4000GiB auto.scaling.target=70 retention=7d"
	shorter := compareOn(t, "msk", today, "retention=4d").Brief()
	assert.InDelta(t, 55, rowLevel(t, shorter, "Today"), 0.1)
	assert.InDelta(t, 55.0*4/7, rowLevel(t, shorter, "After"), 1)

	longer := compareOn(t, "msk", today, "retention=14d").Brief()
	assert.InEpsilon(t, float64(1100<<30), float64(longer.Rows[1].Peak), 0.01)
	assert.InDelta(t, 67, rowLevel(t, longer, "After"), 4, "the disks have grown with the data")
}

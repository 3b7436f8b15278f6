package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func solvedFromToday(t *testing.T, baseline, changes string, q answer.Size) *answer.Answer {
	q.Baseline = answer.Load(answer.Input{Settings: pairs(baseline)})
	return ask(t, q.Baseline.With(nil, pairs(changes)...), q)
}

func sentencesOfBrief(b answer.Brief) string {
	return strings.Join(strings.Fields(fmt.Sprint(b.Headline, " ", b.Cause, b.Findings)), " ")
}

// daysUntilFull returns the date of the changed cluster.
func daysUntilFull(t *testing.T, b answer.Brief) float64 {
	t.Helper()
	changed := regexp.MustCompile(`Without the change[^.]*`).ReplaceAllString(sentencesOfBrief(b), "")
	said := regexp.MustCompile(`full after ([\d.]+) (days|years)`).FindStringSubmatch(changed)
	require.NotNil(t, said, sentencesOfBrief(b))
	count, _ := strconv.ParseFloat(said[1], 64)
	if said[2] == "days" {
		return count
	}
	days := float64(b.Full.At) / (24 * 3600 * 1000)
	assert.InDelta(t, days/365, count+0.05, 0.051, "the years are rounded down to a tenth: %s", changed)
	return days
}

func TestObservedGrowthFollowsTheData(t *testing.T) {
	t.Parallel()
	changes := []struct {
		settings      string
		level, growth float64
	}{
		{"retention=8d", 2, 2}, {"replicas=3", 1.5, 1.5}, {"throughput=1.2x retention=6d", 1.8, 1.8}, {"retention=2d", 0.5, 1},
		{"throughput=2x retention=2d", 1, 2}, {"throughput=0.5x", 0.5, 1}, {"remote.storage.enable=true local.retention.ms=1d", 0.25, 1},
	}
	r := rand.New(rand.NewPCG(9, 3))
	for draw := range testsize.Pick(len(changes), 3*len(changes)) {
		c, used, daily := changes[draw%len(changes)], float64(500+20*r.IntN(10)), float64(4+r.IntN(8)) // in GB
		today := fmt.Sprintf("brokers=%d disk=2TB disk.used=%g%% disk.growth=%gGB/d replicas=2 retention=4d", 3+r.IntN(5), used/20, daily)
		b := change(t, today, c.settings)
		assert.InEpsilon(t, (2000-used*c.level)/(daily*c.growth), daysUntilFull(t, b), 0.05, "%s --with %s", today, c.settings)
		solved := solvedFromToday(t, today, c.settings, answer.Size{For: sizing.Disk, AnswerOnly: true}).Detail.(*sizing.Result)
		assert.InEpsilon(t, (used*c.level+365*daily*c.growth)/0.8*1e9, float64(*solved.DiskBytes), 0.01, "%s --with %s", today, c.settings)
	}
}

func TestObservedGrowthIsWeightedByTodaysData(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=2TB disk.used=40% disk.growth=4GB/d replicas=3 "
	for _, c := range []struct {
		more, change string
		days         float64
	}{
		{"retention=4d a:topic.size=600GB a:partitions=3", "a:retention=8d", 1000. / 5}, // a quarter of the data doubles
		{"retention=4d", "b:throughput=100GB/d b:retention=2d b:partitions=3", 1000. / 4},
		{"retention=-1", "throughput=2x", 1200. / 8},
		{"retention=4d", "brokers=6", 1600. / 2},
	} {
		assert.InEpsilon(t, c.days, daysUntilFull(t, change(t, today+c.more, c.change)), 0.03, "%v", c)
	}
}

func TestPassingTheLimitWithinThePlannedTimeIsNotOK(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB disk.used=50% replicas=3 retention=5d today=steady-state "
	for more, status := range map[string]string{ // 400 GB are left below the limit
		"disk.growth=0.8GB/d": "ok", "disk.growth=1GB/d": "tight", "disk.growth=2GB/d": "fails",
		"disk.growth=2GB/d horizon=150d": "ok", "disk.growth=0.8GB/d horizon=500d": "tight",
		"disk.growth=0.2GB/d survive=broker": "ok", "disk.growth=0.4GB/d survive=broker": "tight",
	} {
		assert.Equal(t, status, change(t, today+more, "retention=6d").Status, more)
	}
	for more, status := range map[string]string{"disk.growth=1.5GB/d": "ok", "disk.growth=2GB/d": "tight"} {
		assert.Equal(t, status, ask(t, answer.Load(answer.Input{Settings: pairs(today + more)}), answer.Cluster{}).Brief().Status, more)
	}
}

func TestFixesAndSolutionsLeaveRoomForObservedGrowth(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(9, 4))
	for draw := range testsize.Pick(2, 6) {
		today := fmt.Sprintf("brokers=%d volumes=%d disk=2TB disk.used=%d%% disk.growth=%dMB/d replicas=2 retention=4d today=steady-state",
			3+r.IntN(5), 1+r.IntN(2), 35+r.IntN(10), 1100+r.IntN(400))
		changes := []string{"retention=7d", "replicas=3", "throughput=2.5x"}[draw%3]
		holds := func(settings ...string) {
			b, status := change(t, today, changes+" "+strings.Join(settings, " ")), "ok"
			kept, isRetention := strings.CutPrefix(settings[0], "retention.ms=")
			if time, _ := units.ParseMillis(kept); isRetention && time < 4*units.Day { // the change needs the space that the cut frees
				status = "unknown"
				assert.Regexp(t, `(below 80 % for 1 year.*, if at least \d+ % of the|fits at (7\d|80) % for 1 year.*, if all) used space has this retention`, b.Headline)
			}
			if strings.HasPrefix(settings[0], "topic.produce=0.") { // the change needs the space that less throughput frees
				status = "unknown"
				assert.Contains(t, strings.Join(strings.Fields(b.Headline), " "), "used space follows this change")
			}
			assert.Equal(t, status, b.Status, "%s --with %s %s", today, changes, settings)
		}
		fixes := change(t, today, changes).Fixes
		require.NotEmpty(t, fixes, today)
		for _, fix := range fixes {
			assert.Regexp(t, `1.year`, fix.Effect)
			holds(fix.Settings...)
		}
		for _, q := range []answer.Size{{For: sizing.Retention}, {For: sizing.Brokers}, {For: "throughput"}} {
			a := solvedFromToday(t, today, changes, q)
			assert.Contains(t, sentencesOfBrief(a.Brief()), "1 year of the observed growth")
			solved := a.Plan().Solved[0]
			holds(solved.Target() + "=" + solved.Value)
		}
	}
}

func TestASolvedRetentionWithObservedGrowth(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB disk.used=35% replicas=3 retention=7d disk.growth="
	for growth, days := range map[string]float64{"1GB/d": 7 * 1600. / 1065, "3GB/d": 7 * (1600. - 1095) / 700} {
		a := ask(t, answer.Load(answer.Input{Settings: pairs(today + growth)}), answer.Size{For: sizing.Retention})
		assert.InEpsilon(t, days, float64(*a.Detail.(*sizing.Result).RetentionMs)/float64(units.Day), 0.01)
		assert.Equal(t, days < 7, strings.Contains(a.Brief().Headline, "deletes"), a.Brief().Headline)
	}
	b := solvedFromToday(t, today+"10GB/d", "retention=8d", answer.Size{For: sizing.Retention, AnswerOnly: true}).Brief()
	assert.Contains(t, sentencesOfBrief(b), "1 year of the observed growth would use 3.65 TB, but a disk of 2 TB allows 1.60 TB")
}

func TestObservedGrowthHasNoDateBeyondLogsThatStillGrow(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB disk.used=35% disk.growth=1GB/d replicas=3 retention=7d "
	assert.NotContains(t, sentencesOfBrief(change(t, today+"horizon=3d", "retention=20d")), "full after")
	assert.InEpsilon(t, 1200./8*7, daysUntilFull(t, change(t, today+"horizon=60d", "retention=8d")), 0.01)
}

func TestADiskForMeasuredDataHoldsItsObservedGrowth(t *testing.T) {
	t.Parallel()
	s := answer.Load(answer.Input{Settings: pairs("topic.size=6TB replicas=3 brokers=6 retention=7d disk.growth=1GB/d")})
	assert.InEpsilon(t, 1365e9/0.8, float64(*ask(t, s, answer.Size{}).Detail.(*sizing.Result).DiskBytes), 0.01)
}

func TestASolvedDiskKeepsTodaysDataBelowTheLimit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		change string
		data   float64
		later  string
	}{
		{"remote.storage.enable=true local.retention.ms=1d", 2.6e12, `23\d GB per broker is enough .* uploaded, after about`},
		{"compression=4:1", 2.6e12, `8[12]\d GB per broker is enough .* expired, after about 14 days`},
		{"throughput=0.5x brokers=12", 1.3e12, `8[12]\d GB per broker is enough`},
		{"throughput=0.9x", 2.6e12, ""}, {"retention=7d", 1.3e12, ""}, {"brokers=12", 1.3e12, ""},
	} {
		a := solvedFromToday(t, "brokers=6 disk=4TB disk.used=65% retention=14d replicas=3", c.change, answer.Size{For: sizing.Disk, AnswerOnly: true})
		assert.InEpsilon(t, c.data/0.8, float64(*a.Detail.(*sizing.Result).DiskBytes), 0.01, c.change)
		said := sentencesOfBrief(a.Brief())
		assert.Regexp(t, c.later, said)
		assert.Equal(t, c.later != "", strings.Contains(said, "is enough"), said)
	}
}

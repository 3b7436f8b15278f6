package answer_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// onEveryBroker makes each broker store one copy of the topic.
const onEveryBroker = "partitions=2 replicas=3 brokers=3 "

// rowsPerDay is the number of rates of [withSeries] in a day.
const rowsPerDay = 4

// dailyRates returns the rates of [withSeries] for days with a constant throughput each.
func dailyRates(days ...int64) (rates []int64) {
	for _, rate := range days {
		rates = append(rates, slices.Repeat([]int64{rate}, rowsPerDay)...)
	}
	return rates
}

func TestNeitherTheHourNorTheWeekdayOfAnExportChangesTheResult(t *testing.T) {
	t.Parallel()
	questions := append([]answer.Question{answer.Size{AnswerOnly: true}}, questionsAboutDisks...)
	testseed.CheckFew(t, 25, func(t *rapid.T) {
		daily := rapid.SliceOfN(rapid.Int64Range(1, 4), rowsPerDay, rowsPerDay).Draw(t, "daily pattern")
		rows := rapid.IntRange(rowsPerDay, 20*rowsPerDay).Draw(t, "rows")
		weekly := []int64{1, 1, 1, 1, 1, 1, 1} // less than a week cannot show a weekly pattern
		if rows >= 8*rowsPerDay {
			weekly = rapid.SliceOfN(rapid.Int64Range(1, 3), 7, 7).Draw(t, "weekly pattern")
		} else if rows >= 7*rowsPerDay {
			weekly = []int64{3, 3, 3, 3, 3, 1, 1}
		}
		rateAt := func(row int) int64 { return daily[row%rowsPerDay] * weekly[row/rowsPerDay%7] }
		retention := rapid.SampledFrom([]int{1, 3, 7, 10, 40}).Draw(t, "days of retention")
		var busiest int64 // in MB/s, summed over the rows of a retention period
		for first := range 7 * rowsPerDay {
			var sum int64
			for row := range retention * rowsPerDay {
				sum += rateAt(first + row)
			}
			busiest = max(busiest, sum)
		}

		first := rapid.IntRange(0, 7*rowsPerDay-1).Draw(t, "first row")
		var rates []int64
		for row := range rows {
			rates = append(rates, rateAt(first+row))
		}
		plan := onEveryBroker + "segment.bytes=500MB retention=" + strconv.Itoa(retention) + "d"
		a := ask(t, withSeries(plan, rates...), rapid.SampledFrom(questions).Draw(t, "question"))
		assert.InEpsilon(t, float64(busiest)*1e6*86400/rowsPerDay, float64(a.Fullest.Peak), 0.025)
	})
}

func TestOnlyAClearRiseRepeatsTheLastDay(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		days     []int64
		average  float64 // in MB/s, after the series
		hasRisen bool
	}{
		"a rise":                 {[]int64{2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 4, 4, 4}, 4, true},
		"a rise within one week": {[]int64{2, 2, 2, 2, 4, 4, 4}, 4, true},
		"a rise within 3 days":   {[]int64{2, 2, 4}, 4, true},
		"a tenth more":           {[]int64{10, 10, 10, 10, 10, 10, 10, 11}, 71.0 / 7, false},
		"a weekly batch job":     {[]int64{9, 2, 2, 2, 2, 2, 2, 9}, 3, false},
		"a week until Friday":    {[]int64{1, 1, 8, 8, 8, 8, 8}, 6, false},
		"a quiet last day":       {[]int64{0, 7, 7, 7, 7, 7, 7, 0}, 6, false},
	} {
		a := ask(t, withSeries(onEveryBroker+"retention=28d", dailyRates(c.days...)...), answer.Size{AnswerOnly: true})
		assert.InEpsilon(t, c.average*1e6*28*86400, float64(a.Fullest.Peak), 0.04, name)
		assert.Equal(t, c.hasRisen, strings.Contains(allText(a.Brief()), "its last day repeats"), name)
	}
}

func TestASeriesHasOneAnswer(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, day := range [][]int64{{10, 20, 10, 0}, {0, 10, 10, 20}} {
		solved := ask(t, withSeries(onEveryBroker+"retention=7d", day...), answer.Size{AnswerOnly: true}).Brief()
		assert.Equal(t, answer.StatusOK, solved.Status)
		assert.Regexp(t, `^Each broker needs 7\.5\d TB`, allText(solved))
		for _, q := range questionsAboutDisks {
			for settings, want := range map[string]string{
				"disk=2TB": answer.StatusFails, "disk=2TB horizon=30d": answer.StatusFails, "disk=2TB horizon=1d": answer.StatusOK,
				"disk=9TB": answer.StatusOK, "disk=9TB horizon=30d": answer.StatusOK,
			} {
				assert.Equal(t, want, ask(t, withSeries(onEveryBroker+"retention=7d "+settings, day...), q).Brief().Status, "%T %s %v", q, settings, day)
			}
		}
	}
}

func TestADenseSeriesRepeatsWithItsTotal(t *testing.T) {
	t.Parallel()
	text := "minutes,MB/s\n"
	for minute := 0; minute < 36*60; minute += 5 { // it averages 2 MB/s, and has 25 MB/s for an hour of each day
		text += fmt.Sprintf("%d,%d\n", minute, map[bool]int{true: 25, false: 1}[minute/60%24 == 11])
	}
	s := answer.Load(answer.Input{Files: []inventory.Source{{Name: "in.csv", Data: []byte(text)}}, SeriesScope: "topic", Settings: pairs(onEveryBroker + "retention=10d")})
	assert.InEpsilon(t, 2e6*10*86400, float64(ask(t, s, answer.Cluster{AnswerOnly: true}).Fullest.Peak), 0.01)
}

func TestASeriesForSeveralPartitionsNamesItsScope(t *testing.T) {
	t.Parallel()
	files := []inventory.Source{{Name: "in.csv", Data: []byte("hours,bytes/s\n0,1000\n12,2000\n")}}
	says := func(partitions, scope string) bool {
		s := answer.Load(answer.Input{Files: files, SeriesScope: scope, Settings: pairs("retention=1d partitions=" + partitions)})
		return strings.Contains(allText(ask(t, s, answer.Size{AnswerOnly: true}).Brief()), "--series-scope topic")
	}
	assert.True(t, says("12", ""))
	assert.False(t, says("1", ""))
	assert.False(t, says("12", "partition"))
	assert.False(t, says("12", "topic"))
}

func TestGuardsAMetricOfATopicIsNeverReadPerPartition(t *testing.T) {
	t.Parallel()
	for _, column := range []string{"BytesInPerSec", "MessagesInPerSec", "rate(kafka_server_brokertopicmetrics_bytesin_total[5m])"} {
		file := inventory.Source{Name: "in.csv", Data: []byte("hours," + column + "\n0,1000\n12,2000\n")}
		problem := func(settings, scope string) error {
			s := answer.Load(answer.Input{Files: []inventory.Source{file}, SeriesScope: scope, Settings: pairs("retention=1d " + settings)})
			_, err := answer.Ask(t.Context(), s, answer.Size{AnswerOnly: true})
			return err
		}
		for _, settings := range []string{"partitions=12", "brokers=6"} { // an assumed count follows the brokers
			assert.ErrorContains(t, problem(settings, ""), "--series-scope topic, or --series-scope partition", column)
		}
		assert.NoError(t, problem("partitions=12", "topic"), column)
		assert.NoError(t, problem("partitions=12", "partition"), column)
		assert.NoError(t, problem("partitions=1", ""), column)
	}
}

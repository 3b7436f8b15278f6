package notation_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// spelled is a unit and its spellings, separated by bars.
type spelled struct {
	size      int64
	spellings string
}

var (
	sizes      = []spelled{{1e3, "kB|KB| kilobytes| KBytes"}, {1e6, "MB| MB| megabytes"}, {1 << 20, "MiB|Mi| mebibytes"}}
	times      = []spelled{{3600e3, "h| hrs|-hour"}, {86400e3, "d| Days"}, {604800e3, "wk| weeks"}, {2592e6, "mo| months"}}
	magnitudes = []spelled{{1e3, "k|K| thousand"}, {1e6, "M| million"}}
	periods    = []spelled{{1e3, "/s|/sec| per second"}, {60e3, "/min| a minute"}, {3600e3, " hourly| / hour"}, {86400e3, "/d| daily| each day"}}
)

func pick(t *rapid.T, list string) string {
	return rapid.SampledFrom(strings.Split(list, "|")).Draw(t, "spelling")
}

func pickUnit(t *rapid.T, all []spelled) (int64, string) {
	u := rapid.SampledFrom(all).Draw(t, "unit")
	return u.size, pick(t, u.spellings)
}

// written is a value in some notation.
type written struct {
	key, name, text string
	value           any
}

// write draws a setting whose number is some hundredths, and is written as the given text.
func write(t *rapid.T, hundredths int64, number string) written {
	size, sizeText := pickUnit(t, sizes)
	magnitude, magnitudeText := pickUnit(t, magnitudes)
	period, periodText := pickUnit(t, periods)
	time, timeText := pickUnit(t, times)
	return rapid.SampledFrom([]written{
		{"topic.produce", pick(t, "topic.produce|throughput|Write rate"), number + sizeText + periodText, units.RateOf(units.Bytes(hundredths*size), units.Millis(100*period))},
		{"topic.produce", pick(t, "topic.produce|messageRate"), number + magnitudeText + pick(t, " msg| events| spans") + periodText, units.RecordRateOf(hundredths*magnitude, units.Millis(100*period))},
		{"retention.ms", pick(t, "retention.ms|retention|TTL"), number + timeText, hundredths * time / 100},
		{"retention.bytes", pick(t, "retention.bytes|retention_size"), number + sizeText, hundredths * size / 100},
		{"topic.keys", pick(t, "topic.keys|Unique keys"), number + magnitudeText, hundredths * magnitude / 100},
	}).Draw(t, "setting")
}

func valueOf(t *rapid.T, p core.Pair) any {
	in := link.Input(link.Pairs{p})
	if p.Key == "topic.produce" {
		rate, err := units.ParseRate(p.Value)
		require.NoError(t, err)
		return rate
	}
	text, ok := in.KafkaValue(p.Key)
	require.True(t, ok, p)
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}

// entrances returns the setting as each way into Partsize reads it.
func entrances(t *rapid.T, w written) map[string]core.Pair {
	typed := link.Pairs{{Key: w.name, Value: w.text}}
	var in scenario.Request
	in.Settings = typed.Edits()
	arguments := scenario.Load(in)
	require.Len(t, arguments.Input.Settings, 1)
	require.Empty(t, arguments.Input.Warnings)

	field, err := link.ReadSetting(w.name, w.text)
	require.NoError(t, err)
	state, problems := link.Parse(link.Encode(typed))
	require.Empty(t, problems)
	linked, _ := state.Settings.Given(w.key)

	table := []byte("Topic\t" + w.name + "\na\t" + w.text)
	file, err := sheet.Read(table)
	require.NoError(t, err)
	cell := core.Pair{Key: w.key, Value: file.Topics[0].Workload[w.key]}
	for _, s := range file.Topics[0].Settings {
		cell = core.Pair{Key: s.Key, Value: s.Value}
	}
	pasted, err := sheet.Report(table, sheet.Corrections{})
	require.NoError(t, err)
	return map[string]core.Pair{
		"argument": core.Pair{Key: arguments.Input.Settings[0].Target(), Value: arguments.Input.Settings[0].Value}, "field": {Key: field.Key, Value: field.Value}, "link": {Key: w.key, Value: linked},
		"Markdown block": link.WithKeys(typed)[0], "cell": cell, "pasted cell": pasted.Rows[0].Settings[0], "Go API": {Key: w.key, Value: w.text},
	}
}

func TestEntrancesAgree(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		hundredths := rapid.Int64Range(100, 999_999).Draw(t, "hundredths")
		marks := strings.Split(pick(t, ":.|:,|,:.|.:,| :,|':.|_:."), ":")
		number := fmt.Sprintf("%s%s%02d", textfmt.Digits(hundredths/100, marks[0]), marks[1], hundredths%100)
		number = pick(t, "|~|≈ ") + pick(t, fmt.Sprintf("%s|%de-2|%[2]d × 0.01", number, hundredths))
		w := write(t, hundredths, number)
		w.text += pick(t, "| (estimate)| avg")
		for entrance, p := range entrances(t, w) {
			require.Equal(t, w.key, p.Key, entrance)
			require.Equal(t, w.value, valueOf(t, p), "%s: %s", entrance, w.text)
		}
		if rate, ok := w.value.(units.Rate); ok {
			series, err := kafkaconf.ReadSeries(strings.NewReader(fmt.Sprintf("time\tthroughput\n0d\t%s\n1d\t%[1]s\n", w.text)), kafkaconf.SeriesOptions{})
			require.NoError(t, err, w.text)
			first := series.Pieces[0]
			require.Equal(t, rate.Records(), series.Unit == kafkaconf.RecordsPerSecond)
			require.InEpsilon(t, float64(rate.Amount())/float64(rate.Per()), float64(first.Amount)/float64(first.Length), 0.001, w.text)
		}
	})
}

var hint = regexp.MustCompile(`([a-z.]+)=([^\s;]+)`)

// Whichever reading of an ambiguous number was meant, it is used, or a hint leads to it.
func TestHintsGiveWhatWasMeant(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole, tens := rapid.Int64Range(1, 99).Draw(t, "whole"), rapid.Int64Range(0, 99).Draw(t, "tens")
		number := fmt.Sprintf("%d%s%02d0", whole, pick(t, ",|."), tens)
		meanings := []int64{100*whole + tens, 1000 * (100*whole + tens)}
		if rapid.Bool().Draw(t, "range") {
			number, meanings = fmt.Sprintf("%d%s%d", whole, pick(t, "-|–| to "), whole+tens+1), []int64{100 * whole, 100 * (whole + tens + 1)}
		}
		w := write(t, rapid.SampledFrom(meanings).Draw(t, "meant"), number)
		r, err := link.ReadSetting(w.name, w.text)
		message := r.Doubt
		if err != nil {
			message = core.Problems(err)[0].Hint
		}
		if message == "" { // only 8,760 hours has one reading: nobody writes hours with three decimals
			require.Regexp(t, `,\d+[ -]?h`, w.text)
			require.Equal(t, meanings[1]*36_000, valueOf(t, core.Pair{Key: r.Key, Value: r.Value}))
			return
		}
		var offered []any
		for _, m := range hint.FindAllStringSubmatch(message, -1) {
			followed, err := link.ReadSetting(m[1], m[2])
			require.NoError(t, err)
			require.Empty(t, followed.Doubt)
			offered = append(offered, valueOf(t, core.Pair{Key: followed.Key, Value: followed.Value}))
		}
		require.Len(t, offered, 2, message)
		require.Contains(t, offered, w.value, "%s: %s", w.text, message)
	})
}

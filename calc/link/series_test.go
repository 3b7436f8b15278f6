package link

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestALongSeriesSurvivesALink(t *testing.T) {
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 5))
		var entries []string
		if random.IntN(2) == 0 {
			entries = append(entries, "topic")
		}
		at := units.Millis(random.IntN(2)) * units.Hour
		for range 300 {
			unit := []string{"kB/s", "kB/s", "B/s", ".5MiB/h", "records/s"}[random.IntN(5)]
			entries = append(entries, fmt.Sprintf("%s:%d%s", at.Text(), random.IntN(99999), unit))
			at += []units.Millis{5 * units.Minute, 5 * units.Minute, units.Hour, 1501}[random.IntN(4)]
		}
		isTyped := seed%4 == 0
		if isTyped {
			entries[9] = []string{"x", "1h:-3", "60min:1MB/s", "1h:0", "1h:a:b"}[seed/4%5]
		}
		series := strings.Join(append(entries, at.Text()+":repeat7d"), ",")

		topics := MoreList.Format([]Topic{MoreList.NewTopic("a", Pairs{{Key: "retention.ms", Value: "1d"}, {Key: seriesKey, Value: series}})})
		fragment := Encode(Pairs{{Key: seriesKey, Value: series}, {Key: MoreTopics, Value: topics}})
		state, problems := Parse(fragment)
		assert.Empty(t, problems)
		assert.Equal(t, series, state.Entered().Get(seriesKey), "seed %d", seed)
		assert.Equal(t, series, FurtherTopics(state.Options)[0].Settings.Get(seriesKey), "seed %d", seed)
		if !isTyped {
			assert.Less(t, len(fragment), 2*len(series), "seed %d", seed)
		}
	}
}

func TestADamagedSeriesStaysAsItIs(t *testing.T) {
	for _, value := range []string{"packed-1MB/s-x:2", "packed-1" + strings.Repeat("B", 99) + "-1h:2-3", "packed-9000000000000000000:1B/s-2"} {
		assert.Equal(t, value, Unpack(seriesKey, value))
	}
}

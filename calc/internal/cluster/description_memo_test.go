package cluster

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestRememberedInputsAreThoseOfTheTopic(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pairs := conf.Edits{
		{Key: "retention.ms", Value: "1d"}, {Key: "retention.ms", Value: "2d"}, {Key: "segment.ms", Value: "1d"},
		{Key: "retention.ms", Value: "1d\nsegment.ms=1d"},
	}
	some := func() (settings conf.Edits) {
		for range random.IntN(2) {
			settings = append(settings, pairs[random.IntN(len(pairs))])
		}
		return settings
	}
	hidden := []inventory.Unknown{{Key: "retention.ms", Why: "Not shown."}, {Key: "retention.ms", Why: "Not listed."}}
	version, err := units.ParseVersion("3.6")
	require.NoError(t, err)
	rate, err := units.ParseRate("1MB/s")
	require.NoError(t, err)
	for i := range 1000 {
		d := &Description{Settings: some(), Version: []units.Version{0, version}[random.IntN(2)], unknown: hidden[:random.IntN(2)]}
		topic := &Topic{Settings: some(), Partitions: 1 + random.IntN(2), Replication: 1 + random.IntN(2), unknown: hidden[1 : 1+random.IntN(2)]}
		topic.unset.partitions, topic.unset.replication = random.IntN(2) == 0, random.IntN(2) == 0
		want := d.newTopicInput(topic)
		require.Equal(t, want, d.TopicInput(topic))
		if i%10 == 0 {
			require.Equal(t, new(infer.Cache).Log(want), LogOf(d, topic))
		}
		for range 8 {
			d.Horizon, topic.unset.produce = units.Millis(random.IntN(2))*units.Day, random.IntN(2) == 0
			topic.Produce = []units.Rate{{}, rate}[random.IntN(2)]
			topic.observed = []*estimate.Topic{nil, {}}[random.IntN(2)]
			bytes := units.Bytes(random.IntN(3)) << 30
			topic.Present = slices.Repeat([]units.Bytes{bytes}, topic.Partitions)
			topic.size = &measured.Size{Bytes: bytes * units.Bytes(topic.Partitions), Sizes: topic.Present, Age: units.Millis(random.IntN(2)) * units.Day}
			require.Equal(t, d.newLoadedInput(topic), InputOf(d, topic))
		}
		changed := d.TopicInput(topic) // a caller's changes stay in its copy
		require.NoError(t, changed.Set("retention.ms", "9d"))
		changed.MarkUnknown("retention.ms", "Changed.")
	}
}

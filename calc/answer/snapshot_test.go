package answer_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

const steadySnapshot = "../internal/model/snapshot/testdata/steady.json"

func sourcesOf(t testing.TB, patterns ...string) (all []inventory.Source) {
	for _, pattern := range patterns {
		names, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, names, pattern)
		for _, name := range names {
			data, err := os.ReadFile(name)
			require.NoError(t, err)
			all = append(all, inventory.Source{Name: filepath.Base(name), Data: data})
		}
	}
	return all
}

func TestEveryQuestionReadsASnapshot(t *testing.T) {
	in := answer.Input{Files: sourcesOf(t, steadySnapshot), Settings: []core.Pair{{Key: "horizon", Value: "1h"}}}
	for _, q := range []answer.Question{answer.Size{}, answer.Cluster{}, answer.Metadata{}, answer.Service{ID: "amazon-msk"}} {
		_, err := answer.Ask(t.Context(), answer.Load(in), q)
		assert.NoError(t, err, "%T", q)
	}
	a, err := answer.Ask(t.Context(), answer.Load(in), answer.Cluster{})
	require.NoError(t, err)
	assert.Len(t, a.Detail.(*fleet.Result).Dirs, 8)
}

func TestSizeOfAGrowingSnapshotNeedsAHorizon(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	files := sourcesOf(t, steadySnapshot) // its topic "unlimited" has retention.ms=-1
	// Two other gaps: "idle" may only be pausing, and the short log of "unlimited" is from a Saturday.
	const idle = "idle:topic.produce=0 unlimited:topic.produce=22kB/s "
	open := ask(t, scenarioOf(idle, files...), answer.Size{FirstScreen: true}).Brief()
	assert.Equal(t, "unknown", open.Status, open.Headline)
	assert.Contains(t, open.Headline, "for 1 year only")
	require.Len(t, open.Gaps, 1)
	assert.Equal(t, "horizon=TIME", open.Gaps[0].Next)
	assert.True(t, open.Gaps[0].Decides)

	planned := ask(t, scenarioOf(idle+"horizon=7d", files...), answer.Size{FirstScreen: true}).Brief()
	assert.Equal(t, "ok", planned.Status, planned.Headline)
	assert.Contains(t, planned.Headline, "for the next 7 days only")
	assert.Empty(t, planned.Gaps)
}

func TestTopicOfASnapshot(t *testing.T) {
	// The page passes an inventory between two programs as JSON.
	throughJSON := func(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
		data, err := json.Marshal(inventory.Read(sources, options))
		require.NoError(t, err)
		inv := new(inventory.Inventory)
		require.NoError(t, json.Unmarshal(data, inv))
		return inv
	}
	topicOf := func(name string, settings ...core.Pair) core.Input {
		in := answer.Input{Files: sourcesOf(t, steadySnapshot), Read: throughJSON, Topic: name, Settings: settings}
		in.Settings = append(in.Settings, core.Pair{Key: "horizon", Value: "10min"})
		topic, err := answer.Load(in).Topic(t.Context())
		require.NoError(t, err)
		return topic.Input
	}
	skewed := topicOf("skewed")
	for key, want := range map[string]string{
		"retention.ms": "180000", "partitions": "6", "replication.factor": "2", "brokers": "4",
		"file.delete.delay.ms": "10s", "log.retention.check.interval.ms": "10000", "topic.produce": "149965B/s",
	} {
		assert.Equal(t, want, skewed.Get(key), key)
	}
	assert.Contains(t, skewed.Get("skew"), "weights 54 10 268")
	assert.Equal(t, "even", topicOf("skewed", core.Pair{Key: "partitions", Value: "12"}).Get("skew"))
	assert.Equal(t, "even", topicOf("steady-keyed").Get("skew"))
	assert.True(t, topicOf("future-clock").IsSet(conf.TimestampShift))

	keys, err := units.ParseBytes(topicOf("compacted").Get("record.keys"))
	require.NoError(t, err)
	assert.InDelta(t, 3700, int64(keys), 700, "the producer has 3000 keys per partition")
}

func TestListingsGiveRatesAndCapacity(t *testing.T) {
	const dir = "../internal/load/observe/testdata/cluster/"
	files := sourcesOf(t, dir+"topics.txt", dir+"ls-*.txt")
	last := &files[len(files)-1]
	last.Data = append(last.Data, "Filesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 2000000000 90000000 1910000000 5% /\n"...)
	inv := answer.Load(answer.Input{Files: files}).Inventory()
	require.NoError(t, inv.Err())
	i := slices.IndexFunc(inv.Rates, func(r inventory.Rate) bool { return r.Topic == "steady-keyed" })
	require.GreaterOrEqual(t, i, 0)
	assert.InEpsilon(t, 155_000, inv.Rates[i].BytesPerSecond, 0.05)
	require.Len(t, inv.LogDirs, 8)
	for _, d := range inv.LogDirs {
		assert.Equal(t, map[bool]units.Bytes{true: 1e9}[d.Broker == 4], d.Total, "two directories share the volume of broker 4")
	}
}

func TestDamagedSnapshotIsInvalid(t *testing.T) {
	files := sourcesOf(t, steadySnapshot)
	files[0].Data = files[0].Data[:5000]
	_, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: files}), answer.Cluster{})
	assert.ErrorContains(t, err, "steady.json: the snapshot is damaged")
}

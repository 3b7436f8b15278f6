package answer_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func scanExample(t *testing.T, q answer.Scan, settings ...core.Pair) (*answer.ScanResult, error) {
	t.Helper()
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{{Name: "snapshot.json", Data: data}}, Settings: settings}), q)
	if err != nil {
		return nil, err
	}
	return a.Detail.(*answer.ScanResult), nil
}

func logDir(t *testing.T, r *answer.ScanResult, name string) answer.ScanLogDir {
	t.Helper()
	for _, d := range r.LogDirs {
		if d.Name == name {
			return d
		}
	}
	require.FailNow(t, "no such log directory", name)
	return answer.ScanLogDir{}
}

func TestOptionAsAWhatIfHasTheSameForecastAndCommands(t *testing.T) {
	t.Parallel()
	free, err := scanExample(t, answer.Scan{Free: 200 * units.GiB})
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(free.Free), 3)
	for _, o := range free.Free {
		tried, err := scanExample(t, answer.Scan{}, link.PairsOf(o.Settings)...)
		require.NoError(t, err, o.Title)
		d := logDir(t, tried, free.Target.Name)
		assert.Equal(t, free.FullInText(o.Verdict, o.FullIn), free.FullInText(d.Verdict, d.FullIn), o.Title)

		changes := answer.ScanChanges(tried, true)
		require.Len(t, changes, 1, o.Title)
		assert.Equal(t, o.Commands, changes[0].Commands)
		assert.ElementsMatch(t, o.Undo, changes[0].Undo)
		assert.Equal(t, o.Kind == "move", answer.ScanChanges(tried, false)[0].Commands != nil, "only a move deletes nothing")
	}
}

func TestWhatIfNamesItsLossAndTheGroupsBehind(t *testing.T) {
	t.Parallel()
	for setting, loss := range map[core.Pair]string{
		{Key: "orders:retention.ms", Value: "86400000"}:       "older than 1 d (at most 90 % of its records). Not yet read by group warehouse",
		{Key: "orders:retention.bytes", Value: "10737418240"}: "the newest 10 GiB of each partition of orders (at most 96 % of it, and nothing from the last 6 h). Not yet read by group warehouse",
	} {
		tried, err := scanExample(t, answer.Scan{}, setting)
		require.NoError(t, err)
		assert.Contains(t, answer.ScanChanges(tried, true)[0].Loss, loss)
	}
}

func TestMemoDoesNotChangeAnAnswer(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	memo := &answer.ScanMemo{}
	for _, p := range []core.Pair{
		{Key: "disk", Value: "5TiB"}, {Key: "orders:retention.ms", Value: "3d"}, {Key: "orders:topic.produce", Value: "9MB/s"}, {Key: "customers:record.keys", Value: "1000"},
		{Key: "horizon", Value: "9d"}, {Key: "segment.bytes", Value: "100MiB"}, {Key: "orders-3@2:move", Value: "2:/data/b"},
	} {
		fresh, err := scanExample(t, answer.Scan{}, p)
		require.NoError(t, err)
		remembered, err := scanExample(t, answer.Scan{Memo: memo}, p)
		require.NoError(t, err)
		want, _ := fresh.JSON()
		got, _ := remembered.JSON()
		assert.JSONEq(t, string(want), string(got), p)
	}
}

func TestWhatIfForOneLogDirectory(t *testing.T) {
	t.Parallel()
	before, err := scanExample(t, answer.Scan{})
	require.NoError(t, err)
	after, err := scanExample(t, answer.Scan{}, core.Pair{Key: "1:/data/a:disk", Value: "8TiB"})
	require.NoError(t, err)
	assert.Equal(t, []string{"1:/data/a:disk=8TiB"}, after.WhatIf)
	grown := logDir(t, after, "/data/a on broker 1")
	assert.Equal(t, 8*units.TiB, *grown.Capacity)
	assert.Equal(t, logDir(t, before, grown.Name).VolumeUsed, grown.VolumeUsed, "with its other data")
	assert.InEpsilon(t, int64(*before.LogDirs[0].FullIn.Earliest), int64(*after.LogDirs[0].FullIn.Earliest), 0.005)
	assert.InEpsilon(t, int64(*before.LogDirs[0].FullIn.Latest), int64(*after.LogDirs[0].FullIn.Latest), 0.005)

	for key, c := range map[string][2]string{
		"7:/data/a:disk": {"8TiB", "no such log directory"}, "1:/data/a:disk": {"8", "with a unit"},
		"orders-3@2:move": {"1:/data/b", "cannot move there"}, "orders-9@2:move": {"2:/data/b", "no such replica"},
	} {
		_, err := scanExample(t, answer.Scan{}, core.Pair{Key: key, Value: c[0]})
		assert.ErrorContains(t, err, c[1])
	}
}

func TestWhatIfHasNoCommandThatDeletesState(t *testing.T) {
	t.Parallel()
	r, err := scanExample(t, answer.Scan{}, core.Pair{Key: "customers:cleanup.policy", Value: "delete"}, core.Pair{Key: "orders:retention.ms", Value: "14d"})
	require.NoError(t, err)
	changes := answer.ScanChanges(r, true)
	require.Len(t, changes, 2)
	assert.Empty(t, changes[0].Commands)
	assert.Contains(t, changes[0].Note, "There is no command")
	assert.Contains(t, changes[1].Commands[0], "--add-config retention.ms=1209600000")
	assert.Empty(t, changes[1].Loss)
	assert.NotEmpty(t, changes[1].Undo)
}

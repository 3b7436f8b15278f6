package inventory_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
)

func TestLogDirsBesideTopicsInOneFile(t *testing.T) {
	t.Parallel()
	const sizes = "Querying brokers for log directories information\nReceived log directory information from brokers 1\n" + logDirs + "\n"
	for _, c := range []struct {
		text      string
		topicLine int64
	}{
		{listing + sizes, 1}, {sizes + listing, 4}, {logDirs + "\n" + listing, 2},
		{"\ufeff" + strings.ReplaceAll(sizes+listing, "\n", "\r\n"), 4}, {strings.ReplaceAll(listing+sizes, "\n", "\r"), 1},
	} {
		inv := read(t, c.text, series)
		require.NoError(t, inv.Err(), c.text)
		assert.Empty(t, inv.Warnings, c.text)
		assert.Len(t, inv.Files, 2)
		require.Len(t, inv.Topics, 2, c.text)
		assert.Equal(t, "orders", inv.Topics[0].Name)
		assert.EqualValues(t, c.topicLine, inv.Topics[0].Place.Line)
		require.Len(t, inv.Sizes, 1, c.text)
		assert.EqualValues(t, 5, inv.Sizes[0].Bytes)
	}
}

func TestAnAnswerIsNoInput(t *testing.T) {
	t.Parallel()
	const report = `{"format": "partsize-scan/1", "topics": [{"name": "orders", "partitions": 3}]}`
	inv := inventory.Read([]inventory.Source{{Name: "scan.json", Data: []byte(report)}}, inventory.Options{})
	assert.ErrorContains(t, inv.Err(), "an answer of Partsize, not an input")
}

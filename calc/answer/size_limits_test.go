package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestSizeLimitsAreJudgedBeforeAThroughputIsSolved(t *testing.T) {
	t.Parallel()
	const limits = "retention.bytes=50GiB partitions=12 replicas=3 brokers=3 "
	for settings, status := range map[string]string{
		"disk=100GiB": "fails", "disk=700GiB": "tight", "disk=800GiB": "ok",
		"disk=100GiB retention=forever": "fails", "disk=700GiB retention=forever": "tight",
	} {
		a := ask(t, load(limits+settings), answer.Size{})
		b := a.Brief()
		assert.Equal(t, status, b.Status, settings)
		assert.Equal(t, status == "fails", a.Status == answer.Fails, settings)
		assert.Regexp(t, "^The size limits .*612.GiB", b.Headline)
		assert.NotContains(t, strings.Join(b.Findings, " "), "keeps only")
		assert.Equal(t, status == "ok", len(b.Fixes) == 0, settings)
		for _, fix := range b.Fixes {
			fixed := load(limits+settings).With(nil, pairs(fix.Settings[0])...)
			assert.Equal(t, "ok", ask(t, fixed, answer.Size{}).Brief().Status, "%s %s", settings, fix.Settings)
		}
	}
	asked := ask(t, load(limits+"disk=100GiB"), answer.Size{For: "throughput"}).Brief()
	assert.Equal(t, "ok", asked.Status)
	assert.Contains(t, ask(t, load(limits+"disk=100GiB"), answer.Size{}).Brief().Findings, asked.Headline+".")
}

func TestALimitBelowASegmentComesWithASegmentSize(t *testing.T) {
	t.Parallel()
	const topic = "throughput=900MB/day retention=4d partitions=6 "
	q := answer.Size{For: "retention.bytes"}
	b := ask(t, load(topic), q).Brief()
	assert.Equal(t, "retention.bytes=601MB per partition keeps 4 days of data, if the writes are even", b.Headline)
	require.Len(t, b.Fixes, 1)
	assert.Equal(t, []string{"segment.bytes=128MiB"}, b.Fixes[0].Settings)
	assert.Empty(t, ask(t, load(topic+"segment.bytes=128MiB"), q).Brief().Fixes)
}

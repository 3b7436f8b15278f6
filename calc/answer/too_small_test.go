package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
)

func TestDisksTooSmallTodayHaveATimeAndAFix(t *testing.T) {
	t.Parallel()
	const growing = "topic.size=2.4TB partitions=10 replicas=3 brokers=4 oldest.record=3d retention=7d "
	a := ask(t, load(growing+"disk=1TB"), answer.Size{})
	assert.Equal(t, sizing.Target("throughput"), a.Detail.(*sizing.Result).SolvedFor)
	assert.Regexp(t, "full after 1.day 16.hours", a.Brief().Headline)
	require.Greater(t, len(a.Brief().Fixes), 1)
	assert.Equal(t, []string{"retention.ms=88h"}, a.Brief().Fixes[0].Settings, "no disk can be bought in that time")
	assert.Equal(t, []string{"disk=1.89TB"}, a.Brief().Fixes[1].Settings)
	assert.Equal(t, "ok", ask(t, load(growing+"disk=1.89TB"), answer.Cluster{}).Brief().Status)
	assert.Empty(t, ask(t, load(growing+"disk=2TB"), answer.Size{}).Brief().Fixes)
}

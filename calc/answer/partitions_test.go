package answer_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func TestOmittedPartitionCount(t *testing.T) {
	t.Parallel()
	const tiered = " remote.storage.enable=true local.retention.ms=1h"
	for settings, want := range map[string]int{
		"topic.produce=5MB/s num.partitions=4":                   4,
		"produce=5MB/s":                                          1,
		"topic.produce=5MB/s brokers=3":                          1,
		"topic.produce=5kB/s retention.bytes=1GB survive=broker": 6,
		"topic.produce=5kB/s":                                    3,
		"topic.produce=5MB/s survive=broker":                     42,
		"topic.produce=500kB/s survive=broker":                   12,
		"topic.produce=5MB/s log.dirs=2":                         12,
		"topic.produce=200MB/s brokers=3" + tiered:               6,
	} {
		a := ask(t, load("brokers=6 replication.factor=3 retention.ms=7d "+settings), answer.Size{AnswerOnly: true})
		assert.Equal(t, want, a.Detail.(*sizing.Result).Topics[0].Partitions, settings)
	}
}

func TestASavedPlanKeepsItsDefaults(t *testing.T) {
	t.Parallel()
	size := func(horizon, partitions string) *sizing.Result {
		file := `{"format": "partsize-cluster/1", "question": "disk", "survive": "broker", ` + horizon + `"brokers": [{"count": 6}],
			"topics": [{"name": "a", "produce": "100kB/s", "partitions": "` + partitions + `", "replication.factor": 3,
			"settings": {"retention.ms": "500d", "produce.growth": "1%"}}]}`
		return ask(t, load("", file), answer.Size{For: "disk", AnswerOnly: true}).Detail.(*sizing.Result)
	}
	stored, current := size("", "even"), size(`"horizon": null, `, "auto")
	assert.Equal(t, 6, stored.Topics[0].Partitions)
	assert.Equal(t, 365*units.Day, stored.Horizon)
	assert.Equal(t, 42, current.Topics[0].Partitions)
	assert.Greater(t, current.Horizon, 500*units.Day)
}

func TestASolvedValueFitsWithItsOwnPartitionCount(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=100kB/s brokers=4 replication.factor=3 disk=1TB survive=broker"
	solved := ask(t, load(plan), answer.Size{For: "retention", AnswerOnly: true}).Detail.(*sizing.Result)
	entered := ask(t, load(fmt.Sprintf("%s retention.ms=%d", plan, *solved.RetentionMs)), answer.Cluster{AnswerOnly: true})
	assert.Equal(t, "ok", entered.Brief().Status)
}

package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestSettingsReachAGroupOfNumberedTopics(t *testing.T) {
	group := described(threeBrokers + `"topics":[{"name":"a","count":2,"produce":"1kB/s"}]`)
	m := mergeTexts("", group, "retention.ms=2592000000\ncleanup.policy=delete\n")
	require.Len(t, m.Description.Topics, 1)
	assert.Equal(t, 30*units.Day, LogOf(m.Description, &m.Description.Topics[0]).RetentionMs)

	m = Merge(Input{Files: []File{{"file", []byte(group)}}, Settings: pairs("a:partitions=6")}, Options{Edits: Edits{AddDir: "/c"}})
	require.Len(t, m.Description.Topics, 1)
	assert.Equal(t, 6, m.Description.Topics[0].Partitions)
}

func TestDescriptionWinsOverASynonymInAFile(t *testing.T) {
	plan := described(threeBrokers + `"settings":{"log.retention.hours":"720"},"topics":[{"name":"a","produce":"1kB/s"}]`)
	for filed, gaps := range map[string]int{"log.retention.ms=3600000": 1, "log.retention.minutes=43200": 0} {
		m := mergeTexts("", plan, filed+"\nlog.dirs=/d\n")
		assert.Equal(t, 30*units.Day, LogOf(m.Description, &m.Description.Topics[0]).RetentionMs, filed)
		assert.Len(t, m.Gaps, gaps, filed)
	}
}

func TestMeasuredThroughputIsComparedInBytes(t *testing.T) {
	plan := described(threeBrokers + `"topics":[{"name":"a","produce":"1000 msg/s","settings":{"record.value":"1kB"}}]`)
	for measured, gaps := range map[int64]int{500_000: 0, 2_000_000: 1} {
		metrics := &inventory.Inventory{Rates: []inventory.Rate{{Topic: "a", BytesPerSecond: measured}}}
		m := Merge(Input{Files: []File{{"file", []byte(plan)}}, Inventory: metrics}, Options{})
		assert.Len(t, m.Gaps, gaps, measured)
	}
}

func TestPartitionCountOfAFileReplacesAnAssignment(t *testing.T) {
	r, _ := load(t, "", described(threeBrokers+`"topics":[{"name":"a","produce":"1kB/s","assignment":[[1],[2],[3]]}]`),
		"Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=1000000\n", logDirs("/d", []string{`{"partition":"a-0","size":5}`}))
	assert.Equal(t, 1, r.Replicas)
}

func TestTrafficBeforeTheCreationOfItsTopicLeavesAGap(t *testing.T) {
	for settings, gaps := range map[string]int{
		`"backlog":"3TB"`: 1, `"produce.series":"0:3MB/s,5d:10kB/s"`: 1, `"produce.series":"0:0/s,100d:3MB/s"`: 0, `"retention.ms":"1d"`: 0,
	} {
		m := mergeTexts("", described(threeBrokers+`"steps":[{"at":"100d","create":{"name":"b","settings":{`+settings+`}}}]`))
		assert.Len(t, m.Gaps, gaps, settings)
	}
}

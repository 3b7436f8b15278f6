package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

func TestASolvedRetentionKeepsTheOtherEffectsOfAStep(t *testing.T) {
	t.Parallel()
	retention := func(step string) int64 {
		req := Request{For: Retention,
			Files: []cluster.File{{Name: "cluster.json", Data: []byte(`{"format": "partsize-cluster/1",
			"brokers": [{"count": 3, "log.dirs": "/d", "size": "2TB"}],
			"topics": [{"name": "a", "partitions": 3, "replication.factor": 3, "produce": "2MB/s"},
				{"name": "b", "partitions": 3, "replication.factor": 3, "produce": "2MB/s", "settings": {"retention.ms": "1d"}}],
			"steps": [{"at": "2d", ` + step + `}]}`)}}}
		return int64(*solve(t, req).RetentionMs)
	}
	// 1.6 TB hold 9.26 days of one topic, and the other takes 5 of them.
	for _, step := range []string{
		`"topic": "b", "settings": {"retention.ms": "5d"}`,
		`"settings": {"retention.ms": "5d"}`,
		`"topic": "a", "settings": {"retention.ms": "1h", "file.delete.delay.ms": "4d"}`,
	} {
		assert.InEpsilon(t, 4.26*float64(units.Day), retention(step), 0.03, step)
	}
}

func TestTheSettingStepsDoesNotReplaceASolvedRetention(t *testing.T) {
	t.Parallel()
	req := ask(Retention, "topic.produce=2MB/s partitions=3 replication.factor=3 brokers=3 disk=2TB")
	req.Settings = append(req.Settings, conf.Edit{Key: "steps", Value: "2d retention.ms=1d"})
	r := solve(t, req)
	require.True(t, r.Fits)
	assert.InEpsilon(t, 9.26*float64(units.Day), int64(*r.RetentionMs), 0.02)
}

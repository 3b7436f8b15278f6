package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

const weekOfOrders = "orders topic.produce=10MB/s&retention.ms=7d&partitions=12&replication.factor=3"

func TestAQuestionAsksForWhatItLacks(t *testing.T) {
	t.Parallel()
	for _, question := range []string{"brokers", "retention", "throughput", view.Fit} {
		asking := panelOf(t, view.PlanPanel, documentOf(question, "brokers=6", weekOfOrders))
		require.NotNil(t, asking.Missing, question)
		assert.Empty(t, asking.Solved, question)
		answered := panelOf(t, view.PlanPanel, documentOf(question, "brokers=6&"+asking.Missing.Key+"=8TB", weekOfOrders))
		assert.Nil(t, answered.Missing, question)
		assert.Equal(t, "ok", answered.Status, question)
	}
	assert.Contains(t, plain(panelOf(t, view.PlanPanel, documentOf("brokers", "", weekOfOrders)).Question), "18.14 TB")
}

func TestOnlyCasesThatApplyArePictured(t *testing.T) {
	t.Parallel()
	for cluster, want := range map[string][]view.Level{
		"brokers=3":                      {view.OK},
		"brokers=6":                      {view.OK, ""},
		"brokers=6&survive=broker":       {view.OK, view.OK},
		"brokers=6&racks=3&survive=rack": {view.OK, view.OK, view.OK},
	} {
		var levels []view.Level
		for _, c := range panelOf(t, view.PlanPanel, documentOf("disk", cluster, weekOfOrders)).Cases {
			levels = append(levels, c.Level)
		}
		assert.Equal(t, want, levels, cluster)
	}
	load := panelOf(t, view.PlanDetailPanel, documentOf("disk", "brokers=3", weekOfOrders)).Load
	require.Len(t, load, 1)
	assert.Contains(t, plain(load[0]), "10 MB/s")
}

func TestEachRowHasItsOwnAssumedCount(t *testing.T) {
	t.Parallel()
	want := view.Pairs{{Key: view.RowField(0, "partitions"), Value: "6"}, {Key: view.RowField(1, "partitions"), Value: "2"}}
	for _, question := range []string{"disk", view.Fit} {
		d := documentOf(question, "brokers=6&disk=8TB&replication.factor=3&retention.ms=1d", "a topic.produce=5MB/s", "b topic.produce=2GB/d")
		assert.Equal(t, want, panelOf(t, view.PlanPanel, d).Counts, question)
	}
}

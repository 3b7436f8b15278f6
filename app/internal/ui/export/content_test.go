package export

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestACaptionHasTheUsageBesideTodaysDisks(t *testing.T) {
	today := view.Document{Cluster: link.Decode("v=1&disk=2TB&disk.used=93%25&retention.ms=7d")}
	changed := view.Document{Cluster: today.Cluster.With("disk", "3TB"), Baseline: &today}

	inputs, tried := sidesInCaption(&changed, nil)
	assert.ElementsMatch(t, today.Cluster, inputs)
	assert.Equal(t, view.Pairs{{Key: "disk", Value: "3TB"}}, tried)

	inputs, tried = sidesInCaption(&today, nil)
	assert.ElementsMatch(t, today.Cluster, inputs)
	assert.Empty(t, tried)
}

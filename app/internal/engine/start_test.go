package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func TestStartPageHasTheAnswersOfItsExamples(t *testing.T) {
	t.Parallel()
	start := open(t, "").Use(view.StartPanel, view.Request{Options: view.Pairs{
		{Key: view.StartPlan, Value: view.Fragment(view.LinkOfDocument(store.NewPlan()))},
		{Key: view.StartGrowth, Value: store.GrowthExample.Link()},
		{Key: view.StartPartition, Value: store.StartOf(link.PartitionView)},
	}}).Data
	require.NotNil(t, start)

	// 10 KiB/s fill 1 GiB in 104,858 s. The segment is deleted at the first retention check 3 d later.
	assert.InEpsilon(t, 104_858_000, int64(start.Loop.Roll), 0.001)
	assert.InDelta(t, int64(3*units.Day+start.Loop.Roll), int64(start.Loop.Oldest), float64(5*units.Minute))

	assert.Regexp(t, `7\.61.TB`, plain(start.Plan.Text))
	assert.Regexp(t, `At 70.%, plus 12.GB/day: full after 75.days`, plain(start.Growth.Text), "900 GB are free")
	assert.Contains(t, open(t, store.GrowthExample.Link()).headline(), "full after "+plain(view.Plain(start.Growth.Curve.Full)))
	assert.InDelta(t, 70, start.Growth.Curve.Today, 0.5)
	assert.InDelta(t, 80, start.Growth.Curve.Limit, 0.01)
	assert.Regexp(t, `8.d, not 1.d`, plain(start.Partition.Text))
	assert.InDelta(t, 100*7.0/8, start.Partition.Bars[0][0].Percent, 0.1)
}

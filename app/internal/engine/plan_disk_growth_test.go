package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/units"
)

func TestAPlanOfFilesKeepsTheObservedGrowth(t *testing.T) {
	t.Parallel()
	p := openFiles(t, pastedTools("a-0 a-1", "a-2")) // 200 GB on the fuller disk
	p.whatIf(view.EachDisk, "1TB")
	p.whatIf(view.DiskGrowth, "10 GB a day")
	p.planRunning()
	for _, p := range []*page{p, p.savedAndOpened()} {
		assert.Equal(t, view.Entry{Today: "10 GB a day"}, view.ChangeOf(p.Plan.Document).Entry(view.ClusterRow, view.DiskGrowth))
		assert.Contains(t, plain(p.plan().Headline), "80 days")
		assert.NotNil(t, p.plan().Course)
		assert.Contains(t, plain(p.plan().Cases[0].Sentence), "This is the peak within 1 year, with the observed growth.")
		p.Plan.SolveFor("disk")
		size, err := units.ParseBytes(p.plan().Solved.Get("disk"))
		require.NoError(t, err)
		assert.InEpsilon(t, (200e9+365*10e9)/0.8, float64(size), 0.02)
	}
}

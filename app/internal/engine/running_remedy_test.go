package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

func TestRemedyIsThatOfTheCLI(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	remedy := scanned(p, view.RemedyPanel)
	cli, _ := p.askCLI(answer.Scan{Remedy: true}, answer.JSON)
	assert.Equal(t, plain(view.Plain(cli.Brief().Remedy.Text)), plain(remedy.Text))
	assert.Contains(t, plain(remedy.Text), "timestamps of the producers of audit")
	assert.NotContains(t, allText(t, remedy), ".sh ", "commands are only under Free space")

	p.Running.Dir = remedy.FreeIn
	free := scanned(p, view.FreeSpacePanel)
	amount, err := units.ParseBytes(free.Amount)
	require.NoError(t, err)
	assert.Equal(t, cli.Brief().Remedy.Free, amount)
	assert.Contains(t, free.Options[0].Title, "orders-3")
}

func TestHealthyClusterHasNoRemedy(t *testing.T) {
	t.Parallel()
	p := openRunning(t, quietFiles+"spike-counts-as-new-rate-a.json")
	assert.Empty(t, scanned(p, view.RemedyPanel).Text)
	assert.False(t, scanned(p, view.RunningPanel).HasCause)
}

func TestGrowthIsEnteredPerDay(t *testing.T) {
	t.Parallel()
	p := openRunning(t, checkFiles+"df-and-du-a.txt") // 120 GB are free
	for _, growth := range []string{"25 GB", "25GB/day", "175GB/week"} {
		p.whatIf(view.DiskGrowth, store.Completed(view.DiskGrowth, growth, ""))
		v := scanned(p, view.RunningPanel)
		require.Empty(t, v.Problems, growth)
		assert.Equal(t, "Full in about 4 d", plain(view.Plain(v.Dirs[0].When.Text)), growth)
		assert.Contains(t, v.Dirs[0].Bar.Plot, "ahead fills")
		assert.Nil(t, v.Tried)
	}
	p.whatIf(view.DiskGrowth, "25")
	assert.Equal(t, view.DiskGrowth, scanned(p, view.RunningPanel).Problems[0].Field)
}

func TestGrowthBesideAForecast(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	p.whatIf(view.DiskGrowth, "300 GiB/day")
	v := scanned(p, view.RunningPanel)
	assert.Contains(t, allText(t, v.Chart.Legend), "At the growth that you entered")
	assert.Equal(t, "300 GiB/day", scanned(p, view.ScanPlanPanel).Document.Cluster.Get(view.DiskGrowth))
}

func TestBarsShowWhatAChangeFrees(t *testing.T) {
	t.Parallel()
	p := withSizes(t, [][]int64{{800e9}}, view.File{Name: "topics.txt", Data: []byte(dayOfOrders)})
	p.whatIf(view.EachDisk, "1 TB")
	p.whatIf("orders:retention.ms", "6h")
	v := scanned(p, view.RunningPanel)
	assert.True(t, v.Frees)
	assert.Regexp(t, `^2[01] % instead of 80 % · 20\d GB of$`, plain(v.Dirs[0].Used))
	assert.Regexp(t, `^orders 20\d GB, Freed (59\d|600) GB$`, plain(view.Plain(v.Dirs[0].Bar.Summary)))
	assert.Regexp(t, `^Frees about (59\d|600) GB, and deletes records$`, plain(v.Tried.Effect))
	assert.Contains(t, plain(v.Tried.Loss), "Permanently lost")
	assert.Equal(t, "1 TB", v.Inputs.Get(view.EachDisk), "Reset keeps it")
}

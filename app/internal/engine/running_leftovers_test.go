package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestLegendNamesFilesWithoutRecords(t *testing.T) {
	t.Parallel()
	assert.Contains(t, scanned(openRunning(t, "testdata/two-causes-backup.txt"), view.RunningPanel).Leftovers, "backup")
	assert.Empty(t, scanned(openRunning(t), view.RunningPanel).Leftovers)
}

func TestRefusedFileIsForgottenAtTheNextDrop(t *testing.T) {
	t.Parallel()
	archive := textFile("kafka.txt.gz", "\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\x03\xcb\x48")
	p := openFiles(t, archive)
	assert.NotEmpty(t, scanned(p, view.SizesPanel).Problems)
	p.Running.Add(textFile("kafka.txt", dfOf("", 50)))
	assert.Equal(t, []string{"kafka.txt"}, p.fileNames())

	p.Running.Add(archive)
	scanned(p, view.SizesPanel)
	p.Running.Add(textFile("other.txt", dfOf("", 60)))
	assert.Equal(t, []string{"kafka.txt", "other.txt"}, p.fileNames(), "a file that was read stays")
}

func TestChartStartsNow(t *testing.T) {
	t.Parallel()
	v := scanned(openRunning(t), view.RunningPanel)
	assert.Equal(t, "Now", v.ChartTable.Rows[0][0].Text)
	assert.NotRegexp(t, `points='-| -\d+\.\d,`, v.Chart.Plot)
}

package engine_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestTheLegendHasTheSizesOfItsBar(t *testing.T) {
	t.Parallel()
	output, err := os.ReadFile("../../../calc/internal/load/observe/testdata/collected/first-running.txt")
	require.NoError(t, err)
	p := openRunning(t)
	p.pasteText(string(output))
	measured := scanned(p, view.RunningPanel)
	p.whatIf("orders:retention.ms", "2d")
	tried := scanned(p, view.RunningPanel)
	require.Len(t, tried.Dirs, 1)
	assert.NotEqual(t, measured.Legend, tried.Legend)
	for _, v := range []*view.Running{measured, tried} {
		for _, item := range v.Legend {
			assert.Contains(t, v.Dirs[0].Bar.Summary, item.Label)
		}
	}
}

package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestRunningClusterExportsTheCommandsOfItsWhatIfs(t *testing.T) {
	t.Parallel()
	for value, comment := range map[string]string{
		"1d":  "# This script can delete records permanently.\n",
		"60d": "# This change can fill a disk.\n",
	} {
		p := openRunning(t)
		p.whatIf("orders:retention.ms", value)
		shown, exported := scanned(p, view.FreeSpacePanel).Changes, scanned(p, view.WhatIfExportPanel)
		require.Len(t, shown, 1)
		assert.Equal(t, comment+strings.Join(shown[0].Commands, "\n")+"\n", exported.Text)
		assert.Contains(t, strings.Join(exported.Warnings, " "), shown[0].Loss)
		require.Len(t, exported.Undo, 1)
		assert.Equal(t, shown[0].Undo, exported.Undo[0].Commands)
		assert.False(t, exported.Incomplete)

		p.whatIf("clicks:topic.produce", "1kB/s")
		exported = scanned(p, view.WhatIfExportPanel)
		assert.True(t, exported.Incomplete, "no command sets a throughput")
		assert.Contains(t, strings.Join(exported.Warnings, " "), "clicks:topic.produce")
	}
}

// A script cannot wait for a copy, so a move must not be in it.
func TestRunningClusterExportsAMoveAsSteps(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	p.whatIf("orders-0@2:move", "2:/data/b")
	shown, exported := scanned(p, view.FreeSpacePanel).Changes, scanned(p, view.WhatIfExportPanel)
	require.Len(t, shown, 1)
	require.NotEmpty(t, shown[0].Move.Steps)
	assert.Empty(t, exported.Text)
	assert.Equal(t, shown[0].Move.Steps, exported.Steps)
	assert.Len(t, exported.Undo, len(shown[0].Move.Back))
}

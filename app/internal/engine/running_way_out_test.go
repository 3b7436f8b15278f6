package engine_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

func TestWayOutIsThatOfTheCLI(t *testing.T) {
	t.Parallel()
	const cases = "testdata/"
	for _, name := range []string{"deletes-before-follower-a", "moved-replica-skips-recovery-a"} { // stopped, and offline
		p := openRunning(t, cases+name+".json", cases+name+".broker-1.txt")
		free := scanned(p, view.FreeSpacePanel)
		amount, err := units.ParseBytes(free.Amount)
		require.NoError(t, err, name)
		for q, shown := range map[answer.Scan][]view.RunningStep{
			{}:             scanned(p, view.RunningPanel).WayOut,
			{Free: amount}: free.Steps,
		} {
			a, _ := p.askCLI(q, answer.JSON)
			steps := a.Detail.(*answer.ScanResult).Failure.Stages()
			require.Len(t, shown, len(steps), name)
			for i, step := range steps {
				assert.Equal(t, step.Title, shown[i].Title)
				assert.ElementsMatch(t, step.Commands, shown[i].Commands)
				assert.Len(t, shown[i].Others, len(step.Others))
				require.Len(t, shown[i].Then, len(step.Then))
				for k, next := range step.Then {
					if assertSameMove(t, next.Move, shown[i].Then[k].Move); next.Move.Steps != nil {
						next.Commands = []string{}
					}
					assert.Equal(t, next.Commands, append([]string{}, shown[i].Then[k].Commands...))
					assert.Equal(t, next.Undo, append([]string{}, shown[i].Then[k].Undo...))
				}
				assert.NotContains(t, shown[i].Text, "--free")
			}
		}
	}
}

func assertSameMove(t *testing.T, want answer.ScanMove, shown view.RunningMove) {
	t.Helper()
	assert.Equal(t, fmt.Sprint(want.Steps, want.Back), fmt.Sprint(shown.Steps, shown.Back))
}

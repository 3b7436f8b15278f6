package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/units"
)

// A timeline that is made of its summary says the same, of any moment too.
func TestSummaryKeepsTheAnswer(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := drawScenario
		if rapid.Bool().Draw(t, "tiered") {
			draw = drawTiered
		}
		s := draw(t)
		want := Run(s)
		got := want.Timeline.Summary().Timeline(s.Plan())
		at := units.Millis(rapid.Int64Range(0, int64(s.horizon)).Draw(t, "at"))
		assert.Equal(t, want.Timeline.At(at).Usage(), got.At(at).Usage())
		assert.Equal(t, want.Timeline.Summary(), got.Summary())
	})
}

func TestPausing(t *testing.T) {
	s := scenarioOf(t, "remote.storage.enable", "true")
	a := Run(s)
	pauses := 0
	fromTheStart := a.Timeline.Summary().Timeline(s.Plan()).Pausing(func() { pauses++ })
	assert.Equal(t, a.Timeline.At(20*units.Day).Usage(), fromTheStart.At(20*units.Day).Usage())
	assert.Greater(t, pauses, 20*84/256, "84 segments a day, each at least a step")
}

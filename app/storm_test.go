package app

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc"
)

// extreme is a setting and the least or the most that it takes, or what is none of its values.
func extreme(t *rapid.T) (key, value string) {
	row := rapid.SampledFrom(calc.Settings()).Draw(t, "setting")
	values := []string{strconv.FormatInt(row.Min, 10), strconv.FormatInt(row.Max, 10), row.Default, "1", "nonsense", ""}
	if row.Kind == calc.KindRate {
		values = append(values, "0/s", "10KiB/s", "1TiB/s")
	}
	return row.Key, rapid.SampledFrom(append(values, row.Words...)).Draw(t, "value")
}

// Whatever the reader does, in whatever order: the answer is that of the scenario that is shown, which is what was typed
// unless the page says otherwise; its link says all that was typed; redo brings back what undo took; and the moment lies in
// the window.
func TestAnythingInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newState()
		for range rapid.IntRange(1, 12).Draw(t, "steps") {
			switch key, value := extreme(t); rapid.IntRange(0, 7).Draw(t, "what") {
			case 0:
				s.reset(key)
			case 1:
				if before := s.fragment(); len(s.history.past) > 0 {
					s.undo()
					s.redo()
					require.Equal(t, before, s.fragment())
				}
				s.undo()
			case 2:
				s.redo()
			case 3:
				s.follow("#" + linkTo(place{}.with(viewKey, tieredView), inputOf(key, value)))
			case 4:
				s.moveTo(calc.Millis(rapid.Int64Range(0, int64(s.until())).Draw(t, "at")))
				s.zoom(0.01)
			default:
				s.set(key, value)
			}
			s.prepare()
			require.True(t, 0 <= s.window.From && s.window.From <= s.at && s.at <= s.window.To && s.window.To <= s.until())
			read, _ := readLink(s.fragment())
			require.True(t, sameInput(read.input, s.input), s.fragment())
			if s.behind() {
				continue
			}
			require.True(t, len(s.problems) > 0 || sameInput(s.shown, s.input))
			scenario, err := calc.NewScenario(s.shown)
			require.NoError(t, err)
			if scenario.EventBound() <= 10_000 {
				require.Equal(t, calc.Run(scenario).Timeline.Peak(), s.answer.Timeline.Peak())
			}
		}
	})
}

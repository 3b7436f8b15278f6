package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

// A record and a change are in the link with the moment that they are about; without them the moment is not.
func TestMomentIsInTheLink(t *testing.T) {
	s := newState()
	s.moveTo(12 * calc.Hour)
	assert.Empty(t, s.fragment())
	s.put(recordKey, "2h ago")
	assert.Equal(t, "v=1&record=2h%20ago&at=12h", s.fragment())

	again := newState()
	require.True(t, again.follow("#"+s.fragment()))
	assert.Equal(t, 12*calc.Hour, again.at)
	assert.Equal(t, s.fragment(), again.fragment())
	known := again.thought()
	assert.Empty(t, known.stay.Problem)
	assert.Equal(t, calc.Offset(-1), again.asked)
	_, _, end, _ := again.answer.Timeline.At(10 * calc.Hour).Offsets()
	assert.Equal(t, end-1, known.stay.Stay.Record)

	// What a link says for a moment, a record or a change may be anything.
	for _, link := range []string{"#v=1&at=soon&record=x&change=y", "#v=1&at=-1&record=-&change=retention.ms", "#v=1&at=9999999d&record=%00&change=retention.ms%3D%00", "#v=1&change=segment.bytes%3D1"} {
		s := newState()
		require.True(t, s.follow(link))
		known := s.thought()
		require.NotNil(t, known.stay.Stay, link)
		assert.Contains(t, s.fragment(), "change=", link)
	}
}

// A change that is tried can be kept: it becomes a step, after those that are there.
func TestChangeBecomesAStep(t *testing.T) {
	s := newState()
	s.replace(inputOf("steps", "5d restart 60s; "))
	s.moveTo(12 * calc.Hour)
	assert.Equal(t, "5d restart 60s; 12h retention.ms=1h", withStep(s.shown, s.at, "retention.ms=1h"))
	s.put(changeKey, "retention.ms=1h retention.bytes=lots")
	known := s.thought()
	assert.Contains(t, known.change.Problem, "lots")
	assert.Equal(t, [2]string{"1h", "lots"}, known.change.Texts)
	assert.Nil(t, known.change.Change)
}

// Two fingers and dragging keep what is under them where it is.
func TestHand(t *testing.T) {
	s := newState()
	s.own(report.Window{From: 10 * calc.Day, To: 20 * calc.Day})
	h := hand{window: s.window, times: 0.5, about: 0.5, pan: 0.1, panned: true}
	h.catchUp(s)
	assert.Equal(t, report.Window{From: 13 * calc.Day, To: 18 * calc.Day}, s.window)
	assert.Zero(t, h.times)
	h.catchUp(s)
	assert.Equal(t, 13*calc.Day, s.window.From, "nothing happens twice")
	h = hand{window: s.window, pan: -10, panned: true}
	h.catchUp(s)
	assert.Equal(t, report.Window{From: 0, To: 5 * calc.Day}, s.window, "time begins at 0")
}

// Two limits may lie anywhere, close to each other and to the axis. A line of words is 13 pixels high.
func TestNamesOfLimitsKeepOffTheAxisAndEachOther(t *testing.T) {
	const height = 200
	for lower := 100.0; lower <= height; lower += 0.5 {
		for upper := lower - 30; upper < lower; upper += 0.5 {
			p := &report.Plot{Height: height, Limits: []report.Limit{{Y: upper}, {Y: lower}}}
			first, second := nameLine(p, p.Limits[0]), nameLine(p, p.Limits[1])
			require.LessOrEqual(t, second, p.Height, "limits at %v and %v", upper, lower)
			require.GreaterOrEqual(t, second-first, 13.0, "limits at %v and %v", upper, lower)
		}
	}
}

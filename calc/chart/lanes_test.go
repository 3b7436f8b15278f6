package chart

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestALaneKeepsItsLabelsInOrderAndApart(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 0))
	for range 500 {
		length, total := 60+400*random.Float64(), 0.0
		var slots []slot
		for i := range 1 + random.IntN(8) {
			slots = append(slots, slot{i, length * random.Float64(), 10 + 50*random.Float64(), Rank(1 + random.IntN(4))})
		}
		placed, free := spread(slots, 0, length), 0.0
		for i, s := range placed {
			require.GreaterOrEqual(t, s.at-s.size/2, free-1e-9, slots)
			require.True(t, i == 0 || slots[placed[i-1].label].at <= slots[s.label].at, slots)
			free = s.at + s.size/2
		}
		require.LessOrEqual(t, free, length+1e-9, slots)
		for _, left := range slots { // only labels of at least its rank take the room of one that is left out
			if total = left.size; slices.ContainsFunc(placed, func(s slot) bool { return s.label == left.label }) {
				continue
			}
			for _, s := range placed {
				if s.rank >= left.rank {
					total += s.size
				}
			}
			require.Greater(t, total, length, slots)
		}
	}
}

func TestATickGivesWayAndNeighboursShareTheShift(t *testing.T) {
	t.Parallel()
	placed := spread([]slot{{0, 100, 40, Major}, {1, 110, 40, Usual}, {2, 150, 20, Tick}, {3, 200, 20, Tick}}, 0, 300)
	assert.Equal(t, []slot{{0, 85, 40, Major}, {1, 125, 40, Usual}, {3, 200, 20, Tick}}, placed)
}

func TestCurveHidesTeethButKeepsItsPeaks(t *testing.T) {
	t.Parallel()
	teeth := func(depth float64) (c curve) {
		for x := range 96 {
			c = append(c, point{float64(x), 100 + depth*float64((8-x%8)%8)/7})
		}
		return c.withoutTeeth(10).straightened()
	}
	assert.Equal(t, curve{{0, 100}, {95, 100}}, teeth(8))
	assert.Equal(t, 140.0, slices.MaxFunc(teeth(40), byHeight).y, "a large swing is drawn")
}

func TestSmoothingKeepsTheStartOfALoad(t *testing.T) {
	t.Parallel()
	for start := 20; start < 340; start += 7 {
		o := Outlook{Start: 490, Span: units.Day, End: 365 * units.Day, LoadAt: units.Millis(start) * units.Day, Size: 1000}
		for day := range 365 {
			o.Usage = append(o.Usage, units.Bytes(490-day%3))
			if start <= day && day < start+7 {
				o.Usage[day] += 50
			}
		}
		p := &outlookPlot{Outlook: o, high: o.Size}
		line, before := p.curveOf(o.Usage).straightened(), p.pointOf(o.LoadAt, o.Start)
		assert.InDelta(t, before.y, line.at(before.x), 2, "day %d", start)
		assert.InDelta(t, p.pointOf(0, 540).y, slices.MinFunc(line, byHeight).y, 2, "day %d", start)
	}
}

package chart

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// rampOf returns a disk of 100 GiB that goes from one level to another, both in percent, within some of 200 hours.
func rampOf(from, to, hours int) Outlook {
	c := &usage.Course{Span: calc.Hour, Size: 100 * calc.GiB, SettlesAt: calc.Millis(hours) * calc.Hour, Above: "2 d", Full: "Full after 4 d 21 h"}
	c.Today, c.Settled = usage.Start{Used: calc.Bytes(from) * calc.GiB, Size: c.Size}, calc.Bytes(to)*calc.GiB
	for hour := range 200 {
		c.Changed = append(c.Changed, c.Today.Used+(c.Settled-c.Today.Used)*calc.Bytes(min(hour+1, hours))/calc.Bytes(hours))
		c.Unchanged = append(c.Unchanged, c.Today.Used)
	}
	c.Peak, c.Overshoots = slices.Max(c.Changed), to < from
	c.AboveAt, c.FullAt = usage.FirstAt(c.Changed, 80*calc.GiB+1, c.Span), usage.FirstAt(c.Changed, c.Size, c.Span)
	return Outlook{Usage: c.Changed, Span: c.Span, Size: c.Size, Limit: 80 * calc.GiB, Change: usage.ChangeOf(c, "")}
}

func TestLabelsOfAChangeStayInsideAndApart(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 0))
	for range 300 {
		from, to, hours := 1+random.IntN(98), 1+random.IntN(300), 1+random.IntN(140)
		for _, size := range []point{{320, 212}, {640, 190}, {700, 396}} {
			o := rampOf(from, to, hours)
			switch c := usage.CourseOf(o.Change); hours % 3 {
			case 1:
				c.SettlesAt, c.RenewedAt = calc.Never, 8*calc.Hour
			case 2:
				c.Today.Size = c.Today.Used + c.Today.Used/4
			}
			o.Width, o.Height = size.x, size.y
			labels := o.drawChange(format.Binary).labelled
			for i, b := range labels {
				name := fmt.Sprintf("label %d of %d to %d %% in %d h, at %v", i, from, to, hours, size)
				require.False(t, slices.ContainsFunc(labels[:i], b.overlaps), name)
				require.True(t, 0 <= b.left && b.right <= size.x && 0 <= b.top && b.bottom <= size.y, name)
			}
		}
	}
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
	top, bottom := teeth(40).heights(0, 95)
	assert.Equal(t, []float64{100, 140}, []float64{top, bottom}, "a large swing is drawn")
}

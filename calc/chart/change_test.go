package chart

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// rampOf returns a disk of 100 GiB that goes from one level to another, both in percent, within some of 200 hours.
func rampOf(from, to, hours int) Outlook {
	c := &usage.Course{Span: units.Hour, Size: 100 * units.GiB, SettlesAt: units.Millis(hours) * units.Hour, Above: "2 d", Full: "Full after 4 d 21 h"}
	c.Today, c.Settled = usage.Start{Used: units.Bytes(from) * units.GiB, Size: c.Size}, units.Bytes(to)*units.GiB
	for hour := range 200 {
		c.Changed = append(c.Changed, c.Today.Used+(c.Settled-c.Today.Used)*units.Bytes(min(hour+1, hours))/units.Bytes(hours))
		c.Unchanged = append(c.Unchanged, c.Today.Used)
	}
	c.Peak, c.Overshoots = slices.Max(c.Changed), to < from
	c.AboveAt, c.FullAt = usage.FirstAt(c.Changed, 80*units.GiB+1, c.Span), usage.FirstAt(c.Changed, c.Size, c.Span)
	return Outlook{Usage: c.Changed, Span: c.Span, Size: c.Size, Limit: 80 * units.GiB, Change: usage.ChangeOf(c, "")}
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
				c.SettlesAt, c.RenewedAt = units.Never, 8*units.Hour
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

// growthOf returns a disk of 1000 GiB that is used to some percent, grows by some GiB a day for a year, and gets another size.
func growthOf(used, daily, size int) Outlook {
	c := &usage.Course{Span: units.Day, Size: units.Bytes(size) * units.GiB, SettlesAt: units.Never, IsObserved: true, ChangesNothing: size == 1000}
	c.Today = usage.Start{Used: units.Bytes(10*used) * units.GiB, Size: 1000 * units.GiB}
	for day := range 365 {
		c.Changed = append(c.Changed, c.Today.Used+units.Bytes(daily*(day+1))*units.GiB)
	}
	c.Unchanged, c.Peak = c.Changed, slices.Max(c.Changed)
	c.AboveAt, c.FullAt = usage.FirstAt(c.Changed, c.Size*4/5, c.Span), usage.FirstAt(c.Changed, c.Size, c.Span)
	c.Above, c.Full = "97 d", "Full after 157 d"
	if c.DeadlineAt = usage.FirstAt(c.Changed, c.Today.Size, c.Span); c.DeadlineAt != units.Never && !c.ChangesNothing {
		c.Deadline = "full after 58 d"
	}
	return Outlook{Usage: c.Changed, Span: c.Span, Size: c.Size, Limit: c.Size * 4 / 5, Change: usage.ChangeOf(c, "")}
}

func TestNoLabelHidesTheCurve(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(2, 0))
	outlooks := map[string]Outlook{"three dates": growthOf(71, 5, 1500)}
	for range 200 {
		used, daily, size := 5+random.IntN(90), 1+random.IntN(20), 1000+250*random.IntN(12)
		outlooks[fmt.Sprintf("%d %% and %d GiB a day on %d GiB", used, daily, size)] = growthOf(used, daily, size)
		from, to, hours := 1+random.IntN(98), 1+random.IntN(300), 1+random.IntN(140)
		outlooks[fmt.Sprintf("%d to %d %% in %d h", from, to, hours)] = rampOf(from, to, hours)
	}
	for name, o := range outlooks {
		for _, size := range []point{{320, 212}, {480, 320}, {640, 190}} {
			o.Width, o.Height = size.x, size.y
			c := o.drawChange(format.Binary)
			for i, b := range c.labelled {
				isBeside := b.left > c.right
				assert.True(t, isBeside || !b.crosses(c.curves) && !slices.ContainsFunc(c.dots, b.overlaps), "label %d of %s, at %v", i, name, size)
			}
		}
	}
}

func TestOnlyANarrowChartLeavesOutTheDateOfTheLimit(t *testing.T) {
	t.Parallel()
	o := growthOf(71, 5, 1500)
	o.Width, o.Height = 320, 212
	narrow := o.Chart()
	assert.NotContains(t, narrow.Plot, ">Above 80")
	assert.Regexp(t, "Above 80.*Full after 157.*Without it", narrow.Summary)
	assert.Regexp(t, ">Full after 157.*>Without it: full after 58", narrow.Plot)
	o.Width, o.Height = 700, 396
	assert.Contains(t, o.Chart().Plot, ">Above 80")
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

// changeBesideGrowth is [growthOf] for a change that also takes the disk to some GiB at once.
func changeBesideGrowth(used, daily, size, after int) Outlook {
	o := growthOf(used, daily, size)
	c := usage.CourseOf(o.Change)
	c.Rises, c.ChangesNothing, c.After, c.Changed = true, false, units.Bytes(after)*units.GiB, slices.Clone(c.Changed)
	for day := range c.Changed {
		c.Changed[day] += c.After - c.Today.Used
	}
	c.AboveAt, c.FullAt = usage.FirstAt(c.Changed, c.Size*4/5, c.Span), usage.FirstAt(c.Changed, c.Size, c.Span)
	if c.Deadline = "full after 58 d"; c.DeadlineAt == units.Never {
		c.Deadline, c.DeadlineAt = "", 0
	}
	return o
}

func TestAChangeBesideAGrowthEndsSoonAfterItsLaterDate(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 0))
	percentages := regexp.MustCompile(`(\d+)[ \x{a0}]%`)
	for range 200 {
		used, daily, size := 30+random.IntN(60), 1+random.IntN(20), 1000+500*random.IntN(3)
		after := 10 * used * (1 + random.IntN(4)) / 4
		for _, room := range []point{{320, 212}, {700, 396}} {
			o := changeBesideGrowth(used, daily, size, after)
			o.Width, o.Height = room.x, room.y
			c, name := o.drawChange(format.Binary), fmt.Sprintf("%d %% and %d GiB a day, then %d of %d GiB, at %v", used, daily, after, size, room)
			if later := max(c.FullAt, c.DeadlineAt); c.FullAt == units.Never {
				assert.Equal(t, 365*units.Day, c.end(), name)
			} else {
				assert.True(t, later <= c.end() && c.end() <= later+later/5+6*units.Day, name)
			}
			for i, b := range c.labelled {
				assert.False(t, slices.ContainsFunc(c.labelled[:i], b.overlaps), "label %d of %s", i, name)
			}
			chart := o.Chart()
			for _, said := range percentages.FindAllStringSubmatch(chart.Plot+chart.Summary, -1) {
				level, _ := strconv.Atoi(said[1])
				require.LessOrEqual(t, level, 100, name)
			}
			assert.Contains(t, chart.Summary, format.Share(c.After, c.Size), name)
		}
	}
}

func TestALabelInterruptsItsLineRatherThanStandAtAnother(t *testing.T) {
	t.Parallel()
	labelsBetween := func(upper, lower float64) []box {
		p := &labelledPlot{width: 320, right: 320, bottom: 200}
		for _, y := range []float64{upper, 100, lower} {
			p.level("l-size", y)
		}
		p.nameLevel("", 100, "80 % limit")
		return p.labelled
	}
	assert.Equal(t, 93.0, labelsBetween(85, 115)[0].top)
	assert.Equal(t, 103.0, labelsBetween(85, 150)[0].top)
	assert.Equal(t, 97.0, labelsBetween(50, 115)[0].bottom)
}

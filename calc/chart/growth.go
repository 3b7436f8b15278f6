package chart

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// drawGrowth draws the [Outlook] of a new cluster with the labels of a change.
func (o Outlook) drawGrowth(units format.Units) *changeChart {
	c := &changeChart{Course: o.course(units), units: units, isNew: true}
	c.width, c.right, c.bottom = o.Width, o.Width, max(cmp.Or(o.Height, usualHeight)-timeAxisHeight, 2*changeTop)
	c.chooseAxes()
	c.changed = c.curveOf(c.Changed)
	peak := format.OnDisk(units, slices.Max(o.Usage), o.Size)
	c.summary = []string{"Usage of the fullest disk", fmt.Sprintf("The peak is %s", peak)}

	c.drawCurves()
	c.drawTimes()
	if c.Size > 0 {
		c.drawLimits(o)
	}
	name := "Fullest disk"
	// The axis may end before the peak, and a shrinking throughput has it at the start.
	if shown := c.shown(o.Usage); format.OnDisk(units, slices.Max(shown[len(shown)*9/10:]), o.Size) == peak {
		name += ": " + peak
	}
	c.nameCurve("strong.today-text", c.changed, true, name)
	c.nameLevels()
	return c
}

// course returns the usage as that of a cluster which starts empty, and is not changed.
func (o Outlook) course(sizeUnits format.Units) *usage.Course {
	c := &usage.Course{Changed: o.Usage, Span: o.Span, Size: o.Size, ChangesNothing: true, SettlesAt: units.Never, AboveAt: units.Never, FullAt: units.Never}
	if levels := o.levels(sizeUnits); levels != nil {
		limit, full := levels[0], levels[1]
		c.AboveAt, c.Above = limit.at, brief.Outgrown{At: limit.at, Full: full.at}.Text(limit.at)
		c.FullAt, c.Full, c.FullLevel = full.at, full.reached, full.reachedAt
	}
	if o.Outrun != nil {
		c.Enlarged.Changed = o.Size
	}
	return c
}

package chart

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Outlook is the usage of one disk over time.
type Outlook struct {
	Usage       []units.Bytes // the maximum in each interval of Span
	Span        units.Millis
	Size, Limit units.Bytes // 0 if unknown
	SizeText    string      // a size to buy is rounded up
	BinaryUnits bool
	Untimed     bool // the times at the limit and at the size are not marked
	// Change is the field of that name in answer.PlanCase, or nil. With it, the chart starts today, and also has the usage without the change.
	Change *usage.Change
	// Outrun is the field of that name in answer.PlanCase, or nil. It replaces the time at which the usage reaches Size.
	Outrun *usage.Outrun
	// Width and Height are the room in pixels that the chart of a Change is laid out for. It may be shown wider. 0 suits a phone.
	// With a Width, any other timed chart also has labels on its lines, in place of a legend and a size axis.
	Width, Height float64
}

// Chart draws the usage, and marks when it passes the limit and when the disk is full.
func (o Outlook) Chart() Chart {
	const top, height = 28.0, 240.0
	if len(o.Usage) == 0 || o.Span <= 0 {
		return Chart{}
	}
	sizeUnits := format.Decimal
	if o.BinaryUnits {
		sizeUnits = format.Binary
	}
	if o.Change != nil {
		return o.drawChange(sizeUnits).finish()
	}
	if o.Width > 0 && !o.Untimed {
		return o.drawGrowth(sizeUnits).finish()
	}
	horizon, peak := o.Span*units.Millis(len(o.Usage)), slices.Max(o.Usage)
	high := max(peak, o.Size, 1)
	y := func(b units.Bytes) float64 { return height * (1 - float64(b)/float64(high)) }

	var c canvas
	c.sizeAxis(sizeTicks(high, o.BinaryUnits, y), top)
	line := polyline(o.Usage, y)
	c.paths(top, height, path{"a-log", line + "V" + markup(height*10) + "H0Z"}, path{"l-now", line})
	c.legend.fill(true, "a-log", "Usage of the fullest disk")
	c.timeAxis(monthTicks(horizon), top+height)
	summary := fmt.Sprintf("Usage of the fullest disk over %s. The peak is %s.", report.Span(horizon), format.OnDisk(sizeUnits, peak, o.Size))
	for _, l := range o.levels(sizeUnits) {
		c.horizontal(l.line, top+y(l.bytes))
		c.legend.line(true, l.line, l.name)
		if l.at == units.Never || o.Untimed {
			continue
		}
		x := percent(100 * float64(l.at) / float64(horizon))
		mark := top + y(cmp.Or(l.reachedAt, l.bytes))
		c.vertical("check", x, mark, top+height)
		c.element("circle."+l.dot, "cx", x, "cy", mark, "r", 5.0)
		c.label(l.reached, x, 0, mark+l.labelOffset, anchorOfMark(x))
		summary += " " + l.reached + "."
	}
	return c.chart(top+height+timeAxisHeight, summary)
}

// level is a horizontal line of an outlook, and the time at which the usage reaches it.
type level struct {
	bytes         units.Bytes
	reachedAt     units.Bytes // the usage at the time, if that is below the line; otherwise 0
	at            units.Millis
	name, reached string
	line, dot     string // classes
	labelOffset   float64
}

func (o Outlook) levels(sizeUnits format.Units) []level {
	if o.Size == 0 {
		return nil
	}
	times := brief.Outgrown{At: usage.FirstAt(o.Usage, o.Limit+1, o.Span), Full: usage.FirstAt(o.Usage, o.Size, o.Span)}
	limit := level{bytes: o.Limit, at: times.At, line: "limit", dot: "past-many", labelOffset: 20,
		name: fmt.Sprintf("%s limit: %s", format.Share(o.Limit, o.Size), format.OnDisk(sizeUnits, o.Limit, o.Size)), reached: "Above the limit from the start"}
	full := level{bytes: o.Size, at: times.Full, line: "l-total", dot: "over-flat", labelOffset: -10,
		name: fmt.Sprintf("Full: %s", o.SizeText), reached: "Full from the start"}
	if o.Size-o.Limit > slices.Max(o.Usage)/8 { // there is room between the lines
		limit.labelOffset = full.labelOffset
	}
	if times.At > 0 {
		limit.reached = fmt.Sprintf("Above %s after %s", format.Share(o.Limit, o.Size), times.Text(times.At))
	}
	if times.Full > 0 {
		full.reached = fmt.Sprintf("Full after %s", times.Text(times.Full))
	}
	if o.Outrun != nil {
		full.at, full.reachedAt, full.reached = o.Outrun.At, o.Outrun.Size, o.Outrun.Text
		full.name, limit.at = fmt.Sprintf("Maximum: %s", o.SizeText), units.Never
	}
	return []level{limit, full}
}

// anchorOfMark keeps the label of a mark inside the plot.
func anchorOfMark(x percent) string {
	switch {
	case x < 32:
		return "start"
	case x < 68:
		return "middle"
	}
	return "end"
}

// monthTicks is like [timeTicks], with up to four steps of whole months or years for a long span.
func monthTicks(span units.Millis) []report.Tick {
	const year = 365 * units.Day
	if span < year/2 {
		return timeTicks(span)
	}
	step := int64(3)
	for units.Millis(5*step)*year/12 <= span {
		step *= 2
	}
	ticks := []report.Tick{{Label: "Start"}}
	for months := step; units.Millis(months)*year/12 <= span; months += step {
		label := fmt.Sprintf("%d mo", months)
		if months%12 == 0 {
			label = textfmt.Count(months/12, "year", "years")
		}
		ticks = append(ticks, report.Tick{At: 100 * float64(units.Millis(months)*year/12) / float64(span), Label: label})
	}
	return ticks
}

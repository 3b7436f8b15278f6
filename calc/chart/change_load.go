package chart

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file marks a load that ends in the chart of a change.

func (c *changeChart) showsLoadStart() bool { return 0 < c.LoadAt && c.LoadAt <= c.end() }

// drawLoadStart draws a line at the start of a load on a later day. It comes before the flags, which may cover it.
func (c *changeChart) drawLoadStart() {
	if x := c.x(c.LoadAt); c.showsLoadStart() {
		c.vertical("axis", c.share(x), c.changed.at(x), c.bottom)
		c.poles = append(c.poles, box{x, c.changed.at(x), x, c.bottom})
	}
}

// markLoad labels the peak of a load beside a lasting rise, and the start of a load on a later day.
func (c *changeChart) markLoad() {
	if c.LoadPeak > 0 && c.LoadPeakAt <= c.end() {
		text, peak := fmt.Sprintf("Load peaks at %s", c.levelText(c.LoadPeak)), point{c.x(c.LoadPeakAt), c.y(min(c.LoadPeak, c.high))}
		c.dot("cursor-dot", peak, 5)
		left, right := point{peak.x - 8, peak.y}, point{peak.x + 8, peak.y}
		c.place("strong.try-text", text, spot{right, "start", above}, spot{left, "end", above}, spot{right, "start", below}, spot{left, "end", below})
		c.summary = append(c.summary, text)
	}
	if !c.showsLoadStart() {
		return
	}
	x := c.x(c.LoadAt)
	text := brief.Words{}.Say("Load starts in %s", brief.Later(c.LoadAt)).String()
	c.place("try-text", text, spot{point{x - 6, c.bottom}, "end", above}, spot{point{x + 6, c.bottom}, "start", above})
	c.summary = append(c.summary, text)
}

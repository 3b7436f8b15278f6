package chart

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file marks a load that ends in the chart of a change.

// markLoad labels the peak of a load beside a lasting rise, and the start of a load on a later day.
func (c *changeChart) markLoad() {
	if c.LoadPeak > 0 && c.LoadPeakAt <= c.end() {
		text, peak := fmt.Sprintf("Load peaks at %s", c.levelText(c.LoadPeak)), point{c.x(c.LoadPeakAt), c.y(min(c.LoadPeak, c.high))}
		c.dot("cursor-dot", peak, 5)
		c.place("strong.try-text", text, spot{peak, "middle", above}, spot{peak, "end", above}, spot{peak, "start", above})
		c.summary = append(c.summary, text)
	}
	if c.LoadAt == 0 || c.LoadAt > c.end() {
		return
	}
	x := c.x(c.LoadAt)
	start := point{x, c.changed.at(x)}
	text := brief.Words{}.Say("Load starts in %s", brief.Later(c.LoadAt)).String()
	c.vertical("axis", c.share(x), start.y, c.bottom)
	c.poles = append(c.poles, box{x, start.y, x, c.bottom})
	c.place("try-text", text, spot{point{x - 6, c.bottom}, "end", above}, spot{point{x + 6, c.bottom}, "start", above})
	c.summary = append(c.summary, text)
}

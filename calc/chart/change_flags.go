package chart

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/report"
)

// This file draws the dates of a change's chart. Their labels are opaque, so none may lie on a curve.

// flag is a moment on a curve.
type flag struct {
	point
	class, text string
	isMinor     bool // its label is left out if the others need the room
}

// drawPoles draws a dot at each moment, and a pole from there to the time axis.
func (p *labelledPlot) drawPoles(flags []flag) {
	for _, f := range flags {
		p.vertical(f.class, p.share(f.x), f.y, p.bottom)
		p.poles = append(p.poles, box{f.x, f.y, f.x, p.bottom})
		p.dot(f.class+".moment", f.point, 6)
	}
}

// drawFlags writes each text on its pole.
func (p *labelledPlot) drawFlags(flags []flag) {
	const mostIfNarrow = 2
	rooms, areBelow := p.roomsOf(flags)
	isCrowded := !areBelow || p.width < besideFrom && len(flags) > mostIfNarrow
	if major := slices.DeleteFunc(slices.Clone(flags), func(f flag) bool { return f.isMinor }); isCrowded && len(major) > 0 {
		flags = major
		rooms, _ = p.roomsOf(flags)
	}
	for i, f := range flags {
		if rooms[i].bottom < f.y {
			p.vertical(f.class, p.share(f.x), rooms[i].bottom, f.y)
			p.poles = append(p.poles, box{f.x, rooms[i].bottom, f.x, f.y})
		}
	}
	for i, f := range flags {
		b := rooms[i]
		p.open("svg", "x", p.share(f.x), "overflow", "visible")
		p.element("rect."+f.class, "x", b.left-f.x, "y", b.top, "width", b.right-b.left, "height", b.bottom-b.top, "rx", 4)
		p.text("flag-text", f.text, "x", (b.left+b.right)/2-f.x, "y", b.top+14, "text-anchor", "middle")
		p.close("svg")
	}
	p.labelled = append(p.labelled, rooms...)
}

// roomsOf returns the room of each label. areBelow reports that each is below its moment, and hides nothing.
func (p labelledPlot) roomsOf(flags []flag) (rooms []box, areBelow bool) {
	p.labelled, areBelow = slices.Clip(p.labelled), true
	for _, f := range flags {
		room := p.roomOf(f)
		areBelow = areBelow && room.top > f.y && p.covered(room) <= onLine
		rooms, p.labelled = append(rooms, room), append(p.labelled, room)
	}
	return rooms, areBelow
}

// roomOf returns the lowest free place on the pole of a flag. Without one, the pole continues above the curve.
func (p *labelledPlot) roomOf(f flag) (room box) {
	const height, padding, space = 20.0, 8.0, 4.0
	const hidingCosts = 4 // times as much as for a text, through which a line still shows
	width := textWidth(report.Words{{Text: f.text, Strong: true}}, labelSize) + 2*padding
	least := math.Inf(1)
	for bottom := p.bottom - space; bottom >= height && p.bottom-bottom < least; bottom -= 2 {
		for i, leftOfPole := range []float64{width / 2, width / 4, width * 3 / 4, padding, width - padding} {
			left := max(min(f.x-leftOfPole, p.right-width), 0)
			covered := p.covered(box{left, bottom - height - space/2, left + width, bottom + space/2})
			if covered > onLine {
				covered *= hidingCosts
			}
			if cost := covered + p.bottom - bottom + float64(i); cost < least {
				room, least = box{left, bottom - height, left + width, bottom}, cost
			}
		}
	}
	return room
}

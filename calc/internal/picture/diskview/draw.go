//text:no
package diskview

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/units"
)

// Lengths in percent of the plot's height.
const (
	highest  = 110 // of what does not fit; a tip stands for more
	tip      = 4
	thinnest = 1.8 // of a replica that is drawn on its own
)

// manyDisks is the number above which disks have no outlines and no stripes.
const manyDisks = 30

// drawing is a picture in a viewport of any size: positions are percentages, and the labels are around the viewport. Its classes
// are in calc/chart/chart.css.
type drawing struct {
	strings.Builder
	*Picture
	top   units.Bytes // the size at the top of the viewport
	lefts []float64   // of each disk
	width float64     // of every disk
}

// HTML returns the picture as an element of the page, with labels for three ranges of widths. web/style.css sets its size, and
// shows one set of labels.
func (p *Picture) HTML() string {
	const leastHeight, room = 176, 80
	d := p.layOut(p.Capacity)
	class := ""
	if slices.ContainsFunc(p.disks, func(one disk) bool { return one.used() > p.Capacity }) {
		class = " overflowing"
	}
	if p.counted {
		class = " counted"
	}
	d.add("<svg class='disks rows-%d%s' aria-hidden='true'>", p.rows(), class)
	if !p.counted {
		d.shapes()
	}
	for _, width := range []int{260, 420, 640} {
		d.add("<g class='disk-labels from-%d'>", width)
		sized := p.within(float64(width)).layOut(p.Capacity)
		if p.counted { // its bars depend on the width
			sized.shapes()
		}
		sized.labels(float64(width), leastHeight, room)
		d.WriteString(sized.String())
		d.add("</g>")
	}
	d.add("</svg>")
	return d.String()
}

// Drawing returns the picture as the drawing of a card. It has the same scale as each of all, which includes it.
func (p *Picture) Drawing(all []*Picture) func(width, height float64) (svg string, used float64) {
	above, room := 8.0, 96.0
	var top, overflow units.Bytes
	rows := 0
	for _, other := range all {
		if other.counted != p.counted {
			continue
		}
		top = max(top, other.Capacity)
		rows = max(rows, other.rows())
		if other.Alarm.Note != "" {
			above = chart.AboveHeight
		}
		for i := range other.disks {
			overflow = max(overflow, other.disks[i].used())
		}
	}
	if p.counted {
		room = 0
	}
	summit := 100.0
	if overflow > top {
		summit = min(percent(overflow, top), highest) + tip
	}
	return func(width, height float64) (string, float64) {
		bottom := height - float64(rows*rowHeight)
		plot := max(bottom-above, 1) * 100 / summit
		d := p.within(width).layOut(top)
		d.add("<svg y='%.1f' width='%.0f' height='%.1f' overflow='visible'>", bottom-plot, width-room, plot)
		d.shapes()
		d.labels(width-room, plot, room)
		d.alarm(width-room, plot*(100-summit)/100)
		d.add("</svg>")
		return d.String(), height
	}
}

// layOut gives all disks one width, with wider gaps between brokers and between racks.
func (p *Picture) layOut(top units.Bytes) *drawing {
	const widest = 45
	d := &drawing{Picture: p, top: top}
	pitch := 100 / float64(len(p.disks))
	gaps, left := make([]float64, len(p.disks)), 100.0
	for i := 1; i < len(p.disks); i++ {
		switch before, this := &p.disks[i-1], &p.disks[i]; {
		case before.rack != this.rack:
			gaps[i] = min(pitch, 3)
		case before.broker[0] != this.broker[0] && this.name != nil:
			gaps[i] = min(pitch/2, 2)
		default:
			gaps[i] = min(pitch/8, 1.2)
		}
		left -= gaps[i]
	}
	if left < 50 { // nearly every disk has a rack of its own
		for i := range gaps {
			gaps[i] *= 50 / (100 - left)
		}
		left = 50
	}
	d.width = min(left/float64(len(p.disks)), widest)
	x := (left - float64(d.width*float64(len(p.disks)))) / 2
	for _, gap := range gaps {
		d.lefts = append(d.lefts, x+gap)
		x += gap + d.width
	}
	return d
}

// add is like Fprintf, but escapes the arguments that are strings.
func (d *drawing) add(format string, args ...any) {
	for i, arg := range args {
		if text, ok := arg.(string); ok {
			args[i] = html.EscapeString(text)
		}
	}
	fmt.Fprintf(d, format, args...)
}

// y returns the distance of a size from the top.
func (d *drawing) y(b units.Bytes) float64 { return 100 - min(percent(b, d.top), highest) }

// shapes draws everything that does not depend on the size of the viewport.
func (d *drawing) shapes() {
	for i := range d.disks {
		d.disk(i)
	}
	d.level("l-changed", d.evened)
	d.level("usage-limit", d.limit)
}

// level draws a line across all disks, at the share that a level has of the largest. It skips 0.
func (d *drawing) level(class string, ofLargest units.Bytes) {
	if ofLargest == 0 {
		return
	}
	for _, g := range d.groups(func(a, b *disk) bool { return a.size == b.size }) {
		d.add("<line class='%s' x1='%.2f%%' x2='%.2f%%' y1='%.2f%%' y2='%.2[4]f%%'></line>", class, g.left, g.right, d.y(d.onDisk(g.disk, ofLargest)))
	}
}

// onDisk returns the same share of a disk as a level has of the largest.
func (d *drawing) onDisk(one *disk, ofLargest units.Bytes) units.Bytes {
	return units.Bytes(float64(one.size) * percent(ofLargest, d.Capacity) / 100)
}

// disk draws a disk. Its outline is its capacity.
func (d *drawing) disk(i int) {
	disk, dense := &d.disks[i], len(d.disks) > manyDisks
	class := "slot"
	if dense {
		class += " dense"
	}
	if disk.lost {
		class += " lost"
	} else if disk.fullest {
		class += " fullest"
	}
	d.add("<svg class='%s' x='%.2f%%' width='%.2f%%' overflow='visible'><title>%s</title>", class, d.lefts[i], d.width, disk.title)
	defer d.add("</svg>")
	if disk.lost {
		d.box("disk-rim", 0, disk.size)
		return
	}
	d.box("disk-space", 0, disk.size)
	var used units.Bytes
	for _, b := range disk.blocks {
		stripes := units.Bytes(max(b.replicas, 1))
		if dense || percent(b.bytes/stripes, d.top) < thinnest {
			stripes = 1
		}
		each := b.bytes / stripes
		for n := range min(stripes, highest) {
			d.box("replica "+b.fill, used+n*each, used+(n+1)*each)
		}
		used += b.bytes
	}
	d.box("disk-rim", 0, disk.size)
	d.box("new-replicas", used-disk.added, used)
	d.box("excess", disk.room, used)
	if percent(used, d.top) > highest {
		d.add("<svg y='%.1f%%' height='%d%%' viewBox='0 0 2 1' preserveAspectRatio='none'><path class='excess' d='M0 1L1 0 2 1z'></path></svg>", 100.2-highest-tip, tip)
	}
}

func (d *drawing) box(class string, from, to units.Bytes) {
	if height := d.y(from) - d.y(to); height >= .01 {
		d.add("<rect class='%s' width='100%%' y='%.2f%%' height='%.2f%%'></rect>", class, d.y(to), height)
	}
}

// text writes a centred label, dy pixels below a position. It skips an empty one.
func (d *drawing) text(class string, x, y float64, dy int, label string) {
	if label != "" {
		d.add("<text class='%s' x='%.2f%%' y='%.2f%%' dy='%d' text-anchor='middle'>%s</text>", class, x, y, dy, label)
	}
}

// group is neighbouring disks, with the first of them.
type group struct {
	*disk
	left, right float64
}

func (g group) centre() float64 { return (g.left + g.right) / 2 }

func (d *drawing) groups(together func(a, b *disk) bool) (all []group) {
	for i := range d.disks {
		if i == 0 || !together(&d.disks[i-1], &d.disks[i]) {
			all = append(all, group{disk: &d.disks[i], left: d.lefts[i]})
		}
		all[len(all)-1].right = d.lefts[i] + d.width
	}
	return all
}

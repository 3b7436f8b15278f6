package diskview

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/units"
)

// rowHeight is the height of a row of labels below the disks, in pixels.
const rowHeight = 18

// rows returns the number of rows of labels below the disks.
func (p *Picture) rows() int {
	rows := 1
	if p.disks[0].name != nil {
		rows++
	}
	if p.disks[0].rack != "" {
		rows++
	}
	return rows
}

// labels writes the labels that fit in a viewport of some size in pixels.
func (d *drawing) labels(width, height float64) {
	if d.limit > 0 {
		y := max(d.y(d.limit), d.y(d.Capacity)+100*13/height) // below the capacity, if they are close
		if y <= 100 {                                         // below the axis are the names of the brokers
			d.axisLabel(y, 4, answer.Percent(d.limit, d.Capacity))
		}
		if (100-y)*height/100 > rowHeight {
			d.axisLabel(y, 17, "limit") //text:yes
		}
	}
	disks := d.groups(func(_, _ *disk) bool { return false })
	d.tags(disks, width)
	for _, g := range disks {
		if !g.lost {
			d.blockLabels(g, width, height)
		}
	}
	row := 0
	if d.disks[0].name != nil && d.names(row, "Disk", disks, width, func(of *disk) []string { return of.name }) {
		row++
	}
	brokers := d.groups(func(a, b *disk) bool { return a.broker[0] == b.broker[0] })
	if d.names(row, "Broker", brokers, width, func(of *disk) []string { return of.broker }) {
		row++
	}
	if d.disks[0].rack != "" {
		racks := d.groups(func(a, b *disk) bool { return a.rack == b.rack })
		d.names(row, "", racks, width, func(of *disk) []string { return []string{of.rack} })
	}
}

//text:no
func (d *drawing) axisLabel(y float64, dy int, label string) {
	d.add("<text x='-6' y='%.2f%%' dy='%d' text-anchor='end'>%s</text>", y, dy, label)
}

// alarm writes [Picture.Alarm] on a plate at the foot of the disks.
//
//text:no
func (d *drawing) alarm(width, height float64) {
	const padding = 8
	bar, class := d.Alarm, "at-size"
	if bar.Note == "" {
		return
	}
	if bar.Status != answer.StatusFails {
		class = "at-limit"
	}
	text := cmp.Or(bar.Caption, bar.Label) + ": " + bar.Note
	if svgtext.Width("*"+text+"*")+2*padding > width {
		text = textfmt.Capital(bar.Note)
	}
	plate := svgtext.Width("*"+text+"*") + 2*padding
	d.add("<rect class='%s' x='%.0f' y='%.0f' width='%.0f' height='20' rx='4'></rect>", class, (width-plate)/2, height-24, plate)
	d.text("flag-text", 50, 100, -10, text)
}

// tag writes the label above a disk.
//
//text:no
func (d *drawing) tag(disk *disk, x float64) {
	y := d.y(disk.size)
	if !disk.lost {
		y = min(y, d.y(disk.used()))
		if percent(disk.used(), d.top) > highest {
			y -= tip
		}
	}
	d.text("tag "+disk.level, x, y, -6, disk.tag)
}

// tags labels every disk if there is room for all. Otherwise it labels the lost ones, those with new replicas and the emptiest, unless
// they are too close to another label. The fullest disk always has one.
func (d *drawing) tags(disks []group, width float64) {
	overlap := func(a, b group) bool {
		return math.Abs(a.centre()-b.centre())*width/100 < (svgtext.Width(a.tag)+svgtext.Width(b.tag))/2+10
	}
	var taken, online []group
	crowded := false
	for i, g := range disks {
		crowded = crowded || i > 0 && overlap(disks[i-1], g)
		if g.fullest && !g.lost {
			taken = append(taken, g)
		} else if !g.lost {
			online = append(online, g)
		}
	}
	if crowded {
		disks = slices.DeleteFunc(d.groups(func(a, b *disk) bool { return a.lost && b.lost }), func(g group) bool { return !g.lost })
		disks = append(disks, slices.DeleteFunc(slices.Clone(online), func(g group) bool { return g.added == 0 })...)
		if online != nil {
			disks = append(disks, slices.MinFunc(online, func(a, b group) int { return cmp.Compare(percent(a.used(), a.size), percent(b.used(), b.size)) }))
		}
	}
	for _, g := range disks {
		if !slices.ContainsFunc(taken, func(other group) bool { return overlap(g, other) }) {
			taken = append(taken, g)
			d.tag(g.disk, g.centre())
		}
	}
}

// blockLabels names the blocks of a disk that are large enough.
//
//text:no
func (d *drawing) blockLabels(g group, width, height float64) {
	const lowest, margin = 12, 8 // pixels
	label := func(fill string, from, to units.Bytes, forms ...string) {
		if from < d.limit && d.limit < to && (d.y(from)-d.y(d.limit))*height/100 >= lowest {
			to = d.limit // its line would cross the label
		}
		if (d.y(from)-d.y(to))*height/100 >= lowest {
			d.text("block-label on-"+fill, g.centre(), (d.y(from)+d.y(to))/2, 4, svgtext.Fit(d.width*width/100-margin, forms...))
		}
	}
	var used units.Bytes
	for _, b := range g.blocks {
		label(b.fill, used, min(used+b.bytes, g.room), b.label...)
		used += b.bytes
	}
	label("excess", g.room, used, g.excess)
}

// names writes a row of labels in the longest form that fits all groups, and reports whether there is one. A shortened row gets
// a heading.
func (d *drawing) names(row int, heading string, groups []group, width float64, forms func(*disk) []string) bool {
	top := row * rowHeight
	for form := range forms(groups[0].disk) {
		if slices.ContainsFunc(groups, func(g group) bool { return svgtext.Width(forms(g.disk)[form]) > (g.right-g.left)*width/100 }) {
			continue
		}
		if form > 0 && !d.counted { // counts leave no room at the left
			d.axisLabel(100, top+15, heading)
		}
		for _, g := range groups {
			if row > 0 {
				d.add("<line class='grid' x1='%.2f%%' x2='%.2f%%' y1='100%%' y2='100%%' transform='translate(0 %d)'></line>", g.left, g.right, top+2) //text:no
			}
			d.text("disk-name", g.centre(), 100, top+15, forms(g.disk)[form])
		}
		return true
	}
	return false
}

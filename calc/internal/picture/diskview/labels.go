package diskview

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/units"
)

// rowHeight is the height of a row of labels below the disks, in pixels.
const rowHeight = 18

// rows returns the number of rows of labels below the disks.
func (p *Picture) rows() int {
	rows := 2
	if p.disks[0].name != nil {
		rows++
	}
	if p.disks[0].rack != "" {
		rows++
	}
	return rows
}

// labels writes the labels that fit around a viewport of some size in pixels, which has some room at its right.
func (d *drawing) labels(width, height, room float64) {
	lanes := chart.LabelLanes{Bottom: height, Room: room, Stretches: true}
	if !d.counted {
		lanes.Beside = []chart.Label{{Y: d.y(d.Capacity) * height / 100, Text: d.capacityLabel, Rank: chart.Major}}
	}
	if d.limit > 0 {
		name := fmt.Sprintf("%s limit", answer.Percent(d.limit, d.Capacity))
		lanes.Beside = append(lanes.Beside, chart.Label{Y: d.y(d.limit) * height / 100, Text: []string{name}, Rank: chart.Usual})
	}
	if d.evened > 0 {
		even := chart.Label{Y: d.y(d.evened) * height / 100, Text: EvenedNames(d.evened, d.Capacity), Ink: "try-text", Strong: true, Rank: chart.Major}
		lanes.Beside = append(lanes.Beside, even)
	}
	d.WriteString(lanes.SVG(width))
	disks := d.groups(func(_, _ *disk) bool { return false })
	d.tags(disks, width)
	for _, g := range disks {
		if !g.lost {
			d.blockLabels(g, width, height)
		}
	}
	row := 1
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

// alarm writes [Picture.Alarm] above the disks, whose top is at some height in pixels.
func (d *drawing) alarm(width, top float64) {
	bar, ink := d.Alarm, "harm-text"
	if bar.Note == "" {
		return
	}
	if bar.Status != answer.StatusFails {
		ink = "past-text"
	}
	forms := []string{cmp.Or(bar.Caption, bar.Label) + ": " + bar.Note, textfmt.Capital(bar.Note)}
	alarm := chart.Label{X: 50, Y: top, Text: forms, Ink: ink, Strong: true, Rank: chart.Major}
	d.WriteString(chart.LabelLanes{Above: []chart.Label{alarm}, Top: top}.SVG(width))
}

// tags labels the disks, but equal levels only once. If there is no room for all, it labels the fullest, the lost ones, those with new
// replicas and the emptiest, unless they are too close to another label.
func (d *drawing) tags(disks []group, width float64) {
	overlap := func(a, b group) bool {
		return math.Abs(a.centre()-b.centre())*width/100 < (svgtext.Width("*"+a.tag+"*")+svgtext.Width("*"+b.tag+"*"))/2+6
	}
	var fullest, online, taken []group
	crowded := false
	for i, g := range disks {
		crowded = crowded || i > 0 && overlap(disks[i-1], g)
		if g.fullest && !g.lost {
			fullest = append(fullest, g)
		} else if !g.lost {
			online = append(online, g)
		}
	}
	if fullest != nil && !d.counted && !slices.ContainsFunc(online, func(g group) bool { return g.tag != fullest[0].tag }) {
		if len(online)+1 == len(disks) && online != nil {
			d.text("tag of-fullest "+fullest[0].level, 50, 100, 15, fmt.Sprintf("%s each", fullest[0].tag))
			return
		}
		crowded, online = true, nil
	}
	if crowded {
		disks = slices.DeleteFunc(d.groups(func(a, b *disk) bool { return a.lost && b.lost }), func(g group) bool { return !g.lost })
		disks = append(disks, slices.DeleteFunc(slices.Clone(online), func(g group) bool { return g.added == 0 })...)
		if online != nil {
			disks = append(disks, slices.MinFunc(online, func(a, b group) int { return cmp.Compare(percent(a.used(), a.size), percent(b.used(), b.size)) }))
		}
	}
	for i, g := range slices.Concat(fullest, disks) {
		if slices.ContainsFunc(taken, func(other group) bool { return overlap(g, other) }) {
			continue
		}
		class := "tag " + g.level //text:no
		if i < len(fullest) {
			class += " of-fullest" //text:no
		}
		half := 50 * svgtext.Width("*"+g.tag+"*") / width
		taken = append(taken, g)
		d.text(class, max(g.centre(), half), 100, 15, g.tag)
	}
}

// blockLabels names the blocks of a disk that are large enough.
//
//text:no
func (d *drawing) blockLabels(g group, width, height float64) {
	const lowest, margin = 12, 8 // pixels
	limit := d.onDisk(g.disk, d.limit)
	label := func(fill string, from, to units.Bytes, forms ...string) {
		if from < limit && limit < to && (d.y(from)-d.y(limit))*height/100 >= lowest {
			to = limit // its line would cross the label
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
		if form > 0 && !d.counted { // counts leave no room at the right
			d.add("<text x='100%%' dx='10' y='100%%' dy='%d'>%s</text>", top+15, heading) //text:no
		}
		for _, g := range groups {
			if row > 1 {
				d.add("<line class='grid' x1='%.2f%%' x2='%.2f%%' y1='100%%' y2='100%%' transform='translate(0 %d)'></line>", g.left, g.right, top+2) //text:no
			}
			d.text("disk-name", g.centre(), 100, top+15, forms(g.disk)[form])
		}
		return true
	}
	return false
}

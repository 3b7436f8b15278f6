package plan

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// picture draws the disks of the selected case, or what a service has in their place.
func (v *View) picture() any {
	a := v.answer
	alone := ui.Attrs{"class", ui.If(len(a.Breakdown) == 0, "alone")}
	switch {
	case a.Usage != nil:
		return ui.El("section.plan-picture.padded#picture", v.dimmed(a.Usage.Title), alone, drawPlot(*a.Usage))
	case a.Limits != nil:
		return ui.El("section.plan-picture.padded.svc#picture", v.dimmed("Service limits"), alone, ui.Table(a.Limits))
	case len(a.Cases) == 0:
		return nil
	}
	i := slices.IndexFunc(a.Cases, func(c view.Case) bool { return c.ID == v.shownCase && c.Racks != nil })
	if i < 0 {
		i = max(0, slices.IndexFunc(a.Cases, func(c view.Case) bool { return c.Deciding }))
	}
	shown := &a.Cases[i]
	return ui.El("section.plan-picture#picture", v.dimmed("Disks at their peak"), alone,
		ui.El("div.cases", ui.Attrs{"role", "group", "aria-label", "Case to show"}, ui.Each(a.Cases, func(c view.Case) ui.Node {
			return ui.El("button#case-"+c.ID,
				ui.Attrs{"type", "button", "data-act", actCase, "data-value", c.ID, "aria-pressed", ui.Bool(c.ID == shown.ID), "disabled", ui.If(c.Racks == nil, "true")},
				ui.El("span", c.Label), " ", ui.El("b", ui.Icon(c.Level), c.Figure, " ", ui.Text("small", c.Caption)))
		})),
		ui.El("p#case-why", ui.Attrs{"aria-live", "polite"}, shown.Sentence), ui.Memo(shown, drawDisks), ui.Legend(shown.Legend))
}

// markup collects HTML. A picture has too many elements to build each as a node.
type markup struct{ strings.Builder }

// add is like Fprintf, but escapes the arguments that are strings.
func (m *markup) add(format string, args ...any) {
	for i, arg := range args {
		if text, ok := arg.(string); ok {
			args[i] = html.EscapeString(view.EscapeBidi(text))
		}
	}
	fmt.Fprintf(m, format, args...)
}

// Numbers of disks at which the layout changes.
const few, many = 4, 30

//text:no
func drawDisks(c *view.Case) ui.Node {
	var racks markup
	equal := true
	for _, rack := range c.Racks {
		racks.add(`<div class="rack"><div>`)
		for _, broker := range rack.Brokers {
			racks.add(`<div class="broker"><div>`)
			for _, disk := range broker.Disks {
				racks.disk(disk, c)
				equal = equal && disk.Size == 100
			}
			racks.add(`</div><p>%s</p></div>`, broker.Name)
		}
		racks.add(`</div><p>%s</p></div>`, rack.Name)
	}
	var m markup
	m.add(`<div class="disks %s %s %s" role="img" aria-labelledby="case-why">`,
		cmp.Or(ui.If(c.Disks > many, "dense"), ui.If(c.Disks <= few, "few")), ui.If(len(c.Axis) > 1, "several"), ui.If(!equal, "unequal"))
	m.add(`<div class="scale"><svg><text class="strong" x="-6" dy="4">%s</text>`, c.Capacity)
	if c.Limit > 0 {
		m.add(`<line class="max" x2="100%%" y1="%.1f%%" y2="%.1[1]f%%"></line>`, 100-c.Limit)
		for i, line := range strings.Split(c.LimitLabel, " ") { // below the capacity, if they are close
			m.add(`<text x="-6" y="%.1f%%" dy="%d">%s</text>`, max(100-c.Limit, 8), 4+13*i, line)
		}
	}
	m.add(`</svg><p>%s</p></div>`, strings.Join(c.Axis, "\n"))
	return ui.El("div", app.Raw(m.String()+racks.String()+"</div>"))
}

// Heights in percent of the picture.
const (
	highest  = 110 // of what does not fit; a tip stands for more
	thinnest = 1.8 // of a replica that is drawn on its own
	lowest   = 6   // of a block with a label
)

// disk draws a disk. Its outline is its capacity.
//
//text:no
func (m *markup) disk(d view.Disk, c *view.Case) {
	m.add(`<div class="slot %s %s" title="%s"><svg>`, ui.If(d.Lost, "lost"), ui.If(d.Fullest, "fullest"), d.Title)
	m.box("empty", 0, d.Size)
	top := 0.0
	for _, b := range d.Blocks {
		count := max(b.Replicas, 1)
		if b.Height/float64(count) < thinnest || c.Disks > many {
			count = 1
		}
		each := b.Height / float64(count)
		for i := range min(count, highest) {
			m.box("replica "+b.Class, top+float64(i)*each, top+float64(i+1)*each)
		}
		m.label("run-label on"+strings.TrimPrefix(b.Class, "t"), b.Label, top, min(top+b.Height, d.Room))
		top += b.Height
	}
	m.box("rim", 0, d.Size)
	tag := max(d.Size, min(top, highest))
	if d.Lost {
		tag = 0.84 * d.Size
	} else {
		m.box("excess", d.Room, top)
		m.label("on-excess", d.Excess, d.Room, min(top, highest))
		m.add(`<line class="max" x2="100%%" y1="%.1f%%" y2="%.1[1]f%%"></line>`, 100-d.Size*c.Limit/100)
	}
	if top > highest && !d.Lost {
		m.add(`<svg y="-13.8%%" height="4%%" viewBox="0 0 2 1" preserveAspectRatio="none"><path class="excess" d="M0 1L1 0 2 1z"></path></svg>`)
		tag += 3
	}
	m.add(`<text class="tag %s" x="50%%" y="%.1f%%" dy="-6">%s</text></svg><i>%s</i></div>`, string(d.Level), 100-tag, d.Tag, d.Name)
}

//text:no
func (m *markup) box(class string, from, to float64) {
	if to = min(to, highest); to > from {
		m.add(`<rect class="%s" width="100%%" y="%.2f%%" height="%.2f%%"></rect>`, class, 100-to, to-from)
	}
}

//text:no
func (m *markup) label(class, text string, from, to float64) {
	if text != "" && to-from >= lowest {
		m.add(`<text class="%s" x="50%%" y="%.1f%%" dy="4">%s</text>`, class, 100-(from+to)/2, text)
	}
}

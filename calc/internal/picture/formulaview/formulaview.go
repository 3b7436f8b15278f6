// Package formulaview draws what a service reserves for one topic: the terms of one partition as a bar, and a copy of it for each partition.
package formulaview

import (
	"fmt"
	"html"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Formula is the reservation of a topic.
type Formula struct {
	Terms      brief.ReservedTerms
	Partitions int64
	Units      format.Units
}

// term is one part of the bar.
type term struct {
	fill, name, size string
	bytes            units.Bytes
}

func (f *Formula) terms() []term {
	t := f.Terms
	if t.Fixed > 0 {
		return []term{{"t0", "Fixed for a compacted topic", f.setting(t.Fixed), t.Fixed}}
	}
	indexes := t.Indexes()
	return []term{
		{"t0", "retention.bytes", f.setting(t.Limit), t.Limit},
		{"t1", "segment.bytes", f.setting(t.Segment), t.Segment},
		{"t2", fmt.Sprintf("Indexes of %s", textfmt.Count(t.Segments, "segment", "segments")), f.Units.Size(indexes), indexes},
	}
}

func (f *Formula) setting(size units.Bytes) string { return format.Disk(f.Units, size) }

// Each returns the reservation of one partition.
func (f *Formula) Each() (sum units.Bytes) {
	for _, t := range f.terms() {
		sum += t.bytes
	}
	return sum
}

const line = 18 // the height of a label

// Drawing returns the drawing of a card. A partition that reserves largest has its whole width.
func (f *Formula) Drawing(largest units.Bytes) func(width, height float64) (svg string, used float64) {
	return func(width, height float64) (string, float64) {
		d := &drawing{Formula: f}
		width *= float64(f.Each()) / float64(max(largest, 1))
		barHeight := min(max((height-6*line)*2/3, 2*line), 4*line)
		d.label("figure-text", "start", 0, 0, fmt.Sprintf("One partition: %s", f.Units.Size(f.Each())))
		d.bar(0, line, width, barHeight)
		bottom := d.labelTerms(line, width, barHeight)
		if f.Partitions > 1 {
			d.label("figure-text", "start", 0, bottom+line/2, fmt.Sprintf("× %d partitions", f.Partitions))
			d.copies(bottom+1.5*line, width, barHeight/2)
			bottom += 1.5*line + barHeight/2
		}
		return d.String(), bottom
	}
}

type drawing struct {
	*Formula
	strings.Builder
}

func (d *drawing) share(t term) float64 { return float64(t.bytes) / float64(max(d.Each(), 1)) }

func (d *drawing) bar(x, y, width, height float64) {
	for _, t := range d.terms() {
		d.box(t.fill, x, y, width*d.share(t), height)
		x += width * d.share(t)
	}
}

// labelTerms names each term inside its part of the bar, or else below the bar. It returns the end of the labels.
func (d *drawing) labelTerms(top, width, height float64) (bottom float64) {
	x, bottom := 0.0, top+height+6
	for _, t := range d.terms() {
		room := width * d.share(t)
		if svgtext.Fit(room-4, t.name) != "" {
			d.label("figure-text", "middle", x+room/2, top+height/2-line+2, t.size)
			d.label("", "middle", x+room/2, top+height/2, t.name)
		} else {
			d.box(t.fill, 0, bottom+2, 12, 12)
			d.label("", "start", line, bottom, t.name+": "+t.size)
			bottom += line
		}
		x += room
	}
	return bottom
}

// copies draws the partitions side by side. An ellipsis stands for those that would be too narrow.
func (d *drawing) copies(y, width, height float64) {
	const most = 24
	count := min(d.Partitions, most)
	if count < d.Partitions {
		d.label("", "end", width, y+(height-line)/2, "…")
		width = max(width-line, 0)
	}
	gap := min(4, width/float64(4*count))
	pitch := (width + gap) / float64(count)
	for i := range count {
		d.bar(float64(i)*pitch, y, pitch-gap, height)
	}
}

//text:no
func (d *drawing) box(class string, x, y, width, height float64) {
	fmt.Fprintf(d, "<rect class='%s' x='%.1f' y='%.0f' width='%.1f' height='%.0f'/>", class, x, y, width, height)
}

//text:no
func (d *drawing) label(class, anchor string, x, top float64, text string) {
	fmt.Fprintf(d, "<text class='%s' text-anchor='%s' x='%.0f' y='%.0f'>%s</text>", class, anchor, x, top+12, html.EscapeString(text))
}

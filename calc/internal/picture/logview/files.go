package logview

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// lane draws the retention window and the files on it. The window extends below them.
func (d *drawing) lane(n *Lane, top, height, below float64) {
	line := -1.0
	if n.Limit.Key != "" {
		line = d.x(n.Limit.Line)
		d.path("retained", box(max(line, 0), d.width, top-8, height+8+below))
		if line >= 0 {
			d.path("retention-line", from(line, top-8).down(top+height+below))
		}
	}
	for _, f := range d.stacked(n.Files) {
		left, right := max(d.x(f.Far()), 0), d.x(f.Near)
		gap := min(1.5, (right-left)/6)
		if f.State != Active {
			right -= gap
		}
		d.file(&f, min(left+gap, right-1), right, top, height, line)
	}
}

// narrowest is the width in pixels from which a segment is drawn on its own.
const narrowest = 5

// unstacked divides the stacks whose segments have room to be told apart.
func (d *drawing) unstacked(files []File) (shown []File) {
	for _, f := range files {
		if d.x(f.Near)-d.x(f.Far()) < narrowest*float64(f.Count) {
			shown = append(shown, f)
			continue
		}
		each := f.Bytes / units.Bytes(f.Count)
		for i := units.Bytes(f.Count) - 1; i >= 0; i-- {
			shown = append(shown, File{State: f.State, Base: f.Base, Count: 1, Bytes: each, Near: f.Near + i*each})
		}
	}
	return shown
}

// stacked merges neighbours in one state that are too narrow to tell apart.
func (d *drawing) stacked(files []File) (shown []File) {
	wasThin := false
	for _, f := range files {
		isListing := f.State == Listed || f.State == Lost
		thin := f.State != Active && (f.Count > 1 && !isListing || d.x(f.Near)-d.x(f.Far()) < narrowest)
		if last := len(shown) - 1; thin && wasThin && shown[last].State == f.State {
			shown[last].absorb(&f)
		} else {
			shown = append(shown, f)
		}
		wasThin = thin
	}
	return shown
}

// file draws a sheet with a folded corner, or with an open end while it is written. Left of the line, it is amber.
func (d *drawing) file(f *File, left, right, top, height, line float64) {
	class := classes[f.State]
	width := right - left
	bottom := top + height
	isListing, tall := f.State == Listed || f.State == Lost, height >= 56
	outline, ear := box(left, right, top, height), 0.0
	if f.State == Active {
		outline = from(right, top).across(left).down(bottom).across(right)
	} else if f.Count == 1 && !isListing {
		ear = min(9, width/3, height/4)
		outline = from(left, top).across(right-ear).to(right, top+ear).down(bottom).across(left).closed()
	}
	records := func(class string, until float64) {
		if bar := height / 5; tall && f.Count == 1 && width > 20 && until-left > 9 {
			d.path(class+".records", from(left+7, bottom-7-bar/2).across(min(until, right-5)), "stroke-width", number(bar))
		}
	}
	if f.Count == 1 && f.State < Uploaded {
		d.open("g", "data-segment", strconv.FormatInt(int64(f.Base), 10))
		defer d.close("g")
	}
	d.path(class+".no-edge", outline)
	records(class, right)
	if past := min(line, right-ear/2); past > left && (f.State == Active || f.State == Closed || f.State == Uploaded || f.State == Listed || f.State == Cleaned) {
		d.path(classes[Expired]+".no-edge", box(left, past, top, height))
		records(classes[Expired], past)
	}
	if ear > 4 {
		outline = outline.from(right-ear, top).down(top + ear).across(right)
	}
	d.path(class+".only-edge", outline)

	centre := (left + right) / 2
	baseline := top + height/2 + 4
	count := report.Number(f.Count)
	size := d.log.Size(f.Bytes)
	switch {
	case height < 14 && isListing:
	case f.State == Lost:
		d.text("harm-text", centre, baseline, middle, svgtext.Fit(width-8, "metadata deleted", "deleted")) //text:yes
	case f.State == Listed:
		d.text("", centre, baseline, middle, svgtext.Fit(width-8, fmt.Sprintf("lists %s", segments(f.Count)), fmt.Sprintf("lists %s", count)))
	case f.Count > 1:
		if width > 6 {
			d.path(class+".sheets", from(left+3, top+height/2).across(right-2), "stroke-width", number(height))
		}
		if label := svgtext.Fit(width-24, "*"+segments(f.Count)+"*, "+size, "*"+segments(f.Count)+"*", "*"+count+"*"); label != "" && height >= 18 {
			plate := svgtext.Width(label)/2 + 5
			d.path("plate", box(centre-plate, centre+plate, baseline-13, 18))
			d.text("", centre, baseline, middle, label)
		}
	case tall:
		d.caption(f, left, top, width, height)
	case !d.log.Tiered():
		d.text("", left+7, baseline, start, svgtext.Fit(width-14, size))
	}
}

//text:yes
var stateNames = [...]string{Active: "active", Closed: "closed", Expired: "expired", Deleted: "deleted", Cleaned: "cleaned", Dirty: "dirty", Future: "future"}

// caption writes up to three lines: the size and the state, the name of the file, and its two index files. Those are
// hollow while they are preallocated.
func (d *drawing) caption(f *File, left, top, width, height float64) {
	x, room := left+8, width-12
	if width < 70 {
		x = left + 4
		room = width - 9
	}
	size, state := d.log.Size(f.Bytes), stateNames[f.State]
	first := svgtext.Fit(room-4, "*"+size+"*\u00a0\u00a0"+state)
	second := svgtext.Fit(room, d.log.fileNames(f)...)
	if first == "" {
		first = cmp.Or(svgtext.Fit(room-4, "*"+size+"*"), svgtext.Fit(room, size, d.log.setting(f.Bytes)))
		second = svgtext.Fit(room, state)
	}
	d.text("", x, top+20, start, first)
	last := top + 37
	if height >= 84 {
		d.text("", x, last, start, second)
		last += 17
	}
	if room <= 22 || height < 64 {
		return
	}
	class, used := "index-file", d.log.Size(f.Indexes)
	forms := []string{fmt.Sprintf("indexes: %s", used), used}
	if f.State == Active {
		class = "index-room"
		forms = append([]string{fmt.Sprintf("indexes: %s used, %s preallocated", used, d.log.setting(2*d.config.SegmentIndexBytes))}, forms...)
	}
	for _, at := range []float64{x + .5, x + 10.5} {
		d.path(class, indexIcon(at, last))
	}
	if f.Indexes > 0 {
		d.text("", x+23, last, start, svgtext.Fit(room-24, forms...))
	}
}

// indexIcon returns the outline of a small file that stands on a line of text.
func indexIcon(left, baseline float64) path {
	return from(left, baseline-9.5).across(left+4).to(left+7, baseline-6.5).down(baseline + .5).across(left).closed()
}

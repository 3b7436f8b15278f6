package logview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file draws what is around the files: braces, the arrow, empty space and the axis.

// brace spans a range. Its tips point down, or up if tip is negative.
func (d *drawing) brace(class string, left, right, y, tip float64) {
	if right-left > 3 {
		d.path("brace."+class, from(left+.5, y+tip).down(y).across(right-.5).down(y+tip))
	}
}

func (d *drawing) limitValue(limit Limit) string {
	if limit.BySize {
		return d.log.setting(limit.Size)
	}
	return report.Span(limit.Time)
}

func (d *drawing) limitLabel(limit Limit) string {
	return "`" + limit.Key + "` *" + d.limitValue(limit) + "*"
}

// windowLabel names the limit above its window, and returns where the label starts.
func (d *drawing) windowLabel(limit Limit, top float64) float64 {
	if limit.Key == "" {
		return d.width
	}
	label, line := d.limitLabel(limit), max(d.x(limit.Line), 0)
	centre := min((line+d.width)/2, d.width-svgtext.Width(label)/2)
	d.brace("", line, d.width, top-8, 0)
	d.text("", centre, top-14, middle, label)
	return centre - svgtext.Width(label)/2
}

// braces name the parts of the row, above it.
func (d *drawing) braces(top float64) {
	limit := d.Local.Limit
	if limit.Key == "" && d.config.Compact && d.Wait.Reason != Unpredicted {
		d.cleanerBraces(top)
		return
	}
	room := d.windowLabel(limit, top) - 12
	if limit.Key == "" || len(d.Local.Files) == 0 || d.Local.Files[0].Far() <= limit.Line {
		return
	}
	far := d.Local.Files[0].Far()
	size := "*" + d.log.Size(far-limit.Line) + "*"
	if !limit.BySize && !d.log.isEven() {
		size = "≈\u00a0" + size
	}
	label := svgtext.Fit(room, fmt.Sprintf("%s past retention, still on disk", size), fmt.Sprintf("%s past retention", size), size)
	if limit.BySize {
		label = svgtext.Fit(room, fmt.Sprintf("%s above the limit", size), fmt.Sprintf("%s above", size), "+"+size)
	}
	left := max(d.x(far), 0)
	line := d.x(limit.Line)
	half := svgtext.Width(label) / 2
	d.brace("past-brace", left+1, line-2, top-8, 5)
	d.text("past-text", clamp((left+line)/2, half, room-half), top-14, middle, label)
}

func (d *drawing) cleanerBraces(top float64) {
	for _, part := range []struct {
		state      State
		long, name string
	}{
		{Deleted, "Replaced, still on disk: *%s*", "Replaced"},
		{Cleaned, "Cleaned, one record per key: *%s*", "Cleaned"},
		{Dirty, "Dirty, not cleaned yet: *%s*", "Dirty"},
		{Active, "Active: *%s*", "Active"},
	} {
		files := d.Local.only(part.state)
		if len(files) == 0 {
			continue
		}
		left := max(d.x(files[0].Far()), 0)
		right := d.x(files[len(files)-1].Near)
		size := d.log.Size(d.Local.Bytes(part.state))
		d.brace("", left+1, right-1, top-8, 5)
		d.text("", (left+right)/2, top-14, middle, svgtext.Fit(right-left-4, fmt.Sprintf(part.long, size), part.name+" *"+size+"*", part.name))
	}
}

// arrow draws what must happen first, from a pin on the oldest segment to a line. It is the picture of the sentence.
func (d *drawing) arrow(top, height float64) {
	w, limit := &d.Wait, d.Local.Limit
	bottom := top + height
	y, room := bottom+18, d.width
	pin := d.x(w.Oldest.Near)
	target := pin
	line := d.x(limit.Line) // it continues below the row, so no label may cross it
	var forms []string
	switch {
	case w.Reason == Writing && w.Step != units.Never:
		pin = d.x(w.Oldest.Far())
		target = clamp(d.x(min(w.Oldest.Far()+d.log.written(w.Step-d.At), d.config.SegmentBytes)), 0, pin)
		soon := fmt.Sprintf("rolls in *%s*", d.in(w.Step))
		forms = []string{soon + d.rollCause(), soon, "*" + d.in(w.Step) + "*"}
		d.path("ghost", from(pin, top).across(target).down(y+5).from(target, bottom).across(pin))
	case w.Oldest.State == Future && w.Reason == InFuture:
		forms = []string{"a future timestamp holds back all later segments", "holds back all later ones"}
	case w.Reason == Check && d.log.DailyCleanup:
		forms = []string{"full and expired, waits for *04:00*", "waits for *04:00*"}
	case w.Reason == WithinSize:
		more := d.log.Size(limit.Size - w.Oldest.Near)
		target = max(d.x(limit.Line), 0)
		forms = []string{fmt.Sprintf("this end crosses the line after *%s* of new records", more), fmt.Sprintf("crosses after *%s* more", more), fmt.Sprintf("*%s* more", more)}
	case (w.Reason == WithinTime || w.Reason == InFuture) && w.Step != units.Never:
		soon := d.in(w.Step)
		target = max(d.x(limit.Line), 0)
		forms = []string{fmt.Sprintf("its newest record expires in *%s*", soon), fmt.Sprintf("expires in *%s*", soon), "*" + soon + "*"}
	case w.Reason == Check:
		forms = []string{"waits for the next retention check", "waits for a check"}
	case w.Reason == DeleteDelay:
		forms = []string{"renamed to `.deleted`, space not freed yet", "not freed yet"}
	case w.Reason == Cleaner && w.Cleaner.Waits == sim.WaitsForRatio && w.Cleaner.Clean > 0:
		closed := w.Cleaner.Clean + w.Cleaner.Cleanable
		near := d.Usage.Log - closed
		pin = d.x(near + w.Cleaner.Cleanable)
		target = d.x(near + units.Bytes(float64(closed)*float64(d.leastDirty())/sim.WholeRatio))
		ratio, least := percent(w.Cleaner.Ratio), percent(d.leastDirty())
		forms = []string{fmt.Sprintf("*%s* of the closed segments is dirty; cleaning starts above %s", ratio, least), fmt.Sprintf("*%s* dirty, %s needed", ratio, least), fmt.Sprintf("*%s* dirty", ratio)}
		d.path("retention-line", from(target, bottom).down(y+14))
	default:
		return
	}
	if w.Reason != Writing && w.Step < w.Until && w.Until-d.At < units.Hour && d.in(w.Step) != d.in(w.Until) {
		forms = slices.Insert(forms, 0, fmt.Sprintf("%s, then it waits for a retention check", forms[0]))
	}
	shaft := from(pin, bottom).down(y)
	if pin-target > 1 {
		shaft = shaft.across(target + 1)
	}
	if pin-target > 8 {
		shaft = shaft.from(target+6, y-3.5).to(target+1, y).to(target+6, y+3.5)
	}
	d.path("pointer", shaft)
	d.element("circle.pin", "cx", number(pin), "cy", number(bottom), "r", "4")
	after := pin + 8
	if limit.Key != "" && pin < line && line-pin < room-line && w.Reason != Writing {
		after = line + 6
	} else if limit.Key != "" && pin < line {
		room = line
	}
	right := svgtext.Fit(room-after-4, forms...)
	left := svgtext.Fit(target-8, forms...)
	if len(right) > len(left) || len(right) == len(left) && pin > target {
		d.text("", after, y+4, start, right)
	} else {
		d.text("", target-8, y+4, end, left)
	}
}

// rollCause continues the label of the arrow with the setting that rolls the active segment.
func (d *drawing) rollCause() string {
	switch key := string(d.Wait.RolledBy); {
	case key == "segment.ms" && d.config.MaxSegmentMs() == d.config.SegmentMs:
		return fmt.Sprintf(", when it is %s old (`segment.ms`)", report.Span(d.config.SegmentMs))
	case key == "segment.bytes":
		return ", when it is full (`segment.bytes`)"
	case strings.HasPrefix(key, "segment.index.bytes"):
		return ", when an index is full (`segment.index.bytes`)"
	}
	return ""
}

// spare draws space that is empty now, but reserved or needed later.
func (d *drawing) spare(top, height float64) {
	total, class := d.log.Reserved(), "reserved"
	if total == 0 && d.Wait.Reason == Cleaner && d.Wait.Oldest.State != Active && d.log.answer.Timeline.AtPeak().AwaitingLog > 0 {
		total = d.log.peak()
		class = "ghost"
	}
	if total <= d.Usage.Allocated || d.Wait.Reason == Writing && d.Wait.Step != units.Never && height > 40 { // the outline of the full segment is there
		return
	}
	left := max(d.x(total), 0) + 1
	right := d.x(d.Local.Bytes()) - 2
	size := d.log.Size(total - d.Usage.Allocated)
	forms := []string{fmt.Sprintf("*%s* reserved, but not used", size), fmt.Sprintf("*%s* not used", size), "not used"}
	if d.log.Account == nil {
		forms = []string{fmt.Sprintf("*%s* more at the peak, just after a cleaning", size), fmt.Sprintf("*%s* more at the peak", size),
			fmt.Sprintf("peak: +*%s*", size)}
	}
	if right > left {
		d.path(class, box(left, right, top, height))
		d.text("", (left+right)/2, top+height/2+4, middle, svgtext.Fit(right-left-8, forms...))
	}
}

// terms draws the service's formula in place of the axis, on the row's scale.
func (d *drawing) terms(y float64) {
	terms := d.log.Account.Topics[0].Terms
	position, taken := d.log.Reserved(), 0.0 // taken is where the last label ends
	for i, term := range slices.Backward(terms) {
		left := max(d.x(position), 0)
		right := d.x(position - term.Bytes)
		size := d.log.setting(term.Bytes)
		position -= term.Bytes
		d.brace("", left+1, right-1, y+6, -5)
		forms := []string{fmt.Sprintf("reserved *%s*", size)}
		switch conf.IDOf(term.Keys[0]) {
		case conf.SegmentIndexBytes:
			forms = []string{fmt.Sprintf("indexes *%s*", size), "indexes"} //text:yes
		case conf.SegmentBytes:
			forms = []string{fmt.Sprintf("+ one segment *%s*", size), "+ segment"} //text:yes
		case conf.RetentionBytes:
			forms = []string{"+ `retention.bytes` *" + size + "*", "+ *" + size + "*"} //text:no
		}
		left = max(left, taken)
		room := right - left
		if i > 0 { // a narrow term borrows room from the next one
			room = max(room, d.width/6)
		}
		label := svgtext.Fit(room, forms...)
		x := max(left, (left+right-svgtext.Width(label))/2)
		d.text("", x, y+21, start, label)
		taken = x + svgtext.Width(label) + 8
	}
}

// axis draws ages if the limit is a time and the timestamps are in order, and sizes otherwise.
func (d *drawing) axis(y float64, limit Limit, most units.Bytes) {
	source, files := d.log.source, limit.among
	byAge := limit.Key != "" && !limit.BySize && (d.log.isEven() || source.Stored)
	if limit.Key == "" && source.Stored && !source.Undated && !d.config.Compact {
		byAge, files = true, d.Local.Files
	}
	taken := [][2]float64{{d.width - 42, d.width}}
	label := func(x float64, text string) bool {
		half := svgtext.Width(text) / 2
		centre := max(x, half)
		if x < 0 || slices.ContainsFunc(taken, func(t [2]float64) bool { return t[0]-8 < centre+half && centre-half < t[1]+8 }) {
			return false
		}
		taken = append(taken, [2]float64{centre - half, centre + half})
		d.text("quiet-text", centre, y+16, middle, text)
		return true
	}
	tick := func(position units.Bytes, text string) {
		if x := d.x(position); label(x, text) {
			d.path("axis", from(x, y).down(y+4))
		}
	}
	ageTick := func(age units.Millis) { tick(d.positionOf(age, files), fmt.Sprintf("%s old", report.Span(age))) }
	d.path("grid", from(0, y).across(d.width))
	newest := "newest" //text:yes
	if byAge {
		newest = "now" //text:yes
	}
	d.text("quiet-text", d.width, y+16, end, newest)
	if byAge && limit.Key != "" && (d.folded || source.Stored) {
		ageTick(limit.Time)
	}
	if byAge && source.Stored && d.At == source.Now && d.age() > 0 {
		ageTick(d.age())
	}
	apart := units.Bytes(float64(most) * 96 / d.width)
	switch {
	case d.folded:
		if limit.BySize {
			tick(limit.Line, d.log.setting(limit.Size))
		}
		left, right := d.xs[2], d.xs[1]
		if d.xs[3]-d.xs[4] > right-left { // the second fold is wider
			left, right = d.xs[4], d.xs[3]
		}
		label((left+right)/2, svgtext.Fit(right-left+20, "folded, not to scale", "folded")) //text:yes
	case byAge:
		step := timeStep(d.log.timeFor(apart))
		for age := step; d.positionOf(age, files) <= most && age < 50*step; age += step {
			ageTick(age)
		}
	default:
		step := d.log.sizeStep(apart)
		for position := step; position <= most && position > 0; position += step {
			tick(position, d.log.setting(position))
		}
	}
}

// timeStep returns the smallest round time above least.
func timeStep(least units.Millis) units.Millis {
	const s, m, h = units.Second, units.Minute, units.Hour
	for _, step := range []units.Millis{s, 5 * s, 15 * s, m, 5 * m, 15 * m, 30 * m, h, 2 * h, 6 * h, 12 * h} {
		if step > least {
			return step
		}
	}
	return units.Day * units.Millis(roundAbove(int64(least/units.Day)))
}

// sizeStep returns the smallest round size above least, in the units of the answer.
func (l *Log) sizeStep(least units.Bytes) units.Bytes {
	if l.units.Size(units.GiB) != units.GiB.String() {
		return units.Bytes(roundAbove(int64(least)))
	}
	step := units.Bytes(1)
	for step <= least {
		step *= 2
	}
	return step
}

// roundAbove returns the first number of the series 1, 2, 5, 10, 20 that is above n.
func roundAbove(n int64) int64 {
	for power := int64(1); ; power *= 10 {
		for _, factor := range []int64{1, 2, 5} {
			if power*factor > n {
				return power * factor
			}
		}
	}
}

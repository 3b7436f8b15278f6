package engine

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// drawing collects SVG elements as package chart writes them: x in percent of the width, and y in pixels.
type drawing struct{ strings.Builder }

//text:no
func (w *drawing) rect(class string, x, width, y, height float64) {
	fmt.Fprintf(w, "<rect class='%s' x='%.2f%%' width='%.2f%%' y='%g' height='%g'></rect>", class, x, width, y, height)
}

//text:no
func (w *drawing) line(class string, x1, y1, x2, y2 float64) {
	fmt.Fprintf(w, "<line class='%s' x1='%.2f%%' y1='%.1f' x2='%.2f%%' y2='%.1f'></line>", class, x1, y1, x2, y2)
}

// outline draws the dashed rim of an assumed disk.
//
//text:no
func (w *drawing) outline(width, height float64) {
	fmt.Fprintf(w, "<rect class='axis' fill='none' stroke-dasharray='4 3' width='%.2f%%' y='0.5' height='%g'></rect>", width, height-1)
}

func widthOf(part, whole units.Bytes) float64 { return 100 * float64(part) / float64(max(whole, 1)) }

// text writes a text that starts, ends or is centred dx pixels from x.
//
//text:no
func (w *drawing) text(class, anchor string, x, dx, y float64, content string) {
	fmt.Fprintf(w, "<text class='%s' text-anchor='%s' x='%.2f%%' dx='%g' y='%.1f'>%s</text>", class, anchor, x, dx, y, html.EscapeString(content))
}

// inkOn returns the class of a text on a fill.
func inkOn(class string) string {
	if class == "outside" || class == "wait-many" {
		return "on-dark"
	}
	return "on-light"
}

// bar draws the used space of a log directory, and its forecast peak or what a deletion frees.
// Only a bar on the page is wide enough for labels.
func (s *scanned) bar(d *answer.ScanLogDir, labelled bool) view.Chart {
	const height = 24
	whole, frees := s.scale(), s.frees()
	var shapes, labels drawing
	x, end := 0.0, widthOf(*cmp.Or(d.Capacity, &whole), whole)
	add := func(class, label string, bytes units.Bytes, inset float64) {
		// The width of a character in percent of a bar on a phone, and on a wider screen.
		const narrow, wide = 2.1, 1.15
		width := min(widthOf(bytes, whole), end-x)
		shapes.rect(class, x, width, inset, height-2*inset)
		ink := inkOn(class)
		if length := float64(utf8.RuneCountInString(label) + 1); labelled && length*narrow <= width {
			labels.text(ink, "middle", x+width/2, 0, 16, label)
		} else if labelled && length*wide <= width {
			labels.text(ink+" wide", "middle", x+width/2, 0, 16, label) //text:no
		}
		x += width
	}
	if d.Capacity != nil {
		shapes.rect("room", 0, widthOf(*d.Capacity, whole), 0, height)
	}
	var used units.Bytes
	var spoken []string
	for k, p := range s.parts(afterDeletion(d)) {
		if p.bytes > 0 {
			add(p.class, p.label, p.bytes, 0.5)
			used, spoken = used+p.bytes, append(spoken, s.withSize(d, k, p))
		}
	}
	now := x
	if peak := peakOf(d); d.After != nil {
		label := fmt.Sprintf("Freed %s", s.size(d.After.Freed))
		add("ahead", label, d.After.Freed, 3)
		spoken = append(spoken, label)
	} else if rest := s.perhapsOn(d); rest > 0 && labelled {
		label := fmt.Sprintf("if df is from broker %d", *d.Broker)
		add("perhaps", label, rest, 0.5)
		spoken = append(spoken, fmt.Sprintf("%s more %s", s.size(rest), label))
	} else if peak != nil && *peak > used && !frees {
		label, class := fmt.Sprintf("Peak %s", s.peakText(d)), "ahead"
		if s.level(d) == view.Error {
			class = "ahead fills" //text:no
		}
		add(class, label, *peak-used, 3)
		spoken = append(spoken, label)
	}
	if assumed := s.assumedDisk(); d.Capacity == nil && assumed > used {
		shapes.outline(widthOf(assumed, whole), height)
	}
	shapes.line("l-total", now, -2, now, height+2)
	return view.Chart{Height: height, Wide: true, Summary: strings.Join(spoken, ", "), Plot: shapes.String() + labels.String()}
}

// shownSeries is the part of a log directory's series that the chart shows.
type shownSeries struct {
	to        units.Millis // it starts now, because the segments that would show the past are gone
	times     []units.Millis
	low, high []float64
	lasting   []float64   // if a rise lasts; nil unless that fills the volume
	layers    [][]float64 // in the order of the parts
}

// shownSeriesOf cuts the series soon after the latest time at which the volume is full.
func (s *scanned) shownSeriesOf(d *answer.ScanLogDir) *shownSeries {
	series := d.Series
	c := &shownSeries{to: s.result.Horizon}
	latest := d.FullIn.Latest
	if first := d.FullIn.Earliest; latest == nil && first != nil && d.Verdict != "unknown" { // it may never be full
		latest = new(3 * *first)
	}
	if d.EarlyNotice != nil {
		latest = new(2 * d.EarlyNotice.FullIn)
	}
	if d.Verdict == "full" {
		c.to = min(c.to, 3*units.Day)
	} else if latest != nil {
		for _, round := range []units.Millis{units.Hour, 6 * units.Hour, units.Day, 3 * units.Day, 7 * units.Day, 14 * units.Day, 30 * units.Day, 90 * units.Day} {
			if *latest < round {
				c.to = min(c.to, round)
			}
		}
	}
	c.times = slices.DeleteFunc(slices.Clone(series.Times), func(t units.Millis) bool { return t <= 0 || t >= c.to })
	c.times = slices.Concat([]units.Millis{0}, c.times, []units.Millis{c.to})
	sample := func(values []units.Bytes) (sampled []float64) {
		for _, t := range c.times {
			sampled = append(sampled, valueAt(series.Times, values, t))
		}
		return sampled
	}
	c.low, c.high = sample(series.Low), sample(series.High)
	if series.Lasting != nil {
		c.lasting = sample(series.Lasting)
	}
	parts := s.parts(d)
	c.layers = [][]float64{slices.Repeat([]float64{float64(parts[0].bytes)}, len(c.times)), make([]float64, len(c.times))}
	for _, k := range s.order {
		c.layers = append(c.layers, sample(series.Layers[k]))
	}
	for i := 0; i < len(c.times) && parts[1].bytes > 0; i++ { // the other log directories have the rest
		rest := c.high[i]
		for _, layer := range c.layers {
			rest -= layer[i]
		}
		c.layers[1][i] = max(rest, 0)
	}
	return c
}

// valueAt interpolates a series at a time within it.
func valueAt(times []units.Millis, values []units.Bytes, t units.Millis) float64 {
	i, exact := slices.BinarySearch(times, t)
	if exact || i == 0 || i == len(times) {
		return float64(values[min(i, len(times)-1)])
	}
	return float64(values[i-1]) + float64(values[i]-values[i-1])*float64(t-times[i-1])/float64(times[i]-times[i-1])
}

// The vertical layout of the chart over time, in pixels.
const plotTop, plotBottom, plotHeight = 24.0, 296.0, 320.0

// forecastPlot draws a series.
type forecastPlot struct {
	drawing
	*shownSeries
	top float64 // the bytes at plotTop, where all lines end
}

func (p *forecastPlot) x(t units.Millis) float64 {
	return 100 * float64(t) / float64(max(p.to, 1))
}

func (p *forecastPlot) y(bytes float64) float64 {
	return plotBottom - (plotBottom-plotTop)*min(bytes/p.top, 1)
}

// shape writes a line through the values, or the area between them and lower values.
//
//text:no
func (p *forecastPlot) shape(class string, values, lower []float64) {
	tag, points := "polyline", ""
	for i, t := range p.times {
		points += fmt.Sprintf("%.1f,%.1f ", 10*p.x(t), p.y(values[i]))
	}
	for i, l := range slices.Backward(lower) {
		tag, points = "polygon", points+fmt.Sprintf("%.1f,%.1f ", 10*p.x(p.times[i]), p.y(l))
	}
	fmt.Fprintf(p, "<%s class='%s' vector-effect='non-scaling-stroke' points='%s'></%[1]s>", tag, class, points)
}

// stack writes the layers and the forecast. before is the forecast without the what-ifs, or nil.
//
//text:no
func (p *forecastPlot) stack(parts []part, before []float64) {
	lower := make([]float64, len(p.times))
	fmt.Fprintf(p, "<svg width='100%%' height='%g' viewBox='0 0 1000 %[1]g' preserveAspectRatio='none'>", plotHeight)
	for k, layer := range p.layers {
		upper := make([]float64, len(lower))
		for i := range upper {
			upper[i] = lower[i] + layer[i]
		}
		p.shape(parts[k].class, upper, lower)
		lower = upper
	}
	if before != nil {
		p.shape("l-measured", before, nil)
	}
	if p.lasting != nil {
		p.shape("l-lasting", p.lasting, nil)
	}
	p.shape("band", p.high, p.low)
	p.shape("l-ahead", p.high, nil)
	p.WriteString("</svg>")
}

type usageTick struct {
	bytes float64
	label string
}

// usageTicks returns the quarters of a log directory's capacity. Without one, the ticks reach the highest usage in at most
// four steps of 1, 2 or 5 times a power of ten.
func (s *scanned) usageTicks(d *answer.ScanLogDir, highest units.Bytes) (ticks []usageTick) {
	if d.Capacity != nil {
		for quarter := range units.Bytes(5) {
			ticks = append(ticks, usageTick{float64(*d.Capacity) * float64(quarter) / 4, answer.Percent(quarter, 4)})
		}
		return ticks
	}
	unit := s.result.Units.UnitFor(highest)
	top, step := max(float64(highest)/float64(unit.Size), 1), 0.5
	for i := 0; 4*step < top; i++ {
		step *= [...]float64{2, 2, 2.5}[i%3]
	}
	ticks = []usageTick{{0, "0"}}
	for at := step; at-step < top; at += step {
		ticks = append(ticks, usageTick{at * float64(unit.Size), fmt.Sprintf("%g\u00a0%s", at, unit.Name)}) //text:no
	}
	return ticks
}

// overTime draws the forecast of a log directory, and returns the same as a table. measured is the
// directory without the what-ifs.
func (s *scanned) overTime(d, measured *answer.ScanLogDir) (view.Chart, view.Table) {
	p := &forecastPlot{shownSeries: s.shownSeriesOf(d)}
	var before []float64
	if m := measured.Series; m != nil && !slices.Equal(m.High, d.Series.High) {
		for _, t := range p.times {
			before = append(before, valueAt(m.Times, m.High, t))
		}
	}
	ticks := s.usageTicks(d, units.Bytes(slices.Max(slices.Concat(p.high, before))))
	p.top = ticks[len(ticks)-1].bytes
	var axis drawing
	for _, tick := range ticks {
		axis.text("", "end", 100, -8, p.y(tick.bytes)+4, tick.label)
		p.line("grid", 0, p.y(tick.bytes), 100, p.y(tick.bytes))
	}
	p.stack(s.parts(d), before)
	if d.Capacity != nil {
		s.drawCapacity(p, d)
	}
	byGrowth := s.fillsByGrowth(d)
	if byGrowth {
		p.line("l-lasting", 0, p.y(float64(*afterDeletion(d).VolumeUsed)), p.x(*d.FullIn.Latest), p.y(float64(*d.Capacity)))
	}
	p.line("axis", 0, plotBottom, 100, plotBottom)

	half := p.to / 2
	if half > units.Day {
		half -= half % units.Day
	}
	table := view.Table{Caption: "Usage over time", Columns: view.Columns(1, 2, "Time", "Usage")}
	for _, tick := range []struct {
		at     units.Millis
		anchor string
	}{{0, "start"}, {half, "middle"}, {p.to, "end"}} { //text:no
		x, label := p.x(tick.at), s.timeLabel(tick.at)
		p.line("axis", x, plotBottom, x, plotBottom+4)
		if tick.at == 0 {
			p.text("strong", tick.anchor, x, 0, plotBottom+18, label)
		} else {
			p.text("", tick.anchor, x, 0, plotBottom+18, label)
		}
		table.Rows = append(table.Rows, view.Cells(label, s.usageAt(d, tick.at)))
	}
	if n := d.EarlyNotice; n != nil {
		table.Rows = append(table.Rows, view.Cells(lastingLabel(d), s.noticeTime(d)))
	}
	summary := fmt.Sprintf("Usage of %s.", core.Printable(d.Name))
	for _, row := range table.Rows {
		summary += " " + row[0].Text + ": " + row[1].Text + "."
	}
	c := view.Chart{Height: plotHeight, Wide: d.Capacity == nil, Summary: summary, Labels: axis.String(), Plot: p.String()}
	if before != nil {
		c.Legend = append(c.Legend, view.LegendItem{Label: "As measured", Swatch: lineSwatch("l-measured")})
	}
	if p.lasting != nil {
		c.Legend = append(c.Legend, view.LegendItem{Label: lastingLabel(d), Swatch: lineSwatch("l-lasting")})
	}
	if byGrowth {
		c.Legend = append(c.Legend, view.LegendItem{Label: "At the growth that you entered", Swatch: lineSwatch("l-lasting")})
	}
	return c, table
}

// fillsByGrowth reports whether the growth that was entered fills a volume sooner than its series does.
func (s *scanned) fillsByGrowth(d *answer.ScanLogDir) bool {
	at := d.FullIn.Latest
	return s.settings.Get(view.DiskGrowth) != "" && at != nil && valueAt(d.Series.Times, d.Series.High, *at) < float64(*d.Capacity)
}

//text:no
func lineSwatch(class string) string {
	return fmt.Sprintf("<svg aria-hidden='true'><line class='%s' x2='20' y1='6' y2='6'></line></svg>", class)
}

// lastingLabel names the line of a rise that lasts. It explains the early notice, or else the earliest time.
func lastingLabel(d *answer.ScanLogDir) string {
	switch n := d.EarlyNotice; {
	case n == nil:
		return "At the highest traffic"
	case n.Change == "growth":
		return fmt.Sprintf("If the growth of %s lasts", core.Printable(n.Topic))
	default:
		return fmt.Sprintf("If the rise of %s lasts", core.Printable(n.Topic))
	}
}

// noticeTime says when a log directory with an early notice is full, in the figures of the brief.
func (s *scanned) noticeTime(d *answer.ScanLogDir) string {
	if s.result.IsOld(s.now) {
		return fmt.Sprintf("Full on %s", s.date(d.EarlyNotice.FullIn))
	}
	return fmt.Sprintf("Full in %s", d.EarlyNotice.FullInText())
}

// drawCapacity draws the capacity, and on it the period in which the volume fills up.
func (s *scanned) drawCapacity(p *forecastPlot, d *answer.ScanLogDir) {
	y := p.y(float64(*d.Capacity))
	p.line("capacity", 0, y, 100, y)
	p.text("alarm", "start", 0, 0, y-7, fmt.Sprintf("Full: %s", s.diskSize(*d.Capacity))) //text:yes
	if full := d.FullIn; d.Verdict != "unknown" && full.Earliest != nil && *full.Earliest <= p.to {
		from, to := p.x(*full.Earliest), p.x(min(*cmp.Or(full.Latest, &p.to), p.to))
		p.line("capacity reached", from, y, max(to, from+0.5), y) //text:no
		p.text("alarm", "end", 100, 0, y-7, s.when(d))            //text:no
	} else if n := d.EarlyNotice; n != nil {
		p.line("l-lasting", p.x(n.FullIn), y-5, p.x(n.FullIn), y+5)
		p.text("", "end", 100, 0, y-7, fmt.Sprintf("%s, if it lasts", s.noticeTime(d))) //text:yes
	}
}

func (s *scanned) timeLabel(at units.Millis) string {
	switch old := s.result.IsOld(s.now); {
	case at == 0 && old:
		return "Snapshot"
	case at == 0:
		return "Now"
	case old && at >= units.Day:
		return s.date(at)
	}
	return "+" + view.Span(at)
}

// usageAt returns the usage of a log directory's volume at a time, as a range if it is one.
func (s *scanned) usageAt(d *answer.ScanLogDir, at units.Millis) string {
	text := func(values []units.Bytes) string {
		bytes := units.Bytes(valueAt(d.Series.Times, values, at))
		if d.Capacity != nil && bytes >= *d.Capacity {
			return "full" //text:yes
		}
		return s.size(bytes)
	}
	low, high := text(d.Series.Low), text(d.Series.High)
	if low == high {
		return high
	}
	return fmt.Sprintf("%s to %s", low, high)
}

package logview

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// History is the chart of a stage's sizes over time. Its x positions are percentages, so it has any width.
type History struct {
	chart.Chart
	Title string
	Marks string // SVG elements for the track of the cursor, which is 32 pixels high

	window report.Window
	top    units.Bytes
	change units.Millis // 0 unless it is marked
}

// plotHeight is the height of the history without its time axis.
const plotHeight = 128

type point struct {
	at    units.Millis
	bytes units.Bytes
}

func byBytes(a, b point) int { return cmp.Compare(a.bytes, b.bytes) }

// canReplay reports whether a span of the simulation has few enough events to draw each of them.
func (l *Log) canReplay(span units.Millis) bool {
	const mostEvents = 2000
	t := l.answer.Timeline
	return float64(t.Counts().Events)*float64(span)/float64(max(t.Until(), 1)) <= mostEvents
}

// usageCurve returns the disk usage in a time range, and the events in it if they are few.
func (l *Log) usageCurve(w report.Window) (curve []point, events []Event) {
	const mostSteps = 6000
	t := l.answer.Timeline
	simulation, span := l.seek(w.From).Clone(), w.To
	curve = []point{{w.From, simulation.Usage().Allocated}}
	for steps := 0; l.canReplay(w.To-w.From) && steps < mostSteps; steps++ {
		if next, more := simulation.Next(); !more || next > span {
			return append(curve, point{min(span, t.Until()), simulation.Usage().Allocated}), events
		}
		for _, e := range simulation.StepBefore(span+1, false) {
			if localEvents[e.Kind] != "" {
				events = append(events, Event{At: e.At})
			}
		}
		before := curve[len(curve)-1].bytes
		now := point{simulation.Now(), simulation.Usage().Allocated}
		if now.bytes < before || simulation.Turn() == sim.CleaningTurn {
			curve = append(curve, point{now.at, before})
		}
		curve = append(curve, now)
	}
	curve = curve[:1]
	for _, bucket := range t.Envelope() {
		if w.From < bucket.From && bucket.From < span && !bucket.Allocated.Empty() {
			curve = append(curve, point{min(bucket.To, span), bucket.Allocated.High})
		}
	}
	return curve, nil
}

// remoteCurves returns the size of remote storage over time, the part of it without metadata, and the orphaned part.
func (l *Log) remoteCurves() (total, unlisted, orphaned []point) {
	if c := l.curves; c[0] != nil {
		return c[0], c[1], c[2]
	}
	buckets, danger := l.answer.Timeline.Envelope(), l.danger()
	changes := make([][3]units.Bytes, len(buckets)+1) // of the three curves, in each bucket
	change := func(curve int, at units.Millis, by units.Bytes) {
		i, _ := slices.BinarySearchFunc(buckets, at, func(b sim.Bucket, at units.Millis) int { return cmp.Compare(b.To, at) })
		changes[i][curve] += by
	}
	for i := range danger.Windows {
		w := &danger.Windows[i]
		change(1, w.Lost, w.Log)
		if isOrphaned(&danger, w, units.Never-1) {
			change(0, w.Deleted, w.Log) // it stays, although the simulation deletes it
			change(2, danger.Restart, w.Log)
		} else {
			change(1, w.Deleted, -w.Log)
		}
	}
	var sums [3]units.Bytes

	l.curves = [3][]point{{{}}, {{}}, {{}}}
	for i, bucket := range buckets {
		stored := max(bucket.Remote.High, 0)
		if changes[i][0] > 0 {
			stored = bucket.Remote.Low
		}
		for k := range sums {
			sums[k] += changes[i][k]
			l.curves[k] = append(l.curves[k], point{min(bucket.To, l.answer.Timeline.Until()), sums[k]})
		}
		l.curves[0][i+1].bytes += stored
	}
	return l.remoteCurves()
}

// History draws the sizes in a time range.
func (s *Stage) History(w report.Window) *History {
	today := s.Today
	h := &History{window: w, Title: "Disk usage per partition"}
	var plot, labels canvas
	type level struct {
		bytes        units.Bytes
		class, label string
	}
	var levels []level
	var events []Event
	var layers [][]point
	var states []State
	var tried []point
	line := func(class, label string) {
		var swatch canvas
		swatch.open("svg", "aria-hidden", "true")
		swatch.path(class, from(0, 6).across(20))
		swatch.close("svg")
		h.Legend = append(h.Legend, chart.LegendItem{Swatch: swatch.String(), Label: label})
	}
	if today.Tiered() {
		total, unlisted, orphaned := today.remoteCurves()
		h.Title = "Remote storage per partition"
		layers = [][]point{total, unlisted, orphaned}
		states = []State{Uploaded, AtRisk, Orphaned}
		events = today.remoteEvents()
		if s.hasEffect() && s.Try.Tiered() {
			tried, _, _ = s.Try.remoteCurves()
		} else if s.Try != nil {
			h.Title = "Remote storage per partition, without the change"
		}
	} else {
		curve, marks := today.usageCurve(w)
		layers = [][]point{curve}
		states = []State{Closed}
		events = marks
		if s.Try != nil {
			tried, _ = s.Try.usageCurve(w)
			line("today-curve", "Today")
		}
	}
	if tried != nil {
		settled := slices.IndexFunc(tried, func(p point) bool { return p.at > max(w.To-(w.To-w.From)/4, s.EffectAt) })
		levels = append(levels, level{bytes: highest(s.Try, tried[max(settled, 0):]), class: "try-text"})
		h.top = slices.MaxFunc(tried, byBytes).bytes
		line("try-curve", "Try")
	}
	if s.marksChange() && w.From <= s.ChangedAt && s.ChangedAt <= w.To {
		h.change = s.ChangedAt
	}
	peak := highest(today, layers[0])
	levels = append([]level{{label: "0"}, {bytes: peak}}, levels...)
	limit, name := today.Reserved(), "Reserved"
	if _, size := today.answer.Scenario.Log().LocalRetention(); limit == 0 && !today.Tiered() && today.answer.Timeline.Counts().DeletionsBy.Of(sim.BySize) > 0 {
		limit, name = size, "retention.bytes"
	}
	if limit > 0 {
		levels = append(levels, level{bytes: limit, label: today.setting(limit)})
	}
	h.top = max(slices.MaxFunc(levels, func(a, b level) int { return cmp.Compare(a.bytes, b.bytes) }).bytes, h.top, 1)

	var taken []float64
	for _, l := range levels {
		y := h.y(l.bytes)
		if !slices.ContainsFunc(taken, func(other float64) bool { return math.Abs(y-other) < 14 }) {
			taken = append(taken, y)
			plot.element("line.grid", "x2", "100%", "y1", number(y), "y2", number(y))
			labels.text(l.class, 62, y+4, end, cmp.Or(l.label, today.Size(l.bytes)))
		}
	}
	plot.stretched(plotHeight)
	for i, curve := range layers {
		if slices.MaxFunc(curve, byBytes).bytes > 0 {
			outline := h.path(curve)
			plot.path(classes[states[i]]+".no-edge", outline.down(plotHeight).closed())
			plot.path(classes[states[i]]+".only-edge", outline)
			if today.Tiered() {
				h.Legend = append(h.Legend, legendItem(states[i]))
			}
		}
	}
	if tried != nil {
		plot.path("try-curve", h.path(tried))
	}
	if restart := today.danger().Restart; w.From <= restart && restart <= w.To {
		plot.path("retention-line", from(1000*h.x(restart), 0).down(plotHeight))
		line("retention-line", "Restart")
	} else if limit > 0 {
		plot.path("retention-line", from(0, h.y(limit)).across(1000))
		line("retention-line", name)
	}
	plot.close("svg")
	h.timeAxis(&plot, today.source)
	h.Height = plotHeight + 22
	h.Plot = plot.String()
	h.Labels = labels.String()
	h.Marks = h.marks(events)
	h.Summary = h.Title + ": 0–" + today.Size(peak) + ", " + report.Span(w.To-w.From)
	return h
}

func (h *History) timeAxis(plot *canvas, source *present.Log) {
	from, step := h.window.From-source.Now, timeStep((h.window.To-h.window.From)/8)
	if from > 0 { // the labels are longer
		step = timeStep((h.window.To - h.window.From) / 5)
	}
	for i, at := 0, (from+step-1)/step*step; h.x(source.Now+at) < .96; i, at = i+1, at+step {
		label := report.Span(at)
		switch {
		case at == 0 && source.Stored:
			label = "now" //text:yes
		case at == 0:
			label = "0"
		case from > 0 && step < units.Hour:
			label = report.Clock(at, min(step, units.Minute))
		}
		plot.textAt("quiet-text."+[]string{"", "wide"}[i%2], share(h.x(source.Now+at)), plotHeight+17, middle, label)
	}
}

// highest returns the top of a curve. If the log's peak is only a little higher and later, it returns that.
func highest(l *Log, curve []point) units.Bytes {
	top := slices.MaxFunc(curve, byBytes).bytes
	if !l.Tiered() && l.peak()-top < top/10 {
		return l.peak()
	}
	return top
}

func (h *History) x(at units.Millis) float64 {
	return clamp(float64(at-h.window.From)/float64(max(h.window.To-h.window.From, 1)), 0, 1)
}

func (h *History) y(b units.Bytes) float64 {
	return plotHeight - min(float64(b)/float64(h.top), 1)*(plotHeight-6)
}

// path returns a curve without the points that lie on a straight line between the remaining ones.
func (h *History) path(curve []point) path {
	const tolerance = .2 // pixels
	var b strings.Builder
	curve = curve[max(slices.IndexFunc(curve, func(p point) bool { return p.bytes > 0 })-1, 0):]
	lastX, lastY := 1000*h.x(curve[0].at), float64(plotHeight)
	b.WriteString(string(from(lastX, lastY)))
	// A line from the last point passes all omitted ones if its slope is in this range.
	low := math.Inf(-1)
	high := math.Inf(1)
	for i, p := range curve {
		if i > 0 && curve[i-1].at > h.window.To {
			break
		}
		x, y := 1000*h.x(p.at), h.y(p.bytes)
		if x == lastX && y == lastY {
			continue
		}
		if i+1 < len(curve) && x > lastX && p.at <= h.window.To {
			low = max(low, (y-tolerance-lastY)/(x-lastX))
			high = min(high, (y+tolerance-lastY)/(x-lastX))
			nextX, nextY := 1000*h.x(curve[i+1].at), h.y(curve[i+1].bytes)
			if slope := (nextY - lastY) / (nextX - lastX); low <= slope && slope <= high {
				continue
			}
		}
		b.WriteString(string(path("").to(x, y)))
		lastX, lastY = x, y
		low = math.Inf(-1)
		high = math.Inf(1)
	}
	return path(b.String())
}

func (h *History) marks(events []Event) string {
	const most = 100
	var c canvas
	c.element("line.event-mark", "x2", "100%", "y1", "16", "y2", "16")
	events = slices.DeleteFunc(events, func(e Event) bool { return e.At < h.window.From || e.At > h.window.To })
	for _, e := range events {
		if x := share(h.x(e.At)); len(events) <= most && e.Harms {
			c.element("line.event-mark.harm-mark", "x1", x, "x2", x, "y1", "9", "y2", "23")
		} else if len(events) <= most {
			c.element("line.event-mark", "x1", x, "x2", x, "y1", "12", "y2", "20")
		}
	}
	return c.String()
}

// Cursor draws a row's place in the history, to be laid over the plot. Later time is paler.
func (h *History) Cursor(r *Row) string {
	value := r.Usage.Allocated
	if r.log.Tiered() {
		value = r.Remote.Bytes()
	}
	var c canvas
	x := share(h.x(r.At))
	c.open("svg", "aria-hidden", "true")
	if !r.log.source.Stored { // all of its chart is later
		c.element("rect.later", "x", x, "width", share(1-h.x(r.At)), "height", number(plotHeight+1))
	}
	if h.change != r.At {
		c.WriteString(h.ChangeMark())
	}
	c.element("line.cursor", "x1", x, "x2", x, "y1", "-6", "y2", number(plotHeight))
	c.element("circle.cursor-dot", "cx", x, "cy", number(h.y(value)), "r", "4.5")
	c.close("svg")
	return c.String()
}

// ChangeMark draws the moment of the change, with its name above the plot. It returns "" if that is not marked.
func (h *History) ChangeMark() string {
	if h.change == 0 {
		return ""
	}
	var c canvas
	c.open("svg", "x", share(h.x(h.change)), "overflow", "visible")
	c.path("retention-line", from(0, -16).down(plotHeight))
	if h.x(h.change) > .25 {
		c.text("", -6, -1, end, "*Change*")
	} else {
		c.text("", 6, -1, start, "*Change*")
	}
	c.close("svg")
	return c.String()
}

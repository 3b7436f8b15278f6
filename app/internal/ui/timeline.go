package ui

import (
	"strconv"
	"time"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// Timeline is the widget with the overview, the detail chart, the segments and the cursor.
type Timeline struct {
	page *Page
	data TimelineData

	gesture gesture
	playing bool
	steps   int // events that the cursor still has to move by
}

// TimelineData is what a [Timeline] draws.
type TimelineData struct {
	Title    string // "" omits the title, the range controls and the overview
	Timeline *view.Timeline
	Segments *view.Segments // may be nil
	Cursor   *view.Cursor   // may be nil
	Stale    bool

	Controls any // above the chart
	Overlay  any // over the chart, below the cursor

}

// Actions of the timeline.
const (
	actRange = "range"
	actZoom  = "zoom"
	actPan   = "pan"
	actStep  = "step"
	actPeak  = "peak"
	actPlay  = "play"
	sliderID = "at"
)

// Render draws the timeline.
func (t *Timeline) Render(data TimelineData) Node {
	if t.data = data; data.Timeline == nil {
		return El("section.block.to-come", Attrs{"aria-busy", "true"})
	}
	d := data.Timeline
	t.page.Store.Partition.Drawn = d
	segments := &view.Segments{}
	if data.Segments != nil {
		segments = data.Segments
	}
	var head, overview any
	if data.Title != "" {
		head = El("div.row.split", El("h2#h-time", data.Title), El("div.row",
			Switch("", "Time range", actRange, "", d.Presets, d.Preset),
			El("div.seg-ctl", Attrs{"role", "group", "aria-label", "Zoom and pan"},
				IconButton("", "◂", view.Action{Label: "Earlier", Act: actPan, Value: "-0.5"}),
				IconButton("", "−", view.Action{Label: "Zoom out", Act: actZoom, Value: "2"}),
				IconButton("", "+", view.Action{Label: "Zoom in", Act: actZoom, Value: "0.5"}),
				IconButton("", "▸", view.Action{Label: "Later", Act: actPan, Value: "0.5"}))))
		if d.Preset != view.RangeAll { // otherwise it would repeat the chart
			overview = El("div.overview", Chart(d.Overview)).On("pointerdown", t.onOverview).On("pointermove", t.onOverview)
		}
	}
	return El("section.block#timeline", Attrs{"aria-label", "Disk usage over time"}, head, data.Controls,
		El("figure",
			El("div.drawings", Attrs{"class", If(data.Stale || !t.page.Store.Partition.IsValid(), "stale")}, overview, El("div#chart", Chart(d.Detail))),
			El("div.film", Chart(segments.Chart)),
			data.Overlay,
			t.cursor(d, segments)),
		Legend(d.Detail.Legend, segments.Chart.Legend),
		Text("p.cap", segments.Note),
		When(data.Title != "", El("p.cap#gestures", "Drag the chart to move the cursor. Shift+drag pans, and Ctrl+scroll zooms.")),
	)
}

// At returns the time of the cursor. It is ahead of the engine's response while the user drags.
func (t *Timeline) At() view.Millis {
	w := t.page.Store.Partition.Window()
	switch at := t.page.Store.Partition.Cursor; {
	case w.From <= at && at <= w.To:
		return at
	case t.data.Cursor != nil:
		return max(w.From, min(t.data.Cursor.At, w.To))
	}
	return w.Middle()
}

func (t *Timeline) cursor(d *view.Timeline, segments *view.Segments) Node {
	c, at, w := t.data.Cursor, t.At(), d.Window
	if c == nil {
		c = &view.Cursor{At: -1, Readout: view.Plain("Calculating…")}
	}
	x, height := Percent(max(0, min(w.X(at), 100))), d.Detail.Height+segments.Chart.Height
	// The dashes leave a gap for the labels of the time axis.
	line := Attrs{"x1", x, "x2", x, "y1", Pixels(view.PlotTop), "y2", Pixels(height - 4), "stroke-dasharray", Pixels(d.AxisY+4) + " 18 9999"}
	symbol := "▶"
	if t.playing {
		symbol = "❚❚"
	}
	over := El("div.over#over", Shape("svg", Attrs{"height", Pixels(height), "aria-hidden", "true"},
		Shape("line.cursor-halo", line), Shape("line.cursor", line),
		When(c.At == at, Shape("circle.cursor-dot", Attrs{"cx", x, "cy", Pixels(view.PlotTop + c.Y), "r", "5"}))),
	).On("pointerdown", t.onDown).On("pointermove", t.onMove).On("pointerup", t.onUp).On("pointercancel", t.onUp).On("wheel", t.onWheel)

	return El("div.cursor-box", over,
		El("div.scrub", IconButton(".play#play", symbol, view.Action{Label: "Play", Act: actPlay}, "aria-pressed", Bool(t.playing)),
			Slider(sliderID, "Cursor", w, w.Step(), at, c.Clock)),
		El("div.row.split",
			El("p.readout", El("b#clock", c.Clock), " ", El("span", c.Readout)),
			El("div.row",
				Button("", view.Action{Label: "◂ Event", Act: actStep, Value: "-1"}, "aria-label", "Previous event"),
				Button("", view.Action{Label: "Event ▸", Act: actStep, Value: "1"}, "aria-label", "Next event"),
				Button("", view.Action{Label: "Go to peak", Act: actPeak}))),
	)
}

func (t *Timeline) handle(e Event) bool {
	p := t.page
	number, _ := strconv.ParseFloat(e.Value, 64)
	switch {
	case e.Act == actRange:
		p.Store.Partition.SetPreset(e.Value)
	case e.Act == actZoom:
		p.Store.Partition.Cursor = t.At()
		p.Store.Partition.SetWindow(p.Store.Partition.Window().Zoom(p.Store.Partition.Cursor, number, p.Store.Partition.Drawn.Until))
	case e.Act == actPan:
		p.Store.Partition.SetWindow(p.Store.Partition.Window().Move(number, p.Store.Partition.Drawn.Until))
	case e.Act == actStep:
		t.step(int(number), p.Store.Partition.MoveCursor)
	case e.Act == actPeak:
		p.Store.Partition.MoveCursor(p.Store.Partition.Drawn.PeakAt)
	case e.Act == actPlay:
		t.togglePlay()
	case e.Key != sliderID:
		return false
	case e.Act == ActInput:
		p.Store.Partition.MoveCursor(view.Millis(number))
	case e.Act == ActKey && e.DOM.Get("key").String() == " ":
		e.DOM.PreventDefault()
		t.togglePlay()
	}
	switch e.Act {
	case actRange, actZoom, actPan:
		p.Announce("#chart [role=img]") //text:no
	case actStep, actPeak:
		p.Announce(".readout")
	}
	return true
}

// step finds the event that is n events from the cursor. Presses add up while it is searched for.
func (t *Timeline) step(n int, found func(view.Millis)) {
	t.steps += n
	r := t.page.Store.Partition.Request()
	r.Cursor, r.Index = t.At(), int64(t.steps)
	t.page.Store.Ask(view.EventPanel, r, func(at *view.Millis) {
		t.steps = 0
		found(*at)
	})
}

func (t *Timeline) togglePlay() {
	if t.playing = !t.playing; !t.playing {
		t.page.Announce(".readout")
		return
	}
	if w := t.page.Store.Partition.Window(); t.At() >= w.To {
		t.page.Store.Partition.MoveCursor(w.From)
	}
	t.play(time.Now())
}

// Pause stops the animation.
func (t *Timeline) Pause() { t.playing = false }

// play moves the cursor through the time range in 20 seconds, or by one event per second if the
// user prefers reduced motion.
func (t *Timeline) play(last time.Time) {
	const duration, frame = 20 * time.Second, 25 * time.Millisecond
	p := t.page
	advance := func(to view.Millis) {
		end := p.Store.Partition.Window().To
		if t.playing = t.playing && to > t.At(); t.playing {
			p.Store.Partition.MoveCursor(min(to, end))
			t.playing = to < end
			t.play(time.Now())
		}
	}
	if browser.ReducedMotion() {
		p.Debounce(actPlay, time.Second, func() {
			if t.playing { // after a pause, it would replace a step of the user
				t.step(1, advance)
			}
		})
		return
	}
	p.Debounce(actPlay, frame, func() {
		w := p.Store.Partition.Window()
		advance(t.At() + max(1, view.Millis(float64(w.To-w.From)*min(time.Since(last), 4*frame).Seconds()/duration.Seconds())))
	})
}

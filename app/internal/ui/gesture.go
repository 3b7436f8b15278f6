package ui

import (
	"math"
	"slices"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// gesture is the state of the pointers on the timeline. Dragging the chart moves the cursor,
// dragging the segments pans, and two fingers zoom. A vertical swipe scrolls the page as usual.
type gesture struct {
	pointers []pointer
	window   view.Window // when the number of pointers last changed
	pans     bool
	moved    bool // further than a click does
}

type pointer struct {
	id         int
	start, now browser.Point
}

func (g *gesture) find(e app.Event) int {
	id := e.Get("pointerId").Int()
	return slices.IndexFunc(g.pointers, func(p pointer) bool { return p.id == id })
}

// restart measures further movement from the current positions.
func (g *gesture) restart(w view.Window) {
	for i := range g.pointers {
		g.pointers[i].start = g.pointers[i].now
	}
	g.window = w
}

func (t *Timeline) onChart(at browser.Point) bool {
	return at.Y < t.page.Store.Partition.Drawn.Detail.Height
}

func (t *Timeline) moveCursorTo(at browser.Point) {
	t.page.Store.Partition.MoveCursor(t.page.Store.Partition.Window().At(at.X))
}

func (t *Timeline) onDown(ctx app.Context, e app.Event) {
	g := &t.gesture
	if e.Get("isPrimary").Bool() {
		g.pointers = nil
	}
	if e.Get("button").Int() != 0 || len(g.pointers) == 2 {
		return
	}
	at := browser.PointIn(ctx.JSSrc(), e)
	browser.CapturePointer(ctx.JSSrc(), e)
	g.pointers = append(g.pointers, pointer{id: e.Get("pointerId").Int(), now: at})
	g.restart(t.page.Store.Partition.Window())
	if len(g.pointers) == 1 {
		g.moved, g.pans = false, !t.onChart(at) || e.Get("shiftKey").Bool()
		if !g.pans && e.Get("pointerType").String() != "touch" {
			t.moveCursorTo(at)
		}
	}
}

func (t *Timeline) onMove(ctx app.Context, e app.Event) {
	g := &t.gesture
	i := g.find(e)
	if i < 0 {
		ctx.PreventUpdate()
		return
	}
	p, until := &g.pointers[i], t.page.Store.Partition.Drawn.Until
	p.now = browser.PointIn(ctx.JSSrc(), e)
	g.moved = g.moved || math.Hypot((p.now.X-p.start.X)*p.now.Width, p.now.Y-p.start.Y) >= 4
	switch {
	case !g.moved:
	case len(g.pointers) == 2:
		a, b := g.pointers[0], g.pointers[1]
		factor := max(math.Abs(a.start.X-b.start.X), 0.02) / max(math.Abs(a.now.X-b.now.X), 0.02)
		from, to := (a.start.X+b.start.X)/2, (a.now.X+b.now.X)/2
		t.page.Store.Partition.SetWindow(g.window.Zoom(g.window.At(from), factor, until).Move(from-to, until))
	case g.pans:
		t.page.Store.Partition.SetWindow(g.window.Move(p.start.X-p.now.X, until))
	default:
		t.moveCursorTo(p.now)
	}
}

func (t *Timeline) onUp(_ app.Context, e app.Event) {
	g := &t.gesture
	i := g.find(e)
	if i < 0 {
		return
	}
	if len(g.pointers) == 1 && !g.moved && e.Get("type").String() == "pointerup" {
		t.click(g.pointers[i].now)
	}
	g.pointers = slices.Delete(g.pointers, i, i+1)
	g.restart(t.page.Store.Partition.Window())
}

// click leads to the setting behind an event's label, or moves the cursor.
func (t *Timeline) click(at browser.Point) {
	d := t.page.Store.Partition.Drawn
	if !t.onChart(at) {
		return
	}
	for _, mark := range d.Marks {
		if at.Y < view.PlotTop/2 && math.Abs(mark.X-at.X*100) < 4 && mark.Key != "" {
			t.page.GoTo(store.RowKey(mark.Key))
			return
		}
	}
	t.moveCursorTo(at)
}

// onWheel zooms with Ctrl or ⌘, which is also how trackpads report a pinch. Scrolling sideways pans.
func (t *Timeline) onWheel(ctx app.Context, e app.Event) {
	x, y := e.Get("deltaX").Float(), e.Get("deltaY").Float()
	zooms := e.Get("ctrlKey").Bool() || e.Get("metaKey").Bool()
	if !zooms && math.Abs(x) <= math.Abs(y) {
		ctx.PreventUpdate()
		return
	}
	e.PreventDefault()
	if e.Get("deltaMode").Int() == 1 { // lines
		x, y = x*16, y*16
	}
	at, w, until := browser.PointIn(ctx.JSSrc(), e), t.page.Store.Partition.Window(), t.page.Store.Partition.Drawn.Until
	if zooms {
		t.page.Store.Partition.SetWindow(w.Zoom(w.At(at.X), math.Exp(max(-1, min(y/180, 1))), until))
	} else {
		t.page.Store.Partition.SetWindow(w.Move(x/at.Width, until))
	}
}

// onOverview moves the time range to the pointer.
func (t *Timeline) onOverview(ctx app.Context, e app.Event) {
	if !browser.Pressed(e) {
		ctx.PreventUpdate()
		return
	}
	at, until := browser.PointIn(ctx.JSSrc().Call("querySelector", "[role=img]"), e), t.page.Store.Partition.Drawn.Until
	t.page.Store.Partition.SetWindow(t.page.Store.Partition.Window().Around(view.Window{To: until}.At(at.X), until))
}

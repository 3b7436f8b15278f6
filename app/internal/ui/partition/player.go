package partition

import (
	"math"
	"time"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// player moves the cursor of the row. While it moves, each frame goes straight into the document, and neither the store nor
// the rest of the page changes. They follow when the cursor rests.
type player struct {
	page          *ui.Page
	stage         view.Stage
	window, whole view.Window // the range of the cursor, and the limits of that
	change        view.Window // see [view.Log]
	traced        bool        // see [view.Log]
	rested        view.Millis // where the cursor has last stopped
	scenario      string      // that the zoom belongs to
	frame         *view.Frame
	answered      view.Request // of that frame, without the width: a row that is only being resized is not outdated

	moving, playing bool
	painted         bool        // the document has a frame that go-app does not know of
	at              view.Millis // where the cursor is going
	steps           int         // events that it still has to move by
	glide           *glide
	ticked          time.Time
	visit           int // see ui.Page.Visits
}

// glide is the animation of a step.
type glide struct {
	from, to view.Millis
	began    time.Time
}

const (
	frameTime = 16 * time.Millisecond
	glideTime = 400 * time.Millisecond
	restTime  = 120 * time.Millisecond
	beatTime  = 2500 * time.Millisecond // between two events, if the user prefers reduced motion
)

// request returns the request for a panel of the row.
func (y *player) request() view.Request {
	r := y.page.Store.Partition.Request(view.LogOptions...)
	r.Options, r.Stage = r.Options.With(link.Try, y.page.Store.Partition.ValidTry()), y.stage
	return y.page.Store.Handover.WithScannedLog(r)
}

// logRequest returns the request for what is the same at any cursor and width.
func (y *player) logRequest() view.Request {
	r := y.request()
	r.Stage = view.Stage{Zoom: y.stage.Zoom}
	return r
}

// hasRow reports whether the input describes a log to draw.
func (y *player) hasRow() bool { return y.frame != nil && y.frame.Parts[view.PartToday] != "" }

// use requests the row for the current render. The result has no data until there is a frame too.
func (y *player) use(p *ui.Page) store.Result[view.Log] {
	if y.page = p; y.visit != p.Visits { // another link was opened
		*y = player{page: p, stage: view.Stage{Width: y.stage.Width, Height: y.stage.Height}, frame: y.frame, painted: y.painted, visit: p.Visits}
	}
	if scenario := link.Encode(p.Store.Partition.Valid); scenario != y.scenario {
		y.scenario, y.stage.Zoom = scenario, view.Window{}
	}
	if y.frame != nil { // the first frame has every width, as in the prerendered page
		y.measure()
	}
	log := p.Store.Use(view.LogPanel, y.logRequest())

	r := y.request()
	r.Cursor, r.Range, r.Options = p.Store.Partition.Cursor, p.Store.Partition.Range, append(r.Options, p.Store.Partition.Options.Only(link.Record)...)
	frame := p.Store.Use(view.FramePanel, r)
	p.Store.BeforeRender(view.FramePanel, r, y.arrive)
	if frame.Data == nil || log.Data == nil {
		y.frame, log.Data = nil, nil
		return log
	}
	y.window, y.whole, y.traced, y.rested = log.Data.Window, log.Data.Whole, log.Data.Traced, frame.Data.At
	y.change = log.Data.Change
	if y.frame == nil || !y.moving && !frame.Stale {
		y.frame, y.at = frame.Data, frame.Data.At
	}
	if !log.Stale && !frame.Stale && (y.at < y.window.From || y.at > y.window.To) && y.stage.Zoom != y.whole {
		y.stage.Zoom = y.whole
		p.AfterRender(func() { p.Dispatch(func() {}) })
	}
	p.AfterRender(y.rendered)
	if r.Stage.Width = 0; !frame.Stale {
		y.answered = r
	}
	log.Stale = log.Stale || frame.Stale && p.Store.Partition.Cursor == view.AutoCursor && !store.SameRequest(r, y.answered)
	return log
}

// arrive shows the row for new input at once, because rendering the page takes longer than simulating it.
func (y *player) arrive(frame *view.Frame) {
	if y.frame != nil && !y.moving {
		y.frame, y.at = frame, frame.At
		y.paint()
	}
}

// measure reads the width of the row, and reports whether it has changed.
func (y *player) measure() bool {
	width, old := browser.Width(view.PartToday), y.stage.Width
	if width > 0 {
		y.stage.Width = width
	}
	return y.stage.Width != old
}

func (y *player) rendered() {
	if y.painted {
		y.paint()
		y.painted = y.moving
	}
	if y.measure() {
		y.page.Dispatch(func() {})
	}
}

func (y *player) paint() {
	for id, html := range y.frame.Parts {
		browser.SetHTML(id, html)
	}
	browser.SetSlider(sliderID, ui.Int(y.at), y.frame.Clock)
	y.painted = true
}

// ask requests the frame at the cursor, unless one is on its way. The newest position is requested when that has arrived.
func (y *player) ask() {
	y.moving = true
	if y.page.Store.IsAsking(view.MovePanel) {
		return
	}
	r, at, steps, visit := y.request(), y.at, y.steps, y.visit
	r.Cursor, r.Index, y.steps, y.ticked = at, int64(steps), 0, time.Now()
	y.page.Store.Ask(view.MovePanel, r, func(frame *view.Frame) {
		if visit != y.page.Visits || y.frame == nil {
			return
		}
		moved := y.at != at || y.steps != 0
		if steps != 0 && y.at == at {
			if y.at = frame.At; y.steps == 0 && !y.playing && !browser.ReducedMotion() && frame.At <= y.window.To {
				y.glide = &glide{y.frame.At, frame.At, time.Now()}
				y.tick()
				return
			}
		}
		y.frame = frame
		y.paint()
		y.next(moved)
	})
}

// next continues after a frame.
func (y *player) next(moved bool) {
	switch {
	case moved:
		y.ask()
	case y.playing && (y.at >= y.window.To || y.isAtEffect()):
		y.playing = false
		y.rest()
	case y.playing && browser.ReducedMotion():
		y.page.After("frame", beatTime, y.tick)
	case y.playing || y.glide != nil:
		y.page.After("frame", frameTime-time.Since(y.ticked), y.tick)
	default:
		y.rest()
	}
}

// tick advances an animation by one frame.
func (y *player) tick() {
	const longestFrame = 100 * time.Millisecond
	switch g := y.glide; {
	case y.frame == nil || y.visit != y.page.Visits:
		return
	case g != nil:
		left := 1 - min(time.Since(g.began).Seconds()/glideTime.Seconds(), 1)
		if y.at = g.to - view.Millis(float64(g.to-g.from)*math.Pow(left, 3)); left == 0 {
			y.glide = nil
		}
	case !y.playing:
		y.rest()
		return
	case browser.ReducedMotion():
		y.at = min(y.frame.Next, y.window.To)
	default:
		y.at = min(y.at+max(1, view.Millis(float64(y.frame.Pace)*min(time.Since(y.ticked), longestFrame).Seconds())), y.frame.Next, y.window.To)
	}
	y.ask()
}

// rest passes the cursor to the store, unless it moves again soon.
func (y *player) rest() {
	y.page.Debounce(ui.CursorTimer, restTime, func() {
		if y.playing || y.glide != nil || y.page.Store.IsAsking(view.MovePanel) || !y.moving || y.visit != y.page.Visits {
			return
		}
		y.moving = false
		y.page.Store.Partition.PlaceCursor(y.at)
		y.page.Announce("#" + view.PartClock + ", #" + view.PartWhy) //text:no
	})
}

// jump moves the cursor to a time. It stops playback, which needs a render.
func (y *player) jump(at view.Millis) {
	if y.playing {
		y.page.Dispatch(func() {})
	}
	y.playing, y.glide, y.steps, y.at = false, nil, 0, max(y.window.From, min(at, y.window.To))
	browser.SetBusy(true)
	y.ask()
}

// step moves the cursor by some events.
func (y *player) step(n int) {
	if y.glide != nil {
		y.at = y.glide.to
	}
	y.playing, y.glide = false, nil
	y.steps += n
	y.ask()
}

func (y *player) togglePlay() {
	if y.playing, y.glide = !y.playing, nil; y.playing && y.isAtEffect() {
		y.at = max(y.change.From, y.window.From)
	} else if y.playing && y.at >= y.window.To {
		y.at = y.window.From
	}
	if y.ticked = time.Now(); y.playing && y.at == y.frame.At {
		y.tick()
	} else {
		y.ask()
	}
}

// zoom multiplies the length of the cursor's range. The cursor keeps its place in it.
func (y *player) zoom(factor float64) {
	start := y.whole.From
	w := view.Window{From: y.window.From - start, To: y.window.To - start}.Zoom(y.at-start, factor, y.whole.To-start)
	y.stage.Zoom = view.Window{From: start + w.From, To: start + w.To}
}

// isAtEffect reports whether the cursor is where the last old segment of Try is gone.
func (y *player) isAtEffect() bool { return y.change.From < y.change.To && y.at == y.change.To }

// showEffect moves the cursor there. The range without a zoom includes it.
func (y *player) showEffect() {
	y.stage.Zoom, y.window = view.Window{}, y.whole
	y.jump(y.change.To)
}

// followTry prepares for another change. A cursor that the user or a link has set stays, but not one that a replay has left.
func (y *player) followTry() {
	if y.playing || y.isAtEffect() || y.page.Store.Partition.Cursor == view.AutoCursor && !y.moving {
		y.rewind()
	}
}

// rewind returns to the opening moment.
func (y *player) rewind() {
	y.playing, y.moving, y.glide, y.stage.Zoom = false, false, nil, view.Window{}
	y.page.Store.Partition.Cursor = view.AutoCursor
}

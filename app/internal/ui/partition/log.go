package partition

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// The controls of the row.
const (
	sliderID   = "log-at"
	actPlayLog = "log-play"
	actStepLog = "log-step"
	actZoomLog = "log-zoom"
)

// part returns the element with a part of the frame. The player replaces its content while the cursor moves.
func (v *View) part(tag, id, attributes string) ui.Node {
	return app.Raw("<" + tag + " id='" + id + "'" + attributes + ">" + v.player.frame.Parts[id] + "</" + tag + ">") //text:no
}

// row returns a drawn row, which the element with the ID label describes.
func (v *View) row(id, label string) ui.Node {
	return v.part("div", id, " role='img' aria-labelledby='"+label+"'") //text:no
}

//text:no
func symbol(path string) ui.Node {
	return app.Raw("<svg viewBox='0 0 12 12' aria-hidden='true'><path d='" + path + "'></path></svg>")
}

//text:no
const playSymbol, pauseSymbol, backSymbol, nextSymbol = "M2 .5v11L11 6z", "M2 1h3v10H2zM7 1h3v10H7z", "M1 1h2v10H1zM11 1v10L4 6z", "M9 1h2v10H9zM1 1v10l7-5z"

// figure draws the sentence, the row and its controls. offers are the fixes that can be tried. Without them, it has only today's row.
func (v *View) figure(p *ui.Page, result store.Result[view.Log], offers any) ui.Node {
	log := result.Data
	if log == nil {
		return ui.El("section.to-come", ui.Attrs{"aria-busy", "true"})
	}
	note := ui.Text("p.cap#log-note", log.Note)
	if !v.player.hasRow() {
		return v.withoutLog(p, log.Note, offers)
	}
	var head, tried, history any
	if offers != nil {
		head = ui.El("div.lane-head", ui.El("p", ui.El("b.pill.today", cmp.Or(ui.If(log.Illustration, "Illustration"), "Today")), v.part("span", view.PartTodayTotal, "")), ui.Legend(log.Legend))
		tried = v.triedRow(p, log.Try, offers)
		if p.Embed == nil || !p.Embed.Has(link.PartLog) {
			history = v.history(log)
		}
	}
	return ui.El("figure.log#log", ui.Attrs{"aria-label", "The partition's files over time", "class", ui.If(result.Stale || !p.Store.Partition.IsValid(), "stale")},
		v.part("p", view.PartWhy, ""), head,
		ui.El("div", v.row(view.PartToday, view.PartWhy)).On("click", v.onSegment),
		note, tried,
		ui.When(log.Window.From < log.Window.To, ui.El("div.time", v.transport(log), history)))
}

// withoutLog says why no log is drawn.
func (v *View) withoutLog(p *ui.Page, note string, offers any) ui.Node {
	return ui.El("div.log#log", ui.Text("p#log-note", note), ui.When(offers != nil, v.triedRow(p, nil, offers)))
}

func (v *View) triedRow(p *ui.Page, trial *view.Trial, offers any) any {
	shown := trial != nil && trial.Problem == "" && p.Store.Partition.ValidTry() != "" && v.player.frame.Parts[view.PartTry] != ""
	var outcome, row any
	if shown {
		outcome, row = ui.El("p.outcome", v.part("span", view.PartTryTotal, ""), caution(trial)), v.row(view.PartTry, view.PartTryTotal)
	}
	return []any{ui.El("div.lane-head.tried", ui.El("p#offers", ui.El("b.pill", "Try"), offers), outcome), row}
}

// caution labels a trial that deletes records or needs a restart.
func caution(t *view.Trial) any {
	return ui.When(t.Caution != "", ui.El("span.caution", ui.Attrs{"class", ui.If(t.LosesData, "bad")},
		ui.Icon(cmp.Or(view.Level(ui.If(t.LosesData, string(view.Error))), view.Warning)), view.Capitalize(t.Caution)))
}

// showsFixes reports whether there are fixes, and nothing else is tried. Beside another trial, they would seem to be that.
func showsFixes(p *ui.Page, fixes []view.Action) bool {
	return slices.ContainsFunc(fixes, func(fix view.Action) bool {
		return p.Store.Partition.ValidTry() == "" || p.Store.Partition.IsTried(link.Decode(fix.Value))
	})
}

// offers draws the head of the tried row: a button for each fix, or else what is tried.
func offers(p *ui.Page, fixes []view.Action, stale bool) any {
	switch {
	case showsFixes(p, fixes):
		return ui.Each(fixes, func(fix view.Action) ui.Node {
			return fixButton(p, fix, stale, ui.If(fix.MayCost, strings.ReplaceAll(fix.Effect, " %", "\u00a0%")))
		})
	case p.Store.Partition.ValidTry() == "":
		return ui.El("span.cap", "Enter a value under Try to compare it with today.")
	}
	return ui.Each(p.Store.Partition.Tried(), func(change view.Pair) ui.Node {
		return ui.El("code", view.EscapeBidi(change.Key+"="+view.Clip(cmp.Or(change.Value, "Not set"))))
	})
}

// fixButton disables the fix of a stale brief, which was verified for other input. note follows its label, unless it is "".
func fixButton(p *ui.Page, fix view.Action, stale bool, note string) ui.Node {
	return ui.NotedButton(fix, note, "aria-pressed", ui.Bool(p.Store.Partition.IsTried(link.Decode(fix.Value))), "aria-disabled", ui.If(stale, "true"),
		"aria-label", view.EscapeBidi(strings.TrimSpace(fmt.Sprintf("Try %s %s", fix.Label, note))), "title", fix.Effect)
}

// fixRow draws the fixes below the headline, each with its effect and its caution.
func fixRow(p *ui.Page, fixes []view.Action, stale bool) ui.Node {
	return ui.El("div.plan-fixes", ui.El("div#fixes", ui.El("b.pill", "Try"), ui.El("ul", ui.Each(fixes, func(fix view.Action) ui.Node {
		return ui.El("li.fix", fixButton(p, fix, stale, ""), ui.Text("span", fix.Effect))
	}))))
}

func (v *View) transport(log *view.Log) any {
	y := &v.player
	button := func(id, act, value, label string, content ...any) ui.Node {
		return ui.El("button#"+id, ui.Attrs{"type", "button", "data-act", act, "data-value", value, "aria-label", label}, content)
	}
	play, label := playSymbol, "Play"
	if y.playing {
		play, label = pauseSymbol, "Pause"
	} else if y.isAtEffect() {
		label = "Replay"
	}
	slider := ui.El("input", ui.Attrs{"id", sliderID, "type", "range", "min", ui.Int(log.Window.From), "max", ui.Int(log.Window.To), "data-text", "[" + ui.Int(y.at) + "]", "VALUE", ui.Int(y.at),
		"aria-label", "Time. Arrow keys step through events, and Space starts or pauses the animation.", "aria-valuetext", y.frame.Clock})
	return []any{
		ui.El("div.transport",
			button(actPlayLog, actPlayLog, "", label, symbol(play), ui.El("span", label)),
			button("log-back", actStepLog, "-1", "Previous event", symbol(backSymbol)),
			button("log-next", actStepLog, "1", "Next event", ui.El("span", "Next event"), symbol(nextSymbol)),
			v.part("p", view.PartComing, ""),
			ui.El("p.clock", v.part("span", view.PartClock, ""))),
		ui.El("div.track", app.Raw("<svg aria-hidden='true'>"+log.Marks+"</svg>"), slider.On("input", v.onSlider).On("keydown", v.onSliderKey)), //text:no
	}
}

func (v *View) history(log *view.Log) any {
	return []any{
		ui.El("div.history", ui.El("div#log-chart", ui.Chart(log.History)),
			ui.El("div.history-cursor", v.part("div", view.PartCursor, "")).On("pointerdown", v.onHistory).On("pointermove", v.onHistory)),
		ui.El("div.lane-head", ui.El("p.cap", log.Title), ui.Legend(log.History.Legend),
			ui.El("div.seg-ctl.zoom", ui.Attrs{"role", "group", "aria-label", "Zoom"},
				ui.IconButton("#log-zoom-out", "−", view.Action{Label: "Zoom out", Act: actZoomLog, Value: "4"}),
				ui.IconButton("#log-zoom-in", "+", view.Action{Label: "Zoom in", Act: actZoomLog, Value: "0.25"}))),
	}
}

func (v *View) onSlider(ctx app.Context, _ app.Event) {
	ctx.PreventUpdate()
	at, _ := strconv.ParseFloat(browser.Value(sliderID), 64)
	v.player.jump(view.Millis(at))
}

// onSliderKey steps through events. Home, End, Page Up and Page Down are the browser's.
func (v *View) onSliderKey(_ app.Context, e app.Event) {
	key := e.Get("key").String()
	if by := map[string]int{"ArrowRight": 1, "ArrowUp": 1, "ArrowLeft": -1, "ArrowDown": -1}[key]; by != 0 || key == " " {
		e.PreventDefault()
		e.Call("stopPropagation")
		browser.SetBusy(true)
		if by == 0 {
			v.player.togglePlay()
		} else {
			v.player.step(by)
		}
	}
}

func (v *View) onHistory(ctx app.Context, e app.Event) {
	ctx.PreventUpdate()
	if browser.Pressed(e) {
		browser.CapturePointer(ctx.JSSrc(), e)
		v.player.jump(v.player.window.At(browser.PointIn(ctx.JSSrc(), e).X))
	}
}

// onSegment opens the steps of the segment that was clicked.
func (v *View) onSegment(ctx app.Context, e app.Event) {
	_, text := browser.Closest(e, "data-segment")
	base, err := strconv.ParseInt(text, 10, 64)
	if p := v.player.page; err != nil || p.Embed != nil || !v.player.traced {
		ctx.PreventUpdate()
	} else {
		e.Call("stopPropagation")
		v.player.jump(v.player.at)
		v.explain(p, base)
		p.Unfold(detailFold)
	}
}

func (v *View) handleLog(p *ui.Page, e ui.Event) bool {
	switch {
	case e.Act == actPlayLog:
		v.player.togglePlay()
	case e.Act == actStepLog:
		n, _ := strconv.Atoi(e.Value)
		v.player.step(n)
	case e.Act == actZoomLog:
		factor, _ := strconv.ParseFloat(e.Value, 64)
		v.player.zoom(factor)
		p.Announce("#log-chart [role=img]") //text:no
	case e.Act == view.ActShowEffect:
		v.player.showEffect()
		p.Focus(actPlayLog) // the button disappears
	case e.Act == ui.ActInput && v.player.page != nil && strings.HasPrefix(e.Key, store.TryPrefix):
		v.player.followTry()
		return false
	case e.Act == ui.ActInput && v.player.page != nil && (e.Key == store.OldestRecord || slices.Contains(view.SizeKeys, e.Key)):
		v.player.rewind()
		return false
	case e.Act == view.ActFix && p.Embed == nil:
		v.player.followTry()
		return p.Store.Partition.TryFix(link.Decode(e.Value))
	case e.Act == ui.ActInput && p.Store.Partition.Cursor == view.AutoCursor && v.player.frame != nil && !p.Store.Partition.CursorInLink() && e.Key == link.Record:
		p.Store.Partition.Cursor = v.player.at // without a cursor, a link with a record means the peak
		return false
	default:
		return false
	}
	return true
}

// logPart draws the row for an embedded page, below its headline. height limits the row, unless it is 0.
func (v *View) logPart(p *ui.Page, height int) any {
	v.player.stage.Height = height
	log := v.player.use(p)
	result, stale := topBrief(p, view.Result{})
	if log.Data == nil {
		return v.figure(p, log, nil)
	}
	var tried any
	if p.Store.Partition.ValidTry() != "" && p.Embed.Has(link.PartForm) { // the log alone has a frame without room for it
		tried = offers(p, nil, false)
	}
	figure := any(v.figure(p, log, tried))
	if log.Data.Instance != nil && !v.player.hasRow() {
		figure = instance(p, log, tried)
	}
	return ui.El("div.embedded-log", ui.Attrs{"class", ui.If(stale || !p.Store.Partition.IsValid(), "old")},
		ui.El("div.headline#sentence", ui.Attrs{"data-verdict", result.Status}, ui.El("p.title", ui.Icon(result.Level), result.Headline)), figure)
}

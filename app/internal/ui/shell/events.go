package shell

import (
	"cmp"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Actions of the shell's own buttons.
const (
	actSkip   = "skip"
	actUndo   = "undo"
	actRedo   = "redo"
	actTheme  = "theme"
	actUpdate = "update"
)

// root returns the outermost element, which receives the events of all buttons and fields.
func (sh *Shell) root(selector string, content ...any) ui.Node {
	e := ui.El(selector, content...).On("click", sh.onClick).On("input", sh.onInput).On("keydown", sh.onKey).On("submit", sh.onSubmit).
		On("focusout", sh.onLeave)
	if sh.Page.Embed == nil {
		e = e.On("dragover", sh.onDrag).On("drop", sh.onDrag)
	}
	return e
}

func (sh *Shell) onClick(ctx app.Context, e app.Event) {
	if _, fragment := browser.Closest(e, "data-link"); fragment != "" {
		e.Call("stopPropagation") // go-app would follow the link too
		if !e.Get("ctrlKey").Bool() && !e.Get("metaKey").Bool() && !e.Get("shiftKey").Bool() {
			e.PreventDefault()
			browser.SetBusy(true)
			browser.HidePopovers()
			sh.paste.Close()
			sh.Page.Follow(strings.TrimPrefix(fragment, "#"))
			sh.fallback = "answer"
		}
		return
	}
	button, act := browser.Closest(e, "data-act")
	if act == "" || act == view.ActFix && browser.Attribute(button, "aria-disabled") != "" {
		ctx.PreventUpdate()
		return
	}
	event := ui.Event{Act: act, Key: browser.Attribute(button, "data-key"), Value: browser.Attribute(button, "data-value"), DOM: e}
	// A button often disappears with what it changes. A keyboard user must not be left without focus.
	if e.Get("detail").Int() == 0 && act != view.ActGo && act != view.ActUnfold {
		sh.fallback = cmp.Or(map[string]string{actUndo: actRedo, actRedo: actUndo}[act], view.FieldID(event.Key))
		if _, id := browser.Closest(e, "data-focus-after"); id != "" {
			sh.Page.Focus(id)
		}
	}
	sh.handle(event)
}

func fieldEvent(act string, e app.Event) ui.Event {
	field := e.Get("target")
	event := ui.Event{Act: act, Key: browser.Attribute(field, "name"), DOM: e}
	if event.Key != "" {
		event.Value = browser.Text(field.Get("value"))
		if event.Value == ui.EmptyChoice && field.Get("type").String() != "text" {
			event.Value = ""
		}
	}
	return event
}

func (sh *Shell) onInput(ctx app.Context, e app.Event) {
	defer browser.MarkRead(e)
	event := fieldEvent(ui.ActInput, e)
	event.Value = sh.readField(event)
	if event.Key == "" || sh.Page.RunInputHandler(func() { sh.handle(event) }) {
		ctx.PreventUpdate()
		sh.keepInputSoon()
	}
}

func (sh *Shell) onKey(ctx app.Context, e app.Event) {
	event := fieldEvent(ui.ActKey, e)
	switch key := browser.Text(e.Get("key")); {
	case event.Key == "" || !strings.Contains("|ArrowUp|ArrowDown|PageUp|PageDown| |", "|"+key+"|"):
		ctx.PreventUpdate()
	case strings.HasPrefix(key, "Arrow"): // it steps from the value, and the field then shows the new one
		event.Value = sh.readField(event)
		sh.Page.Store.EndTyping()
		sh.handle(event)
	default:
		sh.handle(event)
	}
}

func (sh *Shell) onSubmit(_ app.Context, e app.Event) { e.PreventDefault() }

// onDrag accepts files and folders that are dropped anywhere on the page.
func (sh *Shell) onDrag(ctx app.Context, e app.Event) {
	transfer := e.Get("dataTransfer")
	hasFiles := transfer.Truthy() && transfer.Get("types").Call("includes", "Files").Bool() //text:no
	if hasFiles {
		e.PreventDefault()
	}
	if hasFiles && e.Get("type").String() == "drop" {
		browser.SetBusy(true)
		sh.paste.ReadDropped(transfer)
	} else {
		ctx.PreventUpdate()
	}
}

// onToggle tracks which disclosures, popovers and dialogs are open.
func (sh *Shell) onToggle(e app.Event) {
	if element := e.Get("target"); element.Get("isConnected").Truthy() {
		sh.Page.Toggled(browser.Attribute(element, "id"), element.Call("matches", "[open], :popover-open").Bool())
	}
}

// handle offers an event to the dialogs, the view and the widgets, and otherwise applies it to the store.
func (sh *Shell) handle(e ui.Event) {
	browser.SetBusy(true)
	p := sh.Page
	if sh.card.Handle(p, e) || sh.paste.Handle(p, e) || sh.menu.Handle(p, e) || sh.share.Handle(p, e) || sh.tab(sh.Page.Store.ViewName()).View.Handle(p, e) || p.Handle(e) {
		return
	}
	switch e.Act {
	case ui.ActInput:
		sh.Page.Store.Set(e.Key, e.Value)
	case view.ActSet:
		sh.Page.Store.Apply(view.Pair{Key: e.Key, Value: e.Value})
	case view.ActApply, view.ActFix:
		sh.Page.Store.Apply(link.Decode(e.Value)...)
	case view.ActReset:
		sh.Page.Store.Reset(e.Key)
	case ui.ActResetAll:
		sh.Page.Store.ResetAll()
		sh.Page.FoldSettings()
	case view.ActShareTopics:
		sh.Page.OpenPlan(sh.Page.Store.Handover.PartitionAsPlan(link.ListOf(e.Key)))
	case view.ActRename:
		sh.Page.Store.Rename(e.Key, e.Value)
	case view.ActGo:
		sh.Page.GoTo(e.Key)
	case view.ActUnfold:
		sh.Page.Unfold(e.Key)
	case view.ActHelp:
		sh.help = e.Key
		field := e.DOM.Get("target").Call("closest", ".field")
		sh.Page.AfterRender(func() { browser.ShowPopover("help", field) })
	case view.ActStop:
		sh.Page.Store.Stop()
	case view.ActResume:
		sh.Page.Store.Resume()
	case view.ActForget:
		sh.Page.Store.LinkProblems = nil
	case ui.ActClose:
		browser.CloseDialog(e.Key)
	case actUndo:
		sh.Page.Store.Undo()
	case actRedo:
		sh.Page.Store.Redo()
	case actTheme:
		browser.SetTheme(e.Value)
	case actUpdate:
		browser.Update()
	case actSkip:
		e.DOM.PreventDefault() // following the link would replace the scenario in the address
		e.DOM.Call("stopPropagation")
		browser.Focus("answer")
	}
}

package ui

import (
	"cmp"
	"slices"
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Repository is the address of the source code.
const Repository = "https://github.com/partsize/partsize"

// View is a tab of the page.
type View interface {
	// Render asks the store for the view's panels and draws them.
	Render(p *Page) Layout
	// Handle reacts to an event. It returns false to leave the event to the page.
	Handle(p *Page, e Event) bool
}

// Layout is the content of a view. On a phone, the form is between Top and Rest. Without a form, Top has the whole width.
type Layout struct {
	Result    *view.Result // nil until there is one
	Leading   *view.Result // what the headline shows, if that can differ from Result
	Outdated  bool         // Result is for earlier input
	IsExample bool         // the headline says that it is about an example
	Top, Rest []any
	Form      Node
	Pictures  []Picture // the charts on screen, for the Export menu
}

// Picture is a chart that can be downloaded.
type Picture struct {
	Title  string
	Chart  view.Chart // empty if the worker draws it on request
	Answer string     // replaces the view's headline in the caption
	Note   string     // follows that
	// Rows is the request for the CSV of a partition's chart, and otherwise nil.
	Rows *view.Request
}

// Event is a click on a button, or a change or key press in a field.
type Event struct {
	Act        string // the button's action, or ActInput or ActKey
	Key, Value string // of the action, or the field's name and text
	DOM        app.Event
}

// Actions of field events.
const (
	ActInput = "input"
	ActKey   = "key"
)

// Page is what a view works with: the store, and the state of the widgets.
type Page struct {
	Store    *store.Store
	Embed    *link.Embed // nil unless the page is in an iframe
	AtStart  bool        // the start page is shown in place of a view
	Timeline Timeline
	problemNotes
	keptRows

	// Dispatch runs a function on the page's goroutine and renders the page afterwards.
	Dispatch func(func())
	// Quietly is like Dispatch, but does not render the page.
	Quietly func(func())
	// Visits counts the links that were opened.
	Visits int
	// Paste reads files into the scenario.
	Paste func(files []view.File)
	// OnPaste handles the paste event of a text field: it reads files, and text that is too long to show, at once.
	OnPaste app.EventHandler
	// Navigate shows the state of a fragment, with a new entry in the browser's history.
	Navigate func(fragment string)
	// Visit calls a function that shows something else, with a new entry in the browser's history.
	Visit func(show func())

	open        map[string]bool // disclosures and popovers, by ID
	opening     string          // the dialog that opens after the next render
	openedFor   map[string]bool // the last condition of each call to OpenWhen
	leaving     leaving
	others      otherSettings
	throughput  string // the throughput field that the user chose
	sizeScope   string // the scope in which the user has edited the measured size
	emptyZone   bool   // the user asked for the running cluster without any text
	copied      copyStatus
	afterRender []func()
	timers      map[string]int // the generation of each running timer
	generation  int
	postponed   bool // see RenderWithAnswer
	dispatched  int  // functions that Dispatch has not run yet
}

// NewPage returns a page for a store.
func NewPage(s *store.Store, dispatch func(func())) *Page {
	p := &Page{
		Store: s, Quietly: dispatch, open: map[string]bool{}, openedFor: map[string]bool{}, timers: map[string]int{},
	}
	p.Timeline.page = p
	p.Dispatch = func(f func()) {
		p.dispatched++
		dispatch(func() {
			p.dispatched--
			f()
		})
	}
	return p
}

// IsRenderDue reports whether [Page.Dispatch] has asked for another render.
func (p *Page) IsRenderDue() bool { return p.dispatched > 0 }

// OpenPlan is [store.PlanTab.Open] with a new entry in the browser's history.
func (p *Page) OpenPlan(plan view.Document) {
	p.LeaveLog(func() { p.Visit(func() { p.Store.Plan.Open(plan) }) })
}

// IsOpen reports whether a disclosure or a popover is open.
func (p *Page) IsOpen(id string) bool { return p.open[id] }

// SetOpen records that a disclosure or a popover was opened or closed.
func (p *Page) SetOpen(id string, open bool) { p.open[id] = open }

// Toggled records the state that the browser reports for an element. A dialog that is about to open stays open, because that
// report is from its previous use.
func (p *Page) Toggled(id string, open bool) { p.SetOpen(id, open || id != "" && id == p.opening) }

// Shows reports whether to draw the content of a disclosure or a popover. The prerendered page has
// all of it, so that it can be read without the program.
func (p *Page) Shows(id string) bool { return p.open[id] || !app.IsClient }

// Disclosure returns a details element. It calls content only if the content is shown.
func (p *Page) Disclosure(id string, summary any, content func() any) Node {
	var body any
	if p.Shows(id) {
		body = content()
	}
	return El("details.twin", Attrs{"id", id, "open", If(p.open[id], "true")}, El("summary", Attrs{"id", id + "-open"}, summary), body)
}

// ActClose closes the dialog whose ID is the action's Key.
const ActClose = "close"

// Dialog returns a modal dialog. It calls content, which may be nil, only while it is open.
func (p *Page) Dialog(id, title string, content func() any, permanent ...any) Node {
	var body any
	if p.open[id] && content != nil {
		body = content()
	}
	return El("dialog.paste", Attrs{"id", id, "aria-labelledby", "h-" + id},
		El("div.row.split", El("h2", Attrs{"id", "h-" + id}, title), Button("", view.Action{Label: "Close", Act: ActClose, Key: id})), permanent, body)
}

// ShowDialog opens a dialog and focuses one of its elements.
func (p *Page) ShowDialog(id, focus string) {
	p.open[id], p.opening = true, id
	p.AfterRender(func() {
		if p.opening = ""; p.open[id] {
			browser.ShowDialog(id)
			browser.Focus(focus)
		}
	})
}

// AfterRender calls f once the next render is on screen.
func (p *Page) AfterRender(f func()) { p.afterRender = append(p.afterRender, f) }

// Rendered runs the functions that were passed to AfterRender.
func (p *Page) Rendered() {
	delete(p.timers, answerTimer)
	pending := p.afterRender
	p.afterRender = nil
	for _, f := range pending {
		f()
	}
}

const answerTimer = "answer"

// RenderWithAnswer postpones the render for the current [ActInput] event until a response arrives, unless that takes long.
// It then calls overdue before the render.
func (p *Page) RenderWithAnswer(overdue func()) {
	const longestWait = 250 * time.Millisecond
	p.postponed = true
	if !p.Waiting(answerTimer) {
		p.Debounce(answerTimer, longestWait, overdue)
	}
}

// RenderAfterTyping postpones the render for the current [ActInput] event until the user pauses.
func (p *Page) RenderAfterTyping() {
	const pause = 200 * time.Millisecond
	p.postponed = true
	p.Debounce("typing", pause, func() {})
}

// RunInputHandler calls the handler of an [ActInput] event, and reports whether that has postponed the render.
func (p *Page) RunInputHandler(handle func()) (isPostponed bool) {
	p.postponed = false
	handle()
	return p.postponed
}

// Focus focuses an element after the next render.
func (p *Page) Focus(id string) { p.AfterRender(func() { browser.Focus(id) }) }

// GoTo focuses the field of a setting. If that is not on screen, it is among the other settings.
func (p *Page) GoTo(key string) {
	browser.HidePopovers()
	candidates := []string{view.FieldID(key), ElementID(key)}
	if key == store.PerPartition || key == store.PerTopic {
		candidates = append(candidates, view.FieldID(store.PerTopic), view.FieldID(store.PerPartition))
	}
	if slices.Contains(view.SizeKeys, key) || key == store.OldestRecord { // the age has a field only beside a size
		candidates = append(candidates, view.FieldID(store.TopicSize), view.FieldID(store.PartitionSize))
	}
	focus := func() bool { return slices.ContainsFunc(candidates, browser.FocusToReplace) }
	p.AfterRender(func() {
		if !focus() {
			p.Dispatch(func() {
				p.open[OtherSettingsID] = true
				p.others.reveal(key)
				p.AfterRender(func() { focus() })
			})
		}
	})
}

// CursorTimer is the name of the [Page.Debounce] after which a moved cursor reaches the store.
const CursorTimer = "cursor"

// Debounce calls f after a delay and renders the page, unless Debounce is called again with the same name before that.
func (p *Page) Debounce(name string, delay time.Duration, f func()) {
	p.After(name, delay, func() {
		f()
		p.Dispatch(func() {})
	})
}

// After is like [Page.Debounce], but does not render the page.
func (p *Page) After(name string, delay time.Duration, f func()) {
	p.generation++
	generation := p.generation
	p.timers[name] = generation
	time.AfterFunc(delay, func() {
		p.Quietly(func() {
			if p.timers[name] == generation {
				delete(p.timers, name)
				f()
			}
		})
	})
}

// Waiting reports whether a call to Debounce is outstanding.
func (p *Page) Waiting(name string) bool { return p.timers[name] != 0 }

// Announce has screen readers read the elements of the first selector that matches any, once the page is up to date.
func (p *Page) Announce(selectors ...string) {
	p.After("announce", 500*time.Millisecond, func() {
		if browser.IsBusy() { // a response may have arrived without being drawn yet
			p.Announce(selectors...)
			return
		}
		text := ""
		for _, selector := range selectors {
			text = cmp.Or(text, browser.Spoken(selector))
		}
		Say(text)
	})
}

// Say has screen readers read a text. It needs no render of the page.
func Say(text string) { browser.SetText("spoken", text) } //text:no

// HasForm reports whether the page shows fields that a button can lead to.
func (p *Page) HasForm() bool {
	if p.Embed != nil && slices.ContainsFunc(link.ViewParts, p.Embed.Has) {
		return p.Embed.Has(link.PartInputs)
	}
	return p.Embed == nil || p.Embed.Has(link.PartForm) || p.Store.ViewName() != link.PartitionView && !p.Embed.IsTiered()
}

// Handle reacts to the events of the shared widgets.
func (p *Page) Handle(e Event) bool {
	p.noteEdit(e)
	return p.HandleService(e) || p.handleTrial(e) || p.Timeline.handle(e) || p.handleForm(e) || p.handleRunning(e) || p.handleCommand(e) || p.handleKept(e)
}

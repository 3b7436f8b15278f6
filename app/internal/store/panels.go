package store

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Backend runs requests and passes their responses to [panels.Receive].
type Backend interface {
	// Send supersedes any earlier request with the same key. It may respond before it returns.
	Send(view.Request)
	Cancel(view.Request)
}

// panels holds the latest request and response for each key.
type panels struct {
	backend Backend
	entries map[string]*entry
	stopped bool // by the user, until the next change
	filesID int
	brokers map[int]view.Pairs // see [view.RunningBrokers]; they are part of what a FilesID stands for
}

type entry struct {
	request  view.Request
	pending  bool // the request has no response yet
	sent     bool // the backend is working on it
	used     bool // in the current render
	hidden   bool // it was not used in the last render
	progress int
	err      string

	data    any        // the latest response; it may belong to an earlier request
	newData func() any // returns an empty response
	then    func()     // set by Ask
	early   func()     // set by BeforeRender
}

// Result is the state of a panel.
type Result[T any] struct {
	Data     *T   // nil until the first response
	Stale    bool // Data does not belong to the current request
	Progress int  // in percent; 0 unless the request takes long
}

// NewFilesID returns an ID for a new set of files in a request.
func (p *panels) NewFilesID() int {
	p.filesID++
	return p.filesID
}

// nextFilesID returns an ID for another version of a set of files. The chosen brokers stay.
func (p *panels) nextFilesID(earlier int) int {
	id := p.NewFilesID()
	if chosen := p.brokers[earlier]; chosen != nil {
		p.brokers[id] = chosen
	}
	return id
}

// Use returns the latest data of a panel, and sends the request if it is new. Views call Use while
// they render, in order of importance. A panel that a render does not use is canceled.
func (p *panels) Use[T any](panel view.Panel[T], r view.Request) Result[T] {
	e := p.want(panel, r)
	e.used = true
	p.send(e)
	data, _ := e.data.(*T)
	return Result[T]{data, e.pending || e.err != "", (e.progress + 9) / 10}
}

// BeforeRender calls a function when the response to a request of [panels.Use] arrives, which is up to a frame before it is rendered.
func (p *panels) BeforeRender[T any](panel view.Panel[T], r view.Request, arrived func(*T)) {
	e := p.want(panel, r)
	e.early = func() { arrived(e.data.(*T)) }
}

// Ask sends a request and calls then with its response, unless a newer request supersedes it.
func (p *panels) Ask[T any](panel view.Panel[T], r view.Request, then func(*T)) {
	e := p.want(panel, r)
	e.pending, e.then, p.stopped = true, func() { then(e.data.(*T)) }, false
	p.send(e)
}

// IsAsking reports whether a panel's request is on its way.
func (p *panels) IsAsking[T any](panel view.Panel[T]) bool { return p.entryOf(panel.Name, "").sent }

// Cancel abandons a panel's request before the next render would. [panels.Use] sends it again.
func (p *panels) Cancel[T any](panel view.Panel[T]) { p.cancel(p.entryOf(panel.Name, "")) }

// entryOf returns the entry of a panel's item, or an empty one if nothing was requested.
func (p *panels) entryOf(panel, item string) *entry {
	return cmp.Or(p.entries[(&view.Request{Panel: panel, Item: item}).Key()], &entry{})
}

func (p *panels) want[T any](panel view.Panel[T], r view.Request) *entry {
	r.Panel, r.Background, r.Batched, r.Quiet = panel.Name, panel.Background, panel.Batched, panel.Quiet
	return p.entryFor(&r, func() any { return new(T) })
}

// entryFor returns the entry of a request, which is pending if that is new. It is apart from [panels.want], of which the download has a copy for
// each panel.
func (p *panels) entryFor(r *view.Request, newData func() any) *entry {
	if chosen := p.brokers[r.FilesID]; len(chosen) > 0 {
		r.Options = r.Options.With(view.RunningBrokers, link.Encode(chosen))
	}
	e := p.entries[r.Key()]
	if e == nil {
		e = &entry{newData: newData}
		p.entries[r.Key()] = e
	}
	if !SameRequest(e.request, *r) {
		if e.hidden {
			e.data = nil // it is not on screen, and belongs to another scenario
		}
		e.request, e.pending, e.sent, e.progress, e.err = *r, true, false, 0, ""
	}
	return e
}

// SameRequest reports whether two requests have the same input.
func SameRequest(a, b view.Request) bool {
	a.Files, b.Files = nil, nil // FilesID stands for them
	return a.Plan == b.Plan && reflect.DeepEqual(a, b)
}

func (p *panels) send(e *entry) {
	if e.pending && !e.sent && !p.stopped {
		e.sent = true
		p.backend.Send(e.request)
	}
}

func (p *panels) cancel(e *entry) {
	if e.sent {
		e.sent, e.progress = false, 0
		p.backend.Cancel(e.request)
	}
}

// cancelUnused cancels the requests of the panels that were not used since the last call.
func (p *panels) cancelUnused() {
	for _, e := range p.entries {
		if e.hidden, e.used = !e.used, false; e.hidden && e.then == nil {
			p.cancel(e)
		}
	}
}

// Receive takes a response from the backend.
func (p *panels) Receive(r view.Request, response view.Response) {
	e := p.entries[r.Key()]
	current := SameRequest(e.request, r)
	if response.Progress > 0 {
		if current && e.sent {
			e.progress = response.Progress
		}
		return
	}
	// Data for a superseded request is still newer than what is on screen.
	if response.Error == "" && (current || e.pending && e.data != nil) {
		data := e.newData()
		if err := view.DecodeData(response.Data, data); err != nil {
			response.Error = err.Error()
		} else {
			e.data = data
		}
	}
	if !current {
		return
	}
	then := e.then
	e.pending, e.sent, e.progress, e.err, e.then = false, false, 0, response.Error, nil
	if e.err != "" {
		e.hidden = false
	} else if then != nil {
		then()
	} else if e.early != nil {
		e.early()
	}
}

// Busy reports whether a response is outstanding.
func (p *panels) Busy() bool {
	for _, e := range p.entries {
		if e.sent {
			return true
		}
	}
	return false
}

// Stop abandons all requests until the input changes or [panels.Resume] is called.
func (p *panels) Stop() {
	p.stopped = true
	for _, e := range p.entries {
		p.cancel(e)
	}
}

// Resume sends stopped and failed requests again.
func (p *panels) Resume() {
	p.stopped = false
	for _, e := range p.entries {
		if e.err != "" {
			e.pending, e.err = true, ""
		}
	}
}

// Status reports long, stopped or failed work.
func (p *panels) Status() []view.Notice {
	if p.stopped {
		return []view.Notice{view.Noticef(view.Progress, "Stopped. The results are not up to date.").
			With(view.Action{Label: "Simulate", Act: view.ActResume})}
	}
	for _, key := range slices.Sorted(maps.Keys(p.entries)) {
		switch e := p.entries[key]; {
		case e.hidden && !e.used:
		case e.err != "":
			return []view.Notice{view.Noticef(view.Error, "The simulation failed: %s. Your input is unchanged.", e.err).
				With(view.Action{Label: "Try again", Act: view.ActResume})}
		case e.progress > 0 && !e.request.Background:
			n := view.Noticef(view.Progress, "%s", view.ProgressText("Simulating…", e.progress/10))
			n.ID = "simulating" // beside an answer, it floats, so that nothing moves
			return []view.Notice{n.With(view.Action{Label: "Stop", Act: view.ActStop})}
		}
	}
	return nil
}

// Shown returns the data of a panel that the current render has already used. It sends no request.
func (p *panels) Shown[T any](panel view.Panel[T]) Result[T] { return p.ShownItem(panel, "") }

// ShownItem is [panels.Shown] for a request with an item.
func (p *panels) ShownItem[T any](panel view.Panel[T], item string) Result[T] {
	e := p.entryOf(panel.Name, item)
	if !e.used {
		return Result[T]{}
	}
	data, _ := e.data.(*T)
	return Result[T]{Data: data, Stale: e.pending || e.err != ""}
}

// latest returns the last data of a panel, whatever request it belongs to, or nil.
func (p *panels) latest[T any](panel view.Panel[T]) *T {
	data, _ := p.entryOf(panel.Name, "").data.(*T)
	return data
}

// answerAbout returns the data of a panel if that is about a version of a plan and a set of files, and nil otherwise. The plan may be nil.
func (p *panels) answerAbout[T any](panel view.Panel[T], plan *view.Document, filesID int) *T {
	if e := p.entryOf(panel.Name, ""); e.pending || e.err != "" || e.request.Plan != plan || e.request.FilesID != filesID {
		return nil
	}
	return p.latest(panel)
}

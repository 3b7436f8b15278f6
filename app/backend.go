package app

import (
	"encoding/json"
	"runtime"
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/app/internal/worker"
	"github.com/partsize/partsize/calc/inventory"
)

const (
	// firstRenderBudget is how long the first render may compute on the page's own thread. A quick answer
	// to a link then does not wait for the worker.
	firstRenderBudget = 250 * time.Millisecond

	// How long the engine works before it checks for a newer request.
	workerSlice = 50 * time.Millisecond
	pageSlice   = 12 * time.Millisecond // where the browser allows no worker

	// progressDelay keeps the notice of progress, which moves the answer, from appearing after every key.
	progressDelay = time.Second
)

// backend connects the store to the engine: directly for prerendering and the first render, and
// otherwise through two workers.
type backend struct {
	store                  *store.Store
	foreground, background worker.Client

	prerendered prerenderedResponses // collected while the site is built, and used up in a browser

	undrawn  bool           // a batched response waits for the next render
	direct   *engine.Engine // nil after the first render
	deadline time.Time      // for direct, in a browser
}

// newBackend returns a backend that receives responses through dispatch, and calls render when they are to be drawn.
func newBackend(dispatch func(func()), render func()) *backend {
	b := &backend{prerendered: readPrerenderedResponses(), direct: &engine.Engine{}, deadline: time.Now().Add(firstRenderBudget)}
	for _, c := range []*worker.Client{&b.foreground, &b.background} {
		c.Dial = dialer(dispatch)
		c.Receive = func(r view.Request, response view.Response) {
			if !response.Canceled {
				b.store.Receive(r, response)
			}
			more := c.Busy()
			if r.Batched { // the headline waits for the picture, but not for a check in the background
				more = b.foreground.Busy()
			}
			switch {
			case r.Quiet && response.Data != "" && !b.undrawn:
			case !more || response.Progress > 0 || !r.Batched && !response.Canceled:
				b.undrawn = false
				render()
			default:
				b.undrawn = true
			}
		}
	}
	if app.IsClient {
		b.foreground.Start()
	}
	return b
}

func (b *backend) endFirstRender() { b.direct = nil }

func (b *backend) client(r view.Request) *worker.Client {
	if r.Background {
		return &b.background
	}
	return &b.foreground
}

// Send implements [store.Backend].
func (b *backend) Send(r view.Request) {
	if response, ok := b.prerendered.take(r); ok && app.IsClient {
		b.store.Receive(r, response)
		return
	}
	isOnFirstScreen := !r.Background || r.Panel == view.BriefPanel.Name
	inTime := func(int) bool { return !app.IsClient || isOnFirstScreen && time.Now().Before(b.deadline) }
	if b.direct != nil && inTime(0) {
		if response := b.direct.Handle(r, inTime); !response.Canceled {
			if !app.IsClient {
				b.prerendered.add(r, response)
			}
			b.store.Receive(r, response)
			return
		}
	}
	b.client(r).Send(r)
}

// Cancel implements [store.Backend].
func (b *backend) Cancel(r view.Request) { b.client(r).Cancel(r.Key()) }

// dialer starts a Web Worker or, if the browser allows none, a server in this program.
func dialer(dispatch func(func())) worker.Dialer {
	return func(receive func(string), crashed func()) func(worker.Packet) {
		reply := func(text string) { dispatch(func() { receive(text) }) }
		outbox := make(chan worker.Packet, 4) // a client has at most a request and a cancellation or two in transit
		go func() {
			send, ok := browser.StartWorker(reply, func() {
				dispatch(func() {
					close(outbox)
					crashed()
				})
			})
			if !ok {
				serve(outbox, reply, pageSlice)
				return
			}
			for packet := range outbox {
				send(packet.Text, packet.Files)
			}
		}()
		return func(packet worker.Packet) {
			outbox <- packet
			runtime.Gosched() // post it now, so that the worker computes while the page renders
		}
	}
}

// RunWorker runs the engine in a Web Worker. It never returns.
func RunWorker() {
	inbox := make(chan worker.Packet, 4)
	serve(inbox, browser.ConnectToPage(func(text string, files [][]byte) { inbox <- worker.Packet{Text: text, Files: files} }), workerSlice)
}

func serve(inbox <-chan worker.Packet, send func(string), slice time.Duration) {
	e := &engine.Engine{ReadAll: readAll, SelectFiles: selectFiles}
	worker.Serve(worker.Server{Handle: e.Handle, Inbox: inbox, Send: send, Yield: browser.Yield, Slice: slice, ReportAfter: progressDelay})
}

// readAll reads files with the program in cmd/wasm/reader.
func readAll(sources []inventory.Source, options inventory.Options) (*inventory.Inventory, error) {
	return callReader[*inventory.Inventory](map[string]any{"sources": sources, "options": options})
}

func selectFiles(files []inventory.Source) (view.Folder, error) {
	return callReader[view.Folder](map[string]any{"sources": files, "select": true})
}

func callReader[T any](fields map[string]any) (result T, err error) {
	request, err := json.Marshal(fields)
	if err != nil {
		return result, err
	}
	reply, err := browser.CallReader(string(request))
	if err != nil {
		return result, err
	}
	err = json.Unmarshal([]byte(reply), &result)
	return result, err
}

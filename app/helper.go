package app

import (
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/wire"
	"github.com/partsize/partsize/calc"
)

// helper plays scenarios that take long in a Web Worker, which keeps the last one and replies to questions about it. Where there can
// be no worker the page does both itself, in slices.
type helper struct {
	opened  chan struct{} // closed when it is known whether there is a worker; nil: nobody asked yet
	worker  app.Value     // nil: there is none
	replies map[int]chan played
	last    int       // job
	due     time.Time // until when the page waits for it to start
	silent  int       // looks since the worker last said something, of whichever job
}

// played is what the worker says of a job: how far it is, or what came of it.
type played struct {
	at     int64 // the scenario's clock; of a check, thousandths
	packed []byte
}

// errand is a job for the worker.
type errand struct {
	input    calc.Input // of the scenario, which it plays unless it has just done so
	question *question  // nil: the answer's summary is wanted
	topics   *string    // instead, the metadata topic is checked with these other topics
}

// How long the page waits for a worker to start, how often it looks whether a job is still wanted, and after how many looks
// without a word the worker is given up.
const (
	helperStarts = 5 * time.Second
	helperLook   = 100 * time.Millisecond
	helperSilent = 600
)

// play plays a scenario. tell, which may be nil, is told now and then how far that is; wanted ends it by returning false, and
// then ok is false. It waits, so it is called beside the page.
func (h *helper) play(s calc.Scenario, tell func(at int64), wanted func() bool) (a calc.Answer, ok bool) {
	if s.EventBound() > longWork && h.open() {
		packed, ok := h.ask(errand{input: s.Input()}, tell, wanted)
		if !ok {
			return a, false
		}
		if summary, ok := wire.Decode[calc.Summary](packed); ok {
			return summary.Answer(s), true
		}
	}
	wait := newPause()
	a = calc.RunWith(s, func(at calc.Millis) bool {
		wait.now(func() {
			if tell != nil {
				tell(int64(at))
			}
		})
		return wanted()
	})
	return a, wanted()
}

// reply is the reply to a question; nil once it is not wanted. It waits, too.
func (h *helper) reply(p *replay, q question, wanted func() bool) *reply {
	if !p.quick() && h.open() {
		packed, ok := h.ask(errand{input: p.answer.Scenario.Input(), question: &q}, nil, wanted)
		if !ok {
			return nil
		}
		if r, ok := wire.Decode[reply](packed); ok {
			return r
		}
	}
	breathe()
	wait := newPause()
	return p.reply(q, func() bool {
		wait.now(nil)
		return wanted()
	})
}

// open reports whether there is a worker. It is started when it is asked for first, and stays.
func (h *helper) open() bool {
	if h.opened == nil {
		h.opened, h.replies = make(chan struct{}), map[int]chan played{}
		h.due = time.Now().Add(helperStarts)
		got := app.FuncOf(func(_ app.Value, args []app.Value) any {
			h.worker = args[0]
			h.worker.Set("onmessage", app.FuncOf(h.hear))
			h.worker.Set("onerror", app.FuncOf(h.lose))
			close(h.opened)
			return nil
		})
		refused := app.FuncOf(func(app.Value, []app.Value) any {
			close(h.opened)
			return nil
		})
		app.Window().Get("partsize").Call("worker", playerPart).Call("then", got, refused)
	}
	select {
	case <-h.opened:
	case <-time.After(time.Until(h.due)):
	}
	return h.worker != nil
}

// hear passes on what the worker says.
func (h *helper) hear(_ app.Value, args []app.Value) any {
	h.silent = 0
	m := args[0].Get("data")
	r := played{at: int64(m.Get("at").Int())}
	if packed := m.Get("packed"); packed.Truthy() {
		r.packed = bytesOf(packed)
	}
	select {
	case h.replies[m.Get("turn").Int()] <- r: // one that nobody waits for any more is nil
	default:
	}
	return nil
}

// lose gives the worker up: the program in it has ended.
func (h *helper) lose(app.Value, []app.Value) any {
	h.worker = nil
	for _, waits := range h.replies {
		select {
		case waits <- played{packed: []byte{}}:
		default:
		}
	}
	return nil
}

// ask gives the worker a job and waits for what comes of it: nothing where the worker is lost. ok is false when it is not
// wanted any more.
func (h *helper) ask(e errand, tell func(at int64), wanted func() bool) (packed []byte, ok bool) {
	h.last++
	worker := h.worker // which may be lost meanwhile
	turn, replies := h.last, make(chan played, 16)
	h.replies[turn] = replies
	defer delete(h.replies, turn)
	worker.Call("postMessage", message("turn", turn, "errand", arrayOf(wire.Encode(&e))))
	for ; h.silent < helperSilent && h.worker != nil; h.silent++ {
		select {
		case r := <-replies:
			if r.packed != nil {
				return r.packed, wanted()
			}
			if tell != nil {
				tell(r.at)
			}
		case <-time.After(helperLook):
		}
		if !wanted() {
			worker.Call("postMessage", message("turn", turn, "stop", true))
			return nil, false
		}
	}
	if h.worker != nil {
		h.worker.Call("terminate")
		h.worker = nil
	}
	return nil, true
}

// message is an object of names and values, in turn.
func message(pairs ...any) app.Value {
	m := app.Window().Get("Object").New()
	for i := 0; i < len(pairs); i += 2 {
		m.Set(pairs[i].(string), pairs[i+1])
	}
	return m
}

// bytesOf and arrayOf copy bytes from and to a Uint8Array.
func bytesOf(array app.Value) []byte {
	bytes := make([]byte, array.Length())
	app.CopyBytesToGo(bytes, array)
	return bytes
}

func arrayOf(bytes []byte) app.Value {
	array := app.Window().Get("Uint8Array").New(len(bytes))
	app.CopyBytesToJS(array, bytes)
	return array
}

// playerPart is what host.js tells the program in the helper's worker that it is.
const playerPart = "player"

// player is the helper's other end, in the worker.
type player struct {
	mail  chan app.Value
	queue []app.Value  // jobs that wait
	ended map[int]bool // jobs that are not wanted any more
	kept  *replay      // of the last scenario
}

// runPlayer is the program in the worker. It never returns.
func runPlayer() {
	self := app.Window()
	p := player{mail: make(chan app.Value, 64), ended: map[int]bool{}}
	self.Set("onmessage", app.FuncOf(func(_ app.Value, args []app.Value) any {
		p.mail <- args[0].Get("data")
		return nil
	}))
	self.Call("postMessage", "ready")
	for {
		if len(p.queue) == 0 {
			clear(p.ended)
			p.take(<-p.mail)
			continue
		}
		job := p.queue[0]
		p.queue = p.queue[1:]
		p.work(job)
	}
}

// take takes a message: a job, or word that one is not wanted any more.
func (p *player) take(m app.Value) {
	if m.Get("stop").Truthy() {
		p.ended[m.Get("turn").Int()] = true
	} else {
		p.queue = append(p.queue, m)
	}
}

// work does a job, and says now and then how far it is.
func (p *player) work(job app.Value) {
	self, turn := app.Window(), job.Get("turn").Int()
	begun := time.Now()
	packed := p.do(bytesOf(job.Get("errand")), func(at int64) bool {
		if time.Since(begun) >= helperLook {
			self.Call("postMessage", message("turn", turn, "at", at))
			time.Sleep(time.Millisecond) // mail is delivered while the program sleeps
			for len(p.mail) > 0 {
				p.take(<-p.mail)
			}
			begun = time.Now()
		}
		return !p.ended[turn]
	})
	array := arrayOf(packed)
	self.Call("postMessage", message("turn", turn, "at", 0, "packed", array), []any{array.Get("buffer")})
}

// do is what comes of an errand: nothing where it cannot be done, or once progress returns false.
func (p *player) do(packed []byte, progress calc.Progress) []byte {
	e, ok := wire.Decode[errand](packed)
	if !ok || !progress(0) {
		return nil
	}
	if e.topics != nil && checkInWorker != nil {
		return checkInWorker(e.input, *e.topics, progress)
	}
	if p.kept == nil || !sameInput(p.kept.input, e.input) {
		s, err := calc.NewScenario(e.input)
		if err != nil {
			return nil
		}
		a := calc.RunWith(s, func(at calc.Millis) bool { return progress(int64(at)) })
		if !progress(int64(s.Horizon())) {
			return nil
		}
		p.kept = newReplay(e.input, a)
	}
	if e.question == nil {
		return wire.Encode(new(p.kept.answer.Summary()))
	}
	if r := p.kept.reply(*e.question, func() bool { return progress(0) }); r != nil {
		return wire.Encode(r)
	}
	return nil
}

// checkInWorker checks the metadata topic, in the program that has the Tiered view.
var checkInWorker func(in calc.Input, topics string, progress calc.Progress) []byte

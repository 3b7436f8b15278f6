package app

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

// question is something about an answer for which its log is played again. Each can be left to a worker: questions and
// replies are plain data.
type question struct {
	subject
	at     calc.Millis
	window report.Window
	all    bool        // list every file
	events int         // so many on, or back
	asked  calc.Offset // the segment; −1: the oldest
	record string      // as typed
	change string      // of retention, as typed
	outage calc.Outage
}

// subject is what a question is about. Of each the page shows one reply.
type subject struct {
	kind   questionKind
	figure string // of a receipt
}

type questionKind int

// Those before ofTable follow the reader's hand, and go first.
const (
	ofGauge questionKind = iota
	ofMoment
	ofEvent
	ofChart
	ofFilm
	ofTable
	ofNewest
	ofReceipt
	ofThought
	ofLanes
	ofOutage
)

// reply is what a question came to, in the field for its kind.
type reply struct {
	gauge   report.Gauge
	moment  *report.Moment
	event   calc.Millis // the question's own time where there is none
	chart   *report.Chart
	film    *report.Film // nil: too much happens
	table   []report.Row
	newest  calc.Offset // −1: there is no record
	receipt *report.Receipt
	thought *thought
	lanes   *report.PlayedLanes
	outage  *calc.OutageEffect
}

// replay is an answer that is asked about.
type replay struct {
	input  calc.Input
	answer calc.Answer
	look   *report.Look
}

func newReplay(in calc.Input, a calc.Answer) *replay {
	return &replay{in, a, report.NewLook(a.Timeline)}
}

// reply plays the log for a question. It is nil once yield, which is called now and then, has returned false.
func (p *replay) reply(q question, yield func() bool) *reply {
	wanted := true
	on := func() bool {
		wanted = yield() && wanted
		return wanted
	}
	// What has no yield of its own is left by a panic. It plays copies, so nothing stays half done.
	defer func() {
		if why := recover(); why != nil && why != (unwanted{}) {
			panic(why)
		}
	}()
	a, look, r := p.answer, p.look, &reply{}
	a.Timeline = a.Timeline.Pausing(func() {
		if !on() {
			panic(unwanted{})
		}
	})
	switch q.kind {
	case ofGauge, ofMoment, ofNewest, ofThought:
		if look.Cost(q.at) > nearEvents && !look.Approach(q.at, on) {
			return nil
		}
	}
	switch q.kind {
	case ofGauge:
		r.gauge = look.Gauge(q.at)
	case ofMoment:
		r.moment = new(report.MomentOf(look, q.window, q.at, q.all))
	case ofEvent:
		r.event = report.EventFrom(&a, look, q.at, q.events, on)
	case ofChart:
		c, _ := report.ChartWith(&a, look, q.window, on)
		r.chart = &c
	case ofFilm:
		if f, ok := report.FilmWith(look, q.window, on); ok {
			r.film = &f
		}
	case ofTable:
		r.table, _ = report.TableWith(&a, look, q.window, on)
	case ofNewest:
		r.newest, _ = report.Asked(&a, look, q.at, "0s ago")
	case ofReceipt:
		r.receipt = new(report.ReceiptOf(&a, q.figure))
	case ofThought:
		r.thought = p.think(q, on)
	case ofLanes:
		if play, ok := report.PlayLanesWith(&a, q.window, on); ok {
			r.lanes = &play.PlayedLanes
		}
	case ofOutage:
		r.outage = new(a.Timeline.OutageEffectWith(q.outage, func(calc.Millis) bool { return on() }))
	}
	if !wanted {
		return nil
	}
	return r
}

// unwanted is the panic that ends a reply.
type unwanted struct{}

// always is the yield of what is done at once.
func always() bool { return true }

// Up to how many events are played at once, in a few milliseconds.
const (
	nearEvents  = 5_000  // to a moment
	nearWindow  = 1_500  // through a window, for each of chart, film and table
	nearLanes   = 6_000  // through a window of lanes, which plays each twice: for the drawing and for the table
	quickEvents = 20_000 // of a whole scenario, for what may look anywhere in it
)

// nearSegments is up to how many segments a state of the log is soon copied.
const nearSegments = 8_000

// long reports whether the scenario was played beside the page, which then has none of its states.
func (p *replay) long() bool { return p.answer.Scenario.EventBound() > longWork }

// quick reports whether all of the scenario is soon played.
func (p *replay) quick() bool { return !p.long() && p.look.Effort() <= quickEvents }

// far reports whether a question takes too long for the page to wait.
func (p *replay) far(q question) bool {
	if p.long() || p.answer.Timeline.Counts().Segments > nearSegments {
		return true
	}
	switch q.kind {
	case ofGauge, ofMoment, ofNewest:
		return p.look.Cost(q.at) > nearEvents
	case ofChart, ofFilm, ofTable:
		to, through := p.look.WindowCost(q.window)
		return to > nearEvents || through > nearWindow
	case ofLanes:
		return report.LaneEvents(&p.answer, q.window) > nearLanes
	case ofThought: // it comes with all else that a press changes
		return p.look.Effort() > quickEvents/2
	}
	return !p.quick()
}

package app

import (
	"slices"
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// inquiries are the page's questions. One that is near has its reply at once. Those that are far are asked beside the page, one at
// a time, and of each subject only the latest.
type inquiries struct {
	all     map[subject]*inquiry
	waiting []*inquiry // oldest first
	busy    bool
	begin   func() // is called when one begins to wait; nil before the page is there
}

// inquiry is what is known of a subject, and what is wanted.
type inquiry struct {
	last *reply   // nil: there is none yet
	to   question // what that is the reply to
	of   *replay

	want  question
	timer *time.Timer  // until it is late
	late  bool         // the reader has waited long enough to be told so
	then  func(*reply) // what a press does with the reply; nil for what is shown
}

// lateAfter is how long the last reply stands in for the next, so that what comes within a few frames does not flicker.
const lateAfter = 150 * time.Millisecond

// inquire asks a question about the answer that is shown. Unless it is known, what shows it is made again when it is late, and
// when a reply has come.
func (s *state) inquire(q question) (i *inquiry, known bool) {
	in := &s.inquiries
	i = in.of(q.subject)
	i.want = q
	switch {
	case i.of == s.replay && i.to == q:
	case !s.client || !s.replay.far(q):
		i.last, i.to, i.of = s.replay.reply(q, always), q, s.replay
	default:
		if !slices.Contains(in.waiting, i) {
			if in.waiting = append(in.waiting, i); in.begin != nil {
				in.begin()
			}
		}
		return i, false
	}
	in.end(i)
	return i, true
}

// find is the reply to show for a question: its own, or for a moment the one before; else nil.
func (s *state) find(q question) *reply {
	if i, _ := s.inquire(q); !i.late {
		return i.last
	}
	return nil
}

// upon does something with the reply to a question, now or when it comes.
func (s *state) upon(q question, do func(*reply)) {
	if i, known := s.inquire(q); known {
		do(i.last)
	} else {
		i.then = do
	}
}

// of is the inquiry into a subject.
func (in *inquiries) of(what subject) *inquiry {
	if in.all[what] == nil {
		in.all[what] = &inquiry{}
	}
	return in.all[what]
}

// waitsFor reports whether a question of one of these kinds waits.
func (in *inquiries) waitsFor(kinds ...questionKind) bool {
	return slices.ContainsFunc(in.waiting, func(i *inquiry) bool { return slices.Contains(kinds, i.want.kind) })
}

// end takes an inquiry out of those that wait.
func (in *inquiries) end(i *inquiry) {
	if n := slices.Index(in.waiting, i); n >= 0 {
		in.waiting = slices.Delete(in.waiting, n, n+1)
	}
	if i.timer != nil {
		i.timer.Stop()
	}
	i.timer, i.late, i.then = nil, false, nil
}

// leave ends the questions about an answer that is no longer shown. Its replies may stand in; older ones go.
func (in *inquiries) leave(p *replay) {
	for _, i := range in.all {
		if in.end(i); i.of != p {
			i.last, i.of = nil, nil
		}
	}
}

// next is the inquiry whose turn it is, of at least one.
func (in *inquiries) next() *inquiry {
	return in.waiting[max(0, slices.IndexFunc(in.waiting, func(i *inquiry) bool { return i.want.kind < ofTable }))]
}

// pursue asks the next question beside the page.
func (r *Root) pursue() {
	s, in := r.state, &r.state.inquiries
	if !r.here {
		return
	}
	for _, i := range in.waiting {
		if i.timer == nil {
			r.await(i)
		}
	}
	if in.busy || len(in.waiting) == 0 || s.work != nil { // the worker has another scenario to play
		return
	}
	in.busy = true
	i, p := in.next(), s.replay
	q := i.want
	r.ctx.Async(func() {
		got := r.helper.reply(p, q, func() bool { return s.stillWants(i, p, q) })
		r.ctx.Dispatch(func(app.Context) {
			in.busy = false
			s.replied(i, p, q, got)
			r.pursue()
		})
	})
}

// await notices when an inquiry is late.
func (r *Root) await(i *inquiry) {
	var timer *time.Timer
	timer = time.AfterFunc(lateAfter, func() {
		r.ctx.Dispatch(func(app.Context) {
			if i.timer == timer {
				r.state.overdue(i)
			}
		})
	})
	i.timer = timer
}

// overdue lets the page say that it is still being worked out.
func (s *state) overdue(i *inquiry) {
	i.late = true
	s.dropSubject(i.want.subject)
}

// stillWants reports whether a question that is under way is worth finishing.
func (s *state) stillWants(i *inquiry, p *replay, q question) bool {
	switch {
	case s.work != nil:
		return false
	case q.kind == ofLanes: // of an earlier answer, too, so that the drawing follows an outage that is dragged
		return s.isTiered() && s.window == q.window && (s.replay == p || !p.long())
	case s.replay != p, q.kind == ofThought && s.moving:
		return false
	}
	return i.want == q || !i.late || q.kind <= ofMoment // a moment that moves on is near the one before
}

// replied takes what came of a question; nil: it was given up. What is still shown asks again when it is drawn.
func (s *state) replied(i *inquiry, p *replay, q question, got *reply) {
	if !slices.Contains(s.inquiries.waiting, i) {
		return // it has had its reply meanwhile, or is of another answer
	}
	then, asked := i.then, i.want == q && s.replay == p
	if then != nil && !asked {
		return // pressed again: it waits on
	}
	late := i.late && got == nil
	s.inquiries.end(i)
	i.late = late
	if got != nil {
		i.last, i.to, i.of = got, q, p
		if then != nil {
			then(got)
		}
	}
	s.dropSubject(q.subject)
}

// dropSubject lets what shows a subject be made again.
func (s *state) dropSubject(of subject) {
	v, d := &s.views, &s.views.details
	switch of.kind {
	case ofGauge:
		v.cursor = nil
	case ofMoment:
		d.instant = nil
	case ofChart:
		s.chart, v.chart, v.cursor = nil, nil, nil
		if s.followed(filmDetail) {
			d.film = nil // it has the chart's axis
		}
	case ofFilm:
		d.film, v.cursor = nil, nil
	case ofTable:
		d.table = nil
	case ofReceipt:
		delete(d.receipts, of.figure)
	case ofThought:
		d.thought = nil
	}
}

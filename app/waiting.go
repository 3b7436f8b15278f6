package app

import (
	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// Waiting stands for a view whose first answer is being worked out. It fills the window, so that the answer pushes nothing away
// when it comes, and it has no figures, which would be those of another scenario.
type Waiting struct {
	app.Compo
	Page *Root
	View *waitingView
}

type waitingView struct {
	Says    string
	Notices []notice
}

// Render draws it.
func (w *Waiting) Render() app.UI {
	return el("section", at{"class=answer", "id=waiting", "aria-label=" + text.answer},
		el("p", at{"class=sentence", "id=sentence"}, w.View.Says),
		el("div", at{"class=notices", "id=notices"}, each(w.View.Notices, (*notice).draw)),
		toCome(),
	).On("click", w.onClick)
}

func (w *Waiting) onClick(ctx app.Context, e app.Event) { w.Page.act(ctx, e) }

// waiting is what the view shows until its first answer; nil: that has come, or never will. From then on the last answer stays while
// the next is worked out.
func (s *state) waiting() *waitingView {
	if !s.unanswered {
		return nil
	}
	v := s.place.view().waiting(s)
	if v == nil {
		s.unanswered, s.views.answer = false, nil
	}
	return v
}

// playWaiting is that of a view of the partition's log.
func (s *state) playWaiting() *waitingView {
	if s.work == nil {
		return nil
	}
	return &waitingView{Says: text.playing, Notices: s.notices()}
}

// toCome keeps the place of what is not drawn yet, so that nothing moves up into the window and no scroll bar goes.
func toCome() app.UI { return el("div", at{"class=to-come"}) }

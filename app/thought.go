package app

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

// thought is what takes a while to find out about the moment: why something is still on disk, and what a change of retention
// would free.
type thought struct {
	stay   *stayView
	change *changeView
}

// unthought stands for what is not known yet.
func (s *state) unthought() *thought {
	return &thought{
		&stayView{Asked: s.place.of(recordKey), Wait: true},
		&changeView{Clock: report.Clock(s.at, calc.Second), Texts: changeTexts(s.place.of(changeKey)), Now: [2]string{"…", "…"}, Wait: s.place.of(changeKey) != ""},
	}
}

// thought is what is known about the moment. What was found for another moment or segment stays until then: it names them.
func (s *state) thought() *thought {
	d := &s.views.details
	if d.thought != nil {
		return d.thought
	}
	q := question{subject: subject{kind: ofThought}, at: s.at, asked: s.asked, record: s.place.of(recordKey), change: s.place.of(changeKey)}
	i, waits := s.inquiries.of(q.subject), s.moving && s.replay.far(q) // it is drawn again when the moment rests
	if !waits {
		s.inquire(q)
	}
	if i.last != nil && (!waits && !i.late || i.of == s.replay && i.to.record == q.record && i.to.change == q.change) {
		d.thought = i.last.thought
	} else {
		d.thought = s.unthought()
	}
	return d.thought
}

// think finds it out. It is of no use once yield has returned false.
func (p *replay) think(q question, yield func() bool) *thought {
	stay := &stayView{Asked: q.record}
	record := calc.Offset(-1)
	if q.record != "" {
		record, stay.Problem = report.Asked(&p.answer, p.look, q.at, q.record)
	}
	if v, ok := report.StayOf(&p.answer, p.look, q.at, q.asked, record, yield); ok {
		stay.Stay = &v
	}
	if !yield() {
		return nil
	}
	return &thought{stay, p.changed(q.at, q.change, yield)}
}

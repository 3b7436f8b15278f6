package report

import (
	"cmp"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Row is one row of a chart's data table.
type Row struct {
	At                        units.Millis
	Clock                     string
	Log, Indexes, Wait, Total string
	What                      string
	Key                       string
}

// maxRows is the maximum number of rows.
const maxRows = 40

// TableWith is like [Table]. yield may be nil; it is called periodically, and ok is false if it returns
// false.
func TableWith(a *core.Answer, look *Look, w Window, yield func() bool) (rows []Row, ok bool) {
	if look.eventsIn(w) > maxAhead {
		return spansOf(a, look, w, yield)
	}
	if !look.Approach(w.From, yield) {
		return nil, false
	}
	unit, sizes := clockUnit(w), cmp.Or(look.sizes(), outcome.SizesOf(a))
	row := func(at units.Millis, u sim.Usage, what, key string) {
		s := sampleOf(at, u)
		rows = append(rows, Row{at, Clock(at, unit), sizes.Text(s.log), sizes.Text(s.rest), sizes.Text(s.wait), sizes.Text(s.total()), what, key})
	}
	sim := look.At(w.From).Clone()
	row(w.From, sim.Usage(), "", "")
	for steps := 0; ; steps++ {
		next, ok := sim.Next()
		if !ok || next > w.To {
			return rows, true
		}
		if steps%64 == 63 && yield != nil && !yield() {
			return nil, false
		}
		before := sim.Usage()
		events := sim.StepBefore(w.To+1, true)
		for i, e := range events {
			if i > 0 && events[i-1].Kind == e.Kind {
				continue
			}
			n := int64(0)
			for _, f := range events {
				if f.Kind == e.Kind {
					n++
				}
			}
			var m Moment
			m.announce(e, n, before, sim.Usage(), sizes)
			if len(m.Next) > 0 {
				row(e.At, sim.Usage(), m.Next[0].What, m.Next[0].Key)
			}
		}
		if len(rows) > maxRows || steps > maxAhead {
			return spansOf(a, look, w, yield)
		}
	}
}

// spansOf tabulates the minimum and maximum per interval. Windows that are too long to replay use the
// envelope.
func spansOf(a *core.Answer, look *Look, w Window, yield func() bool) (rows []Row, ok bool) {
	t := spanTable{step: timeStep(w.To-w.From, 12), unit: clockUnit(w), from: -1, sizes: cmp.Or(look.sizes(), outcome.SizesOf(a))}
	if look.tooMany(w) {
		for _, b := range a.Timeline.Envelope() {
			if b.To > w.From && b.From <= w.To {
				t.add(max(b.From, w.From), [4]sim.Range[units.Bytes]{b.Log, {}, {}, b.Allocated})
			}
		}
		t.end()
		for i := range t.rows {
			t.rows[i].Indexes, t.rows[i].Wait = "–", "–"
		}
		return t.rows, true
	}
	if !look.Approach(w.From, yield) {
		return nil, false
	}
	all, _, ok := samples(look.At(w.From).Clone(), w, yield)
	var last [4]sim.Range[units.Bytes]
	for i := range all {
		s := &all[i]
		one := func(b units.Bytes) sim.Range[units.Bytes] { return sim.Range[units.Bytes]{Low: b, High: b} }
		what := [4]sim.Range[units.Bytes]{one(s.log), one(s.rest), one(s.wait), one(s.total())}
		if t.from >= 0 {
			t.widen(what) // usage is linear between samples, also across the end of an interval
		}
		t.add(s.at, what)
		if i > 0 {
			t.widen(last)
		}
		last = what
	}
	t.end()
	return t.rows, ok
}

// spanTable accumulates minimums and maximums into equal intervals.
type spanTable struct {
	step, unit, from units.Millis
	now              [4]sim.Range[units.Bytes] // log, indexes, waiting, all
	rows             []Row
	sizes            format.Sizes
}

func (t *spanTable) add(at units.Millis, what [4]sim.Range[units.Bytes]) {
	if t.from < 0 || at/t.step != t.from/t.step {
		t.end()
		t.from, t.now = at, what
		return
	}
	t.widen(what)
}

func (t *spanTable) widen(what [4]sim.Range[units.Bytes]) {
	for i := range what {
		t.now[i].Low, t.now[i].High = min(t.now[i].Low, what[i].Low), max(t.now[i].High, what[i].High)
	}
}

func (t *spanTable) end() {
	if t.from < 0 {
		return
	}
	var say [4]string
	for i, r := range t.now {
		numbers, unit := t.sizes.Range(r.Low, r.High)
		say[i] = numbers + space + unit
	}
	t.rows = append(t.rows, Row{t.from, Clock(t.from, t.unit), say[0], say[1], say[2], say[3], "", ""})
}

package store

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Outage is a period in which remote storage is unavailable. The setting "steps" holds all of them.
type Outage = sim.Outage

// never is the end of an outage that does not end, as it is typed.
const never = "never"

type outageEditor struct {
	selected int
	from, to string // as typed
	revision int    // of the input when they were typed
}

func (t *PartitionTab) steps() string { return link.Input(t.Valid).Text(conf.Steps) }

// Outages returns the scenario's outages and the index of the selected one.
func (t *PartitionTab) Outages() (all []Outage, selected int) {
	all = core.GivenOutages(t.steps())
	return all, max(0, min(t.outages.selected, len(all)-1))
}

// SelectOutage selects the outage that is edited.
func (t *PartitionTab) SelectOutage(i int) { t.outages = outageEditor{selected: i} }

// SetOutage replaces the selected outage. An outage of no length is removed.
func (t *PartitionTab) SetOutage(o Outage) {
	_, i := t.Outages()
	t.putOutage(i, o)
}

func (t *PartitionTab) putOutage(i int, o Outage) {
	t.SetWindow(t.Window())
	t.change("steps", view.Pairs{{Key: "steps", Value: core.WithOutage(t.steps(), i, o)}})
}

// AddOutage adds an outage near the middle of the time range, and selects it.
func (t *PartitionTab) AddOutage() {
	all, _ := t.Outages()
	w := t.Window()
	from := snap(w.At(0.4), w)
	t.SelectOutage(len(all))
	t.putOutage(len(all), Outage{From: from, To: max(snap(w.At(0.5), w), from+w.Step())})
}

func snap(at view.Millis, w view.Window) view.Millis { return (at + w.Step()/2) / w.Step() * w.Step() }

// Shifted returns an outage with its start ("from"), its end ("to") or both moved by a share of the
// time range. It stays within the simulation and never becomes empty.
func (t *PartitionTab) Shifted(o Outage, part string, share float64) Outage {
	w, until := t.Window(), t.Drawn.Until
	by, end := view.Millis(share*float64(w.To-w.From)), min(o.To, until)
	switch part {
	case "from":
		o.From = max(0, min(snap(o.From+by, w), end-w.Step()))
	case "to":
		o.To = max(o.From+w.Step(), min(snap(end+by, w), until))
	default:
		from := max(0, min(snap(o.From+by, w), until-w.Step()))
		if o.To != units.Never {
			o.To += from - o.From
		}
		o.From = from
	}
	return o
}

// TypeOutage takes the texts of the selected outage's fields.
func (t *PartitionTab) TypeOutage(from, to string) {
	if o, problem := t.parseOutage(from, to); problem == "" {
		t.SetOutage(o)
	}
	t.outages.from, t.outages.to, t.outages.revision = from, to, t.store.Revision
}

// OutageTexts returns the texts of the fields of an outage, and what is wrong with them.
func (t *PartitionTab) OutageTexts(o Outage) (from, to, problem string) {
	if e := t.outages; e.revision == t.store.Revision {
		_, problem = t.parseOutage(e.from, e.to)
		return e.from, e.to, problem
	}
	if o.To == units.Never {
		return o.From.Text(), never, ""
	}
	return o.From.Text(), o.To.Text(), ""
}

func (t *PartitionTab) parseOutage(from, to string) (o Outage, problem string) {
	parse := func(text string) view.Millis {
		at, err := units.ParseMillis(text)
		if err != nil || at < 0 {
			problem = fmt.Sprintf("“%s” is not a time. Enter a value such as 36h, 90min or 6d.", view.Clip(text))
		}
		return at
	}
	if o.To = units.Never; to != never {
		o.To = parse(to)
	}
	switch o.From = parse(from); {
	case problem != "":
	case o.From > t.Drawn.Until:
		problem = fmt.Sprintf("The outage must start before the simulation ends at %s.", view.Span(t.Drawn.Until))
	case o.To <= o.From:
		problem = "The outage must end after it starts."
	}
	return o, problem
}

package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// GivenOutages returns the outages in a value of the steps setting, in the order of the text. They
// may overlap, or lie beyond the horizon. Entries that cannot be parsed are skipped.
func GivenOutages(steps string) (all []sim.Outage) {
	entries := outageEntries(steps)
	for i := range entries {
		if entries[i].down {
			all = append(all, entries.outage(i))
		}
	}
	return all
}

// WithOutage returns a value of the steps setting in which outage i, as counted by [GivenOutages],
// is replaced. If i is out of range the outage is added, and if to.To ≤ to.From it is removed. A
// remote-up that ended the old outage, or that would shorten the new one, is removed too. Any other outage
// that it ended gets a duration of its own.
func WithOutage(steps string, i int, to sim.Outage) string {
	entries := outageEntries(steps)
	at := -1                                              // the entry of outage i
	old := sim.Outage{From: units.Never, To: units.Never} // matches no remote-up if the outage is new
	for k, n := range entries.downs() {
		if k == i {
			at, old = n, entries.outage(n)
		}
	}
	// The new step has its own duration, so a remote-up at such a time is obsolete, or would end it early.
	dropsUpAt := func(at units.Millis) bool {
		shortensNew := to.From < to.To && at >= to.From && at <= to.To
		return at == old.To || shortensNew
	}
	var parts []string
	written := outageStep(to) // the new step; cleared once it has replaced the old entry
	for k := range entries {
		e := &entries[k]
		own := entries.outage(k)
		endsAtUp := e.down && own.To < intmath.Add(e.at, e.lasts)
		switch {
		case k == at:
			parts = append(parts, written)
			written = ""
		case e.up && dropsUpAt(e.at):
		case endsAtUp && dropsUpAt(own.To): // without its remote-up, it would last longer
			parts = append(parts, outageStep(own))
		default:
			parts = append(parts, e.text)
		}
	}
	if written != "" {
		parts = append(parts, written) // it replaces no entry
	}
	// An outage that is removed has left an empty part.
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "; ")
}

// outageStep returns the outage as a step, or "" if it is empty.
func outageStep(o sim.Outage) string {
	switch {
	case o.To <= o.From:
		return ""
	case o.To == units.Never:
		return o.From.Text() + stepDown
	}
	return o.From.Text() + stepDown + " " + (o.To - o.From).Text()
}

// outageEntry is one entry of the steps setting.
type outageEntry struct {
	text     string
	at       units.Millis
	down, up bool         // the entry starts or ends an outage
	lasts    units.Millis // duration of the outage
}

type outageText []outageEntry

// outageEntries splits a value of the steps setting. Entries that cannot be parsed are kept
// unchanged.
func outageEntries(steps string) (all outageText) {
	for part := range strings.FieldsFuncSeq(steps, func(r rune) bool { return r == ';' || r == '\n' }) {
		e := outageEntry{text: strings.TrimSpace(part)}
		if e.text == "" {
			continue
		}
		if step, err := parseStep(part); err == nil {
			if do, ok := step.do.(sim.RemoteStore); ok {
				e.at, e.lasts = step.at, do.Down
				e.down, e.up = do.Down > 0, do.Down == 0 // remote-up is parsed as an outage of length 0
			}
		}
		all = append(all, e)
	}
	return all
}

// downs returns the indexes of the outages.
func (t outageText) downs() (places []int) {
	for i := range t {
		if t[i].down {
			places = append(places, i)
		}
	}
	return places
}

// outage returns the outage of entry i. It ends after its duration or at the next remote-up.
func (t outageText) outage(i int) sim.Outage {
	o := sim.Outage{From: t[i].at, To: intmath.Add(t[i].at, t[i].lasts)}
	for k := range t {
		if t[k].up && t[k].at >= o.From {
			o.To = min(o.To, t[k].at)
		}
	}
	return o
}

// stepDown is the text after the time in a step that starts an outage.
const stepDown = " remote-down" //text:no

package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// jsonRemote describes the remote storage of a tiered log.
type jsonRemote struct {
	PeakAt   units.Millis `json:"peak_t_ms"`
	Peak     units.Bytes  `json:"peak_bytes"`
	End      units.Bytes  `json:"end_bytes"`
	Stored   units.Bytes  `json:"end_stored_bytes"`
	Segments int64        `json:"end_segments"`
	Copied   int64        `json:"segments_copied"`
	Deleted  int64        `json:"segments_deleted"`
	Outages  []jsonOutage `json:"outages"`
}

type jsonOutage struct {
	From    units.Millis  `json:"from_ms"`
	To      *units.Millis `json:"to_ms"` // null: it does not end
	Healthy units.Bytes   `json:"allocated_before_bytes"`
	PeakAt  units.Millis  `json:"peak_t_ms"`
	Peak    units.Bytes   `json:"peak_allocated_bytes"`
	Back    *units.Millis `json:"back_ms"` // null: not within the horizon
}

// maxOutages is the maximum number of outages that are reported.
const maxOutages = 10

func outagesOf(a *core.Answer) (all []sim.OutageEffect) {
	outages := a.Scenario.Outages()
	for _, o := range outages[:min(len(outages), maxOutages)] {
		if o.From <= a.Timeline.Until() {
			all = append(all, a.Timeline.OutageEffect(o))
		}
	}
	return all
}

func remoteOf(a *core.Answer) *jsonRemote {
	if _, ok := a.Scenario.Remote(); !ok {
		return nil
	}
	t := a.Timeline
	u, peak, counts := t.At(t.Until()).Usage(), t.Peak().Remote, t.Counts()
	r := &jsonRemote{peak.At, peak.Bytes, u.Remote, u.RemoteStored, u.RemoteSegments, counts.Copied, counts.RemoteDeletions, []jsonOutage{}}
	for _, e := range outagesOf(a) {
		r.Outages = append(r.Outages, jsonOutage{e.From, format.TimeOrNull(e.To), e.Healthy, e.Peak.At, e.Peak.Bytes, format.TimeOrNull(e.Back)})
	}
	return r
}

// writeRemote writes the contents of remote storage, and the effect of outages on the local disk.
func writeRemote(l layout.Writer, a *core.Answer) {
	if _, ok := a.Scenario.Remote(); !ok {
		return
	}
	t := a.Timeline
	counts := t.Counts()
	facts := layout.Facts("Remote storage per partition")
	facts.Add("Segments", Number(counts.Copied)+" uploaded, "+Number(counts.RemoteDeletions)+" deleted")
	facts.Add("Size at the end", sizeText(a, t.At(t.Until()).Usage().Remote))
	for _, e := range outagesOf(a) {
		text := "From " + format.Duration(e.From) + " to " + format.Duration(e.To) + "."
		if e.To == units.Never {
			text = "From " + format.Duration(e.From) + ", permanent."
		}
		text += " Local disk usage peaks at " + sizeText(a, e.Peak.Bytes) + " after " + format.Duration(e.Peak.At) + ". The normal peak is " + sizeText(a, e.Healthy) + "."
		if e.Back == units.Never {
			text += " Usage does not return to normal within the simulated time."
		} else {
			text += " Usage is back to normal after " + format.Duration(e.Back) + "."
		}
		facts.Add("Outage", text)
	}
	l.Table(facts)
}

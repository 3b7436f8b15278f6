package report

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
)

// jsonRemote describes the remote storage of a tiered log.
type jsonRemote struct {
	PeakAt   calc.Millis  `json:"peak_t_ms"`
	Peak     calc.Bytes   `json:"peak_bytes"`
	End      calc.Bytes   `json:"end_bytes"`
	Stored   calc.Bytes   `json:"end_stored_bytes"`
	Segments int64        `json:"end_segments"`
	Copied   int64        `json:"segments_copied"`
	Deleted  int64        `json:"segments_deleted"`
	Outages  []jsonOutage `json:"outages"`
}

type jsonOutage struct {
	From    calc.Millis  `json:"from_ms"`
	To      *calc.Millis `json:"to_ms"` // null: it does not end
	Healthy calc.Bytes   `json:"allocated_before_bytes"`
	PeakAt  calc.Millis  `json:"peak_t_ms"`
	Peak    calc.Bytes   `json:"peak_allocated_bytes"`
	Back    *calc.Millis `json:"back_ms"` // null: not within the horizon
}

// maxOutages is the maximum number of outages that are reported.
const maxOutages = 10

func outagesOf(a *calc.Answer) (all []calc.OutageEffect) {
	outages := a.Scenario.Outages()
	for _, o := range outages[:min(len(outages), maxOutages)] {
		if o.From <= a.Timeline.Until() {
			all = append(all, a.Timeline.OutageEffect(o))
		}
	}
	return all
}

func remoteOf(a *calc.Answer) *jsonRemote {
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
func writeRemote(l layout.Writer, a *calc.Answer) {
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
		if e.To == calc.Never {
			text = "From " + format.Duration(e.From) + ", permanent."
		}
		text += " Local disk usage peaks at " + sizeText(a, e.Peak.Bytes) + " after " + format.Duration(e.Peak.At) + ". The normal peak is " + sizeText(a, e.Healthy) + "."
		if e.Back == calc.Never {
			text += " Usage does not return to normal within the simulated time."
		} else {
			text += " Usage is back to normal after " + format.Duration(e.Back) + "."
		}
		facts.Add("Outage", text)
	}
	l.Table(facts)
}

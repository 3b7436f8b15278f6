package engine

import (
	"cmp"
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func init() {
	handle(view.ChartPanel, (*job).timeline)
	handle(view.SegmentsPanel, (*job).segments)
	handle(view.TablePanel, (*job).chartTable)
	handle(view.CursorPanel, (*job).cursor)
	handle(view.EventPanel, func(j *job) view.Millis {
		r := j.run()
		return report.EventFrom(&r.Answer, r.look, j.Cursor, int(j.Index), j.alive)
	})
}

// window resolves the request's time range.
func (j *job) window(r *run) report.Window {
	until := r.Timeline.Until()
	peak, _ := report.WindowFor(&r.Answer, report.FocusPeak)
	switch j.Range.Preset {
	case view.RangeAll, "":
		return report.Window{To: until}
	case view.RangeCustom:
		return j.Range.Window.Move(0, until)
	case view.RangeFirst:
		if w, ok := report.WindowFor(&r.Answer, report.FocusFirst); ok {
			return w
		}
	case view.RangeOutage:
		if effect := j.outageEffect(r, j.Range.Outage); effect != nil {
			return report.WindowForOutage(&r.Answer, effect)
		}
	case view.RangeAround:
		if at := j.Range.Window.From; at < peak.From || at > peak.To {
			return peak.Around(min(at, until), until)
		}
	}
	return peak
}

// seek resolves the request's cursor within its time range, and replays the log up to that time.
func (j *job) seek(r *run) (at units.Millis) {
	w := j.window(r)
	inside := func(at units.Millis) bool { return w.From <= at && at <= w.To }
	automatic := r.Timeline.Peak().Allocated.At
	if j.Options.Get(link.Record) != "" && r.Timeline.AtPeak().AwaitingAllocated > 0 {
		// The peak is just before deleted files are removed. A record that is "still here" is not deleted yet.
		automatic = max(0, automatic-r.Scenario.Log().FileDeleteDelayMs)
	}
	if first := r.Timeline.Counts().FirstDeletion; j.Range.Preset == view.RangeFirst && first != units.Never {
		automatic = first
	}
	switch {
	case inside(j.Cursor):
		at = j.Cursor
	case j.Range.Preset == view.RangeCustom && j.Cursor != view.AutoCursor:
		at = max(w.From, min(j.Cursor, w.To))
	case inside(automatic):
		at = automatic
	default:
		at = w.Middle()
	}
	if r.look.Cost(at) > 5000 { // a replay of this many events must be interruptible
		r.look.Approach(at, j.alive)
		j.check()
	}
	return at
}

// chart returns the geometry of the partition's chart.
func (j *job) chart(r *run) *report.Chart {
	w := j.window(r)
	if key := fmt.Sprint(w, j.Options.Without(link.Record)); r.chartKey != key {
		var c report.Chart
		if baseline, _ := j.baseline(); baseline != nil && baseline != r { // the answer reports an invalid baseline
			c, _ = report.ChartCompared(drawn(&r.Answer), r.look, &baseline.Answer, baseline.look, w, j.alive)
		} else {
			c, _ = report.ChartWith(drawn(&r.Answer), r.look, w, j.alive)
		}
		j.check()
		c.AddLevels(j.serviceThresholds(r))
		r.chart, r.chartKey = &c, key
	}
	return r.chart
}

// newTimeline returns the parts of a timeline that do not depend on what it draws.
func (j *job) newTimeline(r *run) view.Timeline {
	until := r.Timeline.Until()
	t := view.Timeline{Window: j.window(r), Until: until, PeakAt: r.Timeline.Peak().Allocated.At, Preset: cmp.Or(j.Range.Preset, view.RangeAll)}
	t.Presets = []view.Choice{{Value: view.RangeAll, Label: fmt.Sprintf("All %s", report.Span(until))}}
	if t.Window == (report.Window{To: until}) {
		t.Preset = view.RangeAll
	}
	if _, ok := report.WindowFor(&r.Answer, report.FocusFirst); ok {
		t.Presets = append(t.Presets, view.Choice{Value: view.RangeFirst, Label: "First deletion"})
	}
	if w, _ := report.WindowFor(&r.Answer, report.FocusPeak); w != (report.Window{To: until}) {
		t.Presets = append(t.Presets, view.Choice{Value: view.RangePeak, Label: "Peak"})
	}
	return t
}

func (j *job) timeline() view.Timeline {
	r := j.run()
	c, t := j.chart(r), j.newTimeline(r)
	t.Overview, t.Detail, t.AxisY, t.Marks = chart.Overview(c), chart.Usage(c), c.Detail.Height, c.Detail.Marks
	labelExample(&r.Answer, &t.Detail)
	return t
}

func (j *job) segments() view.Segments {
	r := j.run()
	c := j.chart(r)
	film, ok := report.FilmWith(r.look, c.Window, j.alive)
	if !ok {
		return view.Segments{Note: "Zoom in to see individual segments."}
	}
	return view.Segments{Chart: chart.Segments(c, &film), Axis: chart.TimeAxis(c), Example: exampleLabel(&r.Answer)}
}

func (j *job) chartTable() view.Table {
	r := j.run()
	return j.usageTable(r, j.window(r))
}

func (j *job) usageTable(r *run, w report.Window) view.Table {
	rows, _ := report.TableWith(&r.Answer, r.look, w, j.alive)
	t := view.Table{Caption: "Disk usage in the time range", Columns: view.Columns(1, 5, "Time", "Log", "Indexes", "Not yet freed", "Total", "Event")}
	t.Intro = exampleLabel(&r.Answer)
	for _, row := range rows {
		t.Rows = append(t.Rows, append(view.Cells(row.Clock, row.Log, row.Indexes, row.Wait, row.Total), view.Cell{Text: row.What, Actions: goActions(row.Key)}))
	}
	return t
}

func (j *job) cursor() view.Cursor {
	r := j.run()
	c, at := j.chart(r), j.seek(r)
	return cursorData(at, report.CursorOf(r.look.Gauge(at), c, at))
}

func cursorData(at units.Millis, c report.Cursor) view.Cursor {
	return view.Cursor{At: at, Y: c.Y, Clock: c.Clock, Readout: c.Readout}
}

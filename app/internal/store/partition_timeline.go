package store

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// timeline is the time range and the cursor that the user chose.
type timeline struct {
	Range  view.TimeRange
	Cursor view.Millis // or view.AutoCursor

	Drawn *view.Timeline // the chart on screen; the view sets it
}

// RangeRequest is [PartitionTab.Request] with the time range.
func (t *PartitionTab) RangeRequest(options ...string) view.Request {
	r := t.Request(options...)
	if r.Range = t.Range; r.Range.Preset == "" && t.store.Embedded && t.isShown() && t.Options.Get(link.View) == link.PartitionView {
		r.Range.Preset = view.RangePeak // its parts have no controls for the range, and the segments need a short one
	}
	return r
}

// CursorRequest is [PartitionTab.RangeRequest] with the cursor, and with the record that its automatic position depends on.
func (t *PartitionTab) CursorRequest(options ...string) view.Request {
	r := t.RangeRequest(append([]string{link.Record}, options...)...)
	r.Cursor = t.Cursor
	return r
}

// CursorInLink reports whether the link refers to the cursor.
func (t *PartitionTab) CursorInLink() bool { return t.Options.Get(link.Record) != "" }

func (t *PartitionTab) openCursor(text string) {
	if text == "" {
		return
	}
	at, err := units.ParseMillis(text)
	if err != nil || at < 0 {
		t.store.LinkProblems = append(t.store.LinkProblems, fmt.Sprintf("The link's cursor position “%s” is not a time. It is ignored.", view.Clip(text)))
		return
	}
	t.Cursor, t.Range = at, view.TimeRange{Preset: view.RangeAround, Window: view.Window{From: at}}
}

// Window returns the time range of the detail chart. It needs [timeline.Drawn], as do the methods below.
func (t *PartitionTab) Window() view.Window {
	if t.Range.Preset == view.RangeCustom {
		return t.Range.Window.Move(0, t.Drawn.Until)
	}
	return t.Drawn.Window
}

// SetWindow shows a time range. It stays in place when the scenario changes.
func (t *PartitionTab) SetWindow(w view.Window) {
	t.Range = view.TimeRange{Preset: view.RangeCustom, Window: w}
}

// SetPreset shows a preset time range.
func (t *PartitionTab) SetPreset(preset string) {
	t.Range = view.TimeRange{Preset: preset, Outage: t.outages.selected}
	if preset != view.RangeAll {
		t.Cursor = view.AutoCursor
	}
}

// PlaceCursor moves the cursor. If that leaves the time range of the chart, the chart shows all time.
func (t *PartitionTab) PlaceCursor(at view.Millis) {
	if t.Cursor = at; t.Drawn == nil || at < t.Window().From || at > t.Window().To {
		t.Range = view.TimeRange{}
	}
	t.store.Edited = t.store.Edited || t.CursorInLink()
}

// MoveCursor moves the cursor, and the time range if the cursor would leave it.
func (t *PartitionTab) MoveCursor(at view.Millis) {
	t.Cursor = max(0, min(at, t.Drawn.Until))
	if w := t.Window(); t.Cursor < w.From || t.Cursor > w.To {
		t.SetWindow(w.Around(t.Cursor, t.Drawn.Until))
	}
	t.store.Edited = t.store.Edited || t.CursorInLink()
}

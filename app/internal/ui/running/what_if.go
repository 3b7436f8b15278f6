package running

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// editable is a measured value with the field that replaces it. A field without a key is only text.
type editable struct {
	view.Field
	Measured, Note string
	Value          string // its text while nothing is entered
}

func (s *state) editable(e view.Editable, label string) editable {
	if e.Key == "" {
		return editable{Field: view.Field{Placeholder: e.Text}}
	}
	return editable{s.field(e.Key, label, cmp.Or(e.Measured, e.Text)), e.Measured, e.Note, ui.If(e.IsValue, e.Text)}
}

// isMeasured reports whether a text restores the measured value of a what-if, so that the value is a measurement again.
func (v *View) isMeasured(p *ui.Page, key, text string) bool {
	if v.last == nil || p.Store.Running.Settings.Get(key[strings.LastIndexByte(key, ':')+1:]) != "" { // it overrides a value for all
		return false
	}
	var fields []view.Editable
	for _, t := range v.last.Topics {
		fields = append(fields, t.Retention, t.Throughput)
	}
	for _, d := range v.last.Dirs {
		fields = append(fields, d.Capacity)
	}
	return slices.ContainsFunc(fields, func(e view.Editable) bool { return e.Key == key && store.SameText(text, cmp.Or(e.Measured, e.Text)) })
}

func (e editable) draw() any {
	if e.Key == "" {
		return e.Placeholder
	}
	return []any{
		ui.Input(e.ID, e.Key, cmp.Or(e.Text, e.Value), "class", "inline"+ui.If(e.Text != "", " entered"), "aria-label", view.EscapeBidi(e.Label), "placeholder", e.Placeholder, "aria-invalid", ui.If(e.Problem != "", "true")),
		ui.Text("span.cap.err", e.Problem), ui.ReadingButtons(e.Field), ui.Text("span.cap", e.Reading), ui.Text("span.cap", e.Note),
		ui.When(e.Measured != "", ui.El("span.cap", fmt.Sprintf("instead of %s", e.Measured))),
	}
}

// undo returns a button that removes some what-ifs.
func undo(settings view.Pairs) view.Action {
	var pairs view.Pairs
	for _, p := range settings {
		pairs = append(pairs, view.Pair{Key: p.Key})
	}
	return view.Action{Label: "Reset", Act: view.ActFix, Value: link.Encode(pairs)}
}

// effect draws the result of the what-ifs. It stays in view while the table of topics is edited. Its button also removes the
// invalid what-ifs that no result lists, but keeps what completes the files.
func (s *state) effect() any {
	if s.Tried == nil {
		return nil
	}
	whatIfs := slices.DeleteFunc(slices.Clone(s.page.Store.Running.Settings), func(p view.Pair) bool { return s.Inputs.Get(p.Key) != "" })
	return ui.El("div.effect#what-if", ui.Attrs{"class", ui.If(s.stale, "outdated-part"), "data-focus-after", "answer"},
		ui.El("p", ui.Attrs{"role", "status"}, ui.El("span.pill", "What-if"), " ", s.Tried.Effect),
		ui.El("div.row", ui.Button("#what-if-reset", undo(whatIfs))))
}

// change draws a what-if. The commands of an outdated one cannot be copied.
func (s *state) change(c view.RunningChange, stale bool) ui.Node {
	var settings []string
	for _, p := range c.Settings {
		settings = append(settings, p.Key+"="+view.Clip(p.Value))
	}
	title := strings.Join(settings, " ")
	return ui.El("div.card.change", ui.Attrs{"inert", ui.If(stale, "true")},
		ui.El("div.row.split", ui.El("h4", ui.El("code", title)), ui.Button(".bare", undo(c.Settings), "aria-label", view.EscapeBidi(fmt.Sprintf("Reset %s", title)))),
		ui.Text("p.alarm", c.Loss), ui.Text("p", c.Note), s.commands(title, c, c.Loss != ""))
}

// commands draws the commands of a change, with the way back.
func (s *state) commands(title string, c view.RunningChange, deletes bool) any {
	if move := c.Move; len(move.Steps) > 0 {
		back := ui.El("details", ui.El("summary", "To move back"), s.moveSteps(fmt.Sprintf("undo %s", title), move.Back))
		return ui.El("div.rows.whole-line", s.moveSteps(title, move.Steps), ui.When(len(move.Back) > 0, back))
	}
	return []any{s.page.Commands(title, c.Commands...),
		ui.When(len(c.Undo) > 0, ui.El("p.small.undo", ui.If(deletes, "Deleted records do not return. "), "This restores the old setting:")),
		s.page.Commands(fmt.Sprintf("undo %s", title), c.Undo...)}
}

// moveSteps draws the steps of a reassignment, each with its own button to copy.
func (s *state) moveSteps(title string, steps []view.BalancingStep) ui.Node {
	return ui.El("ol.way-out", ui.Each(steps, func(step view.BalancingStep) ui.Node {
		commands := s.page.Commands(fmt.Sprintf("%s (%s)", step.Text, title), strings.Split(step.Code, "\n")...)
		return ui.El("li", ui.El("b", step.Text), commands, ui.Text("p.cap", step.Note))
	}))
}

func (s *state) servicesButton() any {
	check := view.Action{Label: "Check against managed services…", Act: actServices}
	isUseful := s.AllTopics > 0 && len(s.Dirs) > 0 && len(s.WayOut) == 0
	return ui.When(isUseful, ui.Button(".bare#check-services", check, "aria-haspopup", "dialog"))
}

func (s *state) services() ui.Node {
	p := s.page
	return p.Dialog(actServices, "Managed services", func() any {
		check := p.Store.Use(view.ServicesPanel, p.Store.Running.Request())
		if check.Stale {
			return ui.Working()
		}
		return []any{ui.Headline("", &check.Data.Brief), ui.Each(check.Data.Brief.Causes, func(w view.Words) ui.Node { return ui.El("p.small", w) }),
			ui.El("p.small", "Each service is checked with today's brokers and disk sizes."), ui.El("div.svc", ui.Table(&check.Data.Table))}
	})
}

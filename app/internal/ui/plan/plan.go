// Package plan is the Plan tab: a table of topics, a form for the cluster, and one answer with its picture and its breakdown.
package plan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Plan tab.
type View struct {
	page     *ui.Page
	visit    int // see [ui.Page.Visits]
	revision int // of the input that rows and missing are for
	rows     []store.TopicRow
	missing  []view.Problem // units, and the retentions that measured sizes need

	answer   *view.Plan // the last one; empty if the input has never had any
	outdated bool       // answer is not for the current input
	problems []view.Problem
	solved   map[string]string // by field

	shownCase string // "" for the deciding one
	tried     triedFix
	table     tableState
}

// Render implements [ui.View].
func (v *View) Render(p *ui.Page) ui.Layout {
	v.follow(p)
	request := p.PlanRequest()
	request.Options = request.Options.Without(view.MomentOptions...)
	response := store.Use(p.Store, view.PlanPanel, request)
	if !response.Stale && response.Data.LacksFixes {
		if whole := store.Use(p.Store, view.PlanFixesPanel, request); !whole.Stale {
			response = whole
		}
	}
	v.problems = v.missing
	if response.Data != nil {
		v.problems = slices.Concat(v.missing, response.Data.Problems)
	}
	if response.Data != nil && v.problems == nil && !response.Stale && (p.IsValid() || v.answer.Headline == nil) {
		v.answer = response.Data
	}
	v.outdated = response.Stale || v.problems != nil || !p.IsValid() || v.table.draft.Key != ""
	v.solved = map[string]string{}
	if v.answer.Target == p.Question() {
		for _, field := range v.answer.Solved {
			v.solved[field.Key] = field.Value
		}
	}

	p.Solved = slices.Concat(v.answer.Solved, v.answer.Counts)

	layout := ui.Layout{Top: []any{v.lead(), v.picture(), v.fixes()}, Form: v.form(), Rest: []any{v.breakdown(), v.folds()}}
	if v.problems == nil && v.answer.Headline != nil {
		layout.Result = &v.answer.Result
	}
	return layout
}

// follow brings the view up to date with the input. Another link starts afresh, unless it has the same topics, as on the way
// back from a log.
func (v *View) follow(p *ui.Page) {
	if v.page != nil && v.revision == p.Revision {
		return
	}
	rows := p.TopicRows()
	if v.page == nil || v.visit != p.Visits {
		table := v.table
		if !slices.EqualFunc(rows, v.rows, func(a, b store.TopicRow) bool { return a.Name == b.Name && slices.Equal(a.Settings, b.Settings) }) {
			table = newTableState()
			p.OpenWhen(ui.OtherSettingsID, false)
			p.SetOpen(ui.OtherSettingsID, v.page == nil && p.IsOpen(ui.OtherSettingsID))
		}
		*v = View{page: p, visit: p.Visits, answer: &view.Plan{}, table: table}
	}
	v.revision, v.rows, v.missing = p.Revision, rows, nil
	for _, row := range rows {
		for _, setting := range row.Settings {
			// A link may mean 7 ms, but a user who types 7 does not.
			if v.answer.Headline != nil && store.WithUnit(setting.Key, setting.Value) != "" {
				v.missing = append(v.missing, view.Problem{Field: view.TopicField(row.Index, setting.Key), Text: store.TopicProblem(setting.Key, setting.Value)})
			}
		}
		switch key := row.MissingRetention(); {
		case key == view.MeasuredRetention:
			v.missing = append(v.missing, view.Problem{Field: view.TopicField(row.Index, key), Text: "Enter the retention that the topic had when you measured its size."})
		case key != "" && p.Question() != "retention":
			v.missing = append(v.missing, view.Problem{Field: view.TopicField(row.Index, key), Text: "Enter the retention to plan for. It may be the measured one."})
		}
	}
}

// dimmed returns the attributes of a part of the answer.
func (v *View) dimmed(label string) ui.Attrs {
	return ui.Attrs{"class", ui.If(v.outdated, "old"), "aria-label", label}
}

// Actions of this tab.
const (
	actCase     = "case"
	actQuestion = "question"
)

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	if v.page == nil || p.Embed != nil && p.Embed.Has(link.PartCard) { // a card has fields of its own
		return false
	}
	v.follow(p)
	switch {
	case v.handleTable(e) || v.handleSteps(e) || v.handleCluster(e):
	case e.Act == actCase:
		v.shownCase = e.Value
	case e.Act == actQuestion:
		p.SetFields("", slices.Concat(v.solution(), p.Asking(e.Value))...)
	case e.Act == view.ActFix:
		v.toggleFix(e.Value)
	case e.Act == ui.ActInput && isField(e.Key):
		v.enter(e.Key, e.Value)
	case e.Act == ui.ActKey && isField(e.Key) && e.Key != link.ClusterAt:
		v.press(e)
	default:
		return false
	}
	return true
}

func isField(name string) bool {
	_, key := view.ParseTopicField(name)
	return store.IsSetting(key) || link.IsOption(key) || key == store.Messages
}

// enter takes the text of a field. Typing over the solution asks whether that value fits.
func (v *View) enter(field, text string) {
	p, fields := v.page, view.Pairs{{Key: field, Value: text}}
	row, key := view.ParseTopicField(field)
	switch {
	case v.isSolved(field) || key == store.Messages && v.isSolved(view.TopicField(row, store.PerTopic)):
		fields = slices.Concat(v.solution(), fields, p.Asking(store.Fit))
	case p.Question() != store.Fit && p.Text("disk") != "": // the default question would change with the input
		fields = append(fields, p.Asking(p.Question())...)
	}
	if field == link.Survive {
		v.shownCase = ""
	}
	p.SetFields(field, fields...)
}

// press steps the value of a field with an arrow key, or deletes that of an example, which is only a placeholder.
func (v *View) press(e ui.Event) {
	field, target := e.Key, e.DOM.Get("target")
	if ui.DeletesPlaceholder(e) && target.Get("classList").Call("contains", fromExample).Bool() {
		v.enter(field, "")
		return
	}
	_, e.Key = view.ParseTopicField(field)
	e.Value = cmp.Or(e.Value, target.Get("placeholder").String())
	if value, ok := ui.SteppedValue(e); ok {
		v.enter(field, value)
	}
}

func (v *View) isSolved(field string) bool {
	question := v.page.Question()
	return question != store.Fit && (v.solved[field] != "" || field == question && store.IsSetting(field))
}

// solution returns the solved fields that hold nothing else. The next question needs them as input.
func (v *View) solution() view.Pairs {
	return slices.DeleteFunc(slices.Concat(v.answer.Solved, v.answer.Counts), func(f view.Pair) bool {
		row, key := view.ParseTopicField(f.Key)
		if v.outdated || row >= len(v.rows) {
			return true
		}
		return v.page.Text(f.Key) != "" || v.rows[row].Has(key) || key == store.PerTopic && view.HasVolume(v.rows[row].Settings)
	})
}

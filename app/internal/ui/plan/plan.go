package plan

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Plan tab.
type View struct {
	page *ui.Page

	plan        *view.Document // that the following fields are for
	planID      string
	rowsVersion int
	defaults    func(key string) string // of the topics
	service     view.Service
	grows       bool
	missing     []view.Problem // units, and the retentions that measured sizes need

	change        *view.Change            // nil for a new cluster
	defaultsToday func(key string) string // of a topic whose row lacks the key
	brokersToday  func(key string) string
	topicsToday   []view.Row
	changedRows   []int
	isChanged     bool       // the column Try is not empty
	example       view.Pairs // see [store.PlanTab.ExampleFields]

	answer   *view.PlanAnswer // the last one; empty if these topics have never had any
	outdated bool             // answer is not for the current input
	answered bool             // some version of this plan has had an answer
	rowsOf   int              // the rowsVersion of answer
	wait     waiting
	problems []view.Problem
	atField  map[string]bool // the fields that show their problem

	placements []view.Placement // of the last answer that has calculated them

	showsUnbalanced bool // see [view.PlanAnswer.Unbalanced]

	partitionsOfFiles view.Pairs // the brokers' num.partitions

	shownCase string // "" for the deciding one
	tried     triedFix
	table     tableState
	draft     draft
	inPin     *view.PlanAnswer // the answer that was last copied to the pin
}

// Render implements [ui.View].
func (v *View) Render(p *ui.Page) ui.Layout {
	v.follow(p)
	v.followFiles()
	response, wasUnfinished := v.requestAnswer(), v.answer.LacksFixes
	v.problems = slices.Concat(v.draft.problems, v.missing)
	if !response.Stale { // earlier problems may be about text that is gone
		v.problems = append(v.problems, response.Data.Problems...)
	}
	v.example = p.Store.Plan.ExampleFields()
	if v.change != nil {
		v.problems = v.atColumns(v.problems)
		v.isChanged = v.changedRows != nil || v.hasOwnChange(view.ClusterRow) || p.Store.Text(link.ClusterSteps) != "" || v.removedRows() != nil
	}
	if v.outdated = response.Stale || v.problems != nil; !v.outdated {
		v.answer, p.Store.Plan.Solved, p.Store.Plan.Counts = response.Data, response.Data.Solved, response.Data.Counts
		v.answered, v.rowsOf = v.answer.Headline != nil, v.rowsVersion
	} else if v.problems != nil && v.rowsOf != v.rowsVersion { // the last answer is about other topics
		v.answer, v.rowsOf = &view.PlanAnswer{}, v.rowsVersion
	}
	if p.NoteProblems(v.problems); v.answer.Incomplete { // as after deleting a value in order to replace it
		p.NoteProblem(strings.Join(v.answer.Needed, " "), v.answer.Headline.String())
	}
	v.showsUnbalanced = v.showsUnbalanced && v.answer.Unbalanced != nil
	if wasUnfinished || v.answer.LacksFixes { // the form may be below the parts that arrive late
		p.AfterRender(browser.AnchorFocusedField())
	}

	clear(v.atField)
	form := v.form() // the headline has the problems that no field shows
	var questions, breakdown any
	if v.change == nil {
		breakdown = v.breakdown()
	} else if p.Embed == nil { // on a phone, they follow the form
		questions = v.questions()
	}
	layout := ui.Layout{Top: []any{questions, v.headlineSection(), v.picture(), v.fixes()}, Form: form, Rest: []any{breakdown, v.folds()}}
	if v.problems == nil && v.answer.Headline != nil {
		layout.Result, layout.Outdated, layout.IsExample = &v.answer.Result, v.outdated, v.answersExample()
		layout.Pictures = v.downloads()
	}
	return layout
}

// follow brings the view up to date with the input. Another plan starts afresh, but can be compared with the pinned one.
func (v *View) follow(p *ui.Page) {
	tab, plan := p.Store.Plan, p.Store.Plan.Document
	if v.plan == plan {
		return
	}
	if v.page == nil || v.planID != tab.ID && v.rowsVersion != tab.RowsVersion || view.IsChange(plan) != (v.change != nil) {
		p.OpenWhen(ui.OtherSettingsID, false)
		p.SetOpen(ui.OtherSettingsID, v.page == nil && p.IsOpen(ui.OtherSettingsID))
		*v = View{page: p, answer: &view.PlanAnswer{}, atField: map[string]bool{}, table: newTableState("", firstRows)}
	} else if v.rowsVersion != tab.RowsVersion {
		v.table, v.draft = newTableState(v.table.filter, v.table.limit), draft{}
	}
	if v.draft.problems == nil { // a prompt that was not answered
		v.draft = draft{}
	}
	v.plan, v.planID, v.rowsVersion = plan, tab.ID, tab.RowsVersion
	v.outdated = true // until the next render
	v.defaults, v.partitionsOfFiles, v.missing = store.TopicDefaults(plan), nil, nil
	v.service, v.grows = view.ServiceOf(plan.Cluster), plan.Grows() || view.HasDiskGrowth(plan)
	v.checkUnits(view.ClusterRow, plan.Cluster.Without(plan.Question))
	v.change, v.changedRows = view.ChangeOf(plan), nil
	if v.change != nil {
		v.followChange()
		return
	}
	for i, row := range plan.Topics {
		v.checkUnits(i, row.Settings)
		switch key := store.MissingRetention(row, v.defaults); {
		case key == view.MeasuredRetention:
			v.missing = append(v.missing, view.Problem{Field: view.RowField(i, key), Text: "Enter the retention that the topic had when you measured its size."})
		case key != "" && plan.Question != "retention":
			v.missing = append(v.missing, view.Problem{Field: view.RowField(i, key), Text: "Enter the retention to plan for. It may be the measured one."})
		}
	}
}

func (v *View) followChange() {
	v.defaultsToday = store.TopicDefaults(&view.Document{Cluster: v.change.Today(view.ClusterRow)})
	v.brokersToday = v.defaultsToday
	for row, topic := range view.TopicsOf(v.plan) {
		v.checkUnits(row, topic.Settings)
		// Beside the usage, the default name stands for the remainder. Only a link or a file can mean that.
		if v.page.Store.Text(view.UsedKey) != "" && topic.Label() == (view.Row{}).Label() && (v.table.renamed || !v.change.Exists(row)) {
			v.missing = append(v.missing, view.Problem{Field: view.RowField(row, view.NameKey), Text: "Enter the topic's own name."})
		}
		if v.hasOwnChange(row) {
			v.changedRows = append(v.changedRows, row)
		}
	}
	if !v.change.IsTyped() {
		return
	}
	ofPlan := len(v.missing)
	for _, row := range append([]int{view.ClusterRow}, v.changedRows...) { // elsewhere, the plan has today's values
		v.checkUnits(row, v.change.Today(row))
	}
	for i := ofPlan; i < len(v.missing); i++ {
		v.missing[i].Field = view.TodayField(v.missing[i].Field)
	}
}

// atColumns moves problems to the fields of a change that show their values. Each field keeps its first.
func (v *View) atColumns(problems []view.Problem) (moved []view.Problem) {
	for _, p := range problems {
		if !v.isCausedByTry(p) {
			p.Field = v.columnOf(p.Field)
		}
		if p.Field == "" || ui.ProblemOf(moved, p.Field) == "" {
			moved = append(moved, p)
		}
	}
	return moved
}

// isCausedByTry reports whether a problem is about a value that is valid today, such as three replicas before a change to two brokers.
// The engine reports those of today's cluster at its own fields.
func (v *View) isCausedByTry(p view.Problem) bool {
	row, key := view.ParseField(p.Field)
	if row >= len(view.TopicsOf(v.plan)) || !v.change.IsTyped() || view.IsObserved(key) || ui.ProblemOf(v.missing, p.Field) == p.Text {
		return false
	}
	e := v.change.Entry(row, key)
	return e.Today != "" && e.Follows == ""
}

// checkUnits asks for a unit that is missing or ambiguous. A link may mean 7 ms, but a user who types retention.ms=7 does not.
func (v *View) checkUnits(row int, settings view.Pairs) {
	for _, s := range settings {
		if problem := store.UnitProblem(s.Key, s.Value); problem != "" && (v.answered || v.page.Store.Plan.LacksUnit()) {
			v.missing = append(v.missing, view.Problem{Field: view.FieldName(row, s.Key), Text: problem})
		}
	}
}

// dimmed returns the attributes of a part of the answer.
func (v *View) dimmed(label string) ui.Attrs {
	return ui.Attrs{"class", ui.If(v.outdated, "old"+ui.If(v.wait.isOverdue, " overdue")), "aria-label", label}
}

const actCase, actToFixes = "case", "to-fixes"

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	if v.page == nil || !p.Store.ShowsPlan() { // a card has fields of its own
		return false
	}
	v.follow(p)
	switch {
	case v.handleChange(e) || v.handleTable(e) || v.handleSteps(e) || p.HandleService(e) || v.handleOverrides(e) || v.handleDocument(e):
	case e.Act == actCase:
		v.shownCase = e.Value
	case e.Act == actPicture:
		v.showsUnbalanced = e.Value != view.Balanced && v.answer.Unbalanced != nil
	case e.Act == actToFixes:
		p.AfterRender(func() { browser.ScrollTo("findings") })
	case e.Act == actPin:
		v.togglePin()
	case v.handleQuestion(e):
	case e.Act == view.ActFix:
		v.toggleFix(e.Value)
	case e.Act == view.ActGo:
		v.goTo(e.Key)
	case e.Act == ui.ActInput && isField(e.Key):
		v.enter(e)
	case e.Act == ui.ActKey && isField(e.Key):
		v.step(e)
	default:
		return false
	}
	return true
}

// enter takes the new text of a field.
func (v *View) enter(e ui.Event) {
	p := v.page
	changesQuestion := p.Store.Plan.IsSolved(e.Key)
	p.Store.Plan.Enter(e.Key, e.Value)
	if e.Key == link.Survive {
		v.shownCase = ""
	}
	// The browser has drawn typed text. A cleared field needs its default, and a choice may enable other fields.
	isTyped := e.Value != "" && browser.Attribute(e.DOM.Get("target"), "type") == "text"
	if !isTyped || changesQuestion {
		return // the render sends the request
	}
	if p.Store.Use(view.PlanPanel, p.Store.Plan.Request()).Stale { // this sends it, so that the page renders only once, with the answer
		v.awaitAnswer()
	}
}

func isField(name string) bool {
	row, key := view.ParseField(name)
	return row != view.ClusterRow || view.IsTodayField(name) || isSettingField(key)
}

func isSettingField(key string) bool { return store.IsClusterKey(key) || key == view.UsedKey }

// step changes the value of a field with an arrow key.
func (v *View) step(e ui.Event) {
	field := e.Key
	row, key := view.ParseField(field)
	e.Key = key
	if v.change != nil && row < len(view.TopicsOf(v.plan)) { // an empty Try starts from today
		entry := v.change.Entry(row, key)
		e.Value = cmp.Or(e.Value, entry.Follows, entry.Today)
	}
	e.Value = cmp.Or(e.Value, browser.Attribute(e.DOM.Get("target"), "placeholder"))
	if value, ok := ui.SteppedValue(e); ok {
		v.page.Store.Plan.Enter(field, value)
	}
}

// goTo focuses the field that holds a key, after unfolding what hides it.
func (v *View) goTo(name string) {
	p := v.page
	row, key := view.ParseField(name)
	if row == view.ClusterRow && link.IsTopicSetting(key) && p.Store.Text(key) == "" {
		row = 0
	}
	if row >= len(v.plan.Topics) {
		return
	}
	if row == view.ClusterRow {
		p.SetOpen(ui.OtherSettingsID, p.IsOpen(ui.OtherSettingsID) || !hasField(v.clusterFields(), key))
	} else {
		key = v.keyWithField(row, key)
		v.table.kept[row], v.table.opened[row] = true, v.table.opened[row] || !slices.Contains(v.columnKeys(row), key)
	}
	v.promptFor(row, key)
	p.AfterRender(func() {
		if !browser.FocusToReplace(fieldID(row, key)) && !browser.Focus(ui.ElementID(key)) {
			browser.FocusEnd(fieldID(row, ui.Overrides))
		}
	})
}

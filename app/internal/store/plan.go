package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the actions on a plan. Each changes only what it names. Rows and pairs are never changed in place, so the
// undo history and the requests share them.

// ShowsPlan reports whether the view is the Plan tab.
func (s *Store) ShowsPlan() bool { return s.tab == planTab }

// PlanRequest returns the request for the panels of the Plan tab.
func (s *Store) PlanRequest() view.Request {
	r := view.Request{Plan: s.Plan, Files: s.Plan.Files, FilesID: s.planFilesID}
	if r.FilesID != 0 && r.FilesID == s.requestedID {
		r.Options = view.Pairs{{Key: view.RequestedOutput, Value: "true"}}
	}
	if len(r.Files) > 0 && !s.PlanIsOfExample() {
		r.Options = append(r.Options, presentTime())
	}
	if s.Plan.HasDate() || s.Plan.Cluster.Get(view.DayKey) != "" {
		r.Options = append(r.Options, PresentDay())
	}
	return r
}

// ShownPlan returns the answer that the current render has used, or an empty one. It is stale until it is whole.
func (s *Store) ShownPlan() Result[view.Plan] {
	shown := s.Shown(view.PlanPanel)
	if shown.Data == nil {
		shown.Data = &view.Plan{}
	}
	if whole := s.Shown(view.PlanFixesPanel); whole.Data != nil && !whole.Stale {
		return whole
	}
	shown.Stale = shown.Stale || shown.Data.LacksFixes
	return shown
}

// ShowsBalanced reports whether the answer on screen is for balanced replicas.
func (s *Store) ShowsBalanced() bool {
	return view.IsBalanced(*s.Plan) || s.ShownPlan().Data.LeadsBalanced
}

// NewPlan returns the plan that the tab starts with. All of its values are on the first screen.
func NewPlan() view.Document {
	return view.Document{
		Question: "disk", Cluster: link.Decode("brokers=3"),
		Topics: []view.Row{{Settings: link.Decode("topic.produce=10MB/s&retention.ms=7d&partitions=24&replication.factor=3")}},
	}
}

// IsNewPlan reports whether the plan equals [NewPlan].
func (s *Store) IsNewPlan() bool { return len(s.Plan.Topics) == 1 && s.Plan.Equal(NewPlan()) }

// addBlankRows gives a row to each side of a plan that has none.
func addBlankRows(plan *view.Document) {
	for _, side := range []*view.Document{plan, plan.Baseline} {
		if side != nil && len(side.Topics) == 0 {
			side.Topics = []view.Row{{}}
		}
	}
}

func (s *Store) setPlan(plan view.Document) {
	addBlankRows(&plan)
	if plan.Question != s.Plan.Question || plan.ChosenRow() != s.Plan.ChosenRow() {
		s.Solved = nil
	}
	s.Plan, s.stopped = &plan, false
	s.Counts = nil // until the next answer; they would replace a count that is typed meanwhile
	s.Revision++
}

// renumberRows forgets what refers to a row by its index.
func (s *Store) renumberRows() {
	s.Solved, s.Counts = nil, nil
	s.RowsVersion++
}

// editPlan changes a copy of the plan. Consecutive changes with the same gesture are one undo step, unless that is "".
func (s *Store) editPlan(gesture string, edit func(*view.Document)) {
	plan := *s.Plan
	plan.Topics = slices.Clone(plan.Topics)
	edit(&plan)
	updateChoice(&plan, s.Plan)
	keepTotal(&plan, s.Plan)
	withdrew := withdrawSteady(&plan, s.Plan) || s.notes.withdrewSteady && plan.Cluster.Get(view.SteadyKey) == ""
	if gesture == "" { // a field is incomplete while the user types
		dropIdleTimes(&plan, s.Plan)
	}
	plan = plan.Dated(*s.Plan, PresentDay().Value)
	addBlankRows(&plan)
	if !plan.Equal(*s.Plan) {
		s.remember(gesture)
		s.setPlan(plan)
		s.Edited, s.unkept, s.notes.LacksUnit = true, true, lacksUnit(&plan)
		s.notes.withdrewSteady = withdrew
	}
	s.forgetTyped(gesture)
}

// LacksUnit reports whether the user has edited the plan, and it has a value that [UnitProblem] refuses.
func (s *Store) LacksUnit() bool { return s.notes.LacksUnit }

func lacksUnit(plan *view.Document) bool {
	isRefused := func(p view.Pair) bool { return UnitProblem(p.Key, p.Value) != "" }
	return slices.ContainsFunc(plan.Cluster, isRefused) || plan.Baseline != nil && lacksUnit(plan.Baseline) ||
		slices.ContainsFunc(plan.Topics, func(row view.Row) bool { return slices.ContainsFunc(row.Settings, isRefused) })
}

// SetFields enters texts into fields of the Plan tab. Empty text clears a field.
func (s *Store) SetFields(gesture string, fields ...view.Pair) {
	s.editPlan(gesture, func(plan *view.Document) { s.setFields(plan, fields) })
}

func (s *Store) setFields(plan *view.Document, fields view.Pairs) {
	change := columnsOf(plan)
	for _, f := range fields {
		switch row, key := view.ParseField(f.Key); {
		case s.IsLocked(SettingOfField(key)) || row >= len(plan.Topics):
		case change != nil:
			change.set(f.Key, f.Value)
		case row < 0:
			plan.Cluster = plan.Cluster.With(key, f.Value)
		default:
			plan.Topics[row] = withField(plan.Topics[row], key, f.Value)
		}
	}
}

// Enter takes the text that is typed into a field. Typing over the solution asks whether that value fits.
func (s *Store) Enter(field, text string) {
	s.editPlan(field, func(plan *view.Document) {
		isPremise := plan.Question == "disk" && field != "disk" && field != "storage" // such as the size limit that the storage is for
		if s.IsSolved(field) && !isPremise {
			plan.Question = view.Fit
		}
		s.enter(plan, field, text)
		if field == link.Survive && text == "rack" && lacksRacks(plan) {
			const usualRacks = 3
			s.setFields(plan, view.Pairs{{Key: view.TodayField(link.Racks), Value: strconv.Itoa(min(usualRacks, max(s.hardware().brokers, 2)))}})
		}
	})
}

func (s *Store) enter(plan *view.Document, field, text string) {
	row, key := view.ParseField(field)
	switch isChange := view.IsChange(plan); {
	case !isChange && isMeasured(plan, field, text):
		text = ""
	case !isChange || s.IsLocked(key) || row >= len(view.TopicsOf(plan)):
	case key == view.NameKey:
		// Rows are matched by name, and a half-typed name may be that of another topic. So each key starts from the first name.
		if s.history.key == field {
			first := s.history.past[len(s.history.past)-1].Plan
			plan.Topics, plan.Baseline = slices.Clone(first.Topics), first.Baseline
		}
	case strings.TrimSpace(text) == "" && !view.IsTodayField(field) && !view.IsGoal(key):
		columnsOf(plan).setTry(row, key, "")
		return
	}
	s.setFields(plan, view.Pairs{{Key: field, Value: text}})
}

// isMeasured reports whether a text restores the value that the files show for a field, so that it is a measurement again.
func isMeasured(plan *view.Document, field, text string) bool {
	row, key := view.ParseField(field)
	if row == view.ClusterRow {
		return SameText(text, plan.Today.Get(key))
	}
	return row < len(plan.Topics) && plan.Cluster.Get(key) == "" && SameText(text, plan.Topics[row].Today.Get(key))
}

// SameText reports whether a text is a known value, apart from its spaces.
func SameText(text, value string) bool {
	return value != "" && strings.Join(strings.Fields(text), "") == strings.Join(strings.Fields(value), "")
}

// lacksRacks reports whether nothing spreads the brokers of a plan over racks: no field, no file and no service.
func lacksRacks(plan *view.Document) bool {
	return plan.Cluster.Get(link.Racks) == "" && len(plan.Files) == 0 && view.InstanceOf(plan.Cluster).Limits().Zones == 0
}

// IsSolved reports whether a field shows the solution, in place of what was entered.
func (s *Store) IsSolved(field string) bool {
	if view.IsTodayField(field) {
		return false
	}
	if row, key := view.ParseField(field); row >= 0 {
		return s.Solved.Get(view.RowField(row, SettingOfField(key))) != ""
	}
	return field == s.Plan.Question || s.Solved.Get(field) != ""
}

// SolveFor selects a question, and sets some fields in the same undo step.
func (s *Store) SolveFor(question string, fields ...view.Pair) {
	s.editPlan("", func(plan *view.Document) {
		plan.Question = question
		s.setFields(plan, fields)
	})
}

// UseSolution enters the solution into its fields, together with some others. No other action does.
func (s *Store) UseSolution(others ...view.Pair) { s.SetFields("", slices.Concat(s.Solved, others)...) }

// UsesSolution reports whether the fields already have the solution.
func (s *Store) UsesSolution() bool {
	return !slices.ContainsFunc(s.Solved, func(solved view.Pair) bool {
		row, key := view.ParseField(solved.Key)
		if row == view.ClusterRow {
			return cmp.Or(s.Plan.Cluster.Get(key), s.Plan.Today.Get(key)) != solved.Value
		}
		return row < len(s.Plan.Topics) && ValuesOf(s.Plan.Topics[row]).Get(key) != solved.Value
	})
}

// AddTopic adds a topic with the partition count and the replication factor of the last one, or with the usual replicas in a change.
// It has no throughput, because only the user knows that.
func (s *Store) AddTopic() { s.editPlan("", addTopic) }

func addTopic(plan *view.Document) {
	if c := columnsOf(plan); c != nil {
		plan.Topics = append(view.TopicsOf(plan), view.Row{Name: c.unusedName(), Settings: view.Pairs{{Key: replicasKey, Value: c.usualReplicas()}}})
		return
	}
	last := plan.Topics[len(plan.Topics)-1]
	plan.Topics = append(plan.Topics, view.Row{Name: unusedName(plan.Topics), Settings: ValuesOf(last).Only("partitions", "replication.factor")})
}

func unusedName(rows []view.Row) (name string) {
	for n := len(rows) + 1; name == "" || slices.ContainsFunc(rows, func(r view.Row) bool { return r.Name == name }); n++ {
		name = "topic-" + strconv.Itoa(n)
	}
	return name
}

// RemoveTopic removes a row of the table.
func (s *Store) RemoveTopic(row int) {
	if row < len(s.Plan.Topics) {
		s.editPlan("", func(plan *view.Document) { plan.Topics = slices.Delete(plan.Topics, row, row+1) })
		s.renumberRows()
	}
}

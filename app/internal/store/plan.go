package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// planInput is what undo restores of the Plan tab.
type planInput struct {
	Document    *view.Document // replaced by each change
	ID          string         // stays while the plan is edited
	notes       planNotes
	filesID     int
	requestedID int            // see [PlanTab.MarkFilesRequested]
	saved       *view.Document // the version that was last opened or saved as a file
	lookedAt    *view.Document // a version that gets no entry among the kept plans, as that of a link; may be nil
}

// PlanTab is the tab that plans a new cluster, or a change to a running one. Each of its actions changes only what it names. Rows and
// pairs are never changed in place, so the undo history and the requests share them.
type PlanTab struct {
	store *common
	planInput

	// Solved are the fields of the plan that show the solution, with their texts. Counts are the partition counts that the
	// answer assumes. Both are copied from the last answer.
	Solved, Counts view.Pairs
	// RowsVersion changes whenever the plan's rows may have got other indexes.
	RowsVersion int

	leftID  string         // of the plan with files that was left for a new cluster
	home    *view.Document // of an embedding page
	shared  sharedPlan
	tooLong bool // the plan's link was, when the address was last written

	keeper
	writer
}

func newPlanTab(store *common) *PlanTab {
	t := &PlanTab{store: store, Document: new(NewPlan()), ID: newPlanID()}
	t.notes.Example = link.Encode(fieldsOf(t.Document))
	return t
}

// Request returns the request for the panels of the Plan tab.
func (t *PlanTab) Request() view.Request {
	r := view.Request{Plan: t.Document, Files: t.Document.Files, FilesID: t.filesID}
	if r.FilesID != 0 && r.FilesID == t.requestedID {
		r.Options = view.Pairs{{Key: view.RequestedOutput, Value: "true"}}
	}
	if len(r.Files) > 0 && !t.store.handover.PlanIsOfExample() {
		r.Options = append(r.Options, presentTime())
	}
	if t.Document.HasDate() || t.Document.Cluster.Get(view.DayKey) != "" {
		r.Options = append(r.Options, PresentDay())
	}
	return r
}

// ShownAnswer returns the answer that the current render has used, or an empty one. It is stale until it is whole.
func (t *PlanTab) ShownAnswer() Result[view.PlanAnswer] {
	shown := t.store.Shown(view.PlanPanel)
	if shown.Data == nil {
		shown.Data = &view.PlanAnswer{}
	}
	if whole := t.store.Shown(view.PlanFixesPanel); whole.Data != nil && !whole.Stale {
		return whole
	}
	shown.Stale = shown.Stale || shown.Data.LacksFixes
	return shown
}

// ShowsBalanced reports whether the answer on screen is for balanced replicas.
func (t *PlanTab) ShowsBalanced() bool {
	return view.IsBalanced(*t.Document) || t.ShownAnswer().Data.LeadsBalanced
}

// NewPlan returns the plan that the tab starts with. All of its values are on the first screen.
func NewPlan() view.Document {
	return view.Document{
		Question: "disk", Cluster: link.Decode("brokers=3"),
		Topics: []view.Row{{Settings: link.Decode("topic.produce=10MB/s&retention.ms=7d&partitions=24&replication.factor=3")}},
	}
}

// IsNew reports whether the plan equals [NewPlan].
func (t *PlanTab) IsNew() bool { return len(t.Document.Topics) == 1 && t.Document.Equal(NewPlan()) }

// addBlankRows gives a row to each side of a plan that has none.
func addBlankRows(plan *view.Document) {
	for _, side := range []*view.Document{plan, plan.Baseline} {
		if side != nil && len(side.Topics) == 0 {
			side.Topics = []view.Row{{}}
		}
	}
}

func (t *PlanTab) setDocument(plan view.Document) {
	addBlankRows(&plan)
	if plan.Question != t.Document.Question || plan.ChosenRow() != t.Document.ChosenRow() {
		t.Solved = nil
	}
	t.Document = &plan
	t.Counts = nil // until the next answer; they would replace a count that is typed meanwhile
	t.store.changed()
}

// restore returns to an earlier input.
func (t *PlanTab) restore(then planInput) {
	if then.Document != t.Document {
		t.unkept = true
		t.Solved, t.Counts = nil, nil
	}
	if then.ID != t.ID && !t.follows(then.ID, then.Document) {
		delete(t.known, then.ID) // its entry has another version, which must stay
	}
	if then.ID != t.ID || len(then.Document.Topics) != len(t.Document.Topics) || view.IsChange(then.Document) != view.IsChange(t.Document) {
		t.renumberRows()
	}
	t.planInput = then
}

// renumberRows forgets what refers to a row by its index.
func (t *PlanTab) renumberRows() {
	t.Solved, t.Counts = nil, nil
	t.RowsVersion++
}

// edit changes a copy of the plan. Consecutive changes with the same gesture are one undo step, unless that is "".
func (t *PlanTab) edit(gesture string, apply func(*view.Document)) {
	plan := *t.Document
	plan.Topics = slices.Clone(plan.Topics)
	apply(&plan)
	updateChoice(&plan, t.Document)
	keepTotal(&plan, t.Document)
	withdrew := withdrawSteady(&plan, t.Document) || t.notes.withdrewSteady && plan.Cluster.Get(view.SteadyKey) == ""
	if gesture == "" { // a field is incomplete while the user types
		dropIdleTimes(&plan, t.Document)
	}
	plan = plan.Dated(*t.Document, PresentDay().Value)
	addBlankRows(&plan)
	if !plan.Equal(*t.Document) {
		t.store.remember(gesture)
		t.setDocument(plan)
		t.store.Edited, t.unkept, t.notes.LacksUnit = true, true, lacksUnit(&plan)
		t.notes.withdrewSteady = withdrew
	}
	t.forgetTyped(gesture)
}

// LacksUnit reports whether the user has edited the plan, and it has a value that [UnitProblem] refuses.
func (t *PlanTab) LacksUnit() bool { return t.notes.LacksUnit }

func lacksUnit(plan *view.Document) bool {
	isRefused := func(p view.Pair) bool { return UnitProblem(p.Key, p.Value) != "" }
	return slices.ContainsFunc(plan.Cluster, isRefused) || plan.Baseline != nil && lacksUnit(plan.Baseline) ||
		slices.ContainsFunc(plan.Topics, func(row view.Row) bool { return slices.ContainsFunc(row.Settings, isRefused) })
}

// SetFields enters texts into fields of the Plan tab. Empty text clears a field.
func (t *PlanTab) SetFields(gesture string, fields ...view.Pair) {
	t.edit(gesture, func(plan *view.Document) { t.setFields(plan, fields) })
}

func (t *PlanTab) setFields(plan *view.Document, fields view.Pairs) {
	change := columnsOf(plan)
	for _, f := range fields {
		switch row, key := view.ParseField(f.Key); {
		case t.store.IsLocked(SettingOfField(key)) || row >= len(plan.Topics):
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
func (t *PlanTab) Enter(field, text string) {
	t.edit(field, func(plan *view.Document) {
		isPremise := plan.Question == "disk" && field != "disk" && field != "storage" // such as the size limit that the storage is for
		if t.IsSolved(field) && !isPremise {
			plan.Question = view.Fit
		}
		t.enter(plan, field, text)
		if field == link.Survive && text == "rack" && lacksRacks(plan) {
			const usualRacks = 3
			t.setFields(plan, view.Pairs{{Key: view.TodayField(link.Racks), Value: strconv.Itoa(min(usualRacks, max(t.hardware().brokers, 2)))}})
		}
	})
}

func (t *PlanTab) enter(plan *view.Document, field, text string) {
	row, key := view.ParseField(field)
	switch isChange := view.IsChange(plan); {
	case !isChange && restoresMeasurement(plan, field, text):
		text = ""
	case !isChange || t.store.IsLocked(key) || row >= len(view.TopicsOf(plan)):
	case key == view.NameKey:
		// Rows are matched by name, and a half-typed name may be that of another topic. So each key starts from the first name.
		if t.store.history.continues(field) {
			first := t.store.history.planBeforeGesture()
			plan.Topics, plan.Baseline = slices.Clone(first.Topics), first.Baseline
		}
	case strings.TrimSpace(text) == "" && !view.IsTodayField(field) && !view.IsGoal(key):
		columnsOf(plan).setTry(row, key, "")
		return
	}
	t.setFields(plan, view.Pairs{{Key: field, Value: text}})
}

// restoresMeasurement reports whether a text restores the value that the files show for a field, so that it is a measurement again.
func restoresMeasurement(plan *view.Document, field, text string) bool {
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
func (t *PlanTab) IsSolved(field string) bool {
	if view.IsTodayField(field) {
		return false
	}
	if row, key := view.ParseField(field); row >= 0 {
		return t.Solved.Get(view.RowField(row, SettingOfField(key))) != ""
	}
	return field == t.Document.Question || t.Solved.Get(field) != ""
}

// SolveFor selects a question, and sets some fields in the same undo step.
func (t *PlanTab) SolveFor(question string, fields ...view.Pair) {
	t.edit("", func(plan *view.Document) {
		plan.Question = question
		t.setFields(plan, fields)
	})
}

// UseSolution enters the solution into its fields, together with some others.
func (t *PlanTab) UseSolution(others ...view.Pair) {
	t.SetFields("", slices.Concat(t.Solved, others)...)
}

// UsesSolution reports whether the fields already have the solution.
func (t *PlanTab) UsesSolution() bool {
	return !slices.ContainsFunc(t.Solved, func(solved view.Pair) bool {
		row, key := view.ParseField(solved.Key)
		if row == view.ClusterRow {
			return cmp.Or(t.Document.Cluster.Get(key), t.Document.Today.Get(key)) != solved.Value
		}
		return row < len(t.Document.Topics) && ValuesOf(t.Document.Topics[row]).Get(key) != solved.Value
	})
}

// AddTopic adds a topic with the partition count and the replication factor of the last one, or with the usual replicas in a change.
// It has no throughput, because only the user knows that.
func (t *PlanTab) AddTopic() { t.edit("", addTopic) }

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
func (t *PlanTab) RemoveTopic(row int) {
	if row < len(t.Document.Topics) {
		t.edit("", func(plan *view.Document) { plan.Topics = slices.Delete(plan.Topics, row, row+1) })
		t.renumberRows()
	}
}

// UnusedKey returns the setting whose value the plan's question ignores, or "".
func (t *PlanTab) UnusedKey() string {
	return map[string]string{"disk": "disk", "brokers": "brokers", "retention": "retention.ms"}[t.Document.Question]
}

func (t *PlanTab) rowNamed(name string) int {
	return slices.IndexFunc(t.Document.Topics, func(r view.Row) bool { return r.Label() == name })
}

// MarkFilesRequested notes that the export has asked for the latest files of the open plan, so they are meant to replace earlier output.
func (t *PlanTab) MarkFilesRequested() { t.requestedID = t.filesID }

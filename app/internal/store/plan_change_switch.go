package store

import (
	"cmp"
	"slices"
	"sync"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file switches between a new cluster and a change to a running one. The new cluster's values are the column Today.

// planNotes is what the page remembers about a plan beyond its file.
type planNotes struct {
	// Example has the fields that still hold the values of an example, as a link.
	Example string `json:"example,omitempty"`
	// Change is the file of the change that was set aside for a new cluster.
	Change string `json:"change,omitempty"`
	// Aside has the options of other services, as a link, and AsideToday those of today's cluster. See [setAside].
	Aside      string `json:"aside,omitempty"`
	AsideToday string `json:"aside_today,omitempty"`
	// LacksUnit reports that the user has typed a value that [UnitProblem] refuses. In a link, it would have a meaning.
	LacksUnit bool `json:"lacks_unit,omitempty"`

	withdrewSteady bool // see [PlanTab.WithdrewSteady]; it is not stored
}

// EmptyChange returns a change of which nothing is entered.
func EmptyChange() view.Document {
	today := view.Document{Question: view.Fit, Topics: []view.Row{{}}}
	return view.Document{Question: view.Fit, Topics: []view.Row{{}}, Baseline: &today}
}

// EmptyChangeLink returns the fragment of [EmptyChange].
var EmptyChangeLink = sync.OnceValue(func() string { return ChangeLink(nil) })

// ChangeLink returns the fragment of a change that has only some values of today's cluster, and may try others.
func ChangeLink(today view.Pairs, tried ...view.Pair) string {
	plan := EmptyChange()
	plan.Cluster, plan.Baseline.Cluster = link.Override(today, tried), today
	return view.Fragment(view.LinkOfDocument(plan))
}

// SwitchToChange makes the open plan today's cluster, and restores the Try that [PlanTab.SwitchToNewCluster] has set aside. An untouched
// example is nobody's cluster, so it is dropped.
func (t *PlanTab) SwitchToChange() {
	if view.IsChange(t.Document) || len(t.Document.Files) > 0 {
		return
	}
	aside, err := view.DecodeDocument("", []byte(t.notes.Change))
	switch {
	case sameValues(t.Document, t.leftFor) && t.reopen(t.leftID):
		t.leftFor, t.store.Edited = nil, true
	case err == nil && aside.Baseline != nil:
		t.switchTo(withEditedToday(aside, *t.Document), planNotes{Example: t.notes.Example})
	case !isSample(t.Document):
		t.switchTo(changeFrom(*t.Document), planNotes{Example: t.notes.Example})
	default:
		t.switchTo(EmptyChange(), planNotes{})
	}
}

// SwitchToNewCluster plans today's values from empty disks. Measurements describe no new cluster, so their plan makes way for another.
func (t *PlanTab) SwitchToNewCluster() {
	switch id := t.ID; {
	case !view.IsChange(t.Document):
	case t.Document.Extracts != nil:
		t.openFilesAsNewCluster()
	case len(t.Document.Files) > 0:
		t.openThen(NewPlan(), func() { t.leftID, t.leftFor = id, t.Document })
	case isSample(t.Document):
		t.switchTo(NewPlan(), planNotes{Example: exampleFields(new(NewPlan()))})
	default:
		t.switchTo(newClusterOf(*t.Document), planNotes{Example: t.notes.Example, Change: t.writtenPlan().File})
	}
}

func (t *PlanTab) switchTo(plan view.Document, notes planNotes) {
	t.store.remember("")
	t.setDocument(plan)
	t.renumberRows()
	t.notes.Example, t.notes.Change = notes.Example, notes.Change
	t.store.Edited, t.unkept = true, true
}

// changeFrom returns a change whose Today has the values of a plan.
func changeFrom(plan view.Document) view.Document {
	plan.Question, plan.Topics = view.Fit, slices.Clone(plan.Topics)
	choose(&plan, -1)
	today := plan
	today.Cluster, today.Topics = plan.Cluster.Without(view.GoalKeys...).Without(view.FactorKey), slices.Clone(plan.Topics)
	for i, row := range plan.Topics { // a size that was measured with another retention shows that the entered one is a change
		if measured := row.Settings.Get(view.MeasuredRetention); measured != "" && view.HasSize(row.Settings) && !isTrue(row.Settings.Get(tiering)) {
			settings := row.Settings.Without(view.MeasuredRetention)
			today.Topics[i].Settings = settings.With("retention.ms", measured)
			plan.Topics[i].Settings = settings.With("retention.ms", cmp.Or(settings.Get("retention.ms"), measured))
		}
	}
	plan.Baseline = &today
	return plan
}

// newClusterOf returns the column Today of a change as a plan of its own.
func newClusterOf(change view.Document) view.Document {
	plan := *change.Baseline
	plan.Cluster = slices.Concat(plan.Cluster.Without(view.GoalKeys...), change.Cluster.Only(view.GoalKeys...)).Without(view.UsedKey, view.DiskGrowth)
	if plan.Cluster.Get("disk") == "" && slices.Contains(Questions(plan.Cluster), "disk") {
		plan.Question = "disk"
	}
	return WithMeasuredRetentions(plan)
}

// withEditedToday returns a change with the edits that were made to its [newClusterOf].
func withEditedToday(change, edited view.Document) view.Document {
	before, opened := change, newClusterOf(change)
	change.Topics = slices.Clone(change.Topics)
	c := columnsOf(&change)
	for _, p := range differences(opened.Cluster, edited.Cluster) {
		if !view.IsGoal(p.Key) {
			p.Key = view.TodayField(p.Key)
		}
		c.set(p.Key, p.Value)
	}
	old, topics := view.TopicsOf(&opened), view.TopicsOf(&edited)
	matches := view.MatchRows(old, topics)
	for i, was := range matches {
		if was < 0 && len(old) == len(topics) && !slices.Contains(matches, i) { // it was renamed
			matches[i] = i
		}
	}
	kept := map[string]bool{}
	for i, topic := range topics {
		topic.Chosen = false
		was := matches[i]
		switch row := slices.Index(c.Rows, was); {
		case was < 0:
			topic.Name = cmp.Or(topic.Name, c.unusedName())
			c.appendToday(topic)
		case row < 0: // the change removes it
			c.baseline().Topics[was] = topic
		default:
			c.rename(row, topic.Name)
			c.replaceToday(row, view.WithChanges(c.Today(row), differences(old[was].Settings, topic.Settings)))
		}
		kept[topic.Label()] = true
	}
	for row, topic := range view.TopicsOf(&change) {
		kept[topic.Label()] = kept[topic.Label()] || !c.Exists(row)
	}
	c.keepTopics(func(label string) bool { return kept[label] })
	withdrawSteady(&change, &before)
	return change
}

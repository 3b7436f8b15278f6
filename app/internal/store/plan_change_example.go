package store

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file tracks which values of a plan are still those of an example, so that they never pass for the user's cluster.

// fieldsOf returns the fields of a plan that have a text. A new cluster has only those of the column Today.
func fieldsOf(plan *view.Document) (fields view.Pairs) {
	if !view.IsChange(plan) {
		plan = new(changeFrom(*plan))
	}
	change := view.ChangeOf(plan)
	for row := view.ClusterRow; row < len(view.TopicsOf(plan)); row++ {
		for _, key := range change.Keys(row) {
			name, e := view.FieldName(row, key), change.Entry(row, key)
			fields = append(fields, view.Pairs{}.With(view.TodayField(name), e.Today).With(name, e.Try)...)
		}
	}
	return fields
}

// exampleFields returns [planNotes.Example] for a plan that was just opened.
func exampleFields(plan *view.Document) string {
	if !isSample(plan) {
		return ""
	}
	return link.Encode(fieldsOf(plan))
}

// forgetTyped drops the values of the example that an edit has replaced, and that of a field which was typed into.
func (t *PlanTab) forgetTyped(field string) {
	if t.notes.Example == "" {
		return
	}
	isChange := t.Document.Baseline != nil
	if !isChange {
		field = view.TodayField(field)
	}
	now := fieldsOf(t.Document)
	left := slices.DeleteFunc(link.Decode(t.notes.Example).Without(field), func(p view.Pair) bool {
		isAside := !view.IsTodayField(p.Key) && t.notes.Change != ""
		return !isAside && !slices.Contains(now, p)
	})
	// Three replicas or six brokers may well be the user's, but a load or a change is not, nor any of the four figures.
	isInvented := func(p view.Pair) bool {
		_, key := view.ParseField(p.Key)
		return !view.IsTodayField(p.Key) || slices.Contains(volumeKeys, key) || isExampleFigure(p)
	}
	if !slices.ContainsFunc(left, isInvented) {
		left = nil
	}
	t.notes.Example = link.Encode(left)
}

// ExampleFields returns the fields of a change that still hold the values of an example.
func (t *PlanTab) ExampleFields() view.Pairs {
	if t.Document.Baseline == nil || t.store.Embedded {
		return nil
	}
	fields := link.Decode(t.notes.Example)
	if view.InstanceOf(t.Document.Cluster).Limits().Scope == view.InstanceStorage { // the form has no such field
		return fields.Without(view.TodayField("brokers"))
	}
	return fields
}

// isExampleFigure reports whether a field has one of the four figures of [GrowthExample].
func isExampleFigure(field view.Pair) bool {
	_, key := view.ParseField(field.Key)
	return field.Key == view.TodayField(key) && field.Value == link.Decode(growingDisks).Get(key)
}

var figureNames = view.Pairs{
	{Key: "brokers", Value: "number of brokers"}, {Key: "disk", Value: "disk size"},
	{Key: view.UsedKey, Value: "disk usage"}, {Key: view.DiskGrowth, Value: "disk growth"},
}

// ExampleFigures returns a sentence that names the [PlanTab.ExampleFields]. It is "" unless all are among the four figures.
func (t *PlanTab) ExampleFigures() string {
	fields := t.ExampleFields()
	var names []string
	for _, figure := range figureNames {
		if fields.Get(view.TodayField(figure.Key)) != "" {
			names = append(names, figure.Value)
		}
	}
	if names == nil || len(names) < len(fields) {
		return ""
	}
	return fmt.Sprintf("Still from the example: %s.", strings.Join(names, ", "))
}

// ClearExample empties the [PlanTab.ExampleFields], and removes the topics of which nothing was typed.
func (t *PlanTab) ClearExample() {
	t.edit("", func(plan *view.Document) {
		c, fields := columnsOf(plan), t.ExampleFields()
		isTyped := map[string]bool{}
		for _, p := range differences(fields, fieldsOf(plan)) {
			if row, _ := view.ParseField(p.Key); row != view.ClusterRow && p.Value != "" {
				isTyped[plan.Topics[row].Label()] = true
			}
		}
		for _, was := range c.Removed() {
			isTyped[plan.Baseline.Topics[was].Label()] = true
		}
		for _, p := range fields {
			switch row, key := view.ParseField(p.Key); {
			case key == replicasKey || row >= len(c.Rows): // any topic starts with its replicas
			case view.IsTodayField(p.Key):
				c.setToday(row, key, "")
			default:
				c.setTry(row, key, "")
			}
		}
		c.keepTopics(func(label string) bool { return isTyped[label] })
	})
	t.renumberRows()
}

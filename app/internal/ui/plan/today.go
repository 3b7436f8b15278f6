package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the parts of a plan that changes a running cluster.

const (
	actDeclare    = "declare-today"
	actStartToday = "start-today"
	actEditToday  = "edit-today"
	actShowChange = "show-change"
	actStartEmpty = "start-empty"
	todayDialog   = "today-dialog"
	todayField    = "today:" // and a key
)

// hasBrokerDisks reports whether the answer can follow each broker's disks from today.
func (v *View) hasBrokerDisks() bool {
	return v.scope() == view.BrokerStorage && v.page.Text(link.Service) != view.AllServices && !view.InstanceOf(v.plan.Cluster).Service.AlwaysTiered
}

// todayButtons declares today's cluster, or else corrects or removes it.
func (v *View) todayButtons() any {
	button := func(act, label string) ui.Node { return ui.Button(".bare#"+act, view.Action{Label: label, Act: act}) }
	switch p := v.page; {
	case p.Embed != nil || p.EditsToday() || len(v.plan.Files) > 0:
	case v.plan.Baseline != nil:
		return ui.El("span", button(actEditToday, "Edit today"), button(actStartEmpty, "Start empty"))
	case v.hasBrokerDisks():
		return ui.El("span", button(actDeclare, "This is my cluster today"))
	}
	return nil
}

// changes draws how the plan differs from today, or else that the form shows today's cluster.
func (v *View) changes() any {
	box := func(title string, text, button any) ui.Node {
		return ui.El("div.pinned-answer.changes#changes", ui.El("b", title), ui.El("div", ui.El("p", text)), button)
	}
	switch {
	case v.page.EditsToday():
		return box("Today", "You are editing today's cluster. The planned change is kept.",
			ui.Button(".solid#"+actShowChange, view.Action{Label: "Back to the change", Act: actShowChange}))
	case v.change == nil || v.differences.count == 0 && v.page.Embed != nil:
		return nil
	}
	text := v.differences.words()
	if text == nil {
		text = view.Plain("Edit a value or add a topic to see the way from today.")
	}
	if !v.hasBrokerDisks() {
		text = append(text, view.Plain(" This answer starts from empty storage.")...)
	}
	return box("Changes", text, nil)
}

// todayFields returns the factor of a change, or the usage of today's disks.
func (v *View) todayFields() []field {
	switch {
	case v.page.EditsToday() && (len(v.plan.Topics) == 1 || v.page.Text(view.UsedKey) != ""):
		used := v.option(view.UsedKey, labels[view.UsedKey], "from the topics")
		used.Code, used.Hint, used.Wide = "", "in place of a throughput", false
		return []field{used}
	case v.change != nil || v.page.Text(view.FactorKey) != "":
		factor := v.option(view.FactorKey, labels[view.FactorKey], "1x")
		factor.Code, factor.Hint = "", "for all of today's topics"
		return []field{factor}
	}
	return nil
}

func (v *View) drawTodayFields() any {
	fields := v.todayFields()
	return ui.When(fields != nil && (v.plan.Question != "throughput" || fields[0].Problem != ""), ui.El("section#today-fields", drawEntries(fields)))
}

// typedToday returns the text that a field has in a typed baseline. ok is false if the field is no part of the change.
func (v *View) typedToday(row int, key string) (text string, ok bool) {
	switch {
	case v.plan.Baseline == nil || slices.Contains([]string{view.FactorKey, link.Survive, ui.Overrides, view.NameKey}, key):
		return "", false
	case row == view.ClusterRow:
		return v.change.Before.Cluster.Get(key), true
	case v.change.Today(row) == nil:
		return "", false
	case store.SettingOfField(key) != store.PerTopic:
		return v.change.Today(row).Settings.Get(key), true
	}
	// Of the two fields for a throughput, the one in use has the mark.
	today, topic := *v.change.Today(row), v.plan.Topics[row]
	if topic.Settings.Get(store.PerTopic) == today.Settings.Get(store.PerTopic) || store.FieldText(topic, key) == "" {
		return "", false
	}
	return cmp.Or(store.FieldText(today, key), today.Settings.Get(store.PerTopic)), true
}

// markToday notes today's value on a field that has another one.
func (v *View) markToday(f *field, row int, key, fromFiles string) {
	was, now := fromFiles, f.Text
	if typed, ok := v.typedToday(row, key); ok {
		was, now = cmp.Or(typed, f.Placeholder), cmp.Or(f.Text, f.Placeholder)
	}
	if was != "" && now != "" && !store.SameText(now, was) {
		f.Note = strings.TrimPrefix(f.Note+", "+fmt.Sprintf("%s today", view.Clip(was)), ", ")
	}
}

// isScaled reports whether the plan's factor applies to a row.
func (v *View) isScaled(row int) bool {
	today := v.change.Today(row)
	throughput := func(r view.Row) view.Pairs { return r.Settings.Only(store.PerTopic, store.PerPartition) }
	return today != nil && v.page.Text(view.FactorKey) != "" && v.plan.Question != "throughput" && slices.Equal(throughput(*today), throughput(v.plan.Topics[row]))
}

// todayForm is the dialog that asks for what today's cluster lacks.
type todayForm struct {
	values    view.Pairs
	asksUsage bool // nobody has entered topics
	submitted bool
}

const usualRetention = "7d" //text:no

func (f *todayForm) retention() string { return cmp.Or(f.values.Get("retention.ms"), usualRetention) }

func (f *todayForm) fields() []view.Field {
	field := func(key, label, placeholder string) view.Field {
		text := f.values.Get(key)
		return view.Field{ID: ui.ElementID("today." + key), Key: todayField + key, Like: key, Label: label, Text: text, Placeholder: placeholder, Problem: f.problem(key, text)}
	}
	fields := []view.Field{field("brokers", labels["brokers"], "such as 6"), field("disk", labels["disk"], "such as 2 TB")}
	if f.asksUsage {
		fields = append(fields, field(view.UsedKey, labels[view.UsedKey], "such as 60%"))
	}
	if f.values.Get(view.UsedKey) != "" {
		fields = append(fields, field("retention.ms", "Usual retention time", usualRetention), field(store.OldestRecord, "Age of the oldest records", f.retention()))
	}
	return fields
}

func (f *todayForm) problem(key, text string) string {
	switch share, err := strconv.ParseFloat(strings.TrimSpace(strings.TrimSuffix(text, "%")), 64); {
	case !f.submitted || key == "disk" && strings.Contains(text, ","): // the answer checks a list
		return ""
	case text == "":
		return ui.If(key == "brokers" || key == "disk", "Enter a value.")
	case key == view.UsedKey:
		return ui.If(err != nil || share <= 0 || share > 100, "Enter a percentage, such as 60%.")
	}
	return store.SettingProblem(key, text)
}

func (v *View) todayDialog() any {
	return ui.When(v.page.Embed == nil, v.page.Dialog(todayDialog, "Your cluster today", func() any {
		return ui.El("div.rows", ui.El("p", "Later edits are changes to this cluster. The answer then starts from the data on its disks."),
			ui.El("div.cells.wrapping", ui.Each(v.todayForm.fields(), ui.Cell)),
			ui.When(v.todayForm.asksUsage, ui.El("p.cap", "The disk usage stands for all of today's topics. Leave it empty to use the topics in the form.")),
			ui.El("div.row", ui.Button(".solid#"+actStartToday, view.Action{Label: "Start from today", Act: actStartToday})))
	}))
}

// startToday declares today's cluster, unless the dialog lacks a value. It then focuses that.
func (v *View) startToday() {
	p, f := v.page, &v.todayForm
	f.submitted = true
	for _, one := range f.fields() {
		if one.Problem != "" {
			p.Focus(one.ID)
			return
		}
	}
	if f.values.Get(view.UsedKey) != "" {
		f.values = f.values.With("retention.ms", f.retention()).With(store.OldestRecord, cmp.Or(f.values.Get(store.OldestRecord), f.retention()))
	}
	browser.CloseDialog(todayDialog)
	p.DeclareToday(f.values)
	p.Focus(actEditToday)
}

func (v *View) handleToday(e ui.Event) bool {
	p := v.page
	key, isAsked := strings.CutPrefix(e.Key, todayField)
	switch {
	case e.Act == actDeclare:
		v.todayForm = todayForm{values: v.plan.Cluster.Only("brokers", "disk"), asksUsage: p.HasSampleTopics()}
		if len(v.todayForm.values) == 2 && !v.todayForm.asksUsage {
			v.startToday()
		} else {
			p.ShowDialog(todayDialog, v.todayForm.fields()[0].ID)
		}
	case isAsked:
		if e.Act == ui.ActInput {
			v.todayForm.values = v.todayForm.values.With(key, e.Value)
		}
	case e.Act == actStartToday:
		v.startToday()
	case e.Act == actEditToday:
		p.EditToday()
		p.Focus(actShowChange)
	case e.Act == actShowChange:
		p.ShowChange()
		p.Focus(actEditToday)
	case e.Act == actStartEmpty:
		p.StartEmpty()
		p.Focus(actDeclare)
	default:
		return false
	}
	return true
}

package plan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const (
	actAddStep    = "add-step" // Value is its kind
	actRemoveStep = "remove-step"
)

// lastArgs name the setting whose units the last argument of a change has: a throttle, a size or a throughput.
var lastArgs = map[string]string{"lose": store.PerTopic, "move": store.PerTopic, "reassign": store.PerTopic, "dir": "disk", "create": store.PerTopic}

func (v *View) hasSteps() bool { return v.page.Store.Text(link.ClusterSteps) != "" }

// steps draws the scheduled changes. The fields of each are its kind, its day and its arguments.
func (v *View) steps() ui.Node {
	var kinds []view.Choice
	for _, kind := range v.page.Store.Plan.StepKinds() {
		kinds = append(kinds, view.Choice{Value: kind.Name, Label: kind.Label})
	}
	var rows []ui.Node
	for i, step := range link.ParseSteps(v.page.Store.Text(link.ClusterSteps)) {
		kind := link.KindOf(step.Kind)
		choices := kinds
		if own := (view.Choice{Value: kind.Name, Label: kind.Label}); !slices.Contains(kinds, own) {
			choices = append(slices.Clip(kinds), own)
		}
		fields := []view.Field{{Label: "Change", Text: step.Kind, Choices: choices}, {Label: "On day", Text: step.Day}}
		for k, arg := range kind.Args {
			fields = append(fields, view.Field{Label: arg.Label, Text: step.Args[k], Like: ui.If(k == len(kind.Args)-1, lastArgs[kind.Name])})
		}
		for k := range fields {
			fields[k].Key = link.FieldName(link.ClusterSteps, i, k)
			if fields[k].Problem = v.problemOf(fields[k].Key); fields[k].Problem != "" && fields[k].Text == "" {
				fields[k].Problem = "Enter a value."
			}
		}
		remove := view.Action{Label: "Remove", Act: actRemoveStep, Value: ui.Int(i)}
		rows = append(rows, ui.El("div.cells.list-row", ui.Attrs{"role", "group", "aria-label", kind.Label}, ui.Cell(fields[0]),
			ui.Button(".bare.remove", remove, "aria-label", fmt.Sprintf("Remove %s", kind.Label)), ui.Each(fields[1:], ui.Cell)))
	}
	return ui.El("fieldset#cluster-steps", ui.El("legend", "Scheduled changes"), ui.El("div", rows), ui.El("p.row",
		ui.Button("#add-step", view.Action{Label: "Add a change", Act: actAddStep, Value: kinds[0].Value}),
		ui.Button("#add-dir", view.Action{Label: "Add a log directory", Act: actAddStep, Value: "dir"})))
}

func (v *View) handleSteps(e ui.Event) bool {
	p := v.page
	steps := link.ParseSteps(p.Store.Text(link.ClusterSteps))
	var row, column int
	position, isField := strings.CutPrefix(e.Key, link.ClusterSteps+".")
	_, err := fmt.Sscanf(position, "%d.%d", &row, &column)
	switch {
	case e.Act == actAddStep:
		p.Focus(ui.ElementID(link.FieldName(link.ClusterSteps, len(steps), 0)))
		steps = append(steps, p.Store.Plan.NewStep(e.Value, "10"))
	case e.Act == actRemoveStep:
		row, _ = strconv.Atoi(e.Value)
		p.Focus(actAddStep)
		steps = slices.Delete(steps, min(row, len(steps)), min(row+1, len(steps)))
		if len(steps) == 0 { // the button returns to that fold
			p.SetOpen(ui.OtherSettingsID, true)
		}
	case e.Act != ui.ActInput || !isField || err != nil || row >= len(steps):
		return false
	case column == 0:
		steps[row] = p.Store.Plan.NewStep(e.Value, steps[row].Day)
	case column == 1:
		steps[row].Day = e.Value
	case column-2 < len(steps[row].Args):
		steps[row].Args[column-2] = e.Value
	}
	if changed := (view.Pair{Key: link.ClusterSteps, Value: link.FormatSteps(steps)}); e.Act == actAddStep {
		v.shownCase = ""
		p.Store.Plan.SolveFor(view.Fit, changed) // only that question follows scheduled changes
	} else {
		p.Store.Plan.SetFields(e.Key, changed)
	}
	return true
}

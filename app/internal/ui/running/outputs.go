package running

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file lists how each output was read.

// The Value of the first two actions is the index of an output. The field of a broker is the output's key after brokerField.
const (
	actSelectLines  = "select-lines"
	actRemoveOutput = "remove-output"
	actRemoveFile   = "remove-file"
	brokerField     = "broker:"
)

// More than singleRows are grouped by their command, and a group draws up to groupRows.
const singleRows, groupRows = 8, 100

func (in *input) outputList(p *ui.Page) ui.Node {
	var rows []ui.Node
	for _, group := range in.groups() {
		if len(group) == 1 {
			rows = append(rows, in.outputRow(p, group[0]))
		} else {
			rows = append(rows, in.groupRow(p, group))
		}
	}
	for _, f := range p.Store.Running.Files {
		if f.Name != "" && !slices.ContainsFunc(in.outputs, func(o view.Output) bool { return o.File == f.Name }) {
			rows = append(rows, ui.El("li.output.unused", ui.El("span.what", view.Clip(f.Name)), removeButton(f.Name)))
		}
	}
	return ui.El("ul.outputs#outputs", ui.Attrs{"aria-label", "Outputs found"}, rows)
}

// groups returns the indexes of the outputs that share a row.
func (in *input) groups() (groups [][]int) {
	places := map[string]int{}
	for i, o := range in.outputs {
		place, exists := places[groupOf(o)]
		if !exists || len(in.outputs) <= singleRows {
			place, groups = len(groups), append(groups, nil)
			places[groupOf(o)] = place
		}
		groups[place] = append(groups[place], i)
	}
	return groups
}

func groupOf(o view.Output) string {
	return cmp.Or(map[view.OutputState]string{view.OutputUnused: "Not needed", view.OutputSkipped: "Not understood"}[o.State], o.Kind)
}

func (in *input) groupRow(p *ui.Page, group []int) ui.Node {
	worst := in.outputs[group[0]]
	for _, i := range group {
		if o := in.outputs[i]; urgency(o) > urgency(worst) {
			worst = o
		}
	}
	id := "outputs-" + strings.ReplaceAll(groupOf(worst), " ", "-")
	p.OpenWhen(id, worst.IsUndecided() || worst.Remove || worst.Incomplete)
	summary := []any{icon(worst), ui.El("span.what", ui.El("b", groupOf(worst)), " · ", view.Count(len(group), "%s output", "%s outputs"))}
	return ui.El("li.group", ui.Attrs{"class", ui.If(worst.IsUndecided(), "undecided")}, p.Disclosure(id, summary, func() any {
		return ui.El("ul", ui.Each(group[:min(len(group), groupRows)], func(i int) ui.Node { return in.outputRow(p, i) }),
			ui.When(len(group) > groupRows, ui.El("li.output", fmt.Sprintf("%d more are not shown.", len(group)-groupRows))))
	}))
}

// urgency selects the output whose icon a group shows.
func urgency(o view.Output) int {
	switch {
	case o.IsUndecided():
		return 3
	case o.Remove || o.Incomplete:
		return 2
	case o.State != view.OutputReplaced:
		return 1
	}
	return 0
}

func icon(o view.Output) any {
	switch {
	case o.IsUndecided() || o.State == view.OutputSkipped:
		return ui.Icon(view.Unknown)
	case o.Remove || o.Incomplete:
		return ui.Icon(view.Warning)
	case o.State == view.OutputRead:
		return ui.Icon(view.OK)
	}
	return ui.El("span.ic", ui.Attrs{"aria-hidden", "true"}, "–")
}

func (in *input) outputRow(p *ui.Page, index int) ui.Node {
	o := in.outputs[index]
	place := fmt.Sprintf("lines %d–%d", o.FirstLine, o.LastLine)
	if o.FirstLine == o.LastLine {
		place = fmt.Sprintf("line %d", o.FirstLine)
	}
	var where any = ui.Button(".bare.where", view.Action{Label: place, Act: actSelectLines, Value: ui.Int(index)},
		"aria-label", fmt.Sprintf("Select %s", place), "aria-current", ui.If(o.FirstLine == in.current, "true"))
	if o.File != "" {
		where = []any{ui.El("span.where", view.Clip(o.File)), removeButton(o.File)}
		place = cmp.Or(ui.If(o.FirstLine > 0, fmt.Sprintf("%s of %s", place, o.File)), o.File)
	} else if o.FirstLine == 0 { // it is all of the text
		where, place = nil, view.FileName(view.File{})
	}
	remove := ui.Button(".bare", view.Action{Label: "Remove", Act: actRemoveOutput, Value: ui.Int(index)}, "aria-label", view.EscapeBidi(fmt.Sprintf("Remove %s", place)))
	return ui.El("li.output."+string(o.State), ui.Attrs{"class", ui.If(o.IsUndecided(), "undecided")}, icon(o),
		ui.El("span.what", ui.Text("b", o.Kind), ui.If(o.Kind != "" && o.Detail != "", " · "), o.Detail, ui.Text("span.under", o.Why)),
		ui.When(o.Candidates != nil, brokerChoice(p, o, place)), ui.When(o.Remove, remove), where)
}

func removeButton(file string) ui.Node {
	return ui.IconButton(".remove", "✕", view.Action{Label: view.EscapeBidi(fmt.Sprintf("Remove %s", view.Clip(file))), Act: actRemoveFile, Key: file})
}

// brokerChoice draws the menu of the brokers that an output may be from. A guess is an entry of its own, so that choosing the
// same broker confirms it.
func brokerChoice(p *ui.Page, o view.Output, place string) ui.Node {
	chosen := p.Store.Running.ChosenBroker(o.Key)
	choices := []view.Choice{{Label: "Which broker?"}}
	switch {
	case chosen == "" && o.Guessed:
		choices[0].Label = fmt.Sprintf("Probably broker %s", o.Broker)
	case chosen == "" && o.Broker != "":
		chosen, choices = o.Broker, nil
	}
	for _, id := range o.Candidates {
		choices = append(choices, view.Choice{Value: ui.Int(int(id)), Label: fmt.Sprintf("Broker %d", id)})
	}
	return ui.Select("", brokerField+o.Key, choices, chosen, "aria-label", view.EscapeBidi(fmt.Sprintf("Broker of %s", place)))
}

func (in *input) handleOutput(p *ui.Page, e ui.Event) bool {
	key, isBroker := strings.CutPrefix(e.Key, brokerField)
	index, _ := strconv.Atoi(e.Value)
	switch {
	case e.Act == ui.ActInput && isBroker:
		p.Store.Running.SetBroker(key, e.Value)
	case e.Act == actRemoveFile:
		p.Store.Running.Remove(e.Key)
	case e.Act != actSelectLines && e.Act != actRemoveOutput:
		return false
	case index >= len(in.outputs):
	case e.Act == actSelectLines:
		o := in.outputs[index]
		in.open, in.current = true, o.FirstLine
		p.AfterRender(func() { browser.SelectLines(textID, o.FirstLine, o.LastLine) })
	case in.outputsID == p.Store.Running.FilesID: // otherwise its lines may have moved
		p.Store.Running.RemoveOutput(in.outputs[index])
	}
	return true
}

package export

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file is the dialog for a plan that places replicas: the steps that create its topics, or that move them.

const (
	actCopyStep = "export-step-copy" // Value is the index of the step
	actSaveStep = "export-step-save"
	actShowAll  = "export-show-all"
	actSkip     = "export-unbalanced"
	actInstead  = "export-instead" // closes the dialog, and applies the fields in Value
)

// balancing is the state of that dialog.
type balancing struct {
	shown    *view.Balancing // nil unless it is up to date
	showsAll bool
	skipped  bool // the user wants the commands that leave the placement to Kafka
}

// balances reports whether the dialog's format carries out the placement of a plan.
func (m *Menu) balances(p *ui.Page) bool {
	creates := m.format == view.ExportCommand && !view.HasToday(p.Store.Plan.Document)
	return p.Store.ShowsPlan() && (creates || m.format == view.ExportMoves) && placesReplicas(p) && !m.balancing.skipped
}

// placesReplicas reports whether the answer on screen holds only after some moves, or with assigned brokers.
func placesReplicas(p *ui.Page) bool {
	exportsMoves := func(a view.Action) bool { return a.Act == view.ActExport && a.Value == view.ExportMoves }
	return p.Store.Plan.ShowsBalanced() || slices.ContainsFunc(p.Store.Plan.ShownAnswer().Data.Actions, exportsMoves)
}

func (m *Menu) balancingDialog(p *ui.Page) (title string, content any) {
	anyTitle := cmp.Or(ui.If(p.Store.Plan.ShowsBalanced(), "Balance the replicas"), "Move the replicas")
	b := &m.balancing
	result := p.Store.Use(view.BalancingPanel, p.Store.Handover.BalancingRequest())
	b.shown = nil
	if result.Stale || p.Store.Handover.AwaitsFiles() || m.content.blocked != "" {
		return anyTitle, ui.El("div.sub", ui.El("p.small.working", m.content.waitingText(p)), ui.Each(p.Store.Status(), ui.Notice))
	}
	out := result.Data
	b.shown = out

	var figures []view.Figure
	for _, f := range out.Figures {
		figures = append(figures, view.Figure{Label: f.Label, Value: view.Parts(f.Value), Caption: view.Parts(f.Note)})
	}
	var undo []view.Undo
	for _, u := range out.Undo {
		undo = append(undo, view.Undo(u))
	}
	var steps []any
	if out.NeedsScan {
		steps = collectSteps(p, out)
	}
	for i, step := range out.Steps {
		steps = append(steps, b.step(p, i, step))
	}
	if out.NeedsScan && len(out.Steps) == 0 {
		steps = append(steps, ui.El("li.not-yet", "The commands will appear here."))
	}
	return cmp.Or(out.Title, anyTitle), ui.El("div.sub#balancing",
		ui.When(figures != nil, ui.Figures(figures, true)), clusterSummary(p, out), b.notices(p), ui.When(steps != nil, ui.El("ol.way-out", steps)),
		ui.When(undo != nil, ui.El("details", ui.El("summary", "To undo the configs"), p.UndoCommands(undo))), // open, it looks like the last step
		ui.When(out.NeedsScan && !view.HasToday(p.Store.Plan.Document), alternatives(p)),
		ui.El("p.small#export-dialog-said", ui.Attrs{"role", "status"}, m.status))
}

// waitingText says why the dialog has no steps.
func (c *content) waitingText(p *ui.Page) string {
	return cmp.Or(ui.If(p.Store.Busy(), "Calculating…"), c.blocked)
}

func (b *balancing) notices(p *ui.Page) ui.Node {
	out := b.shown
	warning := func(text string) ui.Node { return ui.Notice(view.Noticef(view.Warning, "%s", text)) }
	missing := warning
	if out.NeedsScan && len(p.Store.Handover.ClusterFiles()) == 0 && out.Figures == nil { // nothing is wrong yet
		missing = func(text string) ui.Node { return ui.El("p", text) }
	}
	return ui.El("div.export-notices#export-notices", ui.Attrs{"role", "status"},
		ui.Each(p.Store.Handover.FilesNotices(), ui.Notice), ui.Each(out.Warnings, warning), ui.When(!awaitsNewBrokers(p.Store.Plan.Document, out), ui.Each(out.Missing, missing)))
}

// step draws a step. Of a script it shows its tables or else the first command, and of any other file the name.
func (b *balancing) step(p *ui.Page, index int, step view.BalancingStep) ui.Node {
	commands := commandsOf(step.Code)
	code := p.Commands(step.Text, commands...)
	if view.IsScript(step.Code) {
		header, _, _ := strings.Cut(step.Code, "\n\n")
		_, tables, _ := strings.Cut(header, "\n")
		commands = []string{tables}
	}
	if step.File != "" {
		code = b.file(index, step.File, commands)
	}
	return ui.El("li", ui.El("b", step.Text), code, stepNote(step.Note))
}

// stepNote draws the note of a step. An address of the manual at its end becomes a link to this site's copy.
func stepNote(note string) any {
	const manual = "https://partsize.github.io/partsize/" //text:no
	text, page, hasLink := strings.Cut(note, manual)
	if !hasLink || strings.Contains(page, " ") {
		return ui.Text("p.cap", note)
	}
	return ui.El("p.cap", text, ui.Anchor(page, page))
}

func (b *balancing) file(index int, name string, commands []string) []any {
	if !strings.HasSuffix(name, ".sh") {
		commands = []string{name}
	}
	shown, several := commands, len(commands) > 1
	if several && !b.showsAll {
		shown = commands[:1]
	}
	button := func(label, act string) ui.Node {
		return ui.Button("", view.Action{Label: label, Act: act, Value: ui.Int(index)}, "aria-label", label+": "+name)
	}
	showAll := ui.Button(".bare.cap", view.Action{Label: "Show all", Act: actShowAll}, "data-focus-after", dialogID)
	return []any{
		ui.El("div.cmd", ui.Attrs{"class", ui.If(several, "several")}, ui.CommandLines(shown),
			ui.El("div.row", button(cmp.Or(ui.If(several, "Copy all"), "Copy"), actCopyStep), button("Download", actSaveStep))),
		ui.When(len(shown) < len(commands), ui.El("p.cap", fmt.Sprintf("This is the first of %d commands.", len(commands)), " ", showAll)),
	}
}

// commandsOf returns each command of a script on one line.
func commandsOf(script string) []string {
	lines := strings.Split(strings.ReplaceAll(script, "\\\n  ", ""), "\n")
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" || strings.HasPrefix(line, "#") })
}

// alternatives draws what somebody without a cluster, or without kafka-topics.sh, can do.
func alternatives(p *ui.Page) ui.Node {
	var instead any
	if more := p.Store.Plan.ShownAnswer().Data.MorePartitions; more != nil {
		instead = ui.El("p", "Strimzi and Terraform cannot assign replicas.", " ",
			ui.Button(".bare", view.Action{Label: "Add partitions instead.", Act: actInstead, Value: more.Action.Value}), " ", more.Outcome)
	}
	save := ui.Button(".bare", view.Action{Label: "Save the plan for later.", Act: view.ActSavePlan})
	skip := ui.Button(".bare#export-unbalanced", view.Action{Label: "Export the topics without balancing.", Act: actSkip})
	return ui.El("div.small.block", ui.El("div", ui.El("p", "Does the cluster not exist yet?", " ", save, " ", skip), instead))
}

func (m *Menu) handleBalancing(p *ui.Page, e ui.Event) bool {
	b := &m.balancing
	index, _ := strconv.Atoi(e.Value)
	hasStep := b.shown != nil && index < len(b.shown.Steps)
	switch {
	case e.Act == actShowAll:
		b.showsAll = true
	case e.Act == actSkip:
		b.skipped = true
		p.Focus("export-copy")
	case e.Act == actInstead:
		browser.CloseDialog(dialogID)
		p.Store.Plan.SetFields("", link.Decode(e.Value)...)
	case e.Act == actSaveStep && hasStep:
		step := b.shown.Steps[index]
		browser.Download(step.File, "application/octet-stream", step.Code) // the commands need exactly this name
		m.status = fmt.Sprintf("Downloaded %s.", step.File)
	case e.Act == actCopyStep && hasStep:
		browser.Copy(b.shown.Steps[index].Code, func(ok bool) {
			m.finish(p, ok, "Copied.", "The browser blocked copying. Download the file instead.")
		})
	default:
		return false
	}
	return true
}

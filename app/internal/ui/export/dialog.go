package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const (
	dialogID = "exporting"
	textID   = "export-text"
	topicID  = "export-topic"

	actFormat = "export-format"
	actCounts = "export-counts"
	actCopy   = "export-copy"
	actSave   = "export-save"
)

// fileSuffixes ends the name of each format's file.
var fileSuffixes = map[string]string{
	view.ExportCommand: "change.sh", view.ExportProperties: "change.properties", view.ExportStrimzi: "topic.yaml",
	view.ExportTerraform: "topic.tf", view.ExportMoves: "reassignment.json",
}

func (m *Menu) dialog(p *ui.Page) []any {
	c := m.content
	if c.scan != nil {
		return m.whatIfDialog(p)
	}
	r := p.Store.Handover.WithScannedLog(c.request)
	r.Item = m.format
	if p.Store.ShowsPlan() { // a script may have dates
		r.Options = r.Options.With(view.ReportDay, reportDay().Value)
	}
	result := p.Store.Use(c.config, r)
	out := cmp.Or(result.Data, &view.Export{})
	m.text, m.undo = ui.If(!result.Stale && c.blocked == "", out.Text), out.Undo
	if m.format == view.ExportCommand && !result.Stale {
		m.tool = out.Tool
	}

	intro := "The topic and broker settings that you entered. To export only a later change, enter it under Try in the Partition tab."
	empty := "No setting to export in this format."
	isMoves := m.format == view.ExportMoves
	switch {
	case isMoves:
		intro, empty = "The moves that balance the log directories of each broker, for kafka-reassign-partitions.sh.", "No moves are suggested."
	case p.Store.ShowsPlan():
		intro, empty = "The new and changed topics of the plan, as they were sized.", "No topic is new or changed."
	case p.Store.Partition.Options.Get(link.Baseline)+p.Store.Partition.ValidTry() == "":
	case m.format == view.ExportStrimzi || m.format == view.ExportTerraform:
		intro = "The topic with the change that you try. It keeps today's other overrides."
	default:
		intro = "Only the settings that you try."
	}
	text, notices := out.Text, warningsOf(out)
	if !p.Store.Partition.IsValid() {
		text, notices = "", []ui.Node{ui.Notice(view.Noticef(view.Error, "%s", c.blocked))}
	} else if len(out.Needs) > 0 {
		notices = []ui.Node{ui.Notice(view.Noticef(view.Warning, "%s", out.Warnings[0]).With(countActions(out.Needs, result.Stale)...))}
	} else if text == "" && !result.Stale && !out.Incomplete {
		notices = append(notices, ui.Notice(view.Noticef(view.Info, "%s", empty)))
	}
	allSteps := view.Action{Label: "Show all steps, with the moves", Act: actFormat, Value: view.ExportMoves}
	return []any{
		ui.El("p.small", intro),
		ui.When(out.NeedsMoves && p.Store.Partition.IsValid(), ui.El("p", ui.Button("#export-steps", allSteps, "data-focus-after", dialogID))),
		ui.When(!isMoves, ui.Switch("#export-formats", "Format", actFormat, "", m.formatTabs(p), m.format)),
		ui.When(!isMoves && m.format != view.ExportProperties && !p.Store.ShowsPlan(), topicField(p)),
		m.script(text, notices),
		ui.When(m.text != "" && len(out.Steps) > 0, m.moveSteps(p, out.Steps)),
		ui.When(p.Store.Partition.IsValid() && !result.Stale, p.UndoCommands(out.Undo)),
	}
}

// whatIfDialog draws the commands for the what-ifs of a running cluster.
func (m *Menu) whatIfDialog(p *ui.Page) []any {
	result := p.Store.Use(view.WhatIfExportPanel, m.content.request)
	if m.text = ""; m.content.blocked != "" {
		return []any{ui.Notice(view.Noticef(view.Info, "%s", m.content.blocked))}
	}
	out := cmp.Or(result.Data, &view.Export{})
	if result.Stale { // the commands of other what-ifs must not be copied
		out = &view.Export{}
	}
	m.text, m.undo = out.Text, out.Undo
	var script any = ui.El("div.export-notices", warningsOf(out))
	if out.Text != "" || out.Steps == nil {
		script = m.script(out.Text, warningsOf(out))
	}
	return []any{
		ui.El("p.small", "These commands apply your what-ifs to the running cluster."), script,
		ui.When(out.Steps != nil, ui.El("ol.way-out", ui.Each(out.Steps, func(step view.BalancingStep) ui.Node {
			return ui.El("li", ui.El("b", step.Text), p.Commands(step.Text, strings.Split(step.Code, "\n")...), ui.Text("p.cap", step.Note))
		}))),
		p.UndoCommands(out.Undo),
	}
}

// file returns the text for a download. A script is run far from the dialog, so it ends with its undo, as a comment.
func (m *Menu) file() string {
	text := m.text
	if m.format != view.ExportCommand {
		return text
	}
	for _, undo := range m.undo {
		text += "\n"
		for line := range strings.Lines(strings.Join(append([]string{undo.Title}, undo.Commands...), "\n") + "\n") {
			text += "# " + line
		}
	}
	return text
}

func warningsOf(out *view.Export) []ui.Node {
	level := view.Warning
	if out.Incomplete {
		level = view.Error
	}
	return ui.Each(out.Warnings, func(warning string) ui.Node { return ui.Notice(view.Noticef(level, "%s", warning)) })
}

// script draws an exported text with its notices, and the buttons that copy and save it.
func (m *Menu) script(text string, notices []ui.Node) []any {
	disabled := ui.If(m.text == "", "true")
	return []any{
		ui.El("textarea.text.mono", ui.Attrs{
			"id", textID, "data-text", "[" + text + "]", "readonly", "true", "spellcheck", "false", "wrap", "off", "aria-label", "Exported text",
			"aria-describedby", "export-notices", "rows", ui.Int(min(max(strings.Count(text, "\n")+1, 4), 16)),
		}),
		ui.El("div.export-notices#export-notices", notices),
		ui.El("div.row",
			ui.Button("#export-copy", view.Action{Label: "Copy", Act: actCopy}, "aria-disabled", disabled, "aria-describedby", "export-notices"),
			ui.Button("#export-save", view.Action{Label: "Download", Act: actSave}, "aria-disabled", disabled),
			ui.El("span.small#export-dialog-said", ui.Attrs{"role", "status"}, m.status)),
	}
}

// moveSteps draws the steps that run the exported text.
func (m *Menu) moveSteps(p *ui.Page, steps []view.BalancingStep) ui.Node {
	return ui.El("ol.way-out", ui.Each(steps, func(step view.BalancingStep) ui.Node {
		if step.File != "" { // the dialog shows it above
			step.File, step.Code = "", ""
		}
		return m.balancing.step(p, 0, step)
	}))
}

// countActions offers to fill in the partition counts that a plan lacks. Stale fields may be those of other rows.
func countActions(fields view.Pairs, stale bool) []view.Action {
	if stale {
		return nil
	}
	label := fmt.Sprintf("Use %s partitions", fields[0].Value)
	if slices.ContainsFunc(fields, func(f view.Pair) bool { return f.Value != fields[0].Value }) {
		label = "Use as many partitions as replicas"
	}
	return []view.Action{{Label: label, Act: actCounts, Value: link.Encode(fields)}}
}

// formatChoices returns the formats of the view. The commands of a plan create its topics.
func formatChoices(p *ui.Page, c *content) []view.Choice {
	choices := slices.Clone(c.formats)
	for i := range choices {
		if choices[i].Value == view.ExportCommand && p.Store.ShowsPlan() {
			choices[i].Label = "kafka-topics.sh"
		}
	}
	return choices
}

// formatTabs returns the formats of the dialog. The commands of a plan with existing topics may need either tool, or both.
func (m *Menu) formatTabs(p *ui.Page) []view.Choice {
	tabs := slices.DeleteFunc(formatChoices(p, m.content), func(f view.Choice) bool { return f.Value == view.ExportMoves })
	for i := range tabs {
		if tabs[i].Value == view.ExportCommand && p.Store.ShowsPlan() {
			tabs[i].Label = cmp.Or(m.tool, ui.If(view.HasToday(p.Store.Plan.Document), "Commands"), tabs[i].Label)
		}
	}
	return tabs
}

// topicField edits the scenario's topic name.
func topicField(p *ui.Page) ui.Node {
	f := p.Store.Partition.Field("topic.name")
	return ui.El("div.export-topic", ui.El("label", ui.Attrs{"for", topicID}, f.Label),
		ui.El("input.text.mono", ui.Attrs{
			"id", topicID, "type", "text", "name", f.Key, "data-text", "[" + p.Store.Text(f.Key) + "]", "placeholder", "not set", "spellcheck", "false",
			"autocomplete", "off", "autocapitalize", "off", "aria-invalid", ui.If(f.Problem != "", "true"), "aria-describedby", topicID + "-err",
		}),
		ui.El("p.err#"+topicID+"-err", f.Problem))
}

func (m *Menu) openDialog(p *ui.Page, format string) {
	if p.IsOpen(menuID) {
		browser.Focus("export") // the dialog returns the focus there
		browser.HidePopovers()
	}
	m.format, m.tool = format, ""
	m.balancing = balancing{}
	p.ShowDialog(dialogID, "export-copy")
}

func (m *Menu) handleDialog(p *ui.Page, e ui.Event) {
	switch {
	case e.Act == actFormat:
		m.format = e.Value
	case e.Act == actCounts:
		p.Store.Apply(link.Decode(e.Value)...)
		p.Focus("export-copy")
	case m.text == "":
	case e.Act == actSave:
		m.download(p, fileSuffixes[m.format], m.file())
	case e.Act == actCopy:
		browser.Copy(m.text, func(ok bool) {
			if !ok {
				browser.Select(textID)
			}
			m.finish(p, ok, "Copied.", "The browser blocked copying. The text is selected: press Ctrl+C or ⌘C.")
		})
	}
}

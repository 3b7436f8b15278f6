package engine

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
)

func init() { handle(view.PlanExportPanel, (*job).exportPlan) }

// exportPlan returns the plan in the format of the request's Item.
func (j *job) exportPlan() view.Export {
	if j.Item == view.ExportMoves {
		j.Plan = new(*j.Plan)
		j.Plan.Cluster = j.Plan.Cluster.Without(link.ClusterPolicy) // moves start from Kafka's own placement
	}
	p, problems := j.askPlan()
	if problems != nil {
		return view.Export{Warnings: []string{problems[0].Text}, Incomplete: true}
	}
	if j.Item == view.ExportCSV {
		p.answer = cmp.Or(p.disks, p.answer) // the check of a service has no curve of its own
	}
	switch {
	case j.Item == view.ExportMoves:
		return j.exportMoves(p.answer)
	case j.Item == view.ExportCurve:
		deciding := max(slices.IndexFunc(p.plan.Cases, func(c answer.PlanCase) bool { return c.Deciding }), 0)
		curve := outlookOf(p, p.plan.Cases[deciding])
		curve.Width, curve.Height = slices.Max(view.CourseWidths), slices.Max(courseHeights)
		return view.Export{Curve: curve.Chart()}
	case j.Item == view.ExportCSV || j.Item == view.ExportJSON:
		var text bytes.Buffer
		if err := p.answer.WriteFile(&text, answer.Format(j.Item)); err != nil {
			panic(err) // the menu offers only the formats of the question
		}
		return view.Export{Text: text.String()}
	}
	if j.Item == view.ExportCommand && len(j.Plan.Today) == 0 && view.IsBalanced(*j.Plan) { // the balancing panel assigns the brokers
		j.place(view.KafkaPlaces)
		p.answer = cmp.Or(p.disks, p.answer)
	}
	ctx, scenario := j.loadPlan(*j.Plan)
	var topics answer.Exported
	var err error
	if j.Item == view.ExportCommand {
		topics, err = answer.ExportCommands(ctx, scenario, p.answer)
	} else {
		topics, err = answer.ExportTopics(ctx, scenario, p.answer, export.Format(j.Item))
	}
	v := j.shownExport(topics, err)
	v.Needs = j.fieldsOf(link.PairsOf(topics.Needs))
	v.NeedsMoves = topics.Moves != nil
	v.Tool = onlyTool(v.Text)
	return v
}

// onlyTool returns the tool that all commands of a script run, or "".
func onlyTool(script string) (tool string) {
	for line := range strings.Lines(script) {
		command, _, _ := strings.Cut(strings.TrimSpace(line), " ")
		if !strings.HasSuffix(command, ".sh") {
			continue
		}
		if tool != "" && command != tool {
			return ""
		}
		tool = command
	}
	return tool
}

// exportMoves returns the moves that an answer suggests within its brokers.
func (j *job) exportMoves(a *answer.Answer) view.Export {
	ctx, scenario := j.loadPlan(*j.Plan)
	moves, err := answer.ExportMoves(ctx, scenario, a)
	v := j.shownExport(answer.Exported{Output: moves.Output}, err)
	v.Steps = moves.Steps
	return v
}

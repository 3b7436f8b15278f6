package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// lead draws the examples, the headline, and what is wrong with the input.
func (v *View) lead() ui.Node {
	p, a := v.page, v.answer
	headline := a.Headline
	if headline == nil {
		headline = view.Plain(cmp.Or(ui.If(v.problems != nil, "Complete the input to get an answer"), "Simulating…"))
	}
	isSolution := len(a.Solved) > 0
	summary, _ := v.causes()
	return ui.El("section.answer.lead", v.dimmed("Result"),
		ui.When(p.Embed == nil, ui.El("div.plan-examples", p.ExampleLinks(store.PlanExamples),
			ui.Button(".bare.to-inputs", view.Action{Label: "Enter my values", Act: view.ActGo, Key: store.PerTopic}))),
		ui.El("div.pinnable", ui.El("div.headline#sentence", ui.Attrs{"data-verdict", a.Status},
			ui.El("p.title", ui.Attrs{"class", ui.If(isSolution, "solution")}, ui.When(!isSolution || a.Level != view.OK, ui.Icon(a.Level)), headline),
			ui.El("p.summary", summary), ui.El("p.summary#placed", a.Placement)), v.pinButton()),
		v.placementSwitch(), v.pinned(),
		p.Advice("gaps", &view.Brief{Gaps: a.Gaps}, v.outdated),
		p.NoticeList(slices.Concat(v.problemNotices(), v.stepNotices(), a.Notices)...))
}

func (v *View) problemNotices() (notices []view.Notice) {
	const most = 3
	for _, problem := range v.problems[:min(len(v.problems), most)] {
		n := view.Noticef(view.Error, "%s", problem.Text)
		if problem.Field != "" {
			n = n.With(v.goToField(problem.Field))
		}
		notices = append(notices, n)
	}
	if len(v.problems) > most {
		notices = append(notices, view.Noticef(view.Error, "%s", view.Count(len(v.problems)-most, "%s more field needs attention.", "%s more fields need attention.")))
	}
	if notices != nil && v.answer.Headline != nil {
		notices[0].Text = append(notices[0].Text, view.Plain(" The answer shown is for the last valid input.")...)
	}
	return notices
}

// goToField returns the button that leads to a field. Among several topics, it names the one that has the field.
func (v *View) goToField(field string) view.Action {
	action := view.Action{Label: "Go to the field", Act: view.ActGo, Key: field}
	if row, _ := view.ParseField(field); row != view.ClusterRow && row < len(v.plan.Topics) && len(v.plan.Topics) > 1 {
		action.Label = fmt.Sprintf("Go to the field of %s", view.Clip(v.plan.Topics[row].Label()))
	}
	return action
}

// stepNotices explains why a scheduled log directory stays empty.
func (v *View) stepNotices() []view.Notice {
	if v.plan.Question != view.Fit || !slices.ContainsFunc(link.ParseSteps(v.page.Text(link.ClusterSteps)), func(s link.Step) bool { return s.Kind == "dir" }) {
		return nil
	}
	return []view.Notice{view.Noticef(view.Info, "Kafka puts only new replicas into a new log directory. Existing ones must be moved.").
		With(view.Action{Label: "Show the suggested moves", Act: view.ActUnfold, Key: detailID})}
}

// placementSwitch draws the choice of whether the replicas stay where Kafka puts them. A new cluster has it only if it matters.
func (v *View) placementSwitch() any {
	choices := []view.Choice{{Label: "As placed today"}, {Value: "balanced", Label: "After a reassignment"}}
	if !v.page.ShowsFiles() {
		if !v.answer.OffersBalancing && v.page.Text("placement") != "balanced" && !v.switchesPlacement {
			return nil
		}
		choices[0].Label, v.switchesPlacement = "Kafka's own placement", true
	}
	// Fewer brokers or disks, and any number of brokers that is solved for, need a reassignment.
	untouched := view.Document{Cluster: v.plan.Cluster.Without("placement"), Today: v.plan.Today, Question: v.plan.Question}
	if needed := untouched.Resolved().Cluster.Get("placement"); needed != "" {
		return ui.Switch("#placement", "Replica placement", view.ActSet, "placement", choices[1:], needed)
	}
	return ui.Switch("#placement", "Replica placement", view.ActSet, "placement", choices, v.page.Text("placement"))
}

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
	isSolution := len(a.Solved) > 0 && len(headline) > 0 && headline[0].Strong
	summary, _ := v.causes()
	return ui.El("section.answer.lead", v.dimmed("Result"),
		ui.When(p.Embed == nil, ui.El("div.plan-examples", p.ExampleLinks(store.PlanExamples),
			ui.Button(".bare.to-inputs", view.Action{Label: "Enter my values", Act: view.ActGo, Key: store.PerTopic}))),
		ui.El("div.headline#sentence", ui.Attrs{"data-verdict", a.Status},
			ui.El("p.title", ui.Attrs{"class", ui.If(isSolution, "solution")}, ui.When(!isSolution || a.Level != view.OK, ui.Icon(a.Level)), headline,
				ui.When(p.ShowsExample(), []any{" ", ui.El("span.sample#is-example", "Example")})),
			ui.El("p.summary", summary)),
		p.Advice("gaps", &view.Brief{Gaps: a.Gaps}, v.outdated),
		p.NoticeList(slices.Concat(v.problemNotices(), v.linkNotices(), a.Notices)...))
}

// causes returns the line below the headline, and the findings that it leaves.
func (v *View) causes() (summary view.Words, rest []view.Words) {
	a := v.answer
	if len(a.Causes) > 0 && (a.Level == view.Error || a.Level == view.Warning) {
		return a.Causes[0], a.Causes[1:]
	}
	return a.Question, a.Causes
}

func (v *View) problemNotices() (notices []view.Notice) {
	const most = 3
	for _, problem := range v.problems[:min(len(v.problems), most)] {
		n := view.Noticef(view.Error, "%s", problem.Text)
		if problem.Field != "" {
			n = n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: problem.Field})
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

// linkNotices names the input that the answer or the link does not include.
func (v *View) linkNotices() (notices []view.Notice) {
	p := v.page
	if p.ViewName() != link.ClusterView && len(p.Options.Only(link.ClusterSteps, link.ClusterPolicy)) > 0 {
		notices = append(notices, view.Noticef(view.Warning, "This answer does not include the scheduled changes or the log directory strategy.").
			With(view.Action{Label: "Check whether they fit", Act: actQuestion, Value: store.Fit}))
	}
	if slices.ContainsFunc(link.ParseSteps(p.Text(link.ClusterSteps)), func(s link.Step) bool { return s.Kind == "dir" }) && p.ViewName() == link.ClusterView {
		notices = append(notices, view.Noticef(view.Info, "Kafka puts only new replicas into a new log directory. Existing ones must be moved.").
			With(view.Action{Label: "Show the suggested moves", Act: view.ActUnfold, Key: detailID}))
	}
	if len(p.Files) == 0 && p.Text(link.ClusterFeed) != "" { // only files have this field
		notices = append(notices, view.Noticef(view.Warning, "This link was made with pasted files, which a link cannot hold. Paste them again.").
			With(view.Action{Label: "Dismiss", Act: view.ActReset, Key: link.ClusterFeed}))
	}
	if len(p.Text(link.MoreTopics)) > link.MaxSize/2 && len(p.Link()) > link.MaxSize {
		notices = append(notices, view.Noticef(view.Warning, "With these topics, the link is too long to share or reload. The limit is %s bytes.", view.Number(link.MaxSize)))
	}
	return notices
}

// triedFix is the fix that was applied last. Until the next change, its alternatives stay on offer and a second press undoes it.
type triedFix struct {
	value        string
	fields       view.Pairs
	alternatives []view.Action
	revision     int
}

func (v *View) isTrying() bool { return v.tried.value != "" && v.tried.revision == v.page.Revision }

func (v *View) toggleFix(value string) {
	p, alternatives := v.page, v.answer.Fixes
	if v.isTrying() {
		alternatives = v.tried.alternatives
		if p.Undo(); value == v.tried.value {
			return
		}
	}
	before, fields := p.Revision, link.Decode(value)
	if p.SetFields("", fields...); p.Revision != before {
		v.tried = triedFix{value, fields, alternatives, p.Revision}
	}
}

// fixes draws the fixes and the first findings.
func (v *View) fixes() ui.Node {
	const shownFindings = 2
	fixes, trying := v.answer.Fixes, v.isTrying()
	if trying {
		fixes = v.tried.alternatives
	}
	_, findings := v.causes()
	return ui.El("section.plan-fixes#findings", v.dimmed("Fixes and warnings"),
		ui.When(len(fixes) > 0, ui.El("div", ui.El("b.pill", "Try"), ui.El("ul", ui.Each(fixes, func(fix view.Action) ui.Node {
			// An outdated fix was verified for other input, and the page cannot edit files.
			disabled := v.outdated && !trying || v.page.ShowsFiles()
			return ui.El("li.fix", ui.Button("", fix, "aria-pressed", ui.Bool(trying && fix.Value == v.tried.value), "aria-disabled", ui.If(disabled, "true")),
				ui.El("span", fix.Effect, " ", ui.When(fix.Caution != "", ui.El("span.caution", ui.Icon(view.Warning), fix.Caution))))
		})))),
		ui.Each(findings[:min(len(findings), shownFindings)], func(w view.Words) ui.Node { return ui.El("div.warning", ui.Icon(view.Warning), ui.El("p", w)) }))
}

func (v *View) breakdown() any {
	if len(v.answer.Breakdown) == 0 {
		return nil
	}
	const title = "How it adds up"
	return ui.El("section.adds#breakdown", v.dimmed(title), ui.El("h2", title), ui.Memo(v.answer.Breakdown, drawSum))
}

func drawSum(lines []view.SumLine) ui.Node {
	return ui.El("table", ui.El("tbody", ui.Each(lines, func(l view.SumLine) ui.Node {
		return ui.El("tr", ui.Attrs{"class", l.Class},
			ui.El("th", ui.Attrs{"scope", "row", "colspan", ui.If(l.Figure == "", "2")}, l.Label, " ", ui.Text("span", l.Note)), ui.Text("td", l.Figure))
	})))
}

func (v *View) folds() any {
	p, a := v.page, v.answer
	if a.Headline == nil || a.Incomplete {
		return nil
	}
	const title = "Findings and assumptions"
	p.OpenWhen(detailID, len(p.Options.Only(link.QuestionKeys...))+len(p.Options.Only(view.MomentOptions...)) > 0)
	var detail any
	if a.Limits == nil {
		detail = p.Fold(detailID, "Disks in detail", "Usage over time, each disk, suggested moves", v.detail)
	}
	return ui.El("div.folds",
		p.Fold("all-findings", title, ui.Int(len(a.Causes)+len(a.Findings)+len(a.Assumptions)), func() any { return ui.Memo(a, drawFindings) }),
		detail, ui.El("div.printed", ui.El("h2", title), ui.Memo(a, drawPrintedFindings), v.printedSettings()))
}

// printedSettings lists what is set under "All other settings", which is not printed.
func (v *View) printedSettings() any {
	_, shared := link.SplitSettings(v.page.Pairs().Without("brokers", "disk"))
	options := v.page.Options.Only(slices.Concat(link.InstanceKeys, []string{link.DiskPrice, "placement", link.ClusterPolicy, link.ClusterSteps, link.ClusterSeed})...)
	others := slices.Concat(shared, options.Without(link.Service, link.Plan, "storage", "volumes"))
	return ui.When(others != nil, ui.El("p", fmt.Sprintf("Other settings: %s", ui.LinkText(link.Encode(others)))))
}

func drawFindings(a *view.Plan) ui.Node {
	return ui.El("ul.lines",
		ui.Each(a.Causes, func(w view.Words) ui.Node { return ui.El("li", w) }),
		ui.Each(a.Findings, drawFinding),
		ui.Each(a.Assumptions, func(assumed view.Assumption) ui.Node {
			return ui.El("li", view.Sprintf("Assumed: %s. %s", view.Code(assumed.Key+"="+view.Clip(assumed.Value)), assumed.Why))
		}))
}

func drawFinding(n view.Notice) ui.Node {
	if n.Title == "" {
		return ui.El("li", n.Text)
	}
	return ui.Finding(n)
}

// drawPrintedFindings draws as much as fits on the sheet with the answer.
func drawPrintedFindings(a *view.Plan) ui.Node {
	const mostFindings, mostAssumptions = 4, 20
	var assumed view.Pairs
	for _, one := range a.Assumptions[:min(len(a.Assumptions), mostAssumptions)] {
		assumed = append(assumed, view.Pair{Key: one.Key, Value: one.Value})
	}
	return ui.El("ul", ui.Each(a.Causes, func(w view.Words) ui.Node { return ui.El("li", w) }),
		ui.Each(a.Findings[:min(len(a.Findings), mostFindings)], func(n view.Notice) ui.Node { return ui.El("li", n.Text) }),
		ui.When(assumed != nil, ui.El("li", fmt.Sprintf("Assumed: %s", ui.LinkText(link.Encode(assumed))))))
}

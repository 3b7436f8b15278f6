package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// causes returns the line below the headline, and the findings that it leaves.
func (v *View) causes() (summary view.Words, rest []view.Words) {
	a := v.answer
	if v.change != nil && !a.Incomplete { // the column Try says what was asked
		return slices.Concat(a.Causes[:min(len(a.Causes), 1)]...), a.Causes[min(len(a.Causes), 1):]
	}
	if len(a.Causes) > 0 && (a.HasReading || a.Level == view.Error || a.Level == view.Warning || v.page.Store.Text(link.ClusterSteps) != "") {
		return a.Causes[0], a.Causes[1:]
	}
	return a.Question, a.Causes
}

// triedFix is the fix that was applied last. Until the next change, its alternatives stay on offer and a second press undoes it.
type triedFix struct {
	value        string
	fields       view.Pairs
	alternatives []view.Action
	way          *view.Way // if it is not among the alternatives
	revision     int
}

func (v *View) isTrying() bool {
	return v.tried.value != "" && v.tried.revision == v.page.Store.Revision
}

// canFix reports whether the fixes on screen were verified for the input that they would change.
func (v *View) canFix() bool { return !v.outdated || v.isTrying() }

func (v *View) toggleFix(value string) {
	if !v.canFix() {
		return
	}
	p, alternatives := v.page, v.answer.Fixes
	way := v.answer.MorePartitions
	if way != nil && way.Action.Value != value {
		way = nil
	}
	if v.isTrying() && way == nil { // a way was calculated for the plan on screen
		alternatives = v.tried.alternatives
		if p.Store.Undo(); value == v.tried.value {
			return
		}
	}
	before, fields := p.Store.Revision, link.Decode(value)
	if p.Store.Plan.SetFields("", fields...); p.Store.Revision != before {
		v.tried = triedFix{value, fields, alternatives, way, p.Store.Revision}
	}
}

func (v *View) offeredFixes() []view.Action {
	if v.isTrying() {
		return v.tried.alternatives
	}
	return v.answer.Fixes
}

// fixButtons draws the fixes with their effects. A caution comes first, so that the screen's edge does not part it from its button.
func (v *View) fixButtons() any {
	fixes, trying := v.offeredFixes(), v.isTrying()
	return ui.When(len(fixes) > 0, ui.El("div#fixes", ui.El("b.pill", "Try"), ui.El("ul", ui.Each(fixes, func(fix view.Action) ui.Node {
		return ui.El("li.fix", ui.Button("", fix, "aria-pressed", ui.Bool(trying && fix.Value == v.tried.value), "aria-disabled", ui.If(!v.canFix(), "true")),
			fixEffect(fix))
	}))))
}

// fixEffect draws the caution and the effect of a fix as two statements.
func fixEffect(fix view.Action) ui.Node {
	caution, effect := fix.Caution, strings.ReplaceAll(fix.Effect, " %", "\u00a0%")
	if caution != "" && effect != "" {
		caution, effect = caution+".", view.Capitalize(effect)
	}
	return ui.El("span", ui.When(caution != "", ui.El("span.caution", ui.Icon(view.Warning), caution)), " ", effect)
}

// leadingFixes draws the fixes of a new cluster, whose sum would push them off the first screen if they followed the picture.
func (v *View) leadingFixes() any {
	return ui.When(v.change == nil && len(v.offeredFixes()) > 0, ui.El("div.plan-fixes", v.fixButtons()))
}

// fixes draws what follows the picture: the fixes of a change, the first findings and what is missing.
func (v *View) fixes() ui.Node {
	const shownFindings = 2
	_, findings := v.causes()
	return ui.El("section.plan-fixes#findings", v.dimmed("Fixes and warnings"), ui.Attrs{"tabindex", ui.If(v.change != nil, "-1")}, v.ways(),
		ui.When(v.change != nil, v.fixButtons()),
		ui.Each(findings[:min(len(findings), shownFindings)], func(w view.Words) ui.Node {
			level := view.Warning
			if v.answer.CauseIsCost && slices.Equal(w, v.answer.Causes[0]) {
				level = view.Info
			}
			return ui.El("div.warning", ui.Icon(level), ui.El("p", w))
		}),
		v.page.Advice("gaps", &view.Brief{Gaps: v.answer.Gaps}, v.outdated))
}

const sumTitle = "How it adds up"

func (v *View) breakdown() any {
	if len(v.answer.Breakdown) == 0 {
		return nil
	}
	return ui.El("section.adds#breakdown", v.dimmed(sumTitle), ui.Attrs{"class", ui.If(v.answer.Incomplete || v.picture() == nil, "alone")},
		ui.When(v.change == nil, ui.El("h2", sumTitle)), ui.Memo(v.drawn().Breakdown, drawSum),
		ui.When(!v.answer.Incomplete, ui.El("p.cap", "Network, CPU and memory are not sized.")))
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
	p.OpenWhen(detailID, len(p.Store.Plan.Document.Cluster.Only(link.QuestionKeys...)) > 0)
	var detail any
	if a.Limits == nil && (v.service.Scope != view.ReservedStorage && !v.showsCourse() || p.IsOpen(detailID)) { // a reservation has no disks
		detail = p.Fold(detailID, "Disks in detail", ui.If(a.Cases != nil, "The contents and the peak of each disk"), v.detail)
	}
	count := len(a.Causes) + len(a.Details) + len(a.Findings) + len(a.Assumptions)
	var sum any
	if v.change != nil && len(a.Breakdown) > 0 {
		sum = p.Fold("sum", sumTitle, "", v.breakdown)
	}
	return ui.El("div.folds", sum,
		ui.When(count > 0, p.Fold("all-findings", title, ui.Int(count), func() any { return ui.Memo(a, drawFindings) })),
		detail, ui.El("div.printed", ui.El("h2", title), ui.Memo(a, drawPrintedFindings), v.printedSettings()))
}

func drawFindings(a *view.PlanAnswer) ui.Node {
	return ui.El("ul.lines",
		ui.Each(slices.Concat(a.Causes, a.Details), func(w view.Words) ui.Node { return ui.El("li", w) }),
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
func drawPrintedFindings(a *view.PlanAnswer) ui.Node {
	const mostFindings, mostAssumptions = 4, 20
	var assumed view.Pairs
	for _, one := range a.Assumptions[:min(len(a.Assumptions), mostAssumptions)] {
		assumed = append(assumed, view.Pair{Key: one.Key, Value: one.Value})
	}
	return ui.El("ul", ui.Each(a.Causes, func(w view.Words) ui.Node { return ui.El("li", w) }),
		ui.Each(a.Findings[:min(len(a.Findings), mostFindings)], func(n view.Notice) ui.Node { return ui.El("li", n.Text) }),
		ui.When(assumed != nil, ui.El("li", fmt.Sprintf("Assumed: %s", ui.LinkText(link.Encode(assumed))))))
}

package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// headlineSection draws the question, the headline, what to do with it, and what is wrong with the input.
func (v *View) headlineSection() ui.Node {
	p, a := v.page, v.answer
	headline := joinFigures(a.Headline)
	if headline == nil {
		headline = view.Plain(cmp.Or(ui.If(v.problems != nil, "Complete the input to get an answer"), "Simulating…"))
	}
	isSolution := len(a.Solved) > 0
	var questions any
	if p.Embed == nil && v.change == nil {
		questions = v.questions()
	}
	example := ui.When(v.answersExample(), ui.El("span#is-example", "Example: "))
	var missing any
	if a.Missing != nil && !p.Store.IsLocked(a.Missing.Key) {
		missing = ui.Ask(*a.Missing)
	}
	isLarge := isSolution && len(headline.String()) <= shortHeadline
	actions := slices.DeleteFunc(slices.Clone(a.Actions), func(a view.Action) bool { return a.Act == view.ActExport && p.Embed != nil })
	return ui.El("section.answer.lead", v.dimmed("Result"), v.kindSwitch("kind-top"), questions,
		ui.El("div.headline#sentence", ui.Attrs{"data-verdict", a.Status},
			ui.El("p.title", ui.Attrs{"class", ui.If(isLarge, "solution")}, ui.When(!isSolution || a.Level != view.OK, ui.Icon(a.Level)), example, headline),
			ui.El("p.summary", v.summary())),
		missing, v.racksQuestion(), p.NoticeList(slices.Concat(v.problemNotices(), v.stepNotices(), v.changeNotices(), v.assumedNotices(), v.answerNotices())...),
		ui.El("div.acts", v.removedBrokers(), v.placementSwitch(), v.useButton(), ui.Buttons("", actions), v.leadingFixes(), ui.El("span.aside", v.pinButton())), v.pinned(), v.printedCaveat())
}

// joinFigures makes one word of a figure with two units, such as 3 days 12 hours, so that all of it is enlarged.
func joinFigures(words view.Words) (joined view.Words) {
	for _, word := range words {
		if n := len(joined); n >= 2 && word.Strong && joined[n-2].Strong && strings.TrimSpace(joined[n-1].Text) == "" {
			joined[n-2].Text += " " + word.Text
			joined = joined[:n-1]
		} else {
			joined = append(joined, word)
		}
	}
	return joined
}

// shortHeadline is the most characters of a headline whose figure is enlarged. A longer one has a condition that matters as much.
const shortHeadline = 60

// problemNotices has the problems that no field shows, and leads to the first field that shows one.
func (v *View) problemNotices() (notices []view.Notice) {
	const most = 3
	var marked, others []view.Problem
	for _, problem := range v.problems {
		if v.atField[problem.Field] && v.page.HasForm() {
			marked = append(marked, problem)
		} else {
			others = append(others, problem)
		}
	}
	for _, problem := range others[:min(len(others), most)] {
		n := view.Noticef(view.Error, "%s", problem.Text)
		if problem.Field != "" {
			n = n.With(v.goToField(problem.Field))
		}
		notices = append(notices, n)
	}
	if len(others) > most {
		notices = append(notices, view.Noticef(view.Error, "%s", view.Count(len(others)-most, "%s more field needs attention.", "%s more fields need attention.")))
	}
	if marked != nil {
		text := view.Count(len(marked), "%s field needs attention.", "%s fields need attention.")
		notices = append(notices, view.Noticef(view.Info, "%s", text).With(v.goToField(marked[0].Field)))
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
	if v.plan.Question != view.Fit || !slices.ContainsFunc(link.ParseSteps(v.page.Store.Text(link.ClusterSteps)), func(s link.Step) bool { return s.Kind == "dir" }) {
		return nil
	}
	notice := view.Noticef(view.Info, "Kafka puts only new replicas into a new log directory. Existing ones must be moved.")
	if v.page.Embed == nil {
		notice = notice.With(view.Action{Label: "Show the suggested moves", Act: view.ActExport, Value: view.ExportMoves})
	}
	return []view.Notice{notice}
}

// answersExample reports whether the answer rests on values of an example.
func (v *View) answersExample() bool { return len(v.example) > 0 && !v.answer.Incomplete }

package plan

import (
	"cmp"
	"slices"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// picture draws the disks of the selected case, or what a service has in their place.
func (v *View) picture() any {
	a, drawn := v.answer, v.drawn()
	alone := ui.Attrs{"class", ui.If(len(a.Breakdown) == 0, "alone")}
	switch {
	case a.Usage != nil:
		return ui.El("section.plan-picture.padded#picture", v.dimmed(a.Usage.Title), alone, drawPlot(*a.Usage))
	case a.Limits != nil:
		return ui.El("section.plan-picture.padded.svc#picture", v.dimmed("Service limits"), alone, ui.Table(a.Limits))
	case v.showsCourse():
		return ui.El("section.plan-picture#picture", v.dimmed("The fullest disk over time"), v.tabs(view.CourseCase),
			ui.When(drawn.Placement != nil, ui.El("p#case-why", ui.El("span#placed", drawn.Placement))), ui.Memo(a.Course, drawCourse))
	case len(a.Cases) == 0 && v.change != nil && v.hasBrokers():
		return v.emptyCourse()
	case len(a.Cases) == 0:
		return nil
	}
	shown := v.selectedCase()
	return ui.El("section.plan-picture#picture", v.dimmed("Disks at their peak"), alone, v.tabs(shown.ID),
		ui.El("p#case-why", ui.Attrs{"aria-live", "polite"}, shown.Sentence, " ", ui.El("span#placed", drawn.Placement)),
		ui.Memo(shown, drawing), ui.When(len(shown.Legend) > 0, ui.Legend(shown.Legend)))
}

// tabs draws the choice of the picture.
func (v *View) tabs(shown string) any {
	tabs := v.drawn().Cases
	if course := v.answer.Course; course != nil && len(tabs) > 0 && !v.showsUnbalanced {
		// The form has the figure of normal operation.
		tabs = slices.Concat([]view.Case{{ID: view.CourseCase, Label: course.Label}, {ID: tabs[0].ID, Label: "Each disk"}}, tabs[1:])
	}
	tab := func(c view.Case) ui.Node {
		return ui.El("button#case-"+c.ID,
			ui.Attrs{"type", "button", "data-act", actCase, "data-value", c.ID, "aria-pressed", ui.Bool(c.ID == shown)},
			ui.El("span", c.Label), " ", ui.When(c.Figure != "", ui.El("b", ui.Icon(c.Level), c.Figure)), v.pinnedCase(c.ID))
	}
	return ui.When(len(tabs) > 1, ui.El("div.cases", ui.Attrs{"role", "group", "aria-label", "Case to show"}, ui.Each(tabs, tab)))
}

// selectedCase returns the case that the user has chosen, or else the deciding one. It is empty if the answer has no cases.
func (v *View) selectedCase() *view.Case {
	cases := v.drawn().Cases
	if len(cases) == 0 {
		return &view.Case{}
	}
	i := slices.IndexFunc(cases, func(c view.Case) bool { return c.ID == v.shownCase })
	if i < 0 {
		i = max(0, slices.IndexFunc(cases, func(c view.Case) bool { return c.Deciding }))
	}
	return &cases[i]
}

func drawing(c *view.Case) ui.Node {
	switch {
	case c.Pending:
		return ui.El("div.outlook", ui.Working())
	case c.Chart != nil:
		return ui.El("div.outlook.growing", readableChart(*c.Chart))
	}
	label := cmp.Or(ui.If(len(c.Sentence) > 0, "case-why"), "sentence") // without a sentence of its own, the headline describes it
	return ui.El("div.disk-plot", ui.Attrs{"role", "img", "aria-labelledby", label}, app.Raw(c.Drawing))
}

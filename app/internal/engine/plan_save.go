package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
)

func init() { handle(view.SavedPlanPanel, (*job).savePlan) }

func (j *job) savePlan() view.SavedPlan {
	_, scenario := j.loadPlan(*j.Plan)
	files, err := scenario.Extracts()
	if err != nil {
		return view.SavedPlan{Error: calc.Printable(err.Error())}
	}
	plan := *j.Plan
	plan.Files = files
	return view.SavedPlan{File: string(plan.Encode())}
}

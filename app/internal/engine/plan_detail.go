package engine

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
)

func init() { handle(view.PlanDetailPanel, (*job).planDetail) }

func (j *job) planDetail() (v view.PlanDetail) {
	p, problems := j.askPlan()
	if problems != nil {
		return v
	}
	if p.disks != nil {
		if plan := p.disks.Plan(); plan != nil && plan.Cases[0].Disks != nil {
			v.Plots, v.Tables = []view.Plot{fullestOverTime(p.disks, plan)}, []view.Table{peakTable(plan, p.disks.Units())}
		}
	}
	if r, isSimulated := p.Detail.(*fleet.Result); isSimulated {
		v.Moves, v.Moment = len(r.Moves), j.moment(r)
	}
	v.Tables = append(v.Tables, tables(p.Answer)...)
	if p.service != nil && p.service.Instance.Service != nil {
		j.addServiceAnswers(&v, p.service.Instance)
		if chase, ok := provider.ChaseOf(p.service.Instance.Request); ok {
			plot := report.ChaseLevels(&chase)
			v.Plots = append(v.Plots, view.Plot{Title: "Does the disk grow fast enough?", Sentence: view.Plain(plot.Summary), Chart: chart.Thresholds(&plot)})
		}
	}
	j.check()
	return v
}

func fullestOverTime(a *answer.Answer, plan *answer.Plan) view.Plot {
	normal := plan.Cases[0]
	size := normal.Disks[normal.Fullest].Size
	course := &sizing.Result{Chart: sizing.Chart{Span: normal.Span, Bytes: normal.Course}, DiskBytes: &size, LimitBytes: a.UsageLimit(size), BinaryUnits: plan.BinaryUnits}
	plot := view.Plot{Title: "The fullest disk over time, in normal operation", Chart: chart.Sizing(course)}
	plot.Chart.Summary = plot.Title
	return plot
}

// peakTable lists the peak of each disk in each case.
func peakTable(plan *answer.Plan, units answer.Units) view.Table {
	const mostRows = 200
	t := view.Table{ID: "peaks", Title: "Peak of each disk", Caption: "Peak of each disk", Columns: view.Columns(0, 0, "Disk"), Note: "Each case has its own worst placement."}
	cases := slices.DeleteFunc(slices.Clone(plan.Cases), func(c answer.PlanCase) bool { return c.Disks == nil })
	for _, c := range cases {
		t.Columns = append(t.Columns, view.Column{Label: caseLabels[c.Kind], Numeric: true})
	}
	disks := cases[0].Disks
	for _, disk := range disks[:min(len(disks), mostRows)] {
		row := []string{diskName(disk)}
		for _, c := range cases {
			peak := "Lost"
			if i := slices.IndexFunc(c.Disks, func(d answer.PlanDisk) bool { return isSameDisk(d, disk) && !d.Lost }); i >= 0 {
				peak = units.Size(c.Disks[i].Peak)
			}
			row = append(row, peak)
		}
		t.Rows = append(t.Rows, view.Cells(row...))
	}
	if len(disks) > mostRows {
		t.Note += " " + fmt.Sprintf("Only the first %d disks are listed.", mostRows)
	}
	return t
}

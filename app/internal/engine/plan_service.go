package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
)

// addService adds the rules of a service that have something to say and, unless it has disks per broker, its picture.
func (j *job) addService(v *view.PlanAnswer, a *answer.Answer) {
	const mostFindings = 50
	verdicts, isOne := a.Detail.([]provider.Verdict)
	if !isOne {
		v.Limits = new(servicesTable(a, func(name string, row provider.Row) view.Cell {
			return view.Cell{Actions: []view.Action{{Label: name, Act: view.ActRunOn, Key: row.Service.ID, Value: row.Verdict.Plan}}}
		}))
		v.Limits.Note = "Each service has the verdict of its best plans. Select one to see its limits, assumptions and fixes."
		return
	}
	verdicts = stable.Sorted(verdicts, func(a, b provider.Verdict) int { return cmp.Compare(a.Effect, b.Effect) })
	for _, verdict := range verdicts[:min(len(verdicts), mostFindings)] {
		if sumsUp := verdict.Effect == provider.Unknown && verdict.Rule == "" && verdict.Missing == nil; verdict.Effect != provider.Accepted && !sumsUp {
			v.Findings = append(v.Findings, verdictNotice(verdict))
		}
	}
	switch reservation := a.Reservation(); {
	case v.Cases != nil:
	case reservation != nil:
		j.addReservation(v, reservation, a.Instance.Units)
	case a.Instance.Request.Limits().Scope == provider.InstanceStorage && j.addCourseOfInstance(v):
	case a.Instance.Disk != nil:
		addUsage(v, a.Instance)
	default:
		v.Limits = limitsOf(a.Instance, verdicts)
	}
}

// storageSum returns how the storage of an instance adds up, which takes a sizing.
func (j *job) storageSum(p *planned) []view.SumLine {
	sized := p.answer
	if p.target == "" {
		ctx, scenario := j.loadPlan(*j.Plan)
		if sized, _ = j.ask(ctx, scenario, answer.Size{For: sizing.Disk, AnswerOnly: true}); sized == nil {
			return nil
		}
	}
	return sumLines(sized.StorageBreakdown())
}

// addCourseOfInstance draws the storage of an instance from today, with disk.growth or a change, and reports whether the plan has such a curve.
func (j *job) addCourseOfInstance(v *view.PlanAnswer) bool {
	d := *j.Plan
	if d.Cluster.Get(view.DiskGrowth) == "" && d.Baseline == nil {
		return false
	}
	ctx, scenario := j.loadPlan(d)
	disks, _ := j.ask(ctx, scenario, answer.Cluster{AnswerOnly: true}) // the check names any problem
	if disks == nil || disks.Plan() == nil {
		return false
	}
	p := &planned{disks: disks, plan: disks.Plan()}
	for _, c := range p.plan.Cases {
		if c.Change != nil {
			v.Usage = &view.Plot{Title: "Disk usage of the instance", Chart: outlookOf(p, c).Chart()}
			return true
		}
	}
	return false
}

// addUsage draws the disk of an instance that deletes by disk usage.
func addUsage(v *view.PlanAnswer, i *answer.Instance) {
	d := i.Disk
	plot := report.DiskLevels(d)
	v.Usage = &view.Plot{Title: "Disk usage of the instance", Sentence: withStrongFigures(plot.Summary), Chart: chart.Thresholds(&plot)}
	for _, rule := range i.Request.Service.Rules {
		if rule.Ladder != nil && slices.Contains(rule.Plans, i.Request.Plan().ID) {
			v.Usage.Chart.Legend = append(v.Usage.Chart.Legend, view.LegendItem{Label: rule.Says})
		}
	}
	for _, assumed := range d.Assumed {
		v.Findings = append(v.Findings, view.Notice{Text: markKeys(view.Sentence(assumed))})
	}
	if d.Cut {
		v.Notices = append(v.Notices, view.Noticef(view.Warning, "The simulation stops early, at %s, because it has too many events.", view.Span(d.Until)))
	}
}

// limitsOf lists the rules of an instance's plan, the violated ones first. The worst verdict comes first.
func limitsOf(i *answer.Instance, verdicts []provider.Verdict) *view.Table {
	var found, others [][]view.Cell
	for _, rule := range i.Request.Service.Rules {
		says := view.Cell{Words: markKeys(rule.Says)}
		switch at := slices.IndexFunc(verdicts, func(v provider.Verdict) bool { return v.Rule == rule.ID && v.Effect != provider.Accepted }); {
		case len(rule.Plans) > 0 && !slices.Contains(rule.Plans, i.Request.Plan().ID):
		case at >= 0:
			found = append(found, []view.Cell{says, {Level: levelOf(verdicts[at].Effect), Text: verdicts[at].Effect.Label()}})
		case !slices.ContainsFunc(slices.Concat(found, others), func(row []view.Cell) bool { return slices.Equal(row[0].Words, says.Words) }):
			others = append(others, []view.Cell{says, {Text: "No finding"}})
		}
	}
	if len(found)+len(others) == 0 {
		return nil
	}
	return &view.Table{ID: "limits", Caption: fmt.Sprintf("Limits of %s", i.Request.Service.Name), Columns: view.Columns(0, 0, "Limit", "Verdict"), Rows: append(found, others...)}
}

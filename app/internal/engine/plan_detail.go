package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func init() { handle(view.PlanDetailPanel, (*job).planDetail) }

func (j *job) planDetail() (v view.PlanDetail) {
	p, problems := j.askPlan()
	if problems != nil {
		return v
	}
	v.Cases = map[string]view.CaseDetail{}
	for _, c := range cmp.Or(p.plan, &answer.Plan{}).Cases {
		if !isPictured(c) {
			continue
		}
		counts, _ := card.CountedDisks(p.disks)
		hasSizes := counts.Drawing == "" // otherwise they are those of empty logs
		detail := view.CaseDetail{Disks: diskTable(p, c, hasSizes)}
		if hasSizes && !j.Plan.Grows() && !p.isChange() { // otherwise the picture has the chart
			detail.Chart = new(outlookOf(p, c).Chart())
		}
		v.Cases[string(c.Kind)] = detail
	}
	if p.plan != nil {
		v.Load = loadOf(p.plan)
	}
	if r, isSimulated := p.answer.Detail.(*fleet.Result); isSimulated && len(r.Moves) > 0 && !p.scenario.MovesReplicas() {
		v.Moves = len(r.Moves)
	}
	if p.service != nil && p.service.Instance.Request.Service != nil {
		j.addServiceAnswers(&v, p.service.Instance)
		if chase, ok := provider.ChaseOf(p.service.Instance.Request); ok {
			plot := report.ChaseLevels(&chase)
			v.Autoscaling = &view.Plot{Title: "Does the disk grow fast enough?", Sentence: view.Plain(plot.Summary), Chart: chart.Thresholds(&plot)}
		}
	}
	j.check()
	return v
}

// loadOf says what each broker writes.
func loadOf(plan *answer.Plan) (sentences []view.Words) {
	for _, line := range plan.Breakdown {
		if line.Kind == "writes" {
			sentences = append(sentences, view.Sprintf("%s: %s. %s", line.Label, view.Strong(line.Value), view.Sentence(line.Note)))
		}
	}
	return sentences
}

// outlookOf returns the fullest disk of a case over time.
func outlookOf(p *planned, c answer.PlanCase) chart.Outlook {
	return card.Outlook(p.disks, p.plan, c)
}

// diskTable lists the disks of a case, the fullest first.
func diskTable(p *planned, c answer.PlanCase, hasSizes bool) view.Table {
	const mostRows = 200
	plan := p.plan
	t := view.Table{ID: "peaks", Caption: fmt.Sprintf("Each disk: %s", caseLabels[c.Kind]), Columns: view.Columns(2, 6, "Disk", "Largest topic", "Replicas", "Size", "Peak", "Usage")}
	isTimed := slices.ContainsFunc(c.Disks, func(d answer.PlanDisk) bool { return d.LimitAt != units.Never })
	// The disks of a change that does not fill them may be those of its settled state, whose times count from empty disks.
	if isTimed = isTimed && c.Outrun == nil && (!p.isChange() || c.Change != nil && levels[c.Status] == view.Error); isTimed {
		t.Columns = append(t.Columns, view.Columns(0, 2, "At the limit in", "Full in")...)
	}
	share := func(d answer.PlanDisk) float64 { return float64(d.Peak) / float64(max(d.Size, 1)) }
	disks := slices.DeleteFunc(slices.Clone(c.Disks), func(d answer.PlanDisk) bool { return d.Lost })
	stable.Sort(disks, func(a, b answer.PlanDisk) int { return cmp.Compare(share(b), share(a)) })
	perBroker := map[int32]int{}
	for _, d := range c.Disks {
		perBroker[d.Broker]++
	}
	for _, d := range disks[:min(len(disks), mostRows)] {
		name := fmt.Sprintf("Broker %d", d.Broker)
		if perBroker[d.Broker] > 1 {
			name = fmt.Sprintf("Broker %d, %s", d.Broker, view.Clip(d.Path))
		}
		largest, replicas := contentsOf(plan, d)
		if !hasSizes {
			largest, d.PeakText, d.Percent = noValue, noValue, noValue
		}
		row := []string{name, largest, replicas, cmp.Or(d.SizeText, noValue), d.PeakText, cmp.Or(d.Percent, noValue)}
		if isTimed {
			row = append(row, timeUntil(d.LimitAt), timeUntil(d.FullAt))
		}
		t.Rows = append(t.Rows, view.Cells(row...))
	}
	if len(disks) > mostRows {
		t.Note = fmt.Sprintf("Only the %d fullest disks are listed.", mostRows)
	}
	return t
}

const noValue = "–"

// contentsOf returns the topic that uses most of a disk, and the number of all replicas on it.
func contentsOf(plan *answer.Plan, d answer.PlanDisk) (largest, replicas string) {
	count := 0
	sizes, most := map[int]units.Bytes{}, units.Bytes(0)
	for _, part := range d.Parts {
		count += part.Replicas
		if part.Replicas == 0 { // only the usage of the disks is known
			replicas = noValue
		}
		if sizes[part.Topic] += part.Bytes; sizes[part.Topic] > most {
			largest, most = view.Clip(plan.Topics[part.Topic].Name), sizes[part.Topic]
		}
	}
	return cmp.Or(largest, noValue), cmp.Or(replicas, view.Number(count))
}

// timeUntil rounds a time down, so that it promises no more than there is.
func timeUntil(at units.Millis) string {
	switch {
	case at == units.Never:
		return noValue
	case at == 0:
		return "At once"
	case at >= 3*units.Day:
		at -= at % units.Day
	case at >= units.Hour:
		at -= at % units.Hour
	}
	return view.Span(at)
}

package engine

import (
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
)

func init() { handle(view.ReportPanel, (*job).report) }

// report returns the CLI's report for the answer on screen.
func (j *job) report() view.Export {
	r := answer.Report{Link: j.Options.Get(view.ReportLink), NoLink: j.Options.Get(view.ReportNoLink), Written: j.reportDay()}
	r.Now, r.Scanned = j.now(), j.scannedAt()
	leader, lead := view.Leader(j.Options.Get(view.ReportLeader)), j.Options.Get(view.ReportLead)
	if warning := j.Options.Get(view.ReportWarning); warning != "" {
		r.Notices = []string{warning}
	}
	j.Options = j.Options.Without(view.ReportLink, view.ReportNoLink, view.ReportWarning, view.ReportLeader, view.ReportLead, view.ReportDay)
	var a *answer.Answer
	if j.Plan == nil {
		a = j.reportTopic(&r, leader, lead)
	} else if scan := j.reportOfScanForecast(r.Written); scan != "" {
		return view.Export{Text: scan}
	} else {
		a = j.reportPlan(&r)
	}
	if a == nil {
		return view.Export{Incomplete: true}
	}
	var text strings.Builder
	err := a.WriteReport(&text, r)
	j.check()
	return exported([]byte(text.String()), err)
}

// reportDay returns the zero time without the option.
func (j *job) reportDay() time.Time {
	day, _ := time.Parse(time.DateOnly, j.Options.Get(view.ReportDay))
	return day
}

// reportPlan returns the answer of the Plan tab, which is nil for invalid input. It adds the tab's own warnings and commands to a report.
func (j *job) reportPlan(r *answer.Report) *answer.Answer {
	p, problems := j.askPlan()
	if problems != nil {
		return nil
	}
	shown := view.PlanAnswer{Solved: j.solvedFields(p)}
	j.warnOfShortened(&shown)
	for _, notice := range shown.Notices {
		r.Notices = append(r.Notices, notice.Text.String())
	}
	if p.answer.IsChange() {
		ctx, scenario := j.loadPlan(*j.Plan)
		r.Commands = answer.CommandsOf(answer.ExportCommands(ctx, scenario, p.answer))
	}
	return p.answer
}

// reportTopic is [job.reportPlan] for the Partition tab. lead is as in [view.ReportLead].
func (j *job) reportTopic(r *answer.Report, leader view.Leader, lead string) *answer.Answer {
	ctx, today, tried := j.scenarios()
	var q answer.Question = answer.Partition{}
	isTried := len(view.Tried(j.Options)) > 0
	if isTried {
		q = answer.Compare{With: tried}
	} else if leader == view.MetadataLeads { // the tab shows it in place of the topic's answer
		q = answer.Metadata{}
	}
	a, _ := j.ask(ctx, today, q)
	if a == nil {
		return nil
	}
	if isTried {
		ctx, change := j.changeFrom(answer.LoadLink(j.Settings, j.Options, nil), j.triedSettings())
		r.Commands = answer.CommandsOf(change.Export(ctx, export.KafkaConfigs))
	}
	if lead != "" && (leader == "" || leader == view.MetadataLeads && isTried) {
		r.Lead = strings.Split(lead, "\n")
	}
	return a
}

// reportOfScanForecast returns the report of the scan whose headline the plan has kept, or "".
func (j *job) reportOfScanForecast(written time.Time) string {
	if !j.mayKeepScanForecast() {
		return ""
	}
	if shown := j.answerPlan(); shown.Course == nil || shown.Course.Scanned == nil {
		return ""
	}
	j.Settings, j.Options = j.settingsOfScan(), j.Options.Only(view.RunningNow).With(view.ReportDay, written.Format(time.DateOnly))
	return j.exportScan().Text
}

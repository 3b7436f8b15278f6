package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

// This file adds what a service makes of the topic of the Partition tab.

// checkAtService returns the verdict of the scenario's service on some settings, or nil if there is none.
func (j *job) checkAtService(settings view.Pairs) *answer.Answer {
	service := j.Options.Get(link.Service)
	if service == "" {
		return nil
	}
	ctx, scenario := j.load(settings, j.Options.Without(link.Try))
	check, _ := j.ask(ctx, scenario, answer.Service{ID: service, Lenient: true}) // the brief reports any problems
	return check
}

// judgeAtService adds what the scenario's service makes of a trial.
func (j *job) judgeAtService(trial *view.Trial) {
	check := j.checkAtService(j.triedSettings())
	if check == nil {
		return
	}
	trial.Instance = instanceChart(check)
	if verdict := j.brief(check); verdict.Level == view.Error {
		trial.Rejection = &verdict
	}
}

// instanceChart draws the disk of a service that deletes by disk usage. It returns nil unless the check, which may be nil, has one of a
// known size.
func instanceChart(check *answer.Answer) *view.Chart {
	if check == nil || check.Instance.Disk == nil || check.Instance.Disk.Size == 0 {
		return nil
	}
	return new(chart.Thresholds(new(report.DiskLevels(check.Instance.Disk))))
}

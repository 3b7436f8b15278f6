package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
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
		verdict.AssumedOptions = link.Override(verdict.AssumedOptions, j.logs.edition)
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

// reservedUnits returns the units of a reservation. If the service rejects it on either side, the headline has those of the storage.
func (s *stage) reservedUnits(ofTopic answer.Units) answer.Units {
	for _, player := range []*card.Player{s.player, s.trial} {
		if player == nil {
			continue
		}
		if _, account := player.DrawnSurroundings(); account != nil && account.Known && account.Over() > 0 {
			return ofTopic.OnStorage(account.Storage)
		}
	}
	return ofTopic
}

// overruled returns the disk of the request's service if that deletes segments before the simulation of the partition does, or else nil.
func (j *job) overruled() *view.Overruled {
	service := view.InstanceOf(j.Options).Service
	if !service.Cleans {
		return nil
	}
	ctx, scenario := j.load(j.Settings, j.Options.Without(link.Try, link.Baseline))
	disk := scenario.CrowdedDisk(ctx, service)
	if j.check(); disk == nil {
		return nil
	}
	return &view.Overruled{Note: report.NotShownOn(service), Instance: chart.Thresholds(new(report.DiskLevels(disk)))}
}

// sharedEdition returns the edition that the headline assumes for Today and Try, or nil. Alone, each might assume another number of copies.
func (j *job) sharedEdition() view.Pairs {
	if len(view.Tried(j.Options)) == 0 || !view.InstanceOf(j.Options).Service.Cleans {
		return nil
	}
	compared := j.comparison()
	if compared == nil {
		return nil
	}
	for _, assumed := range compared.Assumed {
		if assumed.Key == "edition" {
			return view.Pairs{{Key: assumed.Key, Value: assumed.Value}}
		}
	}
	return nil
}

package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

// This file has the fix for a service's default size limit that ends the specified retention time. Its figures are those of [Size].

// addSizeLimitFix adds the settings that keep the retention time, if there are any. They replace the fixes of the question's own
// answer, except for those that remain alternatives.
func (j *job) addSizeLimitFix(d *brief.Draft, checked *render.Service, alternatives []brief.Fix) {
	// The size limits of a service that sells disks are the brokers', and the fixes for those disks judge them.
	if checked.Request.Limits().Scope == provider.BrokerStorage || !fit.IsCutByDefault(&checked.Request) {
		return
	}
	settings, misfit := j.keepingRetention(checked)
	for i, g := range d.Gaps {
		if g == fit.SizeLimitGap(g.Of) {
			d.Gaps[i].HasFix = settings != nil
			d.Gaps[i].Says = misfit
		}
	}
	if settings == nil {
		return
	}
	fix := brief.Fix{Settings: settings, Effect: "keeps the retention time, up to this throughput"}
	const mostListed = 5
	if len(settings) > mostListed {
		fix.Short = brief.AsTyped(fix.Settings[0]) + " …"
	}
	d.Add(brief.Entry{Rank: brief.Loss, Fixes: append([]brief.Fix{fix}, alternatives...), Refutes: brief.ItsFixes})
}

// keepingRetention returns the settings with which the service accepts the topics and keeps their retention time, or nil. If it objects
// to the input, they start with one of the fixes for that. Otherwise, misfit is as in [job.withNeededLimits].
func (j *job) keepingRetention(checked *render.Service) (_ conf.Edits, misfit string) {
	offer := checked.Request.Service
	if !checked.Breach() {
		return j.withNeededLimits(offer, nil)
	}
	for _, f := range checked.Decides.Fixes {
		if f.Loses || len(f.Unset) > 0 || f.Main.Key == "storage" { // the storage follows from the limits
			continue
		}
		if settings, _ := j.withNeededLimits(offer, f.Edits()); settings != nil {
			return settings, ""
		}
	}
	return nil, ""
}

// withNeededLimits returns some settings followed by the size limits that the topics then need, and by the storage if the specified
// one is too small for those. It returns nil if the service does not accept the result. misfit is the sentence for a plan
// on which no storage keeps the retention time.
func (j *job) withNeededLimits(offer *provider.Service, first conf.Edits) (_ conf.Edits, misfit string) {
	anyStorage := func(s *Scenario) *Scenario {
		return s.edited(func(in *scenario.Input) {
			in.ServiceID = offer.ID
			in.Settings = slices.Concat(in.Settings.Without("storage"), first)
		})
	}
	a, err := j.again(Size{For: sizing.Disk}, anyStorage).judge()
	if err != nil {
		return nil, ""
	}
	sized := a.ofSize().solution
	if !sized.Fits {
		return nil, "With size limits that keep the retention time, the topics exceed the limits of this plan."
	}
	settings := slices.Clone(first)
	for _, needed := range sized.Fixes {
		settings = append(settings, conf.ReadEdit(needed.Key, needed.Value))
	}
	accepts := func(settings conf.Edits) bool {
		a, err := j.again(Service{ID: offer.ID}, changing(settings...)).judge()
		return err == nil && a.Status != Fails && a.Status != InputNeeded && !fit.CutsRetention(&a.ofService().rules.Request)
	}
	if accepts(settings) {
		return settings, ""
	}
	if sized.StorageBytes == nil {
		return nil, ""
	}
	settings = append(settings, conf.Edit{Key: sized.StorageKey, Value: provider.SizeText(*sized.StorageBytes)})
	if !accepts(settings) {
		return nil, ""
	}
	return settings, ""
}

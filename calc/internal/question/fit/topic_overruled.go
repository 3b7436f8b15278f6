package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/provider"
)

// This file is about a topic on a service that deletes segments by disk usage. The topic's own simulation does not do that.

// Overruled returns a clause that says why the simulated sizes and ages do not apply, or "" if they do.
func (t *Topic) Overruled() string {
	if t.Crowded == nil || t.Crowded() == nil {
		return ""
	}
	return OverruledBy(t.Disks.Scenario.Offer().Service)
}

// OverruledBy returns the clause of [Topic.Overruled] for a service.
func OverruledBy(service *provider.Service) string {
	return fmt.Sprintf("the disk usage of the instance decides when %s deletes segments", service.Name)
}

// WithoutImitation returns the topic's settings without those that only imitate the cleanup of its service. No customer can set them.
func (t *Topic) WithoutImitation(in core.Input) core.Input {
	if t.Disks.Scenario == nil || t.Disks.Scenario.Offer().Service == nil || !t.Disks.Scenario.Offer().Service.Cleans || t.Disks.Scenario.Input.KafkaDefaults || t.answer.Scenario.Log().Compact {
		return in
	}
	for _, key := range keyset.ImitatesCleanup {
		in.Reset(key)
	}
	return in
}

// Findings returns the findings that hold on the topic's service. For an overruled topic, those are the ones about its settings
// alone, without the fixes that its simulation would have to verify.
func (t *Topic) Findings() []*why.Finding {
	all := t.Why().Findings()
	if t.Overruled() == "" {
		return all
	}
	all = slices.DeleteFunc(all, func(f *why.Finding) bool { return !f.IsOfSettings() })
	for _, f := range all {
		f.Fixes = nil
	}
	return all
}

package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/idle"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file names the input that a question does not use.

// addUnused names the user's settings that have no effect on any topic of a question.
func addUnused(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	d.Unused = slices.Concat(d.Unused, idle.Keys(s, o, s.Offer().Service), s.Input.Overridden(o))
	addInferredTopic(d, s.Input.InferredFrom())
	addLeftOut(d, s, o)
}

// addUnusedByService is [addUnused] for a check against a service, or all.
func addUnusedByService(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions, service string) {
	d.Unused = append(d.Unused, s.Input.Overridden(o)...)
	addInferredTopic(d, s.Input.InferredFrom())
	if offer, err := provider.ServiceOf(service); err == nil { // of all services, some limit almost any setting
		d.Unused = append(d.Unused, idle.Keys(s, o, offer)...)
	}
}

// addUnusedByChange is [addUnused] for a comparison. o is of the changed side.
func addUnusedByChange(d *brief.Draft, today, changed *scenario.Scenario, o scenario.Omissions) {
	keys := idle.Keys(changed, o, changed.Offer().Service)
	fit.AddIdleChange(d, today, changed, keys)
	keys = append(keys, changed.Input.Overridden(o)...)
	d.Unused = append(d.Unused, unusedOnBothSides(keys, today, func() []string {
		before := today.Omissions(scenario.Plan{OneTopic: true})
		return append(idle.Keys(today, before, today.Offer().Service), today.Input.Overridden(before)...)
	})...)
	addInferredTopic(d, today.Input.InferredFrom())
	addLeftOut(d, changed, o)
}

// unusedOnBothSides removes the keys that the baseline of a comparison uses from those that its changed side does not use.
func unusedOnBothSides(unused []string, baseline *scenario.Scenario, unusedBefore func() []string) []string {
	if baseline.Input.SharedDisk() != "" { // its storage has become that setting
		unused = slices.DeleteFunc(unused, func(key string) bool { return key == "storage" })
	}
	shared := baseline.Given(unused...)
	if shared == nil {
		return unused
	}
	before := unusedBefore()
	return slices.DeleteFunc(unused, func(key string) bool { return slices.Contains(shared, key) && !slices.Contains(before, key) })
}

// addInferredTopic explains a topic that exists only because no named topic uses some settings.
func addInferredTopic(d *brief.Draft, settings conf.Edits) {
	if settings == nil {
		return
	}
	w, setting := d.Words(), figure.Argument(settings[0].Target(), settings[0].Value)
	d.Say(brief.Doubt, w.Sentences(
		w.Say("no named topic uses %s, so it describes a further topic", setting),
		w.Say("name that topic, as in NAME:%s, or remove the setting", setting),
	))
}

// addLeftOut names the topics that a figure for the brokers lacks. Beside a disk size, a gap asks for their throughput.
func addLeftOut(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	if topics := s.Input.LeftOut(o); topics != nil && cluster.BrokersOf(o.Description).Disk() == 0 {
		w := d.Words()
		d.Say(brief.Note, w.Sentences(
			w.Say("the throughput applies only to %s", cluster.TopicList([]string{o.Description.Topics[o.Selected].Name})),
			w.Say("the figures leave out %s", cluster.TopicList(topics)),
		))
	}
}

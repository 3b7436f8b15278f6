package answer

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// addUnused names the user's settings that have no effect on any topic of a question.
func addUnused(d *brief.Draft, j *job, q Question, o scenario.Omissions) {
	switch q := q.(type) {
	case Partition, Cluster, Size:
		d.Unused = slices.Concat(d.Unused, j.in.Idle(o, j.in.Offer()), j.in.Overridden(o))
		addInferredTopic(d, j.in.InferredFrom())
		addLeftOut(d, j.in, o)
	case Service:
		d.Unused = append(d.Unused, j.in.Overridden(o)...)
		addInferredTopic(d, j.in.InferredFrom())
		if offer, err := provider.ServiceOf(q.ID); err == nil { // of all services, some limit almost any setting
			d.Unused = append(d.Unused, j.in.Idle(o, offer)...)
		}
	case Compare:
		idle := q.With.in.Idle(o, q.With.in.Offer())
		fit.AddIdleChange(d, j.in, q.With.in, idle)
		idle = append(idle, q.With.in.Overridden(o)...)
		d.Unused = append(d.Unused, unusedOnBothSides(idle, j.in, func() []string {
			before := j.in.Omissions(scenario.Plan{OneTopic: true})
			return append(j.in.Idle(before, j.in.Offer()), j.in.Overridden(before)...)
		})...)
		addInferredTopic(d, j.in.InferredFrom())
		addLeftOut(d, q.With.in, o)
	}
}

// unusedOnBothSides removes the keys that the baseline of a comparison uses from those that its changed side does not use.
func unusedOnBothSides(unused []string, baseline *scenario.Scenario, unusedBefore func() []string) []string {
	shared := baseline.Given(unused...)
	if shared == nil {
		return unused
	}
	before := unusedBefore()
	return slices.DeleteFunc(unused, func(key string) bool { return slices.Contains(shared, key) && !slices.Contains(before, key) })
}

// addInferredTopic explains a topic that exists only because no named topic uses some settings.
func addInferredTopic(d *brief.Draft, settings []calc.Pair) {
	if settings == nil {
		return
	}
	w, setting := d.Words(), figure.Argument(settings[0].Key, settings[0].Value)
	d.Say(brief.Doubt, w.Sentences(
		w.Say("no named topic uses %s, so it describes a further topic", setting),
		w.Say("name that topic, as in NAME:%s, or remove the setting", setting),
	))
}

// addLeftOut names the topics that a figure for the brokers lacks. Beside a disk size, a gap asks for their throughput.
func addLeftOut(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	if topics := s.LeftOut(o); topics != nil && cluster.BrokersOf(o.Description).Disk() == 0 {
		w := d.Words()
		d.Say(brief.Note, w.Sentences(
			w.Say("the throughput applies only to %s", cluster.TopicList([]string{o.Topics[o.Selected].Name})),
			w.Say("the figures leave out %s", cluster.TopicList(topics)),
		))
	}
}

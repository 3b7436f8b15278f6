package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has what applies only if the size limit is solved for.

// chooseLimited selects the topics that get the size limit. It leaves out those whose records Kafka or Kafka Streams needs, and
// those for which the user has entered their own.
func (po poser) chooseLimited() error {
	p := po.problem
	var typed string // the key of a size limit that the user has entered
	for i := range p.topics.Topics {
		t := &p.topics.Topics[i]
		key := SizeKey(p.topics.TopicInput(t))
		entered := slices.ContainsFunc(p.input.Settings, func(e conf.Edit) bool {
			row, _, _ := core.SettingOf(e.Key)
			return row.Key == key && (e.Topic == "" || e.Topic == t.Name)
		})
		switch {
		case key == "" || !p.MayCut(t): // a topic that is only compacted has no key
		case entered && !p.question.IgnoreSolved: // with IgnoreSolved, a form sends the value although it is solved for
			typed = key
		default:
			p.varied = append(p.varied, i)
		}
	}
	switch {
	case p.varied != nil && p.LimitsByTime(): // without a disk, the limit follows from the retention time
		return po.chooseTimed()
	case p.varied != nil:
		return nil
	case typed != "" && p.question.For != SizeLimit:
		// The user asked for a retention time, and the size limit became the target only for lack of a throughput.
		return cluster.InputError("topic.produce", "the retention time depends on the write throughput; set it, such as topic.produce=5MB/s")
	case typed != "":
		return cluster.InputError(typed, "%s is specified and is also the value to solve for; remove it, or set topic.produce and solve for retention", typed)
	}
	return cluster.InputError("cleanup.policy", noRetention)
}

// chooseTimed keeps the varied topics that have a throughput and a retention time.
func (po poser) chooseTimed() error {
	p := po.problem
	p.varied = slices.DeleteFunc(p.varied, func(i int) bool {
		t := &p.topics.Topics[i]
		retention, _ := cluster.LogOf(p.topics, t).LocalRetention()
		return retention < 0 || !p.Written(t)
	})
	if len(p.varied) > 0 {
		return nil
	}
	key := "disk"
	if p.service.Limits.Scope == provider.ReservedStorage {
		key = "storage"
	}
	return cluster.InputError(key, "%[1]s is missing; set it, such as %[1]s=2TB, or set topic.produce and retention.ms for the limit that keeps that time", key)
}

// countVariedApart counts the topics whose size limit is solved for at that limit, even if disk.used includes what they store today.
func (po poser) countVariedApart() {
	p := po.problem
	if !p.CountsAtSolvedLimit() {
		return
	}
	for _, i := range p.varied {
		cluster.CountApart(&p.topics.Topics[i])
	}
	p.unknownRates = cluster.UnknownRatesOf(p.topics)
}

// forgetTodaysSizes admits the placements that today's usage rules out, because every replica can reach a solved size limit, whatever it
// holds today. Listed levels stay: with disk.used=20%,40%,70%, the last disk may have over half of the replicas.
func (po poser) forgetTodaysSizes() {
	p := po.problem
	if used := p.template.Used; p.CountsAtSolvedLimit() && used != nil && (used.Levels == nil || p.LimitsByTime()) {
		p.template.Used = nil
	}
}

// LimitsByTime reports whether the size limit has no disk or storage to fit.
func (p *Problem) LimitsByTime() bool {
	hasSpace := p.disk > 0 && p.service.PerBroker() || p.service.Option("storage") != ""
	return p.target == SizeLimit && !hasSpace
}

// TodaysLimit returns the size limit that the topic at an index has today, which is -1 for none.
func (p *Problem) TodaysLimit(topic int) units.Bytes {
	_, size := cluster.CurrentLog(p.topics, &p.topics.Topics[topic]).LocalRetention()
	return size
}

// LimitsBySpace reports whether the answer is the largest size limit that fits a disk or a storage.
func (p *Problem) LimitsBySpace() bool { return p.target == SizeLimit && !p.LimitsByTime() }

// CountsAtSolvedLimit reports whether every varied partition counts at the solved size limit. The answer then needs no throughput, and
// its headline says that itself.
func (p *Problem) CountsAtSolvedLimit() bool { return p.target == SizeLimit }

package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has the faults of topics at a managed service, whose defaults and options change their settings.

func topicWords(name string) string {
	if name == "" {
		return "the topic"
	}
	return cluster.TopicList([]string{name})
}

// suspectsAt returns the topics of a request, with the defaults of its service.
func suspectsAt(r *provider.Request) (all []Suspect) {
	for i, t := range r.Topics {
		unasked := keepOf(r, &t) == 0
		s := Suspect{Name: t.Name, Input: r.Input(i)}
		s.AnyTime = unasked && !t.Config.IsSet(conf.RetentionMs) && !s.Input.HasThroughput() // with one, the answer shows the default time
		if unasked && !t.Config.IsSet(conf.RetentionBytes) {
			s.limit = serviceLimit
		}
		all = append(all, s)
	}
	return all
}

// addServiceFaults adds the faults of the topics at one service. brokers is 0 if it does not sell brokers.
func addServiceFaults(d *brief.Draft, r *provider.Request, brokers int) {
	topics := suspectsAt(r)
	if brokers > 0 || r.Service.Fills {
		d.Add(AtService(r.Service, Faults(topics, brokers, d.Units))...)
	} else {
		d.Add(Losses(topics, d.Units)...)
	}
	for i, t := range topics {
		if entry, found := shortRetention(t, keepOf(r, &r.Topics[i])); found {
			d.Add(entry)
			return
		}
	}
}

// AtService leaves out the faults that only Kafka's brokers have, if a service runs others. offer may be nil.
func AtService(offer *provider.Service, faults []brief.Entry) []brief.Entry {
	if offer.RunsKafka() {
		return faults
	}
	return slices.DeleteFunc(faults, IsTooManyMaps)
}

// AddDefaultLimit withholds the all-clear if the service's default size limit ends a retention time that the user has specified. topic
// is the one that the question is about, or "" for all.
func AddDefaultLimit(d *brief.Draft, r *provider.Request, topic string) {
	for i, t := range suspectsAt(r) {
		if topic != "" && t.Name != topic {
			continue
		}
		if t.limit == serviceLimit && r.Topics[i].Config.IsSet(conf.RetentionMs) && IsCutBySize(t.Input, t.Input.HasThroughput()) {
			if len(r.Topics) == 1 {
				t.Name = ""
			}
			d.Gaps = append(d.Gaps, SizeLimitGap(t.Name))
			return
		}
	}
}

// IsCutBySize reports whether retention.bytes deletes records before the retention time ends. written reports that the topic has a
// known throughput.
func IsCutBySize(in core.Input, written bool) bool {
	s, err := core.NewScenario(in)
	if err != nil { // every question reports that itself
		return false
	}
	log := s.Log()
	cutsForever := log.Delete && log.RetentionBytes >= 0 && limit.IsForever(log.RetentionMs)
	return cutsForever || written && why.CutShort(s) != nil
}

// SizeLimitGap returns the gap for a topic that fits only because of a service's default retention.bytes. topic is "" for the only one.
func SizeLimitGap(topic string) gap.Gap {
	return gap.Gap{Missing: "the size limit", Of: topic, Next: gap.Set(topic, "retention.bytes=SIZE"), About: gap.Usage, Aside: true}
}

// shortRetention finds a retention.ms below the option keep, and a default size limit for a topic without a throughput.
func shortRetention(t Suspect, keep units.Millis) (entry brief.Entry, found bool) {
	if t.AnyTime {
		return entry, false
	}
	s, err := core.NewScenario(t.Input)
	if err != nil { // a verdict reports it
		return entry, false
	}
	switch log := s.Log(); {
	case !log.Delete || limit.IsForever(log.RetentionMs):
	case log.RetentionMs < keep-keep/20:
		cut := brief.CutShort{Topic: topicWords(t.Name), Kept: log.RetentionMs, Wanted: keep, ByTime: true}
		return brief.Entry{Rank: brief.Loss, Clause: brief.KeptOnly{Kept: cut.Kept, Wanted: keep}, Says: cut}, true
	case t.limit == serviceLimit && log.RetentionBytes >= 0 && !t.Input.HasThroughput():
		rate := units.ByteRate(intmath.MulDiv(int64(log.RetentionBytes), 1000, int64(max(log.RetentionMs, 1))))
		open := brief.MayCutShort{Topic: topicWords(t.Name), Wanted: log.RetentionMs, Limit: log.RetentionBytes, Rate: rate}
		return brief.Entry{Rank: brief.Warning, Causes: []brief.Part{open}}, true
	}
	return entry, false
}

// addLossOfAll adds the first of all plans that accepts a request, and loses records.
func addLossOfAll(d *brief.Draft, r provider.Request, rows []provider.Row) {
	for _, row := range rows {
		if row.Verdict.Breach() {
			continue
		}
		moved := provider.Request{Service: row.Service, Topics: r.Topics}
		for _, p := range append(r.Given(), conf.Edit{Key: "plan", Value: row.Verdict.Plan}) {
			_ = moved.Set(p.Key, p.Value) // an option that this service does not have changes no default
		}
		if losses := Losses(suspectsAt(&moved), d.Units); losses != nil {
			d.Add(brief.Entry{Rank: brief.Loss, Causes: []brief.Part{brief.LossOn{Service: render.PlanName(row.Service, moved.Plan().Name), Loss: losses[0].Says}}})
			return
		}
	}
}

// keepOf returns the option keep if it applies to a topic, or else 0. It applies to the topic without a name if there is one.
func keepOf(r *provider.Request, t *provider.Topic) units.Millis {
	if t.Name != "" && r.Topics[0].Name == "" {
		return 0
	}
	return r.GivenKeep()
}

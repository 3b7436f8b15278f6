package solver

import (
	"cmp"
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// solvedRetention is the longest retention time of the varied topics. That of a tiered topic is the local one.
type solvedRetention struct {
	problem *problem.Problem
	words   words
}

func (u solvedRetention) figure(a *search.Attempt) string {
	if a.Retention == units.Unlimited {
		return u.answer(a)
	}
	return format.SpellOut(format.Duration(a.Retention))
}

func (solvedRetention) answer(a *search.Attempt) string {
	if a.Retention == units.Unlimited {
		return "any retention time"
	}
	return fmt.Sprintf("%s of retention", format.Duration(a.Retention))
}

func (u solvedRetention) settings(a *search.Attempt) conf.Edits {
	p := u.problem
	settings := p.SolvedSettings(a.Topics)
	for k, i := range p.Varied() {
		// The setting is rounded like the headline. A local retention that the topic's retention.ms has capped keeps that exact value.
		if problem.TimeOnDisk(a.Topics.TopicInput(&a.Topics.Topics[i])) == a.Retention {
			settings[k].Value = search.ShownRetention(p, a.Retention).Text()
		}
	}
	return settings
}

// state sets the solved retention time as the value of the headline, and adds the notes on how to apply it.
func (u solvedRetention) state(de *describer, r *Solution, a *search.Attempt) {
	p := u.problem
	var tiered []string
	for _, i := range p.Varied() {
		if t := &p.Topics().Topics[i]; problem.RetentionKey(p.Topics().TopicInput(t)) == "local.retention.ms" {
			tiered = append(tiered, t.Name)
		}
	}
	timeKey, sizeKey := conf.ID(conf.RetentionMs), "retention.bytes"
	r.headline.value = brief.Solved{Sought: brief.Retention, Time: a.Retention}
	if len(tiered) == len(p.Varied()) {
		timeKey, sizeKey = conf.LocalRetentionMs, "local.retention.bytes"
		r.headline.value.Sought = brief.LocalRetention
	}
	// The search may have raised a default retention.ms to the local one, and the user must do the same.
	for _, i := range p.Varied() {
		if before := p.Topics().TopicInput(&p.Topics().Topics[i]); problem.RetentionKey(before) == "local.retention.ms" &&
			a.Topics.TopicInput(&a.Topics.Topics[i]).Value(conf.RetentionMs) != before.Value(conf.RetentionMs) {
			r.Notes = append(r.Notes, fmt.Sprintf("Also raise retention.ms from its default to %d, because Kafka rejects a longer local retention.", a.Retention))
			break
		}
	}
	// Say so if something other than the disk has ended the search.
	switch a.Retention {
	case units.Unlimited: // the size limits alone fit, so there is no time to set
		if kept := keptBySize(a); kept.Time != units.Never {
			r.headline.only = append(r.headline.only, brief.KeptBySize(kept))
		}
		if p.Input().IsChange {
			r.headline.value.Topics = u.words.variedNames()
		}
		r.Notes = append(r.Notes, "The size limit (retention.bytes) keeps the topics within the disk.")
		return
	case search.LongestRetention:
		r.Notes = append(r.Notes, "Longer retention times were not tried.")
	case p.Service().Limits.MaxRetention:
		r.Notes = append(r.Notes, "The service accepts no longer retention time.")
	case p.RemoteRetention(): // all topics are tiered, and a local retention cannot exceed retention.ms
		r.Notes = append(r.Notes, "The whole of retention.ms fits on the brokers.")
	}
	if len(p.Topics().Topics) > 1 { // the headline says which topics the time is for
		r.headline.value.Topics = cmp.Or(u.words.variedNames(), "every topic")
		r.headline.value.Chosen = textfmt.Clip(p.ChosenName(), longestTopicName)
	}
	set := fmt.Sprintf("Set %s=%d.", timeKey, a.Retention)
	if tiered != nil && len(tiered) < len(p.Varied()) {
		r.say(fmt.Sprintf("For %s, this time is local.retention.ms. A shorter retention.ms would delete records in remote storage.", cluster.TopicList(tiered)))
		set = fmt.Sprintf("Set local.retention.ms=%d on the tiered topics, and retention.ms=%d on those without tiered storage.", a.Retention, a.Retention)
		sizeKey = "retention.bytes or local.retention.bytes"
	}
	if capped := u.cappedTopics(a); capped != nil {
		r.say(fmt.Sprintf("For %s, set local.retention.ms=-2 instead, because Kafka rejects a local retention above retention.ms.", cluster.TopicList(capped)))
	}
	var guard string
	switch {
	case a.NeededLimits != nil: // the answer names them
	case cluster.HasDivisible(p.Topics()): // a size limit needs the number of partitions
	case r.RetentionBytes == nil: // it would not keep the disks from filling up; see [describer.guardsProtect]
		guard = fmt.Sprintf("%s cannot protect the disk without deleting data earlier: "+
			"every partition may grow to the limit that the hottest needs, plus a segment.", sizeKey)
	case len(r.Topics) == 1:
		guard = fmt.Sprintf("Set %s=%d as a guard: it limits each partition if the throughput rises.", sizeKey, r.Topics[0].Config[sizeKey])
	default:
		guard = fmt.Sprintf("Set each topic's %s as a guard: it limits each partition if the throughput rises.", sizeKey)
	}
	r.Notes = append(r.Notes, textfmt.Sentences(set, guard))
}

// cappedTopics returns the tiered topics whose own retention.ms is shorter than the solved local retention.
func (u solvedRetention) cappedTopics(a *search.Attempt) (names []string) {
	for _, i := range u.problem.Varied() {
		t := &a.Topics.Topics[i]
		if problem.TimeOnDisk(a.Topics.TopicInput(t)) != a.Retention {
			names = append(names, t.Name)
		}
	}
	return names
}

func (solvedRetention) addFindings(*drafter, *brief.Draft) {}

func (solvedRetention) sought() brief.Sought { return brief.Retention }

func (solvedRetention) withdraw(r *Result) { r.RetentionMs = nil }

func (u solvedRetention) explainMisfit(r *Solution, a *search.Attempt, short shortfall) {
	p := u.problem
	if short.byGrowthAlone != "" {
		r.problem("disk", "%s", short.byGrowthAlone)
		return
	}
	if p.SolvesThroughLimits() {
		r.problem("storage", "even a retention of %s needs a retention.bytes that the service cannot reserve; use more storage, smaller segments or another partition count",
			format.Duration(a.Retention))
		return
	}
	var cause string
	switch {
	case a.Retention <= p.KeepingLoads():
		cause = "a shorter retention would delete the load while it is written"
	case a.Retention > search.ShortestRetention && p.Service().Offer != nil: // the search stopped at the service's minimum
		cause = fmt.Sprintf("%s accepts no shorter retention", p.Service().Offer.Name)
	case len(p.Varied()) < len(a.Topics.Topics): // some topics keep their own retention
		cause = "this includes active segments and the topics whose retention is not solved for"
	default:
		cause = r.sheet.largestAddition()
	}
	r.problem("disk", "even with a retention of %s the fullest broker needs %s, but %s; %s", format.Duration(a.Retention), short.peak, short.allows, cause)
}

// cures has no shorter retention, because the closest attempt has the shortest. What remains is the data that Kafka keeps past retention:
// the writes between two checks, and whole segments.
func (solvedRetention) cures() []cure {
	return []cure{(*adviser).frequentChecks, (*adviser).quarteredSegments, (*adviser).largerDisk, (*adviser).moreBrokers}
}

// retentionConfig returns the solved retention time of a topic and the matching size limit: what its
// hottest partition receives in that time. It also updates r.RetentionBytes.
func retentionConfig(r *Solution, hottest core.Scenario) map[string]int64 {
	log := hottest.Log()
	ms, guard := log.LocalRetention()
	if ms >= 0 { // with an unlimited time, the size limit stays as it is
		if written := hottest.MostBytes(ms); guard < 0 || written < guard { // a lower limit of the user stays
			guard = written
		}
	}
	if r.RetentionBytes == nil || guard > *r.RetentionBytes { // the result has the largest limit of all topics
		r.RetentionBytes = &guard
	}
	if log.TieredCopy() {
		return map[string]int64{"local.retention.ms": int64(ms), "local.retention.bytes": int64(guard), "retention.ms": int64(log.RetentionMs)}
	}
	return map[string]int64{"retention.ms": int64(ms), "retention.bytes": int64(guard)}
}

// guardsProtect reports whether the size limits of the topics keep every log directory from filling up. With skew they do
// not, because all partitions may grow to the limit that the hottest needs.
func (de *describer) guardsProtect(r *Solution, a *search.Attempt) bool {
	w, replicas := a.Workload, map[int]units.Bytes{}
	for i, t := range r.Topics {
		first := w.Profiles[w.Topics[i].Profiles[0]].Scenario
		if guard, set := t.Config[problem.SizeKey(first.Input())]; set {
			replicas[i] = infer.Limited{Log: first.Log()}.Replica(units.Bytes(guard))
		}
	}
	fullest, err := a.Evaluate().WithSizes(replicas).Fullest(usage.LogDir, usage.NoFailure)
	return err == nil && fullest.Scaled < a.Disk
}

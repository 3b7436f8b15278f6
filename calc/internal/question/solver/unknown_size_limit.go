package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// solvedSizeLimit is retention.bytes of the varied topics, or local.retention.bytes of a tiered one. With a disk, it is the largest that
// fits. Without one, it is the smallest that keeps each topic's retention time.
type solvedSizeLimit struct {
	problem *problem.Problem
	words   words
}

func (u solvedSizeLimit) figure(a *search.Attempt) string { return u.answer(a) }

// answer has each key that the limit needs.
func (u solvedSizeLimit) answer(a *search.Attempt) string {
	switch {
	case a.KeepsLimits:
		return "today's size limits"
	case limitsBothKinds(a):
		return fmt.Sprintf("%s (local.retention.bytes on tiered topics)", u.words.limitSetting(a))
	}
	return u.words.limitSetting(a).String()
}

func (u solvedSizeLimit) settings(a *search.Attempt) conf.Edits {
	return u.problem.SolvedSettings(a.Topics)
}

// state sets the solved size limit as the value of the headline, and adds the conditions under which it holds.
func (u solvedSizeLimit) state(de *describer, r *Solution, a *search.Attempt) {
	p := u.problem
	r.RetentionBytes = &a.SizeLimit
	if p.LimitsByTime() { // no disk is given, and each topic has its own limit
		u.stateLimitsForTime(r, a)
		return
	}
	r.headline.sizeLimit = &brief.SolvedLimit{IsLocal: limitsOnlyTiered(a), AtTraffic: de.atTraffic != nil, Topics: u.words.variedNames(), Count: len(p.Varied())}
	if a.KeepsLimits { // no single value stands for them
		r.RetentionBytes, r.headline.sizeLimit.KeepsTodays = nil, true
	}
	if a.SizeLimit == search.NoSizeLimit {
		return
	}
	r.headline.sizeLimit.Setting, r.headline.sizeLimit.HasBothKeys = u.words.limitSetting(a).String(), limitsBothKinds(a)
	var window units.Millis // the longest time in which writes come on top of the limit
	var tiered []string
	for _, i := range p.Varied() {
		t := &a.Topics.Topics[i]
		log := cluster.LogOf(a.Topics, t)
		window = max(window, limit.Window(log, cluster.CheckInterval(a.Topics, t)))
		if log.TieredCopy() {
			tiered = append(tiered, t.Name)
		}
	}
	if limitsCompacted(a) && de.atTraffic == nil {
		r.say("The limit leaves room for the log cleaner's copy of each compacted partition.")
	}
	if tiered != nil {
		r.say("Kafka deletes only uploaded segments, so the limit holds only while uploads keep up.")
	}
	if tiered != nil && len(tiered) < len(p.Varied()) { // the headline does not say which topics are tiered
		r.say(fmt.Sprintf("For %s, set local.retention.bytes instead: retention.bytes also deletes remote segments.", cluster.TopicList(tiered)))
	}
	switch kept := keptBySize(a); {
	case kept.Time != units.Never: // the limit deletes records before their retention time ends
		losses := de.losses.cutBy(a).Losses()
		kept.IsInLoss = len(losses) <= fit.NamedLosses && slices.ContainsFunc(losses, func(t fit.TopicCut) bool { return t.Wanted > 0 && t.Kept == kept.Time })
		r.headline.only = append(r.headline.only, kept)
	case p.UnknownRates().Any(): // the limit may be reached
	case limitsCompacted(a):
		r.say("If a partition exceeds the limit, Kafka also deletes the last values of keys. With this throughput and these keys, none is expected to.")
	case de.losses.cutBy(a).Limit().HasThreshold: // the headline has it
	case de.losses.staysInRemoteStorage(a):
	case assumesEvenWrites(a):
		r.say(u.thresholdOf(a.SizeLimit, "With even writes, the retention time deletes them first."))
	default:
		r.say(u.thresholdOf(a.SizeLimit, "At this throughput, the retention time deletes them first."))
	}
	if p.UnknownRates().Any() && !p.LimitsReservation() {
		// Without a throughput, state the one at which the writes between two retention checks use up the headroom. With reserved
		// storage, a.Disk is only calculated and is not the user's, so its headroom means nothing.
		rate, _ := limit.Overrun((a.Disk-a.Limit())/units.Bytes(r.LogDirs), window)
		r.fold(fmt.Sprintf("A disk still fills up if it receives %s.", p.Units().Rate(units.ByteRate(p.Units().Down(units.Bytes(rate))))))
	}
}

// stateLimitsForTime puts the topic with the largest limit into the headline, and lists the limits of the others.
func (u solvedSizeLimit) stateLimitsForTime(r *Solution, a *search.Attempt) {
	p := u.problem
	const mostNamed = 3
	var others []string
	for _, i := range p.Varied() {
		t := &a.Topics.Topics[i]
		retention, size := cluster.LogOf(a.Topics, t).LocalRetention()
		setting := conf.Edit{Key: problem.SizeKey(a.Topics.TopicInput(t)), Value: p.Units().SettingUp(size)}
		// The headline gets the first topic with the largest limit, or the last topic if none has it.
		if r.headline.value.Value != "" || size < a.SizeLimit && i != p.Varied()[len(p.Varied())-1] {
			others = append(others, setting.For(t.Name).String())
			continue
		}
		r.headline.value = brief.Solved{Sought: brief.SizeLimit, Value: setting.String(), Time: retention}
		if len(a.Topics.Topics) > 1 {
			r.headline.value.Topics = cluster.TopicList([]string{t.Name})
		}
	}
	if others != nil {
		r.say(fmt.Sprintf("The other topics need %s.", textfmt.And(textfmt.First(others, mostNamed))))
	}
	if assumesEvenWrites(a) {
		r.headline.only = append(r.headline.only, brief.WithEvenWrites)
	}
	r.say("If a partition receives more, the size limit deletes records before their retention time ends.")
}

// thresholdOf returns the sentence about the threshold of a solved limit, and then its basis.
func (u solvedSizeLimit) thresholdOf(limit units.Bytes, basis brief.Text) string {
	return brief.Words{Units: u.problem.Units()}.Sentences(brief.Threshold{Limit: limit}, basis)
}

func (solvedSizeLimit) addFindings(*drafter, *brief.Draft) {}

func (solvedSizeLimit) sought() brief.Sought { return brief.SizeLimit }

// withdraw has nothing to do, because only [solvedSizeLimit.state] sets the figure.
func (solvedSizeLimit) withdraw(*Result) {}

func (u solvedSizeLimit) explainMisfit(r *Solution, a *search.Attempt, short shortfall) {
	switch {
	case u.problem.LimitsReservation(): // the size limit must fit a service's reserved storage, and not a disk
		explainReservedMisfit(r)
	case limitsCompacted(a): // the simulated keys may need much less
		r.problem("disk", "even the smallest retention.bytes must leave room for a segment, for the writes between two retention checks, "+
			"and for the log cleaner's copy of both; %s", short.allows)
	default:
		r.problem("disk", "even the smallest retention.bytes does not fit, because %s; %s", r.sheet.largestAddition(), short.allows)
	}
}

func explainReservedMisfit(r *Solution) {
	r.problem("storage", "even the smallest retention.bytes reserves too much, because each partition also reserves a segment; use smaller segments, fewer partitions or more storage")
}

// cures are those of a retention time, for the same reason.
func (solvedSizeLimit) cures() []cure { return solvedRetention{}.cures() }

// limitSetting returns the solved limit as a setting without a topic. The key is that for tiered topics if all are tiered.
func (w words) limitSetting(a *search.Attempt) conf.Edit {
	key := conf.RetentionBytes
	if limitsOnlyTiered(a) {
		key = conf.LocalRetentionBytes
	}
	if a.SizeLimit == search.NoSizeLimit {
		return key.ToText(search.NoSizeLimit.ShortText())
	}
	return key.ToText(w.problem.Units().SettingDown(a.SizeLimit))
}

// limitsOnlyTiered reports whether all topics that get the limit are tiered.
func limitsOnlyTiered(a *search.Attempt) bool {
	return !slices.ContainsFunc(a.Problem.Varied(), func(i int) bool {
		return problem.SizeKey(a.Topics.TopicInput(&a.Topics.Topics[i])) != "local.retention.bytes"
	})
}

// limitsBothKinds reports whether some topics get the limit as local.retention.bytes, and others as retention.bytes.
func limitsBothKinds(a *search.Attempt) bool {
	isTiered := func(i int) bool {
		return problem.SizeKey(a.Topics.TopicInput(&a.Topics.Topics[i])) == "local.retention.bytes"
	}
	return slices.ContainsFunc(a.Problem.Varied(), isTiered) && !limitsOnlyTiered(a)
}

// limitsCompacted reports whether a topic that gets the limit is also compacted.
func limitsCompacted(a *search.Attempt) bool {
	return slices.ContainsFunc(a.Problem.Varied(), func(i int) bool { return cluster.LogOf(a.Topics, &a.Topics.Topics[i]).Compact })
}

// assumesEvenWrites reports whether a topic that gets the limit has several partitions, and no skew.
func assumesEvenWrites(a *search.Attempt) bool {
	return slices.ContainsFunc(a.Problem.Varied(), func(i int) bool {
		t := &a.Topics.Topics[i]
		return t.Partitions > 1 && t.Skew.Kind == cluster.Even
	})
}

// keptBySize returns the shortest time for which the size limit of a topic keeps its data, which may be Never. For a solved limit, only
// its own topics count.
func keptBySize(a *search.Attempt) brief.Keeps {
	shortest := brief.Keeps{Time: units.Never}
	var solved map[int]infer.Limited
	isAnswer := a.Problem.CountsAtSolvedLimit()
	if isAnswer {
		solved = a.LimitedTopics()
	}
	for i, t := range a.Workload.Topics {
		if _, isSolved := solved[i]; isAnswer && !isSolved {
			continue
		}
		for _, k := range slices.Compact(slices.Clone(t.Profiles)) {
			p := &a.Workload.Profiles[k]
			log := p.Scenario.Log()
			if ms, size := log.LocalRetention(); log.Delete && size >= 0 && p.Rate > 0 {
				kept := search.KeptBy(size, p)
				// Without a retention time (ms < 0), the size limit always decides. One that cuts a time short counts only if it is the answer.
				sizeDecides := ms < 0 || (kept < ms && isAnswer)
				if sizeDecides && kept < shortest.Time {
					shortest = brief.Keeps{Time: kept, Topic: textfmt.Clip(t.Name, longestTopicName), IsLocal: log.TieredCopy()}
				}
			}
		}
	}
	if len(a.Problem.Topics().Topics) == 1 || len(solved) == 1 { // the only topic needs no name, and the headline has that of a chosen one
		shortest.Topic = ""
	}
	return shortest
}

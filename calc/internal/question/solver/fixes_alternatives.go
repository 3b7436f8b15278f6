package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the settings that decide an answer although the user may not have thought of them.

// addAlternatives adds the settings that would improve the answer markedly: a larger starting size, the other placement, more partitions,
// a local retention and smaller segments. a is the attempt of the solution, and need not fit.
func (ad *adviser) addAlternatives() {
	p, r, a := ad.problem, ad.solution, ad.attempt
	r.Alternatives = []Fix{}
	// If no retention of an hour fits, smaller segments may replace the answer itself; see [adviser.requireSegments]. That must be checked
	// even for a caller that wants only the answer.
	mayDecide := p.Target() == Retention && (!a.Fits || a.Retention < units.Hour)
	if p.Service().Limits.Scope == provider.ReservedStorage {
		return // a reservation follows the service's formula, not the placement or the deletion of segments
	}
	if ad.wanted.AnswerOnly && !mayDecide {
		return // the caller wants only the answer, and each alternative costs another search
	}
	// withCautions adds those of an alternative to its text, such as a loss of records or a restart.
	withCautions := func(settings conf.Edits, text string) string {
		return textfmt.Sentences(append([]string{text}, advice.Cautions(ad.losses.effectOf(settings))...)...)
	}
	add := func(settings conf.Edits, text string) {
		text = withCautions(settings, text)
		r.say(text)
		r.addAlternative(settings, text)
	}

	if fix, ok := ad.largerStart(); ok {
		r.largerStart = []brief.Fix{fix.brief()}
		r.addAlternative(fix.settings, fix.text())
	}

	// The other placement.
	findings := slices.Clip(r.findings.shown) // without the sentence about the other placement, which may be withdrawn below
	if r.both.balancingHelps() {
		value, text := ad.otherPlacement(r.both)
		add(p.ForAll(conf.Edit{Key: "placement", Value: value}), text)
		r.MorePartitions = ad.morePartitions(r.both)
		// The sentence is withdrawn from the first screen if that screen has the other answer already: in the fix that offers to balance
		// (!Balanced), in a headline with both figures (showsBoth), or in the line about Kafka's placement (isOnlyBalanced). r.Sentence
		// keeps the text.
		if !p.Template().Balanced || r.showsBoth() || r.both.isOnlyBalanced() {
			r.findings.shown = findings
		}
		if !a.Fits { // balanced replicas fit, so only Kafka's placement is too uneven
			balanced := p.ForAll(brief.Balancing)
			r.preferFix(ad.fix(balanced, fmt.Sprintf("after balancing, %s", ad.words.answerAfter(a, r.both.balanced, balanced))))
			r.headline.misfit = brief.AsKafkaPlaces{Fact: r.headline.misfit}
		}
	}
	// If nothing fits, one partition may be larger than a disk. More partitions are tried for that, unless they are offered already.
	if _, offered := r.fixFor("partitions"); !a.Fits && r.MorePartitions == nil && !offered {
		r.MorePartitions = ad.splitOversized()
	}
	if a.Costly && a.Fits {
		// The search took seconds, so the first screen does not wait for the other placement. The details show the same findings.
		r.findings.shown = findings
	}

	if disk, smaller := ad.diskIfCreatedApart(); smaller {
		r.say(fmt.Sprintf("Kafka's own placement needs %s only if the topics are created together. With one request per topic, %s is enough.",
			ad.words.sizeUp(a.Disk), ad.words.sizeUp(disk)))
	}

	// A local retention, for a tiered topic that has none.
	if t := lacksLocalRetention(a); t != nil {
		text := fmt.Sprintf("Tiering frees no disk space for %s, because local.retention.ms defaults to retention.ms.", cluster.TopicList([]string{t.Name}))
		local := conf.Edits{p.ForTopic(t, conf.LocalRetentionMs.To(fit.UsualLocalRetention))}
		// The setting is offered only if it helps, and if no replica is moving between log directories. Kafka does not apply
		// retention to such a replica.
		if other, found := ad.improvement(local); found && !p.IsPaused() {
			result := withCautions(local, fmt.Sprintf("With %s, the answer is %s.", brief.AsTyped(local...), ad.words.answerAfter(a, other, local)))
			r.Sentence += " " + text // on a first screen, the topic's own finding says that
			r.say(result)
			r.addAlternative(local, text+" "+result)
		} else {
			r.Notes = append(r.Notes, text)
		}
	}

	// Smaller segments: for a size limit that is below segment.bytes, or else if they decide the answer.
	if topics := belowSegment(a); topics != nil {
		ad.addSegmentFix(topics)
	} else if smaller, matter := ad.smallerSegments(); matter && a.Lag == nil {
		settings := p.ForAll(smaller)
		other, found := ad.improvement(settings)
		if !found {
			return
		}
		answer := ad.words.answerAfter(a, other, settings)
		text := fmt.Sprintf("Kafka deletes only whole segments, and they decide this answer. With %s, it is %s.", brief.AsTyped(settings...), answer)
		// A retention is useless if none fits, or if it is below an hour and smaller segments allow over ten times as much. The answer is
		// then withdrawn. Only a solved retention can be judged like this, so for other targets the setting is an alternative.
		useless := !a.Fits || (a.Retention < units.Hour && a.Retention < other.Retention/10)
		if p.Target() == Retention && useless {
			ad.requireSegments(other, smaller, answer)
		} else {
			add(settings, text)
		}
	}
}

// diskIfCreatedApart returns the solved disk if each topic is created in its own request, and whether that is clearly smaller. A broker
// then spreads the replicas of each topic evenly over its log directories.
func (ad *adviser) diskIfCreatedApart() (disk units.Bytes, smaller bool) {
	a := ad.attempt
	if !ad.problem.DiskIsOpen() || !a.Fits || a.Costly || !usage.InOneRequest(a.Limiting.Seed) || slices.Contains(ad.problem.Running(), true) {
		return 0, false
	}
	apart := a.Evaluate().OneTopicAtATime()
	apart.Alive = ad.progress.Alive
	limiting, err := a.Worst(apart)
	disk = a.SmallestDisk(apart.WithMargin(limiting.Fullest))
	return disk, err == nil && disk < a.Disk && usage.Differ(disk, a.Disk)
}

// requireSegments rejects a retention that is useless only because the segments are too large.
func (ad *adviser) requireSegments(smaller *search.Attempt, setting conf.Edit, answer string) {
	r := ad.solution
	r.Fits = false
	r.RetentionMs = nil
	r.RetentionBytes = nil
	r.Notes = nil
	for i := range r.Topics {
		r.Topics[i].Config = nil
	}
	r.headline.misfit = brief.OnlyWith{Answer: ad.words.answer(smaller), Key: setting.Key, Value: setting.Value}
	r.Headline = format.SpellOut(r.headline.misfit.Phrase(brief.Words{Units: ad.problem.Units()}).Capital())
	r.Problems = []Problem{{Key: setting.Key, Text: "with the current segment settings, the active segments leave no room for a useful retention; " +
		"Kafka deletes only whole, rolled segments"}}
	r.Sentence = format.Sentence(r.Problems[0].Text)
	fix := ad.fix(ad.problem.ForAll(setting), answer)
	r.preferFix(fix)
	r.Alternatives = []Fix{}
	r.addAlternative(fix.settings, fix.text())
}

// otherPlacement returns the other value of placement, and a sentence with its answer.
func (ad *adviser) otherPlacement(both *placements) (value, text string) {
	if !ad.problem.Template().Balanced {
		return "balanced", fmt.Sprintf("After a reassignment that levels the bytes (placement=balanced), the answer is %s.", ad.words.answer(both.balanced))
	}
	answer := "nothing fits"
	if both.kafka.Fits {
		answer = fmt.Sprintf("the answer is %s", ad.words.answer(both.kafka))
	} else if ad.problem.BrokersAreOpen() && both.kafka.CutShort {
		// The search ended at its maximum count, so more brokers may fit, and the figure is "over N brokers". For a throughput, CutShort
		// only means that no upper bound was found, which is no reason to doubt "nothing fits".
		answer = fmt.Sprintf("the answer is %s", ad.words.figure(both.kafka))
	}
	return "kafka", fmt.Sprintf("Without balancing (placement=kafka), %s.", answer)
}

// improvement solves the question with other settings. found is false unless that is more than 10 % better, and the
// service accepts it.
func (ad *adviser) improvement(settings conf.Edits) (other *search.Attempt, found bool) {
	other = ad.solveWith(settings, search.Limits{})
	return other, other != nil && other.IsBetterThan(ad.attempt) && other.IsAccepted()
}

// lacksLocalRetention returns the tiered topic without a local retention for which one would free the most, or nil.
func lacksLocalRetention(a *search.Attempt) (largest *cluster.Topic) {
	most := units.Bytes(-1)
	next := 0 // index in the workload, where a described topic with a Count has that many entries
	for i := range a.Topics.Topics {
		described, t := &a.Topics.Topics[i], a.Workload.Topics[next]
		next += max(described.Count, 1)
		p := &a.Workload.Profiles[t.Profiles[0]]
		in, size := p.Scenario.Input(), p.Peak*units.Bytes(len(t.Profiles))
		hasLocalLimit := in.IsSet(conf.LocalRetentionMs) || in.IsSet(conf.LocalRetentionBytes)
		uploads := new(p.Scenario.Log()).TieredCopy() && p.Rate > 0
		if freed := fit.FreedByTiering(size, p.Scenario.Log().RetentionMs); uploads && !hasLocalLimit && freed > most {
			largest, most = described, freed
		}
	}
	return largest
}

// smallerSegments returns a setting that rolls segments sooner. matter reports whether the setting is worth another search: if a solved
// size limit is below four segments, or, for the other targets, if smaller segments could free more than a fifth of the data.
func (ad *adviser) smallerSegments() (setting conf.Edit, matter bool) {
	p, a := ad.problem, ad.attempt
	if p.Target() == SizeLimit { // any partition may reach the limit, so only the size of a segment counts
		// A replica can exceed its limit by one segment, which below four segments is over a fifth of its size. If nothing fits,
		// a.SizeLimit is no answer but the smallest limit that was tried, and [adviser.testedFixes] has tried smaller segments already.
		hasLimit := a.Fits && a.SizeLimit != search.NoSizeLimit
		return conf.SegmentBytes.ToText("128MiB"), hasLimit && a.SizeLimit < 4*cluster.LogOf(a.Topics, &a.Topics.Topics[p.Varied()[0]]).SegmentBytes
	}
	return soonerRoll(a.Workload, p.Target() == Retention)
}

// soonerRoll is [adviser.smallerSegments] for topics that their retention time limits. solvesTime reports that this time is the answer.
func soonerRoll(w *search.Workload, solvesTime bool) (setting conf.Edit, matter bool) {
	var retained, all units.Bytes          // the bytes that smaller segments would not free, and all bytes
	slowest := units.Millis(0)             // the longest time that a segment of any partition stays active
	var most units.Bytes                   // the bytes of the largest partitions that roll
	local := units.Millis(units.Unlimited) // their retention time
	for i := range w.Profiles {
		p, count := &w.Profiles[i], w.Replicas[i]
		log, peak := p.Scenario.Log(), p.Peak*units.Bytes(count)
		all += peak
		if p.Rate == 0 || log.Compact {
			// Without writes, no segment rolls. A compacted log's size depends on its keys and on the log cleaner, so the estimate below does
			// not hold for it. With compact,delete smaller segments may still free space, but that is not counted.
			retained += peak
			continue
		}
		if peak > most {
			most = peak
			local, _ = log.LocalRetention()
		}
		// Smaller segments free at most one segment per replica, and nothing of throughput × retention.
		retained += max(peak-units.Bytes(intmath.MulDiv(int64(log.SegmentBytes), count, 1)), min(peak, productOf(p, w.Horizon, count)))
		// A segment rolls when it is full or after segment.ms, whichever is first: 1 GiB at 1 MiB/s takes 17 minutes.
		slowest = max(slowest, min(log.SegmentMs, units.Millis(intmath.MulDiv(int64(log.SegmentBytes), 1000, int64(p.Rate)))))
	}
	roll := units.Hour // the segment.ms to propose if the retention time is solved for, unlimited, or differs among the topics
	if sharedRetention(w) != nil && !solvesTime && local >= 0 {
		roll = remedy.SegmentTime(local)
	}
	matter = all-retained > all/5
	if slowest > 2*roll { // segment.ms is proposed only if it more than halves the time that the slowest segment stays active
		return conf.SegmentMs.ToText(roll.Text()), matter
	}
	return conf.SegmentBytes.ToText("128MiB"), matter
}

package fit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the table, the chart and the age of the records of a topic that has a throughput.

// figures returns the figures that the headline, the findings and the bar do not have.
func (t *Topic) figures(answer *why.Answer) layout.Table {
	a, size := t.answer, t.Disks.Units.Size
	replica := outcome.ReplicaPeak(a)
	log := a.Scenario.Log()
	table := layout.Table{Indented: true, Remarks: true, Rows: [][]string{{"One partition", size(replica), "at its peak"}}}
	if _, steady := a.Timeline.Band(); !steady && a.Timeline.Counts().Deletions == 0 {
		table.Rows[0][2] = fmt.Sprintf("after %s", format.Horizon(a.Timeline.Until()))
	}
	said, isSaid := answer.Headline.Fact.(explain.Peak)
	isSaid = isSaid && said.Growth != explain.Endless && said.Growth != explain.StillGrowing
	_, key := log.LocalRetentionKeys()
	isFinding := !t.hasVolume() && slices.ContainsFunc(answer.Others, (*why.Finding).IsAboveLimit)
	if _, most := log.LocalRetention(); !isFinding && log.Delete && most >= 0 && replica > most {
		if log.LocalRetentionBytes < 0 {
			key = "retention.bytes"
		}
		table.Rows[0][2] = fmt.Sprintf("%s above %s", size(replica-most), key)
	} else if isSaid && said.Broker == 0 || t.Worst.Size > 0 && t.Normal.Peak == replica {
		table.Rows = nil
	}
	_, isBounded := answer.Headline.Fact.(explain.WithinLimits) // the headline has the most at any throughput
	if a.Scenario.Partitions()*a.Scenario.ReplicationFactor() > 1 && !isSaid && !isBounded {
		table.Rows = append(table.Rows, []string{"Whole topic", size(outcome.TopicPeak(a)), "with all replicas"})
	}
	if remote := outcome.Remote(a); remote.Bytes > 0 {
		table.Rows = append(table.Rows, []string{explain.RemoteLabel(remote), size(remote.Bytes), "for the whole topic"})
	}
	if !answer.StatesAge() && !a.Scenario.Input().IsSet(conf.Steps) {
		if roll, known := t.roll(); known && !t.asksForRoll(answer) {
			table.Add("A segment rolls", explain.Age(roll.After), fmt.Sprintf("after its first record, at %s", roll.Key))
		}
		t.addStay(&table)
	}
	return table
}

// roll returns when a segment rolls, if the user has set what decides that, and asks about no disk or measurement.
func (t *Topic) roll() (roll explain.Rolls, known bool) {
	s, log := t.answer.Scenario, t.answer.Scenario.Log()
	isAsked := t.Worst.Size == 0 && !t.IsObserved() && (t.input.Specifies(conf.SegmentBytes) || t.input.Specifies(conf.SegmentMs))
	if rolls := t.answer.Timeline.Counts().RollsBy; !isAsked || !limit.IsEven(s) || log.SegmentJitterMs > 0 || len(rolls) != 1 {
		return roll, false
	}
	roll.Key = t.Why().MainRollKey()
	switch roll.Key {
	case "segment.bytes":
		roll.After = outcome.TimeFor(log.SegmentBytes, s.MeanBytes(units.Day), units.Day)
	case "segment.ms":
		roll.After = log.SegmentMs
	default:
		return roll, false
	}
	return roll, true
}

// asksForRoll reports whether the roll time leads in place of the peak: the input sets the segments, and nothing about retention.
func (t *Topic) asksForRoll(answer *why.Answer) bool {
	peak, isPeak := answer.Headline.Fact.(explain.Peak)
	if !isPeak || peak.Growth != explain.Settled || !t.input.HasThroughput() || keyset.AboutSize.Any(t.answer.Scenario.Input().IsSetByName) {
		return false
	}
	_, known := t.roll()
	return known
}

// addStay adds the highest age of a record.
func (t *Topic) addStay(table *layout.Table) {
	offer := t.Disks.Scenario.Offer().Service
	isCleaned := offer != nil && offer.Cleans
	if _, leads := untilFull(brief.Cleanup{}, &t.answer.Scenario); isCleaned && leads { // see [AddCleanup]
		return
	}
	if life, isBound := effect.BoundedLife(t.answer); isBound && !isCleaned {
		table.Add(explain.StayAtMost(life)...)
	} else if life > 0 {
		table.Add("Records stay", fmt.Sprintf("about %s", explain.Age(LongestStay(t.answer, offer))), "")
	}
}

// chart draws the size of one partition over time, until a while after its steady state has begun.
func chart(a *core.Answer, sizeUnits format.Units) string {
	const rows, columns = 3, 56
	until, peak := a.Timeline.Until(), a.Timeline.Peak().Allocated
	needed, settles := a.Scenario.SteadyHorizon()
	if emptied := a.Scenario.EmptiedAfter(); emptied != units.Never {
		needed = emptied
	}
	if settles && needed < until/2 {
		until = max(2*needed/units.Hour*units.Hour, units.Hour)
	}
	if peak.Bytes == 0 || a.Timeline.Err() != nil {
		return ""
	}
	heights, buckets := make([]int, columns), a.Timeline.Envelope()
	for i := range heights {
		from, to := until*units.Millis(i)/columns, until*units.Millis(i+1)/columns
		var size units.Bytes
		for _, b := range buckets {
			if from <= b.From && b.To <= to {
				size = max(size, b.Allocated.High)
			}
		}
		if size == 0 { // the envelope is too coarse
			size = a.Timeline.At(to).Usage().Allocated
		}
		heights[i] = int(format.Permille(size, peak.Bytes)*8*rows+500) / 1000
	}
	text, top := "", sizeUnits.Size(peak.Bytes)
	for row := rows - 1; row >= 0; row-- {
		line := fmt.Sprintf("  %*s ┤", len(top), map[int]string{0: "0", rows - 1: top}[row])
		for _, height := range heights {
			line += string([]rune(" ▁▂▃▄▅▆▇█")[min(max(height-8*row, 0), 8)])
		}
		text += strings.TrimRight(line, " ") + "\n"
	}
	return text + fmt.Sprintf("  %*s  0%*s\n", len(top), "", columns-1, fmt.Sprintf("one partition, until %s", format.Horizon(until)))
}

// stay is the longest time for which a topic keeps a record, beside its retention time.
type stay struct{ longest, retention units.Millis }

func (s stay) Phrase(w brief.Words) brief.Phrase {
	longest, retention := explain.Age(s.longest), explain.Age(s.retention)
	if longest == retention {
		return w.Say("records stay for about %s", longest)
	}
	return w.Say("records stay for up to %s, not %s", longest, retention)
}

// Stay returns a headline about the age of the records. It is "" unless the retention time deletes them, and the topic's own
// headline says no more than its peak.
func (t *Topic) Stay() string {
	d, log := t.draft(nil, false, TopicAdvice{}), t.answer.Scenario.Log()
	_, isPeak := d.Answer().Headline.Fact.(explain.Peak)
	fact := stay{LongestStay(t.answer, t.Disks.Scenario.Offer().Service), log.RetentionMs}
	byTime := log.Delete && !log.Compact && !log.RemoteStorage && 0 < fact.retention && fact.retention < fact.longest && !outcome.LimitedBySize(t.answer)
	if !isPeak || !byTime || t.answer.Timeline.Counts().Deletions == 0 || t.answer.Scenario.Input().IsSet(conf.Steps) {
		return ""
	}
	byAge := brief.Draft{Units: t.Disks.Units}
	byAge.Add(brief.Entry{Rank: brief.Answer, Headline: brief.Finding{Fact: fact}})
	return byAge.Brief().Headline
}

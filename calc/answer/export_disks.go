package answer

import (
	"context"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/units"
)

// This file warns in an export of disks that fill up: today's, those after the change, and those of a change that is applied too early.

// deadline returns the date of today's disks for an export, or nil. The answer may be nil.
func (a *Answer) deadline() brief.Part {
	if a == nil {
		return nil
	}
	switch r := a.result.(type) {
	case *sizeResult:
		if r.asChange != nil {
			return r.asChange.TodaysNotice()
		}
	case *clusterResult:
		return r.disks.TodaysNotice()
	}
	return nil
}

// deadlineOf returns that date as a warning, for a change of a running cluster whose export has no other date. today may be nil.
func (s *Scenario) deadlineOf(ctx context.Context, today *scenario.Scenario) []string {
	if today == nil || !today.Today().IsRunning() {
		return nil
	}
	a, _ := s.disksAfter(ctx, today, 0) // nil if the cluster is invalid
	return withDeadline(a.deadline(), nil)
}

// movesDeadline returns that date for the planned moves, or nil if the guide's own warnings have it.
func (r *resolvedPlan) movesDeadline() brief.Part {
	if g := r.guide; g.Full != units.Never && !g.IsFullReported {
		return nil
	}
	return r.simulated.deadline()
}

// withDeadline starts the first warning about the changed disks with the date of today's, which may be nil.
func withDeadline(deadline brief.Part, warnings []string) []string {
	if deadline == nil {
		return warnings
	}
	if len(warnings) == 0 {
		return []string{inWords(deadline)}
	}
	warnings = slices.Clone(warnings)
	warnings[0] = textfmt.Sentences(inWords(deadline), warnings[0])
	return warnings
}

func inWords(p brief.Part) string { return format.SpellOut(brief.Words{}.Sentences(p)) }

// fullDisk returns a warning if a disk of the scenario fills up. today is the cluster that it changes, or nil. fills is as in
// [Answer.changeFillsDisk].
func (s *Scenario) fullDisk(ctx context.Context, today *scenario.Scenario) (warnings []string, fills bool) {
	if c, err := s.in.Cluster(); err != nil || cluster.BrokersOf(c.Description).Disk() == 0 {
		return nil, false
	}
	a, err := s.disksAfter(ctx, today, 0)
	if err != nil {
		return nil, false // a change of one topic does not need a valid cluster
	}
	return withDeadline(a.deadline(), a.fullDisk()), a.changeFillsDisk()
}

// changeFillsDisk reports whether a disk of a [Cluster] answer fills up that otherwise would not, or would do so later.
func (a *Answer) changeFillsDisk() bool {
	return a.Status == Fails && (a.overQuota || !a.ofCluster().disks.FillsAnyway())
}

// fullDisk returns a warning if a disk of a [Cluster] answer fills up, or if a change takes it above the limit.
func (a *Answer) fullDisk() []string {
	if a.failsAtUpperEnd {
		return []string{"After this change, a disk may fill up: it does at the upper end of the measured throughput."}
	}
	r := a.ofCluster()
	first := r.disks.FullAt()
	if first == units.Never || r.disks.FillsAsObserved() {
		if warnings := a.fullBeyondSimulation(); warnings != nil || !r.disks.RisesAboveLimit() {
			return warnings
		}
		return []string{fmt.Sprintf("After this change, the fullest disk reaches %s, which is above the limit.", Percent(r.disks.Worst.Peak, r.disks.Worst.Size))}
	}
	sentence := "After this change, a disk is full %s."
	if r.hasAssumedPace() {
		return nonEmpty("After this change, a disk fills up.", a.uploadFirst(), a.sharedVolume)
	}
	if r.startsEmpty() {
		sentence = "After this change, a disk is full %s, or sooner if it has data already."
	}
	return nonEmpty(fmt.Sprintf(sentence, rollout.When(first)), a.uploadFirst(), a.sharedVolume)
}

// uploadFirst returns the order in which a change fits that turns on tiered storage and takes away room, or "".
func (a *Answer) uploadFirst() string {
	if !a.ofCluster().disks.NeedsUploadsFirst() {
		return ""
	}
	return rollout.UploadFirst
}

// hasAssumedPace reports whether the time of a full disk rests on an assumed age of today's records.
func (r *clusterResult) hasAssumedPace() bool {
	delta := cluster.DeltaOf(r.disks.Description())
	return delta != nil && slices.ContainsFunc(delta.Topics(), cluster.TopicChange.HasAssumedPace)
}

// startsEmpty reports whether that time counts from empty logs.
func (r *clusterResult) startsEmpty() bool {
	delta := cluster.DeltaOf(r.disks.Description())
	return cluster.Sizes(r.disks.Description()) == nil && (delta == nil || delta.Unknown != nil)
}

// disksAfter simulates the disks, from the data of today if that is a valid cluster. A plan with both sides does so by itself.
func (s *Scenario) disksAfter(ctx context.Context, today *scenario.Scenario, seeds int) (*Answer, error) {
	if today != nil && !s.in.Input.StatesToday && !s.in.Input.MayBeExample {
		before := s.derived(today)
		c := change{ctx: ctx, before: before.forSelected().asToday(), after: s.asToday()}
		if a, err := c.verdict(seeds); err == nil {
			return a, nil
		}
	}
	return Ask(ctx, s, Cluster{Seeds: seeds, AnswerOnly: true})
}

// fullBeyondSimulation returns a warning if a disk of a [Cluster] answer fills up for a reason that the simulation of normal operation
// does not show: the upload quota, disk.growth, or a failure that it must survive.
func (a *Answer) fullBeyondSimulation() []string {
	if a.overQuota {
		return []string{"After this change, a broker leads more throughput than its upload quota allows, so the disks fill up."}
	}
	disks := a.ofCluster().disks
	if alarm := disks.GrowthAlarm(); alarm != nil {
		if disks.ShrinksUsedSpace() {
			return []string{textfmt.Sentences(inWords(brief.Finding{Fact: alarm, Premise: brief.IfAllFollows{}}), "A command changes only one topic.")}
		}
		return []string{inWords(alarm)}
	}
	worst := disks.Worst
	if worst.Failure == usage.NoFailure || worst.Size == 0 || worst.Peak < worst.Size {
		return nil
	}
	sentence := "After this change, the data does not fit if a broker is lost: the fullest disk would peak at %s."
	if worst.Failure == usage.RackLost {
		sentence = "After this change, the data does not fit if a rack is lost: the fullest disk would peak at %s."
	}
	return []string{fmt.Sprintf(sentence, Percent(worst.Peak, worst.Size))}
}

// warnOfUnbalanced says first how full the disks get if an export leaves the placement of new topics to Kafka, although its answer
// is for balanced replicas.
func (r *resolvedPlan) warnOfUnbalanced(ctx context.Context, e *Exported, format export.Format) {
	unassigned := r.answer != nil && r.answer.isBalanced()
	if r.guide != nil {
		unassigned = len(r.guide.Created) > 0 && format != KafkaTopics
	}
	if !unassigned || e.Text == "" || format == export.Properties {
		return
	}
	kafka, err := Ask(ctx, r.solved().with(conf.Edit{Key: "placement", Value: "kafka"}), Cluster{AnswerOnly: true})
	if err != nil || kafka.ofCluster().disks.Worst.Size == 0 {
		return
	}
	worst := kafka.ofCluster().disks.Worst
	warning := fmt.Sprintf("Kafka places these topics itself, so the fullest disk can reach %s.", Percent(worst.Peak, worst.Size))
	e.Warnings = slices.Insert(e.Warnings, 0, warning)
	e.Incomplete = e.Incomplete || worst.Peak >= worst.Size
}

// warnOfThroughput starts an export with a comment and a warning if its change needs the producers to write less first. No command
// lowers a throughput, so an operator may run the script too early. today may be nil.
func (e *Exported) warnOfThroughput(ctx context.Context, changed *Scenario, today *scenario.Scenario, format export.Format) {
	if e.Text == "" || today == nil {
		return
	}
	warning := changed.tooEarly(ctx, changed.derived(today).forSelected().asToday())
	if warning == "" {
		return
	}
	e.Warnings = slices.Insert(slices.Clip(e.Warnings), 0, warning)
	if format != export.JSON {
		e.head(advice.ThroughputFirstComment)
	}
}

// tooEarly says what a change does to the disks while the producers still write as they do today. It is "" if that is harmless, or no
// worse than the whole change.
func (s *Scenario) tooEarly(ctx context.Context, today *Scenario) string {
	rest, changesWrites := s.in.SettingsBesideWrites(today.in)
	if !changesWrites || len(rest) == 0 {
		return ""
	}
	part, err := change{ctx: ctx, before: today, after: today.with(rest...).asToday()}.verdict(0)
	if err != nil || !part.ofCluster().disks.RisesAboveLimit() {
		return ""
	}
	all, err := s.disksAfter(ctx, today.in, 0)
	if err != nil {
		return ""
	}
	early, whole := part.ofCluster(), all.ofCluster()
	switch worst, fullAt := early.disks.Worst, early.disks.FullAt(); {
	case rollout.IsSooner(fullAt, whole.disks.FullAt()):
		return early.filling().AtTodaysThroughput()
	case fullAt == units.Never && worst.Peak-worst.Size/100 > whole.disks.Worst.Peak:
		return rollout.AboveLimitAtTodaysThroughput(Percent(worst.Peak, worst.Size))
	}
	return ""
}

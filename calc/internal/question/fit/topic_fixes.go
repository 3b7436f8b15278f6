package fit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file connects a topic and its disks to the search for fixes.

// search returns the parts of a search that a topic and a cluster share.
func (d Disks) search(today *remedy.Trial, name string, in core.Input) *remedy.Search {
	goals := d.Goals.OfDisks()
	return &remedy.Search{
		Trial: today, Units: d.Units, Goals: goals, Topics: 1,
		KeepsRetention: !effect.MayCut(name, today.Simulated.Scenario.Input()),
		Paused:         slices.Contains(cluster.PausedTopics(d.Scenario.Input.Inventory), name),
		Refuses: func(change conf.Edits) bool {
			return d.Scenario.Offer().Refuses(in, change) || d.slowsUploads(name, in, change) || deletesLoad(in, change)
		},
		LargerDisk: d.estimating().onlyLargerDisk, // the search tries it together with the settings that need it
	}
}

// onlyLargerDisk is [Disks.hardware] without the fixes that need a reassignment.
func (d Disks) onlyLargerDisk(e *usage.Evaluation) []brief.Fix {
	worst, err := d.futureOf(&Retry{Placed: e})
	if err != nil {
		return nil
	}
	return d.largerDisk(e, worst)
}

// replicaRoom returns what the hottest replica of a topic may use. dir is the fullest log directory in normal operation, and hottest is the
// peak of that replica.
func (d Disks) replicaRoom(worst usage.Case, dir usage.Part, hottest units.Bytes) units.Bytes {
	if dir.Peak <= dir.Others {
		return 0 // no setting of this topic helps
	}
	room := max(remedy.Room(d.Goals.OfDisks(), worst, dir.Peak)-dir.Others, 0)
	return units.Bytes(intmath.MulDiv(int64(hottest), int64(room), int64(dir.Peak-dir.Others)))
}

// trialOf returns a simulated topic with its findings. isBound is as in [Topic.horizonBinds].
func trialOf(t *why.Topic, isBound bool) *remedy.Trial {
	trial := &remedy.Trial{Outcome: t.Outcome, Worst: t.Worst}
	if t.IsSimulated() && !outcome.IsExample(t.Simulated) && outcome.KeepsGrowing(t.Simulated) {
		trial.GrowsAfter = t.Simulated.Timeline.Until()
	}
	// A log that keeps growing has to fit only for the time that was asked for.
	untilHorizon := (t.Endless() || isBound && trial.GrowsAfter > 0) && t.Simulated.Scenario.HorizonGiven()
	for _, f := range t.Findings() {
		p := f.Problem()
		trial.Problems = append(trial.Problems, p)
		if p.Kind.IsOfDisk() && (p.Kind != remedy.DiskFullLater || !untilHorizon) {
			trial.TooFull = true
		}
	}
	switch {
	case !trial.TooFull:
	case untilHorizon:
		trial.Largest = outcome.Placed(t.Simulated).Evaluation
	case t.AtLargest() != nil:
		trial.Largest = outcome.Placed(t.AtLargest()).Evaluation
	}
	return trial
}

// horizonBinds reports whether the disks are too full within a horizon that the user has entered. Their fixes are then for that time, even
// if the log would reach a steady state later.
func (t *Topic) horizonBinds() bool {
	return t.Disks.Scenario.Given("horizon") != nil && t.NeedsMoreSpace()
}

// try simulates the topic with changed settings. Several findings and formats try the same change, so it keeps the result.
func (t *Topic) try(changed core.Scenario, change conf.Edits) *remedy.Trial {
	key := fmt.Sprint(change)
	if trial := t.trials[key]; trial != nil {
		return trial
	}
	changed = t.input.FromToday(changed)
	a := t.Why().Simulate(changed)
	if a == nil {
		return nil
	}
	input := *t.input
	input.Input = changed.Input()
	if input.Measured == nil {
		input.Age = 0 // it was measured before the change
	}
	after := OfTopic(t.Disks.Scenario, &input, a)
	after.run = t.run
	trial := trialOf(after.Why(), t.horizonBinds())
	if trial.GrowsAfter == 0 && trial.Worst.Size > 0 {
		trial.GrowsAfter = t.neighbours().growAfter
	}
	t.Why().Canceled = trial.Canceled
	t.trials[key] = trial
	return trial
}

// Search returns the search for the fixes of the topic's findings.
func (t *Topic) Search() *remedy.Search {
	s := t.Disks.search(trialOf(t.Why(), t.horizonBinds()), t.input.Name, t.answer.Scenario.Input())
	s.Try = t.try
	s.Compare = t.Disks.limitProbe(t.nameInEdits())
	s.Today = t.input.CurrentInput()
	if s.TooFull {
		s.GrowsAfter = max(s.GrowsAfter, t.neighbours().growAfter)
	}
	s.Hardware = func(largest *usage.Evaluation) []brief.Fix { return t.hardwareAt(largest, s.GrowsAfter > 0) }
	s.Placed = t.placed.Evaluation
	s.Own = []int{t.placed.OwnIndex()}
	s.Room = t.Disks.replicaRoom(t.placed.Worst, t.placed.Dir, outcome.ReplicaPeak(t.answer))
	return s
}

// hardwareAt returns the hardware for the logs at their largest, which may be after the simulated time.
func (t *Topic) hardwareAt(largest *usage.Evaluation, growing bool) []brief.Fix {
	disks := t.Disks
	if growing || largest.Horizon != t.placed.Evaluation.Horizon {
		disks = disks.Until(largest.Horizon)
	}
	if _, given := t.answer.Scenario.Brokers(); !given && t.placed.DirsInUse <= 1 { // there is only a disk
		return disks.onlyLargerDisk(largest)
	}
	disks.AssumesCounts = cluster.AssumedCounts(t.Disks.Scenario.Described(scenario.Plan{OneTopic: t.Disks.Scenario.Input.Selected != ""})) > 0
	return disks.hardware(largest)
}

// confirm gives a fix the peak that the question has with its settings. The search has changed only the simulated topic, and kept
// all that was assumed for it. confirm reports false if the disks then have a worse status than in the search.
func (t *Topic) confirm(found *remedy.Fix) bool {
	if t.Disks.Again == nil || found.WorstAfter().Size == 0 || found.OnlyHorizon() {
		return true // it promises no peak, or it is hardware, which has its figure already
	}
	disks, after := t.Disks, *found.After
	if found.Until > 0 {
		disks = disks.Until(after.Simulated.Scenario.Horizon())
	}
	worst, ok := t.Disks.worstOf(disks.Again(t.Disks.typed(t.nameInEdits(), found.Settings)))
	expected := t.Disks.limit().Status(after.Worst.Peak, after.Worst.Size)
	after.Worst = worst
	found.After = &after
	return ok && brief.Worst(expected, t.Disks.limit().Status(worst.Peak, worst.Size)) == expected
}

// addFixes adds the fixes of a finding to its entry. Settings alone name no problem, so their fix is only something to compare.
func (t *Topic) addFixes(e *brief.Entry, f *why.Finding) {
	if t.waits && f.Problem().Kind.IsOfDisk() { // that is worth neither a purchase nor a deletion
		e.Fixes, _ = t.changeSearch().fixes()
		return
	}
	s := t.Search()
	var all diskFixes
	if t.baseline != nil && f.Problem().Kind.IsOfDisk() {
		change := t.changeSearch()
		var lowersRetention bool
		all.ofChange, lowersRetention = change.fixes()
		s.KeepsRetention = s.KeepsRetention || lowersRetention || change.keepsRetentionOf(t.input.Name)
	}
	fixes, _ := s.Fixes(f.Problem(), f.Fixes)
	for _, found := range fixes {
		if f.Problem().Kind.IsOfDisk() {
			found.Until = cmp.Or(found.Until, t.input.OthersGrowUntil)
		}
		holds := t.confirm(&found)
		if !holds && found.Estimate != nil {
			found.Estimate.Until = found.Until
			found = *found.Estimate
			holds = t.confirm(&found)
		}
		if !holds {
			continue
		}
		fix := t.Disks.describe(s.Trial, found, t.nameInEdits(), isDiskUsage(t.input.Input))
		fix = fix.WithRemark("; ", outcome.RemoteSegmentsWith(t.answer.Scenario.Input(), found.Settings))
		switch {
		case found.OnlyHorizon():
			e.Next = append(e.Next, brief.Step{Type: brief.AsTyped(fix.Settings[0]), For: "simulate further"})
		case f.IsOfBareSettings():
			e.Next = append(e.Next, explain.CompareWith(brief.AsTyped(fix.Settings[0]), fix.Effect, fix.Change))
		default:
			if f.Problem().Kind.IsOfDisk() {
				all.add(fix, t.Worst, found.WorstAfter())
			} else {
				e.Fixes = append(e.Fixes, fix)
			}
			if found.ChangesKafka() && t.baseline == nil && (t.placed.Measured != nil || t.input.Age > 0) {
				e.ToTryFixes = []brief.Step{explain.TryOnMeasured}
			}
		}
	}
	e.Fixes = append(e.Fixes, all.inOrder()...)
}

// nameInEdits returns the name that an edit needs to change this topic and no other, or "". Among named topics, a setting without a name
// is the default of all, and loses to a topic's own. In a link, it belongs to the main topic.
func (t *Topic) nameInEdits() string {
	if t.Disks.Scenario.Input.SelectionNeedsNoName {
		return ""
	}
	if t.Disks.Scenario.Input.SharesSettings || t.Disks.Scenario.Input.TypedTopics() != nil || t.Disks.hasOwnSettings(t.input.Name) {
		return t.input.Name
	}
	return ""
}

// hasOwnSettings reports whether some settings name a topic.
func (d Disks) hasOwnSettings(topic string) bool {
	return slices.ContainsFunc(d.Scenario.Input.Settings, func(p conf.Edit) bool { return p.Topic == topic })
}

// describe returns a fix for a first screen. name is as in [Disks.typed]. isUsedSpace reports that the topic stands for disk.used,
// and that only the fix counts on less of that data.
func (d Disks) describe(before *remedy.Trial, found remedy.Fix, name string, isUsedSpace bool) brief.Fix {
	w := brief.Words{Units: d.Units}
	fix := brief.Fix{Settings: d.typed(name, found.Settings), Change: found.Change, Peak: found.Peak, Remarks: found.Remarks}
	result := found.Effect
	var age, moved, delay brief.Part
	if after := found.After; after != nil {
		predicts := !outcome.IsExample(after.Simulated)
		if after.Worst.Size > 0 {
			level := d.fixWith(after.Worst)
			result, fix.Peak, fix.Remarks = brief.Text(level.Effect), level.Peak, level.Remarks
		} else if predicts {
			result = explain.SizeEffect(after.Peak.Allocated.Bytes)
			size, segments := before.Peak.Allocated.Bytes, explain.SegmentsEffect{Before: before.Counts.Segments, After: after.Counts.Segments}
			if change := after.Peak.Allocated.Bytes - size; max(change, -change) < size/100 && segments.After < segments.Before {
				result = segments // the size would only repeat the answer
			} else if change > 0 && segments.After < segments.Before/2 { // the size alone would be only a cost
				result, fix.TradesSpace = w.Join("; ", segments, result), true
			}
		}
		if _, stats, cleaned := after.Cleaner(); cleaned && outcome.KeysAssumed(before.Simulated) && before.Overstay() != nil && !before.TooFull {
			result = explain.CompactedStay{Age: stats.OldestRecord, StillRises: after.AgeStillRises()} // the size is only a bound
			fix.Peak = brief.Amount{}
		}
		from := effect.Life(before.Simulated)
		if to := shownLife(after.Simulated); to > 0 && predicts && max(to-from, from-to) > from/20 {
			age = explain.StayEffect(to)
		}
		if d.Scenario.Input.IsCompared() && !usage.Differ(effect.Life(after.Simulated), after.Log.RetentionMs) { // it would repeat the setting
			age = nil
		}
		if predicts {
			age = cmp.Or(shortestStay(w, after.Simulated.Scenario, found.Settings), age)
		}
		if before.Simulated.Scenario.MostAhead() > 0 && after.Log.LogAppendTime && !before.Log.LogAppendTime {
			delay = brief.Text("existing segments keep their timestamps")
		}
		if _, moves := found.Caveat.(brief.NeedsReassignment); moves {
			moved = found.Caveat
		}
	}
	fix.Effect = w.Join("", result).String()
	var guaranteed brief.Part
	if found.Guaranteed != "" {
		fix = fix.WithRemark(" ", "at today's traffic")
		guaranteed = w.Say("%s fits even if every partition reaches it", found.Guaranteed)
	}
	if isUsedSpace && found.ChangesKafka() {
		fix = fix.IfAllFollows(w)
	}
	if _, isLongest := age.(explain.StayEffect); isLongest && found.Settings.Get("retention.ms") != "" { // in a table, it would repeat the setting
		fix.Effect, age = w.Join("; ", brief.Text(fix.Effect), age).String(), nil
	}
	fix = fix.WithRemark("; ", w.Join("; ", age, moved, delay, guaranteed).String())
	fix.OfExisting = found.OfExisting
	return fix.OnlyUntil(found.Until)
}

// shownLife returns the longest time that records stay, or 0 if that is only the simulated time, which ends before they are deleted.
func shownLife(a *core.Answer) units.Millis {
	life, until := effect.Life(a), a.Timeline.Until()
	if max(life-until, until-life) <= until/100 {
		return 0
	}
	return life
}

// shortestStay returns the time that a size limit keeps at the highest throughput, or nil if that is not below the longest stay. With
// growth, records stay longest at the start. With a peak, a new limit may not shorten the longest stay at all.
func shortestStay(w brief.Words, s core.Scenario, fix conf.Edits) brief.Part {
	grows := s.Input().IsSet(conf.ProduceGrowth)
	if !grows && (fix.Get("retention.bytes") == "" || !why.Varies(s)) {
		return nil
	}
	cut := why.CutShort(s)
	if cut == nil {
		return nil
	}
	kept := brief.KeptOnly{Kept: cut.Kept, Wanted: cut.Wanted}
	if grows {
		return w.Say("in the end, %s", kept)
	}
	return w.Say("at the busiest time, %s", kept)
}

// typed returns the settings of a search, whose disk is that of a whole broker, as the user would type them. name is that of the
// topic, or "" if its settings need none.
func (d Disks) typed(name string, settings conf.Edits) conf.Edits {
	all := ofTopic(name, settings)
	if disk, ok := core.AmountIn(conf.Disk, all...); ok && d.Scenario != nil {
		return slices.Concat(all.Without("disk"), d.AtLeast(disk))
	}
	return all
}

// ofTopic gives a name to the topic configs that have none, and leaves the settings of the cluster as they are.
func ofTopic(name string, settings conf.Edits) (all conf.Edits) {
	for _, p := range settings {
		if row, _, known := core.SettingOf(p.Key); p.Topic == "" && known && !row.Own && !row.Broker {
			p = p.For(name)
		}
		all = append(all, p)
	}
	return all
}

package store

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file derives the Partition tab from a plan, one of its topics, and what the user has typed in that log.

// plannedLog is what [Handover.deriveLog] has made the log of a plan's topic from.
type plannedLog struct {
	planned  link.State           // the log without any edit
	edits    view.Pairs           // those that it was derived with; [Handover.logEdits] has the current ones
	isSolved bool                 // it has the values of the plan's answer
	metadata *view.SharedMetadata // what the plan's files show; nil until a tiered log has asked
}

// OpenLog shows the log of one of the plan's topics. It lacks the brokers' disks, which only the whole plan can check. All topics share the
// metadata, so a retention that was entered for it in another log stays.
func (h *Handover) OpenLog(row int) {
	if row < 0 || row >= len(h.plan.Document.Topics) {
		return
	}
	shared, _ := h.SplitEditsFor(h.plan.Document.Topics[row].Label())
	h.showLog(row, shared)
}

// showLog switches to the log of a row, with some edits.
func (h *Handover) showLog(row int, edits view.Pairs) {
	h.openTopic(h.deriveLog(OpenedTopic{table: planTab, rank: row}, edits))
	h.store.EndGesture()
	h.noteVersion()
	h.plan.inSession = nil // a reload needs the plan, even if nobody has edited it
}

// deriveAgain gives the open log other edits.
func (h *Handover) deriveAgain(edits view.Pairs) {
	topic, state := h.deriveLog(*h.partition.Topic, edits)
	h.partition.Topic, h.partition.State = &topic, state // the undo history has the earlier topic
	h.partition.validate()
}

// deriveLog returns the log of a topic's row in the open plan, with some edits. Nothing else makes that state, and no address restores it.
func (h *Handover) deriveLog(topic OpenedTopic, edits view.Pairs) (OpenedTopic, link.State) {
	answer := h.store.answerAbout(view.PlanPanel, h.plan.Document, h.plan.filesID)
	if answer != nil {
		h.plan.Solved, h.plan.Counts = answer.Solved, answer.Counts
	}
	logs := h.plan.logs()
	topic.Names = nil
	for _, t := range logs.plan.Topics {
		topic.Names = append(topic.Names, t.Label())
	}
	topic.Name, topic.edits, topic.isSolved = topic.Names[topic.rank], edits, answer != nil

	var solved []string
	for _, field := range slices.Concat(h.plan.Counts, h.plan.Solved) {
		if row, key := view.ParseField(field.Key); row == topic.rank {
			solved = append(solved, key)
		}
	}
	log := logs.of(topic.rank).With(link.Solved, strings.Join(solved, ","))
	if !logs.describeBrokers() {
		log.Settings.Reset("brokers")
	}
	sharing := sharingOf(withEdits(log, edits))
	topic.planned = logs.otherTopics(topic.rank, sharing).AddTo(log)
	if topic.metadata != nil && sharing.metadata {
		topic.planned = topic.metadata.AddTo(topic.planned)
	}
	topic.measured = measurementsOf(topic.planned.Entered())
	return topic, withEdits(topic.planned, edits)
}

// followingPlan returns the next state of the Partition tab. If an edit changes what the log of a plan's topic shares, the other topics follow.
func (h *Handover) followingPlan(next link.State) link.State {
	now := h.partition.State
	if !h.partition.showsPlannedTopic() || sharingOf(next) == sharingOf(now) && next.Options.Get(link.MoreTopics) == now.Options.Get(link.MoreTopics) {
		return next
	}
	topic, state := h.deriveLog(*h.partition.Topic, h.partition.Topic.editsIn(next))
	h.partition.Topic = &topic
	state.Options = link.Override(state.Options, next.Options.Only(link.Unknown, link.Today)) // pasted configs have their own
	return state
}

// reopenLog shows a log from an address, or the plan if that cannot have the log. row is where the topic was.
func (h *Handover) reopenLog(row int, name string, edits view.Pairs) {
	h.store.show(planTab)
	h.store.Edited = true // the address follows
	if row < 0 || row >= len(h.plan.Document.Topics) || h.plan.Document.Topics[row].Label() != name {
		row = h.plan.rowNamed(name)
	}
	switch {
	case row < 0:
		h.store.LinkProblems = append(h.store.LinkProblems, fmt.Sprintf("The plan no longer has the topic %s, so it has no log.", view.Clip(name)))
	case !h.AwaitsFiles(): // only the Plan tab reads the cluster's new files
		h.showLog(row, edits)
		return
	}
	if edits = forPlan(edits); len(edits) > 0 {
		h.store.LinkProblems = append(h.store.LinkProblems, fmt.Sprintf("The log of %s had these edits, which the plan lacks: %s.", view.Clip(name), view.EditsText(edits)))
	}
}

// PlanOfLog returns the answer of the plan that the open log belongs to. It has no data for any other log.
func (h *Handover) PlanOfLog() Result[view.PlanAnswer] {
	if !h.partition.showsPlannedTopic() {
		return Result[view.PlanAnswer]{}
	}
	return h.store.Use(view.PlanPanel, h.plan.Request())
}

// LoadPlanOfLog derives the log of a plan's topic again once the plan's answer arrives, or what its files show. It reports whether the log
// is complete.
func (h *Handover) LoadPlanOfLog() bool {
	if isStale := h.PlanOfLog().Stale; isStale || !h.partition.showsPlannedTopic() || !h.awaitsPlan() {
		return !isStale
	}
	topic, edits := *h.partition.Topic, h.logEdits()
	if len(h.plan.Document.Files) > 0 {
		scanned := h.store.Use(view.ScannedTopicPanel, view.Request{Files: h.plan.Document.Files, FilesID: h.plan.filesID, Item: topic.Name})
		if scanned.Stale {
			return false
		}
		topic.scanned = scanned.Data
	}
	if h.awaitsMetadata() {
		files := h.store.Use(view.SharedMetadataPanel, h.plan.Request())
		if files.Stale {
			return false
		}
		topic.metadata = files.Data
	}
	h.partition.Topic, h.store.Edited = &topic, true // the address follows
	h.deriveAgain(edits)
	return true
}

func (h *Handover) awaitsPlan() bool {
	return !h.partition.Topic.isSolved || h.awaitsMetadata() || len(h.plan.Document.Files) > 0 && h.partition.Topic.scanned == nil
}

func (h *Handover) awaitsMetadata() bool {
	return len(h.plan.Document.Files) > 0 && h.partition.Topic.metadata == nil && sharingOf(h.partition.State).metadata
}

// sharing is what a log has in common with the other topics of its plan.
type sharing struct {
	metadata bool // it has tiered storage today, or with the changes that are tried
	storage  bool // it names an instance, brokers or disks
	rules    bool // it runs on a service, whose rules count every topic
	growth   bool // its throughput grows, which a link applies to the topics without their own growth
}

func sharingOf(log link.State) sharing {
	tried := view.Tried(log.Options)
	has := func(key string) bool { return log.Settings.IsSetByName(key) || tried.Get(key) != "" }
	return sharing{
		metadata: isTrue(log.Settings.Get(tiering)) || isTrue(tried.Get(tiering)),
		storage:  has("brokers") || has("disk") || isOfInstance(view.InstanceOf(log.Options).Limits().Scope),
		rules:    log.Options.Get(link.Service) != "",
		growth:   log.Settings.IsSetByName(growthKey),
	}
}

// sharedWithLog returns the values of a plan's cluster that the log of each topic has. Those include the size of an instance, unless
// that also holds data which no topic describes.
func sharedWithLog(plan view.Document) view.Pairs {
	all := link.Override(plan.Today, plan.Cluster).Without("volumes", "horizon")
	if scope := view.InstanceOf(all).Limits().Scope; !isOfInstance(scope) || scope == view.InstanceStorage && all.Get(view.UsedKey) != "" {
		all = all.Without("disk", "storage")
	}
	return slices.DeleteFunc(all, func(p view.Pair) bool {
		return !IsSetting(p.Key) && !slices.Contains(link.InstanceKeys, p.Key) || p.Value == view.AllServices
	})
}

// planLogs makes the logs of a plan's topics.
type planLogs struct {
	tab      *PlanTab
	plan     *view.Document
	resolved []view.Row
	shared   view.Pairs // see [sharedWithLog]
}

// logs returns the logs of the plan with the values on screen.
func (t *PlanTab) logs() planLogs {
	plan := *t.Document
	plan.Topics = slices.Clone(plan.Topics)
	t.setFields(&plan, slices.Concat(t.Counts, t.Solved))
	return planLogs{tab: t, plan: &plan, resolved: plan.Resolved().Topics, shared: sharedWithLog(plan)}
}

// describeBrokers reports whether a log has the number of brokers. It then needs all that they store, because its answer names the fullest
// one. Only a service's rules are worth simulating the other topics for.
func (l planLogs) describeBrokers() bool {
	if isOfInstance(view.InstanceOf(l.shared).Limits().Scope) {
		return true
	}
	hasOtherData := l.plan.Cluster.Get(view.UsedKey) != "" || len(l.plan.Files) > 0 && len(l.plan.Today) == 0
	return !hasOtherData && (len(l.plan.Topics) == 1 || l.shared.Get(link.Service) != "")
}

// of returns the log of a row by itself. What the plan changes of a running topic is tried.
func (l planLogs) of(row int) link.State {
	topic, resolved := l.tab.asRunning(l.plan, row), l.resolved[row].Settings
	if peak := resolved.Get("topic.peak"); peak != "" { // the plan may have it as a factor
		topic.Settings = topic.Settings.With("topic.peak", peak)
	}
	today, tried := topic.Settings, view.Pairs(nil)
	if topic.Today != nil {
		// What was entered about a running topic is a change of it, unless it is a measurement.
		today, tried = topic.Today, topic.Settings.Without(keyset.Measurement...)
		if view.HasSize(topic.Settings) {
			today = today.Without(volumeKeys...)
		}
		today = link.Override(today, topic.Settings.Only(keyset.Measurement...))
	}
	// A service comes first, because it resets its plan.
	state := Applied(link.State{}, slices.Concat(l.shared.Only(link.Service), link.Override(l.shared.Without(link.Service), today).With(view.NameKey, topic.Name)))
	state.Options = slices.Concat(state.Options, topic.Origins.Only(link.PasteKeys...))
	// The log has the retention that its size was measured with, and the planned one is a change of it.
	if measured, given := state.Settings.Given(view.MeasuredRetention); given && !isTrue(state.Settings.Get(tiering)) {
		planned := cmp.Or(resolved.Get("retention.ms"), state.Settings.Text(conf.RetentionMs))
		if planned != measured {
			tried = tried.With("retention.ms", planned)
		}
		if state.Settings.Text(conf.RetentionMs) != measured {
			state = with(state, "retention.ms", measured)
		}
		state = with(state, view.MeasuredRetention, "")
	}
	return state.With(link.Try, link.Encode(tried))
}

// planned returns a row as one of the further topics of a log, after the plan's changes.
func (l planLogs) planned(row int) link.FurtherTopic {
	log := l.of(row)
	today, tried := log.Entered(), view.Tried(log.Options)
	settings := link.Override(today, tried)
	if view.HasSize(today) && len(tried.Only("retention.ms")) > 0 { // the size implies the throughput only with today's retention
		settings = settings.With(view.MeasuredRetention, cmp.Or(today.Get(view.MeasuredRetention), log.Settings.Text(conf.RetentionMs)))
	}
	own, _ := link.SplitSettings(slices.DeleteFunc(settings, func(p view.Pair) bool { return p.Value == "" }))
	return link.FurtherTopic{Name: l.plan.Topics[row].Label(), Settings: own.Without(view.NameKey).With(growthKey, settings.Get(growthKey)), Origins: log.Options.Only(link.Unknown)}
}

const growthKey = "produce.growth"

// otherTopics returns the topics that share something with the log of a row.
func (l planLogs) otherTopics(row int, shares sharing) (shared view.SharedMetadata) {
	if !shares.metadata && !shares.storage {
		return shared
	}
	for i := range l.plan.Topics {
		other := l.planned(i)
		if shares.growth {
			other.Settings = other.Settings.With(growthKey, cmp.Or(other.Settings.Get(growthKey), "0%"))
		}
		switch {
		case i == row:
		case other.Name == core.MetadataTopicName:
			shared.Configs = other.Settings
		case shares.storage || shares.rules || isTrue(other.Settings.Get(tiering)):
			shared.Topics = append(shared.Topics, other)
		}
	}
	return shared
}

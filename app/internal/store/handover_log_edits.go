package store

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file tells what the user has typed in the log of a plan's topic from the plan's own values.

// logEdits returns the edits of the open log. It is nil unless that belongs to a plan.
func (h *Handover) logEdits() view.Pairs {
	if !h.partition.showsPlannedTopic() {
		return nil
	}
	edits := h.partition.Topic.editsIn(h.partition.State)
	if h.awaitsPlan() { // an edit may equal a value that the plan is about to replace
		return slices.Concat(edits, h.partition.Topic.edits.Without(keysOf(edits)...))
	}
	return edits
}

func keysOf(pairs view.Pairs) (keys []string) {
	for _, p := range pairs {
		keys = append(keys, p.Key)
	}
	return keys
}

// editsIn returns the edits that turn the plan's log into another state.
func (l plannedLog) editsIn(log link.State) view.Pairs {
	edits := differences(editable(l.planned), editable(log))
	if log.Options.Get(link.MoreTopics) == l.planned.Options.Get(link.MoreTopics) {
		return edits
	}
	planned := map[string]view.Pairs{}
	for _, t := range link.FurtherTopics(l.planned.Options) {
		planned[t.Name] = t.Settings
	}
	for _, t := range link.FurtherTopics(log.Options) { // a fix may change them
		if was, isPlanned := planned[t.Name]; isPlanned || t.Name == core.MetadataTopicName {
			for _, p := range differences(was, t.Settings) {
				edits = append(edits, view.Pair{Key: t.Name + ":" + p.Key, Value: p.Value})
			}
		}
	}
	return edits
}

// editable returns the values of a log's main topic, under the keys of their edits.
func editable(log link.State) view.Pairs {
	all := slices.Concat(log.Options.Without(link.MoreTopics, link.Try).Without(link.PasteKeys...), log.Entered())
	for _, p := range view.Tried(log.Options) {
		if p.Value == "" {
			p.Value = view.TriedUnset
		}
		all = append(all, view.Pair{Key: view.TriedEdit + p.Key, Value: p.Value})
	}
	return all
}

func withEdits(log link.State, edits view.Pairs) link.State {
	tried := view.Tried(log.Options)
	for _, p := range edits {
		switch key, isTried := strings.CutPrefix(p.Key, view.TriedEdit); {
		case isTried && p.Value == view.TriedUnset:
			tried = append(tried.Without(key), view.Pair{Key: key})
		case isTried:
			tried = tried.With(key, p.Value)
		case link.IsOption(key):
			log = log.With(key, p.Value)
		default:
			log = with(log, key, p.Value)
		}
	}
	return log.With(link.Try, link.Encode(tried))
}

// SplitEditsFor separates the edits of the open log that apply to that of another topic too, and gives them their keys there.
func (h *Handover) SplitEditsFor(topic string) (shared, own view.Pairs) {
	metadataKeyIn := func(topic string) string {
		if topic == core.MetadataTopicName {
			return "retention.ms"
		}
		return view.MetadataRetention
	}
	for _, p := range forPlan(h.logEdits()) {
		if column, isMetadata := strings.CutSuffix(p.Key, metadataKeyIn(h.partition.Topic.Name)); isMetadata && (column == "" || column == view.TriedEdit) {
			shared = append(shared, view.Pair{Key: column + metadataKeyIn(topic), Value: p.Value})
		} else {
			own = append(own, p)
		}
	}
	return shared, own
}

// forPlan returns the edits that a plan has a field for. The others only choose what the log shows.
func forPlan(edits view.Pairs) view.Pairs {
	return slices.DeleteFunc(slices.Clone(edits), func(p view.Pair) bool {
		key := view.ParseEdit(p.Key).Key
		return key == view.NameKey || !IsSetting(key) && !slices.Contains(link.InstanceKeys, key)
	})
}

// isMalformed reports whether the text of an edit is invalid, whatever the other settings are.
func isMalformed(p view.Pair) bool {
	e := view.ParseEdit(p.Key)
	switch {
	case p.Value == "" || e.IsTried && p.Value == view.TriedUnset:
		return false
	case !IsSetting(e.Key):
		return view.IsInstanceOption(e.Key) && view.InstanceOf(nil).Set(e.Key, p.Value) != nil
	}
	return SettingProblem(e.Key, p.Value)+UnitProblem(e.Key, p.Value) != ""
}

package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file offers the edits of a log to its plan. They are not written through, because Back opens the plan's earlier link.

// DiscardLogEdits returns the open log to the values of its plan.
func (h *Handover) DiscardLogEdits() {
	h.store.remember("")
	h.deriveAgain(nil)
	h.store.Edited = true
}

// LosesLogEdits reports whether a reload would discard edits of a log. Its address has them, unless the plan has files.
func (h *Handover) LosesLogEdits() bool {
	return len(h.plan.Document.Files) > 0 && len(forPlan(h.logEdits())) > 0
}

// EditsOfLog splits the edits of the open log into those that [Handover.ApplyLog] enters, and the invalid ones.
func (h *Handover) EditsOfLog() (valid, invalid view.Pairs) {
	edits := forPlan(h.logEdits())
	if len(edits) == 0 {
		return nil, nil
	}
	known := invalidKeys(h.partition.Topic.planned)
	areValid := func(edits view.Pairs) bool {
		isNew := func(key string) bool { return !slices.Contains(known, key) }
		return !slices.ContainsFunc(edits, isMalformed) && !slices.ContainsFunc(invalidKeys(withEdits(h.partition.Topic.planned, edits)), isNew)
	}
	if areValid(edits) {
		return edits, nil
	}
	lacksVolume := slices.ContainsFunc(edits.Only(volumeKeys...), isMalformed) // it may have replaced another form of the throughput
	for _, p := range edits {
		if areValid(append(slices.Clip(valid), p)) && !(lacksVolume && slices.Contains(volumeKeys, p.Key)) {
			valid = append(valid, p)
		} else {
			invalid = append(invalid, p)
		}
	}
	return valid, invalid
}

// invalidKeys returns the settings of a log that cannot be simulated, in either column.
func invalidKeys(log link.State) (keys []string) {
	today := withPeakRate(log).Entered()
	for _, settings := range []view.Pairs{today, view.WithChanges(today, view.Tried(log.Options))} {
		_, err := core.NewScenario(withUnknown(link.State{Settings: link.Input(settings), Options: log.Options}))
		for _, p := range core.Problems(err) {
			keys = append(keys, p.Key)
		}
	}
	return keys
}

// ApplyLog enters the valid edits of the open log into its plan in one undo step, and shows that.
func (h *Handover) ApplyLog() {
	edits, _ := h.EditsOfLog()
	row, log := h.partition.Topic.rank, withEdits(h.partition.Topic.planned, edits)
	h.store.show(planTab)
	h.plan.edit("", func(plan *view.Document) {
		for _, p := range edits {
			h.applyEdit(plan, row, log, p)
		}
	})
}

// applyEdit enters one edit of a row's log. A new cluster has one value where the log has two, and gets that of Try.
func (h *Handover) applyEdit(plan *view.Document, row int, log link.State, p view.Pair) {
	e := view.ParseEdit(p.Key)
	today, tried := p.Value, view.Pairs(nil)
	if e.Topic == "" {
		today, tried = link.Override(log.Options, log.Entered()).Get(e.Key), view.Tried(log.Options).Only(e.Key)
	}
	planned := link.Override(view.Pairs{{Key: e.Key, Value: today}}, tried).Get(e.Key)
	target, key := h.fieldOfEdit(row, e)
	if key == "disk" { // the log has the space of a whole broker
		today, planned = view.ScaledSize(today, 1, plan.DisksPerBroker()), view.ScaledSize(planned, 1, plan.DisksPerBroker())
	}
	field := view.FieldName(target, key)
	if h.plan.IsSolved(field) && (plan.Question != "disk" || field == "disk" || field == "storage") && plan.Question != view.Fit { // as in [PlanTab.Enter]
		h.plan.setFields(plan, h.plan.Solved)
		plan.Question = view.Fit
	}

	change := columnsOf(plan)
	switch {
	case change == nil || !change.Exists(target) || view.IsGoal(key):
		if planned == "" && target != view.ClusterRow && plan.Cluster.Get(key) != "" { // the topic would inherit the value that was cleared
			planned = new(core.Input).Get(key)
		}
		h.plan.setFields(plan, view.Pairs{{Key: field, Value: planned}})
		isMeasured := view.HasSize(log.Entered()) && !isTrue(log.Settings.Get(tiering))
		if isMeasured && target == row && !e.IsTried && (key == "retention.ms" || key == SizeKeyOf(log.Entered())) {
			h.plan.setFields(plan, measurementOf(row, log))
		}
	case !e.IsTried && e.Topic == "" && (change.IsTyped() || change.Completion(target, key) != ""):
		change.setToday(target, key, today)
	case planned == "":
		change.set(field, "")
	case e.IsTried && tried == nil:
		change.setTry(target, key, "")
	default: // the files show today's value, so any other one is a change
		change.setTry(target, key, planned)
	}
}

// fieldOfEdit returns the row and the key that the plan has for an edit in the log of a row.
func (h *Handover) fieldOfEdit(row int, e view.Edit) (_ int, key string) {
	switch other, metadata := h.plan.rowNamed(e.Topic), h.plan.rowNamed(core.MetadataTopicName); {
	case e.Topic != "" && other >= 0:
		return other, e.Key
	case e.Topic != "": // only the files have it
		return view.ClusterRow, e.Topic + ":" + e.Key
	case e.Key == view.MetadataRetention && metadata >= 0:
		return metadata, "retention.ms"
	case link.IsTopicSetting(e.Key):
		return row, e.Key
	}
	return view.ClusterRow, e.Key
}

// measurementOf returns the fields that give a row the measurement of its log, whose size belongs to the retention under Today.
func measurementOf(row int, log link.State) view.Pairs {
	const retention = "retention.ms"
	today := log.Settings.Get(retention)
	return view.Pairs{
		{Key: view.RowField(row, view.MeasuredRetention), Value: today},
		{Key: view.RowField(row, retention), Value: cmp.Or(view.Tried(log.Options).Get(retention), today)},
	}
}

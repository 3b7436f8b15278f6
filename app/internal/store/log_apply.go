package store

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file offers the edits of a log to its plan. They are not written through, because Back opens the plan's earlier link.

// unappliedEdits are those of a log that has been closed.
type unappliedEdits struct {
	planID, topic string
	edits         view.Pairs
}

// closeLog keeps the edits of the open log for a notice on the Plan tab.
func (s *Store) closeLog() {
	if s.showsPlannedTopic() {
		s.keepUnapplied(s.Topic.Name, s.logEdits())
	}
}

// unappliedOf returns the edits that a topic of the open plan has left behind.
func (s *Store) unappliedOf(topic string) view.Pairs {
	for _, u := range s.unapplied {
		if u.planID == s.PlanID && u.topic == topic {
			return u.edits
		}
	}
	return nil
}

func (s *Store) setUnapplied(topic string, edits view.Pairs) {
	s.unapplied = slices.DeleteFunc(slices.Clone(s.unapplied), func(u unappliedEdits) bool { return u.planID == s.PlanID && u.topic == topic })
	if len(edits) > 0 {
		s.unapplied = append(s.unapplied, unappliedEdits{s.PlanID, topic, edits})
	}
}

func (s *Store) keepUnapplied(topic string, edits view.Pairs) {
	s.setUnapplied(topic, slices.Concat(s.unappliedOf(topic).Without(keysOf(edits)...), forPlan(edits)))
}

func (s *Store) dropUnapplied(topic string, edits view.Pairs) {
	s.setUnapplied(topic, s.unappliedOf(topic).Without(keysOf(edits)...))
}

// DiscardLogEdits forgets the edits of a topic's log, whether that is open or not.
func (s *Store) DiscardLogEdits(topic string) {
	s.remember("")
	if !s.showsPlannedTopic() {
		s.setUnapplied(topic, nil)
		return
	}
	s.deriveAgain(nil)
	s.Edited = true
}

// LosesLogEdits reports whether a reload would discard edits of a log. Its address has them, unless the plan has files.
func (s *Store) LosesLogEdits() bool { return len(s.Plan.Files) > 0 && len(forPlan(s.logEdits())) > 0 }

// editNotices says that the answer of the open log is not that of its plan.
func (s *Store) editNotices() []view.Notice {
	edits := forPlan(s.logEdits())
	if len(edits) == 0 {
		return nil
	}
	return []view.Notice{offerEdits(view.Noticef(view.Warning, "This log differs from the plan: %s.", view.Code(editsText(edits))), s.Topic.Name)}
}

// unappliedNotices says that the plan lacks the edits of closed logs.
func (s *Store) unappliedNotices() (notices []view.Notice) {
	for _, u := range s.unapplied {
		if u.planID == s.PlanID && s.rowNamed(u.topic) >= 0 {
			n := view.Noticef(view.Warning, "This plan lacks your edits in the log of %s: %s.", view.Code(view.Clip(u.topic)), view.Code(editsText(u.edits)))
			notices = append(notices, offerEdits(n, u.topic))
		}
	}
	return notices
}

func offerEdits(n view.Notice, topic string) view.Notice {
	return n.With(view.Action{Label: "Apply to the plan", Act: view.ActApplyLog, Key: topic}).
		With(view.Action{Label: "Discard", Act: view.ActDiscardLog, Key: topic})
}

// editsText lists the first few edits.
func editsText(edits view.Pairs) string {
	const most = 3
	var texts []string
	for _, p := range edits[:min(len(edits), most)] {
		key, isTried := strings.CutPrefix(p.Key, triedEdit)
		if !IsSetting(key) {
			key = view.Clip(key)
		}
		text := key + "=" + view.Clip(p.Value)
		if p.Value == "" || isTried && p.Value == triedUnset {
			text = fmt.Sprintf("%s not set", key)
		}
		if isTried {
			text = fmt.Sprintf("%s (Try)", text)
		}
		texts = append(texts, text)
	}
	if len(edits) > most {
		texts = append(texts, "…")
	}
	return strings.Join(texts, ", ")
}

// lacksTopic says why the address of a log opens its plan.
func lacksTopic(name string, edits view.Pairs) string {
	if edits = forPlan(edits); len(edits) > 0 {
		return fmt.Sprintf("The plan no longer has the topic %s. Its log had these edits: %s.", view.Clip(name), editsText(edits))
	}
	return fmt.Sprintf("The plan no longer has the topic %s, so it has no log.", view.Clip(name))
}

// ApplyLog enters the edits of a topic's log into the plan in one undo step, and shows that. The log may have been closed.
func (s *Store) ApplyLog(topic string) {
	row, edits := s.rowNamed(topic), s.unappliedOf(topic)
	if s.showsPlannedTopic() {
		row, edits = s.Topic.rank, forPlan(s.logEdits())
	}
	if s.show(planTab); row < 0 {
		return
	}
	_, log := s.deriveLog(OpenedTopic{table: planTab, rank: row}, edits)
	s.editPlan("", func(plan *view.Document) {
		for _, p := range edits {
			s.applyEdit(plan, row, log, p)
		}
	})
	s.dropUnapplied(topic, edits)
}

// applyEdit enters one edit of a row's log. A new cluster has one value where the log has two, and gets that of Try.
func (s *Store) applyEdit(plan *view.Document, row int, log link.State, p view.Pair) {
	e := parseEdit(p.Key)
	today, tried := p.Value, view.Pairs(nil)
	if e.topic == "" {
		today, tried = link.Override(log.Options, log.Entered()).Get(e.key), view.Tried(log.Options).Only(e.key)
	}
	planned := link.Override(view.Pairs{{Key: e.key, Value: today}}, tried).Get(e.key)
	target, key := s.fieldOfEdit(row, e)
	if key == "disk" { // the log has the space of a whole broker
		today, planned = view.ScaledSize(today, 1, plan.DisksPerBroker()), view.ScaledSize(planned, 1, plan.DisksPerBroker())
	}
	field := view.FieldName(target, key)
	if s.IsSolved(field) && (plan.Question != "disk" || field == "disk" || field == "storage") && plan.Question != view.Fit { // as in [Store.Enter]
		s.setFields(plan, s.Solved)
		plan.Question = view.Fit
	}

	change := columnsOf(plan)
	switch {
	case change == nil || !change.Exists(target) || view.IsGoal(key):
		if planned == "" && target != view.ClusterRow && plan.Cluster.Get(key) != "" { // the topic would inherit the value that was cleared
			planned = new(core.Input).Get(key)
		}
		s.setFields(plan, view.Pairs{{Key: field, Value: planned}})
		isMeasured := view.HasSize(log.Entered()) && !isTrue(log.Settings.Get(tiering))
		if isMeasured && target == row && !e.isTried && (key == "retention.ms" || key == SizeKeyOf(log.Entered())) {
			s.setFields(plan, measurementOf(row, log))
		}
	case !e.isTried && e.topic == "" && (change.IsTyped() || change.Completion(target, key) != ""):
		change.setToday(target, key, today)
	case planned == "":
		change.set(field, "")
	case e.isTried && tried == nil:
		change.setTry(target, key, "")
	default: // the files show today's value, so any other one is a change
		change.setTry(target, key, planned)
	}
}

// fieldOfEdit returns the row and the key that the plan has for an edit in the log of a row.
func (s *Store) fieldOfEdit(row int, e edit) (_ int, key string) {
	switch other, metadata := s.rowNamed(e.topic), s.rowNamed(core.MetadataTopicName); {
	case e.topic != "" && other >= 0:
		return other, e.key
	case e.topic != "": // only the files have it
		return view.ClusterRow, e.topic + ":" + e.key
	case e.key == view.MetadataRetention && metadata >= 0:
		return metadata, "retention.ms"
	case link.IsTopicSetting(e.key):
		return row, e.key
	}
	return view.ClusterRow, e.key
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

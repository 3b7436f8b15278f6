package answer

import (
	"context"
	"slices"

	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file says in an export when a retention that is shortened beside a load may return.

// restore returns [brief.Change.Restore] for the whole change, or nil.
func (r *resolvedPlan) restore(ctx context.Context) *brief.Restore {
	if r.source.in.Durations() == nil {
		return nil
	}
	a, err := r.solved().disksAfter(ctx, r.today, 0)
	if err != nil {
		return nil // a change of one topic does not need a valid cluster
	}
	return a.disks.Restore()
}

// addRestore puts that time before the undo, or else among the warnings. A saved script is read without either, so it gets a comment.
func (r *resolvedPlan) addRestore(ctx context.Context, e *Exported, format export.Format) {
	if e.Text == "" || format == export.JSON {
		return
	}
	restore := r.restore(ctx)
	if restore == nil {
		return
	}
	var w brief.Words
	when, early := w.Sentences(restore), ""
	if restore.LoadStarts > 0 {
		early = w.Sentences(restore.TooEarly())
	}
	if e.Undo == nil {
		e.warn(when)
	}
	for i := range e.Undo {
		e.Undo[i].Title = textfmt.Sentences(when, e.Undo[i].Title)
	}
	e.Warnings = slices.Concat(nonEmpty(early), e.Warnings)
	if early != "" && (format == KafkaTopics || format == export.KafkaConfigs) {
		e.Text = fleet.Wrap(early, "# ", "# ") + e.Text
	}
}

package store

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Handover passes input from one tab to another. A tab never does that itself.
//
//   - A plan shares the files of the running cluster that it was started from (handover_files.go).
//   - Partition shows the log of a scanned topic (handover_topic.go), or of a plan's topic, whose edits may return to the plan (handover_log*.go).
//   - Settings on Partition apply to a listing that is pasted there (handover_listing.go), and can be opened as a plan.
type Handover struct {
	store     *common
	plan      *PlanTab
	running   *RunningTab
	partition *PartitionTab

	listing listing // undo restores it
	logPlaces
}

// PartitionAsPlan returns the state of the Partition tab as a plan, with the topics of one of its lists.
func (h *Handover) PartitionAsPlan(list *link.TopicList) view.Document {
	state := h.partition.State
	if list != link.MoreList {
		state = state.ShareTopics(list)
	}
	return planOfLink(state.WithView(link.SizingView))
}

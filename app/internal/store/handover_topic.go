package store

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// OpenedTopic is the row of a table whose log the Partition tab shows.
type OpenedTopic struct {
	Name  string   // empty until the settings of a scanned topic have arrived
	Names []string // of all rows

	table     tab
	partition link.State         // the Partition tab's own input, which returns when the log is closed
	rank      int                // in Names
	scanned   *view.ScannedTopic // what the files show; nil without any
	measured  view.Pairs         // the size and age, as they were filled in

	plannedLog // of a plan's topic
}

// openTopic shows a row on the Partition tab, whose own input waits meanwhile.
func (h *Handover) openTopic(topic OpenedTopic, state link.State) {
	h.store.show(partitionTab)
	topic.partition = h.partition.State
	h.partition.Topic = &topic
	h.partition.replace(state)
}

// closeLog gives the Partition tab its own input again.
func (h *Handover) closeLog() {
	if h.partition.Topic != nil {
		h.partition.replace(h.partition.Topic.partition)
	}
	h.partition.Topic = nil
}

// LoadScannedTopic fills in the settings of a scanned topic once they arrive, with its what-ifs as the changes to try. It
// reports whether they are there.
func (h *Handover) LoadScannedTopic() bool {
	if !h.partition.ShowsScannedTopic() || h.partition.Topic.Name != "" {
		return true
	}
	r := h.running.Request()
	r.Settings, r.Index = nil, int64(h.partition.Topic.rank)
	result := h.store.Use(view.ScannedTopicPanel, r)
	if result.Stale {
		return false
	}
	scanned := result.Data
	state := h.withEntered(*scanned)
	tried := view.Tried(state.Options)
	for _, p := range h.running.Settings {
		if key, own := strings.CutPrefix(p.Key, scanned.Name+":"); own {
			tried = tried.With(key, p.Value)
		}
	}
	h.partition.replace(state.With(link.Try, link.Encode(tried)))
	topic := *h.partition.Topic
	topic.Name, topic.Names, topic.scanned, topic.measured = scanned.Name, scanned.Names, scanned, measurementsOf(h.partition.Valid)
	h.partition.Topic = &topic
	return true
}

func measurementsOf(settings view.Pairs) view.Pairs {
	return settings.Only(TopicSize, PartitionSize, OldestRecord)
}

// ShowsScannedLog reports whether the log is the one that files show. Another size or age replaces that.
func (h *Handover) ShowsScannedLog() bool {
	topic := h.partition.Topic
	if topic == nil || topic.scanned == nil || !slices.Equal(topic.measured, measurementsOf(h.partition.Valid)) {
		return false
	}
	return h.partition.ShowsScannedTopic() || topic.scanned.Size != "" && !view.HasSize(h.plan.Document.Topics[topic.rank].Settings)
}

// WithScannedLog adds the files that show the topic's log to a request.
func (h *Handover) WithScannedLog(r view.Request) view.Request {
	if h.ShowsScannedLog() {
		files := h.running.Request(view.Pair{Key: view.RunningTopic, Value: h.partition.Topic.Name})
		if h.partition.showsPlannedTopic() {
			files.Files, files.FilesID = h.plan.Document.Files, h.plan.filesID
		}
		r.Options, r.Files, r.FilesID = slices.Concat(r.Options, files.Options), files.Files, files.FilesID
	}
	return r
}

// WithScannedSize makes the request for a trial start from the topic's size in the files, which its throughput alone may never reach.
func (h *Handover) WithScannedSize(r view.Request) view.Request {
	if h.ShowsScannedLog() && h.partition.ValidTry() != "" && !view.HasSize(r.Settings) && !h.partition.IsCompacted() {
		r.Settings = r.Settings.With(PartitionSize, h.partition.Topic.scanned.Size)
	}
	return r
}

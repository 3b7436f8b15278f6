package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// listing is what was entered on Partition before the topic's segment files were pasted. They show its data, but not its config.
type listing struct {
	clusterID, filesID int // see [runningInput]
	settings, options  view.Pairs
}

// OpenListing opens the files of a listing that is pasted on Partition. The settings on screen apply to its log, unless they are
// those of an unchanged example, or of a row of another cluster.
func (h *Handover) OpenListing(files []view.File) {
	var entered listing
	if h.partition.Topic == nil || h.partition.ShowsScannedTopic() && view.ListsSegments(h.running.Files) {
		state := h.partition.BeforePaste()
		entered.settings = state.Entered().Without(volumeKeys...).Without(view.NameKey)
		entered.options = slices.Concat(state.Options.Only(link.Inherited, link.MaybeInherited, link.Solved), h.partition.Options.Only(link.Try),
			h.partition.Options.Only(link.InstanceKeys...).Without(link.ServiceTopics))
	}
	h.running.Open(files)
	h.store.show(runningTab)
	entered.clusterID, entered.filesID = h.running.ID, h.running.FilesID
	h.listing = entered
}

// withEntered completes a scanned topic with the settings from before its listing. Of several topics, any may have been meant.
// What files that were added later show takes precedence.
func (h *Handover) withEntered(t view.ScannedTopic) link.State {
	if l := h.listing; l.clusterID == h.running.ID && len(t.Names) == 1 {
		if l.filesID != h.running.FilesID {
			l.settings, l.options = link.Override(l.settings, t.Settings), l.options.Without(link.PasteKeys...)
			if t.Origins.Get(link.Unknown) == "" { // they show the whole config, and omit its defaults
				l.settings = nil
			}
		}
		t.Settings, t.Origins = link.Override(t.Settings, l.settings), link.Override(t.Origins, l.options)
	}
	return link.State{Settings: link.Input(t.Settings), Options: t.Origins}
}

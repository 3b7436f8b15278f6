package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file converts between the log of a plan's topic and its address.

// Parameters of that address, beside documentID and openedRank. They are permanent.
const (
	logTopic   = "log.topic" // the name of the row
	logEdits   = "log.edits"
	logVisit   = "log.visit" // it stands for both if the plan has files, whose names stay out of every address
	copiedFrom = "revision"  // only addresses up to 0.24 have it
)

// logPlaces is what this page remembers about the addresses of its logs.
type logPlaces struct {
	visits []string // the parameters that each [logVisit] stands for
	// Back opens an earlier link of a plan under a new ID. The logs in the browser's history still belong to it.
	logged   map[string]string // the first ID of each plan, by the links that it had when a log was opened
	firstIDs map[string]string // the same by its later IDs
}

// logAddress returns the address of the open log. Its settings are only for a browser that lacks the plan.
func (h *Handover) logAddress() string {
	parameters := func(pairs view.Pairs) string { return strings.TrimPrefix(link.Encode(pairs), view.DefaultLink) }
	place := parameters(view.Pairs{{Key: logTopic, Value: h.partition.Topic.Name}}.With(logEdits, link.Encode(h.logEdits())))
	if len(h.plan.Document.Files) > 0 {
		if !slices.Contains(h.visits, place) {
			h.visits = append(h.visits, place)
		}
		place = parameters(view.Pairs{{Key: logVisit, Value: strconv.Itoa(slices.Index(h.visits, place))}})
	}
	place = parameters(view.Pairs{{Key: openedRank, Value: strconv.Itoa(h.partition.Topic.rank)}}) + place
	if len(h.plan.Document.Files) == 0 {
		if whole := h.partition.link() + parameters(view.Pairs{{Key: documentID, Value: h.plan.ID}}) + place; len(whole) <= link.MaxSize {
			return whole
		}
	}
	return KeptAddress(h.plan.ID) + place
}

// openLogAddress shows the address of a row's log. Without its plan, as in another browser, it is an ordinary topic. So is a copy from an
// earlier release, which names no plan.
func (h *Handover) openLogAddress(state link.State) {
	place := state.Entered()
	for _, key := range []string{documentID, openedRank, logTopic, logEdits, logVisit, copiedFrom} {
		state.Settings.Reset(key)
	}
	if place.Get(documentID) == "" || !h.openLogAt(place) {
		h.partition.open(state)
	} else if h.partition.Topic != nil {
		h.partition.openCursor(state.Options.Get(link.At))
	}
}

// openLogAt shows the log that the parameters of an address name. It reports whether this browser has its plan.
func (h *Handover) openLogAt(place view.Pairs) bool {
	if visit, err := strconv.Atoi(place.Get(logVisit)); err == nil && 0 <= visit && visit < len(h.visits) {
		place = slices.Concat(place, link.Decode(h.visits[visit]))
	}
	id, name := place.Get(documentID), place.Get(logTopic)
	// The log follows an earlier link of its plan only if the user has edited that. It is the newest version then.
	if isVersion := h.firstID(id) == h.firstID(h.plan.ID); !isVersion || id != h.plan.ID && h.plan.Document == h.plan.lookedAt {
		mayBeMistaken := h.store.ShowsPlan() && h.plan.rowNamed(name) >= 0 && !isSample(h.plan.Document)
		if !h.plan.reopen(id) {
			return false
		} else if id != h.plan.ID { // the page asks about the open plan
			return true
		}
		if mayBeMistaken {
			h.store.LinkProblems = append(h.store.LinkProblems, "This log belongs to another plan or version than the one that was open.")
		}
	}
	row, _ := strconv.Atoi(place.Get(openedRank))
	if name == "" && 0 <= row && row < len(h.plan.Document.Topics) { // up to 0.24, the address has only the row
		name = h.plan.Document.Topics[row].Label()
	}
	h.reopenLog(row, name, link.Decode(place.Get(logEdits)))
	return true
}

func (h *Handover) firstID(id string) string { return cmp.Or(h.firstIDs[id], id) }

// noteVersion remembers the link of the plan that a log is opened from.
func (h *Handover) noteVersion() {
	if len(h.plan.Document.Files) == 0 {
		h.logged[h.plan.writtenPlan().Link] = h.firstID(h.plan.ID)
	}
}

// recognizeVersion gives a plan that a link has opened the logs of the plan that once had this link.
func (h *Handover) recognizeVersion() {
	if len(h.logged) == 0 {
		return
	}
	if first, wasLogged := h.logged[h.plan.writtenPlan().Link]; wasLogged {
		h.firstIDs[h.plan.ID] = first
	}
}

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
func (s *Store) logAddress() string {
	parameters := func(pairs view.Pairs) string { return strings.TrimPrefix(link.Encode(pairs), view.DefaultLink) }
	place := parameters(view.Pairs{{Key: logTopic, Value: s.Topic.Name}}.With(logEdits, link.Encode(s.logEdits())))
	if len(s.Plan.Files) > 0 {
		if !slices.Contains(s.visits, place) {
			s.visits = append(s.visits, place)
		}
		place = parameters(view.Pairs{{Key: logVisit, Value: strconv.Itoa(slices.Index(s.visits, place))}})
	}
	place = parameters(view.Pairs{{Key: openedRank, Value: strconv.Itoa(s.Topic.rank)}}) + place
	if len(s.Plan.Files) == 0 {
		if whole := s.Link() + parameters(view.Pairs{{Key: documentID, Value: s.PlanID}}) + place; len(whole) <= link.MaxSize {
			return whole
		}
	}
	return KeptAddress(s.PlanID) + place
}

// openLogAddress shows the address of a row's log. Without its plan, as in another browser, it is an ordinary topic. So is a copy from an
// earlier release, which names no plan.
func (s *Store) openLogAddress(state link.State) {
	place := state.Entered()
	for _, key := range []string{documentID, openedRank, logTopic, logEdits, logVisit, copiedFrom} {
		state.Settings.Reset(key)
	}
	if place.Get(documentID) == "" || !s.openLogAt(place) {
		s.openPartition(state)
	} else if s.Topic != nil {
		s.openCursor(state.Options.Get(link.At))
	}
}

// openLogAt shows the log that the parameters of an address name. It reports whether this browser has its plan.
func (s *Store) openLogAt(place view.Pairs) bool {
	if visit, err := strconv.Atoi(place.Get(logVisit)); err == nil && 0 <= visit && visit < len(s.visits) {
		place = slices.Concat(place, link.Decode(s.visits[visit]))
	}
	id, name := place.Get(documentID), place.Get(logTopic)
	// The log follows an earlier link of its plan only if the user has edited that. It is the newest version then.
	if isVersion := s.firstID(id) == s.firstID(s.PlanID); !isVersion || id != s.PlanID && s.Plan == s.lookedAt {
		mayBeMistaken := s.ShowsPlan() && s.rowNamed(name) >= 0 && !isSample(s.Plan)
		if !s.reopen(id) {
			return false
		} else if id != s.PlanID { // the page asks about the open plan
			return true
		}
		if mayBeMistaken {
			s.LinkProblems = append(s.LinkProblems, "This log belongs to another plan or version than the one that was open.")
		}
	}
	row, _ := strconv.Atoi(place.Get(openedRank))
	if name == "" && 0 <= row && row < len(s.Plan.Topics) { // up to 0.24, the address has only the row
		name = s.Plan.Topics[row].Label()
	}
	s.reopenLog(row, name, link.Decode(place.Get(logEdits)))
	return true
}

func (s *Store) firstID(id string) string { return cmp.Or(s.firstIDs[id], id) }

// noteVersion remembers the link of the plan that a log is opened from.
func (s *Store) noteVersion() {
	if len(s.Plan.Files) == 0 {
		s.logged[s.writtenPlan().Link] = s.firstID(s.PlanID)
	}
}

// recognizeVersion gives a plan that a link has opened the logs of the plan that once had this link.
func (s *Store) recognizeVersion() {
	if len(s.logged) == 0 {
		return
	}
	if first, wasLogged := s.logged[s.writtenPlan().Link]; wasLogged {
		s.firstIDs[s.PlanID] = first
	}
}

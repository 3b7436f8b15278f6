package store

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/view"
)

// Storage is the browser's localStorage or sessionStorage.
type Storage interface {
	Keys() []string
	Get(key string) string
	// Set reports false if the storage is full or denied.
	Set(key, text string) bool
	Remove(key string)
}

// Keys in the storage. They are permanent. A plan is stored as one line with a [KeptPlan], followed by its file.
const (
	keptPrefix       = "partsize.plan."     // and the plan's ID; each plan has its own key, so that tabs cannot undo each other's writes
	sessionPlan      = "partsize.plan"      // the plan of this browser tab
	sessionPartition = "partsize.partition" // the link of its Partition view
	sessionPin       = "partsize.pin"       // its pinned answer, as a [storedPin]
	sessionAddress   = "partsize.address"   // the fragment of what it showed when the page was left
)

const maxKept = 5

// KeptPlan describes a plan in the browser's storage.
type KeptPlan struct {
	ID     string    `json:"id"`
	Time   time.Time `json:"time"` // of the last change
	Topics int       `json:"topics"`
	Title  string    `json:"title"`
}

// keeper keeps the last plans. A browser tab replaces only a stored plan that it has itself read or written.
type keeper struct {
	Kept []KeptPlan // newest first
	Pin  *Pin       // nil unless an answer is pinned

	local, session Storage           // nil in an iframe
	known          map[string]string // the file of each plan as this tab last saw it, by ID
	titled         []KeptPlan        // the plans that titles is for
	titles         map[string]string
	inSession      *view.Document
	unkept         bool // the user has changed the plan since it was stored
	notKept        bool // the storage has refused it
}

func newPlanID() string { return strconv.FormatUint(rand.Uint64(), 36) }

// UseStorage starts keeping plans, and restores what this browser tab showed before it was reloaded.
func (s *Store) UseStorage(local, session Storage) {
	if fragment := session.Get(sessionPartition); fragment != "" {
		s.Open(fragment)
	}
	s.known, s.Pin = map[string]string{}, readPin(session.Get(sessionPin))
	s.openRecord(session.Get(sessionPlan))
	s.local, s.session, s.inSession = local, session, s.Plan
	s.listKept()
}

func splitRecord(record string) (about KeptPlan, file string) {
	head, file, _ := strings.Cut(record, "\n")
	if json.Unmarshal([]byte(head), &about) != nil {
		return KeptPlan{}, ""
	}
	return about, file
}

func (s *Store) openRecord(record string) bool {
	about, file := splitRecord(record)
	if file == "" {
		return false
	}
	plan, err := view.DecodeDocument("", []byte(file))
	if err == nil {
		s.openPlan(plan, about.ID)
		s.known[about.ID] = file
	}
	return err == nil
}

func (s *Store) listKept() {
	s.Kept = nil
	for _, key := range s.local.Keys() {
		if !strings.HasPrefix(key, keptPrefix) {
			continue
		}
		if about, _ := splitRecord(s.local.Get(key)); key == keptPrefix+about.ID {
			s.Kept = append(s.Kept, about)
		}
	}
	slices.SortFunc(s.Kept, func(a, b KeptPlan) int { return b.Time.Compare(a.Time) })
}

// changedElsewhere reports whether another browser tab has stored its own version of the plan.
func (s *Store) changedElsewhere() bool {
	_, file := splitRecord(s.local.Get(keptPrefix + s.PlanID))
	return file != "" && file != s.known[s.PlanID]
}

// StorageChanged follows a write by another browser tab. If that has changed the open plan, both versions are kept.
func (s *Store) StorageChanged() {
	if s.local == nil {
		return
	}
	if s.changedElsewhere() {
		s.unkept = true
		s.Keep()
	}
	s.listKept()
}

// Keep stores the input for a reload, and the plan among the last ones if the user has changed it. Nothing of a running
// cluster is stored.
func (s *Store) Keep() {
	if s.local == nil {
		return
	}
	if s.hasPartition {
		s.session.Set(sessionPartition, s.PartitionAddress())
	}
	if !s.unkept && s.inSession == s.Plan {
		return
	}
	s.session.Remove(sessionPlan) // a failed write must not leave an older plan
	if s.inSession = s.Plan; len(s.Plan.Files) > 0 {
		return
	}
	if s.unkept && s.changedElsewhere() {
		s.renamePlan(newPlanID())
	}
	file := s.writtenPlan().File
	about, isNew := KeptPlan{s.PlanID, time.Now(), len(s.Plan.Topics), titleOf(s.Plan)}, !slices.Contains(s.local.Keys(), keptPrefix+s.PlanID)
	head, _ := json.Marshal(about) // plain data
	record := string(head) + "\n" + file
	if s.session.Set(sessionPlan, record); !s.unkept {
		return
	}
	if s.notKept = !s.local.Set(keptPrefix+s.PlanID, record); s.notKept {
		return
	}
	s.known[s.PlanID], s.unkept = file, false
	s.Kept = slices.DeleteFunc(s.Kept, func(k KeptPlan) bool { return k.ID == s.PlanID })
	if s.Kept = slices.Insert(s.Kept, 0, about); isNew { // reading all plans would delay the next key
		s.listKept()
	}
	for i := len(s.Kept) - 1; len(s.Kept) > maxKept; i-- {
		if id := s.Kept[i].ID; id != s.PlanID { // the clock may have been set back
			s.local.Remove(keptPrefix + id)
			s.Kept = slices.Delete(s.Kept, i, i+1)
		}
	}
}

// KeepLastAddress stores a fragment for the next load of the page in this browser tab.
func (s *Store) KeepLastAddress(fragment string) {
	if s.session != nil {
		s.session.Set(sessionAddress, fragment)
	}
}

// TakeLastAddress removes and returns the fragment of [Store.KeepLastAddress], or "".
func (s *Store) TakeLastAddress() string {
	defer s.session.Remove(sessionAddress)
	return s.session.Get(sessionAddress)
}

// SavePlan returns the file of the plan, which then counts as saved.
func (s *Store) SavePlan() string {
	s.savedPlan = s.Plan
	return string(view.EncodeDocument(*s.Plan))
}

// IsUnsaved reports whether the plan has changes that neither the browser nor a file keeps.
func (s *Store) IsUnsaved() bool {
	return (len(s.Plan.Files) > 0 || s.notKept) && s.Plan != s.savedPlan
}

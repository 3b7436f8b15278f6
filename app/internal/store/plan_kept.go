package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
)

// KeptPlan describes a plan in the browser's storage.
type KeptPlan struct {
	ID      string    `json:"id"`
	Time    time.Time `json:"time"` // of the last change
	Topics  int       `json:"topics"`
	Title   string    `json:"title"`
	Refused bool      `json:"refused,omitempty"` // only the browser tab has this version, because the storage was full
	planNotes
}

// keeper keeps plans until the user deletes them. A browser tab replaces only a stored plan that it has itself read or written.
type keeper struct {
	Kept []KeptPlan // newest first
	Pin  *Pin       // nil unless an answer is pinned

	local, session Storage           // nil in an iframe
	known          map[string]string // the file of each plan as this tab last saw it, by ID
	titled         []KeptPlan        // the plans that titles is for
	titles         map[string]string
	inSession      *view.Document
	unkept         bool           // the user has changed the plan since it was stored
	notKept        bool           // the storage has refused it
	waiting        func()         // see [PlanTab.AsksToDiscard]
	leftFor        *view.Document // the new cluster that a plan with files was left for, as it was opened
	deleted        string         // the record that [PlanTab.RestoreKept] puts back
}

func newPlanID() string { return strconv.FormatUint(rand.Uint64(), 36) }

// useStorage starts keeping plans, and opens the one that this browser tab had before it was reloaded.
func (t *PlanTab) useStorage(local, session Storage) {
	t.known, t.Pin = map[string]string{}, readPin(session.Get(sessionPin))
	t.restoreSession(session.Get(sessionPlan))
	t.local, t.session, t.inSession = local, session, t.Document
	t.listKept()
}

func splitRecord(record string) (about KeptPlan, file string) {
	head, file, _ := strings.Cut(record, "\n")
	if json.Unmarshal([]byte(head), &about) != nil {
		return KeptPlan{}, ""
	}
	return about, file
}

func (t *PlanTab) restoreSession(record string) {
	about, file := splitRecord(record)
	plan, err := view.DecodeDocument("", []byte(file))
	if err != nil {
		return
	}
	t.openWithID(plan, about.ID)
	t.known[about.ID] = file
	t.notes = cmp.Or(about.planNotes, t.notes)
	if about.Refused {
		t.saved, t.lookedAt = nil, nil
		t.unkept, t.notKept = true, true
	}
}

// storedPlan returns a kept plan and its file. The plan is nil if it is missing or damaged.
func (t *PlanTab) storedPlan(id string) (*view.Document, string) {
	if t.local == nil {
		return nil, ""
	}
	_, file := splitRecord(t.local.Get(keptPrefix + id))
	plan, err := view.DecodeDocument("", []byte(file))
	if err != nil {
		return nil, ""
	}
	return &plan, file
}

// follows reports whether a kept plan has the values of another. This browser tab may then replace it.
func (t *PlanTab) follows(id string, plan *view.Document) bool {
	stored, file := t.storedPlan(id)
	if !sameValues(stored, plan) {
		return false
	}
	t.known[id] = file
	return true
}

func (t *PlanTab) listKept() {
	t.Kept = nil
	for _, key := range t.local.Keys() {
		if !strings.HasPrefix(key, keptPrefix) {
			continue
		}
		if about, _ := splitRecord(t.local.Get(key)); key == keptPrefix+about.ID {
			t.Kept = append(t.Kept, about)
		}
	}
	stable.Sort(t.Kept, func(a, b KeptPlan) int { return b.Time.Compare(a.Time) })
}

// changedElsewhere reports whether another browser tab has stored its own version of the plan.
func (t *PlanTab) changedElsewhere() bool {
	_, file := splitRecord(t.local.Get(keptPrefix + t.ID))
	if file == "" || file == t.known[t.ID] {
		return false
	}
	known, err := view.DecodeDocument("", []byte(t.known[t.ID]))
	return err != nil || !t.follows(t.ID, &known) // another question is no other version
}

// StorageChanged follows a write by another browser tab. If that has changed the open plan, both versions are kept.
func (t *PlanTab) StorageChanged() {
	if t.local == nil {
		return
	}
	if t.changedElsewhere() {
		t.unkept = true
		t.keep()
	}
	t.listKept()
}

// keep stores the plan for a reload, and among the kept ones if the user has changed it.
func (t *PlanTab) keep() {
	if t.local == nil || !t.unkept && t.inSession == t.Document {
		return
	}
	t.session.Remove(sessionPlan) // a failed write must not leave an older plan
	t.inSession = t.Document
	t.notKept = false
	if !view.IsKeepable(t.Document) {
		return
	}
	if t.unkept {
		t.notKept = !t.writeEntry()
		t.unkept = t.notKept
	}
	t.session.Set(sessionPlan, t.record(t.about()))
}

func (t *PlanTab) about() KeptPlan {
	return KeptPlan{ID: t.ID, Time: time.Now(), Topics: len(t.Document.Topics), Title: titleOf(t.Document), Refused: t.notKept, planNotes: t.notes}
}

func (t *PlanTab) record(about KeptPlan) string {
	head, _ := json.Marshal(about) // plain data
	return string(head) + "\n" + t.writtenPlan().File
}

// writeEntry writes the entry of the open plan, if it needs one. It reports false if the storage refuses that.
func (t *PlanTab) writeEntry() bool {
	if t.changedElsewhere() {
		t.changeID(newPlanID())
		t.lookedAt = nil
	}
	file := t.writtenPlan().File
	isNew := !slices.Contains(t.local.Keys(), keptPrefix+t.ID)
	if isNew && t.notes.Change == "" && (sameValues(t.Document, t.lookedAt) || isSample(t.Document)) || !isNew && file == t.known[t.ID] {
		return true
	}
	about := t.about()
	if !t.local.Set(keptPrefix+t.ID, t.record(about)) {
		return false
	}
	t.known[t.ID] = file
	t.Kept = slices.Insert(slices.DeleteFunc(t.Kept, func(k KeptPlan) bool { return k.ID == t.ID }), 0, about)
	return true
}

// changeID gives the plan and its versions in the history another ID.
func (t *PlanTab) changeID(id string) {
	t.store.history.changePlanID(t.ID, id)
	address := t.store.whole.Address()
	t.ID = id
	t.store.Edited = t.store.Edited || t.tooLong || t.store.whole.Address() != address // the earlier ID may now be that of another tab's plan
}

// DeleteKept deletes a kept plan. If that is open, it stays open, and the next edit keeps it again.
func (t *PlanTab) DeleteKept(id string) {
	t.deleted = t.local.Get(keptPrefix + id)
	t.local.Remove(keptPrefix + id)
	if id == t.ID && !t.notKept {
		t.lookedAt = t.Document
	}
	t.keep() // the open plan may fit now
	t.listKept()
}

// Deleted describes the plan that [PlanTab.RestoreKept] would put back. Its ID is "" if there is none.
func (t *PlanTab) Deleted() KeptPlan {
	about, _ := splitRecord(t.deleted)
	if slices.ContainsFunc(t.Kept, func(k KeptPlan) bool { return k.ID == about.ID }) {
		return KeptPlan{}
	}
	return about
}

// RestoreKept undoes the last [PlanTab.DeleteKept]. If its space is in use by now, it opens the plan.
func (t *PlanTab) RestoreKept() {
	t.listKept()
	if id := t.Deleted().ID; id != "" && !t.local.Set(keptPrefix+id, t.deleted) {
		_, file := splitRecord(t.deleted)
		if plan, err := view.DecodeDocument("", []byte(file)); err == nil {
			t.Open(plan)
		}
	}
	t.listKept()
}

// Save passes the file of the plan to a function. The plan then counts as saved.
func (t *PlanTab) Save(write func(file string)) {
	plan := t.Document
	done := func(saved *view.SavedPlan) {
		if saved.Error != "" {
			t.store.LinkProblems = []string{fmt.Sprintf("The plan was not saved. %s.", saved.Error)}
			return
		}
		t.saved = plan
		write(saved.File)
	}
	if len(plan.Files) == 0 {
		done(&view.SavedPlan{File: t.writtenPlan().File})
	} else {
		t.store.Ask(view.SavedPlanPanel, t.Request(), done)
	}
}

// IsUnsaved reports whether the plan has changes that neither the browser nor a file keeps.
func (t *PlanTab) IsUnsaved() bool {
	return (!view.IsKeepable(t.Document) || t.notKept) && !sameValues(t.Document, t.saved)
}

// notices says where the plan cannot be kept.
func (t *PlanTab) notices() (notices []view.Notice) {
	if t.store.Embedded {
		return nil
	}
	save := view.Action{Label: "Save as a file", Act: view.ActSavePlan}
	switch {
	case t.notKept:
		return append(notices, view.Noticef(view.Warning, "This browser cannot keep your plan, because its storage is full or blocked.").With(save))
	case t.tooLong && len(t.Document.Files) == 0:
		return append(notices, view.Noticef(view.Info, "This plan is too large for a link. To share it, send its file.").With(save))
	}
	return notices
}

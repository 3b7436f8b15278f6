package store

// This file keeps what a browser tab needs after a reload.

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

// UseStorage starts keeping plans, and restores what this browser tab showed before it was reloaded.
func (s *Store) UseStorage(local, session Storage) {
	if fragment := session.Get(sessionPartition); fragment != "" {
		s.Open(fragment)
	}
	s.session = session
	s.Plan.useStorage(local, session)
}

// Keep stores the input for a reload, and the plan among the kept ones if the user has changed it. Nothing of a running
// cluster is stored.
func (s *Store) Keep() {
	if s.session != nil && s.Partition.wasOpened {
		s.session.Set(sessionPartition, s.Partition.Address())
	}
	s.Plan.keep()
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

// LosesInput reports whether leaving the page would discard anything that was typed.
func (s *Store) LosesInput() bool {
	return s.Plan.IsUnsaved() || s.Handover.LosesLogEdits() || len(s.Running.Settings) > 0 && !s.Running.Example
}

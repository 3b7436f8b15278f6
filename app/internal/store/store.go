// Package store holds the page's state: the input as typed, its undo history, the cursor, and the
// latest response for each panel. It validates input but never simulates, and it knows no browser.
package store

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/request"
)

// Store is the page's state. Read its fields freely, and change the input only through its methods.
type Store struct {
	link.State // as typed, valid or not

	// Valid is the scenario that results are computed for. It is the input with each invalid value
	// replaced by its last valid one. If that does not help, it is the last valid scenario.
	Valid    view.Pairs
	scenario calc.Scenario
	problems []*calc.FieldError
	fields   map[string]view.Field // a cache for this revision
	Outdated bool                  // Valid is an earlier scenario

	// Revision counts the changes of the input, and Edited is set by those that the user made.
	Revision int
	Edited   bool

	Embedded     bool       // the page is in an iframe, and shows a single view
	Locked       []string   // settings that an embedding page has fixed
	Home         calc.Input // what "Reset all" returns to
	LinkProblems []string
	Recent       []string // the links that the user copied, newest first

	Files   []view.File // stand in place of the topics and brokers of the Plan tab
	FilesID int

	Running Running
	Topic   *OpenedTopic // nil unless the state is that of a row of a table

	history     history
	beforeEdit  view.Pairs // Valid before the user started to type in the current field
	exampleKeys []string   // see the function of that name
	ended       view.Pairs // the settings of an example that a measured size has unset
	tryProblems []*calc.FieldError

	timeline
	outages outageEditor
	panels
}

// New returns a store with the default scenario.
func New(backend Backend) *Store {
	s := &Store{panels: panels{backend: backend, entries: map[string]*entry{}}}
	s.Cursor = view.AutoCursor
	s.validate()
	return s
}

// ViewName returns the name of the current view.
func (s *Store) ViewName() string { return s.Options.Get(link.View) }

// Text returns what was entered for a setting or an option, or "".
func (s *Store) Text(key string) string {
	if text, given := s.Settings.Given(key); given {
		return text
	}
	return s.Options.Get(key)
}

// Pairs returns the settings as typed.
func (s *Store) Pairs() view.Pairs { return view.Entered(s.State) }

// Link returns the fragment of the current state.
func (s *Store) Link() string {
	if s.Cursor != view.AutoCursor && s.CursorInLink() {
		return view.Fragment(s.With(link.At, s.Cursor.Text()))
	}
	return view.Fragment(s.State)
}

func (s *Store) differsFrom(state link.State) bool {
	return view.Fragment(state) != view.Fragment(s.State)
}

// Open shows the scenario of a link.
func (s *Store) Open(fragment string) {
	state, problems := link.Parse(fragment)
	s.LinkProblems, s.Edited = problems, false
	if fragment = strings.TrimPrefix(fragment, "#"); len(fragment) > link.MaxSize {
		if len(fragment) > 2*len(s.Link()) {
			return
		}
		// The plan on screen is about as large, and must still lead to its logs and back.
		state, s.LinkProblems = Applied(link.State{}, link.Decode(fragment)), nil
	}
	if !s.Embedded && state.Options.Get(link.View) == view.RunningView {
		s.openRunning(state)
		return
	}
	at := state.Options.Get(link.At)
	state = withChangeAsTry(state)
	isOfFiles := len(s.Files) > 0 && state.Options.Get(link.ClusterSource) == link.FromScenario && !view.HasVolume(view.Entered(state))
	// The link without a view stands for Kafka's defaults.
	if state = state.With(link.At, ""); !s.Embedded && state.Options.Get(link.View) != "" && !isOfFiles {
		state = shownFor(state)
	}
	if !s.Embedded && state.Options.Get(link.View) == link.PartitionView {
		state = withBaselineAsToday(state)
	}
	if s.differsFrom(state) {
		s.remember("")
	}
	if view.IsPlan(state.Options.Get(link.View)) && !isOfFiles {
		s.Files = nil // the link has topics of its own
	}
	s.Topic = nil
	s.replace(state)
	s.openCursor(at)
}

// Replace changes the whole input in one undo step.
func (s *Store) Replace(state link.State) {
	if s.differsFrom(state) {
		s.remember("")
		s.Edited = true
		s.replace(state)
	}
}

func (s *Store) replace(state link.State) {
	if !slices.Equal(view.Entered(state), s.Pairs()) {
		s.Cursor, s.Range = view.AutoCursor, view.TimeRange{}
	}
	s.State, s.ended = state, nil
	if s.ShowsRunning() && s.Running.FilesID == 0 { // no cluster has been opened or closed yet
		s.Running = Running{Files: []view.File{view.ExampleSnapshot()}, FilesID: s.NewFilesID(), Example: true}
	}
	s.validate()
}

// Set sets a setting or an option. Empty text unsets it. Consecutive changes of one key are one undo step.
func (s *Store) Set(key, value string) { s.change(key, view.Pairs{{Key: key, Value: value}}) }

// Apply sets several keys in one undo step.
func (s *Store) Apply(pairs ...view.Pair) { s.change("", pairs) }

// Applied returns a state with several keys set.
func Applied(state link.State, pairs view.Pairs) link.State {
	for _, p := range pairs {
		state = with(state, p.Key, p.Value)
	}
	return state
}

// EndGesture makes the next change a new undo step, even if it is to the same key.
func (s *Store) EndGesture() { s.history.key = "" }

func (s *Store) change(gesture string, pairs view.Pairs) {
	state := s.edited(s.State, slices.DeleteFunc(slices.Clone(pairs), func(p view.Pair) bool { return s.IsLocked(p.Key) }))
	if !s.differsFrom(state) {
		return
	}
	if gesture == "" || gesture != s.history.key {
		s.beforeEdit = s.Valid
	}
	if ended := s.Pairs().Only(s.exampleKeys...).Without(volumeKeys...).Without(observationKeys...); view.HasSize(pairs) && len(s.ended) == 0 {
		s.ended = ended
	}
	s.remember(gesture)
	s.State, s.Edited = state, true
	s.validate()
}

// with returns state with one key set. A key of the form topic:key is a setting of one of several topics.
func with(state link.State, key, value string) link.State {
	if name, setting, ok := strings.Cut(key, ":"); ok && IsSetting(provider.KafkasName(setting)) {
		if name == link.MainTopicName(state.Pairs()) {
			return with(state, provider.KafkasName(setting), value)
		}
		for _, list := range []*link.TopicList{link.MoreList, link.ServiceList, link.TieredList} {
			topics := list.Parse(state.Options.Get(list.Key))
			if i := slices.IndexFunc(topics, func(t link.Topic) bool { return strings.TrimSpace(t[link.NameColumn]) == name }); i >= 0 {
				topics[i] = list.NewTopic(name, link.Override(list.Settings(topics[i]), view.Pairs{{Key: provider.KafkasName(setting), Value: value}}))
				return state.With(list.Key, list.Format(topics))
			}
		}
		if key == calc.MetadataTopicName+":retention.ms" {
			key = view.MetadataRetention // the export turns it into a change of the topic again
		} else if name == calc.MetadataTopicName {
			list := link.TieredList
			row := list.NewTopic(name, view.Pairs{{Key: provider.KafkasName(setting), Value: value}})
			return state.With(list.Key, list.Format(append(list.Parse(state.Options.Get(list.Key)), row)))
		}
	}
	switch {
	case key == link.Service:
		if value == provider.Services()[0].ID { // self-managed Kafka
			value = ""
		}
		return state.With(key, value).With(link.Plan, "")
	case link.IsOption(key):
		return state.With(key, value)
	case value == "":
		state.Settings.Reset(key)
	default:
		_ = state.Settings.Set(key, value) // validate reports an invalid value
	}
	for _, list := range state.Options.Only(link.Inherited, link.MaybeInherited) { // an edited value is an override
		state = state.With(list.Key, strings.Join(slices.DeleteFunc(strings.Split(list.Value, ","), func(k string) bool { return k == key }), ","))
	}
	return state
}

// Reset unsets a key, and the broker settings that it inherits from.
func (s *Store) Reset(key string) {
	pairs := view.Pairs{{Key: key}}
	if row, synonym, ok := calc.SettingOf(key); ok && synonym == nil {
		for _, inherited := range row.Inherits {
			pairs = append(pairs, view.Pair{Key: inherited.Key})
		}
	}
	s.Apply(pairs...)
}

// ResetAll returns all settings to [Store.Home]. Outside an iframe it also removes the further topics.
func (s *Store) ResetAll() {
	s.LinkProblems = nil
	state := link.State{Settings: s.Home, Options: s.Options.Without(link.PasteKeys...).Without(link.Example, link.Try)}
	if !s.Embedded {
		state.Options = state.Options.Without(link.MoreTopics, link.ClusterSteps, link.ClusterPolicy).Without(link.SizingKeys...)
	}
	s.Replace(state)
}

// Rename moves the value of an unknown key to a setting.
func (s *Store) Rename(from, to string) {
	s.Apply(view.Pair{Key: to, Value: s.Text(from)}, view.Pair{Key: from})
}

// ShowsFiles reports whether the view is one of files, which a link cannot hold.
func (s *Store) ShowsFiles() bool {
	return s.ShowsRunning() || len(s.Files) > 0 && s.ViewName() == link.ClusterView
}

// SetFiles replaces the files of the Plan tab and the rest of the input, in one undo step.
func (s *Store) SetFiles(state link.State, files []view.File) {
	s.remember("")
	s.Files, s.FilesID, s.Edited = files, s.NewFilesID(), true
	s.replace(state)
}

// IsLocked reports whether the user cannot change a setting.
func (s *Store) IsLocked(key string) bool { return slices.Contains(s.Locked, RowKey(key)) }

// RowKey returns the topic setting that a broker key belongs to, or key itself.
func RowKey(key string) string {
	if row, _, ok := calc.SettingOf(key); ok {
		return row.Key
	}
	return key
}

// validate updates Valid and the problems after a change.
func (s *Store) validate() {
	defer s.validateTry()
	if s.exampleKeys = nil; !s.Embedded {
		s.exampleKeys = exampleKeys(s.State)
	}
	s.Revision++
	s.problems, s.fields, s.stopped = nil, map[string]view.Field{}, false
	state, lastValid := s.State, s.Valid
	// Values that are valid on their own can conflict once others are repaired, so this takes several rounds.
	for range 3 {
		scenario, err := calc.NewScenario(withUnknown(state))
		if s.Outdated = err != nil; err == nil {
			s.scenario, s.Valid = scenario, view.Entered(state)
			return
		}
		for _, p := range calc.Problems(err) {
			if !slices.ContainsFunc(s.problems, func(q *calc.FieldError) bool { return q.Key == p.Key }) {
				s.problems = append(s.problems, p)
			}
			last := lastValid.Get(p.Key)
			if s.history.key != "" { // and not what was half typed, such as the 2 of 2T
				last = s.beforeEdit.Get(p.Key)
			}
			if last == p.Value {
				last = ""
			}
			state = with(state, p.Key, last)
		}
	}
}

// withUnknown returns the settings of a state, with those that pasted files did not show marked as unknown.
func withUnknown(state link.State) calc.Input {
	in := state.Settings
	for _, a := range request.Input(nil, state.Options).Assumed() {
		in.MarkUnknown(a.Key, a.Why)
	}
	return in
}

package store

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// OpenedTopic is the row of a table whose log the Partition tab shows.
type OpenedTopic struct {
	Table link.State // the view with the table, as it was left
	Name  string     // empty until the settings of a scanned topic have arrived
	Names []string   // of all rows

	rank     int        // of a scanned topic
	measured view.Pairs // its size and age, as they were filled in
}

// Parameters of an address that refer to the files of a running cluster, without revealing anything about them.
const (
	ownFiles   = "files"
	openedRank = "log"
)

// ShowsScannedTopic reports whether the state is a topic of the running cluster.
func (s *Store) ShowsScannedTopic() bool {
	return s.Topic != nil && s.Topic.Table.Options.Get(link.View) == view.RunningView
}

// Outer returns the state that the other tabs continue with. That of a topic's log stays behind.
func (s *Store) Outer() link.State {
	if s.Topic != nil {
		return s.Topic.Table
	}
	return s.State
}

// Address returns the fragment for the address bar. Unlike [Store.Link], it has nothing of a scanned topic.
func (s *Store) Address() string {
	switch {
	case s.ShowsScannedTopic():
		return s.ScannedAddress(s.Topic.rank)
	case s.ShowsRunning():
		return s.runningAddress()
	}
	return s.Link()
}

func (s *Store) runningAddress() string {
	if s.Running.Example {
		return view.Fragment(s.Outer())
	}
	return view.Fragment(s.Outer()) + "&" + ownFiles + "=own" //text:no
}

// ScannedAddress returns the fragment that opens a topic of the running cluster. rank counts from the largest topic.
func (s *Store) ScannedAddress(rank int) string {
	return s.runningAddress() + "&" + openedRank + "=" + strconv.Itoa(rank)
}

// PlannedLink returns the fragment that shows the log of one of a plan's topics. solved are the fields that its answer has filled.
func PlannedLink(plan link.State, name string, solved ...view.Pair) string {
	plan = Applied(withExampleKeys(plan, exampleKeys(plan)), changesOfFields(plan, solved))
	state, keys := plan.WithView(link.PartitionView).With(link.Try, ""), exampleKeys(plan)
	if row := slices.IndexFunc(topicRows(state), func(r TopicRow) bool { return r.Name == name }); row > 0 {
		state = state.WithMainTopic(row-1).With(view.MainRow, strconv.Itoa(row))
	}
	// Like an example's values, solved ones say nothing about the running topic, so no export may rely on them.
	for _, field := range solved {
		if row, key := view.ParseTopicField(field.Key); link.IsTopicSetting(key) && strconv.Itoa(row) == cmp.Or(state.Options.Get(view.MainRow), "0") {
			keys = append(keys, key)
		}
	}
	// The log has the retention that its size was measured with, and the planned one is a change of it.
	if measured, given := state.Settings.Given(view.MeasuredRetention); given && state.Settings.Get("remote.storage.enable") != "true" {
		if planned := state.Settings.Get("retention.ms"); planned != measured {
			state = state.With(link.Try, link.Encode(view.Pairs{{Key: "retention.ms", Value: planned}}))
		}
		state = with(with(state, "retention.ms", measured), view.MeasuredRetention, "")
	}
	return view.Fragment(withExampleKeys(state, keys))
}

// CameFromPlan records that the state is that of a [PlannedLink].
func (s *Store) CameFromPlan(plan link.State) {
	names := []string{link.MainTopicName(view.Entered(plan))}
	for _, t := range link.FurtherTopics(plan.Options) {
		names = append(names, t.Name)
	}
	s.Topic = &OpenedTopic{Table: plan, Name: link.MainTopicName(s.Pairs()), Names: names}
}

// openRunning shows the running cluster of an address, or one of its topics.
func (s *Store) openRunning(state link.State) {
	_, own := state.Settings.Given(ownFiles)
	text, _ := state.Settings.Given(openedRank)
	state.Settings.Reset(ownFiles)
	state.Settings.Reset(openedRank)
	if own && s.Running.FilesID == 0 { // the page was loaded anew
		s.Running = Running{FilesID: s.NewFilesID(), Forgotten: true}
	}
	if s.differsFrom(state) {
		s.remember("")
	}
	s.Topic = nil
	s.replace(state)
	if rank, err := strconv.Atoi(text); err == nil && len(s.Running.Files) > 0 {
		s.Topic = &OpenedTopic{Table: state, rank: rank}
		s.replace(link.State{})
	}
	s.Edited = own == s.Running.Example // the address must say whose files these are
}

// LoadScannedTopic fills in the settings of a scanned topic once they arrive, with its what-ifs as the changes to try. It
// reports whether they are there.
func (s *Store) LoadScannedTopic() bool {
	if !s.ShowsScannedTopic() || s.Topic.Name != "" {
		return true
	}
	r := s.RunningRequest()
	r.Settings, r.Index = nil, int64(s.Topic.rank)
	result := Use(s, view.ScannedTopicPanel, r)
	if result.Stale {
		return false
	}
	scanned := result.Data
	var tried view.Pairs
	for _, p := range s.Running.Settings {
		if key, own := strings.CutPrefix(p.Key, scanned.Name+":"); own {
			tried = tried.With(key, p.Value)
		}
	}
	state := link.State{Settings: link.Input(scanned.Settings), Options: scanned.Origins}
	s.replace(state.With(link.Try, link.Encode(tried)))
	s.Topic = &OpenedTopic{Table: s.Topic.Table, Name: scanned.Name, Names: scanned.Names, rank: s.Topic.rank, measured: s.measurements()}
	return true
}

func (s *Store) measurements() view.Pairs {
	return s.Valid.Only(TopicSize, PartitionSize, OldestRecord)
}

// WithScannedLog adds the files that show the topic's log to a request, unless the user has entered another size or age.
func (s *Store) WithScannedLog(r view.Request) view.Request {
	if s.ShowsScannedTopic() && slices.Equal(s.Topic.measured, s.measurements()) {
		files := s.RunningRequest(view.Pair{Key: view.RunningTopic, Value: s.Topic.Name})
		r.Options, r.Files, r.FilesID = slices.Concat(r.Options, files.Options), files.Files, files.FilesID
	}
	return r
}

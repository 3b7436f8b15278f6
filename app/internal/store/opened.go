package store

import (
	"cmp"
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
	partition link.State // the Partition tab's own input, which returns when the log is closed
	rank      int        // in Names
	measured  view.Pairs // the size and age of a scanned topic, as they were filled in
}

// ShowsScannedTopic reports whether the state is a topic of the running cluster.
func (s *Store) ShowsScannedTopic() bool { return s.Topic != nil && s.Topic.table == runningTab }

func (s *Store) openTopic(topic OpenedTopic, state link.State) {
	s.show(partitionTab)
	topic.partition = s.State
	s.Topic = &topic
	s.replace(state)
}

// OpenLog shows the log of one of the plan's topics, with the values on screen. It is a copy without the disks, which only the
// whole plan can check.
func (s *Store) OpenLog(row int) {
	if row < 0 || row >= len(s.Plan.Topics) {
		return
	}
	plan := *s.Plan
	plan.Topics = slices.Clone(plan.Topics)
	s.setFields(&plan, slices.Concat(s.Counts, s.Solved))
	topic := s.asRunning(&plan, row)
	resolved := plan.Resolved().Topics[row].Settings
	if peak := resolved.Get("topic.peak"); peak != "" { // the plan may have it as a factor
		topic.Settings = topic.Settings.With("topic.peak", peak)
	}
	shared := slices.DeleteFunc(link.Override(plan.Today, plan.Cluster).Without("disk", "storage", "volumes", "horizon"), func(p view.Pair) bool {
		return !IsSetting(p.Key) && !slices.Contains(link.InstanceKeys, p.Key) || p.Value == view.AllServices
	})
	today, tried := topic.Settings, view.Pairs(nil)
	if topic.Today != nil {
		// What was entered about a running topic is a change of it, unless it is a measurement.
		today, tried = topic.Today, topic.Settings.Without(measuredKeys...)
		if view.HasSize(topic.Settings) {
			today = today.Without(volumeKeys...)
		}
		today = link.Override(today, topic.Settings.Only(measuredKeys...))
	}
	// A service comes first, because it resets its plan.
	state := Applied(link.State{}, slices.Concat(shared.Only(link.Service), link.Override(shared.Without(link.Service), today).With(view.NameKey, topic.Name)))
	state.Options = slices.Concat(state.Options, topic.Origins.Only(link.PasteKeys...))
	var solved []string
	for _, field := range slices.Concat(s.Counts, s.Solved) {
		if of, key := view.ParseField(field.Key); of == row {
			solved = append(solved, key)
		}
	}
	state = state.With(link.Solved, strings.Join(solved, ","))
	// The log has the retention that its size was measured with, and the planned one is a change of it.
	if measured, given := state.Settings.Given(view.MeasuredRetention); given && !isTrue(state.Settings.Get(tiering)) {
		planned := cmp.Or(resolved.Get("retention.ms"), state.Settings.Get("retention.ms"))
		if planned != measured {
			tried = tried.With("retention.ms", planned)
		}
		if state.Settings.Get("retention.ms") != measured {
			state = with(state, "retention.ms", measured)
		}
		state = with(state, view.MeasuredRetention, "")
	}
	opened := OpenedTopic{Name: topic.Label(), table: planTab, rank: row}
	for _, t := range plan.Topics {
		opened.Names = append(opened.Names, t.Label())
	}
	s.openTopic(opened, state.With(link.Try, link.Encode(tried)))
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
	state := s.withEntered(*scanned)
	tried := view.Tried(state.Options)
	for _, p := range s.Running.Settings {
		if key, own := strings.CutPrefix(p.Key, scanned.Name+":"); own {
			tried = tried.With(key, p.Value)
		}
	}
	s.replace(state.With(link.Try, link.Encode(tried)))
	topic := *s.Topic
	topic.Name, topic.Names, topic.measured = scanned.Name, scanned.Names, s.measurements()
	s.Topic = &topic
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

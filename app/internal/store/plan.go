package store

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Fit is the question "Does it fit?", which solves for nothing.
const Fit = "fit"

// ShowsPlan reports whether the view is the Plan tab.
func (s *Store) ShowsPlan() bool { return view.IsPlan(s.ViewName()) }

// PlanRequest returns the request for the panels of the Plan tab.
func (s *Store) PlanRequest() view.Request {
	r := view.Request{Settings: s.Valid, Options: s.Options.Without(link.Example, link.Try)}
	if s.ShowsFiles() {
		r.Files, r.FilesID = s.Files, s.FilesID
	}
	return r
}

// Question returns what the Plan tab solves for, or [Fit].
func (s *Store) Question() string {
	if s.ViewName() != link.SizingView {
		return Fit
	}
	return s.SolvesFor()
}

// Asking returns the options that select a question.
func (s *Store) Asking(question string) view.Pairs {
	switch {
	case question != Fit:
		return view.Pairs{{Key: link.View, Value: link.SizingView}, {Key: link.SolveFor, Value: question}}
	case s.Text(link.Service) == "" || len(s.Options.Only(link.ClusterSteps, link.ClusterPolicy)) > 0:
		return s.AskingCluster()
	}
	return askingService("")
}

// AskingCluster returns the options that ask whether the disks fit. Only that question follows scheduled changes.
func (s *Store) AskingCluster() view.Pairs {
	var separate view.Pairs
	if s.Text(link.ClusterSource) != link.FromScenario {
		separate = unset(link.ClusterTopics, link.ClusterBrokers, link.ClusterDirs, link.ClusterSize)
	}
	return append(separate, view.Pairs{{Key: link.View, Value: link.ClusterView}, {Key: link.SolveFor}, {Key: link.ClusterSource, Value: link.FromScenario}}...)
}

func askingService(target string) view.Pairs {
	return view.Pairs{{Key: link.View, Value: link.ServiceView}, {Key: link.SolveFor, Value: target}}
}

// RunOn selects a service and one of its plans, or [view.AllServices], with a question that it can answer. Both may be empty.
func (s *Store) RunOn(service, plan string) {
	if service == view.AllServices {
		s.Apply(append(askingService(service), view.Pair{Key: link.Service})...)
		return
	}
	pairs := view.Pairs{{Key: link.Service, Value: service}, {Key: link.Plan, Value: plan}}
	instance := view.InstanceOf(view.Pairs{}.With(link.Service, service).With(link.Plan, plan))
	unused := s.Options.Only(link.InstanceKeys...).Without(link.Service, link.Plan, "volumes")
	for _, option := range instance.Relevant() {
		unused = unused.Without(option.Key)
	}
	for _, p := range unused {
		pairs = append(pairs, view.Pair{Key: p.Key})
	}
	scope := instance.Limits().Scope
	for _, key := range []string{"brokers", "disk", link.Racks, view.LogDirs, link.Survive} {
		if scope != provider.BrokerStorage && s.IsExample(key) {
			pairs = append(pairs, view.Pair{Key: key})
		}
	}
	switch fits := s.Question() == Fit; {
	case fits && instance.Service == provider.Services()[0]:
		pairs = append(pairs, s.AskingCluster()...)
	case fits || scope == provider.NoStorage || instance.Service.AlwaysTiered:
		pairs = append(pairs, askingService("")...)
	case scope != provider.BrokerStorage:
		pairs = append(pairs, s.Asking("disk")...)
	}
	s.Apply(pairs...)
}

// SetFields enters texts into fields of the Plan tab. Consecutive changes with the same gesture are one undo step, unless
// that is "".
func (s *Store) SetFields(gesture string, fields ...view.Pair) {
	fields = slices.DeleteFunc(slices.Clone(fields), func(f view.Pair) bool {
		_, key := view.ParseTopicField(f.Key)
		return s.IsLocked(key)
	})
	if answer.DiskSizes(view.Pairs(fields).Get("disk")) != nil {
		fields = slices.Concat(s.AskingCluster(), view.Pairs(fields).Without(link.View, link.SolveFor, link.ClusterSize))
	}
	s.change(gesture, changesOfFields(s.State, fields))
}

// changesOfFields returns the settings and options that texts in fields of the Plan tab stand for.
func changesOfFields(state link.State, fields view.Pairs) (changes view.Pairs) {
	rows, further := topicRows(state), link.MoreList.Parse(state.Options.Get(link.MoreTopics))
	furtherEdited := false
	for _, f := range fields {
		switch row, key := view.ParseTopicField(f.Key); {
		case row >= len(rows):
		case row > 0:
			editRow(further[row-1], rows[row].changes(key, f.Value))
			furtherEdited = true
		case key == "disk" || key == view.LogDirs:
			changes = append(changes, diskChanges(state, f)...)
		default:
			changes = append(changes, rows[0].changes(key, f.Value)...)
		}
	}
	if furtherEdited {
		changes = append(changes, view.Pair{Key: link.MoreTopics, Value: link.MoreList.Format(further)})
	}
	return changes
}

func editRow(row link.Topic, changes view.Pairs) {
	edited := link.Topic{Overrides: row.Cell(Overrides)}
	for _, p := range changes {
		switch {
		case p.Key == view.NameKey:
			row[link.NameColumn] = p.Value
		case slices.Contains(link.MoreList.Columns, p.Key):
			row[p.Key] = p.Value
		default:
			link.MoreList.Set(edited, p.Key, p.Value)
		}
	}
	row.SetCell(Overrides, edited[Overrides]) // an edited setting loses its origin
}

// AddTopic adds a topic with the partition count and the replication factor of the last one. It has no throughput, because
// only the user knows that.
func (s *Store) AddTopic() {
	rows, name := s.TopicRows(), ""
	for n := len(rows) + 1; name == "" || slices.ContainsFunc(rows, func(r TopicRow) bool { return r.Name == name }); n++ {
		name = "topic-" + strconv.Itoa(n)
	}
	topic := link.MoreList.NewTopic(name, rows[len(rows)-1].Settings.Only("partitions", "replication.factor"))
	s.Apply(view.Pair{Key: link.MoreTopics, Value: link.MoreList.Format(append(link.MoreList.Parse(s.Text(link.MoreTopics)), topic))})
}

// RemoveTopic removes a row of the table.
func (s *Store) RemoveTopic(row int) {
	further := link.MoreList.Parse(s.Text(link.MoreTopics))
	if row == 0 {
		s.Replace(withExampleKeys(s.WithoutMainTopic(), slices.DeleteFunc(exampleKeys(s.State), link.IsTopicSetting)))
	} else if row <= len(further) {
		s.Replace(withExampleKeys(s.With(link.MoreTopics, link.MoreList.Format(slices.Delete(further, row-1, row))), s.exampleKeys))
	}
}

// WithoutExampleTopics returns the state without what an example says about topics. Its brokers stay, marked as an example.
func (s *Store) WithoutExampleTopics() link.State {
	return withoutExampleValues(s.State, func(key string) bool { return key == link.MoreTopics || link.IsTopicSetting(key) })
}

package store

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// The two scopes of the write throughput and of the measured size, and the age that goes with a size.
const (
	PerPartition  = "produce"
	PerTopic      = "topic.produce"
	PartitionSize = "partition.size" // one replica
	TopicSize     = "topic.size"     // all replicas
	OldestRecord  = "oldest.record"
)

// sizeInScope maps each throughput setting to the size setting with the same scope.
var sizeInScope = map[string]string{PerTopic: TopicSize, PerPartition: PartitionSize}

// ThroughputKey returns the throughput setting that is set, or else the one in the scope of the measured size, or else
// preferred.
func (s *Store) ThroughputKey(preferred string) string {
	switch {
	case s.Settings.IsSet(PerTopic):
		return PerTopic
	case s.Settings.IsSet(PerPartition):
		return PerPartition
	case s.Settings.IsSet(TopicSize):
		return PerTopic
	case s.Settings.IsSet(PartitionSize):
		return PerPartition
	}
	return preferred
}

// SizeKey returns the size setting that is set, or else the one in the scope of a throughput setting.
func (s *Store) SizeKey(throughput string) string {
	for _, key := range []string{TopicSize, PartitionSize} {
		if s.Settings.IsSet(key) {
			return key
		}
	}
	return sizeInScope[throughput]
}

// ConvertThroughput enters the throughput and the measured size in the scope of a throughput setting, so that the result
// stays the same.
func (s *Store) ConvertThroughput(to string) {
	var pairs view.Pairs
	if from := s.ThroughputKey(to); from != to && s.Settings.IsSet(from) {
		text := s.Text(from) // an invalid one stays as it was typed
		if s.Valid.Get(from) == text {
			text = throughputOf(s.scenario.Input(), to)
		}
		pairs = view.Pairs{{Key: from}, {Key: to, Value: text}}
		if tried := s.Tried(); tried.Get(from) != "" && s.ValidTry() != "" {
			tried = tried.Without(from).With(to, throughputOf(link.Input(s.TriedSettings()), to))
			pairs = pairs.With(link.Try, link.Encode(tried))
		}
	}
	if from, to := s.SizeKey(to), sizeInScope[to]; from != to && !s.Settings.IsSet(to) && !s.IsLocked(from) && !s.IsLocked(to) {
		pairs = append(pairs, view.Pair{Key: from}, view.Pair{Key: to, Value: s.convertedSize(from)})
	}
	s.Apply(pairs...)
}

// throughputOf returns the throughput of a valid input in the scope of a throughput setting.
func throughputOf(in core.Input, key string) string {
	if key == PerTopic {
		return link.TopicThroughput(in)
	}
	return in.Value(conf.Produce).ShortText()
}

// convertedSize returns the value of a size setting in the other scope. An invalid one stays as it was typed.
func (s *Store) convertedSize(from string) string {
	size, err := units.ParseBytes(s.Text(from))
	replicas, _ := strconv.ParseInt(s.Field("replication.factor").Text, 10, 32) // it may be the service's default
	copies := units.Bytes(s.scenario.Partitions() * max(replicas, 1))
	switch {
	case err != nil || s.Valid.Get(from) != s.Text(from):
		return s.Text(from)
	case from == TopicSize:
		return max(1, size/copies).ShortText()
	}
	return (min(size, (1<<62)/copies) * copies).ShortText()
}

// InfersThroughput reports whether the main topic has a measured size and no throughput.
func (s *Store) InfersThroughput() bool { return view.HasSize(s.Valid) && !view.HasThroughput(s.Valid) }

// missingThroughput returns the placeholder of an empty throughput field, or "" if the view shows an example in its place.
func (s *Store) missingThroughput() string {
	switch {
	case s.InfersThroughput():
		return "From the size"
	case s.Valid.Get(view.SeriesKey) != "":
		return "From the series"
	case view.HasVolume(s.Valid) || s.ShowsOneTopic() && s.Embedded && s.Drawn != nil:
		return ""
	}
	return "Unknown"
}

// CountsRecords reports whether today's throughput is in records, so that their size decides the answer.
func (s *Store) CountsRecords() bool {
	return view.InRecords(s.Text(PerTopic)) || view.InRecords(s.Text(PerPartition))
}

// Measured returns the throughput that the main topic's measured size implies.
func (s *Store) Measured() Result[view.Pairs] { return s.Use(view.MeasuredPanel, s.Request()) }

// VolumeField is like [Store.Field], but the field of a throughput shows what the measured size implies.
func (s *Store) VolumeField(key string) view.Field {
	f := s.Field(key)
	switch {
	case key == PerPartition && f.Set && f.Problem == "" && s.scenario.Partitions() > 1:
		f.Mark = fmt.Sprintf("%s for the topic", link.TopicThroughput(s.scenario.Input()))
	case sizeInScope[key] != "" && !f.Set && f.Problem == "" && !f.Locked && s.InfersThroughput():
		if rates := s.Measured(); !rates.Stale && len(*rates.Data) > 0 {
			f.Placeholder, f.Mark = rates.Data.Get(key), "From the size"
		} else if !rates.Stale {
			f.Placeholder = "Unknown"
		}
	}
	return f
}

// UnusedKey returns the setting whose value the plan's question ignores, or "".
func (s *Store) UnusedKey() string {
	return map[string]string{"disk": "disk", "brokers": "brokers", "retention": "retention.ms"}[s.Plan.Question]
}

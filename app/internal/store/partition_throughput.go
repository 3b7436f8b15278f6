package store

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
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
func (t *PartitionTab) ThroughputKey(preferred string) string {
	switch {
	case t.Settings.IsSetByName(PerTopic):
		return PerTopic
	case t.Settings.IsSetByName(PerPartition):
		return PerPartition
	case t.Settings.IsSetByName(TopicSize):
		return PerTopic
	case t.Settings.IsSetByName(PartitionSize):
		return PerPartition
	}
	return preferred
}

// SizeKey returns the size setting that is set, or else the one in the scope of a throughput setting.
func (t *PartitionTab) SizeKey(throughput string) string {
	for _, key := range []string{TopicSize, PartitionSize} {
		if t.Settings.IsSetByName(key) {
			return key
		}
	}
	return sizeInScope[throughput]
}

// ConvertThroughput enters the throughput and the measured size in the scope of a throughput setting, so that the result
// stays the same.
func (t *PartitionTab) ConvertThroughput(to string) {
	var pairs view.Pairs
	if from := t.ThroughputKey(to); from != to && t.Settings.IsSetByName(from) {
		text := t.text(from) // an invalid one stays as it was typed
		if t.Valid.Get(from) == text {
			text = throughputOf(t.scenario.Input(), to)
		}
		pairs = view.Pairs{{Key: from}, {Key: to, Value: text}}
		if tried := t.Tried(); tried.Get(from) != "" && t.ValidTry() != "" {
			tried = tried.Without(from).With(to, throughputOf(link.Input(t.TriedSettings()), to))
			pairs = pairs.With(link.Try, link.Encode(tried))
		}
	}
	if from, to := t.SizeKey(to), sizeInScope[to]; from != to && !t.Settings.IsSetByName(to) && !t.store.IsLocked(from) && !t.store.IsLocked(to) {
		pairs = append(pairs, view.Pair{Key: from}, view.Pair{Key: to, Value: t.convertedSize(from)})
	}
	t.change("", pairs)
}

// throughputOf returns the throughput of a valid input in the scope of a throughput setting.
func throughputOf(in core.Input, key string) string {
	if key == PerTopic {
		return link.TopicThroughput(in)
	}
	return in.Value(conf.Produce).ShortText()
}

// convertedSize returns the value of a size setting in the other scope. An invalid one stays as it was typed.
func (t *PartitionTab) convertedSize(from string) string {
	size, err := units.ParseBytes(t.text(from))
	replicas, _ := strconv.ParseInt(t.Field("replication.factor").Text, 10, 32) // it may be the service's default
	copies := units.Bytes(t.scenario.Partitions() * max(replicas, 1))
	switch {
	case err != nil || t.Valid.Get(from) != t.text(from):
		return t.text(from)
	case from == TopicSize:
		return max(1, size/copies).ShortText()
	}
	return (min(size, (1<<62)/copies) * copies).ShortText()
}

// InfersThroughput reports whether the main topic has a measured size and no throughput.
func (t *PartitionTab) InfersThroughput() bool {
	return view.HasSize(t.Valid) && !view.HasThroughput(t.Valid)
}

// missingThroughput returns the placeholder of an empty throughput field, or "" if the view shows an example in its place.
func (t *PartitionTab) missingThroughput() string {
	switch {
	case t.InfersThroughput():
		return "From the size"
	case t.Valid.Get(view.SeriesKey) != "":
		return "From the series"
	case view.HasVolume(t.Valid) || t.ShowsOneTopic() && t.store.Embedded && t.Drawn != nil:
		return ""
	}
	return "Unknown"
}

// CountsRecords reports whether today's throughput is in records, so that their size decides the answer.
func (t *PartitionTab) CountsRecords() bool {
	return view.InRecords(t.text(PerTopic)) || view.InRecords(t.text(PerPartition))
}

// Measured returns the throughput that the main topic's measured size implies.
func (t *PartitionTab) Measured() Result[view.Pairs] {
	return t.store.Use(view.MeasuredPanel, t.Request())
}

// VolumeField is like [PartitionTab.Field], but the field of a throughput shows what the measured size implies.
func (t *PartitionTab) VolumeField(key string) view.Field {
	f := t.Field(key)
	switch {
	case key == PerPartition && f.Set && f.Problem == "" && t.scenario.Partitions() > 1:
		f.Mark = fmt.Sprintf("%s for the topic", link.TopicThroughput(t.scenario.Input()))
	case sizeInScope[key] != "" && !f.Set && f.Problem == "" && !f.Locked && t.InfersThroughput():
		if rates := t.Measured(); !rates.Stale && len(*rates.Data) > 0 {
			f.Placeholder, f.Mark = rates.Data.Get(key), "From the size"
		} else if !rates.Stale {
			f.Placeholder = "Unknown"
		}
	}
	return f
}

// Growth returns the growth of the throughput that [PartitionTab.UseSeries] removes, or "".
func (t *PartitionTab) Growth() string {
	state := t.BeforePaste()
	return cmp.Or(unlessZero(view.Tried(state.Options).Get(growthKey)), unlessZero(state.Entered().Get(growthKey)))
}

// UseSeries makes a series the throughput on the Partition tab.
func (t *PartitionTab) UseSeries(series view.PastedSeries) {
	var pairs view.Pairs
	for _, key := range keyset.ReplacedBySeries {
		pairs = append(pairs, view.Pair{Key: key})
	}
	state := t.BeforePaste()
	state = state.With(link.Try, link.Encode(view.Tried(state.Options).Without(growthKey)))
	t.Replace(Applied(state, append(pairs, view.Pair{Key: growthKey}, view.Pair{Key: view.SeriesKey, Value: series.Value()})))
}

// The settings of a daily peak.
const (
	Peak      = "topic.peak"
	PeakHours = "topic.peak.hours"
)

// withPeakRate returns a state with a rate in place of a peak such as 3x.
func withPeakRate(state link.State) link.State {
	if state.Settings.IsSetByName(Peak) {
		return with(state, Peak, link.WithKeys(state.Entered()).Get(Peak))
	}
	return state
}

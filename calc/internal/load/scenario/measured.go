package scenario

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file has the measured sizes of a scenario, and the segments that the output of ls shows.

// setsSize reports whether some settings contain a measured size.
func setsSize(settings conf.Edits) bool {
	return slices.ContainsFunc(settings, func(p conf.Edit) bool {
		return keyset.Measurement.Has(p.Key) || p.Is(UsedKey)
	})
}

// byView is a value for a question about all topics, and for one about the selected topic. Each is calculated once.
type byView[T any] [2]func() T

func onceByView[T any](calculate func(oneTopic bool) T) byView[T] {
	return byView[T]{sync.OnceValue(func() T { return calculate(false) }), sync.OnceValue(func() T { return calculate(true) })}
}

func (v byView[T]) of(oneTopic bool) T {
	if oneTopic {
		return v[1]()
	}
	return v[0]()
}

// measuredSizes returns what the scenario's measured sizes say, by topic. With oneTopic, topic settings without a name apply
// to the selected topic alone.
func (s *Scenario) measuredSizes(oneTopic bool) map[string]*measured.Size {
	if s.base != nil && !setsSize(s.Input.changes) {
		return s.base.measuredSizes(oneTopic)
	}
	if !s.remembers() {
		return s.explainSizes(oneTopic)
	}
	return s.results.sizes.of(oneTopic)
}

func (s *Scenario) explainSizes(oneTopic bool) map[string]*measured.Size {
	if !s.Input.measurements(s.Goals).HasMeasuredSizes() && !s.Input.hasDescription() {
		return nil
	}
	sizes := map[string]*measured.Size{}
	for _, size := range cluster.Sizes(s.mergeAll(oneTopic).Description) {
		sizes[size.Topic] = size
	}
	return sizes
}

// HasThroughput reports whether the topic's throughput is specified or inferred.
func (t *Topic) HasThroughput() bool { return t.Input.HasThroughput() }

// Written returns the topic's input without what was inferred from its size.
func (t *Topic) Written() core.Input {
	in := t.Input
	if t.Measured.Applies() {
		if in.Reset("topic.produce"); !t.typed.Has("skew") {
			in.Reset("skew")
		}
	}
	return in
}

// Specifies reports whether a setting is meant for this topic: the user has set it or a synonym, or a file sets the topic's own key.
func (t *Topic) Specifies(key conf.ID) bool {
	_, own := t.written.Given(key.String())
	return own || slices.ContainsFunc(t.typed, func(p conf.Edit) bool {
		row, _, _ := core.SettingOf(p.Key)
		return row.Key == key.String()
	})
}

// Described reports whether the files show both the topic's size and the settings that the running topic has.
func (t *Topic) Described() bool {
	return t.Measured != nil && t.Read != nil && t.Read.Live && !t.Specifies(conf.TopicSize) && !t.Specifies(conf.PartitionSize)
}

// FromToday returns a variant of the topic's scenario that starts with the measured data as it is stored today, whatever its own configs are.
func (t *Topic) FromToday(variant core.Scenario) core.Scenario {
	in := variant.Input()
	if t.merged == nil || cluster.DeltaOf(t.merged.Description) != nil || !cluster.SetStored(&in, t.merged) {
		return variant
	}
	resumed, err := core.NewScenario(in)
	if err != nil { // the question with those configs reports it
		return variant
	}
	return resumed
}

// bareListing returns the result of [Input.readBareListing].
func (s *Scenario) bareListing() *estimate.Cluster {
	if !s.remembers() {
		return s.Input.readBareListing()
	}
	return s.results.bareListing()
}

// readBareListing returns the one partition of an ls -l that does not name its directory, or nil. Beside files with topics, nothing
// says whose partition that is.
func (in *Input) readBareListing() *estimate.Cluster {
	isListing := func(f inventory.File) bool { return f.Format == kafkaconf.FormatListing && f.Segments }
	if in.filesListTopics() || in.HasRows || !slices.ContainsFunc(in.Inventory.Files, isListing) {
		return nil
	}
	o, err := in.Split().Scan(nil, ReadOptions(in.Settings), in.Read, false)
	if err != nil || len(o.Cluster.Topics) != 1 || o.Cluster.Topics[0].Name != observe.UnnamedTopic {
		return nil // the question reports the file
	}
	return o.Cluster
}

// withListedSize returns some settings, preceded by the size and the age of a bare listing unless they have their own.
func (s *Scenario) withListedSize(settings conf.Edits) (_ conf.Edits, isUsed bool) {
	c := s.bareListing()
	if c == nil || s.Given("topic.size", "partition.size") != nil {
		return settings, false
	}
	var size units.Bytes
	for _, log := range logsOf(&c.Topics[0]) {
		size = max(size, log.Bytes)
	}
	listed := conf.Edits{conf.PartitionSize.ToText(max(size, 1).ShortText())}
	if oldest := c.Estimates[0].Oldest; oldest != nil && oldest.Low >= units.Minute && s.Given("oldest.record") == nil {
		listed = append(listed, conf.OldestRecord.To(oldest.Low/units.Minute*units.Minute))
	}
	return append(listed, settings...), true
}

func logsOf(t *snapshot.Topic) (logs []snapshot.Log) {
	for _, p := range t.Partitions {
		logs = append(logs, p.Logs...)
	}
	return logs
}

// listedLogs returns the replicas of a topic if a listing shows them, and no file shows that their retention differs from the
// settings. Otherwise the settings are a change to try, and a scan judges the logs by those of the files.
func (s *Scenario) listedLogs(t *Topic) []snapshot.Log {
	if c := s.bareListing(); c != nil && !(s.Input.Inventory.HasBroker && t.Specifies(conf.RetentionMs)) {
		return logsOf(&c.Topics[0])
	}
	c := cluster.Observed(s.Input.Inventory)
	if c == nil || c.Topic(t.Name) == nil || t.Read != nil || s.Input.Inventory.HasBroker {
		return nil
	}
	return logsOf(c.Topic(t.Name))
}

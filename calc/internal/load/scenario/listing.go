package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file gives the planning questions the segments that the output of ls shows.

// readBareListing returns the one partition of an ls -l that does not name its directory, or nil. Beside files with topics, nothing
// says whose partition that is.
func (s *Scenario) readBareListing() *estimate.Cluster {
	isListing := func(f inventory.File) bool { return f.Format == kafkaconf.FormatListing && f.Segments }
	if s.Input.filesListTopics() || s.Input.Document != nil || !slices.ContainsFunc(s.Input.Inventory.Files, isListing) {
		return nil
	}
	o, err := s.Split().Scan(nil, ReadOptions(s.Input.Settings), s.Input.Read, false)
	if err != nil || len(o.Cluster.Topics) != 1 || o.Cluster.Topics[0].Name != observe.UnnamedTopic {
		return nil // the question reports the file
	}
	return o.Cluster
}

// withListedSize returns some settings, preceded by the size and the age of a bare listing unless they have their own.
func (s *Scenario) withListedSize(settings []core.Pair) (_ []core.Pair, isUsed bool) {
	c := s.bareListing()
	if c == nil || s.Given("topic.size", "partition.size") != nil {
		return settings, false
	}
	var size units.Bytes
	for _, log := range logsOf(&c.Topics[0]) {
		size = max(size, log.Bytes)
	}
	listed := []core.Pair{{Key: "partition.size", Value: max(size, 1).ShortText()}}
	if oldest := c.Estimates[0].Oldest; oldest != nil && oldest.Low >= units.Minute && s.Given("oldest.record") == nil {
		listed = append(listed, core.Pair{Key: "oldest.record", Value: (oldest.Low / units.Minute * units.Minute).Text()})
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
	if c := s.bareListing(); c != nil && !(s.Input.Inventory.HasBroker && t.Specifies("retention.ms")) {
		return logsOf(&c.Topics[0])
	}
	c := cluster.Observed(s.Input.Inventory)
	if c == nil || c.Topic(t.Name) == nil || t.Read != nil || s.Input.Inventory.HasBroker {
		return nil
	}
	return logsOf(c.Topic(t.Name))
}

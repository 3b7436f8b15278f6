package engine

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file opens a topic of a running cluster in the Partition tab.

func init() { handle(view.ScannedTopicPanel, (*job).scannedTopic) }

// measuredCluster returns the request's running cluster without what-ifs, and without a forecast.
func (j *job) measuredCluster() *answer.ScanResult {
	a, invalid := j.scan(nil, answer.Scan{SizesOnly: true})
	if invalid != nil {
		panic(invalid) // only a cluster that has been read has topics to open
	}
	return a.Detail.(*answer.ScanResult)
}

// sizeInFiles returns the average size of a topic's replicas as a value of partition.size, or "" if the request's files do not show it.
func (j *job) sizeInFiles(topic string) string {
	a, invalid := j.scan(nil, answer.Scan{SizesOnly: true})
	if invalid != nil { // a plan may have files without any size
		return ""
	}
	s := a.Detail.(*answer.ScanResult)
	i := slices.IndexFunc(s.Topics, func(t answer.ScanTopic) bool { return t.Name == topic })
	if i < 0 || s.Topics[i].Bytes == nil || *s.Topics[i].Bytes == 0 {
		return ""
	}
	return strings.Join(strings.Fields(s.Units.Text(max(*s.Topics[i].Bytes/units.Bytes(s.Topics[i].Replicas), 1))), "")
}

func (j *job) scannedTopic() (v view.ScannedTopic) {
	if j.Item != "" {
		return view.ScannedTopic{Size: j.sizeInFiles(j.Item)}
	}
	scanned := j.measuredCluster()
	for _, t := range scanned.Topics {
		v.Names = append(v.Names, t.Name)
	}
	t := scanned.Topics[max(0, min(int(j.Index), len(v.Names)-1))]
	v.Name, v.Size = t.Name, j.sizeInFiles(t.Name)
	linked, _ := j.topicAlone(t.Name).Link() // the form shows invalid values
	// The disks are the subject of the table, and a topic alone would say too little about them.
	v.Settings = slices.DeleteFunc(linked.Shared.Without("disk", "brokers"), func(p view.Pair) bool { return link.IsOption(p.Key) })
	if i := slices.IndexFunc(linked.Topics, func(other link.FurtherTopic) bool { return other.Name == t.Name }); i >= 0 {
		own := linked.Topics[i]
		v.Settings, v.Origins = link.Override(v.Settings, own.Settings).With("topic.name", t.Name), own.Origins
	}
	if _, at := j.scans.loaded.Scanned(); at > 0 { // the log is followed for as long as the table that it was opened from
		v.Settings = v.Settings.With("horizon", scanned.Horizon.Text())
	}
	for i := range v.Settings {
		v.Settings[i].Value = readable(v.Settings[i])
	}
	if isOnePartition(scanned) {
		v.Settings = v.Settings.Without("topic.produce", "partitions", "skew", "topic.size", "partition.size")
	}
	if t.Bytes != nil && *t.Bytes == 0 && !view.HasVolume(v.Settings) {
		v.Settings = v.Settings.With("topic.produce", "0")
	} else if t.Bytes != nil && !view.HasVolume(v.Settings) {
		v.Settings = v.Settings.With("partition.size", max(*t.Bytes/units.Bytes(t.Replicas), 1).ShortText())
		age := j.ageOf(scanned, t.Name) / units.Minute * units.Minute
		if age > units.Day {
			age = age / units.Hour * units.Hour
		}
		if age > 0 {
			v.Settings = v.Settings.With("oldest.record", age.Text())
		}
	}
	if size, err := units.ParseBytes(v.Settings.Get("partition.size")); err == nil { // as the table shows it
		v.Settings = v.Settings.With("partition.size", strings.Join(strings.Fields(scanned.Units.Text(size)), ""))
	}
	if t.RetentionMs == nil { // no command may assume Kafka's defaults for it
		v.Origins = v.Origins.With(link.Unknown, "retention.ms,retention.bytes,segment.ms,segment.bytes") //text:no
	}
	if t.Policy != nil && *t.Policy == "compact" { // the brokers' retention time is not meant for it
		v.Settings = v.Settings.Without("log.retention.ms", "log.retention.minutes", "log.retention.hours")
	}
	if strings.EqualFold(v.Settings.Get(tiering), "true") {
		state := sharedMetadataOf(j.scans.loaded.Inventory(), nil, []string{t.Name}).AddTo(link.State{Settings: link.Input(v.Settings), Options: v.Origins})
		v.Settings, v.Origins = state.Entered(), state.Options
	}
	return v
}

// topicAlone returns the running cluster without its other topics, whose sizes would each take a simulation to explain.
func (j *job) topicAlone(name string) *answer.Scenario {
	inv := *j.scans.loaded.Inventory()
	inv.Topics = slices.DeleteFunc(slices.Clone(inv.Topics), func(t inventory.Topic) bool { return t.Name != name })
	inv.Sizes = slices.DeleteFunc(slices.Clone(inv.Sizes), func(s inventory.Size) bool { return s.Topic != name })
	inv.Rates = slices.DeleteFunc(slices.Clone(inv.Rates), func(r inventory.Rate) bool { return r.Topic != name })
	inv.Loads = nil // they are those of all topics
	return answer.Load(answer.Input{Inventory: &inv, ReadOnlyInventory: true})
}

// ageOf returns the age of the log that is drawn for a topic, or 0 if the files do not show it.
func (j *job) ageOf(scanned *answer.ScanResult, topic string) units.Millis {
	idle, _ := j.runOf(link.Input(view.Pairs{{Key: "produce", Value: "0"}})) // valid settings
	player := card.NewPlayer(context.Background(), nil, &idle.Answer, "")
	player.Observe(scanned, topic)
	return player.Track(false).From
}

// readable returns the value of a config with a unit, such as 14d for 1209600000.
func readable(config view.Pair) string {
	switch n, err := strconv.ParseInt(config.Value, 10, 64); {
	case err != nil || n <= 0:
	case strings.HasSuffix(config.Key, ".ms"):
		return units.Millis(n).Text()
	case strings.HasSuffix(config.Key, ".bytes"):
		return units.Bytes(n).ShortText()
	}
	return config.Value
}

// isOnePartition reports whether the files show a single replica, and no disk.
func isOnePartition(s *answer.ScanResult) bool {
	return len(s.Topics) == 1 && s.Topics[0].Replicas == 1 && !slices.ContainsFunc(s.LogDirs, func(d answer.ScanLogDir) bool { return d.Capacity != nil })
}

// scanFinding returns what the files show about the request's topic, and its settings alone do not. It may return nil.
func (j *job) scanFinding(unexplained bool) *view.Brief {
	topic := j.Options.Get(view.RunningTopic)
	if topic == "" {
		return nil
	}
	s := j.measuredCluster()
	for _, f := range s.Findings {
		// The answer for the settings says why a segment rolls late too, and it has fixes to try. It lacks a disk that is too full.
		followsFromSettings := f.ID == "segment-not-rolled" && !unexplained && s.Cause == nil
		if f.Topic != nil && *f.Topic == topic && !f.Minor && !followsFromSettings {
			return &view.Brief{Status: "tight", Level: view.Warning, Headline: withStrongFigures(core.Printable(f.Title)),
				Causes: []view.Words{markKeys(forPage(f.Evidence)), markKeys(forPage(f.Cause + " " + f.Next))}}
		}
	}
	var headline string
	switch t := s.Topics[slices.IndexFunc(s.Topics, func(t answer.ScanTopic) bool { return t.Name == topic })]; {
	case t.RetentionMs == nil && t.Bytes != nil && len(j.Settings.Only("retention.ms", "cleanup.policy")) == 0:
		headline = fmt.Sprintf("The files show %s of this topic. Enter its retention time to see whether that is normal", s.Units.Text(*t.Bytes))
	case unexplained:
		headline = "These settings do not explain this log. Check the topic's config, and look for a future timestamp"
	default:
		return nil
	}
	return &view.Brief{Status: "unknown", Level: view.Unknown, Headline: withStrongFigures(headline)}
}

package view

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// SharedMetadataPanel is what the files of a plan show about the metadata, and its rows do not.
var SharedMetadataPanel = Panel[SharedMetadata]{Name: "shared-metadata"}

// SharedMetadata is __remote_log_metadata, with further topics that share it.
type SharedMetadata struct {
	Configs Pairs
	Topics  []link.FurtherTopic
	// OnlyProperty reports that the retention time is from a broker's file, and not from the topic.
	OnlyProperty bool
}

// AddTo adds it to the log of a topic. The retention time becomes [MetadataRetention], which has a field. Only a size limit or
// compaction needs a row for the metadata topic.
func (m SharedMetadata) AddTo(log link.State) link.State {
	if retention := m.Configs.Get("retention.ms"); retention != "" {
		_ = log.Settings.Set(MetadataRetention, retention) // the form reports an invalid one
	}
	if m.OnlyProperty {
		log.Options = log.Options.Listing(link.Inherited, MetadataRetention)
	}
	var rows []link.Topic
	for _, t := range m.Topics {
		rows = append(rows, link.MoreList.NewTopic(t.Name, slices.Concat(t.Settings, t.Origins)))
	}
	limits := slices.DeleteFunc(m.Configs.Only("retention.bytes", "cleanup.policy"), func(p Pair) bool {
		return p.Value == "delete" || p.Value == "-1" && !log.Settings.IsSetByName("log.retention.bytes")
	})
	if len(limits) > 0 {
		rows = append(rows, link.MoreList.NewTopic(core.MetadataTopicName, limits))
	}
	return log.WithFurtherTopics(link.MoreList.Format(rows))
}

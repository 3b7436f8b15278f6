package engine

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file finds what the log of a tiered topic needs from files to check the metadata.

func init() { handle(view.SharedMetadataPanel, (*job).metadataOfPlan) }

const tiering = "remote.storage.enable"

// metadataOfPlan returns what the files of a plan add to its rows.
func (j *job) metadataOfPlan() view.SharedMetadata {
	var rows []string
	for _, row := range j.Plan.Topics {
		rows = append(rows, row.Label())
	}
	_, read := j.observed(nil)
	shared := sharedMetadataOf(read.Inventory(), j.Plan.Cluster, rows)
	if len(j.Plan.Today) > 0 { // the plan deletes a topic that has no row
		shared.Topics = nil
	}
	return shared
}

// sharedMetadataOf returns the metadata topic of some files, and their tiered topics apart from the known ones. typed overrides the
// brokers' configs.
func sharedMetadataOf(files *inventory.Inventory, typed view.Pairs, known []string) (shared view.SharedMetadata) {
	inv := *files
	inv.Topics = slices.DeleteFunc(slices.Clone(inv.Topics), func(t inventory.Topic) bool {
		enabled, _ := t.Setting(tiering)
		return !strings.EqualFold(enabled.Value, "true") || slices.Contains(known, t.Name)
	})
	inv.Sizes, inv.Rates, inv.Loads = nil, nil, nil // the configs decide how long the metadata is needed

	linked, _ := answer.Load(answer.Input{Inventory: &inv, ReadOnlyInventory: true}).Link() // the form shows invalid values
	if len(inv.Topics) > 0 {
		shared.Topics = linked.Topics
	}
	_, brokers := link.SplitSettings(link.Override(linked.Shared, typed))
	shared.Configs = view.Pairs{}.With("retention.ms", brokers.Get(view.MetadataRetention)).With("retention.bytes", brokers.Get("log.retention.bytes"))
	shared.OnlyProperty = shared.Configs.Get("retention.ms") != "" && typed.Get(view.MetadataRetention) == ""
	i := slices.IndexFunc(files.Topics, func(t inventory.Topic) bool { return t.Name == core.MetadataTopicName })
	if i < 0 {
		return shared
	}
	if _, hasOwn := files.Topics[i].Setting("retention.ms"); hasOwn || files.Topics[i].Live {
		shared.OnlyProperty = false
	}
	if files.Topics[i].Live { // without an override, it has the brokers' default
		shared.Configs = shared.Configs.With("retention.ms", link.Input(brokers).Text(conf.RetentionMs))
	}
	for _, s := range files.Topics[i].Settings {
		shared.Configs = shared.Configs.With(s.Key, readable(view.Pair{Key: s.Key, Value: s.Value}))
	}
	return shared
}

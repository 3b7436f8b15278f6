package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// MetadataSettings returns the configs that the user has specified for __remote_log_metadata, without its name.
func (in *Input) MetadataSettings() (own conf.Edits) {
	for _, p := range in.Settings {
		if p.Topic == core.MetadataTopicName {
			own = own.With(p.Key, p.Value)
		}
	}
	if in.stated == nil {
		return own
	}
	for _, row := range link.TieredList.Parse(in.checks.tieredTopics) {
		if strings.TrimSpace(row[link.NameColumn]) == core.MetadataTopicName {
			own = link.Override(link.PairsOf(own), link.TieredList.Settings(row)).Edits()
		}
	}
	return own.Only("retention.ms", "retention.bytes", "cleanup.policy") // a row has further columns
}

// hasMetadataProperty reports whether [effect.MetadataRetention] is from a broker's file. A typed one stands for the topic's own value.
func (in *Input) hasMetadataProperty() bool {
	if in.HasMainTopic {
		return in.checks.origins.Lists(link.Inherited, effect.MetadataRetention)
	}
	isProperty := func(b inventory.Setting) bool { return b.Key == effect.MetadataRetention }
	return !in.Settings.Has(effect.MetadataRetention) && slices.ContainsFunc(in.Inventory.Broker, isProperty)
}

// WithoutMetadataSettings removes the settings of __remote_log_metadata from an input.
func WithoutMetadataSettings(in *Input) {
	in.Settings = slices.DeleteFunc(slices.Clone(in.Settings), func(p conf.Edit) bool { return p.Topic == core.MetadataTopicName })
}

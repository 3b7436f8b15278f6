package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
)

const metadataScope = calc.MetadataTopicName + ":"

// MetadataSettings returns the configs that the user has specified for __remote_log_metadata, without its name.
func (s *Scenario) MetadataSettings() (own link.Pairs) {
	for _, p := range s.Settings {
		if key, named := strings.CutPrefix(p.Key, metadataScope); named {
			own = own.With(key, p.Value)
		}
	}
	if s.link == nil {
		return own
	}
	for _, row := range link.TieredList.Parse(s.link.options.Get(link.TieredTopics)) {
		if strings.TrimSpace(row[link.NameColumn]) == calc.MetadataTopicName {
			own = link.Override(own, link.TieredList.Settings(row))
		}
	}
	return own.Only("retention.ms", "retention.bytes", "cleanup.policy") // a row has further columns
}

// WithoutMetadataSettings removes the settings of __remote_log_metadata from an input.
func WithoutMetadataSettings(in *Input) {
	in.Settings = slices.DeleteFunc(slices.Clone(in.Settings), func(p calc.Pair) bool { return strings.HasPrefix(p.Key, metadataScope) })
}

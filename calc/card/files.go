package card

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// showsCluster reports whether the view is about all topics alike, and selects none.
func (b *builder) showsCluster() bool { return b.View == Sizing || b.View == Cluster }

// showsAllTopics reports whether the view's verdict is about all topics of a link.
func (b *builder) showsAllTopics() bool { return b.showsCluster() || b.View == Service }

// addFiles makes the card answer for files, with the options of a state. It returns the state for the caption and the link.
func (b *builder) addFiles(files *fleet.Input, state link.State, changes link.Pairs) (link.State, error) {
	b.changes = slices.Clone(changes)
	options := state.Options.Only(slices.Concat(OptionsOf(b.View), brokerOptions)...)
	in := answer.Input{Inventory: files.Inventory, Topics: files.Topics, Settings: link.PairsOf(files.Settings), Service: options.Get(link.Service), Progress: b.progress}
	for _, f := range files.Files {
		in.Files = append(in.Files, inventory.Source(f))
	}
	if !b.showsCluster() && len(in.Topics) > 0 {
		in.Topic, in.Topics = in.Topics[0], nil
		if b.View == Service || b.View == Metadata { // these checks select no topic themselves
			nameTopic(in.Settings, in.Topic)
			nameTopic(b.changes, in.Topic)
		}
	}
	in.Settings = slices.Concat(in.Settings, options.Only(link.SizingKeys...).Without(link.SolveFor, "spread", scenario.TodayOption),
		options.Only("volumes").With(scenario.TodayKey, options.Get(scenario.TodayOption)))
	inLink := scenario.Request{Input: *files, Selected: in.Topic, ServiceID: in.Service, KafkaDefaults: b.View == Service}
	inLink.Topics, inLink.Settings = in.Topics, slices.DeleteFunc(link.Pairs(in.Settings).Edits(), func(p conf.Edit) bool {
		return b.View == Metadata && p.Topic == core.MetadataTopicName
	})
	if in.Service != "" {
		in.Settings = append(in.Settings, options.Only(link.InstanceKeys...).Without(link.Service, link.ServiceTopics, "volumes")...)
	}
	if b.files, b.unlinked = &in, true; b.showsCluster() {
		return state, nil
	}
	linked := scenario.Load(inLink)
	if len(b.changes) > 0 {
		linked = linked.With(nil, b.changes.Edits())
	}
	l, _, err := linked.Link() // the question reports the problems
	b.unlinked = err != nil || l.Lost != nil
	if in.Topic != "" && !slices.ContainsFunc(l.Topics, func(t link.FurtherTopic) bool { return t.Name == in.Topic }) {
		if _, err := b.load().Topic(b.ctx); err != nil { // it explains why the topic was not found
			return state, err
		}
	}
	return b.stateOf(l, state), nil
}

// nameTopic makes the topic settings among some settings apply to one topic.
func nameTopic(settings []core.Pair, topic string) {
	for i, p := range settings {
		if link.IsTopicSetting(p.Key) {
			settings[i].Key = topic + ":" + p.Key
		}
	}
}

// stateOf returns a link with the selected topic as its main one. The options of typed override it.
func (b *builder) stateOf(l scenario.Link, typed link.State) (state link.State) {
	main := max(0, slices.IndexFunc(l.Topics, func(t link.FurtherTopic) bool { return t.Name == b.files.Topic }))
	// The other topics matter to the size of one only if they share a disk or a broker.
	alone := b.View != Service && b.View != Metadata && cmp.Or(l.Shared.Get("brokers"), l.Shared.Get("disk")) == ""
	var rows []link.Topic
	for i, t := range l.Topics {
		if i != main && !alone {
			rows = append(rows, link.MoreList.NewTopic(t.Name, slices.Concat(t.Settings, t.Origins.Without(link.Today))))
		}
	}
	pairs := slices.Concat(l.Shared, l.Topics[main].Settings, l.Topics[main].Origins.Without(link.Today)).With(link.MoreTopics, link.MoreList.Format(rows))
	if rows != nil {
		pairs = pairs.With("topic.name", l.Topics[main].Name)
	}
	if b.View == Metadata {
		pairs = link.Override(pairs, typed.Pairs().Only(metadataRetention))
	}
	for _, p := range link.Override(pairs, typed.Options.Without("volumes")) {
		if link.IsOption(p.Key) {
			state = state.With(p.Key, p.Value)
		} else {
			_ = state.Settings.Set(p.Key, p.Value) // the question reports invalid values
		}
	}
	return state
}

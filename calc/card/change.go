package card

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file writes [Source.Changes] into a link, so that the card's link opens what its picture shows.

// changed returns a link after some changes.
func (b *builder) changed(today link.State, changes link.Pairs) (link.State, error) {
	settings := today.Pairs()
	for _, row := range core.Settings() {
		if typed, given := today.Settings.Given(row.Key); given && typed != "" { // even a default overrides the brokers' value
			settings = settings.With(row.Key, typed)
		}
	}
	_, shared := link.SplitSettings(settings)
	_, sharedChanges := link.SplitSettings(changes)
	topicNames := []string{link.MainTopicName(settings)}
	own := changesFor(topicNames[0], changes, true)
	settings = b.remeasured(settings, nil, today.Options, own)
	after := link.State{Settings: link.Input(link.WithKeys(applied(settings, own))), Options: today.Options}

	for _, list := range link.Lists {
		rows := list.Parse(today.Options.Get(list.Key))
		for i, row := range rows {
			name := strings.TrimSpace(row[link.NameColumn])
			topicNames = append(topicNames, name)
			own, _ := link.SplitSettings(changesFor(name, changes, b.showsAllTopics()))
			if all := slices.Concat(own, sharedChanges); len(all) > 0 {
				rows[i] = list.NewTopic(name, applied(b.remeasured(list.Settings(row), shared, today.Options, all), own))
				after.Options = after.Options.With(list.Key, list.Format(rows))
			}
		}
	}
	for _, p := range changes {
		switch topic, key, scoped := names.CutTopic(p.Key); {
		case scoped && !slices.Contains(topicNames, topic):
			return after, fmt.Errorf("unknown topic %.60q; use %s", topic, textfmt.Clip(core.Printable(textfmt.Or(topicNames)), 200))
		case scoped && !link.IsTopicSetting(key):
			return after, fmt.Errorf("%.60q applies to all topics; remove the topic's name", key)
		}
	}
	return after, nil
}

// changesFor returns the changes that name a topic, without that name. With unnamed, it adds those that name none.
func changesFor(topic string, changes link.Pairs, unnamed bool) (own link.Pairs) {
	for _, p := range changes {
		if key, named := strings.CutPrefix(p.Key, topic+":"); named || unnamed && !names.HasTopic(key) {
			own = append(own, core.Pair{Key: key, Value: p.Value})
		}
	}
	return own
}

func applied(settings, changes link.Pairs) link.Pairs {
	if len(changes.Only(sizeKeys...)) > 0 {
		settings = settings.Without(sizeKeys...)
	}
	return slices.DeleteFunc(slices.Clone(link.Override(settings, changes)), isUnset)
}

func isUnset(p core.Pair) bool { return p.Value == "" }

var sizeKeys = []string{"topic.size", "partition.size"}

// remeasured returns the settings of a topic in a form that keeps its throughput after some changes. A measured size or age
// describes today's log, and would imply another throughput with other settings. shared are the settings that it inherits.
func (b *builder) remeasured(own, shared, options, changes link.Pairs) link.Pairs {
	if len(own.Only(keyset.Measurement...)) == 0 || len(changes.Only(keyset.Measurement...)) > 0 {
		return own
	}
	settings := slices.Concat(shared, own.Without(link.PasteKeys...))
	today, err := answer.LoadLink(settings, options.Only(link.InstanceKeys...), b.progress).Topic(b.ctx)
	if err != nil { // only the changes complete the settings, or the card reports the problem
		return own
	}
	before, after := today.Input, link.Input(applied(settings, changes))
	changes = slices.DeleteFunc(changes.Without("brokers", "disk", "horizon", "topic.name"), func(p core.Pair) bool {
		return isCurrent(before, p)
	})
	was, wasErr := core.NewScenario(before)
	now, nowErr := core.NewScenario(after)
	if len(changes) == 0 || wasErr != nil || nowErr != nil {
		return own
	}
	hasSize, log := len(own.Only(sizeKeys...)) > 0, now.Log()
	judgesDisks := b.showsAllTopics() || after.IsSet(conf.Disk)
	isIdle := before.HasThroughput() && was.MeanBytes(units.Day) == 0 // so only today's data can be drawn
	if hasSize && (judgesDisks || isIdle) && len(changes.Without("retention.ms")) == 0 && !log.RemoteStorage {
		// A link can hold this change exactly, so the disks start with today's data.
		return link.Override(link.Pairs{{Key: cluster.MeasuredRetention, Value: before.Text(conf.RetentionMs)}}, own)
	}
	restated := own.Without(keyset.Measurement...)
	if isIdle || !log.Delete || log.RetentionMs < 0 && log.RetentionBytes < 0 { // today's data stays
		restated = append(restated, own.Only(sizeKeys...)...)
	}
	if before.HasThroughput() && !after.HasThroughput() {
		restated = restated.With("topic.produce", rateText(was.TopicRate(), own))
		b.inferred = true
	}
	return restated
}

// isCurrent reports whether an input already has a value, in any notation.
func isCurrent(in core.Input, p core.Pair) bool {
	was, known := in.KafkaValue(p.Key)
	now, _ := link.Input(link.Pairs{p}).KafkaValue(p.Key)
	return known && was == now || in.IsSetByName(p.Key) && in.Get(p.Key) == p.Value
}

// rateText writes a throughput with at least four digits, in the units of a topic's settings, which select those of the answer.
func rateText(rate units.Rate, settings link.Pairs) string {
	step, sizeUnits := int64(1000), []string{"B", "kB", "MB", "GB"} //text:no
	if unitsOf(settings) == format.Binary {
		step, sizeUnits = 1024, []string{"B", "KiB", "MiB", "GiB"} //text:no
	}
	daily := rate.Scaled(int64(units.Day/units.Second), 1).PerSecond()
	for ; daily >= 1000*step && len(sizeUnits) > 1; sizeUnits = sizeUnits[1:] {
		daily = (daily + step/2) / step
	}
	return fmt.Sprintf("%d%s/d", daily, sizeUnits[0]) //text:no
}

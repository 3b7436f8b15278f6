package request

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// Sizing returns the question for the scenario's topics. The settings must be valid. Without [link.SolveFor], it asks for
// the disk size, or for the throughput if there is a disk size and no topic has a throughput or a measured size.
//
// A lone topic without a throughput or a measured size gets an example throughput, unless that is solved for or its size
// limit decides the question. Assumed then lists produce, and the result is no prediction.
func Sizing(settings, options link.Pairs) sizing.Request {
	target := sizing.Target(cmp.Or(options.Get(link.SolveFor), string(defaultTarget(settings, options))))
	main, _ := calc.NewScenario(Input(settings, options))
	_, limited := limit.OfReplica(main.Log())
	return sizingFor(target, target == sizing.Retention || !limited && target != solver.Throughput, settings, options)
}

// defaultTarget returns what a link without [link.SolveFor] asks for.
func defaultTarget(settings, options link.Pairs) sizing.Target {
	hasVolume := func(t link.FurtherTopic) bool {
		return len(t.Settings.Only(slices.Concat(throughputKeys, sizeKeys)...)) > 0
	}
	if settings.Get("disk") == "" || hasVolume(link.FurtherTopic{Settings: settings}) || slices.ContainsFunc(link.FurtherTopics(options), hasVolume) {
		return sizing.Disk
	}
	return solver.Throughput
}

// sizingFor returns the question for a target. example gives a lone topic the example throughput if it has neither a
// throughput nor a measured size.
func sizingFor(target sizing.Target, example bool, settings, options link.Pairs) (r sizing.Request) {
	in := Input(settings, options)
	main, _ := calc.NewScenario(in)
	r = sizing.Request{For: target, Service: options.Get(link.Service), IgnoreSolved: true}
	own, shared := link.SplitSettings(settings.Without("topic.name"))
	r.Settings = slices.Concat(shared, scenario.BrokersOfLink(options), options.Only(link.MaxUsage, link.Survive, link.DiskPrice))
	if r.Service != "" {
		r.Settings = append(r.Settings, options.Only(link.InstanceKeys...).Without(link.Service, link.ServiceTopics, "volumes")...)
	}
	// A topic with its own retention time would not be solved for, but a measured size needs today's to be explained.
	if r.For == sizing.Retention && (hasThroughput(in) || !hasSize(in)) {
		own = own.Without(solvedRetentionKey(main))
	}
	r.Assumed = in.Assumed()
	if example && !hasThroughput(in) && !hasSize(in) && options.Get(link.MoreTopics) == "" {
		own = own.With("produce", main.Input().Get("produce"))
		r.Assumed = append(r.Assumed, slices.DeleteFunc(main.Assumed(), func(a calc.Assumption) bool { return a.Key != "produce" })...)
	}
	listed := slices.ContainsFunc(r.Assumed, func(a calc.Assumption) bool { return a.Key == "retention.ms" })
	if target == solver.Throughput && r.Service == "" && main.Log().Delete && !listed && !in.IsSet("retention.ms") && !in.IsSet("local.retention.ms") {
		r.Assumed = append(r.Assumed, calc.Assumption{Key: "retention.ms", Value: in.Get("retention.ms"), Why: "No retention time was specified."})
	}

	brokers := main.ReplicationFactor()
	for _, t := range append([]link.FurtherTopic{{Name: link.MainTopicName(settings), Settings: own}}, link.FurtherTopics(options)...) {
		r.Topics = append(r.Topics, t.Name)
		for _, p := range t.Settings {
			r.Settings = append(r.Settings, calc.Pair{Key: t.Name + ":" + p.Key, Value: p.Value})
		}
		replicas, _ := strconv.ParseInt(t.Settings.Get("replication.factor"), 10, 16)
		brokers = max(brokers, replicas)
	}
	if r.For != sizing.Brokers && settings.Get("brokers") == "" {
		racks, _ := strconv.ParseInt(strings.TrimSpace(options.Get(link.Racks)), 10, 16)
		count := strconv.FormatInt(max(brokers, racks, 3), 10)
		r.Settings = append(r.Settings, calc.Pair{Key: "brokers", Value: count})
		r.Assumed = append(r.Assumed, calc.Assumption{Key: "brokers", Value: count, Why: "No broker count was specified."})
	}
	return r
}

// solvedRetentionKey returns the setting that limits how long the main topic's data stays on the brokers.
func solvedRetentionKey(s calc.Scenario) string {
	if s.Log().RemoteStorage && s.Input().Get("remote.log.copy.disable") != "true" {
		return "local.retention.ms"
	}
	return "retention.ms"
}

// SizingField returns the field of the page for a problem of a request from [Sizing]: a setting, an option, or
// a [link.FieldName] of [link.MoreList].
func SizingField(r *sizing.Request, topic, key string) string {
	if name, setting, scoped := strings.Cut(key, ":"); scoped {
		topic, key = name, setting
	}
	row := slices.Index(r.Topics[1:], topic)
	if row < 0 || topic == "" && key != "topic.name" {
		return key
	}
	columns := link.MoreList.AllColumns()
	column := slices.Index(columns, key)
	switch {
	case key == "topic.name":
		column = 0
	case column < 0:
		column = len(columns) - 1 // the overrides
	}
	return link.FieldName(link.MoreTopics, row, column)
}

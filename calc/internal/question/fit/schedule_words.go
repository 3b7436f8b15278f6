package fit

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file has the words and the loss of every kind of step. TestEveryStepHasWords fails for a kind that it lacks.
//
// Two losses need no entry here. Package effect knows those of settings, and the simulation finds a partition without a replica.

// verb is one of [core.StepVerbs]. Its words have [ofTopics] as %[1]s, and the argument as %[2]s.
type verb struct {
	does     string
	bare     string // without an argument
	deletes  string // keepsAll, or the records
	isOffset bool   // the argument is no time
}

// keepsAll must be chosen, so that no new action counts as harmless by default.
const keepsAll = "-"

//text:yes
var verbs = map[string]verb{
	"delete-topic":              {bare: "all partitions%[1]s are deleted", deletes: "deletes all records%[1]s"},
	"delete-records":            {does: "the records%[1]s below offset %[2]s are deleted", deletes: "deletes records%[1]s below offset %[2]s", isOffset: true},
	"restart":                   {does: "the broker%[1]s restarts, and is down for %[2]s", bare: "the broker%[1]s restarts", deletes: keepsAll},
	"high-watermark":            {does: "the high watermark%[1]s stops at offset %[2]s", deletes: keepsAll, isOffset: true},
	"hold-high-watermark":       {bare: "the high watermark%[1]s stops", deletes: keepsAll},
	"follow-high-watermark":     {bare: "the high watermark%[1]s advances again", deletes: keepsAll},
	"record-timestamp":          {does: "one record%[1]s has a timestamp that is off by %[2]s", deletes: keepsAll},
	"copied-to":                 {does: "the log%[1]s counts as uploaded up to offset %[2]s", deletes: keepsAll, isOffset: true},
	"copy-every":                {does: "the closed segments%[1]s are uploaded every %[2]s", deletes: keepsAll},
	"remote-down":               {does: "the remote storage%[1]s is down for %[2]s", bare: "the remote storage%[1]s goes down", deletes: keepsAll},
	"remote-up":                 {bare: "the remote storage%[1]s is available again", deletes: keepsAll},
	"hold-last-stable-offset":   {bare: "an open transaction stops the last stable offset%[1]s", deletes: keepsAll},
	"follow-last-stable-offset": {bare: "the last stable offset%[1]s advances again", deletes: keepsAll},
}

// topicStepInWords says what a step does to some topics. of is their [ofTopics].
func topicStepInWords(w brief.Words, step core.ScheduledChange, of string) brief.Part {
	var settings []brief.Part
	for _, p := range step.Sets {
		settings = append(settings, w.Say("the %s%s becomes %s", brief.SettingInWords("", p.Key), of, core.Printable(brief.ValueInWords(p.Key, p.Value))))
	}
	switch v := verbs[step.Verb]; {
	case settings != nil:
		return w.Join(", ", settings...)
	case step.Argument == "":
		return w.Say(v.bare, of)
	case v.isOffset:
		return w.Say(v.does, of, core.Printable(step.Argument))
	default:
		return w.Say(v.does, of, core.Printable(brief.ValueInWords("", step.Argument)))
	}
}

// lossOfTopics words a loss. of is the [ofTopics] of those that have it.
type lossOfTopics func(w brief.Words, of string) brief.Part

// lossOfVerb returns nil for an action that keeps all records.
func lossOfVerb(step core.ScheduledChange) lossOfTopics {
	deletes := verbs[step.Verb].deletes
	if step.Verb == "" || deletes == keepsAll {
		return nil
	}
	return func(w brief.Words, of string) brief.Part { return w.Say(deletes, of, core.Printable(step.Argument)) }
}

// lossOfSettings returns nil unless a change deletes records that the settings before it keep.
func lossOfSettings(e effect.Effect) lossOfTopics {
	if e.Loss != effect.Retained {
		return nil
	}
	worst := e.Changes[0]
	return func(w brief.Words, of string) brief.Part {
		switch value := brief.ValueInWords(worst.Key, worst.After); {
		case worst.Key == "retention.ms" && worst.Before == effect.Unknown:
			return w.Say("deletes any records%s older than %s", of, value)
		case worst.Key == "retention.ms":
			return w.Say("deletes records%s older than %s", of, value)
		case worst.Key == "retention.bytes":
			return w.Say("deletes any records%s beyond %s per partition", of, value)
		}
		return w.Say("deletes records%s: %s", of, advice.LossClause(e))
	}
}

// missingReplicas says what follows the failure of a log directory. Kafka does not replace its replicas by itself.
func missingReplicas(w brief.Words) brief.Part {
	return w.Say("the replicas of a failed log directory are not replaced, so they are missing from these figures. " +
		"They can return to a new disk or to the broker's other log directories, or to other brokers by a reassignment")
}

// clusterStepInWords says what a step of a description does, and which records it deletes. loss may be nil. does is nil for a
// [cluster.Set], which is a step of its topics.
func clusterStepInWords(w brief.Words, c cluster.Change) (does, loss brief.Part) {
	topic := func(name string) string { return cluster.TopicList([]string{name}) }
	unless := func(moves bool, lost brief.Part) brief.Part {
		if moves {
			return lost
		}
		return w.Say("%s, and its replicas are not replaced", lost)
	}
	switch do := c.Do.(type) {
	case cluster.Traffic:
		factor := strings.TrimSuffix(strconv.FormatInt(do.Num, 10)+"/"+strconv.FormatInt(do.Den, 10), "/1")
		if does = w.Say("the throughput is multiplied by %s", factor); do.Topic != "" {
			does = w.Say("the throughput of %s is multiplied by %s", topic(do.Topic), factor)
		}
	case cluster.Create:
		t := &do.Topic
		does = w.Say("%s is created with %s", topic(t.Name), textfmt.Count(t.Partitions, "partition", "partitions"))
		if !t.Produce.Zero() {
			does = w.Say("%s and %s", does, brief.ValueInWords("topic.produce", t.Produce.ShortText()))
		}
	case cluster.AddPartitions:
		does = w.Say("%s gets %s", topic(do.Topic), textfmt.Count(do.N, "more partition", "more partitions"))
	case placement.DeleteTopic:
		does, loss = w.Say("%s is deleted", topic(do.Topic)), w.Say("deletes all records of %s", topic(do.Topic))
	case placement.LoseBroker:
		does = unless(do.Move, w.Say("broker %d is lost", do.Broker))
	case placement.LoseRack:
		does = unless(do.Move, w.Say("rack %s is lost", core.Printable(do.Rack)))
	case placement.FailDir:
		does = w.Say("log directory %s of broker %d fails", core.Printable(do.Path), do.Broker)
	case placement.AddBroker:
		does = w.Say("broker %d is added", do.Broker.ID)
	case placement.AddDir:
		if does = w.Say("broker %d gets the log directory %s", do.Broker, core.Printable(do.Dir.Path)); do.Dir.Size > 0 {
			does = w.Say("%s of %s", does, do.Dir.Size)
		}
	case placement.MoveLog:
		does = w.Say("partition %s moves to %s on broker %d", core.Printable(do.Partition.String()), core.Printable(do.Path), do.Broker)
	case placement.Reassign:
		var ids []string
		for _, id := range do.Replicas {
			ids = append(ids, strconv.Itoa(int(id)))
		}
		does = w.Say("partition %s moves to %s %s", core.Printable(do.Partition.String()), textfmt.Plural(len(ids), "broker", "brokers"), textfmt.And(ids))
	}
	if c.Throttle > 0 {
		does = w.Say("%s, with copies at %s per second", does, w.Units.Size(units.Bytes(c.Throttle)))
	}
	return does, loss
}

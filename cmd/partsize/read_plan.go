package main

import (
	"fmt"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// readPlan returns the rows of a saved plan as those of a spreadsheet, and its other values as notes.
func readPlan(s inventory.Source) (*inventory.Document, error) {
	plan, err := answer.DecodeDocument(s.Name, s.Data)
	if err != nil {
		return &inventory.Document{Format: kafkaconf.FormatJSON, Err: err}, bad("", "%v", err)
	}
	plan = plan.Resolved()
	var topics []kafkaconf.TopicSettings
	workloads := map[string]map[string]string{}
	for _, row := range plan.Topics {
		topic, workload := splitRow(row)
		topics = append(topics, topic)
		workloads[topic.Name] = workload
	}
	config := kafkaconf.Assemble(kafkaconf.FormatJSON, nil, topics, kafkaconf.Options{})
	for _, p := range link.Override(plan.Today, plan.Cluster).With("question", plan.Question) {
		config.Notes = append(config.Notes, kafkaconf.Notice{Text: fmt.Sprintf("the plan has %s=%s", p.Key, p.Value)})
	}
	if plan.Baseline != nil {
		config.Notes = append(config.Notes, kafkaconf.Notice{Text: "the plan is a change to a running cluster, whose values of today are not shown"})
	}
	for _, f := range plan.Files {
		config.Notes = append(config.Notes, kafkaconf.Notice{Text: fmt.Sprintf("the plan also uses parts of %s that are not shown", f.Name)})
	}
	return &inventory.Document{Format: kafkaconf.FormatJSON, Config: config, Detail: workloads}, nil
}

// splitRow returns the counts and configs of a topic in Kafka's notation, and its other settings as typed.
func splitRow(row answer.DocumentRow) (kafkaconf.TopicSettings, map[string]string) {
	topic, workload := kafkaconf.TopicSettings{Name: row.Label()}, map[string]string{}
	for _, p := range link.Override(row.Today, row.Settings) {
		setting, _, known := core.SettingOf(p.Key)
		switch count, err := units.ParseCount(p.Value); {
		case p.Key == "partitions" && err == nil:
			topic.Partitions = &count
		case p.Key == "replication.factor" && err == nil:
			topic.Replication = &count
		case known && setting.Own:
			workload[p.Key] = p.Value
		default:
			var in core.Input
			if setting.Key == p.Key && in.Set(p.Key, p.Value) == nil {
				p.Value, _ = in.KafkaValue(p.Key)
			}
			topic.Settings = append(topic.Settings, kafkaconf.Setting{Key: p.Key, Value: p.Value})
		}
	}
	return topic, workload
}

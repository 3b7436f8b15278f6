package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/internal/declaration"
)

// configExport is the change of a topic, with the files that may declare the topic.
type configExport struct {
	*answer.TopicChange
	brokers      []inventory.Setting // the broker configs in the files
	files        declaration.Files
	fromDefaults bool
	declared     map[string]bool // the topics that the files may declare
}

// write returns the change in a format.
func (e *configExport) write(format export.Format) export.Output {
	var d *declaration.Declaration
	if e.Read != nil && e.declared[e.Read.Name] && (e.Read.Name == e.Name || e.Read.Name == "") {
		d = declaration.Find(e.files, e.Read.Name)
	}
	var o export.Output
	switch {
	case d == nil, format == export.Properties, format == export.JSON:
		o = e.Diff(e.Before).Write(format)
	case format == export.Strimzi && (d.Tool == declaration.Strimzi || d.Tool == declaration.Operator),
		format == export.Terraform && d.Tool == declaration.Terraform:
		o = e.edit(d)
	default:
		o = e.Diff(e.Before).Write(format)
		warnOfDeclaration(&o, d, format)
	}
	if format == export.Properties {
		e.warnOfDynamicDefaults(&o)
	}
	return o
}

// warnOfDynamicDefaults makes lines of server.properties incomplete if the files show a dynamic config that overrides one.
func (e *configExport) warnOfDynamicDefaults(o *export.Output) {
	shown := e.brokers
	if e.Read != nil {
		shown = slices.Concat(shown, e.Read.Settings)
	}
	for _, changed := range e.Diff(e.Before).Settings {
		i := slices.IndexFunc(shown, func(s inventory.Setting) bool {
			row, _, _ := core.SettingOf(s.Key)
			return row.Key == changed.Key && s.Level != inventory.Static && s.Value != changed.After
		})
		if i < 0 || o.Text == "" {
			continue
		}
		dynamic := core.Pair{Key: shown[i].Key, Value: shown[i].Value}
		if shown[i].Inherited != nil {
			dynamic = *shown[i].Inherited
		}
		o.Incomplete = true
		o.Warnings = append(o.Warnings, shown[i].Prefix(fmt.Sprintf("The dynamic broker config %s=%s takes precedence over server.properties. "+
			"Change or delete it with kafka-configs.sh, or export the change for the topic.", dynamic.Key, dynamic.Value)))
	}
}

// edit returns the resource that declares the topic, with the change. If that is not safe, it lists what to change.
func (e *configExport) edit(d *declaration.Declaration) export.Output {
	before := e.Before
	// The resource needs every value that it lacks, whatever the baseline or the running topic has.
	for _, row := range core.Settings() {
		if value, declared := d.Values[row.Key]; declared && (e.fromDefaults || e.Overrides(row.Key)) {
			_ = before.Set(row.Key, value) // an invalid value counts as changed
		} else if !row.Own && e.Typed.Has(row.Key) {
			before.Reset(row.Key)
		}
		// A declared value that the running topic does not have yet is applied together with the edit.
		after, _ := e.After.KafkaValue(row.Key)
		if running, known := d.Running(row.Key); known && !row.Own && d.Values[row.Key] == after && after != "" {
			_ = before.Set(row.Key, running)
		}
	}
	if e.Read.Replication != nil {
		before.Put(conf.ReplicationFactor, e.Read.Replication.N)
	}
	_, hasPartitions := e.After.Given("partitions")
	if _, declared := d.Values[declaration.Partitions]; hasPartitions && e.Read.Partitions == nil && !declared && d.Tool == declaration.Strimzi {
		before.Put(conf.Partitions, 1) // any count is safe, because the operator rejects a decrease
	}
	change := e.Diff(before)
	ofTopic, ofMetadata := *change, *change
	ofTopic.Settings = slices.DeleteFunc(slices.Clone(change.Settings), isMetadataRetention)
	ofMetadata.Settings = slices.DeleteFunc(slices.Clone(change.Settings), func(s export.Setting) bool { return !isMetadataRetention(s) })
	o := ofTopic.Write(export.KafkaConfigs) // for its warnings, which apply to every way of making the change
	o.Text = ""
	if len(ofMetadata.Settings) > 0 {
		o.Incomplete = true
		o.Warnings = append(o.Warnings, fmt.Sprintf(`The retention of %[1]s is not included. Run "partsize export %[1]s:retention.ms=%[2]s".`,
			core.MetadataTopicName, ofMetadata.Settings[0].After))
	}

	var edits []core.Pair
	if from, to := partitionsOf(before), partitionsOf(e.After); from > 0 && to > from {
		edits = append(edits, core.Pair{Key: declaration.Partitions, Value: strconv.FormatInt(to, 10)})
	}
	for _, s := range change.Settings {
		if s.Scope == export.TopicScope && s.Remove {
			o.Incomplete, o.Warnings = true, append(o.Warnings, fmt.Sprintf("Remove %s from %s.", s.Key, d.Name))
		} else if s.Scope == export.TopicScope {
			edits = append(edits, core.Pair{Key: s.Key, Value: s.After})
		}
	}
	if edits == nil && !e.fromDefaults {
		return o
	}
	text, err := d.Edit(edits)
	if err != nil {
		o.Incomplete, o.Warnings = true, append(o.Warnings, d.Prefix(fmt.Sprintf("%s is not exported, because %v.", d.Name, err)))
		for _, line := range d.Lines(edits) {
			o.Warnings = append(o.Warnings, "For this topic, set "+line)
		}
		return o
	}
	if o.Text = text; d.Partial {
		o.Warnings = append(o.Warnings, d.Prefix(fmt.Sprintf("The output replaces only %s. Keep the rest of the file.", d.Name)))
	}
	e.reviewEdits(&o, d, edits)
	return o
}

// reviewEdits warns where applying an edited resource does more or less than the user has asked for.
func (e *configExport) reviewEdits(o *export.Output, d *declaration.Declaration, edits []core.Pair) {
	warn := func(text string) { o.Warnings = append(o.Warnings, d.Prefix(text)) }
	asked := e.Diff(e.Before).Settings
	var others []string
	for _, p := range edits {
		if p.Key != declaration.Partitions && !slices.ContainsFunc(asked, func(s export.Setting) bool { return s.Key == p.Key }) {
			others = append(others, p.Key+"="+p.Value)
		}
	}
	if others != nil {
		warn(fmt.Sprintf("%s also sets these values of the baseline: %s.", d.Name, strings.Join(others, " ")))
	}
	// Edit has refused a lower count, and an edit of the count has its own warning.
	isEdited := slices.ContainsFunc(edits, func(p core.Pair) bool { return p.Key == declaration.Partitions })
	declared, isDeclared := d.Values[declaration.Partitions]
	if running, known := d.Running(declaration.Partitions); known && isDeclared && !isEdited && running != declared {
		warn(fmt.Sprintf("%s also raises the running topic's partition count from %s to %s, which cannot be undone.", d.Name, running, declared))
	}
	if configs := d.MayRemove(edits); configs != nil {
		warn(fmt.Sprintf("The running topic has %s. If these are config overrides, applying %s removes them. Specify them to keep them.",
			strings.Join(configs, " "), d.Name))
	}
	if d.Ignored {
		o.Incomplete = true
		warn(fmt.Sprintf("Strimzi's Topic Operator does not apply %s, because it is paused or not managed.", d.Name))
	}
}

const metadataRetention = "rlmm.config.remote.log.metadata.topic.retention.ms"

func isMetadataRetention(s export.Setting) bool { return s.Key == metadataRetention }

// partitionsOf returns the partition count that an input specifies, or 0.
func partitionsOf(in core.Input) int64 {
	if _, given := in.Given("partitions"); !given {
		return 0
	}
	text, _ := in.KafkaValue("partitions")
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n
	}
	return 0
}

// warnOfDeclaration warns that an output changes a topic that another tool manages.
func warnOfDeclaration(o *export.Output, d *declaration.Declaration, format export.Format) {
	var warning string
	switch {
	case o.Text == "":
		return
	case format != export.KafkaConfigs && format != "text":
		warning = "This file already declares the topic. Manage it with one tool only, or each reverts the other's changes."
	case !d.Reverts:
		warning = fmt.Sprintf("The tool that applies this file can revert the command. Make the same change to %s.", d.Name)
	case d.Tool == declaration.Strimzi:
		o.Incomplete = true
		warning = fmt.Sprintf("Strimzi's Topic Operator reverts this command. Use --format strimzi to change %s.", d.Name)
	default:
		o.Incomplete = true
		warning = fmt.Sprintf("The next terraform apply reverts this command. Use --format terraform to change %s.", d.Name)
	}
	o.Warnings = append(o.Warnings, d.Prefix(warning))
}

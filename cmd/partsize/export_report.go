package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
)

// This file exports the answer to a question as a report.

// changedTopic is [terminal.changed] for an export. Without topics to select from, --topic names the topic.
func (t *terminal) changedTopic(source *inputFlags, in *answer.Input, changes []string) (before, after *answer.Scenario) {
	before, after = t.changed(source, *in, changes)
	if inv := after.Inventory(); in.Topic == "" || len(inv.Topics)+len(inv.Rates) > 0 || source.hasDescription() {
		return before, after
	}
	unselected := *in
	unselected.Topic = ""
	if needsTopic(answer.Load(unselected)) { // several topics were typed
		return before, after
	}
	in.Settings = append([]calc.Pair{{Key: "topic.name", Value: in.Topic}}, in.Settings...)
	in.Topic = ""
	return t.changed(source, *in, changes)
}

// exportReport writes the report of a topic. Without --with, the baseline is the files, unless there is to be none.
func (t *terminal) exportReport(source *inputFlags, baseArgs, changes []string, noBaseline bool, site string) error {
	in := t.input(source, baseArgs)
	before, after := t.changedTopic(source, &in, changes)
	if len(changes) == 0 && len(in.Files) > 0 && !noBaseline {
		before = asInFiles(in)
	}
	changed, _ := after.Topic(context.Background()) // the question reports its problems
	baseline, invalid := before.Topic(context.Background())
	state := link.State{Settings: changed.Input, Options: changed.Options}
	fragment := link.State{Settings: baseline.Input}.String()
	var o export.Output
	var q answer.Question = answer.Partition{}
	asked := after
	switch {
	case invalid != nil && len(changes) == 0:
		o.Warnings = []string{"The baseline cannot be simulated, so the report has no comparison."}
	case len(changes) > 0 || fragment != (link.State{Settings: changed.Input}).String():
		asked, q = before, answer.Compare{With: after}
		state = state.With(link.Baseline, cmp.Or(fragment, "v=1"))
	}
	a, err := t.ask(asked, q, "text")
	if err != nil {
		return err
	}
	var unknown []string
	for _, assumed := range changed.Input.Assumed() {
		unknown = append(unknown, assumed.Key)
	}
	state = state.With(link.Unknown, strings.Join(unknown, ","))
	r := a.Report()
	typed, _ := splitArguments(changes)
	r.Inputs = slices.DeleteFunc(r.Inputs, func(p calc.Pair) bool { return !changed.FromFile(p.Key) })
	r.Inputs = slices.Concat(inputsOf(in), typed, r.Inputs)
	if changed.Read != nil && changed.Read.Name != "" {
		r.Title = "Disk usage of topic " + changed.Read.Name
	}
	switch {
	case link.Pairs(in.Settings).Get("disk.used") != "": // the link would open a topic that nobody has
	case len(state.String()) <= link.MaxSize:
		r.URL = export.URL(site, state)
	default:
		o.Warnings = append(o.Warnings, "The input is too long for a link, so the report has none.")
	}
	o.Text = r.Markdown()
	return t.writeExport(o)
}

// asInFiles returns the scenario with the Kafka settings of the files alone. It keeps the workload, which is not a change.
func asInFiles(in answer.Input) *answer.Scenario {
	typed := in.Settings
	in.Settings = nil
	files, _ := answer.Load(in).Topic(context.Background()) // an invalid value is one of the files too
	for _, p := range typed {
		key, _, _ := readSetting(p) // the question reports an invalid value
		row, synonym, isSetting := calc.SettingOf(key)
		_, inFiles := files.Input.Given(row.Key)
		isChange := !row.Own || synonym != nil || inFiles && len(row.Inherits) > 0
		if !isSetting || !isChange {
			in.Settings = append(in.Settings, p)
		}
	}
	return answer.Load(in)
}

// misplacedFlags returns an error for each flag that a format for all topics does not take. further are flags that it takes too.
func misplacedFlags(source *inputFlags, format string, further ...string) error {
	var misplaced []error
	source.flags.Visit(func(f *flag.Flag) {
		if !slices.Contains(append(further, "format", "config", "horizon", "series", "series-scope", "service"), f.Name) {
			misplaced = append(misplaced, bad("remove the flag", "--%s does not apply to --format %s", f.Name, format))
		}
	})
	return errors.Join(misplaced...)
}

// exportCluster writes the report of a cluster.
func (t *terminal) exportCluster(source *inputFlags, args []string, hasChanges bool) error {
	const format = "cluster-md"
	err := misplacedFlags(source, format)
	if hasChanges {
		err = errors.Join(bad("specify the settings without --with", "--with does not apply to --format %s", format), err)
	}
	if err != nil {
		return err
	}
	in := t.input(source, args)
	s := answer.Load(in)
	a, err := t.ask(s, answer.Cluster{}, "text")
	if err != nil {
		return err
	}
	r := a.Report()
	r.Inputs = inputsOf(in)
	return t.writeExport(export.Output{Text: r.Markdown()})
}

// inputsOf lists the files, the service and the settings of a report as they were typed.
func inputsOf(in answer.Input) (all []calc.Pair) {
	for _, f := range in.Files {
		all = append(all, calc.Pair{Key: "file", Value: f.Name})
	}
	if in.Service != "" {
		all = append(all, calc.Pair{Key: "service", Value: in.Service})
	}
	return append(all, in.Settings...)
}

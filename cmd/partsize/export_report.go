package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/report"
)

// This file selects the question whose report an export prints.

// exportReport writes the report of a change, or else that of the topic or the cluster. Unlike a question, it exits with 0 for any answer.
func (t *terminal) exportReport(source *inputFlags, e *changeExport, format, site string) error {
	in := e.in
	today, _ := changedTopic(&in, e.change)
	q := &inquiry{input: in, format: "md", ask: askingPartition(report.Outline)}
	switch saved := today.Question(); {
	case e.hasWith():
		q = comparing(in, e.change, "md")
	case format == "cluster-md":
		if err := misplacedFlags(source, format, "site"); err != nil {
			return err
		}
		q.ask = asking(savedFit(today, 0))
	case saved != nil && in.Topic == "":
		q.ask = sizeChoice{size: answer.Size{FirstScreen: true}}.ask
	case len(in.Files) > 0 && !e.fromDefaults:
		q = cmp.Or(t.comparingWithFiles(in), q)
	}
	q.site = site
	if err := t.print(q); !errors.Is(err, errFindings) {
		return err
	}
	return nil
}

// comparingWithFiles returns the inquiry whose change is the Kafka settings of an input, and whose baseline is its files. Both sides have
// the workload. It is nil without such settings, or if only they make the files valid.
func (t *terminal) comparingWithFiles(in answer.Input) *inquiry {
	typed, change := in.Settings, &answer.Input{}
	in.Settings = nil
	files, _ := answer.Load(in).Topic(context.Background()) // an invalid value is one of the files too
	for _, p := range typed {
		key, _, _ := readSetting(p) // the question reports an invalid value
		row, synonym, isSetting := core.SettingOf(key)
		_, inFiles := files.Input.Given(row.Key)
		if isSetting && (!row.Own || synonym != nil || inFiles && len(row.Inherits) > 0) {
			change.Settings = append(change.Settings, p)
		} else {
			in.Settings = append(in.Settings, p)
		}
	}
	if change.Settings == nil {
		return nil
	}
	baseline := answer.Load(in)
	if _, err := baseline.Topic(context.Background()); err != nil && !needsTopic(baseline) {
		t.warn([]string{"The baseline cannot be simulated, so the report has no comparison."})
		return nil
	}
	return comparing(in, change, "md")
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

package engine

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

func init() {
	handle(view.DataPanel, (*job).exportData)
	handle(view.ConfigPanel, (*job).exportChange)
}

// exportedEvents limits the events in a partition's JSON.
const exportedEvents = 10_000

// exportData returns the CSV or JSON of a partition, in the CLI's formats.
func (j *job) exportData() view.Export {
	asJSON := j.Item == view.ExportJSON
	r := j.run()
	switch _, tiered := r.Scenario.Remote(); {
	case asJSON:
		ctx, scenario := j.load(j.Settings, j.Options)
		a, invalid := j.ask(ctx, scenario, answer.Partition{Events: exportedEvents})
		if invalid != nil {
			return exported(invalid.JSON())
		}
		var text bytes.Buffer
		err := a.Write(&text, answer.JSON)
		return exported(text.Bytes(), err)
	case tiered:
		return view.Export{Text: export.TieredCSV(&r.Answer)}
	}
	return exported(report.CSV(&r.Answer), nil)
}

func exported(text []byte, err error) view.Export {
	if err != nil {
		panic(err)
	}
	return view.Export{Text: string(text)}
}

// exampleSettings returns the settings that still have the values of an example, which say nothing about the user's topic.
func (j *job) exampleSettings() view.Pairs {
	return j.Settings.Only(strings.Split(j.Options.Get(link.Example), ",")...)
}

// exampleConfigs lists those of [job.exampleSettings] that Kafka knows.
func (j *job) exampleConfigs() string {
	var configs []string
	for _, p := range j.exampleSettings() {
		if row, _, _ := calc.SettingOf(p.Key); !row.Own {
			configs = append(configs, p.Key+"="+view.Clip(p.Value))
		}
	}
	return strings.Join(configs, ", ")
}

// ownSettings returns the settings without [job.exampleSettings].
func (j *job) ownSettings() view.Pairs {
	return j.Settings.Without(strings.Split(j.Options.Get(link.Example), ",")...)
}

// exportTry returns the changes that are tried, in a format.
func (j *job) exportTry(format string) view.Export {
	today := j.ownSettings()
	return j.exportFrom(answer.LoadLink(today, j.Options, nil), view.WithChanges(today, view.Tried(j.Options)), format)
}

// exportChange returns the changes that are tried, the difference from a link's baseline, or else all settings.
func (j *job) exportChange() view.Export {
	if len(view.Tried(j.Options)) > 0 {
		return j.exportTry(j.Item)
	}
	if fragment := j.Options.Get(link.Baseline); fragment != "" {
		baseline, _ := link.Parse(fragment)
		return j.exportFrom(answer.LoadLink(view.Entered(baseline), baseline.Options, nil), j.ownSettings(), j.Item)
	}
	o := j.exportFrom(nil, j.ownSettings(), j.Item)
	if examples := j.exampleConfigs(); examples != "" {
		o.Warnings = append(o.Warnings, fmt.Sprintf("The values of the example are not included: %s. Enter each one that you want to set.", examples))
	}
	return o
}

// exportFrom returns the change from a baseline, which may be nil, to some settings.
func (j *job) exportFrom(before *answer.Scenario, settings view.Pairs, format string) view.Export {
	ctx, after := j.load(settings, j.Options)
	o, err := answer.Export(ctx, answer.Change{Before: before, After: after}, export.Format(format))
	j.check()
	if err != nil {
		return view.Export{Warnings: []string{view.Sentence(err.Error())}, Incomplete: true}
	}
	return o
}

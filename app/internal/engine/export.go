package engine

import (
	"bytes"
	"context"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
)

func init() {
	handle(view.DataPanel, (*job).exportData)
	handle(view.ConfigPanel, (*job).exportChange)
}

// exportedEvents limits the events in a partition's JSON.
const exportedEvents = 10_000

// exportData returns the CSV of the chart on screen, or the CLI's JSON for the partition or for the change that is tried.
func (j *job) exportData() view.Export {
	if j.Item != view.ExportJSON {
		player := j.stage().player
		player.Zoom(j.Stage.Zoom)
		return exported(player.CSV(j.alive), nil)
	}
	ctx, today, tried := j.scenarios()
	var q answer.Question = answer.Partition{Events: exportedEvents}
	if len(view.Tried(j.Options)) > 0 {
		q = answer.Compare{With: tried}
	}
	a, invalid := j.ask(ctx, today, q)
	if invalid != nil {
		return exported(invalid.JSON())
	}
	var text bytes.Buffer
	err := a.WriteFile(&text, answer.JSON)
	return exported(text.Bytes(), err)
}

func exported(text []byte, err error) view.Export {
	if err != nil {
		panic(err)
	}
	return view.Export{Text: string(text)}
}

// exportTry returns the changes that are tried, in a format.
func (j *job) exportTry(format string) view.Export {
	return j.exportFrom(answer.LoadLink(j.Settings, j.Options, nil), j.triedSettings(), format)
}

// exportChange returns the changes that are tried, the difference from a link's baseline, or else all settings.
func (j *job) exportChange() view.Export {
	if len(view.Tried(j.Options)) > 0 {
		return j.exportTry(j.Item)
	}
	if fragment := j.Options.Get(link.Baseline); fragment != "" {
		baseline, _ := link.Parse(fragment)
		return j.exportFrom(answer.LoadLink(baseline.Entered(), baseline.Options, nil), j.Settings, j.Item)
	}
	return j.exportFrom(nil, j.Settings, j.Item)
}

// exportFrom returns the change from a baseline, which may be nil, to some settings.
func (j *job) exportFrom(before *answer.Scenario, settings view.Pairs, format string) view.Export {
	ctx, change := j.changeFrom(before, settings)
	return j.shownExport(change.Export(ctx, export.Format(format)))
}

// changeFrom returns the change that [job.exportFrom] writes, and a context that ends when the request is canceled.
func (j *job) changeFrom(before *answer.Scenario, settings view.Pairs) (context.Context, answer.Change) {
	ctx, after := j.load(settings, j.Options)
	change := answer.Change{Before: before, After: after}
	if j.Options.Get(view.RunningTopic) != "" {
		j.measuredCluster() // loads its files
		change.Running = j.scans.loaded
	}
	return ctx, change
}

func (j *job) shownExport(e answer.Exported, err error) view.Export {
	j.check()
	if err != nil {
		return view.Export{Warnings: []string{view.Sentence(err.Error())}, Incomplete: true}
	}
	v := view.Export{Warnings: e.Warnings, Incomplete: e.Incomplete}
	if warning := j.oldScan(nil); warning != "" && e.Text != "" {
		e, v.Warnings = e.Checked(), append([]string{warning}, v.Warnings...)
	}
	v.Text = e.On(j.reportDay()).Text
	for _, u := range e.Undo {
		v.Undo = append(v.Undo, view.Undo(u))
	}
	return v
}

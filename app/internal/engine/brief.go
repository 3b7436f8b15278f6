package engine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file converts what every answer has, its brief and its tables, to the data that the page draws.

var levels = map[string]view.Level{"ok": view.OK, "tight": view.Warning, "fails": view.Error, "unknown": view.Unknown}

func (j *job) brief(a *answer.Answer) view.Brief {
	b := a.Brief()
	j.check()
	v := view.Brief{Status: b.Status, Level: levels[a.Sign()], Headline: headline(b), Question: view.Plain(b.Question), Bars: gauges(a, b.Bars)}
	if b.Rows != nil {
		v.Bars = gauges(a, b.Rows)
	}
	for _, assumed := range a.Assumed {
		if slices.Contains(link.InstanceKeys, assumed.Key) {
			v.AssumedOptions = v.AssumedOptions.With(assumed.Key, assumed.Value)
		}
	}
	v.HasReading, v.CauseIsCost = b.Reading != "", a.CauseIsCost()
	shown := len(b.Findings) - b.Folded
	for _, text := range b.Findings[shown:] {
		v.Details = append(v.Details, markKeys(forPage(text)))
	}
	for _, text := range append([]string{b.Cause}, b.Findings[:shown]...) {
		if text != "" {
			v.Causes = append(v.Causes, markKeys(forPage(text)))
		}
	}
	for _, fix := range b.Fixes {
		if action, ok := j.fixAction(fix); ok {
			v.Fixes = append(v.Fixes, action)
		}
	}
	for _, g := range b.Gaps {
		v.Gaps = append(v.Gaps, j.gap(g))
	}
	return v
}

// headline sets the what-ifs apart from the verdict.
func headline(b answer.Brief) view.Words {
	if end := len(b.WhatIfLead); end > 0 {
		return append(view.Sprintf("%s", view.Code(b.Headline[:end])), withStrongFigures(b.Headline[end:])...)
	}
	return withStrongFigures(b.Headline)
}

// noAnswer returns the brief for input that a question has refused.
func noAnswer(invalid *answer.Invalid) view.Brief {
	v := view.Brief{Status: "unknown", Level: view.Unknown, Headline: view.Plain("This input does not answer the question")}
	for _, p := range invalid.Problems {
		v.Causes = append(v.Causes, markKeys(view.Sentence(core.Printable(p.Text))))
	}
	return v
}

// gauges draws the first bars that have a disk, all on one scale.
func gauges(a *answer.Answer, bars []answer.Bar) (all []view.Gauge) {
	const most = 5 // the stages of a sale
	bars = slices.DeleteFunc(slices.Clone(bars), func(b answer.Bar) bool { return b.Size == 0 })
	bars = bars[:min(len(bars), most)]
	var scale units.Bytes
	for _, b := range bars {
		scale = max(scale, b.Size, b.Used, b.Peak)
	}
	for _, b := range bars {
		peak := max(b.Used, b.Peak)
		label := cmp.Or(b.Caption, b.Label)
		g := chart.Gauge{Label: label, Parts: []units.Bytes{peak}, Light: true, Capacity: b.Size, Limit: a.UsageLimit(b.Size), Scale: scale}
		if b.Aside && a.Instance != nil { // a service has its own limit
			g.Limit = 0
		} else if peak > g.Limit {
			g.Parts = []units.Bytes{g.Limit, peak - g.Limit}
		}
		gauge := view.Gauge{Label: core.Printable(label), Note: b.Note, Level: levels[a.Sign()], Chart: chart.Bar(g)}
		if isUnknown := peak == 0 && b.Aside && b.Note != ""; !isUnknown {
			gauge.Amount, gauge.Share = b.Percent(), sizeText(a.Units(), peak)
		}
		all = append(all, gauge)
	}
	return all
}

// fixAction returns the button that applies a fix. ok is false if the fix changes no setting.
func (j *job) fixAction(fix answer.Fix) (action view.Action, ok bool) {
	pairs := j.settingsFor(link.PairsOf(fix.Edits)...)
	action = view.Action{Label: strings.Join(fix.Settings, " "), Act: view.ActFix, Effect: fix.Effect}
	action.MayCost = fix.Caution != "" || fix.TradesSpace || j.Options.Get(link.Service) != ""             // a service's fix may need a new topic, or leave a threshold reached
	if j.Options.Get(link.MoreTopics) == "" && link.MainTopicName(j.Settings) == link.MainTopicName(nil) { // the only topic has no name of its own
		action.Label = strings.TrimPrefix(action.Label, link.MainTopicName(nil)+":")
	}
	if len(fix.Unset) > 0 {
		for _, key := range fix.Unset {
			pairs = append(pairs, view.Pair{Key: key})
		}
		action.Label, action.Effect = strings.TrimSpace(action.Label+" "+fix.Effect), ""
	}
	action.Effect = strings.Trim(action.Effect+"; "+fix.Caution, "; ")
	if pairs == nil {
		return action, false
	}
	action.Key, action.Value = pairs[0].Key, link.Encode(pairs)
	keepsMetadata := len(pairs) == 1 && action.Key == core.MetadataTopicName+":retention.ms" // that key fills a phone's line
	if time, err := units.ParseMillis(pairs[0].Value); keepsMetadata && err == nil && time > 0 {
		action.Figure = spelledOut(time)
		action.Label = fmt.Sprintf("Keep metadata for %s", action.Figure)
	}
	return action, true
}

// settingsFor returns what the link needs so that some settings have their effect. They would explain a measured size
// differently, so the throughput that the size implies takes its place.
func (j *job) settingsFor(settings ...view.Pair) view.Pairs {
	all := view.Pairs(slices.Clone(settings))
	if view.HasSize(all) || !hasSizes(j.state()) {
		return all
	}
	for _, p := range settings {
		name, key := j.topicAndKey(p.Key)
		prefix := strings.TrimSuffix(p.Key, key)
		if !link.IsTopicSetting(key) || len(all.Only(prefix+"topic.size")) > 0 {
			continue
		}
		if strings.HasSuffix(key, "retention.ms") && j.state().WithTopicNamed(name).Entered().Get(view.MeasuredRetention) != "" {
			continue // the size is explained by that retention, and not by the new one
		}
		rate := j.inferredRate(name)
		if rate == "" {
			continue
		}
		if len(all.Only(prefix+"topic.produce", prefix+"produce")) == 0 {
			all = append(all, view.Pair{Key: prefix + "topic.produce", Value: rate})
		}
		for _, measured := range keyset.Measurement {
			all = append(all, view.Pair{Key: prefix + measured})
		}
	}
	return all
}

func hasSizes(s link.State) bool {
	return view.HasSize(s.Entered()) || strings.Contains(s.Options.Get(link.MoreTopics), ".size")
}

// topicAndKey splits "topic:key". A key without a topic is one of the main topic.
func (j *job) topicAndKey(text string) (topic, key string) {
	colon := strings.LastIndexByte(text, ':')
	return cmp.Or(text[:max(colon, 0)], link.MainTopicName(j.Settings)), text[colon+1:]
}

// gap replaces the setting that completes a gap with a button that leads to its field.
func (j *job) gap(g answer.Gap) view.Gap {
	v := view.Gap{Missing: core.Printable(g.Missing), Command: g.Command, Advice: core.Printable(g.Advice), Script: g.Script}
	if g.Script {
		v.Advice = "Add the output of collect.sh."
	}
	if field := g.Setting; field != "" {
		name, key := j.topicAndKey(field)
		if row := slices.IndexFunc(link.FurtherTopics(j.Options), func(t link.FurtherTopic) bool { return t.Name == name }); row >= 0 {
			field = view.RowField(row+1, key)
		} else if len(j.Files) == 0 {
			field = key
		}
		if v.Actions = []view.Action{{Label: "Enter it", Act: view.ActGo, Key: field}}; field == "topic.produce" && !view.HasSize(j.Settings) {
			v.Actions = volumeActions
		}
	}
	return v
}

// tables returns the tables of an answer's details.
func tables(a *answer.Answer) (all []view.Table) {
	for _, t := range a.Tables() {
		v := view.Table{Title: t.Title, Caption: cmp.Or(t.Title, strings.Join(t.Rows[0], " ")), Note: strings.TrimSpace(view.Sentence(forPage(t.More)) + " " + t.Note)}
		for i, label := range t.Rows[0] {
			v.Columns = append(v.Columns, view.Column{Label: view.Capitalize(label), Numeric: t.Numeric[i]})
		}
		for _, row := range t.Rows[1:] {
			v.Rows = append(v.Rows, view.Cells(row...))
		}
		all = append(all, v)
	}
	return all
}

// lineOfPaste matches the place of a warning in a paste, which has no file name to put a colon after.
var lineOfPaste = regexp.MustCompile(`^(Pasted text[^:]*):(\d+): `) //text:no

// warningNotices returns the first warnings of an answer.
func warningNotices(warnings []string) (notices []view.Notice) {
	const most = 8
	for _, warning := range warnings[:min(len(warnings), most)] {
		notices = append(notices, view.Noticef(view.Warning, "%s", view.Sentence(lineOfPaste.ReplaceAllString(core.Printable(warning), "$1, line $2: "))))
	}
	if more := len(warnings) - most; more > 0 {
		notices = append(notices, view.Noticef(view.Warning, "%s", fmt.Sprintf("%d more warnings are in the JSON under Export.", more)))
	}
	return notices
}

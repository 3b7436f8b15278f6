package answer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file has the result of an export: its text, its warnings and its undo commands. The dates of a cut and the age of the figures are added
// on the day on which it is shown.

// Exported is an export with the commands that undo it.
type Exported struct {
	export.Output
	Undo []Undo
	// Needs are the settings, as topic:key with a suggested value, that a plan must specify first. With any, there is no text.
	Needs conf.Edits
	// Moves is the reassignment that the change also needs, or nil if none is planned. Its steps have the order. If it has none, the warnings here say why.
	Moves *Moves

	fillsDisk bool           // see [Answer.changeFillsDisk]
	awaits    string         // the comments on what must precede the script, or ""
	undone    []*TopicChange // whose commands Undo has

	// script has the commands with their checks, or is nil if none changes an existing topic. isScript reports that it is the Text.
	script   *advice.Script
	isScript bool

	// These are for [Exported.On].
	commands []plainCommands
	cut      *brief.Restore
	day      figuresDay
}

// head starts the text with lines of comment. A script keeps them too, because it may yet become the text.
func (e *Exported) head(comment string) {
	if e.Text == "" {
		return
	}
	e.Text = comment + e.Text
	if e.script != nil {
		script := *e.script
		script.Cautions = comment + script.Cautions
		e.setScript(script)
	}
}

// headSentences is [Exported.head] for sentences, each of which may be "".
func (e *Exported) headSentences(sentences ...string) {
	if text := textfmt.Sentences(sentences...); text != "" {
		e.head(fleet.Wrap(text, "# ", "# "))
	}
}

// headFullDisk starts a script with a comment if its change fills a disk.
func (e *Exported) headFullDisk() {
	if e.fillsDisk {
		e.head(advice.FillsComment)
	}
}

// headAwaited starts a script with what must come first.
func (e *Exported) headAwaited() { e.head(e.awaits) }

// Undo is commands that restore the old values. If those are unknown, the commands show them before the change.
type Undo struct {
	Title    string // says which of the two
	Commands []string
}

// Flat returns the export with its undo commands among the warnings.
func (e Exported) Flat() export.Output {
	for _, u := range e.Undo {
		for _, command := range u.Commands {
			e.Warnings = append(slices.Clip(e.Warnings), u.Title+" "+command)
		}
	}
	return e.Output
}

func (e *Exported) warn(sentences ...string) {
	for _, sentence := range sentences {
		if sentence != "" && !slices.Contains(e.Warnings, sentence) {
			e.Warnings = append(e.Warnings, sentence)
		}
	}
}

// fail makes the export incomplete for a reason, unless that is "".
func (e *Exported) fail(reason string) {
	e.Incomplete = e.Incomplete || reason != ""
	e.warn(reason)
}

// join appends another text of the same format.
func (e *Exported) join(o export.Output, format export.Format) {
	if e.Text != "" && o.Text != "" {
		e.Text += map[export.Format]string{export.Strimzi: "---\n", export.Terraform: "\n"}[format]
	}
	e.Text += o.Text
	e.Incomplete = e.Incomplete || o.Incomplete
	e.warn(o.Warnings...)
}

// advised returns the changed topic configs, with what is known about their old values.
func (t *TopicChange) advised() (settings []advice.Setting) {
	today := t.today.Input()
	known, typed := effect.SetIn(today), effect.SetIn(t.Before)
	for _, s := range t.Diff(t.Before).Settings {
		if s.Scope == export.TopicScope {
			_, overridden := today.Given(s.Key)
			settings = append(settings, advice.Setting{ // the brokers' default may only have been typed
				Key: s.Key, Before: cmp.Or(known[s.Key], typed[s.Key]), After: s.After, Remove: s.Remove,
				Overridden: overridden, Inherited: !overridden && t.today.Complete, MayInherit: overridden && t.mayInherit(s.Key),
			})
		}
	}
	return settings
}

// mayInherit reports whether a value that the topic has today may be the brokers' default. A typed one does not say.
func (t *TopicChange) mayInherit(key string) bool {
	if row, _, _ := core.SettingOf(key); len(row.Inherits) == 0 || cluster.IsCreatedByKafka(t.Name) { // Kafka gives those topics their own
		return false
	}
	if t.today.Complete || t.today.HasInherited {
		return t.today.HasInherited
	}
	_, isRead := cmp.Or(t.Read, &inventory.Topic{}).Setting(key)
	return !isRead
}

// addUndo adds the undo of a topic's change, and what that deletes.
func (e *Exported) addUndo(t *TopicChange, format export.Format) {
	if format == export.JSON {
		return
	}
	if format != export.Properties && (t.Name == core.MetadataTopicName || format != export.Strimzi && format != export.Terraform) {
		e.undone = append(e.undone, t)
		e.addUndoCommands(t)
		return
	}
	settings, revert := t.advised(), ""
	if e.Text != "" && (format == export.Properties || settings != nil && len(t.today.Overrides) > 0) { // otherwise it may have no file yet
		revert = advice.RevertFile
	}
	e.warn(textfmt.Sentences(revert, advice.UndoLoss(effect.SetIn(t.today.Input()), settings)))
}

func (e *Exported) addUndoCommands(t *TopicChange) {
	add := func(title, command string) {
		if i := slices.IndexFunc(e.Undo, func(u Undo) bool { return u.Title == title }); i >= 0 && command != "" {
			e.Undo[i].Commands = append(e.Undo[i].Commands, command)
		} else if command != "" {
			e.Undo = append(e.Undo, Undo{title, []string{command}})
		}
	}
	settings := t.advised()
	deletes := advice.UndoLoss(effect.SetIn(t.today.Input()), settings) != ""
	add(advice.ExportUndo(t.Name, settings, deletes))
	add(advice.InheritTitle, advice.ExportInherit(t.Name, settings))
}

// figuresDay is when the figures of an export were entered or scanned.
type figuresDay struct {
	calendar.Calendar
	scanned units.Millis // 0 without a scan
}

func (s *Scenario) figuresDay() figuresDay {
	_, scanned := s.Scanned()
	return figuresDay{s.in.Input.Calendar(), scanned}
}

// isOld reports whether the figures may be over a day old. now may be the zero time. Those that were typed have no hour.
func (d figuresDay) isOld(now time.Time) bool {
	if d.scanned == 0 {
		return d.Age() > 0
	}
	return brief.ScanAge{At: d.scanned, Now: units.Millis(max(now.UnixMilli(), d.Today.UnixMilli()))}.IsOld()
}

// On completes an export for a moment, or for the day of its input if that is the zero time. A cut gets its dates, without which a step that
// has to wait needs its override. Commands from old figures become [Exported.Checked], and all others get their values as a comment.
func (e Exported) On(now time.Time) Exported {
	day := e.day
	day.Today = cmp.Or(calendar.Parse(calendar.Text(now)), day.Today)
	day.Origin = cmp.Or(day.Origin, day.Today)
	isOld := day.isOld(now)
	if isOld {
		e = e.Checked()
	}
	if e.cut != nil {
		e.addDays(day, isOld)
	}
	if !e.isScript {
		e.commentValues()
	}
	e.cut, e.commands = nil, nil
	return e
}

// addDays gives the steps of a script their days, or else starts the text with them.
func (e *Exported) addDays(day figuresDay, isOld bool) {
	days, age := e.cut.Days(day.Calendar), ""
	if isOld && day.scanned != 0 {
		age = fmt.Sprintf("The scan was %s old when this was exported. Scan and export again before you cut.", textfmt.Count(int(day.Age()/units.Day), "day", "days"))
	}
	dates := brief.Words{}.Sentences(brief.CutDays(days))
	if !e.isScript {
		e.headSentences(dates, age)
		return
	}
	script := *e.script
	script.Days, script.Notes = days, slices.Concat(script.Notes, []string{age})
	e.setScript(script)
	if brief.CutDays(days).HavePassed() {
		e.headSentences(dates)
	}
}

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file has the steps of the script that checks before it changes. It may be run weeks after it was written, or for a topic that nobody
// has read. It is made from settings, and not from commands, so each change gets its check.

// Script is the commands of a change, in steps that its argument selects.
type Script struct {
	Topics []ScriptTopic
	// IsLater reports that the cut waits for its day, so the rest of the change is a step of its own.
	IsLater bool
	Days    CutDays
	// WaitsForSpace reports that the restore counts on disk space that is added after the cut. None of Kafka's tools prints the size of a disk,
	// so that step needs [Force] on any day.
	WaitsForSpace bool
	// CutLevels and RestoreLevels are the fullest disk at those steps, in words. Each may be "".
	CutLevels, RestoreLevels string
	Cautions                 string   // lines of comment that precede the tables
	Notes                    []string // sentences that follow them
}

// ScriptTopic is what a script does to one topic. Its configs only change if each has its value of Before.
type ScriptTopic struct {
	Name string
	// Cut is the lower retention limits that end, and Lasting all other configs. The restore removes the override of an Inherited limit.
	Cut, Lasting []Setting
	Enforced     conf.Edits    // the limits that Lasting brings into force without changing them
	Waits        bool          // Lasting must follow a reassignment
	Known        effect.Config // today's values

	Created    *NewTopic        // nil for a topic that exists
	Partitions *AddedPartitions // may be nil
}

// AddedPartitions is a higher partition count.
type AddedPartitions struct {
	Before, After int
	Brokers       [][]int32 // as in [ExportPartitionsOn], or nil
}

// CutDays is the dates of a cut that ends, such as 2027-11-26. A step that has no day to run on needs [Force].
type CutDays struct {
	Cut      string // the day on which to cut
	LastCut  string // the day after which the step refuses
	Restore  string // the first day of the restore; "" if the old retention never fits
	Lowest   string // then the day before which a restore does more harm, or ""
	LoadEnds string // the last day on which a load may end, or ""
}

// The steps of a script.
//
//text:no
const (
	StepNow     = "now"
	StepCut     = "cut"
	StepMoved   = "moved"
	StepRestore = "restore"
)

// ScriptFile is the name under which commands expect a [Script].
const ScriptFile = "change.sh"

// RunStep returns the command for a step.
func RunStep(name string) string { return "sh " + ScriptFile + " " + name } //text:no

// IsRetentionLimit reports whether a topic config limits the time or the size for which records stay.
func IsRetentionLimit(key string) bool {
	return strings.HasSuffix(key, "retention.ms") || strings.HasSuffix(key, "retention.bytes")
}

// EnforcedBy returns the limits that have no effect before some settings, and have one after them.
func EnforcedBy(settings []Setting) (keys []string) {
	for _, s := range settings {
		switch conf.IDOf(s.Key) {
		case conf.CleanupPolicy:
			added := conf.PolicyIn(s.After) &^ conf.PolicyIn(s.Before)
			if added.Deletes() {
				keys = append(keys, conf.RetentionMs.String(), conf.RetentionBytes.String())
			}
			if added.Compacts() {
				keys = append(keys, conf.MinCompactionLagMs.String(), conf.DeleteRetentionMs.String())
			}
		case conf.RemoteStorageEnable:
			if s.After == "true" && s.Before != s.After {
				keys = append(keys, conf.LocalRetentionMs.String(), conf.LocalRetentionBytes.String())
			}
		}
	}
	return keys
}

// scriptStep is one step, with a line for each of its topics.
type scriptStep struct {
	name  string
	lines []scriptLine
}

// scriptLine is a topic with only what one step does to it.
type scriptLine struct {
	ScriptTopic
	isRestore bool
}

// StepNames returns the steps in the order in which they are run.
func (s Script) StepNames() (names []string) {
	for _, step := range s.steps() {
		names = append(names, step.name)
	}
	return names
}

// Losing returns the topics of which a step can delete records.
func (s Script) Losing(name string) (topics []string) {
	for _, step := range s.steps() {
		for _, l := range step.lines {
			if step.name == name && l.deletes() {
				topics = append(topics, l.Name)
			}
		}
	}
	return topics
}

// steps divides the change. As far as the days permit, a topic's configs stay in one line, because a part of them can delete records that the
// whole keeps.
func (s Script) steps() []scriptStep {
	first, moved, cut, restore := scriptStep{name: StepNow}, scriptStep{name: StepMoved}, scriptStep{name: StepCut}, scriptStep{name: StepRestore}
	for _, t := range s.Topics {
		today := t
		if t.Waits {
			today.Lasting, today.Enforced = nil, nil
			moved.add(scriptLine{ScriptTopic: ScriptTopic{Name: t.Name, Known: t.Known, Lasting: t.Lasting, Enforced: t.Enforced}})
		}
		onlyCut := ScriptTopic{Name: t.Name, Known: t.Known, Cut: t.Cut}
		if s.IsLater {
			today.Cut = nil
			cut.add(scriptLine{ScriptTopic: onlyCut})
		} else if t.Cut != nil {
			first.name = StepCut
		}
		first.add(scriptLine{ScriptTopic: today})
		restore.add(scriptLine{onlyCut, true})
	}
	return slices.DeleteFunc([]scriptStep{first, moved, cut, restore}, func(step scriptStep) bool { return step.lines == nil })
}

func (s *scriptStep) add(l scriptLine) {
	if l.Name = cmp.Or(l.Name, PlaceholderTopic); l.settings() != nil || l.Created != nil || l.Partitions != nil {
		s.lines = append(s.lines, l)
	}
}

// settings returns the configs that the line sets.
func (l scriptLine) settings() (all []Setting) {
	if !l.isRestore {
		return slices.Concat(l.Cut, l.Lasting)
	}
	for _, s := range l.Cut {
		all = append(all, Setting{Key: s.Key, Before: s.After, After: s.Before, Remove: s.Inherited})
	}
	return all
}

// deletes reports whether the line can delete records that the topic retains with the values that it checks for.
func (l scriptLine) deletes() bool {
	var settings []Setting
	for _, s := range l.settings() { // a removed override leaves its value of After too
		if s.Before == AnyValue {
			s.Before = ""
		}
		settings = append(settings, Setting{Key: s.Key, Before: s.Before, After: s.After})
	}
	return EffectOf(l.Known, settings...).Loss == effect.Retained
}

// Text returns the script. A step tries every topic, and fails if it has left one alone.
//
//text:no
func (s Script) Text() string {
	var text strings.Builder
	steps := s.steps()
	text.WriteString("#!/bin/sh\n" + s.header(steps))
	fmt.Fprintf(&text, "\nsteps=%s\n", quote.Shell(strings.Join(s.StepNames(), " ")))
	for _, step := range steps {
		fmt.Fprintf(&text, "\nstep_%s() {\n", step.name)
		for _, guard := range s.guards(step.name) {
			text.WriteString("  " + guard + "\n")
		}
		for _, l := range step.lines {
			text.WriteString("  " + l.code() + "\n")
		}
		text.WriteString("}\n")
	}
	return text.String() + "\n" + scriptFunctions
}

// SameSteps reports whether the texts of two scripts differ only in the comment at their start.
func SameSteps(a, b string) bool {
	_, a, _ = strings.Cut(a, "\n\n")
	_, b, _ = strings.Cut(b, "\n\n")
	return a == b
}

// guards returns the lines with which a step refuses its changes on a wrong day. If it has none left to make, the day does not matter.
//
//text:no
func (s Script) guards(step string) (lines []string) {
	notBefore := func(day, harm string) string {
		if day == "" {
			return Command("no_day", harm)
		}
		return Command("not_before", day, harm)
	}
	if step == StepRestore {
		lines = append(lines, notBefore(s.Days.Restore, "The old retention can fill the disks."))
	}
	if step == StepRestore && s.WaitsForSpace {
		lines = append(lines, Command("needs_force", "First check that the added disk space is in use."))
	}
	if step == StepCut && s.IsLater {
		lines = append(lines, notBefore(s.Days.Cut, "An earlier cut deletes records sooner than needed."))
	}
	if step == StepCut && s.Days.LastCut != "" {
		lines = append(lines, Command("not_after", s.Days.LastCut, "A later cut deletes records for nothing."))
	}
	return lines
}

// code returns the calls of [scriptFunctions] for the line, with its values in words.
//
//text:no
func (l scriptLine) code() string {
	if l.Created != nil {
		return Command("create", l.Name) + " " + strings.Join(l.Created.flags(), " ")
	}
	var calls, changes []string
	if settings := l.settings(); settings != nil {
		args := []string{l.Name}
		for _, s := range settings {
			after := inScript(s.Key, s.After)
			if s.Remove {
				after = defaultPrefix + after
			}
			args = append(args, s.Key, inScript(s.Key, s.Before), after)
			changes = append(changes, spelledValue(s.Key, s.Before)+" to "+spelledValue(s.Key, s.After))
		}
		for _, p := range l.Enforced {
			args = append(args, p.Key, p.Value, sameValue)
		}
		calls = append(calls, Command("change", args...))
	}
	if p := l.Partitions; p != nil {
		call := Command("add_partitions", l.Name, strconv.Itoa(p.Before), strconv.Itoa(p.After))
		if p.Brokers != nil {
			call += " " + assignmentFlag(p.Brokers)
		}
		calls = append(calls, call)
	}
	code := strings.Join(calls, " && ")
	if l.Name == core.MetadataTopicName { // it must outlast the records of every tiered topic
		code += " || return"
	}
	if changes != nil {
		code += " # " + core.Printable(strings.Join(changes, "; "))
	}
	return code
}

// inScript returns a value as the script reads it from Kafka, which keeps the policies in the order in which they were set.
func inScript(key, value string) string {
	if key == conf.CleanupPolicy.String() && conf.PolicyIn(value) == conf.Compact|conf.Delete {
		return (conf.Compact | conf.Delete).String()
	}
	return value
}

// title says which steps delete records, or is "".
func title(steps []scriptStep) string {
	var deleting []string
	for _, step := range steps {
		if slices.ContainsFunc(step.lines, scriptLine.deletes) {
			deleting = append(deleting, step.name)
		}
	}
	switch {
	case deleting == nil:
		return ""
	case len(steps) == 1:
		return DeletesComment
	}
	return comment(fmt.Sprintf(textfmt.Plural(len(deleting), "The step %s can DELETE RECORDS permanently.", "The steps %s can DELETE RECORDS permanently."),
		textfmt.And(deleting)))
}

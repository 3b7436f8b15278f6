package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file has the script that checks before it changes. It may be run weeks after it was written, or for a topic that nobody has read.
// It is made from settings, and not from commands, so each change of a retention limit gets its check.

// Script is the commands of a change. If it has a cut that ends, its argument selects a step. Otherwise it takes none.
type Script struct {
	Topics []ScriptTopic
	// IsLater reports that the cut waits for its day, so the rest of the change is a step of its own.
	IsLater bool
	Days    CutDays
}

// ScriptTopic is what a script does to one topic. A retention limit only changes if the topic has its value of Before.
type ScriptTopic struct {
	Name string
	// Cut is the lower retention limits that end, and Lasting all other configs. The restore removes the override of an Inherited limit.
	Cut, Lasting []Setting
	// Export is the plain commands for the topic. The script takes only that of kafka-topics.sh, and runs it if the topic has fewer than
	// Partitions, or does not exist.
	Export     string
	Partitions int
}

// CutDays is the dates of a cut that ends, such as 2027-11-26. A step that has no day to run on needs [Force].
type CutDays struct {
	Cut     string // the first day of a cut that IsLater
	LastCut string // "" if the cut has no last day
	Restore string // the first day of the restore
}

// Force is the second argument, with which a step runs on any day. It overrides no other check.
const Force = "--force" //text:no

// IsRetentionLimit reports whether a topic config limits the time or the size for which records stay.
func IsRetentionLimit(key string) bool {
	return strings.HasSuffix(key, "retention.ms") || strings.HasSuffix(key, "retention.bytes")
}

// Usage returns the sentences that say how to run a script with steps. isSafe reports that some day is safe for the restore.
func (s Script) Usage(isSafe bool) string {
	cut, restore := "Run it with the argument cut.", "To end the cut, run it with restore."
	if s.hasFirstStep() {
		cut = "Run it today with the argument now, for the rest of the change. Later, run it with cut."
	}
	if !isSafe {
		restore = fmt.Sprintf("End the cut only once the disks have room, with restore %s.", Force)
	}
	return textfmt.Sentences("Keep this script.", cut, restore)
}

func (s Script) hasFirstStep() bool {
	return s.IsLater && slices.ContainsFunc(s.Topics, func(t ScriptTopic) bool { return len(t.Lasting) > 0 || t.layout() != "" })
}

func (t ScriptTopic) layout() string {
	_, command := CutConfigs(t.Export)
	return command
}

// Text returns the script. It tries every topic, and fails if one has failed or was left alone.
//
//text:no
func (s Script) Text() string {
	var w scriptWriter
	if !slices.ContainsFunc(s.Topics, func(t ScriptTopic) bool { return len(t.Cut) > 0 }) {
		w.lastingStep("''", s.Topics)
		return w.text("without an argument")
	}
	arguments := "cut or restore"
	if s.hasFirstStep() {
		arguments = "now, cut or restore"
		w.lastingStep("now", s.Topics)
	}
	w.datedStep("cut", s.cutRefusals(), func() {
		for _, t := range s.Topics {
			if s.IsLater {
				w.alter(t.Name, t.Cut)
			} else { // in one command, because a part of a topic's configs can delete records that the whole keeps
				w.alter(t.Name, slices.Concat(t.Cut, t.Lasting))
				w.layOut(t)
			}
		}
	})
	w.datedStep("restore", s.restoreRefusals(), func() {
		for _, t := range s.Topics {
			w.restore(t)
		}
	})
	return w.text("with the argument " + arguments)
}

// refusal is the harm that a step does unless today compares with a day in some way. Without a day, it always applies.
type refusal struct{ unless, day, harm string }

//text:no
func (s Script) cutRefusals() (all []refusal) {
	if day := s.Days.Cut; s.IsLater && day == "" {
		all = append(all, refusal{harm: "The cut is meant for a later day. Today, it deletes records sooner than needed."})
	} else if s.IsLater {
		all = append(all, refusal{"-ge", day, fmt.Sprintf("The cut is planned for %s. Today, it deletes records sooner than needed.", day)})
	}
	if day := s.Days.LastCut; day != "" {
		all = append(all, refusal{"-le", day, fmt.Sprintf("The last day for the cut was %s. Today, it deletes records that the old retention should keep.", day)})
	}
	return all
}

//text:no
func (s Script) restoreRefusals() []refusal {
	if day := s.Days.Restore; day != "" {
		return []refusal{{"-ge", day, fmt.Sprintf("The restore is planned for %s. An earlier one can fill the disks.", day)}}
	}
	return []refusal{{harm: "This script has no safe day for the restore. The old retention can fill the disks."}}
}

// scriptWriter collects the steps of a script, and notes the functions that they call.
type scriptWriter struct {
	steps   strings.Builder
	called  []string
	isDated bool // of the current step
}

// call returns a call of one of [scriptFunctions].
func (w *scriptWriter) call(function string, args ...string) string {
	if !slices.Contains(w.called, function) {
		w.called = append(w.called, function)
	}
	return Command(function, args...)
}

//text:no
func (w *scriptWriter) text(usage string) string {
	text := startOfScript
	for _, f := range scriptFunctions {
		if slices.Contains(w.called, f.name) {
			text += f.name + "() {" + f.body + "}\n"
		}
	}
	return text + startOfSteps + w.steps.String() + fmt.Sprintf(endOfScript, usage)
}

func (w *scriptWriter) write(commands string) { w.steps.WriteString(nested(commands)) }

func nested(text string) (lines string) {
	for line := range strings.Lines(text) {
		lines += "  " + line
	}
	return lines
}

// lastingStep writes a step for any day. pattern matches its arguments.
//
//text:no
func (w *scriptWriter) lastingStep(pattern string, topics []ScriptTopic) {
	w.isDated = false
	w.steps.WriteString(pattern + ")\n")
	for _, t := range topics {
		w.alter(t.Name, t.Lasting)
		w.layOut(t)
	}
	w.write(";;\n")
}

// datedStep writes a step that refuses its changes on a wrong day. If it has none left to make, the day does not matter.
//
//text:no
func (w *scriptWriter) datedStep(argument string, refusals []refusal, writeChanges func()) {
	w.isDated = refusals != nil
	w.steps.WriteString(argument + ")\n")
	for _, r := range refusals {
		condition := ""
		if r.day != "" {
			condition = fmt.Sprintf("[ \"$(date +%%Y%%m%%d)\" %s %s ] ||\n  ", r.unless, strings.ReplaceAll(r.day, "-", ""))
		}
		w.write(fmt.Sprintf("[ \"$#\" = 2 ] || %sharm='%s'\n", condition, r.harm))
	}
	writeChanges()
	w.write(";;\n")
}

// guard writes a command that runs only after a check.
//
//text:no
func (w *scriptWriter) guard(check, command string) {
	if w.isDated {
		check += " && " + w.call("due")
	}
	w.write(check + " && {\n" + nested(strings.TrimSuffix(command, "\n")+" || failed=1\n") + "}\n")
}

// has returns the check for some settings.
//
//text:no
func (w *scriptWriter) has(topic string, settings []Setting) string {
	args := []string{topic}
	for _, s := range settings {
		before := s.Before
		if !IsRetentionLimit(s.Key) {
			before = AnyValue
		}
		args = append(args, s.Key, before, s.After)
	}
	return w.call("has", args...)
}

func (w *scriptWriter) alter(topic string, settings []Setting) {
	if topic = cmp.Or(topic, PlaceholderTopic); len(settings) > 0 {
		w.guard(w.has(topic, settings), Export(topic, settings))
	}
}

//text:no
func (w *scriptWriter) layOut(t ScriptTopic) {
	if command := t.layout(); command != "" {
		w.guard(w.call("lacks", regexp.QuoteMeta(cmp.Or(t.Name, PlaceholderTopic)), strconv.Itoa(max(t.Partitions, 1))), command)
	}
}

// restore writes the end of a cut. Without its override, a topic gets the brokers' default, which may have been lowered since.
//
//text:no
func (w *scriptWriter) restore(t ScriptTopic) {
	var old, removed []Setting
	var inherits []string
	for _, s := range t.Cut {
		old = append(old, Setting{Key: s.Key, Before: s.After, After: s.Before})
		removed = append(removed, Setting{Key: s.Key, After: s.Before, Remove: s.Inherited})
		if s.Inherited {
			inherits = append(inherits, w.call("inherits", s.Key, s.Before))
		}
	}
	if inherits == nil {
		w.alter(t.Name, old)
		return
	}
	topic := cmp.Or(t.Name, PlaceholderTopic)
	w.guard(w.has(topic, old), fmt.Sprintf("if %s; then\n%s%s\n%sfi", strings.Join(inherits, " && "),
		nested(Export(topic, removed)), otherwise, nested(Export(topic, old))))
}

package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file has the comment that starts a [Script], for whoever approves it.

// ScriptTable is the rows of a table, the first of which is its header.
type ScriptTable [][]string

// Tables returns the values that a script changes, and then the days of its steps, unless it has only [StepNow].
func (s Script) Tables() []ScriptTable { return s.tables(s.steps()) }

func (s Script) tables(steps []scriptStep) []ScriptTable {
	values := ScriptTable{{"Topic", "Config", "Today", "New", "Step"}}
	for _, step := range steps {
		for _, l := range step.lines {
			values = append(values, l.rows(step.name)...)
		}
	}
	if isOnlyNow(steps) {
		return []ScriptTable{values.withoutLastColumn()}
	}
	days := ScriptTable{{"Step", "Run it", "Fullest disk"}}
	for _, step := range steps {
		days = append(days, []string{step.name, s.when(step.name), map[string]string{StepCut: s.CutLevels, StepRestore: s.RestoreLevels}[step.name]})
	}
	if s.CutLevels == "" && s.RestoreLevels == "" {
		days = days.withoutLastColumn()
	}
	return []ScriptTable{values, days}
}

func isOnlyNow(steps []scriptStep) bool { return len(steps) == 1 && steps[0].name == StepNow }

// rows returns a row for each value of a line. The rows of a cut stand for its restore too.
func (l scriptLine) rows(step string) (rows [][]string) {
	if l.isRestore {
		return nil
	}
	add := func(key, before, after, when string) { rows = append(rows, []string{l.Name, key, before, after, when}) }
	for _, s := range l.Cut {
		add(s.Key, spelledValue(s.Key, s.Before), spelledValue(s.Key, s.After), fmt.Sprintf("%s, until %s", step, StepRestore))
	}
	for _, s := range l.Lasting {
		add(s.Key, spelledValue(s.Key, s.Before), spelledValue(s.Key, s.After), step)
	}
	for _, p := range l.Enforced {
		add(p.Key, spelledValue(p.Key, p.Value), "starts to apply", step)
	}
	if p := l.Partitions; p != nil {
		add(conf.Partitions.String(), strconv.Itoa(p.Before), strconv.Itoa(p.After), step)
	}
	if t := l.Created; t != nil {
		add(conf.Partitions.String(), "new topic", cmp.Or(t.Partitions, "default"), step)
		for _, p := range t.Configs {
			add(p.Key, "new topic", spelledValue(p.Key, p.Value), step)
		}
	}
	return rows
}

// when says on which day to run a step. A later cut still runs, but a disk may be full by then.
func (s Script) when(step string) string {
	switch d := s.Days; {
	case step == StepMoved:
		return "after the reassignment"
	case step == StepRestore && d.Restore != "" && s.WaitsForSpace:
		return fmt.Sprintf("from %s, with %s once the space is in use", d.Restore, Force)
	case step == StepRestore && d.Restore != "":
		return fmt.Sprintf("from %s", d.Restore)
	case step == StepRestore && d.Lowest != "":
		return fmt.Sprintf("with %s, not before %s", Force, d.Lowest)
	case step == StepRestore:
		return fmt.Sprintf("with %s, once the disks have room", Force)
	case step == StepCut && d.LastCut != "" && d.Cut > d.LastCut:
		return fmt.Sprintf("until %s", d.LastCut)
	case step == StepCut && d.LastCut != "":
		return fmt.Sprintf("on %s", d.Cut)
	case step == StepCut && s.IsLater:
		return fmt.Sprintf("on its day, with %s", Force)
	}
	return "today"
}

func (s Script) header(steps []scriptStep) string {
	parts := []string{s.Cautions + title(steps)}
	for _, table := range s.tables(steps) {
		parts = append(parts, table.comment())
	}
	notes := s.Notes
	if day := s.Days.LoadEnds; day != "" {
		notes = slices.Concat([]string{fmt.Sprintf("The day of the restore applies if the load has ended by %s.", day)}, notes)
	}
	var paragraphs string
	for _, note := range notes {
		paragraphs += comment(note)
	}
	parts = append(parts, paragraphs)

	names := s.StepNames()
	arguments, advice := "show|"+strings.Join(names, "|"), "The step show changes nothing." //text:no
	if slices.Contains(names, StepRestore) {
		arguments, advice = arguments+" ["+Force+"]", textfmt.Sentences(advice, "Keep this script: only it has the old values.")
	} else if isOnlyNow(steps) {
		arguments = "[show]" //text:no
	}
	parts = append(parts, "# BOOTSTRAP_SERVER=HOST:PORT [COMMAND_CONFIG=FILE] "+RunStep(arguments)+"\n"+comment(advice)) //text:no
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "#\n")
}

func (t ScriptTable) withoutLastColumn() (narrow ScriptTable) {
	for _, row := range t {
		narrow = append(narrow, row[:len(row)-1])
	}
	return narrow
}

// comment returns the table with aligned columns.
func (t ScriptTable) comment() string {
	widths := make([]int, len(t[0]))
	for _, row := range t {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(plainLine(cell)))
		}
	}
	var text strings.Builder
	for _, row := range t {
		line := "# "
		for i, cell := range row {
			line += fmt.Sprintf("  %-*s", widths[i], plainLine(cell))
		}
		text.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return text.String()
}

// plainLine returns words that cannot end a comment, with ordinary spaces.
func plainLine(words string) string { return strings.Join(strings.Fields(core.Printable(words)), " ") }

// comment returns sentences as lines of comment, or "" without any.
func comment(sentences string) string {
	if sentences == "" {
		return ""
	}
	return format.Wrap(core.Printable(sentences), "# ", "# ")
}

func spelledValue(key, value string) string {
	if IsRetentionLimit(key) && value == "-2" { // only a local limit can have it
		return "the total limit"
	}
	return plainLine(format.SpellOut(valueText(key, value)))
}

var harmlessComment = regexp.MustCompile(`^[\pL\pN ,._-]*$`)

// ValuesComment returns the lines that precede the command of [Export], with each old value that is known. An interactive zsh runs a comment as a
// command, so one with a character that means anything to a shell is left out.
func ValuesComment(topic string, settings []Setting) (lines string) {
	for _, s := range settings {
		if s.Before == "" || s.Before == AnyValue || s.Before == s.After {
			continue
		}
		line := fmt.Sprintf("Change %s of %s from %s to %s.", s.Key, cmp.Or(topic, PlaceholderTopic), spelledValue(s.Key, s.Before), spelledValue(s.Key, s.After))
		if harmlessComment.MatchString(line) {
			lines += "# " + line + "\n"
		}
	}
	return lines
}

package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/partsize/internal/declaration"
)

// A change can need two exports: a script, and a file of moves. This file writes the second, and lets each name the other.

// exportLine is the arguments of an export without its format.
type exportLine []string

func exportLineOf(args []string) (line exportLine) {
	for i := 0; i < len(args); i++ {
		name, _, hasValue := strings.Cut(args[i], "=")
		if !slices.Contains([]string{"--format", "-format", "--site", "-site"}, name) {
			line = append(line, args[i])
		} else if !hasValue {
			i++
		}
	}
	return line
}

var plainArgument = regexp.MustCompile(`^[\w./-][\w.,:/=+%@-]*$`)

// command returns the export as a shell command.
func (l exportLine) command() string {
	command := "partsize export"
	for _, arg := range l {
		if !plainArgument.MatchString(arg) {
			arg = "'" + strings.ReplaceAll(core.Printable(arg), "'", `'\''`) + "'"
		}
		command += " " + arg
	}
	return command
}

// writeScript writes the export of some topics, and then the command for their moves.
func (t *terminal) writeScript(e answer.Exported, line exportLine) error {
	today, err := t.reportTime()
	if err != nil {
		return err
	}
	err = t.writeExport(e.On(today).Flat())
	title := "Before you run anything, export the moves and the order of all steps:"
	switch m := e.Moves; {
	case m == nil:
		return err
	case m.NeedsRacks && !slices.ContainsFunc(line, func(arg string) bool { return strings.HasPrefix(arg, "racks=") }):
		title, line = "If the brokers have no racks, export the moves and their steps:", append(exportLine{"racks=1"}, line...)
	case m.Steps == nil:
		return err
	}
	fmt.Fprintf(t.err, "\n%s\n  %s --format reassignment > moves.json\n", title, line.command())
	return err
}

// exportMoves writes a reassignment to standard output, and its steps to standard error.
func (t *terminal) exportMoves(source *inputFlags, baseArgs, changes []string, line exportLine) error {
	var further []string
	if settings, _ := splitArguments(baseArgs); len(settings)+len(changes) > 0 { // it says which topic they are for
		further = []string{"topic"}
	}
	if err := misplacedFlags(source, "reassignment", further...); err != nil {
		return err
	}
	in := t.input(source, baseArgs)
	var change answer.Change
	restated, _ := splitArguments(changes)
	change.Restated = link.Pairs(restated).Edits()
	if len(changes) > 0 {
		with := t.change(source, &in, changes)
		change.Before, change.After = changedTopic(&in, with)
		files := declaringFiles(in, with)
		declared := declaration.Topics(files)
		change.Write = func(topic *answer.TopicChange) export.Output { // it warns of a tool that reverts a command
			return (&configExport{TopicChange: topic, files: files, declared: declared}).write(export.KafkaConfigs)
		}
	} else {
		change.After = answer.Load(in)
	}
	moves, err := change.Moves(context.Background())
	t.endProgress()
	if err != nil {
		return t.refuse(err, "text")
	}
	for i, step := range moves.Steps {
		if step.Code == moves.Script && step.File != "" {
			moves.Steps[i] = scriptStep(step, moves, change, line)
		}
	}
	err = t.writeExport(moves.Output)
	steps := moves.Instructions()
	if moves.Steps == nil && moves.Script != "" {
		steps += fmt.Sprintf("For the commands that change the topics, run:\n  %s\n", line.command())
	}
	if steps != "" && len(moves.Warnings) > 0 {
		steps = "\n" + steps
	}
	fmt.Fprint(t.err, steps)
	return err
}

// scriptStep replaces the file of a step by the command that exports it. If other steps run that file, and the command would print another script,
// the step has the script itself. That is so if only the baseline asks for the moves.
func scriptStep(step answer.PlacementStep, moves answer.Moves, change answer.Change, line exportLine) answer.PlacementStep {
	command := line.command()
	if moves.RunsSteps {
		configs, err := change.Export(context.Background(), export.KafkaConfigs)
		if err != nil || !configs.HasStepsOf(moves) {
			return answer.PlacementStep{Text: step.Text, Code: step.Code, Note: step.Note}
		}
		command += " > " + step.File
	}
	return answer.PlacementStep{Text: step.Text, Code: command, Note: strings.TrimSpace("Read the warnings of this export first. " + step.Note)}
}

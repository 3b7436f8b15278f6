package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/markup/quote"
)

// This file has the script of a shorter retention that ends. It is run twice, weeks apart, so each step checks the topic first.

// CutTopic is the lower retention limits of one topic. Each setting has its old value.
type CutTopic struct {
	Topic    string
	Settings []Setting
}

// CutScript is a script whose argument selects a step.
type CutScript struct {
	Cuts []CutTopic
	// Rest is the commands for the other parts of the change. They run with the cut, unless that IsLater.
	Rest    string
	IsLater bool
}

func (s CutScript) hasFirstStep() bool { return s.IsLater && s.Rest != "" }

// Usage returns the sentences that say how to run the script.
func (s CutScript) Usage() string {
	if s.hasFirstStep() {
		return "Keep this script. Run it today with the argument now, for the rest of the change. Later, run it with cut, and then with restore."
	}
	return "Keep this script. Run it with the argument cut, and later with restore."
}

// The frame of the script. It never exits, because somebody may paste it into a shell.
//
//text:no
const (
	startOfSteps = `failed=0
has() {
  topic=$1 key=$2
  shift 2
  value=$(kafka-configs.sh` + exportedServer + ` --describe --all \
    --entity-type topics --entity-name "$topic" | sed -n "s/^ *$key=\([^ ]*\).*/\1/p")
  for expected; do [ "${value:-unknown}" = "$expected" ] && return 0; done
  echo "$topic was left alone, because its $key is ${value:-unknown}, and not $1." >&2
  return 1
}
case "${1:-}" in
`
	endOfSteps = `*)
  echo "Nothing was changed. Run this script with the argument %s." >&2
  failed=1
  ;;
esac
[ "$failed" = 0 ]
`
	noteFailure = " || failed=1\n"
)

// Text returns the script. It tries every topic, and fails if one has failed or was left alone.
//
//text:no
func (s CutScript) Text() string {
	var cut, restore, rest strings.Builder
	for line := range strings.Lines(s.Rest) {
		if command := strings.TrimSuffix(line, "\n"); command != "" && !strings.HasPrefix(command, "#") && !strings.HasSuffix(command, `\`) {
			line = command + noteFailure
		}
		rest.WriteString(line)
	}
	for _, c := range s.Cuts {
		c.Topic = cmp.Or(c.Topic, PlaceholderTopic)
		cut.WriteString(c.guarded(c.Settings, Setting.beforeCut))
		if command := ExportInherit(c.Topic, c.Settings); command != "" {
			fmt.Fprintf(&restore, "# %s\n# %s\n", InheritTitle, core.Printable(command))
		}
		restore.WriteString(c.guarded(undo(c.Settings), func(s Setting) []string { return []string{s.After} }))
	}
	steps, arguments := step("cut", rest.String()+cut.String()), "cut or restore"
	if s.hasFirstStep() {
		steps, arguments = step("now", rest.String())+step("cut", cut.String()), "now, cut or restore"
	}
	return startOfSteps + steps + step("restore", restore.String()) + fmt.Sprintf(endOfSteps, arguments)
}

// beforeCut returns the values with which a topic may be cut, or nil for any. With another, the restore would not return to it.
//
//text:no
func (s Setting) beforeCut() []string {
	if s.Before == "" {
		return nil
	}
	values := []string{s.Before, s.After}
	if strings.HasPrefix(s.Key, "local.") && !s.Overridden {
		values = append(values, "-2") // it follows the other limit
	}
	return slices.Compact(values)
}

// guarded returns the command for some settings, which runs only if each limit of the cut has an expected value.
//
//text:no
func (c CutTopic) guarded(settings []Setting, expected func(Setting) []string) (text string) {
	for _, s := range c.Settings {
		if values := expected(s); values != nil {
			text += Command("has", slices.Concat([]string{c.Topic, s.Key}, values)...) + " &&\n"
		}
	}
	return text + strings.Join(exported(c.Topic, settings), nextLine) + noteFailure
}

//text:no
func step(argument, commands string) string {
	var text strings.Builder
	for line := range strings.Lines(commands + ";;\n") {
		text.WriteString("  " + line)
	}
	return quote.Shell(argument) + ")\n" + text.String()
}

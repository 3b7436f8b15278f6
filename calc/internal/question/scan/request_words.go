package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// Request is the one input to ask for after a fact. If it has both a
// setting and commands, either answers the question.
type Request struct {
	Question string   // what the input answers
	Help     string   // whole sentences; may be ""
	Next     gap.Next // a setting or advice; may be the zero value

	Commands  []gap.Next // their output is read as one file
	On        string     // where they run, such as "on broker 2"; "" for anywhere
	NeedsPath bool       // they have the placeholder LOG_DIR

	// File is an output whose broker is unknown, and Brokers are the choices.
	File    string
	Brokers []int32
}

// Instruction returns the help with what to do with the commands on the page.
func (r *Request) Instruction() string {
	if r.Commands == nil {
		return r.Help
	}
	var placeholders []string
	if r.NeedsPath {
		placeholders = append(placeholders, anyLogDir)
	}
	if slices.ContainsFunc(r.Commands, func(c gap.Next) bool { return c.Kind == gap.KafkaTool }) {
		placeholders = append(placeholders, "HOST") //text:no
	}
	run := strings.TrimSpace(fmt.Sprintf("run this %s", r.On))
	if placeholders != nil {
		run = fmt.Sprintf("replace %s, %s", textfmt.And(placeholders), run)
	}
	if r.Next.Kind == gap.Setting {
		return textfmt.Sentences(fmt.Sprintf("Or %s, and paste all of the output.", run), r.Help)
	}
	return textfmt.Sentences(r.Help, textfmt.Capital(fmt.Sprintf("%s, and paste all of the output.", run)))
}

// addTo puts the request on a first screen.
func (r *Request) addTo(e *brief.Entry) {
	var commands []string
	for _, c := range r.Commands {
		if len(r.Commands) == 1 { // a reader completes a single command
			commands = append(commands, c.Text)
		} else {
			commands = append(commands, c.CommandLine())
		}
	}
	block := strings.Join(commands, "; ")
	e.Request = &brief.Request{Question: r.Question, Next: r.Next}
	switch {
	case r.Commands == nil:
		e.Request.Help = r.Help
	case r.Next.Kind == gap.Setting:
		e.Wants = append(e.Wants, brief.Step{Type: block, For: textfmt.Sentences(fmt.Sprintf("Or run this %s.", r.On), r.Help)})
	case r.On == "":
		e.Request.Next = gap.Run(block)
	default:
		e.Request.Next = gap.Run(block)
		e.Request.Help = fmt.Sprintf("Run it %s.", r.On)
	}
}

package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// Request is the input that a result asks for: the output of some commands, a value, or a choice of both.
type Request struct {
	Question string // what the output answers, or else the value
	Help     string // whole sentences; may be ""

	Script   bool       // the output is that of collect.sh
	Commands []gap.Next // their output is read as one file; with Script, they save and run it
	On       string     // where they run, such as "on broker 2"; "" for anywhere
	isLive   bool       // the scan is a live one, so that is no alternative to the script
	instead  string     // see [retry]; Commands already have it

	Value    gap.Next // a setting, or advice to name a broker; may be the zero value
	asksWhat string   // the question that Value answers

	// File is an output whose broker is unknown, and Brokers are the choices.
	File    string
	Brokers []int32
}

// with returns the request, or a new one if it is nil, with a value to ask for.
func (r *Request) with(value gap.Next, question string) *Request {
	if r == nil {
		r = &Request{Question: question}
	}
	r.Value = value
	r.asksWhat = question
	return r
}

// scriptOn returns the request for the output of collect.sh from some brokers, or from each if none is known.
func (m *model) scriptOn(question string, brokers ...*snapshot.Broker) *Request {
	request := &Request{Question: question, Script: true, On: onBrokers(brokers), isLive: m.BootstrapServer != ""}
	first := &snapshot.Broker{ID: -1} // the broker that the example command is for; -1 is one without an ID
	var again retry
	if len(brokers) > 0 {
		first = brokers[0]
		again = retryOf(m.fileOf(first))
	} else if files := m.in.Reading.Collected; files != nil { // the script has failed before it found a log directory
		again = retryOf(&files[0])
	}
	request.Help, request.instead = again.why, again.instead
	// The text lists the brokers by ID, so the example is for the lowest. Help about a failed run keeps the broker that it is about.
	if len(brokers) > 1 && request.Help == "" {
		first = slices.MinFunc(brokers, func(a, b *snapshot.Broker) int { return cmp.Compare(a.ID, b.ID) })
	}
	request.Commands = []gap.Next{gap.Collect(), gap.Run(m.platform.collectCommand(first, again))}
	return request
}

// onBrokers returns words such as "on brokers 1 and 3".
func onBrokers(brokers []*snapshot.Broker) string {
	if len(brokers) == 1 && brokers[0].ID < 0 {
		if host := observe.HostOf(brokers[0].Listing); host != "" {
			return fmt.Sprintf("on %s", core.Printable(host))
		}
		return "on the broker"
	}
	var ids []int32
	for _, b := range brokers {
		ids = append(ids, b.ID)
	}
	slices.Sort(ids)
	if len(ids) == 0 || ids[0] < 0 { // a broker without an ID cannot be named
		return "on each broker"
	}
	return fmt.Sprintf("on %s", brokerList(ids))
}

// Instruction returns the help with what to do on the page, which shows its own commands for the script.
func (r *Request) Instruction() string {
	switch {
	case r.Script && r.instead != "":
		return sentences(r.Help, fmt.Sprintf(`Run the script %s with "%s" in place of "sh", and add its output.`, r.On, r.instead))
	case r.Script:
		return sentences(r.Help, fmt.Sprintf("Run the script %s, and add its output.", r.On))
	case r.Commands == nil && r.Value.Kind == gap.Advice:
		return r.Value.Text
	case r.Commands == nil:
		return r.Help
	case r.Commands[0].Kind == gap.KafkaTool: // it runs anywhere, and has a placeholder in --bootstrap-server
		return sentences(r.Help, "Replace HOST, run this, and paste all of the output.")
	}
	return sentences(r.Help, fmt.Sprintf("Run this %s, and paste all of the output.", r.On))
}

// forScreen returns the request as rows of a first screen.
func (r *Request) forScreen() *brief.Request {
	var commands []string
	for _, c := range r.Commands {
		commands = append(commands, c.CommandLine())
	}
	out := &brief.Request{}
	switch {
	case r.Script:
		help := sentences(r.Question, fmt.Sprintf("Run this read-only script %s, and scan its output.", r.On))
		if r.Help != "" { // the user has run it before
			help = sentences(r.Help, fmt.Sprintf("Run it again %s, or use a live scan.", r.On))
		} else if !r.isLive { // a live scan already has that flag
			help = sentences(help, "Without a shell, scan with --bootstrap-server.")
		}
		// The first command saves the script, and the second runs it.
		out.Output = []brief.Step{{Type: commands[0]}, {Type: commands[1], For: help}}
	case r.On != "": // a command for a broker's shell
		out.Output = []brief.Step{{Type: strings.Join(commands, "; "), For: sentences(r.Question, fmt.Sprintf("Run it %s.", r.On))}}
	case r.Commands != nil: // Kafka's tools, which run anywhere
		out.Output = []brief.Step{{Type: strings.Join(commands, "; "), For: r.Question}}
	}
	if r.Value.Kind == gap.Setting {
		out.Value = brief.Step{Type: r.Value.Text, For: r.asksWhat}
	} else if r.Value.Text != "" { // advice has nothing to type
		out.Value = brief.Step{For: sentences(r.asksWhat, r.Value.Text)}
	}
	return out
}

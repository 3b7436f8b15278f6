package main

import (
	"errors"
	"flag"
	"fmt"

	"github.com/dustin/go-humanize/english"
	"github.com/partsize/partsize/calc/core"
)

// comparison holds the options and the results of replay and place. Both simulate recorded traces
// and compare the outcome.
type comparison struct {
	t    *terminal
	json bool
	most int // differences to show per trace

	compared, differing int
	bad                 error // set if a file is not a valid trace
	writeErr            error // the first error from writing the output
}

// parse reads the command line. It returns the arguments, and the files that they stand for.
func (c *comparison) parse(flags *flag.FlagSet, args []string) (named, files []string, err error) {
	output := formatFlag(flags, "text", "json")
	flags.IntVar(&c.most, "differences", 5, "")
	if named, err = parseArguments(flags, args); err != nil {
		return nil, nil, err
	}
	format, err := output.value()
	c.json = format == "json"
	switch {
	case err != nil:
		return nil, nil, err
	case c.most < 0:
		return nil, nil, bad("use 0 or more", "--differences %d is negative", c.most)
	case len(named) == 0:
		return nil, nil, bad(`specify files, directories, or "-" for standard input`, "%s needs at least one trace", flags.Name())
	}
	files, err = traceFiles(named)
	return named, files, err
}

// run compares the files one by one, and prints how many agree.
func (c *comparison) run(files []string, file func(name string) error) error {
	p := c.t.progress("replaying")
	for i, name := range files {
		p.show(fmt.Sprintf("%d of %d traces", i, len(files)))
		if err := file(name); err != nil {
			p.end()
			return err
		}
	}
	p.end()
	if c.compared > 1 && !c.json {
		c.say("%d of %d traces agree\n", c.compared-c.differing, c.compared)
	}
	switch {
	case c.writeErr != nil:
		return c.writeErr
	case c.bad != nil:
		return c.bad
	case c.differing > 0:
		return errFindings
	}
	return nil
}

// noTrace reports a file that cannot be replayed. The remaining files are still replayed.
func (c *comparison) noTrace(name string, err error) error {
	if _, ok := errors.AsType[*usageError](err); !ok {
		err = bad("use a trace from the recorder or from --json; if the file is truncated, copy it again", "%s: invalid trace: %v", name, err)
	}
	c.t.code(err)
	c.bad = &usageError{}
	return nil
}

// tell prints the result for one trace. extent describes the size of the trace.
func tell[D any](c *comparison, name, extent string, differences []D) {
	c.compared++
	if len(differences) == 0 {
		c.say("%s: agrees, %s\n", name, extent)
		return
	}
	c.differing++
	c.say("%s: %s\n", name, english.Plural(len(differences), "difference", "differences"))
	for _, d := range differences[:min(len(differences), c.most)] {
		c.say("  %v\n", d)
	}
	if more := len(differences) - c.most; more > 0 {
		c.say("  … %d more\n", more)
	}
}

// say prints a result. With --json it uses standard error, because standard output holds the
// traces.
func (c *comparison) say(format string, args ...any) {
	w := c.t.out
	for i, arg := range args {
		if _, number := arg.(int); !number {
			args[i] = core.Printable(fmt.Sprint(arg)) // names and differences come from the files
		}
	}
	if c.json {
		w = c.t.err
	}
	if _, err := fmt.Fprintf(w, format, args...); c.writeErr == nil {
		c.writeErr = err
	}
}

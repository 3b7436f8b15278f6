package cluster

import (
	"errors"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// Place is a location in an input file. The zero Place is no particular location.
type Place struct {
	File string
	Path string // as "topics[3].replication.factor"
	Line int    // from 1; 0: not known

	keys []keyLine // below it, those that are in another line
}

// keyLine is a key and the line that it is in.
type keyLine struct {
	key  string
	line int
}

// Key returns the location of a key inside p.
func (p Place) Key(key string) Place {
	if p.Path == "" {
		return p // a whole file; its keys have no paths
	}
	under := Place{File: p.File, Path: p.Path + "." + key, Line: p.Line}
	for _, k := range p.keys { // what is inside comes behind what it is in
		if rest, ok := strings.CutPrefix(key, k.key); ok && (rest == "" || rest[0] == '.' || rest[0] == '[') {
			under.Line = k.line
		}
	}
	return under
}

// Problem is one mistake in the input.
type Problem struct {
	Place
	Text    string // a clause without capital and full stop
	Setting string // the key of the setting at fault, if there is one
	Topic   string // the topic whose own setting is at fault, if there is one
	Before  int    // line of the conflicting definition; 0: none
	// ResemblesNoKey reports that a typed setting is unknown, and that Text suggests no other.
	ResemblesNoKey bool
}

// Says returns the message, with the line of a conflicting definition if there is one.
func (p *Problem) Says() string {
	if p.Before > 0 {
		return fmt.Sprintf("%s; first defined in line %d", p.Text, p.Before)
	}
	return p.Text
}

// Error returns the location, the message and the line.
func (p *Problem) Error() string {
	text := p.Says()
	for _, before := range []string{p.Path, p.File} {
		if before != "" {
			text = before + ": " + text
		}
	}
	if p.Line > 0 {
		text += fmt.Sprintf(" (line %d)", p.Line)
	}
	return text
}

// maxProblems limits how many problems are reported.
const maxProblems = 100

// Problems collects problems without duplicates.
type Problems struct {
	all    []error
	seen   map[string]bool
	causes map[*Problem]*units.FieldError // of the problems with a setting of the user
}

func (p *Problems) add(at Place, format string, args ...any) {
	p.put(&Problem{Place: at, Text: fmt.Sprintf(format, args...)})
}

func (p *Problems) put(one *Problem) {
	text := one.Error()
	if p.seen[text] || len(p.all) > maxProblems {
		return
	}
	if p.seen == nil {
		p.seen = map[string]bool{}
	}
	p.seen[text] = true
	if len(p.all) == maxProblems {
		one = &Problem{Text: "more errors are not shown"}
	}
	p.all = append(p.all, one)
}

// join adds those that an error joins.
func (p *Problems) join(err error) {
	for _, one := range ProblemsOf(err) {
		p.put(one)
	}
}

// err joins them; nil for none.
func (p *Problems) err() error { return errors.Join(p.all...) }

// ProblemsOf splits an error of this package into its problems. Any other error becomes one problem
// without a location.
func ProblemsOf(err error) (all []*Problem) {
	var one *Problem
	many, joined := err.(interface{ Unwrap() []error })
	switch {
	case err == nil:
	case joined:
		for _, e := range many.Unwrap() {
			all = append(all, ProblemsOf(e)...)
		}
	case errors.As(err, &one):
		all = append(all, one)
	default:
		all = append(all, &Problem{Text: err.Error()})
	}
	return all
}

// Invalid returns the problem of a setting.
func Invalid(p conf.Edit, problem, hint string) error {
	cause := &units.FieldError{Key: p.Target(), Value: p.Value, Problem: problem, Hint: hint}
	return &Problem{Text: cause.Error(), Setting: p.Target()}
}

// InputError returns a problem that concerns a key as a whole.
func InputError(key, format string, args ...any) error {
	return &Problem{Text: fmt.Sprintf(format, args...), Setting: key}
}

package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// Review is what is wrong with the input of a question about topics, or worth a warning.
type Review struct {
	// Arguments are flags and files that cannot be used. Key is the flag, or "".
	Arguments []*units.FieldError
	Problems  []*units.FieldError // invalid settings
	Places    map[*units.FieldError]inventory.Place
	Warnings  []string
	notices   []inventory.Notice // those of the warnings that are about the files
	// Unused are the keys of the user's settings for which the merge found no use. A question adds those that it ignores.
	Unused []string
	// NoSelection reports that the files have several topics, and none is selected. One of the Arguments says so.
	NoSelection bool
}

// Failed reports whether the question has no answer.
func (r *Review) Failed() bool { return len(r.Arguments)+len(r.Problems) > 0 }

// FormatsHint is the fix for a file that cannot be read.
const FormatsHint = `run "partsize help read" for the supported formats`

func (r *Review) badArgument(flag, value, problem, hint string) {
	r.Arguments = append(r.Arguments, &units.FieldError{Key: flag, Value: value, Problem: problem, Hint: hint})
}

func (r *Review) has(key string) bool {
	return slices.ContainsFunc(r.Problems, func(p *units.FieldError) bool { return p.Key == key })
}

// add adds a problem. at may be the zero Place.
func (r *Review) add(p *units.FieldError, at inventory.Place) {
	if r.Problems = append(r.Problems, p); at == (inventory.Place{}) {
		return
	}
	if r.Places == nil {
		r.Places = map[*units.FieldError]inventory.Place{}
	}
	r.Places[p] = at
}

// addMerge adds the problems of a merge. Invalid values of topic settings are left out, because the question validates them
// together with the others.
func (r *Review) addMerge(m *cluster.Merged) {
	r.Unused = m.Unused
	for p, cause := range m.Problems {
		switch {
		case cause == nil && p.Setting == "topic.name":
			r.add(nameProblem(p.Topic), inventory.Place{})
		case cause == nil && p.File == "" && p.Topic != "":
			r.badArgument("", p.Topic, p.Text, "")
		case cause == nil:
			hint := ""
			if slices.ContainsFunc(m.Inventory.Files, func(f inventory.File) bool { return f.Name == p.File && f.Error == p.Text }) {
				hint = FormatsHint
			}
			located := *p
			located.File = ""
			r.badArgument("--config", p.File, located.Error(), hint)
		case cause.Key == "--series" || cause.Key == "--series-scope":
			r.Arguments = append(r.Arguments, cause)
		case cluster.IsBrokerKey(cause.Key) && (p.Topic != "" || cause.Key != "brokers" && cause.Key != "disk"):
			r.add(cause, inventory.Place{})
		}
	}
}

// nameProblem returns the problem of a topic name that the merge has rejected.
func nameProblem(name string) *units.FieldError {
	switch problems := core.Problems(core.CheckTopicName(name)); {
	case name == "":
		return &units.FieldError{Key: "topic.name", Problem: "a topic has no name", Hint: "enter one"}
	case problems != nil:
		return problems[0].At("topic.name", name)
	}
	return &units.FieldError{Key: "topic.name", Value: name, Problem: "is listed twice", Hint: "rename or remove one of them"}
}

// addInventory adds the problems of the files, and returns their warnings.
func (r *Review) addInventory(inv *inventory.Inventory, use inventory.Use) []inventory.Notice {
	notices, problems := inv.Review(use)
	for _, p := range problems {
		r.add(p.FieldError(), p.Place)
	}
	return notices
}

// warnFirst puts the warnings about the files first. It leaves out those that repeat a problem.
func (r *Review) warnFirst(notices []inventory.Notice) {
	var warnings []string
	for _, n := range notices {
		if !slices.ContainsFunc(r.Problems, func(p *units.FieldError) bool { return p.Key == n.Key && r.Places[p] == n.Place }) {
			warnings = append(warnings, n.String())
			r.notices = append(r.notices, n)
		}
	}
	r.Warnings = append(warnings, r.Warnings...)
}

// WarningsWithout returns the warnings, apart from the notices of one kind.
func (r *Review) WarningsWithout(kind kafkaconf.Kind) []string {
	return without(r.Warnings, func(warning string) bool {
		return slices.ContainsFunc(r.notices, func(n inventory.Notice) bool { return n.Kind == kind && n.String() == warning })
	})
}

// Merge adds the problems and warnings of another review that r does not have.
func (r *Review) Merge(other *Review) {
	missing := func(list []*units.FieldError, p *units.FieldError) bool {
		return !slices.ContainsFunc(list, func(q *units.FieldError) bool { return p.Error() == q.Error() })
	}
	r.NoSelection = r.NoSelection || other.NoSelection
	for _, p := range other.Arguments {
		if missing(r.Arguments, p) {
			r.Arguments = append(r.Arguments, p)
		}
	}
	for _, p := range other.Problems {
		if missing(r.Problems, p) {
			r.add(p, other.Places[p])
		}
	}
	for _, w := range other.Warnings {
		if !slices.Contains(r.Warnings, w) {
			r.Warnings = append(r.Warnings, w)
		}
	}
}

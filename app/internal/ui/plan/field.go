package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Origins of a value that the user has not typed. Each is a CSS class.
const (
	fromExample = "from-example"
	fromFix     = "from-fix"
	calculated  = "calculated"
)

// field is an input of the form. Only a value of the user's own is its text. Any other is its placeholder, so typing replaces it.
type field struct {
	view.Field
	Origin string
	Code   string // the key below the label
	Spoken string // its name, if the label does not say all
	Wide   bool
}

// field returns the field with a name. fallback applies while it has no text.
func (v *View) field(name, label, text, fallback string) field {
	p := v.page
	row, key := view.ParseTopicField(name)
	f := field{Code: key, Field: view.Field{ID: view.FieldID(name), Key: name, Label: label, Text: text, Placeholder: fallback}}
	if key == store.Messages {
		key = store.PerTopic
	}
	f.Locked, f.Problem = p.IsLocked(key), v.problemOf(name)
	if store.IsSetting(name) && text != "" {
		f.Problem = cmp.Or(view.Suggesting(p.Field(name).Problem, p.Field(name).Nearest), f.Problem)
	}
	switch {
	case v.isSolved(name):
		f.Origin, f.Text, f.Placeholder = calculated, "", v.solved[name]
	case text == "" && key == "partitions":
		f.Placeholder = cmp.Or(v.answer.Counts.Get(name), fallback)
	case text == "":
		if i := slices.IndexFunc(v.answer.Assumptions, func(a view.Assumption) bool { return a.Key == name }); i >= 0 && fallback != "" {
			f.Placeholder = cmp.Or(v.answer.Assumptions[i].Value, fallback)
		}
	case v.isTrying() && v.tried.fields.Get(name) != "":
		f.Origin = fromFix
	case row == 0 && p.IsExample(key) || row > 0 && p.IsExample(link.MoreTopics):
		f.Origin, f.Text, f.Placeholder = fromExample, "", text
	}
	return f
}

// choice returns a select.
func (v *View) choice(name, label, value string, choices []view.Choice) field {
	f := v.field(name, label, value, "")
	f.Text, f.Choices = value, choices
	return f
}

func (v *View) problemOf(name string) string { return ui.ProblemOf(v.problems, name) }

func (f field) control() ui.Node {
	attributes := []string{"aria-label", view.EscapeBidi(f.Spoken), "aria-invalid", ui.Bool(f.Problem != ""), "aria-describedby", ui.If(f.Problem != "", f.ID+"-err")}
	if f.Choices != nil && !f.Locked {
		return ui.Select(f.ID, f.Key, f.Choices, f.Text, attributes...)
	}
	return ui.Input(f.ID, f.Key, f.Text, append(attributes, "class", f.Origin, "placeholder", f.Placeholder, "readonly", ui.If(f.Locked, "true"))...)
}

// drawEntries draws fields with their labels and keys, and then their problems.
func drawEntries(fields []field) ui.Node {
	return ui.El("div.entries", ui.Each(fields, func(f field) ui.Node {
		return ui.El("label.entry", ui.Attrs{"class", ui.If(f.Wide, "whole-line")}, ui.El("span", f.Label, " ", ui.Text("code", f.Code)), f.control())
	}), drawProblems(fields))
}

func drawProblems(fields []field) ui.Node {
	var problems []any
	for _, f := range fields {
		if f.Problem != "" {
			problems = append(problems, ui.El("p.err", ui.Attrs{"id", f.ID + "-err"}, fmt.Sprintf("%s: %s", f.Label, f.Problem)))
		}
	}
	return ui.El("div.problems", problems)
}

package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Looks of a field, each a CSS class. Without one, its text was entered and its placeholder is a default.
const (
	fromFix    = "from-fix"
	fromScan   = "from-scan"
	calculated = "calculated"
	solving    = "solving"  // the question solves for it
	unchosen   = "unchosen" // a select that shows its default
)

// field is an input of the form. Its Text is what was entered. A default is its placeholder, so typing replaces it.
type field struct {
	view.Field
	Look       string
	Code, Hint string // one of them is below the label
	Help       string // below its section, while it has the focus
	Note       string // on its border
	Solution   string // for a field that is solved for
	Spoken     string // its name, if the label does not say all
	UnitOf     string // see [ui.UnitAttribute]
	IsOutput   bool   // it can only be read
	Wide       bool
	Disabled   bool
}

const none, notSet, automatic = "none", "not set", "auto" //text:yes

// helps explain the fields of the first screen.
var helps = map[string]string{
	store.PerTopic:       "The throughput is per topic, after compression, such as 50MB/s or 400GB/d.",
	store.Messages:       "Enter messages per second, or add a period, such as 400 million a day.",
	"record.value":       "record.value is the average size of a message, before compression.",
	"compression.ratio":  "Enter 4:1 if the producers compress the data to a quarter of its size.",
	"retention.ms":       "retention.ms is a time, such as 36h or 2 weeks, or -1 for no limit.",
	"retention.bytes":    "retention.bytes limits each partition, and not the whole topic.",
	"partitions":         "If this is empty, a count that spreads the topic evenly is assumed.",
	"replication.factor": "replication.factor counts all copies, including the leader.",
	link.Racks:           "Enter the number of racks or zones. The brokers are spread evenly.",
	view.LogDirs:         "Enter the number of log directories per broker, each on its own disk.",
	link.Survive:         "The other brokers keep enough free space for the lost replicas.",
	link.MaxUsage:        "The fullest disk must stay below this usage, even at its peak.",
}

// fieldID returns the ID of a field. The first topic has those of the Partition tab, which web/host.js can find by a key.
func fieldID(row int, key string) string {
	if row == 0 && key != ui.Overrides {
		return view.FieldID(key)
	}
	return view.FieldID(view.FieldName(row, key))
}

// valueAbove returns the nearest typed value of a setting in the topics above one, or "".
func (v *View) valueAbove(row int, key string) string {
	for _, topic := range slices.Backward(v.plan.Topics[max(row-firstRows, 0):max(row, 0)]) {
		value := topic.Settings.Get(key) // a measured one may have any unit
		if value != "" && (key != store.PerTopic || !view.IsFactor(value) && !view.InRecords(value)) {
			return value
		}
	}
	return ""
}

// textProblem returns what is wrong with a text, whatever the other fields have.
func textProblem(key, text string) string {
	isRule := key == "partitions" && view.IsCountRule(text) || key == store.PerTopic && view.IsFactor(text)
	if isRule || key == "disk" || key == peak || key == "horizon" { // which may be a list, a factor and a date, so the answer validates them
		return ""
	}
	return store.SettingProblem(key, text)
}

func hasField(fields []field, name string) bool {
	return slices.ContainsFunc(fields, func(f field) bool { return f.Key == name })
}

// field returns a field of a topic or of the cluster. fallback applies while it has no text.
func (v *View) field(row int, key, label, fallback string) field {
	p, name, setting := v.page, view.FieldName(row, key), store.SettingOfField(key)
	f := field{Field: view.Field{ID: fieldID(row, key), Key: name, Label: label, Placeholder: fallback, Locked: p.Store.IsLocked(setting)}}
	if v.change != nil {
		f.ID = view.ColumnID(name)
	}
	entered, today := v.plan.Cluster, v.plan.Today
	if f.Text = entered.Get(key); row != view.ClusterRow {
		topic := v.plan.Topics[row]
		entered, today, f.Text = topic.Settings, topic.Today, store.FieldText(topic, key)
	}
	if f.Text != "" {
		f.Problem = cmp.Or(v.misplacedGrowth(key, f.Text), textProblem(setting, entered.Get(setting)))
	}
	f.Problem = cmp.Or(f.Problem, view.WithoutKey(v.problemOf(name), setting))
	v.noteProblem(&f)
	f.Help = helps[key]
	if reading := store.RawReading(key, f.Text); reading != "" && f.Problem == "" {
		f.Note = "= " + reading
	}
	if was := today.Get(key); was != "" && f.Text != "" && !store.SameText(f.Text, was) {
		f.Note = strings.TrimPrefix(f.Note+", "+fmt.Sprintf("%s today", view.Clip(was)), ", ")
	}
	switch {
	case p.Store.Plan.IsSolved(name) && (key != store.Messages || f.Text != ""):
		f.Look = solving
		f.Solution = p.Store.Plan.Solved.Get(view.FieldName(row, setting))
		f.Placeholder = cmp.Or(today.Get(key), "see answer")
		switch own := cmp.Or(f.Text, today.Get(key)); {
		case f.Solution != "" && f.Solution == cmp.Or(entered.Get(setting), own):
		case len(p.Store.Plan.Solved) > 1 && f.Solution != "": // the headline cannot name them all
			f.Note = "→ " + f.Solution
		case own != "":
			f.Note = "not used"
		}
	case f.Text == "" && today.Get(key) != "":
		f.Look, f.Placeholder = fromScan, today.Get(key)
	case v.isTrying() && v.tried.fields.Get(name) != "":
		f.Look = fromFix
	}
	return f
}

// withChoices makes a field a select. The choice that equals its placeholder clears it.
func (f field) withChoices(choices []view.Choice) field {
	f.Choices = slices.Clone(choices)
	if i := slices.IndexFunc(choices, func(c view.Choice) bool { return c.Value == f.Placeholder }); i < 0 {
		f.Choices = slices.Insert(f.Choices, 0, view.Choice{Label: cmp.Or(f.Placeholder, none)})
	} else if f.Text != f.Placeholder {
		f.Choices[i].Value = ""
	}
	if f.Text == "" {
		f.Look = cmp.Or(f.Look, unchosen)
	}
	return f
}

// value returns the text that applies.
func (f field) value() string { return cmp.Or(f.Solution, f.Text, f.Placeholder) }

// isUsed reports whether a field has more than a default.
func (f field) isUsed() bool {
	return f.Text != "" || f.Problem != "" || f.Look == solving || f.Look == fromScan
}

// enabledIf disables an unused field that has no effect.
func (f field) enabledIf(applies bool) field {
	if !applies && f.Text+f.Problem == "" && f.Look != solving {
		f.Disabled, f.Placeholder, f.Look = true, "", ""
	}
	return f
}

// problemOf returns the problem that a field shows, or "". The headline then does not repeat it.
func (v *View) problemOf(name string) string {
	problem := ui.ProblemOf(v.problems, name)
	if problem != "" {
		v.atField[name] = true
	}
	return problem
}

// noteProblem tells the page about the problem of a field, and adds the readings that only the engine knows.
func (v *View) noteProblem(f *field) {
	v.page.NoteProblem(f.Key, f.Problem)
	for _, p := range v.problems {
		if p.Field == f.Key && p.Readings != nil {
			f.Readings = p.Readings
		}
	}
}

// unfolds reports whether a problem opens the fold around its field. One that may vanish with the next key does not.
func (v *View) unfolds(hasProblem bool) bool { return hasProblem && !v.page.HoldsProblems }

// unfoldOthers opens the other settings when they start to have a problem.
func (v *View) unfoldOthers(hasProblem bool) {
	if !hasProblem || v.unfolds(hasProblem) {
		v.page.OpenWhen(ui.OtherSettingsID, hasProblem)
	}
}

func (f field) control() ui.Node {
	attributes := []string{"class", f.Look, "aria-label", view.EscapeBidi(cmp.Or(f.Spoken, f.Label)), "aria-invalid", ui.Bool(f.Problem != ""),
		"aria-describedby", ui.If(f.Problem != "", f.ID+"-err"),
		"aria-description", strings.TrimSpace(view.Sentence(f.Note) + " " + cmp.Or(f.Hint, f.Help))}
	if f.Choices != nil && !f.Locked {
		return ui.Select(f.ID, f.Key, f.Choices, f.Text, attributes...)
	}
	attributes = append(attributes, "size", ui.Int(f.length()+1)) // for browsers without field-sizing
	return ui.Input(f.ID, f.Key, f.shownText(), append(attributes, "placeholder", f.Placeholder, ui.UnitAttribute, f.UnitOf,
		"readonly", ui.If(f.Locked, "true"), "disabled", ui.If(f.Disabled, "true"))...)
}

// shownText returns what was entered, or else today's value, which can be edited like any text. A range, such as the disk
// sizes of unequal brokers, stays a placeholder, because no field accepts it.
func (f field) shownText() string {
	return cmp.Or(f.Text, ui.If(f.Look == fromScan && !strings.Contains(f.Placeholder, "–"), f.Placeholder))
}

// length returns the number of characters that a field shows.
func (f field) length() int { return utf8.RuneCountInString(cmp.Or(f.Text, f.Placeholder)) }

// noted draws a field with its note and its help.
func (f field) noted() []any {
	return []any{ui.Attrs{"data-help", f.Help}, ui.Text("small.field-note"+ui.If(f.Look != solving, ".differs"), f.Note), f.control()}
}

// drawEntries draws fields with their labels and keys, and then their problems.
func drawEntries(fields []field) ui.Node {
	return ui.El("div.entries", ui.Each(fields, func(f field) ui.Node { return ui.Memo(f, drawEntry) }), drawProblems(fields))
}

func drawEntry(f field) ui.Node {
	const halfLine = 9 // characters
	isWide := f.Wide || f.Choices == nil && f.length() > halfLine && (f.Text != "" || f.Look == fromScan)
	below := cmp.Or(ui.Text("small", f.Hint), ui.Text("code", f.Code))
	return ui.El("label.entry", ui.Attrs{"class", ui.If(isWide, "whole-line")}, ui.El("span", f.Label, " ", below), ui.El("span", f.noted()))
}

func drawProblems(fields []field) ui.Node {
	var problems []any
	for _, f := range fields {
		if f.Problem != "" {
			problems = append(problems, ui.El("p.err", ui.Attrs{"id", f.ID + "-err"}, fmt.Sprintf("%s: %s", f.Label, f.Problem)), ui.ReadingButtons(f.Field))
		}
	}
	return ui.El("div.problems", problems)
}

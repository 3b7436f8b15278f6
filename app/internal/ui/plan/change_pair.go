package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has one setting of a change, in the columns Today and Try.

// Looks of the fields of a change.
const (
	tried   = "tried"
	follows = "follows" // it shows what the Try of all topics amounts to
	needed  = "needed"
	sampled = "sampled" // it has the value of an example
)

const optional, isNeeded, isNew, isRemoved = "optional", "needed", "new", "removed" //text:yes

// pair is a setting in both columns.
type pair struct {
	Key, Label, Hint string
	Today, Try       field
	Entry            view.Entry
}

// pair returns a setting of a topic or of the cluster. fallback applies while neither column has a value.
func (v *View) pair(row int, key, label, fallback string) pair {
	name, e := view.FieldName(row, key), v.change.Entry(row, key)
	spoken := label
	if row != view.ClusterRow {
		spoken = fmt.Sprintf("%s of %s", label, view.Clip(v.plan.Topics[row].Label()))
	}
	p := pair{Key: key, Label: label, Hint: hints[key], Entry: e,
		Today: v.columnField(view.TodayField(name), e.Today, fmt.Sprintf("%s today", spoken)),
		Try:   v.columnField(name, e.Try, fmt.Sprintf("%s to try", spoken))}
	p.Today.Placeholder, p.Today.UnitOf = fallback, cmp.Or(e.Try, v.valueAbove(row, key))
	p.Try.UnitOf = cmp.Or(e.Today, v.valueAbove(row, key))
	p.Try.Look += " " + tried
	switch spared := v.sparedByCut(row, key); {
	case !v.change.Exists(row):
		p.Today.Placeholder, p.Try.Placeholder = isNew, cmp.Or(spared, v.fallback(key))
	case spared != "":
		p.Try.Placeholder, p.Entry.Follows = spared, ""
	case e.Removed:
		p.Try.Placeholder, p.Try.Look = isRemoved, p.Try.Look+" "+follows
	case e.Follows != "":
		p.Try.Placeholder, p.Try.Look = e.Follows, p.Try.Look+" "+follows
	case v.change.ForAll(row, key) != "":
		p.Try.Note = fmt.Sprintf("instead of %s", view.Clip(v.change.ForAll(row, key)))
	}
	if v.page.Store.Plan.IsSolved(name) {
		p.Try.Look, p.Try.Placeholder = tried+" "+solving, v.page.Store.Plan.Solved.Get(name)
		p.Try.Note = ui.If(e.Try != "" && e.Try != p.Try.Placeholder, "not used")
	}
	// No change alters what today's data is.
	isFact := (view.IsObserved(key) || slices.Contains(view.SizeKeys, key) || key == store.OldestRecord) && !v.change.IsLoadSize(row, key)
	holder := v.change.Completion(row, key)
	p.Today.IsOutput = !v.change.IsTyped() && holder == ""
	p.Try.IsOutput = holder == key && key != "disk" || isFact && !e.IsChanged()
	if isFact && !v.change.Exists(row) {
		p.Try.Placeholder = ""
	}
	for _, f := range []*field{&p.Today, &p.Try} {
		if f.Text == "" && slices.Contains(v.answer.Needed, f.Key) {
			f.Placeholder, f.Look = isNeeded, needed
		}
	}
	return p
}

// sparedByCut returns the value that a topic keeps in spite of a cut for all topics that ends, or "".
func (v *View) sparedByCut(row int, key string) string {
	if row == view.ClusterRow {
		return ""
	}
	return v.plan.SparedByCut(key)[v.plan.Topics[row].Label()]
}

func (v *View) columnField(name, text, label string) field {
	_, key := view.ParseField(name)
	f := field{Field: view.Field{ID: view.ColumnID(name), Key: name, Label: label, Text: text, Locked: v.page.Store.IsLocked(key)}}
	f.Problem = cmp.Or(v.misplacedGrowth(key, text), textProblem(key, text), view.WithoutKey(v.problemOf(name), key))
	v.noteProblem(&f)
	f.Look = ui.If(text != "", "given") + ui.If(v.example.Get(name) != "", " "+sampled) //text:no
	if reading := store.RawReading(key, text); reading != "" && f.Problem == "" {
		f.Note = "= " + reading
	}
	return f
}

// withChoices makes both fields selects. The first choice of each is empty.
func (p pair) withChoices(choices []view.Choice) pair {
	for _, f := range []*field{&p.Today, &p.Try} {
		label := f.Placeholder
		if i := slices.IndexFunc(choices, func(c view.Choice) bool { return c.Value == label }); i >= 0 {
			label = choices[i].Label
		}
		f.Choices = slices.Concat([]view.Choice{{Label: cmp.Or(label, "same")}}, choices) //text:yes
		f.Look += ui.If(f.Text == "", " "+unchosen)
	}
	return p
}

// needsAttention reports whether a pair must not be folded away.
func (p pair) needsAttention() bool {
	return p.Today.Problem+p.Try.Problem != "" || p.Today.Look == needed || p.Try.Look == needed
}

func keysOf(pairs []pair) (keys []string) {
	for _, p := range pairs {
		keys = append(keys, p.Key)
	}
	return keys
}

// otherPairs returns the settings of a topic or of the cluster that have a value, but no field of their own.
func (v *View) otherPairs(row int, shown []string) (pairs []pair) {
	keys := v.table.otherKeys[row] // a line stays while its text is replaced
	used := v.change.Keys(row)
	for _, name := range v.answer.Needed {
		if of, key := view.ParseField(name); of == row {
			used = append(used, key)
		}
	}
	for _, key := range used {
		isShownElsewhere := key == view.MeasuredRetention && !v.change.IsTyped() || key == view.SeriesKey && v.hasLongSeries(row)
		if !slices.Contains(keys, key) && !isShownElsewhere {
			keys = append(keys, key)
		}
	}
	v.table.otherKeys[row] = keys
	for _, key := range keys {
		if !slices.Contains(shown, key) && key != view.DurationKey && key != view.StartKey && key != view.RestoreKey { // those follow what they end
			pairs = append(pairs, v.pair(row, key, cmp.Or(labels[key], key), v.defaultToday(row, key)))
		}
	}
	return pairs
}

// hasLongSeries reports whether a topic has a series that only its line shows.
func (v *View) hasLongSeries(row int) bool {
	e := v.change.Entry(row, view.SeriesKey)
	return row != view.ClusterRow && view.IsLongSeries(view.Pair{Key: view.SeriesKey, Value: cmp.Or(e.Try, e.Today)})
}

// seriesLines returns the series of a topic in both columns.
func (v *View) seriesLines(row int) [2]ui.SeriesLine {
	name, e := view.RowField(row, view.SeriesKey), v.change.Entry(row, view.SeriesKey)
	today, try := v.seriesLine(view.TodayField(name), e.Today), v.seriesLine(name, e.Try)
	today.Title, try.Title = "Today", "Try"
	if !v.change.IsTyped() && v.change.Completion(row, view.SeriesKey) == "" { // the files show it
		today.Field = ""
	}
	return [2]ui.SeriesLine{today, try}
}

const anotherSetting = "another-setting"

const addSetting = "Add another setting"

// settingChoices returns the settings of a topic or of the cluster that can get a line.
func settingChoices(row int, shown []pair) []view.Choice {
	choices, keys := []view.Choice{{Label: addSetting}}, slices.Concat(keysOf(shown), lineKeys, firstScreenKeys)
	for _, key := range store.ClusterKeys() {
		if !slices.Contains(keys, key) && !view.IsGoal(key) && key != link.ClusterPolicy && (row == view.ClusterRow || link.IsTopicSetting(key)) {
			choices = append(choices, view.Choice{Value: key, Label: key})
		}
	}
	return choices
}

func drawSettingMenu(row int, choices []view.Choice) ui.Node {
	name := view.FieldName(row, anotherSetting)
	return ui.El("p.another", ui.Select(view.FieldID(name), name, choices, "", "aria-label", addSetting))
}

// changesIn names the changes among some settings that are folded away.
func changesIn(pairs []pair) (changes []string) {
	for _, p := range pairs {
		switch e := p.Entry; {
		case e.Removed:
			changes = append(changes, fmt.Sprintf("%s %s removed", p.Label, view.Clip(e.Today)))
		case e.Try+e.Follows != "" && e.Today != "":
			changes = append(changes, p.Label+" "+view.Clip(e.Today)+" → "+view.Clip(e.Try+e.Follows))
		case e.Try+e.Follows != "":
			changes = append(changes, p.Label+" → "+view.Clip(e.Try+e.Follows))
		}
	}
	return changes
}

// cell draws a field of a column. name is what a phone shows above it.
func (f field) cell(name ...any) ui.Node {
	if f.IsOutput {
		text := cmp.Or(f.Text, f.Placeholder)
		return ui.El("div", boxName(name, text != ""), ui.El("span.derived", ui.Attrs{"id", f.ID, "class", f.Look}, ui.When(text != "", ui.El("span.vh", f.Label+": ")), text))
	}
	const inSmallFont = 3 // more characters fit
	fitting := 8
	if strings.HasSuffix(f.Key, "retention.ms") { // its column is narrower
		fitting = 6
	} else if strings.HasSuffix(f.Key, view.DiskGrowth) { // it spans both columns
		fitting = 18
	}
	if f.Text == "" { // a placeholder is not bold
		fitting += 2
	}
	f.Look += ui.If(f.length() > fitting, " long")                            //text:no
	if f.Text != "" && f.Choices == nil && f.length() > fitting+inSmallFont { // the field cuts it off
		f.Note = strings.TrimSpace(view.Clip(f.Text) + " " + f.Note)
	}
	return ui.El("div", boxName(name, true), f.control(), ui.Text("small", f.Note))
}

// boxName draws the name of a field in the table of topics, whose headings a phone has no room for. The field has its own label.
func boxName(name []any, hasContent bool) any {
	return ui.When(name != nil, ui.El("span.box-name", ui.Attrs{"aria-hidden", "true", "class", ui.If(!hasContent, "blank")}, name))
}

// namedCells draws both fields with their names. setting is "" if the line names it.
func (p pair) namedCells(setting string) []any {
	return []any{p.Today.cell(setting, ui.El("span", "Today")), p.Try.cell(setting, ui.El("span.tried", "Try"))}
}

// restoreButton draws the button that takes back the removal of a setting, or nil.
func (p pair) restoreButton() any {
	restore := view.Action{Label: "Restore", Act: actRestore, Key: p.Try.Key}
	return ui.When(p.Entry.Removed && !p.Try.Locked, ui.Button(".bare", restore, "aria-label", fmt.Sprintf("Restore %s", p.Label)))
}

func drawPairs(pairs []pair) ui.Node {
	return ui.El("div", ui.Each(pairs, func(p pair) ui.Node { return ui.Memo(p, drawPair) }))
}

func drawPair(p pair) ui.Node { return p.line(p.Today.cell(), p.Try.cell()) }

func (p pair) line(cells ...any) ui.Node {
	hasNoTry := p.Key == view.DiskGrowth && p.Try.IsOutput // today's field takes that place
	return ui.El("div.line", ui.Attrs{"class", ui.If(hasNoTry, "no-try")}, ui.El("span", p.Label), cells,
		ui.El("span.aside", cmp.Or(p.restoreButton(), any(p.Hint))), drawProblems([]field{p.Today, p.Try}))
}

// drawHead draws the names of the columns. Every field has its own label, so screen readers skip them.
func drawHead(title any, pairs int) ui.Node {
	hidden := ui.Attrs{"aria-hidden", "true"}
	columns := func() []any { return []any{ui.El("span", hidden, "Today"), ui.El("span.tried", hidden, "Try")} }
	return ui.El("div.line.head", title, columns(), ui.When(pairs > 1, []any{ui.El("i"), columns()}))
}

package card

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sort"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Field is an input of an interactive card.
type Field struct {
	Name       string // KEY or TOPIC:KEY, with any name for the key
	Key, Value string
	// Fix searches for the nearest round value that suffices alone, and deletes no record. It returns "" if there is none, or if the card
	// needs none. label offers that value in a few words.
	Fix func() (value, label string)
	// IsChange reports that the value applies from today on, as after --with, and does not describe today's cluster.
	IsChange bool
}

// Fields returns the inputs that the option "fields" has chosen, and the usual ones to choose from.
func (c *Card) Fields() (chosen, offered []Field) {
	b := c.source
	if b == nil || !c.Linked {
		return nil, nil
	}
	authored := b.authoredPlan()
	convert := func(list []fields.Field) (all []Field) {
		for _, f := range list {
			f.IsChange = fields.IsChange(authored, b.fieldList, f.Key)
			all = append(all, Field{f.Name, f.Key, f.Value, func() (string, string) { return b.fix(f) }, f.IsChange})
		}
		return all
	}
	return convert(b.chosen), convert(b.form().Offered())
}

// authoredPlan returns the plan of a linked card, before a reader's edits.
func (b *builder) authoredPlan() planfile.Document {
	state, _ := link.Parse(b.Fragment)
	return b.planOf(*cmp.Or(b.authored, &state))
}

// fieldNames returns the value of the attribute that tells web/card.js the fields, or "".
func (c *Card) fieldNames() string {
	if c.source == nil {
		return ""
	}
	var names []string
	for _, f := range c.source.chosen {
		names = append(names, f.Name)
	}
	return strings.Join(names, ",")
}

var errVariedFields = errors.New("fields cannot be combined with vary, whose buttons load no simulator; remove one of them")

// choose checks the fields that the author has named, or chooses the default ones.
func (b *builder) choose() (err error) {
	switch {
	case b.choosesFields && b.Linked:
		b.chosen = b.form().Default(b.authoredPlan())
		b.fieldList = b.fieldNames()
	case b.fieldList == "":
	case b.varied:
		err = errVariedFields
	case !b.Linked:
		err = errors.New("fields needs a link, which cannot hold this input; start with a command, such as cluster, or remove fields")
	default:
		b.chosen, err = b.form().Choose(b.fieldList)
	}
	return err
}

// form returns the inputs of a finished card.
func (b *builder) form() fields.Form {
	a := b.answer
	form := fields.Form{Unused: append(a.Brief().Unused, b.unused)}
	if a.Instance != nil {
		form.Assumed = link.PairsOf(a.Instance.Defaults)
	}
	for _, assumed := range a.Assumed {
		form.Assumed = form.Assumed.With(assumed.Key, assumed.Value)
	}
	state, _ := link.Parse(b.Fragment)
	form.Plan = b.inputsOf(state)
	return form
}

// planOf is like [builder.inputsOf], but the disk has the same meaning on both sides of a change.
func (b *builder) planOf(state link.State) planfile.Document {
	if b.showsAllTopics() {
		return planlink.Read(state.With(link.View, b.View.Tab()))
	}
	return b.inputsOf(state)
}

// inputsOf returns the plan of a [fields.Form].
func (b *builder) inputsOf(state link.State) planfile.Document {
	if b.showsAllTopics() {
		return fields.WithDiskPerBroker(fields.PlanOf(state.With(link.View, b.View.Tab())))
	}
	own, shared := link.SplitSettings(state.Entered())
	plan := planfile.Document{Cluster: slices.Concat(shared, state.Options), Topics: []planfile.Row{{Name: own.Get("topic.name"), Settings: own}}}
	if b.View == Metadata {
		for _, t := range link.FurtherTopics(state.Options) {
			plan.Topics = append(plan.Topics, planfile.Row{Name: t.Name, Settings: t.Settings})
		}
	}
	return plan
}

// edited returns a link with the values that a reader has entered into its fields.
func (b *builder) edited(state link.State, edits link.Pairs) (link.State, error) {
	b.authored = &state
	authored := b.planOf(state)
	var entered []fields.Field
	var errs []error
	for _, edit := range edits {
		f, err := fields.Read(edit)
		if problem, ok := errors.AsType[*units.FieldError](err); ok {
			err = errors.New(report.ProblemText(problem))
		}
		f.IsChange = fields.IsChange(authored, b.fieldList, f.Key)
		entered, errs = append(entered, f), append(errs, err)
	}
	if err := errors.Join(errs...); err != nil {
		return state, err
	}
	return b.withValues(state, entered...)
}

// withValues returns a link with the values of some fields.
func (b *builder) withValues(state link.State, entered ...fields.Field) (link.State, error) {
	if b.showsAllTopics() {
		before := fields.PlanOf(state.With(link.View, b.View.Tab()))
		plan := before
		for _, f := range entered {
			plan = fields.Enter(plan, f)
		}
		if b.today != "" && !before.HasDateBefore(b.today) { // a reader of a past sale may have no field for its date
			plan = plan.Dated(before, b.today)
		}
		return fields.LinkOf(plan), nil
	}
	var today, changes link.Pairs
	for _, f := range entered {
		switch name := names.WithTopic(f.Topic, f.Key); {
		case link.IsOption(f.Key):
			state = state.With(f.Key, f.Value)
		case f.IsChange:
			changes = changes.With(name, f.Value)
		default:
			today = today.With(name, f.Value)
		}
	}
	state, err := b.changed(state, today)
	if err != nil || changes == nil {
		return state, err
	}
	return b.changed(state, changes) // it starts from a size that was entered too
}

// fix is [Field.Fix].
func (b *builder) fix(f fields.Field) (value, label string) {
	value = b.sufficientValue(f)
	switch {
	case value == "":
		return "", ""
	case b.View == Metadata:
		return value, brief.SafeWith(value)
	}
	return value, brief.FitsWith(value, b.plannedFor)
}

// sufficientValue asks the card's own question, so the rules of a service count too.
func (b *builder) sufficientValue(f fields.Field) string {
	deletesRemoteData := b.View == Metadata && f.Key != fields.MetadataRetention
	if !lacksRoom(b.answer.Brief()) || b.View == Sizing || deletesRemoteData || fields.IsMeasuredHardware(b.form().Plan, f) {
		return ""
	}
	steps := fields.Steps(f)
	if checked, _ := b.answer.Detail.(*core.MetadataFinding); checked != nil { // the command's advice has a margin
		steps = []string{checked.Least.Advised.Text()}
	}
	i := firstThat(len(steps), func(i int) bool { return !lacksRoom(b.verdictWith(f, steps[i])) })
	if i == len(steps) {
		return ""
	}
	verdict := b.verdictWith(f, steps[i])
	if verdict.Status != answer.StatusOK && !hasVerdictIfSteady(verdict) || len(verdict.Shortened) > 0 {
		return ""
	}
	return steps[i]
}

// firstThat is like [sort.Search], but starts with the nearest values. The farthest ones can take long to simulate.
func firstThat(n int, holds func(int) bool) int {
	low, high := 0, 1
	for high < n && !holds(high) {
		low, high = high+1, 4*high
	}
	return low + sort.Search(min(high, n)-low, func(i int) bool { return holds(low + i) })
}

// lacksRoom also looks at the disks, because a verdict with a condition is unknown even if one is tight.
func lacksRoom(verdict answer.Brief) bool {
	isOver := func(status string) bool { return status == answer.StatusTight || status == answer.StatusFails }
	return isOver(verdict.Status) || slices.ContainsFunc(verdict.Bars, func(bar answer.Bar) bool { return !bar.Aside && isOver(bar.Status) })
}

// hasVerdictIfSteady reports whether only the condition in the headline makes a verdict unknown.
func hasVerdictIfSteady(verdict answer.Brief) bool {
	return verdict.Status == answer.StatusUnknown && verdict.IfSteady && !slices.ContainsFunc(verdict.Gaps, isOpen)
}

// verdictWith answers the card's question with another value of a field. The result has no status if that value is invalid.
func (b *builder) verdictWith(f fields.Field, value string) (none answer.Brief) {
	trial := &builder{View: b.View, yield: b.yield}
	trial.ctx, trial.cancel = context.WithCancel(context.Background())
	defer trial.cancel()
	state, _ := link.Parse(b.Fragment)
	f.Value = value
	state, err := trial.withValues(state, f)
	if err != nil {
		return none
	}
	trial.settings, trial.options = state.Entered(), state.Options
	s := trial.load()
	var q answer.Question = answer.Partition{}
	switch b.View {
	case Cluster:
		s = answer.LoadDocument(planlink.Read(state), answer.Input{Progress: trial.progress})
		fits, _ := s.Question().(answer.Cluster)
		fits.AnswerOnly = true
		q = fits
	case Service:
		q = answer.Service{ID: b.options.Get(link.Service), FirstScreen: true}
	case Metadata:
		q = answer.Metadata{}
	}
	a, err := answer.Ask(trial.ctx, s, q)
	if err != nil {
		return none
	}
	return a.Brief()
}

package store

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// partitionInput is what undo restores of the Partition tab.
type partitionInput struct {
	link.State
	Topic     *OpenedTopic // nil unless State is that of a row of a table
	wasOpened bool
	sample    []string // see [observationsOfExample]
	aside     setAside // the options of other services than that of State
}

// PartitionTab is the tab about one topic's log: its settings today, and the changes to try.
type PartitionTab struct {
	store *common
	partitionInput

	// Valid is the scenario that the results are computed for. It is the input with each invalid value
	// replaced by its last valid one. If that does not help, it is the last valid scenario.
	Valid    view.Pairs
	Outdated bool       // Valid is an earlier scenario
	Home     core.Input // what "Reset all" returns to

	scenario    core.Scenario
	problems    []*units.FieldError
	tryProblems []*units.FieldError
	fields      map[string]view.Field // a cache for this revision
	beforeEdit  view.Pairs            // Valid before the user started to type in the current field

	timeline
	outages outageEditor
}

func newPartitionTab(store *common) *PartitionTab {
	t := &PartitionTab{store: store, Cursor: view.AutoCursor}
	t.validate()
	return t
}

func (t *PartitionTab) isShown() bool { return t.store.tab == partitionTab }

// ShowsOneTopic reports whether the tab is shown, and about the main topic. It also holds the card of a plan, and stands in for an unknown view.
func (t *PartitionTab) ShowsOneTopic() bool {
	name := t.Options.Get(link.View)
	return t.isShown() && !view.IsPlan(name) && name != view.RunningView
}

// ShowsScannedTopic reports whether the state is a topic of the running cluster.
func (t *PartitionTab) ShowsScannedTopic() bool { return t.Topic != nil && t.Topic.table == runningTab }

func (t *PartitionTab) showsPlannedTopic() bool { return t.Topic != nil && t.Topic.table == planTab }

// text returns what was entered for a setting or an option, or "".
func (t *PartitionTab) text(key string) string {
	if text, given := t.Settings.Given(key); given {
		return text
	}
	return t.Options.Get(key)
}

// Pairs returns the settings as typed.
func (t *PartitionTab) Pairs() view.Pairs { return t.State.Entered() }

// Request returns a request for the valid scenario, with the options that have the given keys.
func (t *PartitionTab) Request(options ...string) view.Request {
	if t.ShowsOneTopic() { // a service has its own defaults and rules
		options = slices.Concat(options, link.InstanceKeys)
	}
	return view.Request{Settings: t.Valid, Options: t.Options.Only(slices.Concat(options, view.ClusterOptions, link.PasteKeys)...)}
}

// shownResult returns the answer about one topic that the current render has used, or an empty one.
func (t *PartitionTab) shownResult() *view.Result {
	if a := t.store.Shown(view.AnswerPanel).Data; a != nil {
		return &a.Result
	}
	return &cmp.Or(t.store.Shown(view.TieredPanel).Data, &view.Tiered{}).Result
}

func (t *PartitionTab) differsFrom(state link.State) bool {
	return view.Fragment(state) != view.Fragment(t.State)
}

// Replace changes the whole input in one undo step.
func (t *PartitionTab) Replace(state link.State) {
	if t.differsFrom(state) {
		t.store.remember("")
		t.store.Edited, t.sample, t.aside = true, nil, nil
		t.replace(t.store.handover.followingPlan(state))
	}
}

func (t *PartitionTab) replace(state link.State) {
	if !slices.Equal(state.Entered(), t.Pairs()) {
		t.Cursor, t.Range = view.AutoCursor, view.TimeRange{}
	}
	t.State = state
	t.validate()
}

// restore returns to an earlier input.
func (t *PartitionTab) restore(then partitionInput) {
	t.replace(then.State)
	t.partitionInput = then
}

// change is [Store.Change] for this tab.
func (t *PartitionTab) change(gesture string, pairs view.Pairs) {
	pairs = slices.DeleteFunc(slices.Clone(pairs), func(p view.Pair) bool { return t.store.IsLocked(p.Key) })
	ended, sample := t.endedObservations(pairs)
	state := Applied(t.State, slices.Concat(ended, pairs))
	if !t.differsFrom(state) {
		return
	}
	if !t.store.history.continues(gesture) {
		t.beforeEdit = t.Valid
	}
	t.store.remember(gesture)
	t.State, t.sample, t.store.Edited = t.store.handover.followingPlan(state), sample, true
	t.validate()
}

// reset returns all settings to Home. Outside an iframe it also removes the further topics.
func (t *PartitionTab) reset() {
	state := link.State{Settings: t.Home, Options: t.Options.Without(link.PasteKeys...).Without(link.Try)}
	if !t.store.Embedded {
		state.Options = state.Options.Without(link.MoreTopics, link.ClusterSteps, link.ClusterPolicy).Without(link.SizingKeys...)
	}
	t.Replace(state)
}

// Applied returns a state with several keys set.
func Applied(state link.State, pairs view.Pairs) link.State {
	for _, p := range pairs {
		state = with(state, p.Key, p.Value)
	}
	return state
}

// with returns state with one key set. A key of the form topic:key is a setting of one of several topics.
func with(state link.State, key, value string) link.State {
	if name, setting, ok := strings.Cut(key, ":"); ok && IsSetting(provider.KafkasName(setting)) {
		if name == link.MainTopicName(state.Pairs()) {
			return with(state, provider.KafkasName(setting), value)
		}
		for _, list := range []*link.TopicList{link.MoreList, link.ServiceList, link.TieredList} {
			topics := list.Parse(state.Options.Get(list.Key))
			if i := slices.IndexFunc(topics, func(t link.Topic) bool { return strings.TrimSpace(t[link.NameColumn]) == name }); i >= 0 {
				topics[i] = list.NewTopic(name, link.Override(list.Settings(topics[i]), view.Pairs{{Key: provider.KafkasName(setting), Value: value}}))
				return state.With(list.Key, list.Format(topics))
			}
		}
		if key == core.MetadataTopicName+":retention.ms" {
			key = view.MetadataRetention // the export turns it into a change of the topic again
		} else if name == core.MetadataTopicName {
			list := link.TieredList
			row := list.NewTopic(name, view.Pairs{{Key: provider.KafkasName(setting), Value: value}})
			return state.With(list.Key, list.Format(append(list.Parse(state.Options.Get(list.Key)), row)))
		}
	}
	switch {
	case key == link.Service:
		if value == provider.Services()[0].ID { // self-managed Kafka
			value = ""
		}
		return state.With(key, value).With(link.Plan, "")
	case link.IsOption(key):
		return state.With(key, value)
	case value == "":
		state.Settings.Reset(key)
	default:
		_ = state.Settings.Set(key, value) // validate reports an invalid value
	}
	state.Options = withoutOrigin(state.Options, key)
	return state
}

// Pasted returns a state of the Partition tab with what was read from files: their first topic or, with all, every one.
func Pasted(state link.State, read *view.Paste, all bool) link.State {
	if state = Applied(state.WithTopicNamed(read.Topic), read.Settings); all {
		state = state.WithFurtherTopics(read.Others)
	}
	return state
}

// validate updates Valid and the problems after a change.
func (t *PartitionTab) validate() {
	defer t.validateTry()
	t.store.changed()
	t.problems, t.fields = nil, map[string]view.Field{}
	state, lastValid := withPeakRate(t.State), t.Valid
	// Values that are valid on their own can conflict once others are repaired, so this takes several rounds.
	for range 3 {
		scenario, err := core.NewScenario(withUnknown(state))
		if t.Outdated = err != nil; err == nil {
			t.scenario, t.Valid = scenario, state.Entered()
			return
		}
		for _, p := range core.Problems(err) {
			if !slices.ContainsFunc(t.problems, func(q *units.FieldError) bool { return q.Key == p.Key }) {
				t.problems = append(t.problems, p)
			}
			last := lastValid.Get(p.Key)
			if t.store.history.gesture != "" { // and not what was half typed, such as the 2 of 2T
				last = t.beforeEdit.Get(p.Key)
			}
			if last == p.Value {
				last = ""
			}
			state = with(state, p.Key, last)
		}
	}
}

// IsValid reports whether the results are for the settings as typed. It is true while another tab is shown.
func (t *PartitionTab) IsValid() bool {
	return !t.isShown() || !t.Outdated && slices.Equal(t.Valid, withPeakRate(t.State).Entered())
}

// withUnknown returns the settings of a state, with those that pasted files did not show marked as unknown.
func withUnknown(state link.State) core.Input {
	in := state.Settings
	link.MarkUnknown(&in, state.Options)
	return in
}

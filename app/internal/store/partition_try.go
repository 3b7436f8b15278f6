package store

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// The scenario is how the topic is today. The option link.Try holds changes to try beside it, which no other view sees.

// TryPrefix precedes the key of a setting in the name of its field in the column Try.
const TryPrefix = "try:"

// Tried returns the changes to try, as typed. An empty value unsets its key.
func (t *PartitionTab) Tried() view.Pairs { return view.Tried(t.Options) }

// SetTry changes what is tried for one setting. Empty text ends its trial.
func (t *PartitionTab) SetTry(key, value string) {
	t.setTried(TryPrefix+key, t.Tried().With(key, value))
}

// TryFix tries the settings of a fix in place of the current trial, or ends the trial if it is that fix already. It
// reports false, and does nothing, for a fix that changes another topic.
func (t *PartitionTab) TryFix(fix view.Pairs) bool {
	changes, ok := t.changesOf(fix)
	if ok && t.IsTried(fix) {
		changes = nil
	}
	if ok {
		t.setTried("", changes)
	}
	return ok
}

// IsTried reports whether the trial is exactly a fix.
func (t *PartitionTab) IsTried(fix view.Pairs) bool {
	changes, ok := t.changesOf(fix)
	return ok && slices.Equal(changes, t.Tried())
}

// changesOf returns a fix as changes to try. Those keep today's throughput, so the fix need not restate a measured size as one.
func (t *PartitionTab) changesOf(fix view.Pairs) (changes view.Pairs, ok bool) {
	today := link.State{Settings: t.Settings, Options: t.Options.Only(link.MoreTopics, link.ServiceTopics, link.TieredTopics)}
	ofTopics := withoutInstanceOptions(fix)
	fixed := Applied(today, ofTopics)
	if changes = differences(today.Entered(), fixed.Entered()); view.HasSize(t.Pairs()) {
		changes = changes.Without(volumeKeys...)
	}
	changes = append(changes, fix.Without(keysOf(ofTopics)...)...)
	return changes, len(changes) > 0 && slices.Equal(today.Options, fixed.Options)
}

func withoutInstanceOptions(changes view.Pairs) view.Pairs {
	return slices.DeleteFunc(slices.Clone(changes), func(p view.Pair) bool { return view.IsInstanceOption(p.Key) })
}

func (t *PartitionTab) setTried(gesture string, changes view.Pairs) {
	t.change(gesture, view.Pairs{{Key: link.Try, Value: link.Encode(changes)}})
}

// differences returns the changes that turn some settings into others.
func differences(old, now view.Pairs) (changes view.Pairs) {
	for _, p := range now {
		if !slices.Contains(old, p) {
			changes = append(changes, p)
		}
	}
	for _, p := range old {
		if len(now.Only(p.Key)) == 0 {
			changes = append(changes, view.Pair{Key: p.Key})
		}
	}
	return changes
}

// withBaselineAsToday converts a link that compares its settings with a baseline: the baseline is today, and the settings are tried.
func withBaselineAsToday(state link.State) link.State {
	fragment := state.Options.Get(link.Baseline)
	baseline, _ := link.Parse(fragment)
	if _, err := core.NewScenario(baseline.Settings); fragment == "" || err != nil {
		return state
	}
	today := link.State{Settings: baseline.Settings, Options: state.Options.Without(link.Baseline)}
	if state.Options.Get(link.Record)+state.Options.Get(link.Try) != "" { // they ask about the link's own settings
		return state
	}
	return today.With(link.Try, link.Encode(differences(today.Entered(), state.Entered())))
}

// TriedSettings returns today's valid settings with the changes to try.
func (t *PartitionTab) TriedSettings() view.Pairs { return view.WithChanges(t.Valid, t.Tried()) }

// ValidTry returns the value of link.Try if the changes can be simulated, and "" otherwise.
func (t *PartitionTab) ValidTry() string {
	if len(t.Tried()) == 0 || len(t.tryProblems) > 0 || !t.ShowsOneTopic() {
		return ""
	}
	return t.Options.Get(link.Try)
}

// HasInvalidTry reports whether a field under Try has a problem.
func (t *PartitionTab) HasInvalidTry() bool { return t.isShown() && len(t.tryProblems) > 0 }

func (t *PartitionTab) validateTry() {
	t.tryProblems = nil
	for _, p := range t.Tried() {
		if WithUnit(p.Key, p.Value) != "" {
			t.tryProblems = append(t.tryProblems, &units.FieldError{Key: p.Key, Problem: NeedsUnit(p.Key, p.Value)})
		} else if view.IsInstanceOption(p.Key) {
			t.tryProblems = append(t.tryProblems, core.Problems(view.InstanceOf(nil).Set(p.Key, p.Value))...)
		}
	}
	if len(t.Tried()) > 0 && t.tryProblems == nil {
		_, err := core.NewScenario(link.Input(t.TriedSettings()))
		t.tryProblems = core.Problems(err)
	}
}

// TryProblem returns what is wrong with the trial of a setting. The first tried setting also has the problems of those that
// are not tried.
func (t *PartitionTab) TryProblem(key string) string {
	tried := t.Tried()
	for _, p := range t.tryProblems {
		if p.Key == key && len(tried.Only(key)) > 0 || len(tried.Only(p.Key)) == 0 && tried[0].Key == key {
			if p.Value == "" && p.Hint == "" && p.Key == key {
				return view.Sentence(p.Problem)
			}
			return view.ProblemText(p, key)
		}
	}
	return ""
}

// withChangeAsTry converts a link that changes retention at its cursor. Without a cursor, the change happens now.
func withChangeAsTry(state link.State) link.State {
	change := state.Options.Get(link.Change)
	if change == "" {
		return state
	}
	changes := link.WordPairs(change)
	if at, err := units.ParseMillis(state.Options.Get(link.At)); err == nil {
		steps := strings.Trim(state.Settings.Text(conf.Steps), "; \n") + "; " + at.Text() + " " + change
		changes = view.Pairs{{Key: "steps", Value: strings.TrimPrefix(steps, "; ")}}
	}
	return state.With(link.Change, "").With(link.Try, link.Encode(view.WithChanges(view.Tried(state.Options), changes)))
}

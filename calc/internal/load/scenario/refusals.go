package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file refuses settings that are valid alone, but that the user cannot have meant beside the others.

// rejectLateSteps refuses a step among some new settings that is further away than a load can be, because the simulation would run until
// then. A horizon confirms that. Stored input keeps its answer.
func (r *reader) rejectLateSteps(settings conf.Edits) {
	if r.in.keepsMeaning || slices.Concat(r.in.Settings, settings).Has("horizon") {
		return
	}
	for _, p := range settings {
		var topic core.Input
		if !p.Sets(conf.Steps) || topic.Set("steps", p.Value) != nil { // the question reports an invalid one
			continue
		}
		if steps := topic.ScheduledChanges(); len(steps) > 0 && steps[len(steps)-1].At > usage.LongestFill {
			problem := fmt.Sprintf("has a step at %s, above the maximum of 10 years", steps[len(steps)-1].At.Text())
			r.in.reject(invalid(p, problem, "use an earlier time, or set horizon to simulate that far"))
		}
	}
}

// NamedRemovals is [cluster.NamedRemovals] for the input.
func (in *Input) NamedRemovals() []int32 { return cluster.NamedRemovals(in.Settings) }

// rejectCountBesideRemoval reports a change that both names the brokers to remove and sets their number, even today's.
func (r *reader) rejectCountBesideRemoval(changes conf.Edits) {
	if removal := changes.Only(cluster.RemoveBrokerKey); len(removal) > 0 && changes.Has("brokers") {
		r.in.reject(cluster.CountBesideRemoval(removal[0]))
	}
}

// rejectSecondRemoval reports settings that name the brokers to remove twice, and differently. If the last one won, replicas could move to
// the brokers of the first.
func (r *reader) rejectSecondRemoval(settings conf.Edits) {
	removals := settings.Only(cluster.RemoveBrokerKey)
	var all []int32
	differs := false
	for _, p := range removals {
		ids := cluster.NamedRemovals(conf.Edits{p})
		differs = differs || !slices.Equal(ids, cluster.NamedRemovals(removals))
		all = append(all, ids...)
	}
	if !differs {
		return
	}
	var ids []string
	for _, id := range slices.Compact(slices.Sorted(slices.Values(all))) {
		ids = append(ids, strconv.Itoa(int(id)))
	}
	r.in.reject(invalid(removals[len(removals)-1], "is specified more than once",
		fmt.Sprintf("name all brokers in one list: remove_broker=%s", strings.Join(ids, ","))))
}

// withoutEndOfLongerRetention refuses a for or a restore that can only be meant to end a longer retention time, and returns the other
// changes. Only a step ends that, because it deletes records.
func (r *reader) withoutEndOfLongerRetention(changes conf.Edits) conf.Edits {
	isEnd := func(p conf.Edit) bool {
		return isDuration(p) && loadsIn(changes) == nil || isRestore(p) && p.Value != Never
	}
	i := slices.IndexFunc(changes, isEnd)
	if i < 0 || r.baseline.base != nil || r.baseline.Input.plan != nil { // an earlier change may have a load or a cut
		return changes
	}
	raised, old, isLonger := r.baseline.onlyLonger(changes)
	if !isLonger {
		return changes
	}
	after := "TIME"
	if lasts, problem := ReadDuration(changes[i]); problem == nil {
		after = lasts.Text()
	}
	hint := fmt.Sprintf("use '%s=%s %s=%s', which deletes the older records then", names.WithTopic(raised.Topic, "steps"), after, raised.Key, old.Text())
	r.in.reject(invalid(changes[i], "does not end a longer retention", hint))
	return without(changes, func(p conf.Edit) bool { return isEnd(p) || isStart(p) })
}

// onlyLonger returns a change that raises a retention time, and today's value. isLonger is false if any change may lower a retention limit.
func (s *Scenario) onlyLonger(changes conf.Edits) (raised conf.Edit, old units.Millis, isLonger bool) {
	for _, p := range changes {
		r, problem := notation.Read(p.Key, p.Value)
		switch r.Key {
		case "retention.bytes", "local.retention.bytes", "local.retention.ms":
			return raised, 0, false
		case "retention.ms":
		default:
			continue
		}
		value, _ := link.Input(link.Pairs{r.Pair}).KafkaValue(r.Key)
		n, err := strconv.ParseInt(value, 10, 64)
		if problem != nil || err != nil {
			return raised, 0, false
		}
		now := units.Millis(n) // negative for an unlimited time
		d := s.mergeAll(false).Description
		for i := range d.Topics {
			t := &d.Topics[i]
			if topic := p.Topic; topic != "" && topic != t.Name || cluster.IsCreatedByKafka(t.Name) {
				continue
			}
			switch kept := cluster.LogOf(d, t).RetentionMs; {
			case now >= 0 && (kept < 0 || now < kept):
				return raised, 0, false
			case kept >= 0 && now != kept && kept > old: // the step must not cut any topic below today's time
				raised, old, isLonger = conf.Edit{Topic: p.Topic, Key: r.Key, Value: r.Value}, kept, true
			}
		}
	}
	return raised, old, isLonger
}

// withoutEmptyTopics refuses the settings such as :retention.ms=1d, and returns the others. An unset $TOPIC must not change all topics.
func (r *reader) withoutEmptyTopics(settings conf.Edits) conf.Edits {
	return without(settings, func(p conf.Edit) bool {
		isEmpty := strings.HasPrefix(p.Key, ":") // see [conf.ReadEdit]
		if isEmpty {
			r.in.reject(invalid(p, `unknown topic ""`, "write the topic's name before the colon"))
		}
		return isEmpty
	})
}

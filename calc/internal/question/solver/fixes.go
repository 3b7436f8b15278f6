package solver

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the settings of a fix as the user must enter them, and tests exactly those.

// testedFix is some settings with which the question has an answer.
type testedFix struct {
	settings []core.Pair
	answer   string
	change   effect.Effect
	until    units.Millis // the simulated time if the usage still grows then, and otherwise 0
}

// errHarmfulSegments rejects a fix. Nobody sees its text.
var errHarmfulSegments = errors.New("segments are too small") //text:no

// with returns the solver for the same question with some settings added. It refuses segments that a batch may exceed, or with which
// the uploads fall behind: Kafka lets one segment through whatever the quota, so smaller ones upload less.
func (s *solver) with(settings ...core.Pair) (*solver, error) {
	o, err := s.withScenario(s.scenario.With(nil, settings))
	if err != nil || !changesSegments(settings) {
		return o, err
	}
	for i := range min(len(s.topics.Topics), len(o.topics.Topics)) {
		if cluster.LogOf(o.topics, &o.topics.Topics[i]).SegmentBytes < remedy.LeastSegment(cluster.LogOf(s.topics, &s.topics.Topics[i])) {
			return o, errHarmfulSegments
		}
	}
	if o.backlog(o.topics, o.brokersOf(max(o.brokers, o.fewestBrokers()))) != nil {
		return o, errHarmfulSegments
	}
	return o, nil
}

func changesSegments(settings []core.Pair) bool {
	return slices.ContainsFunc(settings, func(p core.Pair) bool { return strings.HasPrefix(names.WithoutTopic(p.Key), "segment.") })
}

// hasOwn reports whether the user has entered a key with the name of a topic. That wins over the same key without a name, except in a plan.
func (s *solver) hasOwn(t *cluster.Topic, key string) bool {
	_, typed := typedValue(s.scenario.Input.Settings, t.Name+":"+key)
	return typed && s.scenario.Input.Document == nil
}

// keyOf returns the key that changes a setting of one topic. The only topic usually needs no name.
func (s *solver) keyOf(t *cluster.Topic, key string) string {
	if len(s.topics.Topics) > 1 || s.hasOwn(t, key) {
		return t.Name + ":" + key
	}
	return key
}

// forAll returns the settings that give all topics, or all disks, one value.
func (s *solver) forAll(key, value string) (settings []core.Pair) {
	if key == "disk" {
		return s.scenario.AsOrdered(append([]core.Pair{{Key: key, Value: value}}, s.scenario.PathsWithoutSizes()...))
	}
	for i := range s.topics.Topics {
		if t := &s.topics.Topics[i]; s.hasOwn(t, key) {
			settings = append(settings, core.Pair{Key: t.Name + ":" + key, Value: value})
		}
	}
	if len(settings) < len(s.topics.Topics) {
		settings = slices.Insert(settings, 0, core.Pair{Key: key, Value: value})
	}
	return settings
}

// test solves the question with some settings, and reports whether it then has a useful answer. a is the attempt without them.
func (s *solver) test(a *attempt, settings []core.Pair) (fix testedFix, ok bool) {
	other, err := s.with(settings...)
	if err != nil {
		return fix, false
	}
	found, ok := other.usefulAnswer()
	if !ok {
		return fix, false
	}
	fix = s.fix(settings, other.withCloseCall(other.answerAfter(a, found, settings), found))
	if other.deletes(found) || other.deletesIfYoung(found) { // the answer is part of the fix, and may be a retention below today's
		fix.change.Loss = effect.Retained
	}
	if found.workload.growing() || hasGrowth(found.workload) {
		fix.until = found.workload.Horizon
	}
	return fix, true
}

// answerAfter returns the answer that some settings lead to, with its conditions and its price. before is the attempt without them.
func (s *solver) answerAfter(before, found *attempt, settings []core.Pair) string {
	answer := s.shortAnswer(found)
	if !slices.ContainsFunc(settings, func(p core.Pair) bool { return names.WithoutTopic(p.Key) == "partitions" }) {
		answer = withAssumedCounts(answer, before, found)
	}
	if changesSegments(settings) && s.exceedsMaps(found) {
		answer = fmt.Sprintf("%s, if you raise vm.max_map_count", answer)
	}
	if _, addsBrokers := typedValue(settings, "brokers"); addsBrokers {
		return brief.OnMoreBrokers{Effect: answer}.Phrase(brief.Words{Units: s.units}).String()
	}
	return fit.WithRemoteSegments(answer, before.topics, settings)
}

// withAssumedCounts returns the answer of an attempt with its partition counts, if they differ from those of another. An assumed count follows
// the brokers, their disks and the data, and the answer holds only with the new one.
func withAssumedCounts(answer string, before, found *attempt) string {
	topics := found.topics.Topics
	if slices.EqualFunc(topics, before.topics.Topics, func(a, b cluster.Topic) bool { return a.Partitions == b.Partitions || cluster.IsDivisible(&a) }) {
		return answer
	}
	if len(topics) == 1 {
		return fmt.Sprintf("%s with partitions=%d", answer, topics[0].Partitions)
	}
	total := 0
	for i := range topics {
		if t := &topics[i]; !cluster.IsDivisible(t) {
			total += t.Partitions * max(t.Count, 1)
		}
	}
	return fmt.Sprintf("%s with %s partitions in total", answer, textfmt.Number(total))
}

// exceedsMaps reports whether a broker of an attempt needs more memory maps than Linux allows. No other fault of a topic is a failure.
func (s *solver) exceedsMaps(a *attempt) bool {
	return s.service.PerBroker() && slices.ContainsFunc(fit.FaultsWhile(fit.Suspects(a.topics), a.brokers, s.units, s.progress.alive), fit.IsTooManyMaps)
}

func (s *solver) fix(settings []core.Pair, answer string) testedFix {
	return testedFix{settings: settings, answer: s.onUsedSpace(settings, answer), change: s.effectOf(settings)}
}

// sets reports whether a fix changes a key, for any topic.
func (f testedFix) sets(key string) bool {
	return slices.ContainsFunc(f.settings, func(p core.Pair) bool { return names.WithoutTopic(p.Key) == key })
}

func (f testedFix) text() string {
	return textfmt.Sentences(append([]string{fmt.Sprintf("With %s: %s.", asEntered(f.settings), f.answer)}, advice.Cautions(f.change)...)...)
}

func (f testedFix) brief() brief.Fix {
	return briefFix(f.settings, f.answer, f.change).OnlyUntil(f.until)
}

// briefFix returns some settings and their effect for a first screen, on which an example stands for a long list of topics.
func briefFix(settings []core.Pair, result string, change effect.Effect) brief.Fix {
	fix := brief.Fix{Settings: entered(settings), Effect: result, Change: change}
	if _, addsBrokers := typedValue(settings, "brokers"); addsBrokers {
		fix.OfExisting = brief.ExistingTopicsStay
	}
	if last := settings[len(settings)-1]; len(settings) > mostListedSettings && names.TopicOf(settings[0].Key) != "" {
		fix.Short = "TOPIC:" + names.WithoutTopic(last.Key) + "=" + last.Value
		differs := func(p core.Pair) bool {
			return p.Value != last.Value || names.WithoutTopic(p.Key) != names.WithoutTopic(last.Key)
		}
		if slices.ContainsFunc(settings, differs) { // one topic's value or key could delete another's records
			fix.Short = asEntered(settings[:1]) + " …"
		}
		fix.Effect = fmt.Sprintf("%s, if set for %d topics", result, len(settings))
	}
	return fix
}

// setFixes makes some fixes those of a solution. A [Fix] has one key, so Fixes leaves out those that need several.
func (r *Solution) setFixes(fixes []testedFix) {
	r.fixes, r.Fixes = fixes, []Fix{}
	for _, f := range fixes {
		if len(f.settings) == 1 {
			r.Fixes = append(r.Fixes, Fix{f.settings[0].Key, f.settings[0].Value, f.text()})
		}
	}
}

// fixFor returns the fix that changes a key.
func (r *Solution) fixFor(key string) (fix testedFix, found bool) {
	if i := slices.IndexFunc(r.fixes, func(f testedFix) bool { return f.sets(key) }); i >= 0 {
		return r.fixes[i], true
	}
	return fix, false
}

// preferFix lists a fix first, in place of another value of its key.
func (r *Solution) preferFix(first testedFix) {
	others := slices.DeleteFunc(slices.Clone(r.fixes), func(f testedFix) bool { return f.sets(names.WithoutTopic(first.settings[0].Key)) })
	r.setFixes(slices.Insert(others, 0, first))
}

// addAlternative lists each of some settings with the text that is about all of them.
func (r *Solution) addAlternative(settings []core.Pair, text string) {
	for _, p := range settings {
		r.Alternatives = append(r.Alternatives, Fix{p.Key, p.Value, text})
	}
}

// entered returns settings as key=value.
func entered(settings []core.Pair) (all []string) {
	for _, p := range settings {
		all = append(all, p.Key+"="+p.Value)
	}
	return all
}

// asEntered returns settings as they stand on a command line.
func asEntered(settings []core.Pair) string { return strings.Join(entered(settings), " ") }

package solver

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// adviser finds changes of the input that improve on the attempt of a solution. It writes their settings as the user must enter them, and
// solves the problem again with exactly those.
type adviser struct {
	problem   *problem.Problem
	wanted    Wanted
	progress  *progress.Meter
	words     words
	losses    losses
	atTraffic *atTraffic // as in [describer]
	solution  *Solution
	attempt   *search.Attempt
}

func (de *describer) adviser(r *Solution, a *search.Attempt) *adviser {
	return &adviser{de.problem, de.wanted, de.progress, de.words, de.losses, de.atTraffic, r, a}
}

// testedFix is some settings with which the question has an answer.
type testedFix struct {
	settings conf.Edits
	answer   string
	change   effect.Effect
	until    units.Millis // the simulated time if the usage still grows then, and otherwise 0
}

// errHarmfulSegments rejects a fix. Nobody sees its text.
var errHarmfulSegments = errors.New("segments are too small") //text:no

// with poses the problem with some settings added. It refuses segments that a batch may exceed, or with which the uploads fall behind:
// Kafka lets one segment through whatever the quota, so smaller ones upload less.
func (ad *adviser) with(p *problem.Problem, settings conf.Edits) (*problem.Problem, error) {
	fixed, err := p.With(settings, ad.progress)
	if err != nil || !changesSegments(settings) {
		return fixed, err
	}
	for i := range min(len(p.Topics().Topics), len(fixed.Topics().Topics)) {
		if cluster.LogOf(fixed.Topics(), &fixed.Topics().Topics[i]).SegmentBytes < remedy.LeastSegment(cluster.LogOf(p.Topics(), &p.Topics().Topics[i])) {
			return nil, errHarmfulSegments
		}
	}
	if fixed.Backlog(fixed.Topics(), fixed.BrokersOf(max(fixed.Brokers(), fixed.FewestBrokers()))) != nil {
		return nil, errHarmfulSegments
	}
	return fixed, nil
}

func changesSegments(settings conf.Edits) bool {
	return slices.ContainsFunc(settings, func(p conf.Edit) bool { return strings.HasPrefix(p.Key, "segment.") })
}

// solveWith returns the best or the closest attempt with some settings, or nil if they are rejected.
func (ad *adviser) solveWith(settings conf.Edits, limits search.Limits) *search.Attempt {
	fixed, err := ad.with(ad.problem, settings)
	if err != nil {
		return nil
	}
	limits.OfFix = true
	a, _ := search.Solve(fixed, ad.progress, limits)
	return a
}

// usefulWith is [search.SolveFix] for a problem with some settings.
func (ad *adviser) usefulWith(p *problem.Problem, settings conf.Edits) (a *search.Attempt, ok bool) {
	fixed, err := ad.with(p, settings)
	if err != nil {
		return nil, false
	}
	return search.SolveFix(fixed, ad.progress)
}

// test solves the question with some settings, and reports whether it then has a useful answer.
func (ad *adviser) test(settings conf.Edits) (fix testedFix, ok bool) {
	found, ok := ad.usefulWith(ad.problem, settings)
	if !ok {
		return fix, false
	}
	w, l := words{found.Problem}, lossesOf(found)
	fix = ad.fix(settings, w.withCloseCall(w.answerAfter(ad.attempt, found, settings), found))
	if l.deletes(found) || l.deletesIfYoung(found) { // the answer is part of the fix, and may be a retention below today's
		fix.change.Loss = effect.Retained
	}
	if found.Workload.Growing() || hasGrowth(found.Workload) {
		fix.until = found.Workload.Horizon
	}
	return fix, true
}

// mayTryAgain reports whether a fix is tried with a further value. With many distinct partitions (profiles), each search is slow.
func (ad *adviser) mayTryAgain() bool {
	return len(ad.attempt.Workload.Profiles) <= search.ManyProfiles && ad.progress.Alive()
}

// answerAfter returns the answer that some settings lead to, with its conditions and its price. before is the attempt without them.
func (w words) answerAfter(before, found *search.Attempt, settings conf.Edits) string {
	answer := w.answer(found)
	if !slices.ContainsFunc(settings, func(p conf.Edit) bool { return p.Sets(conf.Partitions) }) {
		answer = withAssumedCounts(answer, before, found)
	}
	if changesSegments(settings) && w.exceedsMaps(found) {
		answer = fmt.Sprintf("%s, if you raise vm.max_map_count", answer)
	}
	if settings.Has("brokers") {
		return brief.OnMoreBrokers{Effect: answer}.Phrase(brief.Words{Units: w.problem.Units()}).String()
	}
	return fit.WithRemoteSegments(answer, before.Topics, settings)
}

// withAssumedCounts returns the answer of an attempt with its partition counts, if they differ from those of another. An assumed count follows
// the brokers, their disks and the data, and the answer holds only with the new one.
func withAssumedCounts(answer string, before, found *search.Attempt) string {
	topics := found.Topics.Topics
	if slices.EqualFunc(topics, before.Topics.Topics, func(a, b cluster.Topic) bool { return a.Partitions == b.Partitions || cluster.IsDivisible(&a) }) {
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
func (w words) exceedsMaps(a *search.Attempt) bool {
	return w.problem.Service().PerBroker() && slices.ContainsFunc(fit.FaultsWhile(fit.Suspects(a.Topics), a.Brokers, w.problem.Units(), a.Progress.Alive), fit.IsTooManyMaps)
}

func (ad *adviser) fix(settings conf.Edits, answer string) testedFix {
	return testedFix{settings: settings, answer: ad.onUsedSpace(settings, answer), change: ad.losses.effectOf(settings)}
}

// onUsedSpace adds that condition to the result of a fix, if it needs it and the answer itself does not.
func (ad *adviser) onUsedSpace(settings conf.Edits, result string) string {
	p := ad.problem
	if cluster.DiskUsageOf(p.Topics()) == nil || cluster.ShrinksUsedSpace(p.Topics(), p.Topics()) {
		return result
	}
	if fixed, err := ad.with(p, settings); err == nil && !cluster.ShrinksUsedSpace(p.Topics(), fixed.Topics()) {
		return result
	}
	return brief.Words{}.Join(", ", brief.Text(result), brief.IfAllFollows{}).String()
}

// sets reports whether a fix changes a key, for any topic.
func (f testedFix) sets(key string) bool {
	return slices.ContainsFunc(f.settings, func(p conf.Edit) bool { return p.Key == key })
}

func (f testedFix) text() string {
	return textfmt.Sentences(append([]string{fmt.Sprintf("With %s: %s.", brief.AsTyped(f.settings...), f.answer)}, advice.Cautions(f.change)...)...)
}

func (f testedFix) brief() brief.Fix {
	return briefFix(f.settings, f.answer, f.change).OnlyUntil(f.until)
}

// briefFix returns some settings and their effect for a first screen, on which an example stands for a long list of topics.
func briefFix(settings conf.Edits, result string, change effect.Effect) brief.Fix {
	fix := brief.Fix{Settings: slices.Clone(settings), Effect: result, Change: change}
	if settings.Has("brokers") {
		fix.OfExisting = brief.ExistingTopicsStay
	}
	if last := settings[len(settings)-1]; len(settings) > mostListedSettings && settings[0].Topic != "" {
		fix.Short = last.For("TOPIC").String()
		differs := func(p conf.Edit) bool {
			return p.Value != last.Value || p.Key != last.Key
		}
		if slices.ContainsFunc(settings, differs) { // one topic's value or key could delete another's records
			fix.Short = brief.AsTyped(settings[:1]...) + " …"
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
			r.Fixes = append(r.Fixes, Fix{f.settings[0].Target(), f.settings[0].Value, f.text()})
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
	others := slices.DeleteFunc(slices.Clone(r.fixes), func(f testedFix) bool { return f.sets(first.settings[0].Key) })
	r.setFixes(slices.Insert(others, 0, first))
}

// addAlternative lists each of some settings with the text that is about all of them.
func (r *Solution) addAlternative(settings conf.Edits, text string) {
	for _, p := range settings {
		r.Alternatives = append(r.Alternatives, Fix{p.Target(), p.Value, text})
	}
}

// briefFixes returns the fixes if nothing fits.
func (r *Solution) briefFixes() (fixes []brief.Fix) {
	for _, f := range r.fixes {
		fixes = append(fixes, f.brief())
	}
	return fixes
}

package answer

import (
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps a guess of the loader from giving an all-clear. If the input itself suggests another reading, the question is asked
// again with that one. The figures stay those of the guess, and a worse verdict becomes a gap.

// reading is such another reading of the input.
type reading struct {
	apply func(*scenario.Scenario) *scenario.Scenario // nil if it only takes another question
	gap   gap.Gap
	// ifSo is the condition, such as "on separate disks", and guess the sentences that name what was assumed instead.
	ifSo  brief.Part
	guess []brief.Part
	// always shows guess even if it decides nothing, and wherever the headline is shown.
	always bool
	// isUnlikely keeps the solved value of the guess at the start of the headline.
	isUnlikely bool
	// onlyIfFull leaves the verdict alone if the disks would only be tight.
	onlyIfFull bool
}

func (r reading) of(s *Scenario) *Scenario {
	if r.apply == nil {
		return s
	}
	return s.derived(r.apply(s.in))
}

// together returns the reading in which several others all hold. Its gap is that of the first, because settling any one is enough
// for the others to be tried on top of it.
func together(readings []reading) reading {
	all := reading{gap: readings[0].gap, ifSo: readings[0].ifSo}
	all.apply = func(s *scenario.Scenario) *scenario.Scenario {
		for _, r := range readings {
			if r.apply != nil {
				s = r.apply(s)
			}
		}
		return s
	}
	for i, r := range readings {
		if i > 0 {
			all.ifSo = brief.Words{}.Say("%s, and %s", all.ifSo, r.ifSo)
		}
		if !r.always { // otherwise its own entry has these sentences
			all.guess = append(all.guess, r.guess...)
		}
		all.onlyIfFull = all.onlyIfFull || r.onlyIfFull
	}
	return all
}

// weighReadings adds the other readings of the judged side to an answer. more returns those that only this question has.
func (j *job) weighReadings(q Question, a *Answer, s *scenario.Scenario, more func(*scenario.Scenario) []reading) {
	var sum brief.Sum       // of the solution that leads in place of the answer's own
	var stated []brief.Part // the guesses that decide nothing, and are shown nevertheless
	var isDayOpen bool      // of a load
	weighAll := func(d brief.Draft) (all []brief.Entry) {
		readings := slices.Concat(j.otherMeanings(q, s), separateDisksOf(s, a), atSpecifiedTotal(s))
		if more != nil {
			readings = append(readings, more(s)...)
		}
		weigh := func(r reading) {
			entry, solved := j.weigh(r, q, a, d)
			all = append(all, entry)
			if r.always && entry.Causes == nil {
				stated = append(stated, r.guess...)
			}
			if sum == nil {
				sum = solved
			}
		}
		for _, r := range readings {
			weigh(r)
		}
		// Guesses that decide nothing one at a time may still be wrong together.
		if len(readings) > 1 && !slices.ContainsFunc(all, func(e brief.Entry) bool { return e.Despite != nil }) {
			weigh(together(readings))
		}
		if day, isOpen := j.weighDayOfLoad(q, a, s, d); isOpen {
			all, isDayOpen = append(all, day), true
			if day.Causes == nil {
				stated = append(stated, startsToday)
			}
		}
		return append(all, aboutSeries(s)...)
	}
	var entries []brief.Entry
	var once sync.Once
	a.amend(func(d *brief.Draft) {
		once.Do(func() { entries = weighAll(*d) })
		if d.Add(entries...); isDayOpen {
			d.LimitFixesToLoadToday()
		}
		d.Readings = slices.Concat(d.Readings, stated)
		addDividedStorage(d, s)
		if sum != nil {
			d.Sum = sum
		}
	})
}

// addDividedStorage says which disk size the storage of an instance stands for.
func addDividedStorage(d *brief.Draft, s *scenario.Scenario) {
	if reading := s.Input.StorageReading(); reading != "" {
		d.Readings = append(d.Readings, d.Words().Say("%s", reading))
	}
}

// weigh returns the entry for a reading. d is the draft of the answer. If the entry has another solution, sum is its sum.
func (j *job) weigh(r reading, q Question, a *Answer, d brief.Draft) (entry brief.Entry, sum brief.Sum) {
	entry = brief.Entry{Rank: brief.Doubt}
	w := d.Words()
	own := d.Brief()
	var other *brief.Brief
	size, solves := q.(Size)
	isWorse := false
	switch {
	case own.Status == brief.Fails && r.always && d.UsesGrowth && j.scenario.in.Today().DiskUsed() != "": // the date may be much earlier
		if _, other = j.askWithReading(r, q); other != nil && other.Status == brief.Fails && other.Leading().Fact != nil && own.Leading().Fact != nil {
			entry.Status, entry.Headline.Fact = brief.Fails, w.Say("%s, %s", r.ifSo, other.Leading().Fact)
			entry.Says, entry.Refutes = w.Say("by these figures, %s", own.Leading().Fact), brief.ItsFixes
			entry.Dates = new(other.LeadingDates())
		}
	case own.Status == brief.Fails || a.overQuota:
	case solves && isSolved(a):
		other, isWorse = j.trySolution(r, size, a)
	default:
		_, other = j.askWithReading(r, q)
		isWorse = other == nil || brief.Worst(own.Status, other.Status) != own.Status && (other.Status == brief.Fails || !r.onlyIfFull)
	}
	if !isWorse {
		return entry, nil
	}
	entry.Despite, entry.Causes = []brief.Open{{Gap: r.gap}}, r.guess
	if other != nil && other.Deciding == 0 && other.Leading().Fact != nil {
		entry.Holds.Fact, entry.Dates = w.Say("%s, %s", r.ifSo, other.Leading().Fact), new(other.LeadingDates())
	}
	if solves && isSolved(a) && r.isUnlikely && entry.Holds.Fact != nil {
		entry.Holds.Fact = w.Say("%s, but %s", own.Leading().Fact, entry.Holds.Fact)
	} else if solves && isSolved(a) { // no bar shows the solution that the figures are for
		entry.Causes = append(slices.Clip(entry.Causes), w.Say("by these figures, %s", own.Leading().Fact))
		entry.Refutes = brief.ItsFixes
		if entry.Holds.Fact != nil {
			sum = other.Sum
		}
	}
	return entry, sum
}

// isSolved reports whether the answer to a [Size] is a value, and not only whether the disks fit.
func isSolved(a *Answer) bool {
	plan := a.Plan()
	return plan == nil || plan.Solved != nil
}

// trySolution reports whether a solution fails under a reading, or cannot be tried. other is the answer to show then, and may be nil.
func (j *job) trySolution(r reading, q Size, a *Answer) (other *brief.Brief, fails bool) {
	plan := a.Plan()
	if plan != nil {
		_, other = (&job{j.ctx, j.scenario.with(plan.Solved...)}).askWithReading(r, Cluster{})
		fails = other == nil || other.Status == brief.Fails
		if !fails || r.apply == nil {
			return other, fails
		}
	}
	solved, answer := j.askWithReading(r, q)
	if plan == nil { // without disks per broker, only the stored bytes can be compared
		return answer, solved == nil || answer.Limit.Of(solved.Fullest.Peak) > a.Fullest.Peak
	}
	// The same solution may rest on more partitions than the answer has assumed. Then only the failure shows the difference.
	if solved != nil && solved.Status == OK && solved.Plan() != nil && !slices.Equal(solved.Plan().Solved, plan.Solved) {
		return answer, true
	}
	return other, true
}

// askWithReading returns the answer under a reading, or nil if there is none.
func (j *job) askWithReading(r reading, q Question) (*Answer, *brief.Brief) {
	again := j.again(q, r.of)
	q = again.question
	other, a, err := q.forecast(again.job)
	if err != nil {
		return nil, nil
	}
	if uploads := q.uploads(other, a); uploads.Fails() { // the draft that this one is compared with has no milder verdict on them yet
		a.addUploads(uploads)
	}
	return a, a.draft().Brief()
}

// withScheduledChanges returns the reading in which the solution of a plan has to last through its steps. Only those count that
// can add data.
func withScheduledChanges(s *scenario.Scenario) []reading {
	if !s.Input.Planned().StepsAddData {
		return nil
	}
	var w brief.Words
	return []reading{{
		gap:   gap.Gap{Missing: "the effect of the scheduled changes", Next: gap.Do("enter the solution, and ask whether the disks fit"), About: gap.Usage},
		ifSo:  w.Say("after the scheduled changes"),
		guess: []brief.Part{w.Say("the solution is for the topics before the scheduled changes")},
	}}
}

// atSpecifiedTotal returns the reading in which the measured topics receive cluster.produce, or all topics if none was measured. That
// setting is not used if each of them has a throughput, although it may be far above their sum.
func atSpecifiedTotal(s *scenario.Scenario) []reading {
	total, err := cluster.ParseTotal(s.Input.Settings.Get(cluster.TotalKey))
	if err != nil {
		return nil
	}
	c, err := s.Cluster()
	if err != nil || !slices.Contains(c.Unused, cluster.TotalKey) {
		return nil
	}
	anyMeasured := slices.ContainsFunc(c.Description.Topics, func(t cluster.Topic) bool { return t.Present != nil && cluster.IsUserTopic(&t) })
	var receiving, others measured.PerDay
	rates := make([]measured.PerDay, len(c.Description.Topics)) // of the receiving topics
	for i := range c.Description.Topics {
		t := &c.Description.Topics[i]
		rate := writtenTo(c.Description, t)
		if ofAll := intmath.Mul(int64(rate), int64(max(t.Count, 1))); (t.Present != nil || !anyMeasured) && cluster.IsUserTopic(t) {
			receiving = intmath.Add(receiving, measured.PerDay(ofAll))
			rates[i] = rate
		} else {
			others = intmath.Add(others, measured.PerDay(ofAll))
		}
	}
	specified := measured.Over(units.Bytes(total.Amount()), total.Per())
	sum := intmath.Add(receiving, others)
	if receiving == 0 || specified <= sum || !usage.Differ(sum, specified) {
		return nil
	}
	var settings conf.Edits
	replacesSeries := false
	for i, rate := range rates {
		if scaled := intmath.MulDiv(int64(rate), int64(specified-others), int64(receiving)); scaled > 0 {
			settings = append(settings, conf.TopicProduce.ToText(fmt.Sprintf("%dB/d", scaled)).For(c.Description.Topics[i].Name)) //text:no
			replacesSeries = replacesSeries || s.Input.Series != nil && c.Description.Topics[i].Produce.Zero()
		}
	}
	var w brief.Words
	return []reading{{
		apply: func(s *scenario.Scenario) *scenario.Scenario {
			if replacesSeries { // a topic cannot have both
				s = s.Edited(func(in *scenario.Input) { in.Series, in.SeriesScope = nil, "" })
			}
			return s.With(nil, settings)
		},
		gap:   gap.Gap{Missing: "the topics that receive cluster.produce", Next: gap.Do("replace cluster.produce with NAME:throughput"), About: gap.Usage},
		ifSo:  w.Say("at %s in total", total.ShortText()),
		guess: []brief.Part{w.Say("the figures are for the throughputs of the topics, whose sum is below cluster.produce")},
	}}
}

// writtenTo returns the average throughput of a topic in bytes, also if it was specified in records or as a series.
func writtenTo(d *cluster.Description, t *cluster.Topic) measured.PerDay {
	if !t.HasThroughput() || !t.Produce.Zero() && !t.Produce.Records() {
		return measured.Over(units.Bytes(t.Produce.Amount()), max(t.Produce.Per(), 1))
	}
	in := cluster.InputOf(d, t)
	in.Reset("skew") // the scenario would be that of the hottest partition
	s, err := core.NewScenario(in)
	if err != nil {
		return 0 // the question reports it
	}
	return measured.PerDay(intmath.Mul(int64(s.MeanBytes(units.Day)), int64(t.Partitions)))
}

// separateDisksOf returns the reading in which disk=4x1TB is four volumes.
func separateDisksOf(s *scenario.Scenario, a *Answer) []reading {
	if a.solvesFor(sizing.Disk) { // a plan keeps the value that is solved for
		return nil
	}
	p, isOne := s.OneVolume()
	if !isOne {
		return nil
	}
	ifSo := brief.Words{}.Say("on separate disks of %s", p.Each)
	if slices.ContainsFunc(a.Assumed, cluster.IsCountAssumption) {
		ifSo = brief.Words{}.Say("on separate disks of %s, and with the assumed number of partitions", p.Each)
	}
	next := gap.Set("", brief.Arguments(p.Settings())...)
	if p.OfLogDir {
		next = gap.Do("enter each disk as a log directory, or the total size of a RAID volume")
	}
	return []reading{{
		apply:  (*scenario.Scenario).OnSeparateDisks,
		gap:    gap.Gap{Missing: "the layout of the disks", Next: next, About: gap.Usage},
		ifSo:   ifSo,
		guess:  oneVolume(p),
		always: true, onlyIfFull: true,
	}}
}

// oneVolume returns the sentences that say how a product was read.
func oneVolume(p scenario.DiskProduct) []brief.Part {
	var w brief.Words
	if p.OfLogDir {
		return []brief.Part{
			w.Say("the size %s counts as one volume, as with RAID", p.Text()),
			w.Say("replace it with %s to confirm that, or with a log directory of %s for each disk", p.Total, p.Each),
		}
	}
	separate := brief.Arguments(p.Settings())
	return []brief.Part{
		w.Say("%s counts as one volume, as with RAID", "disk="+p.Text()),
		w.Say("set %s to confirm that, or %s %s for separate disks", "disk="+p.Total, separate[0], separate[1]),
	}
}

// otherMeanings returns a reading for each value that could mean something else, such as 10.000 msg/s.
func (j *job) otherMeanings(q Question, s *scenario.Scenario) (all []reading) {
	var w brief.Words
	for _, value := range s.Ambiguities() {
		ifSo := w.Say("if you mean %s", brief.AsTyped(value.Other...))
		if len(value.Other) > 1 {
			ifSo = w.Say("with the other meaning of %s", value.Text)
		}
		r := reading{
			apply: func(s *scenario.Scenario) *scenario.Scenario { return s.WithOtherMeaning(value) },
			gap:   gap.Gap{Missing: fmt.Sprintf("the meaning of %s", value.Text), Next: gap.Do("enter a value that has only one meaning")},
			ifSo:  ifSo, isUnlikely: true,
			guess: []brief.Part{w.Say("%s", value.Doubt)},
		}
		if len(value.Other) > 1 || !j.rejects(q, r, value.Other[0].Key) {
			all = append(all, r)
		}
	}
	return all
}

// rejects reports whether a setting is invalid under a reading, as a local retention above the total one is. Nobody means that.
func (j *job) rejects(q Question, r reading, key string) bool {
	again := j.again(q, r.of)
	_, _, err := again.question.forecast(again.job)
	invalid, isInvalid := errors.AsType[*Invalid](err)
	return isInvalid && slices.ContainsFunc(invalid.Problems, func(p Problem) bool { return p.Key == key })
}

// aboutSeries returns the entries that say how a series from a file was read and continued. A first screen shows only what may
// change the figures greatly.
func aboutSeries(s *scenario.Scenario) (entries []brief.Entry) {
	var w brief.Words
	d := s.WithSeries()
	if d == nil {
		return nil
	}
	if slices.ContainsFunc(cluster.Assumed(d), isScopeAssumption) {
		entries = append(entries, brief.Entry{Rank: brief.Doubt, Covers: []string{cluster.SeriesScopeFlag}, Says: brief.Text(w.Sentences(
			w.Say("the series is read as the throughput of each partition"),
			w.Say("if it measures the whole topic, as BytesInPerSec does, add --series-scope topic"),
		))})
	}
	end := cluster.EndOfSeries(d)
	continuation := brief.Entry{Rank: brief.Detail, Says: brief.Text(textfmt.Capital(end.Text()) + ".")}
	if end.HasRisen || end.Repeats == 0 {
		continuation.Rank = brief.Doubt
	}
	return append(entries, continuation)
}

func isScopeAssumption(a core.Assumption) bool { return a.Key == cluster.SeriesScopeFlag }

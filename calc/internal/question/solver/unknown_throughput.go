package solver

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// solvedThroughput is the factor by which the throughputs can grow, or else the throughput that each topic can have.
type solvedThroughput struct {
	problem *problem.Problem
	words   words
}

func (u solvedThroughput) figure(a *search.Attempt) string { return u.answer(a) }

func (u solvedThroughput) answer(a *search.Attempt) string {
	if a.CutShort { // the search ended before the disks were full
		return fmt.Sprintf("at least %s", u.trafficText(a))
	}
	return u.trafficText(a)
}

// trafficText returns the solved throughput of an attempt.
func (u solvedThroughput) trafficText(a *search.Attempt) string {
	p := u.problem
	several := len(a.Workload.Topics) > 1
	rate := u.topicRate(a).Down(p.Units()).Text(p.Units())
	factor := factorText(a.Traffic)
	switch {
	case p.ScalesSome() && several:
		return u.chosenRate(a)
	case !p.UnknownRates().Others && several:
		return fmt.Sprintf("%s for each topic", rate)
	case !p.UnknownRates().Others:
		return fmt.Sprintf("%s for the topic", rate)
	case !several && cluster.IsDiskUsage(&a.Topics.Topics[0]): // the rate is only as good as the assumed age, but the factor holds for any
		return fmt.Sprintf("%s times today's throughput", factor)
	case !several && u.topicRate(a) > 0:
		return fmt.Sprintf("%s for the topic", withScaledRates(rate, a.Topics.TopicInput(&a.Topics.Topics[0])))
	}
	return fmt.Sprintf("%s times the throughput of every topic", factor)
}

// chosenRate returns the solved throughputs of those topics in words. Many topics, or a series, have only their factor.
func (u solvedThroughput) chosenRate(a *search.Attempt) string {
	p := u.problem
	const mostRates = 3
	var rates []string
	for i := range a.Topics.Topics {
		t := &a.Topics.Topics[i]
		if !p.IsScaled(t) {
			continue
		}
		if len(p.Named()) > mostRates || p.Named() != nil && t.Produce.Zero() {
			return fmt.Sprintf("%s times the requested throughput of %s", factorText(a.Traffic), u.words.topicList(p.NamesAt(p.Named())))
		}
		rate := measured.Over(units.Bytes(t.Produce.Amount()), t.Produce.Per()).Down(p.Units()).Text(p.Units())
		if t.Produce.Records() {
			rate = t.Produce.String()
		}
		rates = append(rates, fmt.Sprintf("%s for %s", withScaledRates(rate, a.Topics.TopicInput(t)), u.words.topicList([]string{t.Name})))
	}
	return textfmt.And(rates)
}

// topicRate returns the throughput of an attempt's topics, if they all have the same constant one, and otherwise 0.
func (u solvedThroughput) topicRate(a *search.Attempt) (rate measured.PerDay) {
	for _, t := range a.Topics.Topics {
		switch own := measured.Over(units.Bytes(t.Produce.Amount()), t.Produce.Per()); {
		case u.problem.ScalesSome() && !u.problem.IsScaled(&t):
		case t.Produce.Zero(): // an idle topic does not count
		case t.Produce.Records() || rate != 0 && own != rate: // a rate in records is no rate in bytes
			return 0
		default:
			rate = own
		}
	}
	return rate
}

// withScaledRates adds the settings to a solved rate with which alone it holds.
func withScaledRates(rate string, in core.Input) string {
	for _, p := range scaledRates(in) {
		rate = fmt.Sprintf("%s with %s", rate, p)
	}
	return rate
}

// scaledRates returns the settings of a topic that a solved factor has scaled beside its throughput.
func scaledRates(in core.Input) (settings conf.Edits) {
	for _, key := range [...]conf.Key[units.Rate]{conf.TopicPeak, conf.BurstRate} {
		if rate := in.Value(key); in.Has(key) && !rate.Zero() {
			settings = append(settings, key.ToText(rate.ShortText()))
		}
	}
	return settings
}

// factorText formats a value of [search.Attempt.Traffic], which counts millionths.
func factorText(x int64) string { return textfmt.Decimal(x, 6) }

func (u solvedThroughput) settings(a *search.Attempt) (settings conf.Edits) {
	for i := range a.Topics.Topics {
		t := &a.Topics.Topics[i]
		if !u.problem.IsScaled(t) {
			continue
		}
		name := u.problem.NameInEdits(t)
		if factor, ok := u.factorSetting(t, name); ok && !t.Produce.Zero() {
			settings = append(settings, factor)
			continue
		}
		if !t.Produce.Zero() {
			settings = append(settings, conf.TopicProduce.ToText(u.rateSetting(a, t)).For(name))
		}
		settings = append(settings, scaledRates(a.Topics.TopicInput(t)).For(name)...)
	}
	return settings
}

// rateSetting returns the solved throughput of a topic as the value of a setting.
func (u solvedThroughput) rateSetting(a *search.Attempt, t *cluster.Topic) string {
	p := u.problem
	switch {
	case cluster.IsDiskUsage(t) && p.UnknownRates().Others: // its rate rests on its retention, which may be assumed
		return factorText(a.Traffic) + "x"
	case t.Produce.Records(): // a rate in records keeps its unit
		return t.Produce.Text()
	}
	rate := measured.Over(units.Bytes(t.Produce.Amount()), t.Produce.Per())
	return rate.Down(p.Units()).Setting(p.Units()) // rounded down, so that it still fits
}

// factorSetting returns the solved throughput of a topic as a multiple of today's, if only a size shows that. The rate rests on an
// assumed age, but the factor holds for any.
func (u solvedThroughput) factorSetting(t *cluster.Topic, name string) (setting conf.Edit, ok bool) {
	delta := cluster.DeltaOf(u.problem.Topics())
	if delta == nil || !cluster.IsDiskUsage(t) && !cluster.RetentionAssumed(t) || cluster.SizeOf(t).Specified {
		return setting, false
	}
	i := slices.IndexFunc(delta.Topics(), func(c cluster.TopicChange) bool { return c.Name == t.Name && c.Was != nil })
	if i < 0 {
		return setting, false
	}
	if cluster.IsDiskUsage(t) { // the named topics get values of their own
		name = ""
	}
	today := max(during(delta.Topics()[i].Was.Produce, units.Day), 1)
	permille := (intmath.MulDiv(during(t.Produce, units.Day), 10_000, today) + 5) / 10
	return conf.TopicProduce.ToText(notation.FactorText(permille, 1000)).For(name), true
}

func (u solvedThroughput) state(de *describer, r *Solution, a *search.Attempt) {
	p := u.problem
	r.headline.value = brief.Solved{Sought: brief.Throughput, Value: u.trafficText(a), AtLeast: a.CutShort}
	if a.ByThrottling {
		r.headline.only = append(r.headline.only, brief.Text(fmt.Sprintf("before %s throttles the writes", p.Service().Offer.Name)))
	}
	if a.CutShort {
		r.Notes = append(r.Notes, "Higher throughputs exceed the limits of the simulation.")
	}
	if rate := u.topicRate(a); rate > 0 {
		r.TopicProduce = &rate
		r.headline.only = append(r.headline.only, u.inOtherTerms(a, rate.Down(p.Units()))...)
	}
	if p.UnknownRates().Others && p.Named() == nil { // programs apply it to all topics
		r.Factor = new(json.Number(factorText(a.Traffic)))
	}
}

// inOtherTerms returns the solved throughput of a single topic in records, if their size was specified. Otherwise it returns the
// throughput before compression, if there is a ratio.
func (u solvedThroughput) inOtherTerms(a *search.Attempt, rate measured.PerDay) []brief.Part {
	if len(a.Workload.Topics) != 1 {
		return nil
	}
	topic := &a.Workload.Profiles[a.Workload.Topics[0].Profiles[0]].Scenario
	switch record := fit.RecordOf(topic.Input()); {
	case topic.Input().IsSet(conf.RecordValue):
		return []brief.Part{brief.InRecords(intmath.MulDiv(int64(rate), 1000, max(topic.Batch().MilliBytesPerRecord, 1)))}
	case record.Compressed < record.Plain:
		plain := measured.PerDay(intmath.MulDiv(int64(rate), record.Plain, max(record.Compressed, 1)))
		return []brief.Part{brief.BeforeCompression(plain.Down(u.problem.Units()).Text(u.problem.Units()))}
	}
	return nil
}

func (solvedThroughput) addFindings(*drafter, *brief.Draft) {}

func (solvedThroughput) sought() brief.Sought { return brief.Throughput }

// withdraw has nothing to do, because only [solvedThroughput.state] sets the figure.
func (solvedThroughput) withdraw(*Result) {}

func (u solvedThroughput) explainMisfit(r *Solution, a *search.Attempt, short shortfall) {
	switch {
	case short.byGrowthAlone != "":
		r.problem("disk", "%s", short.byGrowthAlone)
	case u.problem.SolvesThroughLimits():
		explainReservedMisfit(r)
	case a.OnlySizeLimited():
		r.problem("disk", "without a retention time, any throughput reaches the size limits; the fullest broker then needs %s, but %s", short.peak, short.allows)
	default:
		r.problem("disk", "even with almost no writes the fullest broker needs %s, but %s; this space is used by files that every replica has, "+
			"and by topics whose throughput is not solved for", short.peak, short.allows)
	}
}

func (solvedThroughput) cures() []cure {
	return []cure{(*adviser).largerDisk, (*adviser).moreBrokers, (*adviser).shorterRetention}
}

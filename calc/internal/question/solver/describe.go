package solver

import (
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// describer makes a [Solution] of what the search has found for a problem.
type describer struct {
	problem   *problem.Problem
	wanted    Wanted
	progress  *progress.Meter
	words     words
	losses    losses
	atTraffic *atTraffic // nil unless it describes the largest size limit at the known traffic
}

func (j job) describer(p *problem.Problem, at *atTraffic) *describer {
	return &describer{problem: p, wanted: j.wanted, progress: j.progress, words: words{p}, losses: losses{p, j.progress, at}, atTraffic: at}
}

// job returns the job of a describer, which can describe other problems.
func (de *describer) job() job { return job{de.wanted, de.progress} }

// describe describes the attempt that a search has found, whether or not it fits: its figures, its cases, and its words. both may
// be nil.
func (de *describer) describe(a *search.Attempt, both *placements) (*Solution, error) {
	p := de.problem
	r := de.figures(a)
	advise := de.adviser(r, a)
	if err := de.cases().addCases(r, a); err != nil {
		return nil, err
	}
	inputWarnings := len(r.Warnings) // the later warnings depend on the solved value
	de.addTopics(r, a)
	de.addComparison(r, a)
	de.addAssumptions(r, a)
	r.Assumed = cluster.MergeAssumptions(p.Input().Assumed, r.Assumed)
	if p.Template().Autoscaling != nil {
		r.Assumed = cluster.MergeAssumptions(p.Scenario().AutoscalingOn("").Assumed(), r.Assumed)
	}
	r.Description = string(a.Cluster().AppendJSON(nil))
	r.Chart = chartOf(a)
	if a.Fits {
		de.addOrder(r, a)
		de.assumeOrder(r)
		de.addCost(r, a)
		cut := de.losses.cutBy(a)
		r.Shortened, _ = cut.Settings()
		// Kafka does not apply retention to a replica that is moving between log directories, so these topics must wait.
		r.Paused = de.pausedAmong(de.losses.solvedLosses(a, cut))
		if r.Paused != nil {
			r.Notes = append(r.Notes, PausedWarning(r.Paused))
		}
		de.summarize(r, a)
	} else {
		de.explainMisfit(r, a)
		r.setFixes(advise.testedFixes())
	}
	if !r.Fits { // the disks are too small, or the service has rejected the answer
		r.Headline = "No solution"
		r.Sentence = format.Sentence(r.Problems[0].Text)
		r.headline.misfit = de.nothingFits(r, a)
		advise.blameAssumptions()
	}
	// The input has steps that move replicas, which the solver does not follow. The sentence qualifies an answer, so it needs one.
	if p.Adjustments().SkipsSteps && r.Fits {
		r.say(cluster.SkippedSteps)
	}
	de.explainThroughputs(r, a)
	de.addOtherPlacement(r, both)
	if r.Fits {
		de.writeHeadline(r, a)
	}
	advise.addAlternatives()
	if err := de.judgeLimits(r, a); err != nil {
		return nil, err
	} else if r.limits != nil { // the verdict is whether the given size limits fit
		r.Warnings = r.Warnings[:inputWarnings] // nobody asked for the solved value, so no warning may rest on it
	}
	// If nothing fits, there is usually no figure for the sum to explain. But a disk size exists even if it cannot be bought, and so
	// does an answer that fits the disks and that only the service rejects.
	if !r.Fits && !p.DiskIsOpen() {
		r.sheet.hasNoFigure = !a.Fits || r.Problems[0].Key != "service"
	}
	r.Notes = append(r.Notes,
		"Throughput is the average rate from producers, after compression and before replication.",
		brief.OnlyDiskSized)
	// A rate per broker means nothing on a service whose customers do not choose the brokers.
	if r.BrokerWrites > 0 && p.Service().PerBroker() {
		de.addWrites(r, a)
	}
	r.noDisks = !p.Service().PerBroker()
	// These are calculated only if the caller asks for them.
	r.Leading = sync.OnceValue(func() *Solution { return de.leadingSolution(r, a) })
	r.Draft = de.drafter(r, a).whole
	r.Plan = func() *Plan { return withHeld(de.plan(r, a), p) }
	if r.StorageBytes != nil { // the service sells the storage of a whole instance
		r.Storage = func() []Line { return r.sheet.breakdown(mostTopicLines) }
	}
	if r.Fits && p.SolvesThroughLimits() {
		de.addNeededLimits(r, a)
	}
	return r, nil
}

// figures returns a solution that has only the plain figures of an attempt.
func (de *describer) figures(a *search.Attempt) *Solution {
	p := de.problem
	w := a.Workload
	r := newSolution(p, a, slices.Concat(p.Adjustments().Warnings, w.Warnings))
	r.ModelLimits = w.ModelLimits
	r.Placement = "kafka"
	r.InternalBytes = a.Internal
	r.SolvedFor = p.Target()
	r.Fits = a.Fits
	r.SearchCutShort = a.CutShort
	r.Racks = p.Racks()
	r.Survive = kindOf(p.Survive())
	r.Horizon = w.Horizon
	r.details.odds = a.Evaluate().OddsAfter(a.Limiting.Failure)
	r.Seeds = r.details.odds.Drawn
	r.MaxUsagePermille = p.MaxUsage().Share / 10 // from hundredths of a percent
	r.LimitBytes = a.Limit()
	r.BinaryUnits = p.Units() == format.Binary
	r.DiskBytes = new(a.BoughtDisk())
	r.Brokers = &a.Brokers
	r.RetentionMs = sharedRetention(w)
	// A balanced placement is not random, and nor is one in which every replica is assigned already.
	if p.Template().Balanced {
		r.Placement, r.Seeds = "balanced", 1
	} else if !slices.ContainsFunc(w.Sizes.Topics, usage.Topic.IsDrawn) {
		r.Seeds = 1
	}
	if p.Target() == Retention {
		r.RetentionMs = &a.Retention
	}
	return r
}

// writeHeadline writes that of a solution that fits.
func (de *describer) writeHeadline(r *Solution, a *search.Attempt) {
	r.headline.fact = de.solvedFact(r, a)
	if r.headline.sizeLimit != nil {
		r.headline.fact = *r.headline.sizeLimit
	}
	if de.problem.OrdersNothing() {
		r.headline.fact = de.stored(r)
	}
	r.Headline = format.SpellOut(brief.Words{Units: de.problem.Units()}.Join("", r.finding()).Capital())
}

// addWrites adds the note on what each broker writes. r.Notes, which the JSON has, always gets the rate of a. The details get their own
// list, r.details.notes, if that rate would mislead beside the headline.
func (de *describer) addWrites(r *Solution, a *search.Attempt) {
	p := de.problem
	note := func(a *search.Attempt) string {
		return fmt.Sprintf("Each broker writes %s on average, with replication and before any growth.", p.Units().Rate(a.Workload.Sizes.Writes(a.Brokers)))
	}
	r.details.notes = slices.Clone(r.Notes)
	r.Notes = append(r.Notes, note(a))
	switch {
	case p.BrokersAreOpen() && leadsWithOther(p, r.both): // the headline starts with the count for balanced replicas
		a = r.both.balanced
		r.details.notes = append(r.details.notes, note(a)+" "+fmt.Sprintf("That is for %s with balanced replicas.", de.words.figure(a)))
	case !a.Fits && (p.BrokersAreOpen() || p.Target() == Throughput): // the rate is only that of the search's last attempt, so it is left out
	case r.limits != nil: // the headline is about the size limits, and a is at the solved throughput
		r.details.notes = append(r.details.notes, note(a)+" "+"That is at the highest throughput.")
	default:
		r.details.notes = nil // the details show r.Notes
	}
}

// sharedRetention returns retention.ms if all topics with throughput have the same, or nil.
func sharedRetention(w *search.Workload) (shared *units.Millis) {
	for _, p := range w.Profiles {
		log := p.Scenario.Log()
		if p.Rate == 0 {
			continue
		}
		// retention.ms does not apply to a topic that is only compacted.
		if !log.Delete || shared != nil && *shared != log.RetentionMs {
			return nil
		}
		shared = &log.RetentionMs
	}
	return shared
}

// addTopics adds each topic's size and, for a solved retention, its settings.
func (de *describer) addTopics(r *Solution, a *search.Attempt) {
	w := a.Workload
	r.Varied = []string{}
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i, described := range a.Topics.Topics {
		// Varied lists the topics whose retention or size limit is solved for. If nothing fits, their values are only those of the last
		// attempt, and must not be offered as settings.
		varied := a.Fits && slices.Contains(de.problem.Varied(), i)
		for _, t := range w.Topics[next : next+max(described.Count, 1)] {
			row := TopicResult{Name: t.Name, Partitions: len(t.Profiles), Replication: t.Replication}
			hottest := &w.Profiles[t.Profiles[0]]
			for _, k := range t.Profiles {
				p := &w.Profiles[k]
				row.Bytes += p.Peak * units.Bytes(t.Replication)
				row.RemoteBytes += p.Remote // remote storage has one copy
				if p.Rate > hottest.Rate {
					hottest = p
				}
			}
			if varied && de.problem.Target() == SizeLimit {
				// The simulated topic has the solved limit, which may be capped for a tiered topic.
				_, size := hottest.Scenario.Log().LocalRetention()
				row.Config = map[string]int64{problem.SizeKey(hottest.Scenario.Input()): int64(size)}
			} else if varied {
				row.Config = retentionConfig(r, hottest.Scenario)
			} else if a.Fits {
				row.Config = de.problem.HeldConfig(described.Name)
			}
			if size, isNeeded := a.NeededLimits[i]; isNeeded && a.Fits {
				row.Config = withNeededLimit(r, row.Config, size)
			}
			r.Topics = append(r.Topics, row)
			if slices.Contains(de.problem.Varied(), i) || de.problem.IsScaled(&described) && de.problem.Written(&described) {
				r.Varied = append(r.Varied, t.Name)
			}
			if cluster.IsDiskUsage(&described) {
				r.details.usageTopic = t.Name
			}
			r.RemoteBytes += row.RemoteBytes
		}
		next += max(described.Count, 1)
	}
	// A size limit is suggested as a guard beside the solved time, but only if it would keep the disks from filling up. With an
	// unlimited time, the size limit is the user's own, and stays.
	if r.RetentionBytes != nil && a.NeededLimits == nil && a.Retention != units.Unlimited && (cluster.HasDivisible(de.problem.Topics()) || !de.guardsProtect(r, a)) {
		r.RetentionBytes = nil
		for _, t := range r.Topics {
			delete(t.Config, "retention.bytes")
			delete(t.Config, "local.retention.bytes")
		}
	}
}

// addAssumptions adds what the answer rests on and nobody specified, and the warnings about topics that keep growing.
func (de *describer) addAssumptions(r *Solution, a *search.Attempt) {
	w := a.Workload
	r.Assumed = append(r.Assumed, cluster.MergeAssumptions(cluster.CountAssumptions(a.Topics), w.Assumed)...)
	// An empty Value says that a topic has no throughput. A size limit is solved without one, and so is the storage that a service
	// reserves by the size limits. It is no assumption then.
	if de.problem.CountsAtSolvedLimit() || de.problem.OrdersReservation() {
		r.Assumed = slices.DeleteFunc(r.Assumed, func(a core.Assumption) bool { return a.Key == "topic.produce" && a.Value == "" })
	}
	assumed := de.problem.Adjustments().Assumed
	if de.atTraffic != nil {
		assumed = withHorizonOf(a.Topics, assumed)
	}
	for _, d := range assumed {
		// The default of the setting that is solved for is not used.
		solved := de.problem.SolvesFor(d.Key) || a.NeededLimits != nil && d.Key == "retention.bytes"
		// An assumption that the simulation has listed already is not repeated.
		if !solved && !slices.ContainsFunc(r.Assumed, func(o core.Assumption) bool { return o.Key == d.Key }) {
			r.Assumed = append(r.Assumed, d)
		}
	}
	// Preallocated index files use no space on a file system with sparse files, which the answer assumes.
	if w.Preallocated/units.Bytes(a.Brokers) >= a.Disk/1000 { // less than 0.1 % of the disk is not worth a mention
		r.Assumed = append(r.Assumed, cluster.SparseFiles)
	}
	if i := slices.IndexFunc(w.Profiles, func(p cluster.Profile) bool { return search.UploadsFallBehind(p, 1) }); i >= 0 {
		_, remedy := fasterUploads(search.UploadBottleneck(w.Profiles[i]))
		r.Warnings = append(r.Warnings, fmt.Sprintf("uploads to remote storage fall behind, so the disks keep filling; %s", remedy))
	}
	if de.problem.Topics().Horizon > 0 && !cluster.HorizonAssumed(de.problem.Topics()) && a.Topics.Horizon > de.problem.Topics().Horizon {
		// The search has extended the horizon; otherwise any retention would fit. That needs a warning only if the user has specified the horizon.
		r.Warnings = append(r.Warnings, fmt.Sprintf("horizon=%s ends before any data expires, so the simulation, with any growth, continues until %s",
			de.problem.Topics().Horizon.Text(), format.Duration(a.Topics.Horizon)))
	}
	// An answer for topics that still grow depends on the horizon. If none was specified (0), the simulation has chosen one, which is
	// listed as an assumption. Any other growth on the disks gets a warning.
	switch {
	case a.Topics.Horizon == 0 && hasGrowth(w):
		r.Assumed = append(r.Assumed, core.Assumption{Key: "horizon", Value: w.Horizon.Text(),
			Why: "The answer covers the growth of the throughput until then. Set horizon to the time that you plan for."})
	case a.Topics.Horizon == 0 && remoteSize(w).Until > 0:
		r.Assumed = append(r.Assumed, core.Assumption{Key: "horizon", Value: w.Horizon.Text(),
			Why: "Remote storage is still growing at the end of the simulation. Set horizon to see a later time."})
	case w.Growing():
		r.findings.growing = fmt.Sprintf("disk usage is still growing at horizon=%s, so the answer holds only until then", w.Horizon.Text())
		r.Warnings = append(r.Warnings, r.findings.growing)
	}
}

func hasGrowth(w *search.Workload) bool {
	return slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return p.Scenario.Input().IsSet(conf.ProduceGrowth) })
}

// chartOf returns the usage of the fullest log directory over time, as that of a whole broker that is as full.
func chartOf(a *search.Attempt) Chart {
	const fewestPoints, mostPoints = 16, 256
	w, o := a.Workload, &a.Limiting
	// A directory that is 60 % full is shown as 60 % of the disk of a broker, which is the ratio of Scaled to Peak.
	scaled := func(series []units.Bytes) units.Bytes {
		return units.Bytes(intmath.MulDiv(int64(slices.Max(series)), int64(o.Scaled), int64(max(o.Peak, 1))))
	}
	points := len(o.Series)
	if !hasGrowth(w) { // without growth, the rest of the horizon only repeats the steady state
		points = min(points, max(fewestPoints, int(3*w.Settled()/w.Span)+1)) // three times as long as the topics take to settle
	}
	group := (points + mostPoints - 1) / mostPoints // points of the series per point of the chart, which shows their maximum
	chart := Chart{Span: w.Span * units.Millis(group)}
	failure := search.FailureTime(w) / chart.Span * chart.Span
	if o.Failure != usage.NoFailure {
		chart.FailureAt = &failure
	}
	for from := 0; from < points; from += group {
		to := min(from+group, points)
		normal, usage := scaled(o.Before[from:to]), scaled(o.Series[from:to])
		if units.Millis(from)*w.Span < failure {
			usage = normal // the failure has not happened yet
		}
		chart.Normal = append(chart.Normal, normal)
		chart.Bytes = append(chart.Bytes, usage)
	}
	return chart
}

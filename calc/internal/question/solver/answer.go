package solver

import (
	"fmt"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// answer solves the question and describes the solution.
func (s *solver) answer() (*Solution, error) {
	a, err := s.search()
	if err != nil {
		return nil, err
	}
	both := s.comparePlacements(a)
	// The caller wants the solution for the first figure of the headline, which here is the one for balanced replicas.
	if s.question.Leading && s.leadsWithOther(both) {
		return both.leader().solution(both.balanced, both)
	}
	return s.solution(a, both)
}

// solution describes the attempt that a search has found, whether or not it fits: its figures, its cases, and its words. both may
// be nil.
func (s *solver) solution(a *attempt, both *placements) (*Solution, error) {
	w := a.workload
	r := &Solution{Result: newResult(slices.Concat(s.warnings, w.Warnings)), Placement: "kafka", LogDirs: s.template.FewestDirs(), InternalBytes: a.internal}
	r.SolvedFor = s.target
	r.Fits = a.fits
	r.SearchCutShort = a.cutShort
	r.Racks = s.racks
	r.Survive = s.survive
	r.Horizon = w.Horizon
	r.odds = s.evaluate(a).OddsAfter(failures[a.limiting.kind])
	r.Seeds = r.odds.Drawn
	r.MaxUsagePermille = s.maxUsage() / 10 // from hundredths of a percent
	r.LimitBytes = s.limit(a)
	r.BinaryUnits = s.units == format.Binary
	r.ClusterBytes = slices.Max(s.evaluate(a).Total())
	r.BrokerWrites = w.sizes.Writes(a.brokers)
	r.DiskBytes = new(a.boughtDisk())
	r.Brokers = &a.brokers
	r.RetentionMs = sharedRetention(w)
	// A balanced placement is not random, and nor is one in which every replica is assigned already.
	if s.template.Balanced {
		r.Placement, r.Seeds = "balanced", 1
	} else if !slices.ContainsFunc(w.sizes.Topics, usage.Topic.IsDrawn) {
		r.Seeds = 1
	}
	if s.target == Retention {
		r.RetentionMs = &a.retention
	}
	if err := s.addCases(r, a); err != nil {
		return nil, err
	}
	inputWarnings := len(r.Warnings) // the later warnings depend on the solved value
	s.addTopics(r, a)
	s.addComparison(r, a)
	s.addAssumptions(r, a)
	r.Assumed = cluster.MergeAssumptions(s.scenario.Input.Assumed, r.Assumed)
	if s.template.Autoscaling != nil {
		r.Assumed = cluster.MergeAssumptions(s.scenario.AutoscalingOn("").Assumed(), r.Assumed)
	}
	r.Description = string(s.describe(a).AppendJSON(nil))
	r.Chart = chartOf(a)
	if a.fits {
		s.checkAgainstService(r, a)
		s.assumeOrder(r)
		s.addCost(r, a)
		cut := s.cutBy(a)
		r.Shortened, _ = cut.Settings()
		// Kafka does not apply retention to a replica that is moving between log directories, so these topics must wait.
		r.Paused = s.pausedAmong(s.solvedLosses(a, cut))
		if r.Paused != nil {
			r.Notes = append(r.Notes, PausedWarning(r.Paused))
		}
		s.summarize(r, a)
	} else {
		s.explainMisfit(r, a)
		r.setFixes(s.testedFixes(r, a))
	}
	if !r.Fits { // the disks are too small, or the service has rejected the answer
		r.Headline = "No solution"
		r.Sentence = format.Sentence(r.Problems[0].Text)
		r.misfit = s.nothingFits(r, a)
		s.blameAssumptions(r, a)
	}
	// The input has steps that move replicas, which the solver does not follow. The sentence qualifies an answer, so it needs one.
	if s.skipsSteps && r.Fits {
		r.say(cluster.SkippedSteps)
	}
	s.explainThroughputs(r, a)
	s.addOtherPlacement(r, both)
	if r.Fits {
		r.fact = s.solvedFact(r, a)
		if r.sizeLimit != nil {
			r.fact = *r.sizeLimit
		}
		if s.ordersNothing() {
			r.fact = s.stored(r)
		}
		r.Headline = format.SpellOut(brief.Words{Units: s.units}.Join("", r.finding()).Capital())
	}
	s.addAlternatives(r, a)
	if err := s.judgeLimits(r, a); err != nil {
		return nil, err
	} else if r.limits != nil { // the verdict is whether the given size limits fit
		r.Warnings = r.Warnings[:inputWarnings] // nobody asked for the solved value, so no warning may rest on it
	}
	// If nothing fits, there is usually no figure for the sum to explain. But a disk size exists even if it cannot be bought, and so
	// does an answer that fits the disks and that only the service rejects.
	if !r.Fits && s.target != Disk {
		r.hasNoFigure = !a.fits || r.Problems[0].Key != "service"
	}
	r.Notes = append(r.Notes,
		"Throughput is the average rate from producers, after compression and before replication.",
		brief.OnlyDiskSized)
	// A rate per broker means nothing on a service whose customers do not choose the brokers.
	if r.BrokerWrites > 0 && s.service.PerBroker() {
		s.addWrites(r, a)
	}
	r.noDisks = !s.service.PerBroker()
	// These are calculated only if the caller asks for them.
	r.Leading = sync.OnceValue(func() *Solution { return s.leadingSolution(r, a) })
	r.Draft = func() brief.Draft { return s.withServiceStatus(s.draft(r, a), r, a) }
	r.Plan = func() *Plan { return s.question.withHeld(s.plan(r, a)) }
	if r.StorageBytes != nil { // the service sells the storage of a whole instance
		r.Storage = func() []Line { return s.breakdown(r, a, mostTopicLines) }
	}
	return r, nil
}

// addWrites adds the note on what each broker writes. r.Notes, which the JSON has, always gets the rate of a. The details get their own
// list, r.detailNotes, if that rate would mislead beside the headline.
func (s *solver) addWrites(r *Solution, a *attempt) {
	note := func(a *attempt) string {
		return fmt.Sprintf("Each broker writes %s on average, with replication and before any growth.", s.units.Rate(a.workload.sizes.Writes(a.brokers)))
	}
	r.detailNotes = slices.Clone(r.Notes)
	r.Notes = append(r.Notes, note(a))
	switch {
	case s.target == Brokers && s.leadsWithOther(r.both): // the headline starts with the count for balanced replicas
		a = r.both.balanced
		r.detailNotes = append(r.detailNotes, note(a)+" "+fmt.Sprintf("That is for %s with balanced replicas.", s.figure(a)))
	case !a.fits && (s.target == Brokers || s.target == Throughput): // the rate is only that of the search's last attempt, so it is left out
	case r.limits != nil: // the headline is about the size limits, and a is at the solved throughput
		r.detailNotes = append(r.detailNotes, note(a)+" "+"That is at the highest throughput.")
	default:
		r.detailNotes = nil // the details show r.Notes
	}
}

// sharedRetention returns retention.ms if all topics with throughput have the same, or nil.
func sharedRetention(w *workload) (shared *units.Millis) {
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
func (s *solver) addTopics(r *Solution, a *attempt) {
	w := a.workload
	r.Varied = []string{}
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i, described := range a.topics.Topics {
		// s.varied lists the topics whose retention or size limit is solved for. If nothing fits, their values are only those of the last
		// attempt, and must not be offered as settings.
		varied := a.fits && slices.Contains(s.varied, i)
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
			if varied && s.target == SizeLimit {
				// The simulated topic has the solved limit, which may be capped for a tiered topic.
				_, size := hottest.Scenario.Log().LocalRetention()
				row.Config = map[string]int64{sizeKey(hottest.Scenario.Input()): int64(size)}
			} else if varied {
				row.Config = retentionConfig(r, hottest.Scenario)
			} else if a.fits {
				row.Config = s.question.heldConfig(described.Name)
			}
			if size, isNeeded := a.neededLimits[i]; isNeeded && a.fits {
				row.Config = withNeededLimit(r, row.Config, size)
			}
			r.Topics = append(r.Topics, row)
			if slices.Contains(s.varied, i) || s.isScaled(&described) && s.written(&described) {
				r.Varied = append(r.Varied, t.Name)
			}
			if cluster.IsDiskUsage(&described) {
				r.usageTopic = t.Name
			}
			r.RemoteBytes += row.RemoteBytes
		}
		next += max(described.Count, 1)
	}
	// A size limit is suggested as a guard beside the solved time, but only if it would keep the disks from filling up. With an
	// unlimited time, the size limit is the user's own, and stays.
	if r.RetentionBytes != nil && a.neededLimits == nil && a.retention != units.Unlimited && (cluster.HasDivisible(s.topics) || !s.guardsProtect(r, a)) {
		r.RetentionBytes = nil
		for _, t := range r.Topics {
			delete(t.Config, "retention.bytes")
			delete(t.Config, "local.retention.bytes")
		}
	}
}

// guardsProtect reports whether the size limits of the topics keep every log directory from filling up. With skew they do
// not, because all partitions may grow to the limit that the hottest needs.
func (s *solver) guardsProtect(r *Solution, a *attempt) bool {
	w, replicas := a.workload, map[int]units.Bytes{}
	for i, t := range r.Topics {
		first := w.Profiles[w.Topics[i].Profiles[0]].Scenario
		if guard, set := t.Config[sizeKey(first.Input())]; set {
			replicas[i] = infer.Limited{Log: first.Log()}.Replica(units.Bytes(guard))
		}
	}
	fullest, err := s.evaluate(a).WithSizes(replicas).Fullest(usage.LogDir, usage.NoFailure)
	return err == nil && fullest.Scaled < a.disk
}

// retentionConfig returns the solved retention time of a topic and the matching size limit: what its
// hottest partition receives in that time. It also updates r.RetentionBytes.
func retentionConfig(r *Solution, hottest core.Scenario) map[string]int64 {
	log := hottest.Log()
	ms, guard := log.LocalRetention()
	if ms >= 0 { // with an unlimited time, the size limit stays as it is
		if written := hottest.MostBytes(ms); guard < 0 || written < guard { // a lower limit of the user stays
			guard = written
		}
	}
	if r.RetentionBytes == nil || guard > *r.RetentionBytes { // the result has the largest limit of all topics
		r.RetentionBytes = &guard
	}
	if log.TieredCopy() {
		return map[string]int64{"local.retention.ms": int64(ms), "local.retention.bytes": int64(guard), "retention.ms": int64(log.RetentionMs)}
	}
	return map[string]int64{"retention.ms": int64(ms), "retention.bytes": int64(guard)}
}

// addAssumptions adds what the answer rests on and nobody specified, and the warnings about topics that keep growing.
func (s *solver) addAssumptions(r *Solution, a *attempt) {
	w := a.workload
	r.Assumed = append(r.Assumed, cluster.MergeAssumptions(cluster.CountAssumptions(a.topics), w.Assumed)...)
	// An empty Value says that a topic has no throughput. A size limit is solved without one, and so is the storage that a service
	// reserves by the size limits. It is no assumption then.
	if s.target == SizeLimit || s.ordersReservation() {
		r.Assumed = slices.DeleteFunc(r.Assumed, func(a core.Assumption) bool { return a.Key == "topic.produce" && a.Value == "" })
	}
	for _, d := range s.assumed {
		// The default of the setting that is solved for is not used.
		solvedTime := s.target == Retention && d.Key == "retention.ms"
		solvedSize := (s.target == SizeLimit || a.neededLimits != nil) && d.Key == "retention.bytes"
		solved := solvedTime || solvedSize
		// An assumption that the simulation has listed already is not repeated.
		if !solved && !slices.ContainsFunc(r.Assumed, func(o core.Assumption) bool { return o.Key == d.Key }) {
			r.Assumed = append(r.Assumed, d)
		}
	}
	// Preallocated index files use no space on a file system with sparse files, which the answer assumes.
	if w.Preallocated/units.Bytes(a.brokers) >= a.disk/1000 { // less than 0.1 % of the disk is not worth a mention
		r.Assumed = append(r.Assumed, cluster.SparseFiles)
	}
	if i := slices.IndexFunc(w.Profiles, func(p cluster.Profile) bool { return uploadsFallBehind(p, 1) }); i >= 0 {
		_, remedy := fasterUploads(w.Profiles[i])
		r.Warnings = append(r.Warnings, fmt.Sprintf("uploads to remote storage fall behind, so the disks keep filling; %s", remedy))
	}
	if s.topics.Horizon > 0 && !cluster.HorizonAssumed(s.topics) && a.topics.Horizon > s.topics.Horizon {
		// The search has extended the horizon; see [solver.simulateSettled]. That needs a warning only if the user has specified the horizon.
		r.Warnings = append(r.Warnings, fmt.Sprintf("horizon=%s ends before any data expires, so the simulation, with any growth, continues until %s",
			s.topics.Horizon.Text(), format.Duration(a.topics.Horizon)))
	}
	// An answer for topics that still grow depends on the horizon. If none was specified (0), the simulation has chosen one, which is
	// listed as an assumption. Any other growth on the disks gets a warning.
	switch {
	case a.topics.Horizon == 0 && hasGrowth(w):
		r.Assumed = append(r.Assumed, core.Assumption{Key: "horizon", Value: w.Horizon.Text(),
			Why: "The answer covers the growth of the throughput until then. Set horizon to the time that you plan for."})
	case a.topics.Horizon == 0 && remoteSize(w).Until > 0:
		r.Assumed = append(r.Assumed, core.Assumption{Key: "horizon", Value: w.Horizon.Text(),
			Why: "Remote storage is still growing at the end of the simulation. Set horizon to see a later time."})
	case w.growing():
		r.growing = fmt.Sprintf("disk usage is still growing at horizon=%s, so the answer holds only until then", w.Horizon.Text())
		r.Warnings = append(r.Warnings, r.growing)
	}
}

func hasGrowth(w *workload) bool {
	return slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return p.Scenario.Input().IsSet("produce.growth") })
}

// describe returns an attempt as a cluster description, with the seed and failure of its limiting case.
func (s *solver) describe(a *attempt) *cluster.Description {
	d := *a.topics
	cluster.SetBrokers(&d, a.placement.Cluster)
	d.Internal = a.placement.Internal
	if s.target == Disk {
		d.Brokers = a.placement.WithDisk(a.disk).Brokers
	}
	cluster.Pin(&d, a.limiting.Seed)
	cluster.Balance(&d, a.placement.Balanced)
	if a.limiting.Returned() { // a broker that returns with empty disks is described by a seed, and not by a step
		if !a.placement.Balanced {
			cluster.Pin(&d, usage.ReturnedSeed(a.limiting.Seed))
		}
		return &d
	}
	lost := d.Brokers[a.limiting.Lost]
	switch a.limiting.kind {
	case BrokerLost:
		d.Changes = append(slices.Clip(d.Changes), cluster.Change{At: failureTime(a.workload), Do: placement.LoseBroker{Broker: lost.ID, Move: true}})
	case RackLost:
		d.Changes = append(slices.Clip(d.Changes), cluster.Change{At: failureTime(a.workload), Do: placement.LoseRack{Rack: lost.Rack, Move: true}})
	}
	return &d
}

// failureTime returns when the chart and the description show the failure. The sizes do not depend on it: they are for a failure at the
// worst time. It is 1.5 times the time that the topics take to settle (the middle of a chart without growth), but within the first half
// of the horizon. It is rounded down to whole intervals of the series, and is at least one interval.
func failureTime(w *workload) units.Millis {
	return max(w.Span, min(w.settled()*3/2, w.Horizon/2)) / w.Span * w.Span
}

// chartOf returns the usage of the fullest log directory over time, as that of a whole broker that is as full.
func chartOf(a *attempt) Chart {
	const fewestPoints, mostPoints = 16, 256
	w, o := a.workload, &a.limiting
	// A directory that is 60 % full is shown as 60 % of the disk of a broker, which is the ratio of Scaled to Peak.
	scaled := func(series []units.Bytes) units.Bytes {
		return units.Bytes(intmath.MulDiv(int64(slices.Max(series)), int64(o.Scaled), int64(max(o.Peak, 1))))
	}
	points := len(o.Series)
	if !hasGrowth(w) { // without growth, the rest of the horizon only repeats the steady state
		points = min(points, max(fewestPoints, int(3*w.settled()/w.Span)+1)) // three times as long as the topics take to settle
	}
	group := (points + mostPoints - 1) / mostPoints // points of the series per point of the chart, which shows their maximum
	chart := Chart{Span: w.Span * units.Millis(group)}
	failure := failureTime(w) / chart.Span * chart.Span
	if o.kind != Normal {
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

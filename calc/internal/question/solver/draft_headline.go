package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the headline of a solution that fits, with its conditions.

// answerEntry returns the entry that states the solved value, and the missing input despite which that value holds.
func (dr *drafter) answerEntry() brief.Entry {
	a := dr.attempt
	own := brief.Entry{Rank: brief.Answer, Headline: dr.solution.finding()}
	own.Headline.Fact = dr.headlineFact()
	if a.Workload.Growing() || hasGrowth(a.Workload) { // the data or the throughput still rises when the simulation ends
		own.Headline.Only = append(own.Headline.Only, brief.OnlyUntil(a.Workload.Horizon))
	}
	if dr.problem.Adjustments().Reassigns && !dr.staysOnTodaysDisks(dr.leading()) {
		own.Clause = brief.NeedsReassignment{}
	}
	if slices.ContainsFunc(dr.solution.headline.only, isBeforeCompression) {
		own.Covers = []string{"compression.ratio"}
	}
	// Growing topics fit only until the horizon. If the user has not chosen it, the disks may have to last longer, so it is asked for.
	if a.Workload.Growing() && cluster.HorizonAssumed(a.Topics) {
		own.Despite = []brief.Open{{Gap: fit.HorizonGap}}
	}
	own.Holds = own.Headline
	dr.addKeys(&own)
	return own
}

// headlineFact returns the solved value, with what the headline says beside it: the placement, the cost, the writes and the total.
// A headline with the figures of both placements has no cost or writes, because they would be true of only one.
func (dr *drafter) headlineFact() brief.Part {
	p, r := dr.problem, dr.solution
	fact := r.headline.fact
	if r.both.isOnlyBalanced() {
		fact = brief.OnlyBalanced{Balanced: r.headline.value}
	} else if p.Template().Balanced && !p.Adjustments().Reassigns && !r.showsBoth() { // a needed reassignment, or two figures, say so already
		fact = brief.IfBalanced{Balanced: fact}
	}
	if r.Cost != nil && !r.showsBoth() && !p.Input().IsChange {
		fact = brief.Priced{Fact: fact, Cost: r.cost.Cost}
	}
	// A solved broker count is the smallest for the disk space alone, and may be too small for heavy writes.
	if load := dr.attempt.Load(); p.BrokersAreOpen() && load.Rate >= heavyWrites && !r.showsBoth() {
		fact = brief.Finding{Fact: fact, Only: []brief.Part{brief.Writes(load)}}
	}
	if p.Adjustments().OnlyLoad { // the broker count is assumed, so the total comes first
		fact = brief.InTotal{Data: r.ClusterBytes, Brokers: dr.attempt.Brokers, Fact: fact}
	}
	return fact
}

// judgeTodaysThroughput sets the status if the highest throughput was solved for unasked, and is below today's.
func (dr *drafter) judgeTodaysThroughput(own *brief.Entry, limit goal.Limit) {
	a := dr.attempt
	// If some topic has a throughput (Others), a.Traffic is the factor by which it can grow. Otherwise a.Traffic is a rate, and there is
	// nothing to judge.
	if !dr.problem.SolvesThroughputUnasked() || !dr.problem.UnknownRates().Others || a.Traffic >= search.FactorOne {
		return
	}
	peak := units.Bytes(intmath.MulDiv(int64(a.Limiting.Scaled), search.FactorOne, a.Traffic))
	own.Status = limit.Status(peak, a.Disk)
	if a.ByQuota && own.Status != brief.Fails {
		own.Status = dr.statusOfTodaysUploads()
	}
	own.Alerts = []brief.Part{brief.TooSmallToday{Quota: a.ByQuota}}
}

// addConditions ends the headline with the assumptions that decide it, and with the traffic that a size limit is for.
func (dr *drafter) addConditions(d *brief.Draft, own *brief.Entry) {
	if assumed := dr.decidingAssumptions(dr.attempt.Workload, dr.solution.sheet.sum()); assumed != nil {
		own.Headline.Only = append(own.Headline.Only, brief.Assuming{Values: assumed})
	}
	dr.addAtTraffic(d, own)
	if len(own.Headline.Only) > 2 { // shorten a long headline by the one condition that the bars and the sum show too
		own.Headline.Only = slices.DeleteFunc(slices.Clone(own.Headline.Only), isInLogDirs)
	}
}

// finding returns the solved value and its conditions.
func (r *Solution) finding() brief.Finding {
	only := slices.Clone(r.headline.only)
	if r.showsBoth() { // the sum has the log directories of each figure
		only = slices.DeleteFunc(only, isInLogDirs)
	}
	return brief.Finding{Fact: r.headline.fact, Only: only}
}

// decidingAssumptions returns the assumed settings with which the answer could be several times as large or small. The headline
// names them. A size limit that only has to keep a retention time depends on neither replicas nor brokers.
func (dr *drafter) decidingAssumptions(w *search.Workload, c *clusterSum) (settings []string) {
	p := dr.problem
	for _, a := range dr.solution.Assumed {
		var decides bool
		switch conf.IDOf(a.Key) {
		case conf.ReplicationFactor: // Kafka's default is 1, and the usual 3 needs three times the space
			decides = a.Value == "1" && !p.LimitsByTime() && !p.OrdersNothing()
		case conf.Brokers: // the limit is a share of all disks together
			decides = p.LimitsBySpace() && p.Service().PerBroker()
		case conf.RetentionMs: // only if no topic has a retention setting
			decides = p.Adjustments().DefaultRetention
		case conf.Partitions: // a topic that is created from its file gets num.partitions
			fromFile := a.Value != "1" && p.Input().HasFiles
			decides = p.CountsAtSolvedLimit() || p.SolvesThroughLimits() || fromFile || slices.ContainsFunc(c.topics, c.growsWithPartitions)
		case conf.TopicProduce: // of a compacted topic; an empty value says that a topic has none
			decides = p.AssumesWrites() && a.Value != ""
		case conf.RecordValue: // it multiplies a throughput in records per second
			decides = !fit.IgnoresRecordSize(w.Workload)
		case conf.TopicPeakHours:
			decides = true
		}
		if decides && a.Key == "topic.produce" && len(p.Topics().Topics) > 1 { // the others have their own
			settings = append(settings, fmt.Sprintf("%s per compacted topic", a.Value))
		} else if decides {
			settings = append(settings, a.Key+"="+a.Value)
		}
	}
	return settings
}

func isBeforeCompression(p brief.Part) bool {
	_, is := p.(brief.BeforeCompression)
	return is
}

func isInLogDirs(p brief.Part) bool {
	_, is := p.(brief.InLogDirs)
	return is
}

// statusOfTodaysUploads returns the status of the given throughput, which is more than the quota allows.
func (dr *drafter) statusOfTodaysUploads() string {
	if b := dr.problem.Backlog(dr.problem.Topics(), dr.attempt.Placement.Cluster); b != nil && b.Lasting {
		return brief.Fails
	}
	return brief.Tight
}

// addKeys adds the gap for the compacted topics without a number of keys; see [problem.Adjustments].
func (dr *drafter) addKeys(own *brief.Entry) {
	p := dr.problem
	if names := slices.Concat(p.Adjustments().Keyless, p.Adjustments().AtTodaysSize); names != nil {
		own.Despite = append(own.Despite, fit.TopicKeysGap(names[0], len(p.Topics().Topics) > 1))
	}
	if p.Adjustments().Keyless != nil {
		own.Holds.Fact = brief.IfKeysUnique{Fact: own.Holds.Fact}
	}
}

// keysOfUnmeasured returns the gap for the first such topic among some that has no size. It returns nil without one.
func (dr *drafter) keysOfUnmeasured(open []*cluster.Topic) []gap.Gap {
	i := slices.IndexFunc(open, func(t *cluster.Topic) bool { return t.Present == nil && dr.problem.GrowsByUnknownKeys(t) })
	if i < 0 {
		return nil
	}
	keys := fit.TopicKeysGap(open[i].Name, true).Gap
	if dr.problem.HasIgnoredSizeLimit(open[i]) {
		keys.Says = fmt.Sprintf("Kafka ignores retention.bytes on the compacted %s.", cluster.TopicList([]string{open[i].Name}))
	}
	return []gap.Gap{keys}
}

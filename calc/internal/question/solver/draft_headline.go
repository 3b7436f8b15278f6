package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the headline of a solution that fits, with its conditions.

// heavyWrites is a throughput per broker at which its network or its volumes may limit it before the disk space does.
const heavyWrites units.ByteRate = 50_000_000

// answerEntry returns the entry that states the solved value, and the missing input despite which that value holds.
func (s *solver) answerEntry(r *Solution, a *attempt) brief.Entry {
	own := brief.Entry{Rank: brief.Answer, Headline: r.finding()}
	own.Headline.Fact = s.headlineFact(r, a)
	if a.workload.growing() || hasGrowth(a.workload) { // the data or the throughput still rises when the simulation ends
		own.Headline.Only = append(own.Headline.Only, brief.OnlyUntil(a.workload.Horizon))
	}
	if s.reassigns && !s.staysOnTodaysDisks(s.leading(r, a)) {
		own.Clause = brief.NeedsReassignment{}
	}
	if slices.ContainsFunc(r.only, isBeforeCompression) {
		own.Covers = []string{"compression.ratio"}
	}
	// Growing topics fit only until the horizon. If the user has not chosen it, the disks may have to last longer, so it is asked for.
	if a.workload.growing() && cluster.HorizonAssumed(a.topics) {
		own.Despite = []brief.Open{{Gap: fit.HorizonGap}}
	}
	own.Holds = own.Headline
	s.addKeys(&own)
	return own
}

// headlineFact returns the solved value, with what the headline says beside it: the placement, the cost, the writes and the total.
// A headline with the figures of both placements has no cost or writes, because they would be true of only one.
func (s *solver) headlineFact(r *Solution, a *attempt) brief.Part {
	fact := r.fact
	if r.both.isOnlyBalanced() {
		fact = brief.OnlyBalanced{Balanced: r.value}
	} else if s.template.Balanced && !s.reassigns && !r.showsBoth() { // a needed reassignment, or two figures, say so already
		fact = brief.IfBalanced{Balanced: fact}
	}
	if r.Cost != nil && !r.showsBoth() && !s.scenario.Input.IsCompared() {
		fact = brief.Priced{Fact: fact, Cost: r.cost.Cost}
	}
	// A solved broker count is the smallest for the disk space alone, and may be too small for heavy writes.
	if load := a.load(); s.target == Brokers && load.Rate >= heavyWrites && !r.showsBoth() {
		fact = brief.Finding{Fact: fact, Only: []brief.Part{brief.Writes(load)}}
	}
	if s.onlyLoad { // the broker count is assumed, so the total comes first
		fact = brief.InTotal{Data: r.ClusterBytes, Brokers: a.brokers, Fact: fact}
	}
	return fact
}

// judgeTodaysThroughput sets the status if the highest throughput was solved for unasked, and is below today's.
func (s *solver) judgeTodaysThroughput(own *brief.Entry, limit brief.Limit, a *attempt) {
	solvedUnasked := s.target == Throughput && s.question.For == ""
	// If some topic has a throughput (Others), a.traffic is the factor by which it can grow. Otherwise a.traffic is a rate, and there is
	// nothing to judge.
	if !solvedUnasked || !s.unknownRates.Others || a.traffic >= factorOne {
		return
	}
	peak := units.Bytes(intmath.MulDiv(int64(a.limiting.Scaled), factorOne, a.traffic))
	own.Status = limit.Status(peak, a.disk)
	if a.byQuota && own.Status != brief.Fails {
		own.Status = s.statusOfTodaysUploads(a)
	}
	own.Alerts = []brief.Part{brief.TooSmallToday{Quota: a.byQuota}}
}

// addConditions ends the headline with the assumptions that decide it, and with the traffic that a size limit is for.
func (s *solver) addConditions(d *brief.Draft, own *brief.Entry, r *Solution, a *attempt) {
	if assumed := s.decidingAssumptions(r, a.workload, s.sum(r, a)); assumed != nil {
		own.Headline.Only = append(own.Headline.Only, brief.Assuming{Values: assumed})
	}
	s.addAtTraffic(d, own, a)
	if len(own.Headline.Only) > 2 { // shorten a long headline by the one condition that the bars and the sum show too
		own.Headline.Only = slices.DeleteFunc(slices.Clone(own.Headline.Only), isInLogDirs)
	}
}

// finding returns the solved value and its conditions.
func (r *Solution) finding() brief.Finding {
	only := slices.Clone(r.only)
	if r.showsBoth() { // the sum has the log directories of each figure
		only = slices.DeleteFunc(only, isInLogDirs)
	}
	return brief.Finding{Fact: r.fact, Only: only}
}

// decidingAssumptions returns the assumed settings with which the answer could be several times as large or small. The headline
// names them. A size limit that only has to keep a retention time (limitsByTime) depends on neither replicas nor brokers.
func (s *solver) decidingAssumptions(r *Solution, w *workload, c *clusterSum) (settings []string) {
	for _, a := range r.Assumed {
		var decides bool
		switch a.Key {
		case "replication.factor": // Kafka's default is 1, and the usual 3 needs three times the space
			decides = a.Value == "1" && !s.limitsByTime() && !s.ordersNothing()
		case "brokers": // the limit is a share of all disks together
			decides = s.target == SizeLimit && !s.limitsByTime() && s.service.PerBroker()
		case "retention.ms": // only if no topic has a retention setting
			decides = s.defaultRetention
		case "partitions": // a topic that is created from its file gets num.partitions
			fromFile := a.Value != "1" && len(s.scenario.Input.Files) > 0
			decides = s.target == SizeLimit || s.solvesThroughLimits() || fromFile || slices.ContainsFunc(c.topics, c.growsWithPartitions)
		case "topic.produce": // of a compacted topic; an empty value says that a topic has none
			decides = s.question.assumesWrites && a.Value != ""
		case "record.value": // it multiplies a throughput in records per second
			decides = !fit.IgnoresRecordSize(w.Workload)
		case "topic.peak.hours":
			decides = true
		}
		if decides && a.Key == "topic.produce" && len(s.topics.Topics) > 1 { // the others have their own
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

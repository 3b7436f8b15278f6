package solver

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file explains a simulated cluster, for which nothing is solved, with the sum and the picture of a solution.

// PlanOfCluster returns the plan of a simulated cluster. judged has its verdict. The plan is nil if onProgress cancels it.
func PlanOfCluster(c *scenario.Cluster, result *cluster.Result, judged *fit.Cluster, q Question, onProgress func(percent int) bool) *Plan {
	de, r, a := job{q.Wanted, progress.New(onProgress)}.describeCluster(c, result, judged)
	// The failures are calculated for a fixed placement, in which Kafka chooses the log directories and no step moves replicas.
	if !cluster.StaysAsPlaced(result) {
		for _, kind := range []Kind{BrokerLost, RackLost, TrafficDoubled} {
			r.diskCases = append(r.diskCases, caseOf(kind, "This case needs Kafka's placement, without scheduled changes of brokers or replicas."))
		}
		de.cases().autoscaleCases(r, a)
	} else if de.cases().addFailures(r, a) != nil {
		return nil
	}
	p := de.plan(r, a)
	if cluster.StaysAsPlaced(result) && !q.AnswerOnly {
		p.Placements = de.usedPlacements(a, r.deciding(), judged)
	}
	return p
}

// SumOfCluster returns the breakdown of [PlanOfCluster] for a terminal. It simulates nothing.
func SumOfCluster(c *scenario.Cluster, result *cluster.Result, judged *fit.Cluster) brief.Sum {
	// There is no sum without disks or topics, or if a topic has neither a throughput nor a size limit (Open).
	if cluster.UnknownRatesIn(result).Open != nil || len(result.Dirs) == 0 || len(c.Description.Topics) == 0 {
		return nil
	}
	// Unknown keys count as unique, so the sum would be that of a guess, for a time that nobody has chosen.
	if cluster.KeysAssumed(result) && !cluster.HorizonChosen(c.Description) {
		return nil
	}
	table := sync.OnceValue(func() brief.Sum {
		_, r, a := job{progress: progress.New(nil)}.describeCluster(c, result, judged)
		if storage, ok := judged.InstanceStorage(); ok {
			r.sheet.instance = &DiskCase{Fullest: storage, Span: result.Span, Trend: judged.Trend()}
		}
		if deciding := judged.Deciding(); deciding.Failure != usage.NoFailure { // the sum ends at the limiting case, and needs only its fullest log directory
			lost := Case{Kind: kindOf(deciding.Failure), Limiting: true, WithinLimit: deciding.Scaled <= a.Limit()}
			r.diskCases = append(r.diskCases, DiskCase{Case: lost, Fullest: deciding.Fullest, Span: result.Span, Trend: judged.Trend()})
		}
		return r.sheet.table()
	})
	return func(topics int) brief.Breakdown { return table()(topics) }
}

// SegmentsOfCluster returns the setting for all topics of a simulated cluster that a solution would propose to roll segments sooner.
// matter is false unless it could free much of the space.
func SegmentsOfCluster(result *cluster.Result) (setting conf.Edit, matter bool) {
	return soonerRoll(search.WorkloadOf(result), false)
}

// describeCluster returns a simulated cluster as a solution that has only the case of normal operation.
func (j job) describeCluster(c *scenario.Cluster, result *cluster.Result, judged *fit.Cluster) (*describer, *Solution, *search.Attempt) {
	p := problem.OfCluster(c, result, judged)
	de, a := j.describer(p, nil), search.OfCluster(p, j.progress, result, judged.Deciding())
	e := cluster.EvaluationOf(result)
	r := &Solution{Result: newResult(nil), BrokerWrites: e.Writes(a.Brokers), diskCases: []DiskCase{de.cases().simulatedCase(result, a, judged)}}
	r.ClusterBytes = slices.Max(e.Total())
	r.FullestBrokerBytes = r.diskCases[0].Fullest.Peak
	r.RemoteBytes = fit.StorageOf(0, a.Workload.Workload).Remote.Bytes
	_, fullest := judged.Futures()
	r.sheet = &sheet{
		problem: p, words: de.words, solution: r, attempt: a, measured: measuredDirOf(c.Description, result, fullest),
		buysDisks: judged.Baseline != nil && judged.Baseline.Disks.Cluster.Capacity() != judged.Disks.Cluster.Capacity(),
	}
	if cluster.MovesReplicas(c.Description) { // the average is over the log directories that are online after the steps
		r.sheet.finalDirs = slices.DeleteFunc(slices.Clone(result.Dirs), func(d cluster.Dir) bool { return d.Offline })
	}
	de.addCost(r, a)
	return de, r, a
}

// simulatedCase returns normal operation in a simulated cluster, with its scheduled changes.
func (cs cases) simulatedCase(result *cluster.Result, a *search.Attempt, judged *fit.Cluster) DiskCase {
	futures, fullest := judged.Futures()
	dir := &result.Dirs[fullest]
	c := caseOf(Normal, cluster.WorstDrawText(result))
	c.Fullest = cluster.AsDisk(dir)
	c.Span = result.Span
	c.Trend, c.futures = judged.Trend(), futures
	status := cs.problem.Usage().Status(c.Fullest.Peak, dir.Size)
	c.WithinLimit = status == brief.OK
	c.Full = status == brief.Fails
	c.Limiting = a.Limiting.Failure == usage.NoFailure
	c.Contents = func() []usage.Contents { return cluster.ContentsOf(result) }
	return c
}

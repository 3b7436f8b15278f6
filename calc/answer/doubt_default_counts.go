package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// This file keeps Kafka's defaults of one partition and one replica from deciding a verdict in silence.

// withEveryTopicSpread also spreads the topics of manifests and of Kafka's own files.
func withEveryTopicSpread(s *Scenario) *Scenario {
	return s.withRules(func(r *cluster.Rules) {
		r.Partitions = cmp.Or(r.Partitions, cluster.OnePerDir)
		r.AnyTopic = true
	})
}

var partitionsGap = gap.Gap{Missing: "the number of partitions", Next: gap.Set("", "partitions=N"), About: gap.Usage, MayExcuse: true}

// doubtOnePartition leaves the verdict open if a disk fails only because a topic has Kafka's default of one partition.
func (j *job) doubtOnePartition(q Question, a *Answer) {
	if a.Status != Fails || a.Fullest == nil || a.Fullest.Size == 0 || j.observed() != nil {
		return
	}
	j, q = j.afterChange(q)
	if c, err := j.scenario.in.Cluster(); err == nil && !cluster.HasDefaultCount(c.Description) {
		return
	}
	spread, err := j.again(q, withEveryTopicSpread).judge()
	if err != nil || spread.Status == Fails || spread.Fullest == nil {
		return
	}
	other := spread.draft()
	if other.Brief().Status == brief.Fails { // such as a lost broker with the only replica
		return
	}
	a.Status = InputNeeded
	a.amend(func(d *brief.Draft) {
		one, many := a.tightest(d), spread.tightest(&other)
		fact := brief.IfSpread{Spread: brief.Amount{Bytes: many.Peak, Size: many.Size}, One: brief.Amount{Bytes: one.Peak, Size: one.Size}}
		d.Add(brief.Entry{
			Rank: brief.Doubt, Holds: brief.Finding{Fact: fact}, Despite: []brief.Open{{Gap: partitionsGap}},
			Causes:  []brief.Part{brief.Text("No partition count was specified, and a replica is stored on one disk.")},
			Refutes: brief.ItsCause | brief.ItsFixes,
		})
	})
}

// doubtReplication asks for the replication factor of the topics without one, if the usual one would fill a disk. For a topic that a change
// adds, it is enough that the usual one would exceed the maximum usage, or alter a solution. The fixes then name their one replica.
func (j *job) doubtReplication(d *brief.Draft, q Question, sc gapScope, fails bool) {
	all, disk := sc.omitted.Description, sc.disk
	if len(all.Brokers) < 2 || all.BrokersAssumed() {
		return
	}
	after, q := j.afterChange(q)
	var lacking, added []string
	for i := range all.Topics {
		t := &all.Topics[i]
		// Without a change, a measured level and its course hold for any number of replicas.
		isMeasured := cluster.IsDiskUsage(t) && !after.scenario.in.Input.IsCompared() && (j.scenario.in.Goals.SteadyToday || j.scenario.in.Goals.Growth > 0)
		if _, specified := cluster.Specified(t); specified || isMeasured {
			continue
		}
		lacking = append(lacking, t.Name)
		if slices.Contains(after.scenario.in.Input.AddedTopics(), t.Name) && !cluster.AddsLittle(all, t) {
			added = append(added, t.Name)
		}
	}
	d.FixesAssumeOneReplica = added != nil
	if fails || disk.Peak >= disk.Size {
		return
	}
	if sc.solves || lacking == nil {
		askForReplicas(d, added)
		return
	}
	usual := min(3, len(all.Brokers))
	a, err := after.again(q, supposing(withReplicas(all, lacking, usual)...)).judge()
	switch {
	case err != nil:
	case a.Status == Fails:
		d.FixesAssumeOneReplica = true
		g := fit.ReplicationGap
		if len(added) == 1 {
			lacking = added
		}
		if len(lacking) == 1 && len(all.Topics) > 1 && !after.scenario.in.Input.IsDiskUsage(lacking[0]) { // without the name, it would change the others too
			g.Next = gap.Set(lacking[0], "replication.factor=N")
		}
		fact := explain.FillsIfReplicated{Bytes: disk.Peak, Size: disk.Size, Replicas: usual}
		d.Add(brief.Entry{Rank: brief.Failure, Holds: brief.Finding{Fact: fact}, Despite: []brief.Open{{Gap: g}}})
	case d.Limit.Status(disk.Peak, disk.Size) == brief.OK && a.exceeds(d.Limit):
		askForReplicas(d, added)
	}
}

// exceeds reports whether the fullest disk is above the maximum usage, in normal operation or after a failure that it must survive.
func (a *Answer) exceeds(limit goal.Limit) bool {
	if r, isCluster := a.result.(*clusterResult); isCluster {
		return limit.Status(r.disks.Worst.Peak, r.disks.Worst.Size) != brief.OK
	}
	return a.Fullest != nil && limit.Status(a.Fullest.Peak, a.Fullest.Size) != brief.OK
}

// askForReplicas makes the headline ask for the replication factor of some new topics, if there are any.
func askForReplicas(d *brief.Draft, topics []string) {
	if topics != nil {
		missing := fmt.Sprintf("the replication factor of %s", cluster.TopicList(topics))
		d.Gaps = slices.Insert(d.Gaps, 0, gap.Gap{Missing: missing, Of: topics[0], Next: gap.Set(topics[0], "replication.factor=N")})
	}
}

// withReplicas returns the settings that give some topics a replication factor.
func withReplicas(d *cluster.Description, topics []string, replicas int) (settings conf.Edits) {
	if len(topics) == len(d.Topics) {
		return conf.Edits{conf.ReplicationFactor.To(int64(replicas))}
	}
	for _, name := range topics {
		settings = append(settings, conf.ReplicationFactor.To(int64(replicas)).For(name))
	}
	return settings
}

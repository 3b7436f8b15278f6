package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/sim"
)

// This file says when records are lost: by a failure, or by a change of settings.

// Survive makes a draft fail if the failure that must be survived takes all replicas of a partition. If only assumed single replicas
// are lost, it asks for the replication factor instead. assumed has the names of their topics.
func Survive(d *brief.Draft, failure usage.Failure, brokers []placement.BrokerSpec, topics []usage.Topic, assumed map[string]bool) {
	rackOf := map[int32]string{}
	racks := len(usage.Cluster{Brokers: brokers}.Racks())
	for _, b := range brokers {
		rackOf[b.ID] = b.Rack
	}
	isLost := func(t usage.Topic) bool {
		inOneRack := func(ids []int32) bool { // Kafka's own placement uses two racks if there are two
			return len(ids) >= t.Replication && !slices.ContainsFunc(ids, func(id int32) bool { return rackOf[id] != rackOf[ids[0]] })
		}
		return t.Replication == 1 || failure == usage.RackLost && len(brokers) > 0 && brokers[0].Racked && (racks == 1 || slices.ContainsFunc(t.Assignment, inOneRack))
	}
	mayHaveMore := func(t usage.Topic) bool { // a listing may be of one broker of several
		return t.Replication == 1 && (assumed[t.Name] || len(brokers) == 1 && t.Assignment != nil)
	}
	if failure == usage.NoFailure || !slices.ContainsFunc(topics, isLost) {
		return
	}
	i := slices.IndexFunc(topics, func(t usage.Topic) bool { return isLost(t) && !mayHaveMore(t) })
	if i < 0 {
		d.Gaps = append(d.Gaps, ReplicationGap)
		return
	}
	lost := brief.AllReplicasLost{Topic: cluster.TopicList([]string{topics[i].Name}), OneRack: topics[i].Replication > 1}
	next := brief.Step{Type: "replication.factor=3", For: "keep replicas on other brokers"}
	differs := func(t usage.Topic) bool { return t.Replication > 1 || assumed[t.Name] }
	if lost.OneRack {
		next = brief.Step{Type: "racks=3", For: "and reassign the replicas across racks"}
	} else if topics[i].Name != cluster.DefaultTopic && slices.ContainsFunc(topics, differs) { // its own value wins over one for all topics
		next.Type = gap.Set(topics[i].Name, next.Type).Text
	}
	loss := brief.Finding{Verdict: brief.DoesNotSurvive(failure), Fact: lost}
	d.Add(brief.Entry{Rank: brief.Loss, Status: brief.Fails, Unconditional: true, Headline: loss, Next: []brief.Step{next}, Refutes: brief.ItsFixes})
	d.Unused = slices.DeleteFunc(d.Unused, func(key string) bool { return key == "survive" })
}

// AtFewestReplicas returns the topics for [Survive]. One whose assignment is complete has the replicas of its weakest partition. A
// listing of sizes may lack some brokers.
func AtFewestReplicas(d *cluster.Description) []usage.Topic {
	topics := cluster.AsMeasured(d).Topics
	for i := range topics {
		t := &topics[i]
		if isMeasured := slices.Max(t.Profiles) > 0; isMeasured { // the first profile is the empty one
			continue
		}
		for _, ids := range t.Assignment {
			t.Replication = min(t.Replication, max(len(ids), 1))
		}
	}
	return topics
}

// ReplicationGap is the gap for a replication factor that nobody specified.
var ReplicationGap = gap.Gap{Missing: "the replication factor", Next: gap.Set("", "replication.factor=N")}

// Deletes says which records a new configuration deletes that the old one retains, or returns "" if there are none.
func Deletes(old, now sim.LogConfig) string {
	if e := effect.OfLogs(old, now); e.Loss == effect.Retained {
		return advice.LossClause(e)
	}
	return ""
}

package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file examines one topic of a cluster by its hottest partition.

// shareOfFullest returns what a topic, or the largest of its numbered copies, uses of the fullest log directory. It is empty unless that is
// among the largest shares.
func (c *Cluster) shareOfFullest(t *cluster.Topic) cluster.Share {
	dir, _ := cluster.FullestDir(c.result)
	if i := slices.IndexFunc(dir.Filling, func(s cluster.Share) bool { return includes(t, s.Topic) }); i >= 0 {
		return dir.Filling[i]
	}
	return cluster.Share{}
}

// hottest returns the hottest partition of a topic on the fullest log directory, or nil if it was not simulated.
func (c *Cluster) hottest(t *cluster.Topic) *why.Topic {
	s, _, simulated := cluster.Hottest(c.result, c.shareOfFullest(t).Topic)
	if !simulated {
		return nil
	}
	return c.partition(t, s, forFindings(c.Disks.Alive))
}

// partition simulates a partition of that topic by itself, without a disk. It returns nil if Kafka fails, or if the
// question is canceled.
func (c *Cluster) partition(t *cluster.Topic, s core.Scenario, run outcome.Runner) *why.Topic {
	in := s.Input()
	in.Reset("disk")
	in.Put(conf.Horizon, s.Horizon())

	// An even topic keeps its partition count, which decides the size of its batches. Its totals need the replicas too.
	if s.Partitions() > 1 {
		in.Put(conf.ReplicationFactor, int64(t.Replication))
	}
	if alone, err := core.NewScenario(in); err == nil {
		s = alone
	}
	a, finished := run(s)
	if !finished || a.Timeline.Err() != nil {
		return nil
	}
	o := outcome.Of(&a, run)
	o.Replicas = int64(c.shareOfFullest(t).Replicas)
	return why.NewTopic(o, c.Disks.Units)
}

// addFixesOfChangedTopic adds the settings that free space in the only topic that a change touches, if they keep its retention. The largest
// topic has had its own search.
func (ad adviser) addFixesOfChangedTopic(all *diskFixes, largest *cluster.Topic) {
	c := ad.cluster
	if c.Baseline == nil {
		return
	}
	touched := slices.DeleteFunc(slices.Clone(c.fromToday().Topics()), func(t cluster.TopicChange) bool { return !t.IsTouched })
	if len(touched) != 1 || touched[0].Name == largest.Name || cluster.IsDiskUsage(touched[0].Topic) {
		return
	}
	t := touched[0].Topic
	if c.shareOfFullest(t).Bytes < c.Worst.Peak/10 {
		return
	}
	hottest := c.hottest(t)
	if hottest == nil || !slices.ContainsFunc(hottest.Cause(), blamesSegments) {
		return
	}
	s := ad.searchFor(t, hottest)
	s.KeepsRetention = true
	var own diskFixes
	ad.addTopicFixes(new(Advice), &own, t, s)
	freesExpired := func(f brief.Fix) bool { return f.Change.Loss == effect.Expired }
	all.ofCause = append(all.ofCause, own.ofCause...)
	if i := slices.IndexFunc(own.others, freesExpired); i >= 0 {
		all.others = slices.Insert(all.others, 0, own.others[i])
	}
}

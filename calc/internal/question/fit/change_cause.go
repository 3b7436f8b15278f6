package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file names the cause of a comparison whose disks are too full. That is the change, and not the largest topic.

// isChanged leaves out a topic that the change only shrinks.
func isChanged(t cluster.TopicChange) bool {
	if t.Was == nil || t.Replication > t.Was.Replication || t.Produce.Above(t.Was.Produce) {
		return true
	}
	isOnlyQuieter := t.Log == t.Old && t.Was.Produce.Above(t.Produce)
	return t.IsTouched && !t.Deletes() && !t.StartsTiering() && !isOnlyQuieter
}

func (c *Cluster) isChanged(topic *cluster.Topic) bool {
	return slices.ContainsFunc(c.fromToday().Topics(), func(t cluster.TopicChange) bool { return t.Name == topic.Name && isChanged(t) })
}

// isNew reports whether the input shows that a topic does not exist yet.
func (c *Cluster) isNew(t *cluster.Topic) bool {
	return slices.Contains(c.Disks.Scenario.Input.AddedTopics(), t.Name) || cluster.IsNew(c.input.Description, t)
}

// changedShare returns the part of the fullest disk that the changed topics use. It is nil if the change is for none or for nearly all of the
// data, because the question already says that.
func (c *Cluster) changedShare() brief.Part {
	dir, peak := cluster.FullestDir(c.result)
	var names []string
	var bytes units.Bytes
	// Beside a change for all topics, those with their own are the cause.
	isAnyNamed := slices.ContainsFunc(c.fromToday().Topics(), func(t cluster.TopicChange) bool { return isChanged(t) && c.namesInChange(t) })
	for _, t := range c.fromToday().Topics() {
		if !isChanged(t) || isAnyNamed && !c.namesInChange(t) {
			continue
		}
		isListed := false
		for _, share := range dir.Filling {
			if includes(t.Topic, share.Topic) {
				bytes = intmath.Add(bytes, share.Bytes)
				isListed = true
			}
		}
		if !isListed || cluster.IsDiskUsage(t.Topic) {
			return nil
		}
		names = append(names, t.Name)
	}
	if names == nil || bytes > peak-peak/20 {
		return nil
	}
	return brief.LargestTopic{Topic: cluster.TopicList(names), Bytes: bytes, Peak: peak, IsOnlyChange: len(names) == 1}
}

// namesInChange reports whether the change has more for a topic than the factor for all.
func (c *Cluster) namesInChange(t cluster.TopicChange) bool {
	hasOwnFactor := c.Disks.Scenario.Input.Factors().Of(t.Name).Get(names.Throughput) != ""
	return t.Was == nil || t.Log != t.Old || hasOwnFactor || !cluster.IsRescaled(t.Topic)
}

// isFaultOfChange reports whether a finding needs a fix beside the verdict on a change. One that the topic has today does not, and neither
// does a log above its size limit, as long as the disks hold it.
func (t *Topic) isFaultOfChange(f *why.Finding) bool {
	isOld := slices.ContainsFunc(t.baseline.Why().Findings(), func(old *why.Finding) bool { return old.Warn && old.ID == f.ID })
	return f.Problem().Kind != remedy.Fault || f.Rank < brief.Warning || !isOld && !f.IsAboveLimit()
}

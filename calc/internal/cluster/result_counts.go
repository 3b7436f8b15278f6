package cluster

import "slices"

// TopicCount is some replicas of one topic in a log directory.
type TopicCount struct {
	Topic    string // "" for all internal topics
	New      bool   // a step has created them
	Replicas int
}

// ReplicaCounts returns what the log directory with an index has after all steps.
func ReplicaCounts(r *Result, dir int) (counts []TopicCount) {
	for _, h := range r.Held(dir, r.Horizon) {
		var one TopicCount
		if t := r.layout.topics[h.topic]; !h.Internal {
			one = TopicCount{Topic: h.Topic, New: t.born > 0 || int(h.Partition) >= t.Partitions-r.layout.runner.addedLater(t)}
		}
		i := slices.IndexFunc(counts, func(c TopicCount) bool { return c.Topic == one.Topic && c.New == one.New })
		if i < 0 {
			i, counts = len(counts), append(counts, one)
		}
		counts[i].Replicas++
	}
	return counts
}

// WithoutThroughput returns a topic whose throughput is unknown, so that only its replicas count.
func WithoutThroughput(t Topic) Topic {
	t.unset.produce = true
	return t
}

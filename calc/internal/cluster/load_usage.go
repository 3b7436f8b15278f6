package cluster

import "slices"

// This file has the data that disk.used stands for. It is simulated as a topic, because it must move and scale as one does. But its name,
// partitions, age and throughput are only Partsize's.

// IsDiskUsage reports whether a topic stands for the data of disk.used. No screen, fix or export may describe it as a topic.
func IsDiskUsage(t *Topic) bool { return t.size != nil && t.size.IsDiskUsage }

// DiskUsageOf returns the topic for which [IsDiskUsage] holds, or nil.
func DiskUsageOf(d *Description) *Topic {
	i := slices.IndexFunc(d.Topics, func(t Topic) bool { return IsDiskUsage(&t) })
	if i < 0 {
		return nil
	}
	return &d.Topics[i]
}

// IsSteadyToday reports whether the user has confirmed that today's usage is steady.
func IsSteadyToday(d *Description) bool { return d.steadyToday }

// RetentionAssumed reports whether a topic has measured data, but nothing shows the retention time that it has today. That also holds after
// a change has given it a new one.
func RetentionAssumed(t *Topic) bool { return t.size.RetentionAssumed() }

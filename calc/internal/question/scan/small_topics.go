package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// This file bounds the growth of a log whose listing shows no throughput, usually because its only segment has not rolled yet.

const (
	// shortestFilling is the time in which such a log is taken to have been written, unless it is known to be older.
	shortestFilling = 10 * units.Minute
	// fasterThanSteady is how many times its steady throughput a log may receive if it is older than its retention.
	fasterThanSteady = 4
)

// smallGrowth returns the most that a topic's replicas of unmeasured throughput add to a volume. ok is false if one has no dated listing.
func (m *model) smallGrowth(v *volume, t *topic) (total units.Bytes, ok bool) {
	for r := range t.replicas {
		if r.dir.volume != v || r.orphan || !r.partition.hasUnmeasuredRate() {
			continue
		}
		if r.ListedAt <= 0 {
			return 0, false
		}
		size, filling := r.partition.size(), shortestFilling
		if retention, isLimited := t.today.localTime(); isLimited && r.hasExpiredAllButActive() {
			filling = max(retention/fasterThanSteady, 1)
		}
		writtenIn := func(period units.Millis) units.Bytes { return scaled(size, period, filling) }
		most := writtenIn(m.horizon)
		if retention, isLimited := t.planned.localTime(); isLimited { // the oldest segment stays until all of it has expired
			segment := min(t.planned.log.SegmentBytes, writtenIn(t.planned.log.MaxSegmentMs()))
			most = min(most, sum(writtenIn(sum(retention, t.planned.deletionTime())), segment))
		}
		total = sum(total, most)
	}
	return total, true
}

// hasExpiredAllButActive reports whether the retention time has deleted the earlier segments of a log, which must then be older than that.
func (r *replica) hasExpiredAllButActive() bool {
	t := r.partition.topic
	_, limit := t.today.log.LocalRetention()
	hasOtherDeletions := t.today.log.Compact || t.estimate.IsPurged() || limit >= 0 && r.Bytes >= limit
	return len(r.Segments) == 1 && r.Segments[0].Base > 0 && !hasOtherDeletions
}

// assumedSteady returns the topics whose throughput may be higher than their size implies, unless they are too small to matter.
func (v *volume) assumedSteady() []string {
	return v.topicsWithPartition(func(p *partition) bool { return p.assumesSteadyState() && !v.small[p.topic] })
}

// estimatedTopics returns the topics whose throughput is estimated, unless they are too small to matter.
func (v *volume) estimatedTopics() []string {
	return v.topicsWithPartition(func(p *partition) bool { return p.estimated && !v.small[p.topic] })
}

// assumesSteadyState reports whether the verdict of any volume rests on a throughput that a size implies.
func (m *model) assumesSteadyState() bool {
	return slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.assumedSteady() != nil })
}

// smallAssumptions names the topics that are too small to withhold a forecast.
func (m *model) smallAssumptions() []core.Assumption {
	list := m.topicsWhere(func(t *topic) bool { return slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.small[t] }) })
	if list == "" {
		return nil
	}
	return []core.Assumption{{Key: "topic.produce", Why: fmt.Sprintf(
		"The segment dates do not show the throughput of %s. So little data is assumed not to change the verdict.", list)}}
}

// areSmall reports whether a volume's topics without a throughput have under 1 % of its replicas' data, and nothing suggests that they grow.
// The forecast then has a peak, in which they keep their size. It still has no verdict.
func (m *model) areSmall(v *volume) bool {
	_, sizes := m.largestIn(v.dirs)
	var own units.Bytes
	for _, name := range v.unmeasured {
		i, _ := m.TopicIndex(name)
		own = sum(own, sizes[m.topics[i]])
	}
	return own < v.replicas/100 && m.growth == 0 && len(m.brokersWithoutSizes()) == 0
}

// smallTopics returns the topics that keep their size in a peak, because of [model.areSmall].
func (r *Result) smallTopics() (names []string) {
	for _, d := range r.LogDirs {
		if d.Peak != nil {
			names = append(names, d.Unmeasured...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

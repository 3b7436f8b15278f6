package scan

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has what a scan says about retention if it blames no cause.

// largestIn returns the topic that uses most of some log directories, or nil if they are empty, and the size of each topic there.
func (m *model) largestIn(dirs []*logDir) (largest *topic, sizes map[*topic]units.Bytes) {
	sizes = map[*topic]units.Bytes{}
	for _, d := range dirs {
		for _, r := range d.replicas {
			sizes[r.partition.topic] = sum(sizes[r.partition.topic], r.size())
		}
	}
	for _, t := range m.largest {
		if sizes[t] > sizes[largest] {
			largest = t
		}
	}
	return largest, sizes
}

// largestOn returns the topic that uses most of a volume of known size. It is nil without one, and beside a what-if, whose effect is
// the answer.
func (r *Result) largestOn(v *volume) *topic {
	if v.total == 0 || len(r.WhatIf) > 0 {
		return nil
	}
	t, _ := r.model.largestIn(v.dirs)
	return t
}

// whyRecordsStay explains a disk that its topics make too full. It is nil for other disks. With namesTopic, it names the largest
// one, for a headline that names none.
func (r *Result) whyRecordsStay(d *LogDir, namesTopic bool) brief.Part {
	v := d.dir.volume
	t := r.largestOn(v)
	if t == nil || r.Cause == nil {
		return nil
	}
	isOnlyCompacted := t.today.policyKnown && !t.today.log.Delete
	// Retention does not apply to a topic that is only compacted. Nor does it explain a disk of which the listed replicas use under half.
	if isOnlyCompacted || r.model.storedOn(v) < v.used()/2 {
		return nil
	}
	stay := brief.RecordsStay{IsKnown: t.today.timeKnown}
	if namesTopic && len(r.Topics) > 1 {
		stay.Largest = core.Printable(t.Name)
	}
	return stay
}

// generousLimit names the size limit of the largest topic, if that lets it exceed the usage limit: 4 partitions with a retention.bytes of
// 100 GiB on a disk of 200 GiB. The result is nil if the topic's time limit is known to delete its records first.
func (r *Result) generousLimit(d *LogDir) brief.Part {
	v := d.dir.volume
	t := r.largestOn(v)
	if t == nil || !t.today.log.Delete {
		return nil
	}
	retention, isLimited := t.today.localTime()
	// An oldest record near the retention time, such as 6.5 of 7 days, shows that the time limit applies before the size limit.
	if oldest := t.estimate.Oldest; isLimited && oldest != nil && ageOf(oldest) >= retention-retention/10 {
		return nil
	}
	_, perPartition := t.today.log.LocalRetention()
	_, key := t.today.log.LocalRetentionKeys()
	limit := brief.LimitPerPartition{Topic: core.Printable(t.Name), Key: key}
	for replica := range t.replicas {
		p := replica.partition
		expiresFirst := isLimited && !p.hasUnmeasuredRate() && written(p.rate.Mean, retention) <= perPartition
		if replica.dir.volume == v && perPartition >= 0 && !expiresFirst { // a negative limit is none
			limit.Total = sum(limit.Total, p.mostWithinLimit())
		}
	}
	if limit.Total <= r.model.limit().Of(v.total) {
		return nil
	}
	return limit
}

// pastTypedRetention names the largest topic whose listed segments are older than a retention that the user has entered, and that no
// file shows. That may be today's retention as well as a change. The result is nil without such a topic.
func (r *Result) pastTypedRetention() brief.Part {
	for _, t := range r.model.largest {
		retention, _ := t.planned.log.LocalRetention()
		if t.today.timeKnown || !t.planned.timeKnown || retention < 0 || !t.planned.log.Delete {
			continue
		}
		_, p := affected(t, (*partition).oldestSegmentAge)
		// Patience is how late a deletion may be in a healthy log.
		if p != nil && p.oldestSegmentAge() > sum(retention, limit.Patience(retention, t.planned.broker.RetentionCheckInterval)) {
			return brief.PastRetention(p.oldestSegmentAge() - retention)
		}
	}
	return nil
}

package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/units"
)

// This file is about a listing of one topic. Whoever pastes it asks why that topic's old records are still there, however small it is.

// isOnlyListed reports whether the input lists the segments of a topic, and has the size of no other apart from Kafka's own.
func (m *model) isOnlyListed(t *topic) bool {
	isListed := t.any(func(p *partition) bool { return p.largest != nil && len(p.largest.Segments) > 0 })
	return isListed && !slices.ContainsFunc(m.largest, func(other *topic) bool { return other != t && other.logs > 0 && !other.Internal })
}

// expiredByDefault returns the bytes of a listed partition that have expired if its unknown cleanup.policy is Kafka's default. That is
// enough to explain them. It is no symptom, so no forecast and no deletion rests on it.
func (p *partition) expiredByDefault() units.Bytes {
	c, oldest := &p.topic.today, p.estimate.Oldest
	retention, _ := c.localTime()
	if c.policyKnown || !c.timeKnown || !c.log.Delete || retention < 0 || oldest == nil {
		return 0
	}
	allowed := sum(retention, limit.Patience(retention, c.broker.RetentionCheckInterval))
	isPartlyExpired := oldest.Low <= allowed && allowed < oldest.High // no roll explains a segment that has expired as a whole
	// The age counts from the creation of the segment. If that is over segment.ms before its last write, it was empty for some time.
	if !isPartlyExpired || oldest.High-oldest.Low > c.log.SegmentMs {
		return 0
	}
	return p.expiredInOldestSegment(retention)
}

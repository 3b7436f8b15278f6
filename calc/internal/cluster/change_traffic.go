package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the writes and the leader of a partition that an export moves.

// withTraffic returns a move with the traffic of its partition.
func (p *Permits) withTraffic(m permit.Move) permit.Move {
	m.Leader = p.realCluster.leaderOf(m.Partition)
	if t := p.realCluster.topics[m.Topic]; t != nil {
		m.OutOfSync = t.OutOfSync[m.Number]
	}
	i, known := p.run.byName[m.Topic]
	if !known || int(m.Number) >= len(p.run.topics[i].classes) {
		return m
	}
	t := p.run.topics[i]
	n := t.classes[m.Number]
	if n == internalClass {
		m.Known = true // they are too small to matter
		return m
	}
	if _, found := p.writes[n]; !found {
		p.writes[n] = p.run.classes[n].writes()
	}
	isMeasured := t.observed != nil && t.observed.Throughput.Known()
	if t.size != nil && !t.size.Specified && t.size.Age == 0 && !isMeasured { // a size alone may be that of a young and busy log
		if p.writes[n].Known {
			m.Writes = throttle.Inferred(p.writes[n].Mean)
		}
		return m
	}
	m.Writes = p.writes[n]
	if t.observed != nil {
		m.Peak = max(m.Peak, units.ByteRate(intmath.MulDiv(int64(m.Mean), estimate.PeakRatio(t.observed), traffic.Whole)))
	}
	return m
}

// leaderOf returns the leader of a partition, or nil unless a scan shows it.
func (v *realCluster) leaderOf(p placement.Partition) *int32 {
	if v.observed == nil {
		return nil
	}
	if t := v.observed.Topic(p.Topic); t != nil {
		if i, found := slices.BinarySearchFunc(t.Partitions, p.Number, func(s snapshot.Partition, id int32) int { return int(s.ID - id) }); found {
			return t.Partitions[i].Leader
		}
	}
	return nil
}

// writes returns the throughput of a partition in its first week, by its settings.
func (c *class) writes() throttle.Writes {
	const week, peakWindow = 7 * units.Day, 10 * units.Minute
	w := throttle.Writes{Mean: c.writtenAt(0), Known: !c.unknown}
	if in := c.input; slices.ContainsFunc(keyset.Curve, in.IsSetByName) {
		in.Reset("backlog") // the data at the start is no throughput
		if s, err := scenarioFor(in, week); err == nil {
			w.Mean = s.MeanRate()
			w.Peak = units.ByteRate(s.MostBytes(peakWindow) / units.Bytes(peakWindow/units.Second))
		}
	}
	return w
}

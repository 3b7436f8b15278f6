package estimate

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// Cluster is a snapshot with all its estimates. An inventory that was read from a snapshot or from listings carries one.
type Cluster struct {
	*snapshot.Snapshot
	Estimates []Topic // in the order of Snapshot.Topics
	Volumes   []Volume
}

// Observed is what files show of a running cluster, beyond the exported fields of an inventory.
type Observed struct {
	Cluster *Cluster // nil without a snapshot or listings
	// Racks has broker.rack of the brokers that have reported it. It is "" for one that has none.
	Racks map[int32]string
}

// DefaultHorizon is how far every question looks ahead of a snapshot.
const DefaultHorizon = 30 * units.Day

// The sources of the rates that [New] adds to the measured ones. Both rest on an assumption.
const (
	RecordCount Source = "records" // of a compacted topic that was silent during the scan: records × an assumed size
	StoredSize  Source = "size"    // its size ÷ the age of its oldest record, or ÷ another period if it is silent
)

// assumedRecordBytes is the size of a record of a compacted topic if the scan saw none being written.
const assumedRecordBytes = units.KiB

// negligibleRate is the highest throughput of a partition for which a rough bound is good enough.
const negligibleRate = PerDay(100 * units.MiB)

// New returns the estimates for a snapshot. Unlike [Topics], it approximates the throughput of slow compacted and tiered
// topics, because nearly every cluster has one, and it would leave every forecast open.
func New(s *snapshot.Snapshot) *Cluster {
	c := &Cluster{Snapshot: s, Estimates: Topics(s), Volumes: volumesOf(s)}
	for i := range c.Estimates {
		if e := &c.Estimates[i]; e.Unmeasured > 0 {
			e.approximate(s, &s.Topics[i])
		}
	}
	c.markUnmodeled()
	return c
}

// Estimate returns the estimate for a topic, or nil.
func (c *Cluster) Estimate(name string) *Topic {
	if i, ok := c.TopicIndex(name); ok {
		return &c.Estimates[i]
	}
	return nil
}

// LeastUsable returns the least free space of any volume whose capacity is known, or 0.
func (c *Cluster) LeastUsable() (least units.Bytes) {
	for _, v := range c.Volumes {
		if v.Total > 0 && (least == 0 || v.Usable < least) {
			least = v.Usable
		}
	}
	return least
}

func (e *Topic) approximate(s *snapshot.Snapshot, t *snapshot.Topic) {
	c := configOf(s, t)
	var sum, busiest Rate
	for i := range e.Partitions {
		p := &e.Partitions[i]
		if !p.Throughput.Known() {
			if p.Throughput = approximateRate(p, &t.Partitions[i], &c); p.Throughput.Known() {
				e.Unmeasured--
			}
		}
		r := p.Throughput
		sum.Mean, sum.Low, sum.High = intmath.Add(sum.Mean, r.Mean), intmath.Add(sum.Low, r.Low), intmath.Add(sum.High, r.High)
		if !busiest.Known() || r.Mean > busiest.Mean {
			busiest = r
		}
	}
	if e.AtLeast = sum.Mean; e.Unmeasured == 0 {
		sum.Source, sum.Span = busiest.Source, busiest.Span
		e.Throughput, e.History = sum, nil
	}
}

func approximateRate(e *Partition, p *snapshot.Partition, c *config) Rate {
	if len(p.Readings) < 2 || p.Readings[len(p.Readings)-1].Bytes == snapshot.None {
		return sizeOverAge(e, p, c)
	}
	last := p.Readings[len(p.Readings)-1]
	switch {
	case c.compacted && e.Records.Known():
		stored := ratio{int64(last.Bytes), int64(last.End - max(last.Start, 0))} // compaction only lowers this
		size := ratio{int64(max(times(units.Bytes(1), stored), assumedRecordBytes)), 1}
		r := Rate{
			Mean: times(e.Records.Mean, size), Low: times(e.Records.Low, stored), High: times(e.Records.High, size),
			Source: RecordCount, Span: e.Records.Span,
		}
		if e.Keys != nil && !e.Keys.Repeat {
			// Every record is stored. If the keys repeat after all, the records are larger, but the log only doubles.
			r.Mean = times(e.Records.Mean, stored)
			r.High = max(times(e.Records.High, stored), min(r.High, perDay(last.Bytes, DefaultHorizon)))
		}
		return r
	case c.tiered && p.LocalStart != nil && *p.LocalStart > 0 && c.localRetention > 0:
		rate := perDay(last.Bytes, c.localRetention)
		return Rate{Mean: rate, High: rate, Source: StoredSize}
	case e.Keys != nil && e.Keys.Repeat: // its keys limit it at any rate
		rate := perDay(last.Bytes, units.Day)
		return Rate{Mean: rate, High: rate, Source: StoredSize}
	case p.Newest != nil && p.Newest.Timestamp > 0 && p.Newest.Timestamp < p.Readings[0].At:
		// A log that was written faster than this has been silent for longer than its records span, and counts as idle.
		if rate := perDay(last.Bytes, last.At-p.Newest.Timestamp); rate <= negligibleRate {
			return Rate{Mean: rate, High: rate, Source: StoredSize}
		}
	}
	return Rate{}
}

// sizeOverAge divides the size of any replica by the age of the oldest record. It is for a partition whose leader shows no
// size, or was read only once.
func sizeOverAge(e *Partition, p *snapshot.Partition, c *config) Rate {
	var size units.Bytes
	for _, l := range p.Logs {
		size = max(size, l.Bytes)
	}
	age := e.Oldest
	switch {
	case size == 0 || age == nil || age.Low != age.High || age.Low < units.Minute:
		return Rate{}
	case e.Records.Source == Idle:
		return e.Records
	case !c.policyKnown || c.compacted || c.tiered || e.Records.Source == Readings: // the age does not span the stored bytes
		return Rate{}
	}
	rate := perDay(size, age.Low)
	return Rate{Mean: rate, Low: rate, High: rate, Source: StoredSize, Span: age.Low}
}

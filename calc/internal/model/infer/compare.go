package infer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// compare adds the size that the settings lead to, and the parts of the measured one. rates has the throughput of each
// partition, or Unbounded if that is unknown.
func (m *model) compare(s *measured.Size, sizes []units.Bytes, rates []measured.PerDay) {
	var total measured.PerDay
	var last struct {
		least, most units.Bytes
		ok          bool
	}
	settles := true
	for i, size := range sizes {
		rate := rates[i]
		if i == 0 || rate != rates[i-1] {
			last.least, last.most, last.ok = m.expected(rate)
		}
		total, settles = intmath.Add(total, rate), settles && last.ok
		s.Least, s.Most = intmath.Add(s.Least, last.least), intmath.Add(s.Most, last.most)
		s.Retained += m.retained(size, rate, s.Age)
		s.Indexes += size / max(m.log.IndexIntervalBytes, m.batchBytes(), 1) * (sim.OffsetIndexEntry + sim.TimeIndexEntry)
	}
	if !settles {
		s.Least, s.Most = 0, 0
	}
	if m.log.Compact {
		s.Retained = -1
	}
	if allowed, limited := limit.OfReplica(m.log); limited && !s.Specified {
		allowed = units.Bytes(intmath.Mul(int64(allowed), int64(len(sizes))))
		if s.Age > 0 { // the throughput is known, and so are the writes between two checks
			allowed = intmath.Add(allowed, s.Rate.In(limit.Window(m.log, m.scenario.Broker().RetentionCheckInterval)))
		}
		if s.Bytes-s.Bytes/10 > allowed {
			s.Limit = allowed
		}
	}
	if s.Specified {
		s.Agreement, s.Expected = agreement(s, total, m.log.Compact)
	}
}

// batchBytes returns the size of a full batch. An index has at most one entry per batch.
func (m *model) batchBytes() units.Bytes {
	b := m.scenario.Batch()
	return units.Bytes(b.MilliRecords * b.MilliBytesPerRecord / 1_000_000)
}

// agreement compares a size with a specified throughput, to within a tenth.
func agreement(s *measured.Size, rate measured.PerDay, compacted bool) (result measured.Agreement, nearest units.Bytes) {
	least, most := s.Least, s.Most
	if s.Age > 0 && !compacted {
		if least = rate.In(s.Age); most == 0 || least < most {
			most = max(least, 1)
		}
	}
	switch {
	case most == 0, rate == 0 && s.Bytes > 0: // an idle log keeps what it received earlier
		return "", 0
	case s.Bytes-s.Bytes/11 > most:
		return measured.Larger, most
	case s.Bytes < least-least/10:
		return measured.Smaller, least
	}
	return measured.Agrees, 0
}

// expected returns the range of one replica's size in the steady state. rate is Unbounded if it is unknown.
func (m *model) expected(rate measured.PerDay) (low, high units.Bytes, ok bool) {
	allowed, limited := limit.OfReplica(m.log)
	switch {
	case rate == measured.Unbounded:
		return m.limit, allowed, limited && !m.log.Compact
	case m.log.Compact:
		b, known := m.compactedAt[rate]
		if !known {
			b = m.compacted(rate)
			m.compactedAt[rate] = b
		}
		return b.least, b.most, b.valid
	case limited:
		allowed = intmath.Add(allowed, rate.In(m.scenario.Broker().RetentionCheckInterval))
	}
	if m.curve != nil {
		low, ok = m.curve.sizeAt(rate, least)
		high, _ = m.curve.sizeAt(rate, most)
	}
	switch {
	case limited && ok:
		return min(low, m.limit), min(high, allowed), true
	case limited:
		return m.limit, allowed, true
	}
	return low, high, ok
}

// compacted simulates a compacted log, if its keys or a retention limit say where it settles.
func (m *model) compacted(rate measured.PerDay) band {
	const mostEvents = 200_000
	in := m.scenario.Input()
	if !in.IsSet(conf.RecordKeys) && !in.IsSet(conf.RecordKeysDistribution) {
		return band{}
	}
	in.Put(conf.Produce, rate.Rate())
	s, settled, ok := steady(in)
	if !ok || s.EventBound() > mostEvents {
		return band{}
	}
	return envelopeFrom(sim.Survey(s.Plan(), nil), settled)
}

// retained returns the part of a replica that retention must still keep.
func (m *model) retained(size units.Bytes, rate measured.PerDay, age units.Millis) units.Bytes {
	switch {
	case m.retention >= 0 && age > 0:
		size = units.Bytes(intmath.MulDiv(int64(size), int64(min(age, m.retention)), int64(age)))
	case m.retention >= 0 && rate != measured.Unbounded:
		size = min(size, rate.In(m.retention))
	}
	if m.limit >= 0 {
		return min(size, m.limit)
	}
	return size
}

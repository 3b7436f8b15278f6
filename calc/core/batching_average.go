package core

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// micro is 1 in the fixed-point averages of this file.
const micro = 1_000_000

// averageBatch describes real batches whose sizes vary. Both fields are in millionths.
type averageBatch struct {
	records   int64 // per batch, at least 1
	perMarker int64 // records per transaction marker, at least records; 0 without transactions
}

// average returns the average batch at a partition's throughput, which must not be zero.
func (b *batching) average(r units.Rate) averageBatch {
	if r.Records() {
		return b.averageAtRecordRate(r)
	}
	// The record rate behind a byte rate depends on the batching, and the reverse. Starting from the largest records, each
	// round raises both, so they converge.
	const rounds = 12
	bytes, records := b.maxRecordBytes(), int64(1)
	var avg averageBatch
	for range rounds {
		recordRate := r.Scaled(records, int64(bytes))
		recordRate = recordRate.Counting(true)
		previous := avg
		if avg = b.averageAtRecordRate(recordRate); avg == previous {
			break
		}
		typical := b.typical(avg)
		bytes, records = typical.bytes, typical.records
	}
	return avg
}

// averageAtRecordRate is [batching.average] for a throughput in records.
func (b *batching) averageAtRecordRate(r units.Rate) averageBatch {
	avg := averageBatch{records: b.evenRecords(r) * micro}
	// With random arrivals and no batch.records, a batch has its first record and those that arrive within linger.ms, up to the
	// b.most records that fit in batch.size.
	if b.poisson && b.fixed == 0 {
		avg.records = micro + min(b.arrivals(r, b.linger), (b.most-1)*micro)
	}
	if b.transaction == 0 { // the producers use no transactions
		return avg
	}
	avg.perMarker = b.recordsPerMarker(r)
	switch {
	case b.fixed > 0: // batch.records fixes the batch, so a transaction has at least one whole batch
		avg.perMarker = max(avg.perMarker, avg.records)
	case b.poisson: // a commit flushes the batch, so a batch is no larger than a transaction
		avg.records = min(avg.records, avg.perMarker)
	default:
		// A commit flushes the last batch, full or not. A transaction of 10 records in batches of up to 4 has 3 batches, of 3.33
		// records on average.
		avg.records = avg.perMarker / intmath.MulDivUp(avg.perMarker, 1, avg.records)
		avg.records = max(avg.records, micro)
	}
	return avg
}

// arrivals returns how many records one producer adds to the partition's batches within a time, in millionths.
func (b *batching) arrivals(r units.Rate, within units.Millis) int64 {
	// The limit of a century keeps the product with micro within 64 bits.
	amount, per := b.filling(r).Ratio()
	return intmath.MulDiv(amount, min(int64(within), century)*micro, int64(per)) / b.producers
}

// recordsPerMarker returns how many records one transaction writes to a partition that it writes to at all, in millionths.
func (b *batching) recordsPerMarker(r units.Rate) int64 {
	records := b.arrivals(r, b.transaction)
	if b.poisson && records > 0 {
		// A transaction without a record writes no marker, so the average is over those that have at least one.
		records = intmath.MulDiv(records, billion, atLeastOneArrival(records))
	}
	records = max(records, micro) // a marker follows at least one record
	// The sticky partitioner moves to another partition after every batch.size bytes, which is b.most records. Each partition that
	// the transaction reaches gets a marker. b.sticky is the partition count, or 0 for records with keys.
	partitions := min(max(b.sticky, 1)*micro, micro+(records-micro)/b.most)
	return max(intmath.MulDiv(records, micro, partitions), micro)
}

const billion = 1_000_000_000

// atLeastOneArrival returns 1 − e^−mean in billionths, for a Poisson mean above 0 in millionths.
func atLeastOneArrival(mean int64) int64 {
	const one, halvings = 1e18, 20
	if mean > 30*micro {
		return billion // e^−30 is far below a billionth
	}
	// e^−x is (1 − x/2^k)^(2^k) for a large k.
	none := one - intmath.MulDiv(mean, one/micro, 1<<halvings)
	for range halvings {
		none = intmath.MulDiv(none, none, one)
	}
	return max(1, (one-none)/(one/billion)) // the caller divides by the result
}

// typical returns a batch of whole records that has the same bytes per record as the average.
func (b *batching) typical(avg averageBatch) batch {
	n := intmath.MulDivUp(avg.records, 1, micro)
	// The n records carry their share of the headers and markers: 3 records at 2.5 per batch have 1.2 headers.
	overhead := intmath.MulDiv(int64(sim.BatchHeader)*micro, n*micro, avg.records)
	if avg.perMarker > 0 { // with transactions
		overhead += intmath.MulDiv(int64(sim.ControlBatch)*micro, n*micro, avg.perMarker)
	}
	return batch{n, b.size(n) - sim.BatchHeader + units.Bytes((overhead+micro/2)/micro)}
}

// BatchStats describes the batches of a scenario at its average throughput. Both fields are in thousandths.
type BatchStats struct {
	MilliRecords        int64 // average number of records per batch
	MilliBytesPerRecord int64 // bytes on disk per record, including batch headers and transaction markers
}

// Batch returns the average records per batch and bytes per record.
func (s Scenario) Batch() BatchStats {
	b, rate := &s.work.batching, s.work.mean()
	if len(s.work.series) > 0 || rate.Zero() {
		rate = s.work.peak() // mean ignores a series and bursts, which may be the only traffic
	}
	typical := b.at(rate)
	stats := BatchStats{typical.records * 1000, intmath.MulDiv(int64(typical.bytes), 1000, typical.records)}
	if b.averaged() && !rate.Zero() {
		stats.MilliRecords = b.average(rate).records / (micro / 1000) // typical has rounded the average up to whole records
	}
	return stats
}

package core

import (
	"sort"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// batching describes how producers put records into batches.
//
// Simplifications: all records of a batch have one timestamp. The compression ratio does not depend on the batch size.
// Batches fill by size and by time only, and do not grow while the producer waits for a response.
//
// Kafka: RecordAccumulator, MemoryRecordsBuilder.hasRoomFor, CompressionRatioEstimator.
type batching struct {
	shape     sim.RecordShape
	ratio     units.Ratio
	fixed     int64       // records in every batch; 0: determined by linger.ms and batch.size
	batchSize units.Bytes // the producer's batch.size
	linger    units.Millis
	producers int64
	most      int64 // maximum number of records per batch

	sticky      int64        // partitions that the sticky partitioner rotates over; 0 for records with keys
	tombstones  int64        // share of records with a null value, in hundredths of a percent
	poisson     bool         // records arrive at random instead of at fixed intervals
	transaction units.Millis // commit interval; 0 without transactions
}

// maxBatch is the largest batch that fits Kafka's 32-bit length field.
const maxBatch units.Bytes = 1<<31 - 1

// size returns the written size of a batch of n records: the header plus the compressed records, rounded up.
func (b *batching) size(n int64) units.Bytes {
	records := b.uncompressed(n)
	compressed, uncompressed := b.ratio.Terms()
	return sim.BatchHeader + units.Bytes(intmath.MulDivUp(int64(records), compressed, uncompressed))
}

// uncompressed returns the average size of n records of a batch, some of which are tombstones.
func (b *batching) uncompressed(n int64) units.Bytes {
	size := b.shape.BatchBytes(n, 0) - sim.BatchHeader
	if b.tombstones == 0 {
		return size
	}
	tombstone := b.shape
	tombstone.Value = sim.Null
	saved := size - (tombstone.BatchBytes(n, 0) - sim.BatchHeader)
	// saved is the saving if every record is a tombstone. Doubling, adding 1 and halving rounds its share to the nearest byte.
	const allRecords = 10_000 // 100 % in the unit of b.tombstones
	return size - units.Bytes((intmath.MulDiv(int64(saved), 2*b.tombstones, allRecords)+1)/2)
}

// within reports whether the smallest possible batch fits a limit. That batch has one record, or the fixed number.
func (b *batching) within(limit units.Bytes) bool {
	n := b.shape.BatchBytes(max(b.fixed, 1), 0)
	if n < 0 || n > maxBatch {
		return false // the uncompressed size overflows, or exceeds the length field
	}
	// maxBatch applies to the uncompressed size, which has passed. Any other limit applies to the size after compression.
	return limit == maxBatch || b.size(max(b.fixed, 1)) <= limit
}

// blamed returns the setting that makes the smallest batch exceed a limit. That is batch.records if a single record would fit, and
// otherwise the largest part of a record.
func (b *batching) blamed(limit units.Bytes) conf.ID {
	headers := units.Bytes(0)
	for _, h := range b.shape.Headers {
		headers += sim.FieldBytes(h.Key) + sim.FieldBytes(h.Value)
	}
	one := *b
	one.fixed = 1
	switch most := max(b.shape.Key, b.shape.Value); {
	case b.fixed > 1 && one.within(limit):
		return conf.BatchRecords
	case headers > most:
		return conf.RecordHeaders
	case b.shape.Key > b.shape.Value:
		return conf.RecordKey
	}
	return conf.RecordValue
}

// fitting formats the largest value of a setting for which batches fit a limit. It returns "" if no value fits.
func (b *batching) fitting(key string, limit units.Bytes) string {
	c := *b
	var value *int64
	switch conf.IDOf(key) {
	case conf.BatchSize:
		return limit.Text() // a producer fills a batch only up to batch.size
	case conf.BatchRecords:
		value = &c.fixed
	case conf.RecordKey:
		value = (*int64)(&c.shape.Key)
	case conf.RecordValue:
		value = (*int64)(&c.shape.Value)
	default:
		return "" // record.headers is a list, so it has no largest value
	}
	// The search returns the first i for which i+1 is too large, so i is the largest value that fits.
	most := sort.Search(int(maxBatch), func(i int) bool {
		*value = int64(i) + 1
		return !c.within(limit)
	})
	*value = int64(most)
	if !c.within(limit) || most == 0 && key == "batch.records" {
		return "" // even a size of 0 is too large, or the result is batch.records=0, which means no fixed number
	}
	return settings[slotRow(key)].text(int64(most))
}

// fits reports whether a producer adds an nth record to a batch, for n ≥ 2. It assumes that the producer's estimate of
// the compression ratio has reached the real ratio. The producer adds a margin of 5 % to that estimate.
func (b *batching) fits(n int64) bool {
	if b.shape.BatchBytes(n, 0) > maxBatch {
		return false
	}
	before := b.uncompressed(n - 1)
	compressed, uncompressed := b.ratio.Terms()
	if compressed != uncompressed { // the producer estimates only if it compresses
		before = units.Bytes(intmath.MulDiv(intmath.MulDiv(int64(before), compressed, uncompressed), 105, 100))
	}
	// The producer counts the new record uncompressed.
	return sim.BatchHeader+before+b.shape.RecordBytes(0, n-1) <= b.batchSize
}

// fill sets the maximum number of records per batch. It is at least one, because the first record is always accepted.
func (b *batching) fill() {
	// No batch has more records than fit in maxBatch. The second limit keeps the count within 32 bits.
	limit := min(int64(maxBatch/b.shape.RecordBytes(0, 0)), 1<<31-2)
	if few := int64(32); limit > few && !b.fits(few+2) { // most batches have only some records, so this saves most of the search
		limit = few
	}
	b.most = 1 + int64(sort.Search(int(limit), func(i int) bool { return !b.fits(int64(i) + 2) }))
}

// batch is a record batch as the simulation appends it.
type batch struct {
	records int64
	bytes   units.Bytes
}

// at returns the batch that is appended at a partition's throughput.
//
// The simulation appends equal batches of whole records. With random arrivals or transactions, the real batches vary and
// markers lie between them. The result then has the average number of records, rounded up, and includes their share of
// the batch headers and markers. Bytes per record are right to within half a byte per batch. The offsets that markers
// use are not counted.
func (b *batching) at(r units.Rate) batch {
	// An average is needed only if the batches vary, and exists only if there is traffic.
	if !b.averaged() || r.Zero() {
		n := b.evenRecords(r)
		return batch{n, b.size(n)}
	}
	return b.typical(b.average(r))
}

// atFraction is [batching.at] for a throughput above 0. A growing one changes daily, and reducing each fraction would take longer than the rest.
func (b *batching) atFraction(amount int64, per units.Millis, inRecords bool) batch {
	if b.averaged() {
		return b.at(units.RateOf(units.Bytes(amount), per).Counting(inRecords))
	}
	n := b.evenRecordsAt(amount, per, inRecords)
	return batch{n, b.size(n)}
}

// averaged reports whether the appended batch stands for an average of real batches. Random arrivals vary the number of records,
// unless it is fixed. Transactions add markers between the batches.
func (b *batching) averaged() bool { return b.poisson && b.fixed == 0 || b.transaction > 0 }

// records returns the number of records in the batch that is appended at a partition's throughput.
func (b *batching) records(r units.Rate) int64 { return b.at(r).records }

// maxRecordBytes returns the maximum that one record adds to the log, alone in its batch and in its transaction.
func (b *batching) maxRecordBytes() units.Bytes {
	if b.transaction > 0 {
		return b.size(1) + sim.ControlBatch
	}
	return b.size(1)
}

// filling returns the throughput that fills the batches of a partition. The sticky partitioner sends all records without
// a key to one partition at a time, so batches fill at the throughput of the whole topic.
//
// Kafka: BuiltInPartitioner.updatePartitionInfo.
func (b *batching) filling(r units.Rate) units.Rate { return r.Scaled(max(b.sticky, 1), 1) }

// evenRecords returns the records per batch for evenly spaced records: those that reach one producer within linger.ms
// of the first, up to batch.size.
func (b *batching) evenRecords(r units.Rate) int64 {
	if r.Zero() {
		return max(b.fixed, 1)
	}
	amount, per := r.Ratio()
	return b.evenRecordsAt(amount, per, r.Records())
}

// evenRecordsAt is [batching.evenRecords] for a fraction that need not be reduced.
func (b *batching) evenRecordsAt(amount int64, per units.Millis, inRecords bool) int64 {
	if b.fixed > 0 {
		return b.fixed
	}
	if b.linger == 0 {
		return 1 // no second record arrives before the batch is sent
	}
	// These bytes or records arrive while a batch waits; see [batching.filling].
	lingered := intmath.MulDiv(amount, intmath.Mul(int64(b.linger), max(b.sticky, 1)), int64(per))
	if inRecords {
		// At 1000 records/s and linger.ms=10, each of 2 producers adds 5 records to its first one.
		return 1 + min(b.most-1, lingered/b.producers)
	}
	// Larger batches spend less on headers, so the same byte rate carries more records. Find the largest n whose other
	// n−1 records arrive in time.
	tooMany := func(n int64) bool { return n-1 > intmath.MulDiv(lingered, n, b.producers*int64(b.size(n))) }
	if b.most == 1 || tooMany(2) {
		return 1 // most partitions are that quiet, and need no search
	}
	return 1 + int64(sort.Search(int(b.most-1), func(i int) bool { return tooMany(int64(i) + 2) }))
}

// impliedRecordSize returns a lower default of record.value or batch.size if max.message.bytes rules out the usual one. A topic
// with such a limit receives smaller records, and producers split the batches that it rejects.
//
// Kafka: Sender.completeBatch.
func (in Input) impliedRecordSize(key string) (text string, ok bool) {
	if key != "record.value" && key != "batch.size" {
		return "", false
	}
	// Producers do not split a batch that exceeds segment.bytes. They fail, so with a real throughput the user must get that error.
	// If the throughput is an example or zero, the error would blame traffic that nobody specified, so the sizes are lowered instead.
	bySegment := in.IsSet(conf.SegmentBytes) && in.writesNothingReal()
	if !bySegment && !in.IsSet(conf.MaxMessageBytes) {
		return "", false // the usual values fit the default limits
	}
	number := func(key, text string) units.Bytes {
		n, _ := slots[slotOf[key]].number(text) // 0 for an invalid text, which the resolver reports
		return units.Bytes(n)
	}
	limit := number("max.message.bytes", in.Text(conf.MaxMessageBytes))
	usual := number(key, settings[slotRow(key)].Default)
	if segment := number("segment.bytes", in.Text(conf.SegmentBytes)); bySegment && segment > 0 {
		limit = min(limit, segment)
	}
	if key == "batch.size" {
		return limit.Text(), 0 < limit && limit < usual // batch.size is only ever lowered
	}
	// The usual value stays if one uncompressed record, with its key and headers, fits. Otherwise the largest that fits is used.
	headers, _ := parseHeaders(in.Text(conf.RecordHeaders))
	b := batching{shape: sim.RecordShape{Key: number("record.key", in.Text(conf.RecordKey)), Value: usual, Headers: headers}}
	b.ratio, _ = parseRatio("1")
	if limit <= 0 || b.within(limit) { // no record fits a limit of 0, which also stands for an invalid text
		return "", false
	}
	text = b.fitting(key, limit)
	return text, text != ""
}

package sim

import "math/bits"

// Sizes of record batches, format v2. Kafka: DefaultRecordBatch and DefaultRecord.
const (
	// BatchHeader is the size of a record batch without its records. It is never compressed.
	//
	// Kafka: DefaultRecordBatch.RECORD_BATCH_OVERHEAD.
	BatchHeader Bytes = 61
	// ControlBatch is the size of a batch that holds one transaction marker.
	ControlBatch Bytes = 78
	// Null is the length of a null key or value. It is encoded in one byte, like an empty one.
	Null Bytes = -1
)

// Header holds the lengths of a record header's key and value, in UTF-8 bytes. The value may be [Null].
type Header struct{ Key, Value Bytes }

// RecordShape holds the lengths of a record's parts.
type RecordShape struct {
	Key, Value Bytes // bytes, or Null
	Headers    []Header
}

// VarintBytes returns the size of x as a zig-zag varint: 1 byte for −64 to 63, 2 bytes for −8192 to 8191, and so on.
//
// Kafka: ByteUtils.sizeOfVarlong.
func VarintBytes(x int64) Bytes {
	zigzag := uint64(x)<<1 ^ uint64(x>>63)
	return Bytes(bits.Len64(zigzag|1)+6) / 7 // 7 bits per byte, rounded up; 0 also needs a byte
}

// FieldBytes returns the size of a length prefix and its data. For [Null] there is only the prefix.
func FieldBytes(length Bytes) Bytes {
	return VarintBytes(int64(length)) + max(length, 0)
}

// RecordBytes returns the uncompressed size of a record in a batch. tsDelta and offsetDelta are relative to the batch's
// first record.
//
// Kafka: DefaultRecord.sizeInBytes, sizeOfBodyInBytes.
func (r RecordShape) RecordBytes(tsDelta Millis, offsetDelta int64) Bytes {
	// The body begins with one byte of attributes, and its length precedes it as a varint.
	body := 1 + VarintBytes(int64(tsDelta)) + VarintBytes(offsetDelta) + r.fixed()
	return VarintBytes(int64(body)) + body
}

// fixed returns the size of the part of a record's body that does not depend on its position in the batch.
func (r RecordShape) fixed() Bytes {
	n := FieldBytes(r.Key) + FieldBytes(r.Value) + VarintBytes(int64(len(r.Headers)))
	for _, h := range r.Headers {
		n += FieldBytes(h.Key) + FieldBytes(h.Value)
	}
	return n
}

// BatchBytes returns the size of an uncompressed batch of n ≥ 1 equal records, including the header. Consecutive
// timestamps are spread milliseconds apart.
//
// Records are grouped by the widths of their varints, so the cost does not grow with n if spread is 0.
func (r RecordShape) BatchBytes(n int64, spread Millis) Bytes {
	size := BatchHeader
	for i := int64(0); i < n; {
		// Records have the same size until the offset delta or the timestamp delta needs one more byte.
		end := min(n, nextWidth(i))
		if spread > 0 {
			ts := int64(spread) * i
			end = min(end, max(i+1, (nextWidth(ts)+int64(spread)-1)/int64(spread)))
		}
		size += Bytes(end-i) * r.RecordBytes(spread*Millis(i), i)
		i = end
	}
	return size
}

// nextWidth returns the smallest number above x ≥ 0 whose varint is longer than that of x.
func nextWidth(x int64) int64 {
	width := VarintBytes(x)
	if width >= 9 {
		return 1<<63 - 1 // from 2^55 on, which no offset delta or real timestamp delta reaches
	}
	return 1 << (7*width - 1) // 7 bits per byte, less one for the sign: 64, 8192, …
}

package fit

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the figures that people multiply by hand from a validated input.

// Record is the average record of a topic.
type Record struct {
	Bytes             units.Bytes // of its key and value, before compression
	Compressed, Plain int64       // the terms of compression.ratio
}

// RecordOf returns the average record of an input.
func RecordOf(in core.Input) (r Record) {
	r.Bytes = max(in.Value(conf.RecordKey), 0) + max(in.Value(conf.RecordValue), 0)
	r.Compressed, r.Plain = in.Value(conf.CompressionRatio).Terms()
	return r
}

// Payload returns the compressed size of some records, without Kafka's overhead.
func (r Record) Payload(records int64) units.Bytes {
	return units.Bytes(intmath.MulDiv(intmath.Mul(records, int64(r.Bytes)), r.Compressed, max(r.Plain, 1)))
}

// Size formats the size without rounding it, so that a product can be checked by hand.
func (r Record) Size(u format.Units) string {
	if unit := u.UnitFor(r.Bytes); r.Bytes*10%unit.Size == 0 {
		return u.Size(r.Bytes)
	}
	return textfmt.Number(int64(r.Bytes)) + " B" //text:no
}

// Shrinks returns the factor of the compression, such as "2.5", or "" if there is none.
func (r Record) Shrinks() string {
	if r.Compressed == r.Plain {
		return ""
	}
	return textfmt.Decimal((intmath.MulDiv(r.Plain, 200, max(r.Compressed, 1))+1)/2, 2)
}

// DailyPeakOf returns topic.peak and its length. The rate is zero if it is not set.
func DailyPeakOf(in core.Input) (peak units.Rate, length units.Millis) {
	if !in.Has(conf.TopicPeak) {
		return units.Rate{}, 0
	}
	return in.Value(conf.TopicPeak), in.Value(conf.TopicPeakHours)
}

// IncludesPeak reports whether the throughput is the average of the day, and not that outside its peak.
func IncludesPeak(in core.Input) bool {
	included, _ := in.KafkaValue("topic.peak.included")
	return included == "true"
}

package core

import (
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file turns the loads of a whole topic, topic.keys and topic.peak, into those of one partition.

// keysPerPartition returns topic.keys divided by the partitions, rounded up. ok is false unless both are valid.
func (in Input) keysPerPartition() (text string, ok bool) {
	total, given := in.Given("topic.keys")
	if !given {
		return "", false
	}
	keys, keysErr := parseCount(total)
	partitions, partitionsErr := parseCount(in.Text(conf.Partitions))
	if keysErr != nil || partitionsErr != nil {
		return "", false
	}
	if keys < 1 || partitions < 1 {
		return "", false
	}
	return strconv.FormatInt(intmath.MulDivUp(keys, 1, partitions), 10), true
}

// keys returns the number of distinct keys in one partition, or 0 if it is not set.
func (r *resolver) keys() int64 {
	if !r.given(conf.TopicKeys) {
		return r.number(conf.RecordKeys)
	}
	if r.given(conf.RecordKeys) {
		r.addTo(conf.TopicKeys, bad("", "cannot be combined with record.keys").
			WithHint("remove one of them: topic.keys is per topic, and record.keys is per partition"))
	}
	if !r.sound(conf.TopicKeys) {
		return 0 // topic.keys is invalid, and has its error already
	}
	text, _ := r.in.keysPerPartition()
	keys, _ := parseCount(text)
	return keys
}

// maxPeakFactor limits topic.peak relative to the throughput, so that the weights cannot overflow.
const maxPeakFactor = 1_000_000

// dailyPeak turns topic.peak into a daily pattern, so that it grows with the throughput. The peak starts each day, so the peaks
// of all topics coincide. A peak that is not above the throughput has no effect.
func (r *resolver) dailyPeak(s *Scenario, w *workload) {
	peak := r.rate(conf.TopicPeak).Scaled(s.hottest.num, s.hottest.den*s.partitions) // of the simulated partition
	if peak.Zero() || !r.in.HasThroughput() {
		return // there is no peak, or only an example throughput to compare it with
	}
	if uneven(w.daily) || w.daily[0] != wholeWeight { // produce.daily is not its default, a constant 100 %
		r.addTo(conf.TopicPeak, bad("", "cannot be combined with produce.daily, which also describes the day").WithHint("remove one of them"))
		return
	}
	// The peak is compared with the throughput and added to bursts, so it is converted to their unit: bytes or records. If there is
	// no other traffic, the peak keeps its own unit.
	if kind := w.kind(); !kind.Zero() {
		peak = w.batching.counting(peak, kind.Records())
	}
	// The day gets two weights: one for the peak, and one for the other hours.
	switch {
	case w.rate.Zero():
		// The topic is written only during the peak. No weight can raise a rate of 0, so the peak becomes the rate.
		w.rate = peak
		w.daily = []int64{wholeWeight, 0}
	case peak.Above(w.rate.Scaled(maxPeakFactor, 1)):
		r.addTo(conf.TopicPeak, bad("", "is more than a million times the throughput").WithHint("check both units, or set topic.produce=0"))
		return
	case peak.Above(w.rate):
		// A peak of 30 MB/s on a throughput of 10 MB/s gives 300 % and 100 %.
		factor := peak.Scaled(int64(w.rate.Per()), w.rate.Amount())
		w.daily = []int64{intmath.MulDivUp(factor.Amount(), wholeWeight, int64(factor.Per())), wholeWeight}
	default:
		return // the peak is not above the throughput
	}
	w.peakTime = units.Millis(r.number(conf.TopicPeakHours))
	if r.flag(conf.TopicPeakIncluded) {
		// The throughput is the average of the whole day, so the other hours are below it.
		w.daily[1] = usage.OffPeak(w.daily[1], w.daily[0], w.peakTime)
	}
	r.checkTraffic(w) // the peak may exceed a limit
}

// counting returns the throughput of a partition in records, or else in bytes on disk.
func (b *batching) counting(rate units.Rate, records bool) units.Rate {
	if rate.Records() == records {
		return rate
	}
	typical := b.at(rate)
	if records {
		return rate.Scaled(typical.records, int64(typical.bytes)).Counting(true)
	}
	return rate.Scaled(int64(typical.bytes), typical.records).Counting(false)
}

// dailyPart returns the index of the daily weight that applies at a time, and when that part of the day ends.
func (w *workload) dailyPart(t units.Millis) (index int, end units.Millis) {
	midnight := t - t%units.Day
	switch {
	case w.peakTime == 0: // produce.daily divides the day into equal parts
		part := units.Day / units.Millis(len(w.daily))
		return int(t % units.Day / part), t - t%part + part
	case t < midnight+w.peakTime: // topic.peak divides it into the peak and the other hours
		return 0, midnight + w.peakTime
	}
	return 1, midnight + units.Day
}

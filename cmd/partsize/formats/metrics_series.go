package formats

import (
	"maps"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the range of one topic as a traffic series; see [inventory.Options.Series].

// addSeries adds the sum of a topic's series.
func (m *metrics) addSeries(topic string, all []*timeSeries, source rateSource) error {
	rates, hasGap := summedRates(all, source)
	series, err := kafkaconf.SeriesOfRates(rates)
	if err != nil {
		return err
	}
	if hasGap {
		m.file.warn(kafkaconf.Harmless, 0, "the range has a gap, in which the previous rate continues")
	}
	m.file.doc.Series, m.file.doc.Warnings = series, append(m.file.doc.Warnings, series.Notices...)
	series.Topic, series.TopicMetric, series.Notices = topic, "BytesInPerSec", slices.Clone(m.file.doc.Warnings)
	return nil
}

// summedRates returns the throughput of some series together. A series counts only while it has samples, because it ends when its broker
// restarts or stops being the leader. A time without any series is a gap in the monitoring.
func summedRates(all []*timeSeries, source rateSource) (rates []kafkaconf.RateAt, hasGap bool) {
	type change struct {
		rate   float64
		series int
	}
	step := 0.0
	for _, s := range all {
		step = max(step, stepOf(s))
	}
	changes := map[units.Millis]change{}
	add := func(seconds, rate float64, series int) {
		at := units.Millis(math.Round(seconds * 1000))
		changes[at] = change{changes[at].rate + rate, changes[at].series + series}
	}
	for _, s := range all {
		for i, sample := range s.samples {
			rate, until, hasNext := sample.value, sample.seconds+step, i+1 < len(s.samples)
			switch {
			case hasNext && s.samples[i+1].seconds == sample.seconds, !hasNext && source == fromCounter:
				continue
			case source == fromCounter:
				rate, until = meanRate(&timeSeries{samples: s.samples[i : i+2]}, source), s.samples[i+1].seconds
			case hasNext && s.samples[i+1].seconds < until+step/2: // the times of scrapes vary a little
				until = s.samples[i+1].seconds
			}
			add(sample.seconds, rate, 1)
			add(until, -rate, -1)
		}
	}
	var sum change
	times := slices.Sorted(maps.Keys(changes))
	for i, at := range times {
		sum = change{sum.rate + changes[at].rate, sum.series + changes[at].series}
		if sum.series == 0 && i+1 < len(times) {
			hasGap = true
		} else {
			rates = append(rates, kafkaconf.RateAt{At: at, Thousandths: int64(math.Round(1000 * min(max(sum.rate, 0), 1<<50)))})
		}
	}
	return rates, hasGap
}

package formats

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// isWriteMetric reports whether a series may be the BytesInPerSec of a topic. The series without a topic is the broker's
// total. PromQL functions remove the metric name, so only the labels can rule out such a result.
func isWriteMetric(name string, labels map[string]string) bool {
	labelled := strings.EqualFold(labels["name"], "BytesInPerSec")
	switch {
	case labels["topic"] == "":
		return false
	case name == "":
		return labelled || labels["name"] == "" && labels["partition"] == ""
	}
	return strings.Contains(name, "brokertopicmetrics") && (strings.Contains(name, "_bytesin") || labelled)
}

// rateSource is the way in which a series measures throughput. Of a topic's series, those with the lowest source are used.
type rateSource int

const (
	fromCounter rateSource = iota
	fromQuery
	fromFifteenMinutes
	fromFiveMinutes
	fromOneMinute
	fromMeanRate
	noRate // one sample of a counter
)

// sourceOf returns the source of a series. growth is the number of rises less four times the number of falls in all series
// of the metric.
func (m *metrics) sourceOf(s *timeSeries, growth int) rateSource {
	for i, attribute := range []string{"fifteenminuterate", "fiveminuterate", "oneminuterate", "meanrate"} {
		if strings.HasSuffix(strings.ReplaceAll(s.name, "_", ""), attribute) {
			return fromFifteenMinutes + rateSource(i)
		}
	}
	switch {
	case s.name == "", strings.Contains(s.name, ":rate"), strings.Contains(s.name, ":irate"):
		return fromQuery
	case s.last().seconds == s.samples[0].seconds:
		return noRate
	case strings.HasSuffix(s.name, "_total"), strings.HasSuffix(s.name, "_count"):
		return fromCounter
	case growth >= 0: // exporters publish a meter without an attribute as a counter or as a rate
		m.file.warn(kafkaconf.Harmless, 0, "%s is read as a counter, because it rarely falls", safe(s.name))
		return fromCounter
	}
	return fromOneMinute
}

// trend counts the steps in which a series rises and falls.
func trend(s *timeSeries) (rises, falls int) {
	for i, sample := range s.samples[1:] {
		if before := s.samples[i].value; sample.value > before {
			rises++
		} else if sample.value < before {
			falls++
		}
	}
	return rises, falls
}

// stepOf returns the median time between the samples of a series in seconds, or 0 for one sample.
func stepOf(s *timeSeries) float64 {
	steps := []float64{0}
	for i, sample := range s.samples[1:] {
		steps = append(steps, sample.seconds-s.samples[i].seconds)
	}
	slices.Sort(steps)
	return steps[len(steps)/2]
}

// meanRate returns the average bytes per second of one series. A counter that falls has restarted at 0.
func meanRate(s *timeSeries, source rateSource) float64 {
	sum := 0.0
	if source != fromCounter {
		for _, sample := range s.samples {
			sum += sample.value
		}
		return sum / float64(len(s.samples))
	}
	for i, sample := range s.samples[1:] {
		if sum += sample.value; sample.value >= s.samples[i].value {
			sum -= s.samples[i].value
		}
	}
	return sum / (s.last().seconds - s.samples[0].seconds)
}

// sumRates returns the average throughput of the series of one topic, and the seconds that they cover. Each series counts
// for the time in which it has samples, because a series ends when its broker restarts or stops being the leader.
func sumRates(all []*timeSeries, source rateSource) (bytesPerSecond, seconds float64) {
	start, end, step := math.Inf(1), 0.0, 0.0
	for _, s := range all {
		start, end, step = min(start, s.samples[0].seconds), max(end, s.last().seconds), max(step, stepOf(s))
	}
	if step == 0 {
		for _, s := range all {
			bytesPerSecond += meanRate(s, source)
		}
		return bytesPerSecond, 0
	}
	sampled := map[float64]bool{} // the steps in which any series has a sample; the others are gaps in the monitoring
	for _, s := range all {
		for _, sample := range s.samples {
			sampled[math.Floor((sample.seconds-start)/step+0.01)] = true
		}
	}
	for _, s := range all {
		bytesPerSecond += meanRate(s, source) * min(1, float64(len(s.samples))/float64(len(sampled)))
	}
	return bytesPerSecond, end - start
}

// addRates adds the average throughput of each topic, summed over the brokers. On request, it adds the series of the only topic instead.
func (m *metrics) addRates() error {
	const counterSteps = 12 // a rate that rises this often without a fall is improbable
	m.rates = m.withoutDuplicates(m.rates)
	topics, best := map[string][]*timeSeries{}, map[string]rateSource{}
	growth := map[string]int{}
	for _, s := range m.rates {
		rises, falls := trend(s)
		if growth[s.name] += rises - 4*falls; s.name == "" && rises >= counterSteps && rises == len(s.samples)-1 {
			return fmt.Errorf("line %d: the series has no metric name and only rises, so it may be a counter or a size; "+
				"query the rate() of BytesInPerSec", s.line)
		}
	}
	for _, s := range m.rates {
		topic, source := s.labels["topic"], m.sourceOf(s, growth[s.name])
		if topics[topic] == nil || source < best[topic] {
			topics[topic], best[topic] = nil, source
		}
		if source == best[topic] {
			topics[topic] = append(topics[topic], s)
		}
	}
	longest := 0.0
	for _, topic := range slices.Sorted(maps.Keys(topics)) {
		first := topics[topic][0]
		if best[topic] == noRate {
			m.file.warn(kafkaconf.Harmless, 0, "the BytesIn counters are not applied; one sample of a counter does not give a rate")
			continue
		}
		if first.name == "" && first.labels["name"] == "" {
			m.file.warn(kafkaconf.Harmless, 0, "the response has no metric name, so its values are read as bytes written per second, as from rate() of BytesInPerSec")
		}
		rate, seconds := sumRates(topics[topic], best[topic])
		if err := checkRate(topics[topic], rate); err != nil {
			return fmt.Errorf("line %d: %s %w", first.line, subjectOf(topic), err)
		}
		if m.file.set.options.Series && len(topics) == 1 && len(m.sizes) == 0 && seconds > 0 {
			return m.addSeries(topic, topics[topic], best[topic])
		}
		longest = max(longest, seconds)
		m.file.doc.Rates = append(m.file.doc.Rates, inventory.Rate{
			Topic: topic, BytesPerSecond: int64(math.Round(min(rate, 1<<53))), Line: int64(first.line),
		})
	}
	switch {
	case longest > 0:
		m.file.warn(kafkaconf.Harmless, 0, "the throughput is the average over %s; if the retention is shorter than the busy periods, use a traffic series in CSV",
			units.Millis(longest*1000))
	case m.file.doc.Rates != nil:
		m.file.warn(kafkaconf.Incomplete, 0, "BytesInPerSec is a snapshot and covers only the brokers in this file")
	}
	return nil
}

func subjectOf(topic string) string {
	if topic == "" {
		return "the series"
	}
	return fmt.Sprintf("topic %s", safe(topic))
}

// checkRate returns an error if the sum of a topic's series cannot be its throughput. The error continues the topic's name.
func checkRate(all []*timeSeries, bytesPerSecond float64) error {
	const (
		unusual    = 1e9  // bytes per second
		impossible = 5e10 // for one topic
	)
	first, whole := all[0], true
	for _, s := range all {
		for _, label := range keys("cluster kafka_cluster kafka_cluster_id strimzi_io_cluster") {
			if a, b := first.labels[label], s.labels[label]; a != b && a != "" && b != "" {
				return fmt.Errorf("is in the clusters %s and %s; select one with the label %s", safe(a), safe(b), label)
			}
		}
		whole = whole && !slices.ContainsFunc(s.samples, func(x metricSample) bool { return x.value != math.Trunc(x.value) })
	}
	// A sum of sizes or of counters has no metric name either. Unlike a result of rate(), it is a whole number.
	if first.name == "" && (bytesPerSecond > impossible || whole && bytesPerSecond > unusual) {
		return fmt.Errorf("has no metric name, and %s looks like a size and not like bytes per second; query "+
			"kafka_log_log_size without sum(), or the rate() of BytesInPerSec", units.Bytes(min(bytesPerSecond, 1<<53)))
	}
	return nil
}

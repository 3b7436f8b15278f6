package notation

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/units"
)

// WithPeakRates returns the settings with a rate in place of each daily peak that is a factor, such as 3x. A factor stays as it is,
// and so invalid, unless the settings have the throughput of the same topic.
func WithPeakRates(settings []core.Pair) []core.Pair {
	settings = slices.Clone(settings)
	for i, p := range settings {
		topic, name := cutTopic(p.Key)
		if !strings.Contains(strings.ToLower(name), "peak") {
			continue
		}
		if r, _ := Read(name, p.Value); r.IsFactor {
			if rate := throughputOf(topic, settings); !rate.Zero() {
				settings[i] = core.Pair{Key: topic + peakKey, Value: rate.Scaled(r.Figure.Value, r.Figure.Divisor).ShortText()}
			}
		}
	}
	return settings
}

const peakKey = "topic.peak"

// PeakIncluded is the setting for a daily peak beside a throughput that is a [Reading.Average].
var PeakIncluded = core.Pair{Key: "topic.peak.included", Value: "true"}

// IsAverageThroughput reports whether the reading is a throughput that includes its daily peak.
func (r Reading) IsAverageThroughput() bool {
	return r.Average && r.Figure.Value > 0 && (r.Key == "topic.produce" || r.Key == "produce")
}

// readFactor reads a peak that is a multiple of the throughput. Only [WithPeakRates] makes it a valid setting.
func (f Field) readFactor(text string) (r Reading, ok bool) {
	const most = 1_000_000
	if f.Key != peakKey {
		return r, false
	}
	factor, err := figure.Parse(text, figure.Context{Want: figure.Factor, Mark: f.Mark})
	if err != nil || factor.Unit.Class != figure.Times && f.Class != figure.Times || factor.Value < factor.Divisor || factor.Value > most {
		return r, false
	}
	return Reading{Key: peakKey, Value: factor.String() + "x", Figure: factor, IsFactor: true}, true //text:no
}

// cutTopic splits TOPIC:name after the colon.
func cutTopic(key string) (topic, name string) {
	return names.TopicPrefix(key), names.WithoutTopic(key)
}

// throughputOf returns the throughput of a topic, or the one that all topics share. It is zero if there is none.
func throughputOf(topic string, settings []core.Pair) (rate units.Rate) {
	for _, p := range settings {
		of, name := cutTopic(p.Key)
		if of != topic && topic != "" {
			continue
		}
		if r, err := Read(name, p.Value); err == nil && r.Key == "topic.produce" {
			if of != topic {
				return units.Rate{}
			}
			rate, _ = units.ParseRate(r.Value) // it has been checked
		}
	}
	return rate
}

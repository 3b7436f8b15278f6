package limit

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// FillingBytes returns what a partition receives in a span of time, for the question how long a size limit keeps records. That is the
// average with its peaks, or that of the busiest week if the throughput grows or follows a series.
func FillingBytes(s core.Scenario, span units.Millis) units.Bytes {
	in, week := s.Input(), min(7*units.Day, s.Horizon())
	followsSeries := in.IsSet(conf.ProduceSeries) && !in.IsSet(conf.Backlog) // a backlog would make the first week the busiest
	if in.IsSet(conf.ProduceGrowth) || followsSeries {
		return units.Bytes(intmath.MulDiv(int64(s.MostBytes(week)), int64(span), int64(week)))
	}
	return s.MeanBytes(span)
}

// KeptAtPeak returns for how long a size limit keeps records at the busiest time. kept is that time at an average throughput.
func KeptAtPeak(s core.Scenario, size units.Bytes, kept units.Millis) units.Millis {
	if s.Input().IsSet(conf.Backlog) {
		s = WithoutStoredData(s)
	}
	room := intmath.Add(size, 2*s.LargestAppend()) // MostBytes can be two appends too high
	if s.MostBytes(kept-kept/200) <= room {
		return kept // the throughput hardly varies
	}
	var low units.Millis
	for kept-low > max(kept/5000, 1) {
		if middle := low + (kept-low)/2; s.MostBytes(middle) <= room {
			low = middle
		} else {
			kept = middle
		}
	}
	return kept
}

// WithoutStoredData returns a scenario that starts with an empty log. Existing data is written at once, and would look like a burst.
func WithoutStoredData(s core.Scenario) core.Scenario {
	in := s.Input()
	for _, key := range keyset.StoredData {
		in.Reset(key)
	}
	if empty, err := core.NewScenario(in); err == nil {
		return empty
	}
	return s
}

package view

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// SeriesKey is the setting for a throughput that was measured over time.
const SeriesKey = "produce.series"

// PastedSeries is a file with the throughput of one topic.
type PastedSeries struct {
	Entries     string // of [SeriesKey]
	OfPartition bool
	Topic       string // that its column names; may be ""
}

// Value returns the value of [SeriesKey].
func (s PastedSeries) Value() string {
	if s.OfPartition {
		return s.Entries
	}
	return core.WholeTopic + s.Entries
}

// IsSeries reports whether the files are one series, valid or not.
func IsSeries(files []File) bool {
	return len(files) == 1 && inventory.Detect(files[0].Data, files[0].Name) == kafkaconf.FormatSeries
}

// IsRange reports whether the files are one response of Prometheus for a range of time, which may be a series.
func IsRange(files []File) bool { return len(files) == 1 && inventory.IsRange(files[0].Data) }

// Series is a value of [SeriesKey] as it is shown.
type Series struct {
	Mean, Peak, Period string
	IsWhole            bool
	Curve              []int // in percent of the peak
}

// SeriesOf returns nil unless a text is a valid series with several rates.
func SeriesOf(text string) *Series {
	const steps = 56
	s, ok := core.SummarizeSeries(text, steps)
	if !ok {
		return nil
	}
	return &Series{s.Mean.Decimal(), s.Peak.Decimal(), Span(s.Period), s.IsWhole, s.Curve}
}

// IsLongSeries reports whether a setting is a series that nobody would edit as a text. It has its line in place of a field.
func IsLongSeries(p Pair) bool {
	const longestTyped = 100
	return p.Key == SeriesKey && len(p.Value) > longestTyped && SeriesOf(p.Value) != nil
}

package kafkaconf

import (
	"errors"

	"github.com/partsize/partsize/calc/units"
)

// RateAt is the throughput from a time on. The time counts from 1970.
type RateAt struct {
	At          units.Millis
	Thousandths int64 // of a byte per second; not negative
}

// SeriesOfRates is [ReadSeries] for rates that another reader has found. Their times must rise, and the last one only marks the end.
func SeriesOfRates(rates []RateAt) (*Series, error) {
	const precision = 1000
	if len(rates) < 2 {
		return nil, seriesError(0, errors.New("a series needs at least two samples"))
	}
	r := reducer{limit: defaultMaxPieces}
	for i, next := range rates[1:] {
		length := next.At - rates[i].At
		r.add(length, rates[i].Thousandths, length)
	}
	series := &Series{Unit: BytesPerSecond, Epoch: rates[0].At, Absolute: true, Rows: int64(len(rates) - 1)}
	if err := r.fill(series, precision*int64(units.Second), false); err != nil {
		return nil, err
	}
	return series, nil
}

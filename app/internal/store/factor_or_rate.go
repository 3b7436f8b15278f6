package store

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// ThroughputReadings are the two meanings of a plain number that is tried beside today's throughput.
type ThroughputReadings struct {
	Factor       string // such as 16.8x
	Rate         string // such as 16.8MB/s
	RateAsFactor string // such as 1.4x
}

// FactorOrRate returns the meanings of a text beside today's throughput. It returns nil unless the text is a plain number that may well be
// either. 2 beside 12MB/s is a factor, because that is both the smaller change and the higher throughput.
func FactorOrRate(text, today string) *ThroughputReadings {
	unit := unitIn(PerTopic, today)
	tried, isPlain := positiveNumber(text)
	now, isKnown := positiveNumber(strings.TrimSuffix(strings.TrimSpace(today), unit))
	if !isPlain || !isKnown || unit == "" || now == 1 || now > 1 && tried*tried < now {
		return nil
	}
	number := strings.TrimSuffix(strings.TrimSpace(text), ".")
	return &ThroughputReadings{Factor: number + "x", Rate: number + unit, RateAsFactor: factorText(tried, now)}
}

// Question returns the problem of the field.
func (r *ThroughputReadings) Question() string {
	return fmt.Sprintf("This can be a factor or a throughput. Enter %s for that factor, or %s for %s.", r.Factor, r.RateAsFactor, r.Rate)
}

// factorText returns a throughput as a multiple of today's, rounded up.
func factorText(tried, today float64) string {
	const steps, roundingError = 1000, 1e-9
	return strconv.FormatFloat(math.Ceil(steps*tried/today-roundingError)/steps, 'f', -1, 64) + "x"
}

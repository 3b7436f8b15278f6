package fields

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// Steps returns round values that leave more room than that of a field, the nearest first. It is nil for an input that no fix may
// change, such as the replication factor, a measurement or the usage limit.
//
//text:no
func Steps(f Field) (values []string) {
	if num, den, isFactor := notation.ThroughputFactor(f.Key, f.Value); isFactor {
		return written(descending(roundNumbers(1, float64(num)/float64(den))), "x")
	}
	number, unit := cutUnit(f.Value)
	switch f.Key {
	case throughput, "produce", "retention.bytes", "local.retention.bytes":
		return written(descending(roundNumbers(number/1000, number)), unit)
	case "disk", "storage":
		return written(roundNumbers(number, 100*number), unit)
	case "brokers":
		return written(wholeNumbers(number, 10*number), unit)
	case "partitions":
		return written(descending(wholeNumbers(0, number)), unit)
	case "retention.ms", "local.retention.ms":
		hours := hoursOf(f.Value)
		return append(written(descending(wholeNumbers(0, hours/24)), "d"), written(descending(wholeNumbers(0, min(hours, 24))), "h")...)
	case MetadataRetention:
		return written(wholeNumbers(hoursOf(f.Value)/24, mostDays), "d")
	}
	return nil
}

const mostDays = 3650

func hoursOf(text string) float64 {
	time, err := calc.ParseMillis(text)
	if err != nil || time < 0 {
		return 24 * mostDays
	}
	return float64(time) / float64(calc.Hour)
}

// wholeNumbers returns those between two bounds, but not more than a search needs.
func wholeNumbers(low, high float64) (all []float64) {
	for n := math.Floor(low) + 1; n < high && len(all) < mostDays; n++ {
		all = append(all, n)
	}
	return all
}

// roundNumbers returns the numbers between two bounds that have two significant digits.
func roundNumbers(low, high float64) (all []float64) {
	for exponent := range 16 {
		for digits := 10.0; digits < 100; digits++ {
			if n := digits * math.Pow10(exponent) / 1000; low < n && n < high {
				all = append(all, n)
			}
		}
	}
	return all
}

func descending(numbers []float64) []float64 {
	slices.Reverse(numbers)
	return numbers
}

func written(numbers []float64, unit string) (values []string) {
	for _, n := range numbers {
		values = append(values, withUnit(n, unit))
	}
	return values
}

package fields

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// Steps returns round values that leave more room than that of a field, the nearest first. It is nil for an input that no fix may
// change, such as the replication factor, a measurement or the usage limit.
//
//text:no
func Steps(f Field) (values []string) {
	if num, den, isFactor := notation.ThroughputFactor(f.Key, f.Value); isFactor {
		return written(descending(roundNumbers(one, ratio(num, den))), "x")
	}
	number, unit := cutUnit(f.Value)
	switch f.Key {
	case throughput, "produce", "retention.bytes", "local.retention.bytes":
		return written(descending(roundNumbers(number/1000, number)), unit)
	case "disk", "storage":
		return written(roundNumbers(number, number.times(100)), unit)
	case "brokers":
		return written(wholeNumbers(number, number.times(10)), unit)
	case "partitions":
		return written(descending(wholeNumbers(0, number)), unit)
	case "retention.ms", "local.retention.ms":
		hours := hoursOf(f.Value)
		return append(written(descending(wholeNumbers(0, hours/24)), "d"), written(descending(wholeNumbers(0, min(hours, 24*one))), "h")...)
	}
	return nil
}

const mostDays = 3650

func hoursOf(text string) decimal {
	time, err := units.ParseMillis(text)
	if err != nil || time < 0 {
		return 24 * mostDays * one
	}
	return ratio(int64(time), int64(units.Hour))
}

// wholeNumbers returns those between two bounds, but not more than a search needs.
func wholeNumbers(low, high decimal) (all []decimal) {
	for n := low/one + 1; n <= (high-1)/one && len(all) < mostDays; n++ {
		all = append(all, n*one)
	}
	return all
}

// roundNumbers returns the numbers between two bounds that have two significant digits.
func roundNumbers(low, high decimal) (all []decimal) {
	for scale := decimal(1); scale <= 1e15; scale *= 10 {
		for digits := decimal(10); digits < 100; digits++ {
			if n := digits * scale; low < n && n < high {
				all = append(all, n)
			}
		}
	}
	return all
}

func descending(numbers []decimal) []decimal {
	slices.Reverse(numbers)
	return numbers
}

func written(numbers []decimal, unit string) (values []string) {
	for _, n := range numbers {
		values = append(values, withUnit(n, unit))
	}
	return values
}

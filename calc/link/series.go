package link

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// This file shortens a long series. A week at five minutes has 40 kB, and the link of a change has it up to three times.
//
// The packed form is permanent. It follows [core.WholeTopic], if the series has that:
//
//	0:41kB/s,5min:38kB/s,10min:39kB/s,70min:2MB/s
//	packed-41kB/s-5min:38-39-1h:2MB/s
//
// Each entry has the time since the one before, and its rate. It omits a time or a unit that equals that of the one before.

//text:no
const (
	seriesKey    = "produce.series"
	packedPrefix = "packed-"

	longestUnpacked = 2000 // bytes; a shorter series stays readable
	longestUnit     = 32   // bytes; a unit is repeated for each entry, so a longer one could exhaust the memory
)

// Pack returns the value of a setting as a link has it. Only a long series changes.
func Pack(key, value string) string {
	if key != seriesKey || len(value) <= longestUnpacked {
		return value
	}
	entries, _ := core.CutWholeTopic(value)
	var items []string
	var last, lastStep units.Millis
	var lastUnit string
	for entry := range strings.SplitSeq(entries, ",") {
		time, rate, _ := strings.Cut(entry, ":")
		at, err := units.ParseMillis(time)
		if err != nil {
			return value
		}
		number, unit := cutUnit(rate)
		if unit == lastUnit {
			rate = number
		}
		if at-last != lastStep {
			rate = (at - last).Text() + ":" + rate
		}
		items = append(items, rate)
		last, lastStep, lastUnit = at, at-last, unit
	}
	packed := strings.TrimSuffix(value, entries) + packedPrefix + strings.Join(items, "-")
	if Unpack(key, packed) != value { // it was typed in another way
		return value
	}
	return packed
}

// Unpack is the inverse of [Pack]. A damaged series stays as it is, so that its field reports it.
func Unpack(key, value string) string {
	if key != seriesKey {
		return value
	}
	entries, _ := core.CutWholeTopic(value)
	items, isPacked := strings.CutPrefix(entries, packedPrefix)
	if !isPacked {
		return value
	}
	var unpacked []string
	var at, step units.Millis
	var lastUnit string
	for rate := range strings.SplitSeq(items, "-") {
		if time, rest, hasStep := strings.Cut(rate, ":"); hasStep {
			var err error
			if step, err = units.ParseMillis(time); err != nil {
				return value
			}
			rate = rest
		}
		number, unit := cutUnit(rate)
		if len(unit) > longestUnit || at+step < at {
			return value
		}
		at, lastUnit = at+step, cmp.Or(unit, lastUnit)
		unpacked = append(unpacked, at.Text()+":"+number+lastUnit)
	}
	return strings.TrimSuffix(value, entries) + strings.Join(unpacked, ",")
}

func cutUnit(rate string) (number, unit string) {
	unit = strings.TrimLeft(rate, "0123456789.")
	return strings.TrimSuffix(rate, unit), unit
}

// withSeries applies [Pack] or [Unpack] to the key=value words of a topic's overrides.
func withSeries(overrides string, convert func(key, value string) string) string {
	if !strings.Contains(overrides, seriesKey) {
		return overrides
	}
	words := strings.Split(overrides, " ")
	for i, word := range words {
		if key, value, isPair := strings.Cut(word, "="); isPair {
			words[i] = key + "=" + convert(key, value)
		}
	}
	return strings.Join(words, " ")
}

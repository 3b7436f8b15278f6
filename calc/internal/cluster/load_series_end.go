package cluster

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file decides what follows a measured series. Its last row says little, because it depends on the hour and the weekday of
// the export. So whole cycles of the traffic repeat.

const week = 7 * units.Day

// SeriesEnd says how a series from a file continues. The zero value is for an input without one.
type SeriesEnd struct {
	At units.Millis
	// Repeats is the time before At that repeats. It is 0 for a series of less than a day, whose average continues.
	Repeats units.Millis
	// HasRisen reports that only the last day repeats, because it is clearly above the days before.
	HasRisen bool
}

// Text says how the series continues, in lower case and without a full stop.
func (e SeriesEnd) Text() string {
	switch length := format.Duration(e.At); {
	case e.HasRisen:
		return fmt.Sprintf("the series ends after %s, and its last day repeats, because it is clearly above the days before", length)
	case e.Repeats == 0:
		return fmt.Sprintf("the series covers only %s, and continues at its average; a whole week would show the daily and weekly peaks", length)
	case e.Repeats <= units.Day:
		return fmt.Sprintf("the series ends after %s, and its last day repeats", length)
	default:
		return fmt.Sprintf("the series ends after %s, and its last %s repeat", length, format.Duration(e.Repeats))
	}
}

// EndOfSeries returns how the series of a description continues.
func EndOfSeries(d *Description) SeriesEnd { return d.series }

// continuationOf chooses what repeats: the last week, the whole days of a shorter series, or the last day after a rise.
func continuationOf(s *kafkaconf.Series) SeriesEnd {
	length := s.Length()
	days := (length + units.Hour) / units.Day // an export of whole days may lack its last rows
	end := SeriesEnd{At: length, Repeats: min(days*units.Day, week, length)}
	if days > 1 && hasRisen(s, end.Repeats) {
		end.Repeats = units.Day
		end.HasRisen = true
	}
	return end
}

// hasRisen reports whether the last day of a series is more than a fifth above both the average of its last cycle, and what is
// usual for that day of the week.
func hasRisen(s *kafkaconf.Series, cycle units.Millis) bool {
	length := s.Length()
	dayBefore := func(end units.Millis) int64 { return amountOf(between(s, end-units.Day, end)) }
	average := intmath.MulDiv(amountOf(between(s, length-cycle, length)), int64(units.Day), int64(cycle))
	var usual int64 // less than a week does not show it
	switch {
	case length >= week+units.Day:
		usual = dayBefore(length - week)
	case cycle > week-units.Day:
		// One week has no second sample of that day. The median stands for it, because a weekend lowers at most three of these days.
		var days []int64
		for end := length; end > length-week; end -= units.Day {
			days = append(days, dayBefore(end))
		}
		slices.Sort(days)
		usual = days[len(days)/2]
	}
	return dayBefore(length) > intmath.MulDiv(max(average, usual), 6, 5)
}

// continued returns a series with its continuation, as a value of produce.series.
func continued(s *kafkaconf.Series, end SeriesEnd) string {
	all := kafkaconf.Series{Unit: s.Unit, Pieces: slices.Clone(s.Pieces)}
	if end.Repeats == 0 {
		all.Pieces = append(all.Pieces, kafkaconf.Piece{At: end.At, Length: end.At, Amount: s.Total()})
		return all.Text()
	}
	// What repeats is a copy with hourly averages, so that years of it are quick to simulate. The series itself has the shorter bursts.
	cycle := between(s, end.At-end.Repeats, end.At)
	if hourly := mergedToHours(cycle); len(hourly) < len(cycle) {
		for _, p := range hourly {
			p.At += end.Repeats
			all.Pieces = append(all.Pieces, p)
		}
	}
	return all.Text() + "," + all.Length().Text() + ":repeat " + end.Repeats.Text() //text:no
}

// between returns the pieces of a series within a period. It cuts those at its ends in proportion.
func between(s *kafkaconf.Series, from, to units.Millis) (pieces []kafkaconf.Piece) {
	for _, p := range s.Pieces {
		start := max(p.At, from)
		if length := min(p.At+p.Length, to) - start; length > 0 {
			pieces = append(pieces, kafkaconf.Piece{At: start, Length: length, Amount: intmath.MulDiv(p.Amount, int64(length), int64(p.Length))})
		}
	}
	return pieces
}

func amountOf(pieces []kafkaconf.Piece) int64 { return (&kafkaconf.Series{Pieces: pieces}).Total() }

// mergedToHours joins consecutive pieces until each lasts at least an hour. The last may be shorter.
func mergedToHours(pieces []kafkaconf.Piece) (merged []kafkaconf.Piece) {
	for _, p := range pieces {
		if last := len(merged) - 1; last >= 0 && merged[last].Length < units.Hour {
			merged[last].Length += p.Length
			merged[last].Amount += p.Amount
		} else {
			merged = append(merged, p)
		}
	}
	return merged
}

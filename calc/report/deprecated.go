package report

import (
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/provider"
)

// RoughChart builds a chart from the envelope alone, without a replay.
//
// Deprecated: Use [ChartWith].
func RoughChart(a *calc.Answer, look *Look, w Window) Chart {
	c := chartOf(a, look, w)
	c.Detail.envelope(a, w)
	return c
}

// CursorAt positions a cursor without reading the log. Y is −1 and the readout is empty.
//
// Deprecated: Use [CursorOf].
func CursorAt(w Window, at calc.Millis) Cursor {
	return Cursor{X: w.percent(at), Y: -1, Clock: Clock(at, clockUnit(w))}
}

// Table returns a chart window as a table: one row per event or, if there are too many, the minimum and
// maximum per interval.
//
// Deprecated: Use [TableWith].
func Table(a *calc.Answer, w Window) (rows []Row) {
	rows, _ = TableWith(a, NewLook(a.Timeline), w, nil)
	return rows
}

// FullSentence is like [Sentence], but always includes the partition and replica counts, so that a page can make them
// editable.
//
// Deprecated: Use [Sentence].
func FullSentence(a *calc.Answer) Words {
	w := Sentence(a)
	w.total(a)
	return w
}

// total states the disk usage of all partitions and replicas.
func (w *Words) total(a *calc.Answer) {
	number := func(key string, n int64, one, many string) {
		*w = append(*w, Word{Text: Number(n), Key: key})
		w.say(textfmt.Plural(n, one, many))
	}
	w.say(" The total for ")
	number("partitions", a.Scenario.Partitions(), " partition", " partitions")
	w.say(" × ")
	number("replication.factor", a.Scenario.ReplicationFactor(), " replica", " replicas")
	if all := TopicPeak(a); all == outcome.MaxBytes {
		w.say(" is more than ")
		w.figure(sizeText(a, all))
		w.say(".")
	} else {
		w.say(" is ")
		w.figure(sizeText(a, all))
		w.say(".")
	}
}

// WindowCost estimates the events to simulate for drawing a window: up to its start, and within it.
//
// Deprecated: Use [Look.Cost].
func (l *Look) WindowCost(w Window) (to, through int64) {
	if l.tooMany(w) && l.eventsIn(w) > maxFilm {
		return 0, 0 // both are drawn without a replay
	}
	return l.Cost(w.From), l.effort(w)
}

// Effort estimates the events to simulate for the whole timeline.
//
// Deprecated: Use [Look.Cost].
func (l *Look) Effort() int64 { return l.effort(Window{0, l.t.Until()}) }

// Size formats a size with three significant digits and returns the number and the unit separately.
//
// Deprecated: Use answer.Units.Size.
func Size(b calc.Bytes) (number, unit string) {
	number, unit, _ = strings.Cut(b.String(), " ")
	return number, unit
}

// SizeRange formats two sizes in a common binary unit, with enough digits to show their difference.
//
// Deprecated: Use answer.Units.Range.
func SizeRange(low, high calc.Bytes) (numbers, unit string) { return format.Binary.Range(low, high) }

// PartitionLevels charts one replica's disk usage with a service's thresholds.
func PartitionLevels(a *calc.Answer, lines []provider.ChartLine) LevelPlot {
	return partitionLevels(a.Timeline, lines, outcome.SizesOf(a))
}

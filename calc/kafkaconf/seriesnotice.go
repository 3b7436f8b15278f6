package kafkaconf

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// kind is a kind of problem with a row of a traffic series.
type kind int

const (
	kindOrder kind = iota
	kindDuplicate
	kindGap
	kindReset
	kindEmpty
	kindRate
	kindTime
	kindShort
	kindLong
	kinds
)

func (s *seriesReader) note(k kind, sample string) { s.noteAt(s.line, k, sample) }

func (s *seriesReader) noteAt(line int64, k kind, sample string) {
	t := &s.tallies[k]
	if t.add(line); t.count == 1 {
		t.sample = sample
	}
}

// rowNotices describes each kind of problem that occurred, from the given kind on.
func (s *seriesReader) rowNotices(from kind) []Notice {
	var out []Notice
	say := func(effect Effect, k kind, format string, args ...any) {
		t := s.tallies[k]
		if t.count == 0 || k < from {
			return
		}
		text := fmt.Sprintf(format, args...)
		if t.count > 1 {
			text += fmt.Sprintf(" (%s lines: %s)", textfmt.Number(t.count), t)
		}
		out = append(out, Notice{Line: t.lines[0], Text: text, Effect: effect})
	}
	sample := func(k kind) string { return s.tallies[k].sample }
	say(Harmless, kindOrder, "the time is earlier than in the row above; the rows were sorted")
	say(Harmless, kindDuplicate, "duplicate time; the later row is used")
	if s.layout.measure == measureRate {
		say(Harmless, kindGap, "gap of %s before this row (the usual step is %s); the previous rate continues, so add a row with 0 if nothing was written", sample(kindGap), s.usual)
	} else {
		say(Harmless, kindGap, "gap of %s before this row (the usual step is %s); the traffic is averaged over the gap", sample(kindGap), s.usual)
	}
	say(Harmless, kindReset, "the counter decreases; it is assumed to have restarted at 0")
	say(Harmless, kindEmpty, "skipped a row without a value; the previous row extends over it")
	say(Incomplete, kindRate, "skipped a row: %s is not a valid rate", quoted(sample(kindRate)))
	say(Incomplete, kindTime, "skipped a row: it has no time in the format of the other rows, such as 2026-04-14 09:00:00")
	say(Incomplete, kindShort, "skipped a row with too few columns")
	say(Incomplete, kindLong, "skipped a row that is longer than %s", units.Bytes(seriesLineLimit))
	return out
}

func (s *seriesReader) notices() []Notice {
	return slices.Concat(s.layout.notices, s.layout.clock.notices(s.usual), s.rowNotices(0))
}

// mergeNotice says that the rows of a series were merged into periods of up to some width.
func mergeNotice(series *Series, width units.Millis, peakPerSecond int64) Notice {
	peak := fmt.Sprintf("%s/s", units.Bytes(peakPerSecond).Decimal())
	if series.Unit == RecordsPerSecond {
		peak = fmt.Sprintf("%s records/s", textfmt.Number(peakPerSecond))
	}
	return Notice{Effect: Harmless, Text: fmt.Sprintf("%s rows were merged into %s periods of up to %s; the totals and the peak of %s are preserved, but other short bursts are averaged",
		textfmt.Number(series.Rows), textfmt.Number(len(series.Pieces)), width, peak)}
}

// firstProblem describes the first row that was skipped, as the end of an error message.
func (s *seriesReader) firstProblem() string {
	notices := s.rowNotices(kindEmpty)
	if len(notices) == 0 {
		return ""
	}
	return "; " + slices.MinFunc(notices, func(a, b Notice) int { return cmp.Compare(a.Line, b.Line) }).String()
}

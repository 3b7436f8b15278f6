package kafkaconf

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/parse/tabular"
	"github.com/partsize/partsize/calc/units"
)

// timeKind is how a file writes its times.
type timeKind uint8

const (
	timeRelative timeKind = iota // numbers, durations or times of day, from the start of the series
	timeDate
	timeCompact // 20260414 or 202604140900
	timeUnix    // seconds or finer since 1970
	timeSerial  // a spreadsheet's days since 1899-12-30
)

// dateOrder is the order of day and month in a date such as 04/05/2026.
type dateOrder uint8

const (
	undecided dateOrder = iota // read month first, until a second date decides
	monthFirst
	dayFirst
	yearFirst // with two digits; such dates are recognized only to refuse them
)

// clock reads the times of one file. All rows use the same kind of time, so that a number keeps its meaning.
type clock struct {
	kind    timeKind
	name    string
	unit    units.Millis // of plain numbers; 0 if the header names none
	numbers bool         // a plain number was read as a relative time
	mark    byte         // the decimal separator that the column proves, or 0
	err     error        // the dates are ambiguous

	order     dateOrder
	guessed   bool // the first date is valid in both orders
	firstDate string
	shift     units.Millis // added to dates after a late decision on the order, to keep the earlier rows in place
	lastDate  string       // caches lastDay
	lastDay   units.Millis

	// For times of day without a date.
	started              bool
	previous, step, days units.Millis
}

func (c *clock) absolute() bool { return c.kind != timeRelative }

// isTimeName reports whether a header cell names a column of times.
func isTimeName(name string) bool {
	if name == "" || len(name) > 60 || isDigit(name[0]) {
		return false
	}
	name, _, _ = strings.Cut(strings.ReplaceAll(name, "[", "("), "(")
	found := false
	for _, word := range splitWords(name) {
		switch word {
		case "time", "timestamp", "ts", "t", "date", "datetime", "epoch", "unix", "unixtime", "at", "when", "elapsed", "month", "year",
			"zeit", "datum", "heure", "fecha", "hora", "second", "seconds", "minute", "minutes", "hour", "hours", "day", "days", "week", "weeks":
			found = true
		case "utc", "gmt", "local", "stamp", "start", "of", "in", "since", "generated", "ns", "us", "/":
		default:
			if timeUnit(word) == 0 {
				return false
			}
		}
	}
	return found
}

// infer decides the kind of time from the column's name and its first cells.
func (c *clock) infer(name string, cells []string, delimiter byte) error {
	c.name = name
	words := splitWords(name)
	c.unit = unitOfTimes(name)
	i := slices.IndexFunc(cells, looksLikeTime)
	if i < 0 {
		c.kind = timeDate
		return nil
	}
	first := cells[i]
	c.mark = provenMark(cells[i:])
	number, isNumber := parseTimeNumber(first, c.mark)
	whole, _ := number.Times(1, 1)
	_, isCompact := parseCompactDate(first)
	switch {
	case isDate(first):
		c.kind = timeDate
		c.inferOrder(cells[i:])
	case !isNumber:
	case delimiter != ',' && !slices.ContainsFunc(cells[i:], hasOneReading):
		return ambiguousNumber(first)
	case isCompact && !words.has("epoch", "unix") && !slices.ContainsFunc(cells, isOtherNumber):
		c.kind = timeCompact
	case whole >= 1e11, whole >= 1e8 && c.unit != 1: // 1973 or later, in milliseconds or in seconds
		c.kind = timeUnix
	case words.has("month", "year"):
		return fmt.Errorf("the unit of column %s has no fixed length; use dates, or days since the start", quoted(name))
	case whole > 36_500 && whole < 73_000 && (words.has("date", "datetime", "datum") || c.unit == 0 && hasSerialStep(cells[i:])):
		c.kind = timeSerial
	}
	return c.err
}

var bracketedWord = regexp.MustCompile(`[(\[] *(\w+) *[)\]]`)

// unitOfTimes returns the unit in the name of a column of times, or 0. One in brackets comes first, and "time of day" has none.
func unitOfTimes(name string) (unit units.Millis) {
	if m := bracketedWord.FindStringSubmatch(name); m != nil {
		unit = timeUnit(splitWords(m[1]).at(0))
	}
	words := splitWords(name)
	for i, word := range words {
		if words.at(i-1) != "of" || word != "day" && word != "week" {
			unit = cmp.Or(unit, timeUnit(word))
		}
	}
	return unit
}

// hasOneReading is false for a number such as 1,125, whose comma may be a decimal or a thousands separator.
func hasOneReading(cell string) bool {
	number, _ := figure.CutDigits(cell)
	_, ambiguous := figure.DecimalMark(number)
	return !ambiguous || !strings.Contains(number, ",")
}

func isOtherNumber(cell string) bool {
	_, isNumber := parseTimeNumber(cell, 0)
	_, isCompact := parseCompactDate(cell)
	return isNumber && !isCompact
}

// hasSerialStep reports whether the first two numbers are at most 1 apart, as a spreadsheet's dates are.
func hasSerialStep(cells []string) bool {
	a, _ := parseTimeNumber(cells[0], 0)
	b, _ := parseTimeNumber(tabular.CellAt(cells, 1), 0)
	first, _ := a.Times(1000, 1)
	second, _ := b.Times(1000, 1)
	return max(first-second, second-first) <= 1000
}

// inferOrder chooses the order of day and month in which more dates are valid, or else the series is shorter.
func (c *clock) inferOrder(cells []string) {
	var valid [yearFirst + 1]int
	var low, high [yearFirst + 1]units.Millis
	for _, cell := range cells {
		s, _ := splitTimestamp(cell)
		c.firstDate = cmp.Or(c.firstDate, s.date)
		for _, order := range []dateOrder{monthFirst, dayFirst, yearFirst} {
			if day, ok := parseDate(s.date, order); ok {
				if valid[order]++; valid[order] == 1 {
					low[order], high[order] = day, day
				}
				low[order], high[order] = min(low[order], day), max(high[order], day)
			}
		}
	}
	monthSpan, daySpan := high[monthFirst]-low[monthFirst], high[dayFirst]-low[dayFirst]
	switch {
	case valid[dayFirst] > valid[monthFirst]:
		c.order = dayFirst
	case valid[dayFirst] < valid[monthFirst], !hasOrder(c.firstDate):
		c.order = monthFirst
	case daySpan < monthSpan:
		c.order, c.guessed = dayFirst, true
	case daySpan > 0:
		c.order, c.guessed = monthFirst, true
	default:
		c.guessed = true
	}
	// Read with the year last, the days from 26-04-01 to 26-04-14 would be 14 years.
	if order := cmp.Or(c.order, monthFirst); valid[yearFirst] >= valid[order] && 2*(high[yearFirst]-low[yearFirst]) < high[order]-low[order] {
		c.err = fmt.Errorf("dates such as %s may have the year first or last; write it with four digits, as in 2026-04-14", quoted(c.firstDate))
	}
}

// read returns the time of a row in milliseconds.
func (c *clock) read(cell string) (units.Millis, bool) {
	switch c.kind {
	case timeDate:
		return c.readDate(cell)
	case timeCompact:
		return parseCompactDate(cell)
	}
	number, isNumber := parseTimeNumber(cell, c.mark)
	if !isNumber {
		at, ok := parseRelative(cell)
		if ok = ok && c.kind == timeRelative; ok && strings.Contains(cell, ":") {
			at = c.pastMidnight(at)
		}
		return at, ok
	}
	var at int64
	var ok bool
	switch c.kind {
	case timeUnix:
		// Seconds, milliseconds, microseconds and nanoseconds do not overlap from 1973 to 5138.
		for divisor := int64(1); divisor <= 1e9 && (!ok || at >= 1e14); divisor *= 1000 {
			at, ok = number.Times(1000, divisor)
		}
	case timeSerial:
		const daysBefore1970 = 25569
		at, ok = number.Times(int64(units.Day), 1)
		at = (at+500)/1000*1000 - daysBefore1970*int64(units.Day)
	default:
		c.numbers = true
		at, ok = number.Times(int64(cmp.Or(c.unit, units.Second)), 1)
	}
	return units.Millis(at), ok && at < 1<<60
}

// pastMidnight moves a time of day to the next day if it follows the previous row within an hour or the previous step.
func (c *clock) pastMidnight(at units.Millis) units.Millis {
	at += c.days
	if step := at + units.Day - c.previous; at < c.previous && step > 0 && step <= max(c.step, units.Hour) {
		at, c.days = at+units.Day, c.days+units.Day
	}
	if c.started {
		c.step = min(at-c.previous, 12*units.Hour)
	}
	c.previous, c.started = at, true
	return at
}

func (c *clock) readDate(cell string) (units.Millis, bool) {
	s, ok := splitTimestamp(cell)
	if !ok || s.date == "" {
		return 0, false
	}
	if s.date != c.lastDate {
		if c.order == undecided && s.date != c.firstDate {
			c.decideOrder(s.date)
		}
		day, ok := parseDate(s.date, c.order)
		if !ok {
			return 0, false
		}
		c.lastDate, c.lastDay = s.date, day
	}
	return c.lastDay + s.sinceMidnight + c.shift, true
}

// decideOrder settles the order of day and month when the second date appears after the sample.
func (c *clock) decideOrder(second string) {
	if !isDate(second) {
		return
	}
	before, _ := parseDate(c.firstDate, c.order)
	c.inferOrder([]string{c.firstDate, second})
	after, _ := parseDate(c.firstDate, c.order)
	c.shift = before - after
}

// notices lists the readings that may be wrong.
func (c *clock) notices(step units.Millis) []Notice {
	var text string
	switch {
	case c.guessed && c.order == dayFirst:
		text = fmt.Sprintf("dates such as %s are read with the day first; use YYYY-MM-DD to avoid ambiguity", quoted(c.firstDate))
	case c.guessed:
		text = fmt.Sprintf("dates such as %s are read with the month first; use YYYY-MM-DD to avoid ambiguity", quoted(c.firstDate))
	case c.days > 0:
		text = "the times have no date; those after midnight are read as the next day"
	case c.kind == timeSerial:
		text = "the times are read as spreadsheet dates (days since 1900); if they are seconds, name the column time_s"
	case c.numbers && c.unit == 0 && (step < 10*units.Second || c.name != "" && !isTimeName(c.name)):
		text = "the times have no unit and are read as seconds; for another unit, name the column minutes, hours or days"
	default:
		return nil
	}
	return []Notice{{Text: text, Effect: Harmless}}
}

func looksLikeTime(cell string) bool {
	if _, ok := parseTimeNumber(cell, 0); ok {
		return true
	}
	_, ok := parseRelative(cell)
	return ok || isDate(cell)
}

func isDate(cell string) bool {
	s, ok := splitTimestamp(cell)
	if !ok || len(s.date) < 6 {
		return false
	}
	_, month := parseDate(s.date, monthFirst)
	if month {
		return true
	}
	_, day := parseDate(s.date, dayFirst)
	return day
}

// parseTimeNumber reads a plain number. If it does not prove its decimal separator, that is the one of its column, or else a dot.
func parseTimeNumber(cell string, ofColumn byte) (figure.Number, bool) {
	number, rest := figure.CutDigits(cell)
	mark, _ := figure.DecimalMark(number)
	d, rest, ok := figure.ParseNumber(number, rest, cmp.Or(mark, ofColumn, '.'))
	return d, ok && rest == ""
}

func parseCompactDate(cell string) (units.Millis, bool) {
	const layout = "20060102150405"
	if n := len(cell); n < 8 || n > len(layout) || n%2 != 0 || !strings.HasPrefix(cell, "20") {
		return 0, false
	}
	t, err := time.Parse(layout[:len(cell)], cell)
	return units.Millis(t.UnixMilli()), err == nil
}

// parseRelative reads a duration or a time of day.
func parseRelative(cell string) (units.Millis, bool) {
	if s, ok := splitTimestamp(cell); ok && s.date == "" {
		return s.sinceMidnight, true
	}
	return parseSpan(cell)
}

// parseSpan reads numbers with units, such as 1d12h, 90m or 1500ms.
func parseSpan(cell string) (units.Millis, bool) {
	if cell == "" || len(cell) > 40 {
		return 0, false
	}
	total := int64(0)
	for cell != "" {
		number, rest := figure.CutDigits(cell)
		d, rest, ok := figure.ParseNumber(number, rest, '.')
		end := strings.IndexAny(rest+" ", " 0123456789")
		unit := timeUnit(rest[:end])
		part, fits := d.Times(int64(unit), 1)
		if !ok || unit == 0 || !fits || part > 1<<56 {
			return 0, false
		}
		total, cell = total+part, strings.TrimLeft(rest[end:], " ")
	}
	return units.Millis(total), true
}

// timestamp is a date that is not parsed yet, and a time of day in UTC.
type timestamp struct {
	date          string
	sinceMidnight units.Millis
}

// splitTimestamp reads the time of day and the zone after a date. Either the date or the time may be missing.
func splitTimestamp(cell string) (s timestamp, ok bool) {
	colon := strings.IndexByte(cell, ':')
	if cell == "" || len(cell) > 60 || colon < 0 {
		return timestamp{date: cell}, cell != "" && len(cell) <= 60
	}
	start := len(strings.TrimRight(cell[:colon], "0123456789"))
	s.date = strings.TrimSuffix(strings.TrimRight(cell[:start], " ,@_"), " at")
	if n := len(s.date); n > 1 && isDigit(s.date[n-2]) && (s.date[n-1] == 'T' || s.date[n-1] == 't') {
		s.date = s.date[:n-1]
	}
	suffix := strings.TrimLeft(cell[start:], "0123456789:.,")
	if s.sinceMidnight, ok = parseClock(cell[start : len(cell)-len(suffix)]); !ok || s.date != "" && s.sinceMidnight > units.Day+units.Second {
		return s, false
	}
	suffix = strings.ToUpper(strings.TrimSpace(suffix))
	if strings.HasPrefix(suffix, "AM") || strings.HasPrefix(suffix, "PM") {
		s.sinceMidnight %= 12 * units.Hour
		if suffix[0] == 'P' {
			s.sinceMidnight += 12 * units.Hour
		}
		suffix = strings.TrimSpace(suffix[2:])
	}
	offset, ok := parseZone(suffix)
	s.sinceMidnight -= offset
	return s, ok
}

// parseClock reads hours, minutes and optional seconds. Unlike package time, it accepts elapsed times such as 36:00.
func parseClock(text string) (units.Millis, bool) {
	hours, rest, _ := strings.Cut(text, ":")
	minutes, seconds, _ := strings.Cut(rest, ":")
	seconds, fraction, _ := strings.Cut(strings.Replace(seconds, ",", ".", 1), ".")
	if hours == "" || len(hours) > 6 || len(minutes) != 2 || len(seconds) > 2 || strings.ContainsAny(minutes+seconds+fraction, ":.,") {
		return 0, false
	}
	m, s := parseDigits(minutes), parseDigits("0"+seconds)
	millis := parseDigits((fraction + "000")[:3])
	return units.Millis(((parseDigits(hours)*60+m)*60+s)*1000 + millis), m < 60 && s <= 60
}

// parseZone reads an offset such as +01:00, +0100 UTC or GMT+1. A name without an offset counts as UTC.
func parseZone(zone string) (units.Millis, bool) {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ ()"
	offset := strings.Trim(zone, letters)
	if offset == "" {
		return 0, len(zone) <= 6
	}
	if len(offset) == 2 {
		offset = offset[:1] + "0" + offset[1:]
	}
	for _, layout := range []string{"-07:00", "-0700", "-07"} {
		if len(layout) == len(offset) {
			t, err := time.Parse(layout, offset)
			_, seconds := t.Zone()
			return units.Millis(seconds) * units.Second, err == nil
		}
	}
	return 0, false
}

// The layouts of dates, after dateSeparators.
//
//text:no
var (
	unambiguousDates = []string{"2006 1 2", "Jan 2 2006", "2 Jan 2006", "January 2 2006", "2 January 2006", "2 Jan 06", "Mon Jan 2 2006", "Mon 2 Jan 2006"}
	monthFirstDates  = []string{"1 2 2006", "1 2 06"}
	dayFirstDates    = []string{"2 1 2006", "2 1 06"}
	yearFirstDates   = []string{"06 1 2"}
	dateSeparators   = strings.NewReplacer(", ", " ", ". ", " ", "-", " ", "/", " ", ".", " ")
)

// hasOrder reports whether a date has numbers for both day and month before the year.
func hasOrder(date string) bool {
	lead, _ := cutDigits(date)
	return lead != "" && len(lead) <= 2 && strings.Trim(date, "0123456789/-") == ""
}

// parseDate returns midnight UTC of a date. Numbers separated by dots never have the month first.
func parseDate(date string, order dateOrder) (units.Millis, bool) {
	text := dateSeparators.Replace(date)
	if n := strings.Count(text, " "); n < 2 || n > 3 {
		return 0, false
	}
	ordered := monthFirstDates
	if order == yearFirst {
		ordered = yearFirstDates
	} else if order == dayFirst || strings.Contains(date, ".") {
		ordered = dayFirstDates
	}
	for _, layouts := range [][]string{unambiguousDates, ordered} {
		for _, layout := range layouts {
			if t, err := time.Parse(layout, text); err == nil {
				return units.Millis(t.UnixMilli()), true
			}
		}
	}
	return 0, false
}

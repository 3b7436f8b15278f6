package core

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Limits of lists in one setting.
const (
	maxSeries  = 100_000
	maxHeaders = 1000
	maxWeight  = 1_000_000 // 10,000 %
)

// ratePoint is a rate and the time at which it starts.
type ratePoint struct {
	at   units.Millis
	rate units.Rate
	// repeat, if it is not 0, is the time before this entry that repeats from then on. The entry then has no rate.
	repeat units.Millis
}

// parseWeights parses comma-separated percentages for the parts of a day or the seven days of a week. It returns
// hundredths of a percent.
func parseWeights(text string, week bool) ([]int64, *units.FieldError) {
	switch n := strings.Count(text, ",") + 1; {
	case week && n != 1 && n != 7:
		return nil, bad(text, fmt.Sprintf("has %d percentages", n)).WithHint("specify 7 (one per day) or 1")
	case !week && (n > 24 || int64(units.Day)%int64(n) != 0): // the parts of a day must be whole milliseconds, and at least an hour
		return nil, bad(text, fmt.Sprintf("has %d percentages", n)).WithHint("specify 1, 2, 3, 4, 6, 8, 12 or 24, for equal parts of the day")
	}
	parts := strings.Split(text, ",")
	weights := make([]int64, len(parts))
	wrong := units.NewListErrors(text)
	for i, part := range parts {
		n, err := parseScaled(part, 100, true)
		if err == nil && n > maxWeight {
			err = badNearest(part, "is above the maximum of 10000%", "10000%")
		}
		wrong.Add(i, part, err)
		weights[i] = n
	}
	return weights, wrong.Err()
}

// validSeries remembers recent series, because each scenario of a search checks and reads thousands of entries again.
var validSeries = memo.New(16<<20, func(text string, points []ratePoint) int { return len(text) + 64*len(points) + 200 })

// parseSeries parses times and rates in time order, separated by commas, semicolons or line breaks. The caller must not
// change the points.
func parseSeries(text string) (points []ratePoint, err *units.FieldError) {
	if strings.TrimSpace(text) == "" {
		return nil, nil
	}
	text, _ = CutWholeTopic(text)
	points = validSeries.GetComplete(text, func() ([]ratePoint, bool) {
		points, err = parseRatePoints(text)
		return points, err == nil
	})
	return points, err
}

// betweenRatePoints reports whether a character is no part of an entry of a series.
func betweenRatePoints(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) }

// endsRatePoint reports whether a character separates the entries of a series.
func endsRatePoint(r rune) bool { return r == ',' || r == ';' || r == '\n' }

func parseRatePoints(text string) ([]ratePoint, *units.FieldError) {
	var points []ratePoint
	var kind units.Rate // the seriesKind of points
	wrong := units.NewListErrors(text)
	i := -1 // index of the entry, for errors; blank entries do not count
	for part := range strings.FieldsFuncSeq(text, endsRatePoint) {
		if strings.TrimSpace(part) == "" {
			continue
		}
		if i++; i == maxSeries {
			return nil, bad(text, fmt.Sprintf("has more than %d entries", maxSeries)).WithHint("use averages over longer intervals")
		}
		point, err := parseRatePoint(part)
		if err == nil {
			err = point.validateAfter(points, kind, part)
		}
		if wrong.Add(i, part, err); err == nil {
			points = append(points, point)
			if kind.Zero() {
				kind = point.rate
			}
		}
	}
	return points, wrong.Err()
}

// validateAfter returns an error if p cannot follow points, whose first non-zero rate is kind.
func (p ratePoint) validateAfter(points []ratePoint, kind units.Rate, part string) *units.FieldError {
	if len(points) == 0 && p.repeat > 0 {
		return bad(part, "has nothing to repeat").WithHint("put times and rates before it")
	} else if len(points) == 0 {
		return nil
	}
	last := points[len(points)-1]
	switch {
	case last.repeat > 0:
		return bad(part, "follows an entry that repeats forever").WithHint("remove one of them")
	case p.at <= last.at:
		return bad(part, fmt.Sprintf("is not later than the previous entry at %s", last.at.Text())).WithHint("sort the entries by time and remove duplicates")
	case !p.rate.Zero() && !kind.Zero() && p.rate.Records() != kind.Records(): // a rate of zero fits either unit
		return bad(part, "mixes bytes and records").WithHint("use bytes or records for all entries")
	}
	return nil
}

// seriesKind returns the first non-zero rate, which shows whether the series counts bytes or records.
func seriesKind(points []ratePoint) units.Rate {
	for _, p := range points {
		if !p.rate.Zero() {
			return p.rate
		}
	}
	return units.Rate{}
}

func parseRatePoint(part string) (ratePoint, *units.FieldError) {
	before, after, ok := strings.Cut(strings.TrimSpace(part), ":")
	if !ok {
		return ratePoint{}, bad(part, "has no colon").WithHint("use a time and a rate, such as 1h:2MiB/s")
	}
	at, err := parsed(units.ParseMillis(before))
	if err != nil {
		return ratePoint{}, err
	}
	if p, isRepeat, err := parseRepeat(units.Millis(at), after); isRepeat {
		return p, err
	}
	rate, err := parseRate(after)
	if err != nil {
		return ratePoint{}, err
	}
	return ratePoint{at: units.Millis(at), rate: rate}, nil
}

// parseHeaders parses the lengths of record headers as comma-separated KEY:VALUE pairs. NxKEY:VALUE is N equal headers.
func parseHeaders(text string) ([]sim.Header, *units.FieldError) {
	trimmed := strings.TrimSpace(text)
	if trimmed == "" || strings.EqualFold(trimmed, "none") || trimmed == "0" {
		return nil, nil
	}
	var headers []sim.Header
	wrong := units.NewListErrors(text)
	for i, part := range strings.Split(text, ",") {
		header, count, err := parseHeader(part)
		if err != nil {
			wrong.Add(i, part, err)
			continue
		}
		if count > maxHeaders-int64(len(headers)) {
			return nil, bad(text, fmt.Sprintf("has more than %d headers", maxHeaders))
		}
		for range count {
			headers = append(headers, header)
		}
	}
	return headers, wrong.Err()
}

// parseHeader parses one entry of record.headers: the sizes of a key and a value, as in 8:16 or 8:null. A prefix, as in
// 3x8:16, gives the count of such headers.
func parseHeader(part string) (h sim.Header, count int64, err *units.FieldError) {
	s := strings.TrimSpace(part)
	count = 1
	for _, times := range []string{"x", "×", "*"} {
		if before, after, ok := strings.Cut(s, times); ok {
			if count, err = parseCount(before); err != nil {
				return h, 0, err
			}
			s = after
			break
		}
	}
	key, value, ok := strings.Cut(s, ":")
	if !ok {
		return h, 0, bad(part, "has no colon").WithHint("use the key size and the value size, such as 8:16")
	}
	n, err := parsed(units.ParseBytes(key))
	if err != nil {
		return h, 0, err
	}
	h.Key, h.Value = units.Bytes(n), sim.Null // Kafka allows a null value in a header, but no null key
	if v := strings.ToLower(strings.TrimSpace(value)); v != "null" {
		if n, err = parsed(units.ParseBytes(value)); err != nil {
			return h, 0, err
		}
		h.Value = units.Bytes(n)
	}
	if h.Key > units.MiB || h.Value > units.GiB { // limits of Partsize; Kafka limits only the size of the whole batch
		return h, 0, bad(part, "is above the maximum of 1 MiB for a header key or 1 GiB for its value")
	}
	return h, count, nil
}

// stepText is one entry of the steps setting.
type stepText struct {
	at   units.Millis
	do   sim.Action // nil when sets holds settings, or when record is set
	sets conf.Edits
	// record is true if the step appends one record, whose timestamp is the clock plus shift.
	record bool
	shift  units.Millis
	text   string
}

const maxSteps = 1000

// parseSteps parses the steps setting and sorts it by time. Steps with the same time keep their order. With an error,
// it still returns the valid steps.
func parseSteps(text string) ([]stepText, *units.FieldError) {
	var steps []stepText
	wrong := units.NewListErrors(text)
	i := -1 // index of the entry, for errors; blank entries do not count
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ';' || r == '\n' }) {
		if strings.TrimSpace(part) == "" {
			continue // as after a trailing semicolon
		}
		i++
		if i == maxSteps {
			return nil, bad(text, fmt.Sprintf("has more than %d entries", maxSteps))
		}
		step, err := parseStep(part)
		if err != nil {
			wrong.Add(i, part, err)
			continue
		}
		// Insert it after the last step that is not later.
		at := len(steps)
		for at > 0 && steps[at-1].at > step.at {
			at--
		}
		steps = append(steps, stepText{})
		copy(steps[at+1:], steps[at:])
		steps[at] = step
	}
	return steps, wrong.Err()
}

// The special offsets of a [HighWatermark] or [LastStable] step.
const (
	followOffset = -1 // the offset follows the log again
	holdOffset   = -2 // it stays where it is
)

// stepVerbs lists the actions of a step, each with its arguments.
var stepVerbs = [...]string{
	"delete-records", "restart", "high-watermark", "hold-high-watermark", "follow-high-watermark", "record-timestamp",
	"copied-to", "copy-every", "delete-topic", "remote-down", "remote-up", "hold-last-stable-offset", "follow-last-stable-offset",
}

// parseStep parses one entry of the steps setting, which must not be blank. It is a time, followed by settings, as in
// "5d retention.ms=1h", or by an action, as in "6d restart 60s".
func parseStep(part string) (stepText, *units.FieldError) {
	fields := strings.Fields(part)
	step := stepText{text: strings.Join(fields, " ")}
	at, err := parseStepTime(fields[0])
	if err != nil {
		return step, err
	}
	step.at = units.Millis(at)
	if len(fields) == 1 {
		return step, bad(part, "has a time but no change").WithHint("add a setting, as in 5d retention.ms=1h, or one of " +
			strings.Join(stepVerbs[:], ", "))
	}
	verb, args := fields[1], fields[2:]
	if strings.Contains(verb, "=") { // settings; the resolver validates their keys and values
		for _, f := range fields[1:] {
			key, value, ok := strings.Cut(f, "=")
			if !ok {
				return step, bad(part, fmt.Sprintf("contains %s, which is not key=value", textfmt.Shown(f)))
			}
			step.sets = append(step.sets, conf.Edit{Key: key, Value: value})
		}
		return step, nil
	}
	if err := validateVerb(part, verb, args); err != nil { // after this, each action has its arguments
		return step, err
	}
	switch verb {
	case "delete-records": // as kafka-delete-records.sh does, up to an offset
		n, err := parseCount(args[0])
		step.do = sim.DeleteRecords{Before: units.Offset(n)}
		return step, err
	case "restart":
		n := int64(0) // without a downtime, the broker starts again at once
		if len(args) > 0 {
			n, err = parseStepTime(args[0])
		}
		step.do = sim.Restart{Down: units.Millis(n)}
		return step, err
	case "high-watermark": // holds the high watermark at an offset
		n, err := parseCount(args[0])
		step.do = sim.HighWatermark{Offset: units.Offset(n)}
		return step, err
	case "hold-high-watermark":
		step.do = sim.HighWatermark{Offset: holdOffset}
	case "follow-high-watermark":
		step.do = sim.HighWatermark{Offset: followOffset}
	case "record-timestamp": // appends one record whose timestamp is this far from the clock
		step.record = true
		step.shift, err = parseSigned(args[0])
		// A scenario starts in 2023, so 50 years in the past is still a positive timestamp. 100 years is the limit of other times too,
		// such as produce.start.
		if err == nil && (step.shift > units.Millis(century) || step.shift < -units.Millis(century)/2) {
			err = bad(part, "is more than 100 years in the future or 50 years in the past")
		}
		return step, err
	case "copied-to": // marks the log as uploaded up to an offset; a scenario with this step does not simulate Kafka's copy task
		n, err := parseCount(args[0])
		step.do = sim.CopiedTo{Offset: units.Offset(n)}
		return step, err
	case "copy-every": // marks the rolled segments as uploaded once per period; it replaces the copy task too
		n, err := parseStepTime(args[0])
		step.do = sim.CopyEvery{Period: units.Millis(n)}
		return step, err
	case "delete-topic":
		step.do = sim.DeleteTopic{}
	case "remote-down":
		n := int64(units.Never) // without a duration, the outage lasts until a remote-up
		if len(args) > 0 {
			n, err = parseStepTime(args[0])
		}
		if err == nil && n == 0 { // a length of 0 would mean remote-up
			err = bad(part, "has an outage of length 0").WithHint("specify a duration, or omit it and add remote-up later")
		}
		step.do = sim.RemoteStore{Down: units.Millis(n)}
		return step, err
	case "remote-up":
		step.do = sim.RemoteStore{} // a length of 0 ends an outage
	case "hold-last-stable-offset": // as an open transaction does
		step.do = sim.LastStable{Offset: holdOffset}
	case "follow-last-stable-offset":
		step.do = sim.LastStable{Offset: followOffset}
	}
	return step, nil
}

// parseStepTime parses the time of a step, or a duration in it. Neither can exceed the longest simulation.
func parseStepTime(text string) (int64, *units.FieldError) {
	n, err := parsed(units.ParseMillis(text))
	if err == nil && n > century {
		return 0, bad(text, "is above the maximum of 100 years").WithHint("use a shorter time, such as 45d")
	}
	return n, err
}

// validateVerb returns an error for an unknown verb or a wrong number of arguments.
func validateVerb(part, verb string, args []string) *units.FieldError {
	least, most := 1, 1 // arguments
	switch verb {
	case "delete-topic", "hold-high-watermark", "follow-high-watermark", "remote-up", "hold-last-stable-offset",
		"follow-last-stable-offset":
		least, most = 0, 0
	case "restart", "remote-down":
		least = 0 // the duration is optional
	}
	known := func(yield func(string) bool) {
		for _, v := range stepVerbs {
			if !yield(v) {
				return
			}
		}
	}
	for v := range known {
		if v != verb {
			continue
		}
		switch {
		case len(args) < least:
			return bad(part, fmt.Sprintf("needs an argument after %s", verb))
		case len(args) > most:
			return bad(part, fmt.Sprintf("has too many arguments after %s: %s", verb, textfmt.Shown(strings.Join(args[most:], " "))))
		}
		return nil
	}
	// The verb is unknown. Suggest the one that it resembles, or else list all.
	e := bad(part, fmt.Sprintf("contains the unknown action %s", textfmt.Shown(verb)))
	if near := textfmt.Nearest(verb, known); near != "" {
		e.Nearest = near
	} else {
		e.Hint = "use key=value or one of " + strings.Join(stepVerbs[:], ", ")
	}
	return e
}

package core

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// anyVersion asks [slot.check] for what is wrong in every version.
const anyVersion units.Version = 0

// number reports whether the setting is one whole number.
func (s *Setting) number() bool {
	switch s.Kind {
	case KindSize, KindDuration, KindShift, KindCount, KindLength, KindFraction, KindPercent:
		return true
	}
	return false
}

// text is how a number of the setting is written.
func (s *Setting) text(n int64) string {
	switch {
	case n < 0 && s.Kind != KindPercent || s.Kind == KindCount: // a negative value, such as -1 for no limit, is written without a unit
		return strconv.FormatInt(n, 10)
	case s.Kind == KindSize || s.Kind == KindLength:
		return units.Bytes(n).Text()
	case s.Kind == KindDuration || s.Kind == KindShift:
		return units.Millis(n).Text()
	case s.Kind == KindPercent:
		return textfmt.Decimal(n, 2) + "%" // n is in hundredths of a percent
	case s.Kind == KindFraction && n >= 0:
		return textfmt.Decimal(n, 9) // n is in billionths
	}
	return strconv.FormatInt(n, 10)
}

// check validates a text for one Kafka version, or for [anyVersion]. The error always has a fix.
func (s slot) check(text string, v units.Version) *units.FieldError {
	row := &settings[s.row]
	if most := row.Kind.longest(); len(text) > most {
		return bad(text, fmt.Sprintf("is %d bytes long; the maximum is %d", len(text), most)).WithHint("shorten it")
	}
	err := s.misread(text, v)
	if err == nil {
		return nil
	}
	// Every error needs a fix, and WayOut is empty if the parser gave neither a hint nor a suggested value. More returns the errors
	// of a list's further entries.
	for _, more := range err.More() {
		if more.WayOut() == "" {
			more.Hint = fmt.Sprintf("specify %s, such as %s", row.Kind.some(), row.example())
		}
	}
	if err.WayOut() == "" {
		empty := strings.TrimSpace(text) == ""
		allowsUnlimited := row.Min < 0 && (row.Kind == KindSize || row.Kind == KindDuration) // as retention.ms does
		switch {
		case empty && row.Default != "":
			err.Hint = fmt.Sprintf("remove it to use the default of %s, or specify %s", row.Default, row.Kind.some())
		case empty:
			err.Hint = "remove it"
		case err.Problem == units.ProblemNegative && allowsUnlimited:
			err.Nearest, err.Hint = "-1", "use -1 for no limit, or a positive value"
		case err.Problem == units.ProblemNegative && row.number(): // row.text cannot format other kinds, such as a rate
			err.Nearest = row.text(max(row.Min, 0)) // the lowest valid value that is not negative
		default:
			err.Hint = fmt.Sprintf("specify %s, such as %s", row.Kind.some(), row.example())
		}
	}
	s.settle(err, v)
	return err
}

// settle replaces the suggested value of an error until it is valid itself, for example within bounds.
func (s slot) settle(err *units.FieldError, v units.Version) {
	row := &settings[s.row]
	const tries = 4 // suggestions could lead to each other without end
	for range tries {
		if err.Nearest == "" {
			break
		}
		other := s.misread(err.Nearest, v)
		if other == nil {
			return
		}
		err.WithHint("") // the hint would still recommend the invalid value
		err.Nearest = other.Nearest
	}
	// No valid value was found, so the error has only a hint.
	err.Nearest = ""
	if err.Hint == "" {
		err.Hint = fmt.Sprintf("specify %s, such as %s", row.Kind.some(), row.example())
	}
}

// some returns the name of the kind for a hint, such as "a size". Plurals and "true or false" get no article.
func (k Kind) some() string {
	switch noun := k.String(); k {
	case KindFlag, KindHeaders, KindWeights, KindSeries, KindSteps:
		return noun
	default:
		return fmt.Sprintf("a %s", noun) //text:yes
	}
}

// example returns a valid value that shows the syntax of the setting. That is the default, unless it is empty or a special value,
// such as 0, -1 or "unlimited". Otherwise it is a fixed value of the setting's kind.
func (s *Setting) example() string {
	named := slices.ContainsFunc(s.Names, func(n Named) bool { return n.Word == s.Default })
	n, err := strconv.Atoi(s.Default)
	notPositive := err == nil && n <= 0
	special := named || s.Default == longMax || notPositive // longMax is Long.MAX_VALUE, Kafka's value for "never"
	if s.Default != "" && !special {
		return s.Default
	}
	switch s.Kind {
	case KindSize:
		return "1GiB"
	case KindDuration:
		return "1h"
	case KindShift:
		return "-30s"
	case KindCount:
		return "10"
	case KindRate:
		return "5MiB/s"
	case KindHeaders:
		return "8:16"
	case KindSeries:
		return "0:1MiB/s,1h:2MiB/s"
	case KindSteps:
		return "5d retention.ms=1h; 6d restart 60s" //text:no
	}
	return "text" //text:yes
}

// longest is the most bytes that a text of the kind may have.
func (k Kind) longest() int {
	switch k {
	case KindSeries:
		return 8 << 20
	case KindSteps, KindHeaders:
		return 64 << 10
	case KindText:
		return 1 << 20
	}
	return 1 << 10
}

// misread validates a text on its own, without regard to other settings. It uses the parser of the setting's kind.
func (s slot) misread(text string, v units.Version) *units.FieldError {
	row := &settings[s.row]
	if row.number() { // sizes, durations, counts and shares: all that have a minimum and a maximum
		n, err := s.number(text)
		if err != nil {
			return err
		}
		return s.bounds(n, text, v)
	}
	trimmed := strings.TrimSpace(text)
	switch row.Kind {
	case KindText: // any text is valid, unless the setting has a syntax of its own
		switch row.Key {
		case "topic.name":
			return topicName(text)
		case "topic.id":
			return topicID(text)
		case "skew":
			_, err := parseSkew(text)
			return err
		case "record.keys.distribution":
			_, _, err := parseKeyDistribution(text)
			return err
		}
		return nil
	case KindFlag:
		_, err := parseFlag(text)
		return err
	case KindWord:
		_, err := row.word(text)
		return err
	case KindWords: // a list such as cleanup.policy; each invalid word is an error of its own
		wrong := units.NewListErrors(text)
		i := 0
		for word := range textfmt.SplitList(trimmed) {
			_, err := row.word(word)
			wrong.Add(i, word, err)
			i++
		}
		if wrong.Len() == 1 && i == 1 {
			// A single word is reported as such, not as an entry of a list.
			_, err := row.word(trimmed)
			return err
		}
		return wrong.Err()
	case KindRate:
		r, err := parseRate(text)
		if err == nil && r.PerSecond() > row.Max {
			return badNearest(text, fmt.Sprintf("is above the maximum of %s/s that can be simulated", units.Bytes(row.Max)), units.Bytes(row.Max).Text()+"/s")
		}
		return err
	case KindRatio:
		_, err := parseRatio(text)
		return err
	case KindVersion:
		_, err := parseVersion(text)
		return err
	case KindHeaders:
		_, err := parseHeaders(text)
		return err
	case KindWeights: // the percentages of produce.daily or produce.weekly
		_, err := parseWeights(text, row.Key == "produce.weekly")
		return err
	case KindSeries:
		_, err := parseSeries(text)
		return err
	case KindSteps:
		_, err := parseSteps(text)
		return err
	}
	return nil
}

// number reads a text as the whole number that the topic's setting holds, in its unit, without looking at bounds.
func (s slot) number(text string) (int64, *units.FieldError) {
	row := &settings[s.row]
	trimmed := strings.TrimSpace(text)
	low := strings.ToLower(trimmed)
	for _, w := range row.Names { // such as "unlimited"
		if low == w.Word {
			return w.Value, nil
		}
	}
	unit := int64(1)    // of a plain number: 3,600,000 for log.retention.hours
	if s.synonym >= 0 { // the key is a broker synonym, which may have another unit than the topic setting
		unit = max(row.Inherits[s.synonym].Unit, 1)
	}
	// A plain negative number is one of Kafka's special values, such as -1, and has no unit. The parsers of sizes and durations
	// reject negative values, so it is read here. "-0" is no special value, and is left to them.
	if minus := asciiMinus(trimmed); strings.HasPrefix(minus, "-") && row.negatives(s) {
		if n, err := strconv.ParseInt(minus, 10, 64); err == nil && n < 0 {
			if s.synonym >= 0 && row.Inherits[s.synonym].Retention {
				return units.Unlimited, nil // a broker reads any negative retention time as unlimited
			}
			return n, nil
		}
	}
	switch row.Kind {
	case KindDuration:
		if row.Key == "topic.peak.hours" && strings.TrimRight(trimmed, "0123456789") != trimmed {
			// A text that ends in a digit has no unit, and this key counts hours.
			return parsed(units.ParseMillis(trimmed + "h"))
		}
		if unit > 1 { // log.retention.hours and the like accept only whole hours or minutes
			return s.wholeUnits(text, unit)
		}
	case KindLength: // the size of a record's key or value, which may be null
		if low == "null" || low == "none" {
			return int64(sim.Null), nil
		}
	case KindFraction:
		if row.Key == "remote.price" {
			text, _ = figure.CutCurrency(text)
		}
		return parseScaled(text, sim.WholeRatio, false) // billionths
	case KindPercent:
		if row.Key == "produce.growth" {
			return parseGrowth(text) // it may name its period
		}
		return parseScaled(text, 100, true) // hundredths of a percent
	}
	return parsed(row.Kind.Number(text))
}

// asciiMinus replaces a leading Unicode minus sign (U+2212) with a hyphen.
func asciiMinus(text string) string {
	if after, ok := strings.CutPrefix(text, "−"); ok {
		return "-" + after
	}
	return text
}

// negatives reports whether a plain negative number is accepted as a code, such as -1 for no limit. The size of a key or value is
// the exception: its -1 is written as null.
func (s *Setting) negatives(sl slot) bool {
	if sl.synonym >= 0 && s.Inherits[sl.synonym].Retention {
		return true
	}
	return s.hasNegativeCodes() && s.Kind != KindLength
}

// hasNegativeCodes reports whether a negative value is a code, such as -1 for no limit, and not a signed quantity.
func (s *Setting) hasNegativeCodes() bool {
	return s.Min < 0 && s.Kind != KindShift && s.Kind != KindPercent
}

// parsed converts the result of a parser of package units, whose errors are all *FieldError.
func parsed[T ~int64](n T, err error) (int64, *units.FieldError) {
	if err != nil {
		return 0, err.(*units.FieldError)
	}
	return int64(n), nil
}

// wholeUnits reads a duration that Kafka holds in whole hours or minutes.
func (s slot) wholeUnits(text string, unit int64) (int64, *units.FieldError) {
	n, err := parsed(units.ParseMillisIn(text, units.Millis(unit)))
	if err != nil {
		return 0, err
	}
	if n%unit != 0 {
		up := n/unit + 1
		name := "hours" //text:yes
		if unit == int64(units.Minute) {
			name = "minutes" //text:yes
		}
		return 0, badNearest(text, fmt.Sprintf("is not a whole number of %s, as Kafka requires", name),
			strconv.FormatInt(up, 10))
	}
	return n, nil
}

// bounds returns the error for a number that was read, but is outside the setting's bounds in a Kafka version. It returns nil
// if the number is valid.
func (s slot) bounds(n int64, text string, v units.Version) *units.FieldError {
	row := settings[s.row]
	// A broker key has bounds of its own, in its own unit. log.cleaner.min.cleanable.ratio, the only fraction among them, has none,
	// and is checked against the bounds of its topic setting below.
	if s.synonym >= 0 && row.Kind != KindFraction {
		return row.Inherits[s.synonym].bounds(&row, n, text, v)
	}
	latest := row.Min // the minimum in the latest Kafka version
	if v == anyVersion {
		// Only a value that every version rejects is an error. segment.bytes=1000 is valid in Kafka 3.9, but not in 4.1.
		for _, o := range row.Older {
			row.Min = min(row.Min, o.Min)
		}
	} else {
		row = row.In(v)
	}
	switch {
	case row.Key == "record.tombstones" && n != 0 && !strings.HasSuffix(strings.TrimSpace(text), "%"):
		// 0.5 could be meant as a share or as a percentage. Only 0 means the same in both.
		return bad(text, "has no percent sign").WithHint("use a percentage, such as 5%")
	case row.Key == "remote.price" && n == 0: // the general error would suggest the minimum of one billionth
		return bad(text, "is zero").WithHint("remove it, or specify the price per GiB and month")
	case row.Key == "segment.index.bytes" && 0 <= n && n < row.Min: // the general error would not say why the minimum is 12
		return badNearest(text, "is below the 12 bytes of one time index entry, so Kafka cannot create the log", "12")
	case n < row.Min && row.hasNegativeCodes(): // such as retention.ms=-5
		meaning := "-1 means no limit"
		if row.Min == -2 { // local.retention.ms and local.retention.bytes
			meaning = "-2 means the same as the total retention"
		}
		return badNearest(text, fmt.Sprintf("is below the minimum of %d (%s)", row.Min, meaning), strconv.FormatInt(row.Min, 10))
	case n < row.Min:
		problem := fmt.Sprintf("is below the minimum of %s", row.exact(row.Min))
		// Older has the minimums of earlier versions. If the chosen version has a raised minimum, the error says since when,
		// because the value may be valid on the user's older brokers. The version of the last change is right only for the latest
		// minimum. With anyVersion, the value is below every version's minimum.
		wasRaised := len(row.Older) > 0 && row.Older[len(row.Older)-1].Min < row.Min
		if wasRaised && row.Min == latest && v != anyVersion {
			problem = fmt.Sprintf("is below %s, the minimum since Kafka %s", row.exact(row.Min), row.Older[len(row.Older)-1].Before.Line())
		}
		return badNearest(text, problem, row.text(row.Min))
	case n > row.Max && row.Max == maxInt: // only the wording differs: it says where this odd maximum comes from
		return badNearest(text, "is above 2147483647, the maximum of a 32-bit setting", "2147483647")
	case n > row.Max:
		return badNearest(text, fmt.Sprintf("is above the maximum of %s", row.exact(row.Max)), row.text(row.Max))
	}
	return nil
}

// bounds returns the error for a value of a broker synonym that is out of bounds, or nil. n is in the unit of the topic setting.
// The broker key's own bounds apply first, and then those of the topic setting.
func (syn *Synonym) bounds(row *Setting, n int64, text string, v units.Version) *units.FieldError {
	plain := n / max(syn.Unit, 1) // in the unit of the broker key, such as hours
	switch {
	case syn.Retention && n < 0, row.Kind == KindFraction: // any negative log.retention.* time means unlimited
		return nil
	case syn.Retention && n == 0:
		return badNearest(text, "is 0, but a broker requires -1 or at least 1", "1")
	case syn.Max > 0 && plain > syn.Max && syn.Max == maxInt:
		return badNearest(text, "is above 2147483647, the maximum of a 32-bit setting", "2147483647")
	case syn.MinSince > 0 && v >= syn.MinSince && plain < syn.Min:
		// The minimum exists only from some version on. anyVersion is 0, so it passes.
		return badNearest(text, fmt.Sprintf("is below %s, the minimum since Kafka %s", row.exact(syn.Min), syn.MinSince.Line()), row.text(syn.Min))
	case syn.MinSince == 0 && syn.Min > 0 && plain < syn.Min:
		return badNearest(text, fmt.Sprintf("is below the minimum of %d", syn.Min), strconv.FormatInt(syn.Min, 10))
	}
	own := slot{row.Key, slotRow(row.Key), -1}
	return own.bounds(n, text, v)
}

// slotRow returns the index in settings of the row that a key or broker synonym belongs to.
func slotRow(key string) int { return slots[slotOf[key]].row }

// exact is a number as an error states it, with its unit where that says more.
func (s *Setting) exact(n int64) string {
	plain := strconv.FormatInt(n, 10)
	switch text := s.text(n); {
	case s.Kind == KindPercent || s.Kind == KindFraction: // their plain numbers are scaled
		return text
	case text != plain && n < math.MaxInt64:
		return plain + " (" + text + ")"
	}
	return plain
}

// parseFlag reads true or false in any letter case, as Kafka does.
func parseFlag(text string) (bool, *units.FieldError) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "true":
		return true, nil
	case "false":
		return false, nil
	case "yes", "on", "1":
		return false, badNearest(text, "is neither true nor false", "true")
	case "no", "off", "0":
		return false, badNearest(text, "is neither true nor false", "false")
	}
	return false, bad(text, "is neither true nor false")
}

// word reads one of the setting's words in any letter case.
func (s *Setting) word(text string) (string, *units.FieldError) {
	trimmed := strings.TrimSpace(text)
	for _, w := range s.Words {
		if strings.EqualFold(w, trimmed) {
			return w, nil
		}
	}
	e := bad(text, fmt.Sprintf("is not a valid value; the valid values are %s", strings.Join(s.Words, ", ")))
	low := func(yield func(string) bool) {
		for _, w := range s.Words {
			if !yield(strings.ToLower(w)) {
				return
			}
		}
	}
	if near := textfmt.Nearest(strings.ToLower(trimmed), low); near != "" {
		e.Nearest, _ = s.word(near)
	}
	return "", e
}

package core

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/units"
)

// The resolver works with *FieldError, which is the type of every error of package units.

func fieldResult[T any](value T, err error) (T, *units.FieldError) {
	problem, _ := err.(*units.FieldError)
	return value, problem
}

func parseRate(text string) (units.Rate, *units.FieldError) {
	return fieldResult(units.ParseRate(text))
}
func parseRatio(text string) (units.Ratio, *units.FieldError) {
	return fieldResult(units.ParseRatio(text))
}
func parseVersion(text string) (units.Version, *units.FieldError) {
	return fieldResult(units.ParseVersion(text))
}
func parseSigned(text string) (units.Millis, *units.FieldError) {
	return fieldResult(units.ParseSignedMillis(text))
}
func parseCount(text string) (int64, *units.FieldError) { return fieldResult(units.ParseCount(text)) }

func parseScaled(text string, scale uint64, percent bool) (int64, *units.FieldError) {
	return fieldResult(units.ParseScaled(text, scale, percent))
}

// Parse reads a text of this kind as a [units.Bytes], [units.Millis], [units.Rate], [units.Ratio] or [units.Version]. It returns nil for
// an invalid text, and for the other kinds. It knows no word or code of a single setting, such as "unlimited" or -1.
func (k Kind) Parse(text string) any {
	switch k {
	case KindSize, KindLength:
		return ifValid(units.ParseBytes(text))
	case KindDuration:
		return ifValid(units.ParseMillis(text))
	case KindRate:
		return ifValid(units.ParseRate(text))
	case KindRatio:
		return ifValid(units.ParseRatio(text))
	case KindVersion:
		return ifValid(units.ParseVersion(text))
	}
	return nil
}

func ifValid(value any, err error) any {
	if err != nil {
		return nil
	}
	return value
}

// Number reads a size in bytes, a duration in milliseconds, or else a count. Like [Kind.Parse], it knows no words or codes. The
// error is a [*FieldError] without a key.
func (k Kind) Number(text string) (int64, error) {
	switch k {
	case KindSize, KindLength:
		return plainNumber(units.ParseBytes(text))
	case KindDuration:
		return plainNumber(units.ParseMillis(text))
	case KindShift:
		return plainNumber(units.ParseSignedMillis(text))
	}
	return units.ParseCount(text)
}

func plainNumber[T ~int64](n T, err error) (int64, error) { return int64(n), err }

func bad(text, problem string) *units.FieldError { return units.Invalid(text, problem) }

func badNearest(text, problem, nearest string) *units.FieldError {
	return units.InvalidNearest(text, problem, nearest)
}

// parseGrowth reads a growth for any period as hundredths of a percent per 30 days.
func parseGrowth(text string) (int64, *units.FieldError) {
	f, err := figure.Parse(text, figure.Context{Want: figure.Growth})
	switch {
	case err == nil:
		return f.Value, nil
	case err.Readings != nil: // the text has several possible meanings, which the hint lists
		err.Hint = err.Readings.Hint("produce.growth")
	}
	return 0, badNearest(text, err.Problem, err.Nearest).WithHint(err.Hint)
}

// plain returns a valid count or percentage as digits, whatever its notation. It returns any other text unchanged.
func (s slot) plain(text string) string {
	row := &settings[s.row]
	hasNotations := row.Kind == KindCount || row.Kind == KindPercent || row.Kind == KindFraction
	if !hasNotations || strings.Trim(text, "0123456789") == "" {
		return text // the setting has only one notation, or the text is digits already
	}
	n, err := s.number(text)
	if err != nil || s.bounds(n, text, anyVersion) != nil {
		return text
	}
	return row.text(n)
}

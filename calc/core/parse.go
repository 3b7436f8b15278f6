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

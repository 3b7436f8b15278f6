package units

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// FieldError is one problem with one setting, and its fix.
//
// The errors of [ParseBytes] and its like have no Key.
type FieldError struct {
	Key     string // the setting, as it was given; "" when only a text was parsed
	Value   string // what was given, whole and unchanged
	Problem string // what is wrong with it; a clause without capital and full stop
	Hint    string // what to do, as a clause; "" when writing Nearest says it all
	Nearest string // the nearest value that would do (for an unknown key: the nearest key), or ""

	more []*FieldError // further errors in the same value, if it is a list

	HorizonTooLong bool `json:"-"` // a shorter horizon would avoid the error
}

// Error returns "key=value: problem; fix". A long value is shortened, and one with control characters is quoted.
// An unknown setting without a value is named by its key alone.
func (e *FieldError) Error() string {
	var b strings.Builder
	switch {
	case e.Key == "":
		b.WriteString(textfmt.Shown(e.Value))
	case e.Value == "" && e.Problem == "unknown setting": //text:no
		b.WriteString(textfmt.Shown(e.Key))
	default:
		b.WriteString(textfmt.Shown(e.Key) + "=" + textfmt.Shown(e.Value))
	}
	b.WriteString(": ")
	b.WriteString(e.Problem)
	if way := e.WayOut(); way != "" {
		b.WriteString("; ")
		b.WriteString(way)
	}
	return b.String()
}

// WayOut returns the fix as a clause: the hint, or the value to use, or "".
func (e *FieldError) WayOut() string {
	switch {
	case e.Hint != "":
		return e.Hint
	case e.Nearest != "":
		return "use " + e.Nearest
	}
	return ""
}

// At returns a copy of the error for a key and its value. It returns nil for nil.
func (e *FieldError) At(key, value string) *FieldError {
	if e == nil {
		return nil
	}
	c := *e
	c.Key, c.Value, c.more = key, value, nil
	for _, m := range e.more {
		c.more = append(c.more, m.At(key, value))
	}
	return &c
}

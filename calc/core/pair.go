package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// Alone returns an input that has only this setting. The error is that of [Input.Set].
func (p Pair) Alone() (in Input, err error) {
	err = in.Set(p.Key, p.Value)
	return in, err
}

// Amount returns the size, duration or rate that a pair gives to a setting. ok is false for a pair with another key, and as for [ParseAmount].
func (p Pair) Amount[T conf.Amount](k conf.Key[T]) (value T, ok bool) {
	if p.Key != k.String() {
		return value, false
	}
	return ParseAmount(k, p.Value)
}

// ParseAmount reads a value of a setting, without checking its bounds. ok is false if the text is unreadable, or if it is a word or
// a code such as "unlimited" or -1, which is no amount to calculate with.
func ParseAmount[T conf.Amount](k conf.Key[T], text string) (value T, ok bool) {
	value, ok = slots[slotOfRow[k]].amount(text).(T)
	return value, ok
}

// Parsed is [ParseAmount] for a key that is known only at run time. The result has one of the types of [Kind.Parse], or is nil.
func (p Pair) Parsed() any {
	if i, known := slotOf[p.Key]; known {
		return slots[i].amount(p.Value)
	}
	return nil
}

// amount is [Kind.Parse] with the notations that only this key has, such as the plain hours of log.retention.hours.
func (s slot) amount(text string) any {
	row := &settings[s.row]
	if row.Kind != KindSize && row.Kind != KindDuration {
		return row.Kind.Parse(text)
	}
	isWord := slices.ContainsFunc(row.Names, func(n Named) bool { return strings.EqualFold(n.Word, strings.TrimSpace(text)) })
	switch n, err := s.number(text); {
	case err != nil || n < 0 || isWord:
		return nil
	case row.Kind == KindSize:
		return units.Bytes(n)
	default:
		return units.Millis(n)
	}
}

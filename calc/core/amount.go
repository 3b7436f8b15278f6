package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// Alone returns an input that has only one setting. The error is that of [Input.Set].
func Alone(key, text string) (in Input, err error) {
	err = in.Set(key, text)
	return in, err
}

// AmountIn returns the size, duration or rate that the first edit of a key without a topic gives to it. ok is false without such an
// edit, and as for [ParseAmount].
func AmountIn[T conf.Amount](k conf.Key[T], edits ...conf.Edit) (value T, ok bool) {
	if all := conf.Edits(edits); all.Has(k.String()) {
		return ParseAmount(k, all.Get(k.String()))
	}
	return value, false
}

// ParseAmount reads a value of a setting, without checking its bounds. ok is false if the text is unreadable, or if it is a word or
// a code such as "unlimited" or -1, which is no amount to calculate with.
func ParseAmount[T conf.Amount](k conf.Key[T], text string) (value T, ok bool) {
	value, ok = slots[slotOfRow[k]].amount(text).(T)
	return value, ok
}

// Parsed is [ParseAmount] for a key that is known only at run time. The result has one of the types of [Kind.Parse], or is nil.
func Parsed(key, text string) any {
	if i, known := slotOf[key]; known {
		return slots[i].amount(text)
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

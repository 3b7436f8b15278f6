package core

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// KafkaValue returns the effective value of a Kafka setting as Kafka itself parses it: plain bytes or milliseconds, and
// words in Kafka's spelling. The value is "" for an empty list and for a setting without a value. ok is false if the
// value is invalid, or if key is not a setting's own key.
func (in Input) KafkaValue(key string) (value string, ok bool) {
	i, known := slotOf[key]
	if !known || slots[i].synonym >= 0 {
		return "", false
	}
	row, text := &settings[slots[i].row], strings.TrimSpace(in.Get(key))
	if text == "" {
		// An empty text is valid for a setting without a default, and for a list such as cleanup.policy.
		return "", !in.IsSetByName(key) || slots[i].check(text, anyVersion) == nil
	}
	switch {
	case row.number(): // sizes, durations and counts lose their units: 7d becomes 604800000
		n, err := slots[i].number(text)
		if row.Kind == KindFraction {
			return textfmt.Decimal(n, 9), err == nil // n is in billionths
		}
		return strconv.FormatInt(n, 10), err == nil
	case row.Kind == KindFlag: // the input may have any letter case: TRUE becomes true
		flag, err := parseFlag(text)
		return strconv.FormatBool(flag), err == nil
	case row.Kind == KindWord: // one of a fixed set: createtime becomes CreateTime
		word, err := row.word(text)
		return word, err == nil
	case row.Kind == KindWords: // a list of such words, as in cleanup.policy
		var words []string
		for item := range textfmt.SplitList(text) {
			word, err := row.word(item)
			if err != nil {
				return "", false
			}
			words = append(words, word)
		}
		slices.Sort(words) // so "delete,compact" and "compact,delete" have the same value
		return strings.Join(slices.Compact(words), ","), true
	}
	return text, true // other kinds, such as free text, are returned as they are
}

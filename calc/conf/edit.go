package conf

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	kafkanames "github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Edit gives a value to a setting, for one topic or for all. Fixes, probes and doubts vary a scenario with edits, and loaded input
// is a list of them.
//
//	conf.RetentionMs.To(3 * units.Day).For("orders") // prints as orders:retention.ms=3d
//
// An edit has its value as the text that it prints, so a fix is tested exactly as the user will type it.
type Edit struct {
	// Topic is empty if the edit names none. A log directory can stand in its place, as in 2:/data/a:disk.
	Topic string
	// Key is that of a [Key], of a goal, of a broker's config or of a service's option.
	Key   string
	Value string
}

// To returns the edit that sets a value exactly.
func (k Key[T]) To(value T) Edit { return k.ToText(textOf(k.String(), value)) }

// ToText returns the edit that sets a value whose spelling matters, such as a size that was rounded up to the user's units.
func (k Key[T]) ToText(text string) Edit { return Edit{Key: k.String(), Value: text} }

// ReadEdit returns the edit of a key as users write it, with or without a topic. The empty topic of ":retention.ms" stays in the
// key, which is then unknown: an unset $TOPIC must not change all topics.
func ReadEdit(target, value string) Edit {
	if topic, key, _ := kafkanames.CutTopic(target); topic != "" {
		return Edit{topic, key, value}
	}
	return Edit{Key: target, Value: value}
}

// For returns the edit for one topic, or for all if the name is empty.
func (e Edit) For(topic string) Edit {
	e.Topic = topic
	return e
}

// Sets reports whether the edit has one of the keys, with or without a topic.
func (e Edit) Sets(keys ...ID) bool {
	return slices.ContainsFunc(keys, func(key ID) bool { return key.String() == e.Key })
}

// SetsUnnamed is [Edit.Sets] for an edit that names no topic.
func (e Edit) SetsUnnamed(keys ...ID) bool { return e.Topic == "" && e.Sets(keys...) }

// Reaches reports whether the edit names a topic, or none.
func (e Edit) Reaches(topic string) bool { return e.Topic == "" || e.Topic == topic }

// Replaces reports whether another edit has the same topic and the same key.
func (e Edit) Replaces(other Edit) bool { return e.Key == other.Key && e.Topic == other.Topic }

// Is is [Edit.SetsUnnamed] for keys outside the table of settings, such as those of the goals and of a service's options.
func (e Edit) Is(keys ...string) bool { return e.Topic == "" && slices.Contains(keys, e.Key) }

// Target returns the key as users write it, such as orders:retention.ms.
func (e Edit) Target() string { return kafkanames.WithTopic(e.Topic, e.Key) }

// String returns the edit as it stands on a command line.
func (e Edit) String() string { return e.Target() + "=" + e.Value }

// textOf writes a [Value] so that the parser of its key reads the same value. It is not generic, so the binary has it only once.
func textOf(key string, value any) string {
	switch value := value.(type) {
	case units.Millis:
		text := value.Text()
		if value < 0 { // such as -1 for no limit, which has no unit
			text = strconv.FormatInt(int64(value), 10)
		} else if key == TopicPeakHours.String() && strings.Trim(text, "0123456789") == "" {
			text += "ms" // a plain number would count hours
		}
		return text
	case units.Bytes:
		if value == -1 && (key == RecordKey.String() || key == RecordValue.String()) {
			return "null" //text:no
		} else if value < 0 {
			return strconv.FormatInt(int64(value), 10)
		}
		return value.Text()
	case Percent:
		return textfmt.Decimal(int64(value), 2) + "%"
	case Fraction:
		if value < 0 {
			return strconv.FormatInt(int64(value), 10)
		}
		return textfmt.Decimal(int64(value), 9)
	case units.Rate:
		return value.Text()
	case units.Ratio:
		compressed, uncompressed := value.Terms()
		if compressed > uncompressed { // both 4:1 and 1:4 mean that records shrink
			return textfmt.Decimal(intmath.MulDivUp(compressed, 1e9, uncompressed), 9)
		}
		return fmt.Sprintf("%d:%d", uncompressed, compressed)
	}
	return fmt.Sprint(value) // a count, a flag, a version, a policy, a word or a text
}

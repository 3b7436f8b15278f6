package report

import (
	"fmt"
	"math"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// Reading shows how a setting's text was parsed, such as "7 days · 604 800 000 ms". It returns "" if the text
// is invalid or needs no explanation.
func Reading(s *core.Setting, text string) string {
	trimmed := strings.ToLower(strings.TrimSpace(text))
	for _, n := range s.Names {
		if trimmed == n.Word && n.Value != units.Unlimited {
			return ""
		} else if trimmed == n.Word {
			trimmed = "-1"
		}
	}
	hasCodes := s.Min < 0 && (s.Kind == core.KindSize || s.Kind == core.KindLength || s.Kind == core.KindDuration)
	switch value := core.Parsed(s.Key, text); {
	case s.Kind == core.KindLength && (trimmed == "null" || trimmed == "none"):
		return ""
	case hasCodes && trimmed == "-1", value == units.Bytes(math.MaxInt64), value == units.Never: // Kafka has both for "no limit"
		return "unlimited" //text:yes
	case hasCodes && trimmed == "-2":
		return "same as total retention"
	default:
		return valueReading(value)
	}
}

// valueReading shows a result of [core.Kind.Parse].
func valueReading(value any) string {
	switch value := value.(type) {
	case units.Bytes:
		return both(value.String(), value.Exact())
	case units.Millis:
		return both(longSpan(value), value.Exact())
	case units.Rate:
		if value.Zero() {
			return ""
		}
		if value.Records() {
			return value.String()
		}
		return both(value.String(), Number(value.PerSecond())+space+"B/s")
	case fmt.Stringer: // a version or a ratio
		return value.String()
	}
	return ""
}

// both joins a readable form and an exact form, unless they are the same.
func both(easy, exact string) string {
	if easy == exact || strings.ReplaceAll(easy, " ", space) == exact {
		return exact
	}
	return strings.ReplaceAll(easy, " ", space) + " · " + exact
}

// longSpan formats a duration exactly, spelling out whole days: "7 days", "1 d 12 h", "5 min".
func longSpan(m units.Millis) string {
	if m >= units.Day && m%units.Day == 0 {
		if m == units.Day {
			return "1 day"
		}
		return Number(int64(m/units.Day)) + " days"
	}
	return clock(m, 1, true)
}

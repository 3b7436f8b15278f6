package report

import (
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
		if trimmed == n.Word && n.Value == units.Unlimited {
			trimmed = "-1"
		}
	}
	switch s.Kind {
	case core.KindSize, core.KindLength:
		return sizeReading(s, trimmed, text)
	case core.KindDuration:
		return durationReading(s, trimmed, text)
	case core.KindRate:
		r, err := units.ParseRate(text)
		if err != nil || r.Zero() {
			return ""
		}
		if r.Records() {
			return r.String()
		}
		return both(r.String(), Number(r.PerSecond())+space+"B/s")
	case core.KindVersion:
		v, err := units.ParseVersion(text)
		if err != nil {
			return ""
		}
		return v.String()
	case core.KindRatio:
		r, err := units.ParseRatio(text)
		if err != nil {
			return ""
		}
		return r.String()
	}
	return ""
}

func sizeReading(s *core.Setting, trimmed, text string) string {
	switch {
	case s.Kind == core.KindLength && (trimmed == "null" || trimmed == "none"):
		return ""
	case trimmed == "-1" && s.Min < 0:
		return "unlimited" //text:yes
	case trimmed == "-2" && s.Min < 0:
		return "same as total retention"
	}
	b, err := units.ParseBytes(text)
	if err != nil {
		return ""
	}
	if b == math.MaxInt64 { // Kafka's default for "no limit"
		return "unlimited" //text:yes
	}
	return both(b.String(), b.Exact())
}

func durationReading(s *core.Setting, trimmed, text string) string {
	switch {
	case trimmed == "-1" && s.Min < 0:
		return "unlimited" //text:yes
	case trimmed == "-2" && s.Min < 0:
		return "same as total retention"
	}
	for _, n := range s.Names {
		if trimmed == n.Word {
			return ""
		}
	}
	m, err := units.ParseMillis(text)
	switch {
	case err != nil:
		return ""
	case m == units.Never:
		return "unlimited" //text:yes
	}
	return both(longSpan(m), m.Exact())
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

// Package link reads and writes the URL fragment that holds the page's whole input, such as
// #v=1&retention.ms=7d&produce=5MiB/s. A fragment never reaches a server.
//
// Links are permanent: app/testdata/links pins the meaning of every form that was ever released.
package link

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/provider"
)

const (
	version = 1

	// MaxSize is the length in bytes of the longest fragment that is read.
	MaxSize = 64 << 10

	// broken replaces an incomplete escape before Go sees the address. See web/program.js.
	broken = "\ufffd"

	maxProblems = 8
)

// State is the content of a link. Invalid values and unknown keys are kept.
type State struct {
	Settings core.Input
	Options  Pairs
}

// migration converts the pairs of a link to the next version of the format.
type migration func(Pairs) Pairs

// migrations[i] converts version i+1 to i+2. Renaming a key or changing a default needs a new version.
var migrations = [version - 1]migration{}

// IsScenario reports whether a fragment is a link, and not the name of an element of the page.
func IsScenario(fragment string) bool {
	fragment = strings.TrimPrefix(fragment, "#")
	return fragment == "" || strings.Contains(fragment, "=")
}

// Parse reads a fragment, with or without its #. Each problem is a full sentence.
func Parse(fragment string) (s State, problems []string) {
	fragment = strings.TrimPrefix(fragment, "#")
	if len(fragment) > MaxSize {
		return s, []string{fmt.Sprintf("This link was not opened: it has %d bytes, and the limit is %d.", len(fragment), MaxSize)}
	}
	pairs, from, problems := decode(fragment)
	seen := map[string]bool{}
	for _, p := range WithKeys(migrate(pairs, from, migrations[:])) {
		if seen[p.Key] {
			problems = append(problems, fmt.Sprintf("The link sets “%s” twice. The last value is used.", quote(p.Key)))
		}
		seen[p.Key] = true
		if IsOption(p.Key) {
			s.Options = s.Options.With(p.Key, p.Value)
		} else {
			_ = s.Settings.Set(provider.KafkasName(p.Key), p.Value) // the form reports invalid values
		}
	}
	return s.withEnteredCluster().withOneList(), problems[:min(len(problems), maxProblems)]
}

func migrate(pairs Pairs, from int, steps []migration) Pairs {
	for ; from <= len(steps); from++ {
		pairs = steps[from-1](pairs)
	}
	return pairs
}

// Decode is the inverse of [Encode].
func Decode(fragment string) Pairs {
	pairs, _, _ := decode(fragment)
	return pairs
}

// decode returns the pairs of a fragment and its format version, which is 1 if it has none.
func decode(fragment string) (pairs Pairs, from int, problems []string) {
	from = 1
	complain := func(format string, args ...any) { problems = append(problems, fmt.Sprintf(format, args...)) }
	for pair := range strings.SplitSeq(fragment, "&") {
		if pair = strings.TrimPrefix(pair, "amp;"); pair == "" { // amp; is left by copying from HTML source
			continue
		}
		key, value, found := strings.Cut(pair, "=")
		key, keyOK := unescape(key)
		value, valueOK := unescape(value)
		switch {
		case !found:
			complain("The link has no value for “%s”. It may be truncated.", quote(key))
		case !keyOK || !valueOK || strings.Contains(key+value, broken):
			complain("The link is damaged at “%s”. That part is ignored.", quote(strings.ReplaceAll(pair, "%EF%BF%BD", "…")))
		case key == "v":
			n, err := strconv.Atoi(value)
			if err != nil || n < 1 {
				complain("The link has the version “%s”, which is not a number greater than 0.", quote(value))
				continue
			}
			if from = n; n > version {
				complain("This link has version %d, but this page reads version %d. Reload to update the page.", n, version)
			}
		default:
			pairs = append(pairs, core.Pair{Key: key, Value: Unpack(key, value)})
		}
	}
	return pairs, from, problems
}

// KeepsDefault reports whether setting key to its default differs from leaving it unset. That is so
// for the inputs that are otherwise listed as assumed, when a service has its own defaults or a plan
// has a value for all topics, and for a retention, whose absence selects the topic to solve for.
func (s State) KeepsDefault(key string) bool {
	row, _, _ := core.SettingOf(key)
	return row.Own || key == "partitions" || key == "replication.factor" || s.Options.Get(Service) != "" ||
		slices.Contains(strings.Split(s.Options.Get(Unknown), ","), key) ||
		Decode(s.Options.Get(allTopics)).Get(key) != "" ||
		s.Options.Get(SolveFor) == "retention" && (key == "retention.ms" || key == "local.retention.ms")
}

var settings = core.Settings()

// Pairs returns the settings that the link must contain.
func (s State) Pairs() (pairs Pairs) {
	listed := map[string]bool{}
	for key, value := range s.Settings.Changed() {
		pairs, listed[key] = append(pairs, core.Pair{Key: key, Value: value}), true
	}
	for i := range settings {
		key := settings[i].Key
		if value, given := s.Settings.Given(key); given && !listed[key] && s.KeepsDefault(key) {
			pairs = append(pairs, core.Pair{Key: key, Value: value})
		}
	}
	return pairs
}

// Entered returns all settings that the user entered. Unlike [State.Pairs], it keeps those that equal Kafka's default: the
// brokers may have another one, so an export must include them.
func (s State) Entered() Pairs {
	pairs := s.Pairs()
	for i := range settings {
		key := settings[i].Key
		if value, given := s.Settings.Given(key); given && len(pairs.Only(key)) == 0 {
			pairs = append(pairs, core.Pair{Key: key, Value: value})
		}
	}
	return pairs
}

// Contents is the part of a cluster that a link can hold.
type Contents struct {
	Topics   []FurtherTopic
	Shared   Pairs    // settings and options for all topics
	Warnings []string // name what was left out
}

// UnknownReason explains why a setting in [Unknown] has Kafka's default.
const UnknownReason = "The pasted files do not show this setting, so Kafka's default is used."

// MarkUnknown marks the settings that the source of a pasted topic did not show. origins are its [PasteKeys].
func MarkUnknown(in *core.Input, origins Pairs) {
	for key := range strings.SplitSeq(origins.Get(Unknown), ",") {
		in.MarkUnknown(key, UnknownReason)
	}
}

// Input returns the input with the given settings.
func Input(settings Pairs) core.Input { return core.InputOf(settings.Edits()) }

// With returns the state with an option changed.
func (s State) With(option, value string) State {
	s.Options = s.Options.With(option, value)
	return s.withOneList()
}

// withEnteredCluster makes the Cluster view of a link that was written by hand show its topics, and not the example. The page
// has set [ClusterSource] in that case for as long as these keys exist.
func (s State) withEnteredCluster() State {
	hasLoad := len(s.Entered().Only("topic.produce", "topic.size", "partition.size"))+len(s.Options.Only(MoreTopics)) > 0
	if s.Options.Get(View) == ClusterView && hasLoad && !s.editsExample() && s.Options.Get(ClusterSource) == "" {
		s.Options = s.Options.With(ClusterSource, FromScenario)
	}
	return s
}

// withOneList makes the Cluster view's topics further topics if that view shows the scenario.
func (s State) withOneList() State {
	if s.Options.Get(ClusterSource) == FromScenario && s.Options.Get(ClusterTopics) != "" {
		return s.ShareTopics(ClusterList)
	}
	return s
}

// String returns the fragment without #. It is empty for the defaults.
func (s State) String() string { return Encode(slices.Concat(s.Options, s.Pairs())) }

// Encode returns the fragment that holds pairs.
func Encode(pairs Pairs) string {
	if len(pairs) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("v=" + strconv.Itoa(version))
	for _, p := range pairs {
		b.WriteString("&" + escape(p.Key) + "=" + escape(Pack(p.Key, p.Value)))
	}
	return b.String()
}

// escape escapes only what a fragment or a pair cannot hold, which keeps links readable.
func escape(text string) string { return textfmt.PercentEncode(text, "-._~!$'()*,;:@/?+") }

// unescape returns text unchanged and false if an escape is incomplete or the result is not UTF-8.
func unescape(text string) (string, bool) {
	pieces := strings.Split(text, "%")
	plain := []byte(pieces[0])
	for _, piece := range pieces[1:] {
		b, err := hex.DecodeString(piece[:min(len(piece), 2)])
		if err != nil || len(b) == 0 {
			return text, false
		}
		plain = append(append(plain, b...), piece[2:]...)
	}
	if !utf8.Valid(plain) {
		return text, false
	}
	return string(plain), true
}

// quote prepares a part of a link for a message.
func quote(text string) string { return core.Printable(textfmt.Clip(text, 40)) }

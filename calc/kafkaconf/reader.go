package kafkaconf

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// reader collects a result. It limits the number of messages, because a large paste can cause millions.
type reader struct {
	options          Options
	result           Result
	warned           int
	searches         int // for keys that resemble an unknown one
	skipped          tally
	foreign          tally           // settings of other programs whose keys are not shown
	inSecret         bool            // the previous entry was a secret, or may have been part of one
	ignored          map[string]bool // storage keys that have a warning
	explainedTiering bool            // a warning has the advice on Confluent Tiered Storage
	fields           map[string]keyFields
	bounds           map[boundsOf]string
	evidence         versionEvidence
	inferred         bool // the version is inferred from the evidence of an earlier pass
}

const (
	maxWarnings    = 100
	maxSuggestions = 2000
	maxRejected    = 1000
	noticesPerKind = 5 // lines listed for each kind of problem; the rest are counted
)

func newReader(format Format, options Options) *reader {
	return &reader{
		options: options, result: Result{Format: format}, evidence: newVersionEvidence(),
		ignored: map[string]bool{}, fields: map[string]keyFields{}, bounds: map[boundsOf]string{},
	}
}

// linesPerYield lines take a few milliseconds in a browser.
const linesPerYield = 128

func (r *reader) yield(count int) {
	if count%linesPerYield == 0 && r.options.Yield != nil {
		r.options.Yield()
	}
}

func (r *reader) tooManyTopics() bool { return len(r.result.Read.Topics) > maxTopics }

// lines yields the lines of normalized text, without their line ends. It stops early if there are too many topics.
func (r *reader) lines(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		n := 0
		for line := range strings.Lines(text) {
			n++
			r.yield(n)
			if r.tooManyTopics() || !yield(strings.TrimSuffix(line, "\n")) {
				return
			}
		}
	}
}

// quoted and clipped are text from the file as arguments of a message. They are redacted only if the message is kept.
type (
	quoted  string
	clipped string
)

func (q quoted) String() string  { return Quote(string(q)) }
func (c clipped) String() string { return core.Printable(textfmt.Clip(string(c), 80)) }

func (r *reader) warn(effect Effect, line int, format string, args ...any) {
	r.notice(Notice{Line: int64(line), Effect: effect}, format, args...)
}

// warnOf warns about a setting.
func (r *reader) warnOf(effect Effect, g given, format string, args ...any) {
	r.notice(Notice{Line: int64(g.line), Key: g.key, Subject: g.topic, Effect: effect}, format, args...)
}

// notice adds a warning with a text.
func (r *reader) notice(n Notice, format string, args ...any) {
	if r.warned++; r.warned <= maxWarnings {
		n.Text = fmt.Sprintf(format, args...)
		r.result.Warnings = append(r.result.Warnings, n)
	}
}

// warnDuplicate warns of a key that is set twice.
func (r *reader) warnDuplicate(n Notice, g given, before string, line int) {
	n.Line = int64(g.line)
	r.notice(n, "duplicate key %s: this value replaces %s from line %d", g, quoted(javaTrim(before)), line)
}

// override returns a notice, without a text, that one of two values of a setting is used.
func override(line int, topic, key, used, unused string) Notice {
	return Notice{Line: int64(line), Key: key, Subject: topic, Effect: EffectOfOverride(key, used, unused)}
}

// full reports whether further warnings are only counted.
func (r *reader) full() bool { return r.warned >= maxWarnings }

func (r *reader) note(line int, format string, args ...any) {
	if len(r.result.Notes) < maxWarnings {
		r.result.Notes = append(r.result.Notes, Notice{Line: int64(line), Text: fmt.Sprintf(format, args...), Effect: Harmless})
	}
}

// skip records a line that was not understood. Its text is never quoted: it may be the rest of a wrapped secret.
func (r *reader) skip(line int) { r.skipped.add(int64(line)) }

func (r *reader) reject(key, value string) {
	if r.result.Rejected == nil {
		r.result.Rejected = map[string]string{}
	}
	if len(r.result.Rejected) < maxRejected {
		r.result.Rejected[key] = value
	}
}

// version returns the version whose bounds apply.
func (r *reader) version() units.Version { return cmp.Or(r.options.Version, defaultVersion()) }

func (r *reader) finish() *Result {
	warnings := r.result.Warnings
	if t := r.skipped; t.count > 0 {
		text := "skipped an unrecognized line; if it continues the line above, join the wrapped lines"
		if t.count > 1 {
			text = fmt.Sprintf("skipped %s unrecognized lines (%s); if they continue other lines, join the wrapped lines", textfmt.Number(t.count), t)
		}
		warnings = append(warnings, Notice{Line: t.lines[0], Text: text, Effect: Incomplete})
	}
	if t := r.foreign; t.count > 0 {
		warnings = append(warnings, Notice{Line: t.lines[0], Text: fmt.Sprintf("unknown settings are ignored (lines: %s)", t), Effect: Harmless})
	}
	stable.Sort(warnings, func(a, b Notice) int { return cmp.Compare(a.Line, b.Line) })
	stable.Sort(r.result.Refused, func(a, b Refusal) int { return cmp.Compare(a.Line, b.Line) })
	if more := r.warned - maxWarnings; more > 0 {
		warnings = append(warnings, Notice{Text: textfmt.Count(more, "more warning is not shown", "more warnings are not shown"), Effect: Incomplete})
	}
	r.result.Warnings = warnings
	return &r.result
}

// nothingRead returns the error for a file without content. The first warnings usually name the cause.
func (r *reader) nothingRead(problem string) error {
	warnings := r.finish().Warnings
	for _, w := range warnings[:min(len(warnings), noticesPerKind)] {
		problem += " (" + w.String() + ")"
	}
	return errors.New(problem)
}

// tally counts the lines that have one kind of problem, and keeps the first few.
type tally struct {
	count  int64
	lines  []int64
	sample string // text from the first line, for traffic series
}

func (t *tally) add(line int64) {
	if t.count++; len(t.lines) < noticesPerKind {
		t.lines = append(t.lines, line)
	}
}

// String lists the line numbers.
func (t tally) String() string {
	var numbers []string
	for _, line := range t.lines {
		numbers = append(numbers, strconv.FormatInt(line, 10))
	}
	if t.count > int64(len(t.lines)) {
		numbers = append(numbers, "…")
	}
	return strings.Join(numbers, ", ")
}

// settingList holds settings in the order in which their keys first appear.
type settingList struct {
	all    []given
	places map[string]int
}

// put adds a setting, or replaces and returns the one with the same key.
func (l *settingList) put(g given) (before given, replaced bool) {
	if i, ok := l.places[g.key]; ok {
		before, l.all[i] = l.all[i], g
		return before, true
	}
	if l.places == nil {
		l.places = map[string]int{}
	}
	l.places[g.key] = len(l.all)
	l.all = append(l.all, g)
	return given{}, false
}

func (l *settingList) get(key string) (given, bool) {
	if i, ok := l.places[key]; ok {
		return l.all[i], true
	}
	return given{}, false
}

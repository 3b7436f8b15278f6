package scenario

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// field is the text of a form field, with the name under which its problem is reported.
type field struct{ name, text string }

func (f *form) option(key string) field {
	return field{key, strings.TrimSpace(f.options.Get(key))}
}

func (f *form) fail(at field, format string, args ...any) {
	if !slices.ContainsFunc(f.problems, func(p FormProblem) bool { return p.Field == at.name }) {
		f.problems = append(f.problems, FormProblem{Field: at.name, Text: fmt.Sprintf(format, args...)})
	}
}

func (f *form) check(at field, err error) {
	if n := len(f.problems); err != nil {
		if f.fail(at, "%s", err); len(f.problems) > n {
			f.problems[n].Cause = err
		}
	}
}

func quote(text string) string { return core.Printable(textfmt.Clip(text, 40)) }

func (f *form) integer(at field, low, high int64) int64 {
	n, err := units.ParseCount(at.text)
	if err != nil || n < low || n > high {
		f.fail(at, "“%s” is not a whole number from %s to %s.", quote(at.text), textfmt.Number(low), textfmt.Number(high))
		return low
	}
	return n
}

func (f *form) broker(at field) int32 { return int32(f.integer(at, 0, math.MaxInt32)) }

// size returns 0 for an empty field.
func (f *form) size(at field) units.Bytes {
	if at.text == "" {
		return 0
	}
	size, err := units.ParseBytes(at.text)
	f.check(at, err)
	return size
}

func (f *form) rate(at field) units.Rate {
	rate, err := units.ParseRate(at.text)
	f.check(at, err)
	return rate
}

// throttle returns 0, which means no throttle, for an empty field.
func (f *form) throttle(at field) units.ByteRate {
	if at.text == "" {
		return 0
	}
	rate := units.ByteRate(f.rate(at).PerSecond())
	if rate == 0 {
		f.fail(at, "The throttle must be at least 1 B/s.")
	}
	return rate
}

func (f *form) required(at field) string {
	if at.text == "" {
		f.fail(at, "A name or path is missing.")
	}
	return at.text
}

func (f *form) partition(at field) placement.Partition {
	p, ok := placement.ParsePartition(at.text)
	if !ok {
		f.fail(at, "“%s” is not a partition. Enter a value such as orders-0.", quote(at.text))
	}
	return p
}

func (f *form) settings(at field) []core.Pair {
	pairs := link.WordPairs(at.text)
	for _, p := range pairs {
		if cluster.OwnKey(p.Key) {
			f.fail(at, "%s cannot be set here.", p.Key)
		}
		f.check(at, new(core.Input).Set(p.Key, p.Value))
	}
	return pairs
}

// Package brief decides the verdict of an answer, and writes its first screen. A question states its facts as a [Draft].
// The terminal, Markdown, the cards and the page show the [Brief] of it, and decide nothing themselves.
package brief

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/output/layout"
)

// The statuses.
const (
	OK      = "ok"
	Tight   = "tight"   // a disk peaks above max.disk.usage, or a service advises against the input
	Unknown = "unknown" // nothing is known to fail, but missing input could make it fail
	Fails   = "fails"   // a disk fills up, a service rejects the input, data is at risk, or nothing fits
)

// Worst returns the worst of some statuses. "" counts as [OK].
func Worst(statuses ...string) string {
	for _, status := range [...]string{Fails, Unknown, Tight} {
		if slices.Contains(statuses, status) {
			return status
		}
	}
	return OK
}

// Limit is max.disk.usage in hundredths of a percent.
type Limit int64

// Of returns the most that a disk of some size may hold.
func (l Limit) Of(size calc.Bytes) calc.Bytes {
	return calc.Bytes(intmath.MulDiv(int64(size), int64(l), 10_000))
}

// Disk returns the smallest disk on which a peak is within the limit.
func (l Limit) Disk(peak calc.Bytes) calc.Bytes {
	return max(calc.Bytes(intmath.MulDivUp(int64(peak), 10_000, int64(l))), intmath.Add(peak, 1))
}

// Status returns the status of a disk. A size of 0 is unknown, and is never exceeded.
func (l Limit) Status(peak, size calc.Bytes) string {
	switch {
	case size == 0:
		return OK
	case peak >= size:
		return Fails
	case peak > l.Of(size):
		return Tight
	}
	return OK
}

// String returns the limit as a percentage, such as "80 %".
func (l Limit) String() string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%02d", l/100, l%100), "0"), ".") + " %"
}

// Bar is the usage of one disk, or of the fullest disk in one case.
type Bar struct {
	Label      string
	Used, Peak calc.Bytes // Used is the measured usage, or 0
	Size       calc.Bytes // 0 if unknown
	Note       string     // such as "full in 22 h"
	Aside      bool       // it is shown for comparison, and does not decide the status
	Status     string     // set by [Draft.Brief], unless the question has set a worse one
}

// Fix is a change that has been simulated.
type Fix struct {
	Settings       []string // as key=value
	Effect         string   // such as "peaks at 79 %"
	DeletesRecords bool
}

// Step is a flag, a setting or a command, and what it is for.
type Step struct{ Type, For string }

// Item is a step with its commands.
type Item struct {
	Title, Text string
	Commands    []string
}

// Draft is what a question has found, as if its input were complete.
type Draft struct {
	// Status is for everything that no bar shows, such as a rejected topic. It is never Unknown: add a gap instead.
	Status   string
	Headline string
	// Known is what holds whatever the gaps hide, such as "the fullest disk needs at least 40 %". It may be "".
	Known    string
	Cost     string // a clause that ends the headline, or ""
	Question string
	WhatIf   []string // settings that replace measured ones, as key=value

	Limit     Limit
	Units     format.Units
	BarsTitle string
	Bars      []Bar // the most urgent first

	Cause    string
	Findings []string // those that need no assumption first
	Fixes    []Fix    // the smallest change that removes the cause first

	Gaps []gap.Gap
	// Ignores are the subjects that the verdict does not depend on, such as the capacity if the question is to find it.
	Ignores gap.Subject
	Unused  []string // keys that were specified, and that the question does not use

	// The rest is only for the first screen of a terminal.
	WayOut   []Item       // out of a failure, in order; it leads the screen
	Appendix string       // what was asked for in addition; it follows the screen
	Figures  layout.Table // below the bars, without a header
	Extra    string       // lines that are shown if there is room, such as a chart
	Assumed  []calc.Assumption
	Source   string // of the rule that decides
	Next     []Step
}

// Brief is a draft with its final status and headline.
type Brief struct {
	Draft
	Deciding int // the number of leading gaps that can turn the verdict
}

// Brief decides the status. If a gap can turn the verdict, the status is Unknown and the headline says what is missing.
func (d Draft) Brief() *Brief {
	b := &Brief{Draft: d}
	b.Status, b.Bars, b.Gaps = Worst(d.Status), slices.Clone(d.Bars), nil
	for i := range b.Bars {
		bar := &b.Bars[i]
		if bar.Status = Worst(bar.Status, d.Limit.Status(max(bar.Used, bar.Peak), bar.Size)); !bar.Aside {
			b.Status = Worst(b.Status, bar.Status)
		}
	}
	var harmless []gap.Gap
	for _, g := range d.Gaps {
		switch {
		case slices.Contains(b.Gaps, g) || slices.Contains(harmless, g):
		case b.canTurn(g, d.Gaps):
			b.Gaps = append(b.Gaps, g)
		default:
			harmless = append(harmless, g)
		}
	}
	if b.Deciding = len(b.Gaps); b.Deciding > 0 {
		b.Status, b.Headline = Unknown, unknownHeadline(b.Gaps)
		both := b.Headline + ": " + d.Known
		if slices.ContainsFunc(d.Bars, func(bar Bar) bool { return d.Limit.Status(bar.Used, bar.Size) != OK }) { // that is urgent whatever is missing
			both = fmt.Sprintf("%s; the rest is u%s", strings.TrimSuffix(format.Sentence(d.Known), "."), b.Headline[1:])
		}
		if d.Known != "" && fits(both) {
			b.Headline = both
		} else if d.Known != "" {
			b.Cause = strings.TrimSpace(format.Sentence(d.Known) + " " + b.Cause)
		}
	}
	b.Gaps = append(b.Gaps, harmless...)
	if d.WhatIf != nil {
		changes := strings.Join(d.WhatIf, " ")
		if len(changes) > layout.Columns*2/3 {
			b.Question += "; " + fmt.Sprintf("what if %s", changes)
			changes = textfmt.Count(len(d.WhatIf), "changed setting", "changed settings")
		}
		b.Headline = fmt.Sprintf("With %s (what-if): %s", changes, b.Headline)
	}
	// Whole sentences that do not fit move below the bars.
	for end := strings.LastIndex(b.Headline, ". "); end > 0 && !fits(b.Headline); end = strings.LastIndex(b.Headline, ". ") {
		b.Headline, b.Cause = b.Headline[:end], strings.TrimSpace(b.Headline[end+2:]+". "+b.Cause)
	}
	if both := b.Headline + "; " + d.Cost; d.Cost != "" && fits(both) {
		b.Headline = both
	} else if d.Cost != "" {
		b.Cause = strings.TrimSpace(b.Cause + " " + format.Sentence(d.Cost))
	}
	b.Headline, b.Question = within(b.Headline, 2), within(b.Question, 3)
	return b
}

// canTurn reports whether the input that a gap lacks could change the status between failing and not failing.
func (b *Brief) canTurn(g gap.Gap, all []gap.Gap) bool {
	switch {
	case g.About != 0 && g.About&^b.Ignores == 0:
		return false
	case b.Status == Fails:
		return g.MayExcuse
	case g.AtMost == 0:
		return true
	}
	var hidden calc.Bytes
	for _, other := range all {
		hidden = intmath.Add(hidden, other.AtMost)
	}
	return slices.ContainsFunc(b.Bars, func(bar Bar) bool {
		return !bar.Aside && b.Limit.Status(intmath.Add(max(bar.Used, bar.Peak), hidden), bar.Size) == Fails
	})
}

func unknownHeadline(gaps []gap.Gap) string {
	missing := gaps[0].Missing
	if len(gaps) == 2 {
		missing = textfmt.And([]string{missing, gaps[1].Missing})
	} else if len(gaps) > 2 {
		missing = fmt.Sprintf("%s and %d more inputs", missing, len(gaps)-1)
	}
	return fmt.Sprintf("Unknown without %s", missing)
}

func fits(headline string) bool { return within(headline, 2) == within(headline, 3) }

// within returns text with plain spaces, shortened to some lines of a terminal.
func within(text string, lines int) string {
	text = strings.Join(strings.Fields(calc.Printable(text)), " ")
	for n := min(utf8.RuneCountInString(text), lines*layout.Columns); ; n-- {
		if short := textfmt.Clip(text, cmp.Or(n, 1)); strings.Count(format.Wrap(short, "", ""), "\n") <= lines {
			return short
		}
	}
}

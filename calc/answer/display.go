package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// This file has what a screen or a picture needs beside the brief: its sign, its units, and the marks in its sentences.

// Sign returns the status whose sign and colour stand beside the headline, on the page and in a picture. It is "" for an answer that judges
// nothing. An answer that deletes records gets no tick, although its status may be [StatusOK].
func (a *Answer) Sign() string {
	b := a.Brief()
	isJudged := func(bar Bar) bool { return bar.Size > 0 && (!bar.Aside || !a.isSize()) } // a service judges its reservation
	isAboveLimit := func(bar Bar) bool { return bar.Size > 0 && !bar.Aside && bar.Used > a.UsageLimit(bar.Size) }
	isAccepted := func(row provider.Row) bool { return row.Verdict.Effect == provider.Accepted }
	service, isService := a.result.(*serviceResult)
	metadata, isMetadata := a.result.(*metadataResult)
	hasRules := isService || isMetadata && metadata.finding != nil
	switch {
	case isService && slices.ContainsFunc(service.rules.Rows, isAccepted): // each service has its own sign
		return ""
	case b.Status == StatusFails:
		return StatusFails
	case len(b.Shortened) > 0 || b.Tried != nil && b.Tried.Loss != "" || b.Status == StatusOK && a.brief().NeedsNewTopic():
		return StatusTight
	case b.Status == StatusUnknown && slices.ContainsFunc(b.Bars, isAboveLimit): // that was measured, whatever else is missing
		return StatusTight
	case b.Status == StatusOK && !hasRules && !slices.ContainsFunc(b.Bars, isJudged):
		return ""
	}
	return b.Status
}

// CauseIsCost reports whether [Brief.Cause] only states the cost, so that it needs no warning sign.
func (a *Answer) CauseIsCost() bool { return a.brief().CauseIsCost() }

// EvenedOut returns the best level that moves between today's disks can reach, and the size of that disk. Both are 0 unless the
// answer states that level.
func (a *Answer) EvenedOut() (peak, size units.Bytes) {
	if e := a.brief().Evened; e != nil && e.Best.Peak < e.Best.SizeAtPeak() {
		return e.Best.Peak, e.Best.SizeAtPeak()
	}
	return 0, 0
}

// Span is a piece of a sentence. At most one of its marks is set.
type Span struct {
	Text   string
	Figure bool // a number with its unit, or a date
	Key    bool // a setting or an option of a service, with or without its value
	// Argument is the flag or the key of something that only the CLI accepts, such as --free for "--free SIZE".
	Argument string
}

// Marks divides a sentence of an answer into spans, for a display that stresses figures and keys, or that has no command line.
func Marks(sentence string) (spans []Span) {
	isKey := func(key string) bool {
		_, _, isSetting := core.SettingOf(key)
		_, isOption := provider.OptionOf(key)
		return isSetting || isOption || key == cluster.InKey || key == cluster.RestoreKey
	}
	for _, span := range layout.Marks(sentence, isKey) {
		spans = append(spans, Span(span))
	}
	return spans
}

// Units formats figures as the text of an answer does. The zero value has binary units.
type Units struct{ sizes format.Sizes }

// UnitsOf returns the units of a simulated topic: decimal for a disk of 8TB, and binary for 8TiB. Without a disk, they are
// those of its measured size or its throughput, or else binary.
func UnitsOf(a *core.Answer) Units {
	disk, _ := a.Scenario.Disk()
	return Units{format.SizesOf(disk, a.Scenario.Input().Given)}
}

// OnStorage returns the units in which the storage of an instance was specified, or u if its size does not tell.
func (u Units) OnStorage(size units.Bytes) Units {
	return Units{format.Sizes{Units: format.UnitsOf(size, u.sizes.Units), HasDisk: true}}
}

// Size formats a size with three digits, such as "6.51 TB".
func (u Units) Size(b units.Bytes) string { return u.sizes.Size(b) }

// Range formats two sizes in a common unit, with enough digits to show their difference.
func (u Units) Range(low, high units.Bytes) (numbers, unit string) { return u.sizes.Range(low, high) }

// Percent formats part/whole as a whole percentage, such as "81 %". Only a part that equals the whole is 100 %.
func Percent(part, whole units.Bytes) string { return format.Share(part, whole) }

// NewLook is like [report.NewLook], but the files and segments at each time are described in the answer's units.
func NewLook(a *core.Answer) *report.Look { return UnitsOf(a).Look(a) }

// Units returns the units of the answer's [Brief].
func (a *Answer) Units() Units { return Units{format.Sizes{Units: a.brief().Units, HasDisk: true}} }

// UsageLimit returns the most that a disk of some size may hold under max.disk.usage.
func (a *Answer) UsageLimit(size units.Bytes) units.Bytes { return a.brief().Limit.Of(size) }

package curveview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/picture/diskview"
	"github.com/partsize/partsize/calc/units"
)

// This file names the lines, the curves and the bars, and words the readout.

func (o *outlook) hasLimit() bool {
	return 0 < o.limit && o.limit < o.size() && (o.Threshold == 0 || o.limit < o.Threshold-o.size()/200)
}

// markLines marks the size of the disk or the threshold of its service, and its usage limit.
func (o *outlook) markLines() {
	if o.size() == 0 {
		return
	}
	names := o.ceilingNames()
	if o.FullLater != "" && o.Stages == nil { // the axis of an event does not lead there
		o.say(o.fullLater())
		if !o.datesChangedCurve() {
			names = slices.Insert(names, 0, fmt.Sprintf("%s, after %s", names[0], format.SpellOut(o.FullLater)))
		}
	}
	o.mark(chart.Mark{Kind: chart.SizeLine, Level: cmp.Or(o.Threshold, o.size()), Rank: chart.Essential}, "", names...)
	if o.hasLimit() {
		o.mark(chart.Mark{Kind: chart.LimitLine, Level: o.limit, Rank: chart.Usual}, "", fmt.Sprintf("%s limit", format.Share(o.limit, o.size())))
	}
	if !o.isEnlarged() {
		return
	}
	today := func(size units.Bytes, long, short string) {
		if size > 0 && usage.Differ(size, o.size()) {
			o.mark(chart.Mark{Kind: chart.TodayLine, Level: size, Rank: chart.Usual}, "", long, short)
		}
	}
	size := cmp.Or(o.Enlarged.Today, o.Today.Size)
	text := format.Disk(o.units, size)
	today(size, fmt.Sprintf("Today's disks: %s", text), fmt.Sprintf("Today: %s", text))
	if o.Today.Size != size {
		today(o.Today.Size, fmt.Sprintf("Today's maximum: %s", format.Disk(o.units, o.Today.Size)), "Old maximum")
	}
}

func (o *outlook) fullLater() string {
	return fmt.Sprintf("%s after %s", cmp.Or(o.Action, "Full"), o.FullLater)
}

// datesChangedCurve reports whether a date beyond the axis is only that of the change, so that it stands with the name of its curve. After a
// peak on the same disks, the curves may be one again.
func (o *outlook) datesChangedCurve() bool {
	return o.FullLater != "" && o.IsChange && o.Stages == nil && !o.isTimeless() && (o.isResized() || o.peakAt() == 0)
}

// isResized reports whether the top line stands for two sizes, today's and the changed one.
func (o *outlook) isResized() bool {
	return o.Today.Size > 0 && !o.isEnlarged() && format.Disk(o.units, o.Today.Size) != format.Disk(o.units, o.size())
}

// ceilingNames name the size of the disk, or the threshold as a share of that. The longest comes first.
func (o *outlook) ceilingNames() []string {
	size := o.disk.SizeText
	if size == "" || o.OwnSize {
		size = format.Disk(o.units, o.size())
	}
	switch share := format.Share(o.Threshold, o.size()); {
	case o.Threshold > 0:
		return []string{fmt.Sprintf("%s at %s of %s", o.Action, share, size), fmt.Sprintf("%s at %s", o.Action, share)}
	case o.Enlarged.Changed > 0 || o.FullLevel > 0:
		return []string{fmt.Sprintf("Maximum: %s", size)}
	case o.showsSeveralSizes():
		return []string{"Full"}
	case o.isResized():
		return []string{fmt.Sprintf("Full: %s → %s", format.Disk(o.units, o.Today.Size), size), "Full"}
	}
	return []string{fmt.Sprintf("Full: %s", size)}
}

// outcome says at which level the usage ends. It is "" if a date or a peak says more.
func (o *outlook) outcome() string {
	level := o.changedText(o.Settled)
	switch isFull := o.FullAt != units.Never; {
	case o.Stages != nil, o.SettlesAt == units.Never && isFull && (o.Rises || !o.IsChange || o.IsObserved), o.SettlesAt == units.Never && o.Overshoots:
		return ""
	case o.SettlesAt == units.Never:
		if level = o.drawn.Percent; o.OwnSize || level == "" {
			level = o.changedText(o.Peak)
		}
		if o.Peak > o.size() && o.size() > 0 && o.Rises {
			return ""
		} else if isFull {
			return fmt.Sprintf("would reach %s", level)
		}
		return fmt.Sprintf("reaches %s", level)
	case isFull && !o.IsChange:
		return ""
	case isFull && o.Overshoots && o.PeakAt > o.End:
		return fmt.Sprintf("would reach %s", o.changedText(o.Peak))
	case isFull && o.Overshoots:
		return fmt.Sprintf("would end at %s", level)
	case isFull:
		return fmt.Sprintf("would reach %s", level)
	case o.SettlesAt == 0 && o.shortLevelText(o.Settled, cmp.Or(o.Enlarged.Changed, o.size())) == o.todayText():
		return fmt.Sprintf("stays at %s", level)
	}
	return fmt.Sprintf("settles at %s", level)
}

func (o *outlook) sayOutcome(words string) {
	if words != "" && o.IsChange {
		o.say(fmt.Sprintf("With the change, it %s", words))
	} else if words != "" {
		o.say(fmt.Sprintf("Without a change, it %s", words))
	}
}

// noteOfRow returns what a row of the answer says about its rise, or "". With autoscaling, that is a share of another disk than the axis has.
func (o *outlook) noteOfRow(row int) string {
	if row >= len(o.rows) || o.isEnlarged() {
		return ""
	}
	return o.rows[row].Note
}

// nameCurves labels the ends of the curves, in place of a legend. A lone curve needs no name.
func (o *outlook) nameCurves() {
	words, name := o.outcome(), chart.Mark{Kind: chart.UsageName, Rank: chart.Major}
	o.sayOutcome(words)
	switch {
	case !o.IsChange && words == "":
	case !o.IsChange:
		o.mark(name, "", textfmt.Capital(words))
	case o.datesChangedCurve():
		later := format.SpellOut(fmt.Sprintf("%s after %s", strings.ToLower(cmp.Or(o.Action, "Full")), o.FullLater))
		forms := []string{fmt.Sprintf("With it: %s", later)}
		if words != "" && o.isEnlarged() { // no bar has this share
			forms = []string{fmt.Sprintf("With it: %s", words), textfmt.Capital(words)}
		}
		if words != "" {
			forms = slices.Insert(forms, 0, fmt.Sprintf("With it: %s; %s", words, later))
		}
		o.mark(name, "", forms...)
	case words == "" && o.FullAt == units.Never && o.Stages == nil && o.noteOfRow(1) != "":
		o.mark(name, "", fmt.Sprintf("With the change: %s", o.noteOfRow(1)), fmt.Sprintf("With it: %s", o.noteOfRow(1)), "Changed")
	case words == "":
		o.mark(name, "", "With the change", "Changed")
	default:
		o.mark(name, "", fmt.Sprintf("With the change: %s", words), fmt.Sprintf("With it: %s", words), textfmt.Capital(words))
	}
	names := []string{"Without the change", "No change"}
	if note := o.deadline(); note != "" {
		names = slices.Insert(names, 0, fmt.Sprintf("Without it: %s", format.SpellOut(note)), fmt.Sprintf("Without it: %s", note))
	} else if note := o.noteOfRow(0); note != "" && o.Deadline == "" && o.Stages == nil {
		names = slices.Insert(names, 0, fmt.Sprintf("Without it: %s", note))
	}
	rank := chart.Minor
	if o.deadline() != "" {
		rank = chart.Major
	}
	o.mark(chart.Mark{Kind: chart.WithoutName, Rank: rank}, "", names...)
}

// showsEachDisk reports whether the chart has a bar for each disk.
func (o *outlook) showsEachDisk() bool {
	const mostDisks = 4
	disks := o.drawn.Disks
	isUneven := slices.ContainsFunc(disks, func(d answer.PlanDisk) bool { return d.Percent != o.disk.Percent })
	return o.drawn.Change != nil && o.isTimeless() && !o.IsChange && isUneven && len(disks) <= mostDisks && !o.OwnSize && !slices.ContainsFunc(disks, func(d answer.PlanDisk) bool { return d.Lost })
}

// showsSeveralSizes reports whether those disks differ in size. Each bar is a share of its own.
func (o *outlook) showsSeveralSizes() bool {
	return o.showsEachDisk() && slices.ContainsFunc(o.drawn.Disks, func(d answer.PlanDisk) bool { return d.SizeText != o.disk.SizeText })
}

// markBars shows today's level beside that after a change, or else the disks as they are.
func (o *outlook) markBars(a *answer.Answer) {
	bar := func(level units.Bytes, text string, names ...string) {
		m := chart.Mark{Kind: chart.LevelBar, Level: level, Rank: chart.Major}
		if o.size() > 0 && level >= cmp.Or(o.Threshold, o.size()) {
			m.Kind = chart.FullBar
		} else if o.hasLimit() && level > o.limit {
			m.Kind = chart.TightBar
		}
		for i, name := range names {
			names[i] = text + "\n" + name
		}
		o.mark(m, "", names...)
	}
	size := cmp.Or(o.Enlarged.Changed, o.size())
	after := o.shortLevelText(o.Settled, size)
	if size != o.size() { // the line of today's disks shows that share
		after = fmt.Sprintf("%s of %s", format.Share(o.Settled, size), format.OnDisk(o.units, size, o.size()))
	}
	o.say(o.saidOfToday())
	o.sayOutcome(o.outcome())
	switch {
	case o.IsChange:
		bar(o.Start, o.todayText(), o.StartName)
		bar(o.Settled, after, "After")
	case o.showsEachDisk():
		for i, d := range o.drawn.Disks {
			names := []string{fmt.Sprintf("Disk %d", i+1)}
			if o.showsSeveralSizes() {
				names = []string{fmt.Sprintf("Disk %d: %s", i+1, d.SizeText), d.SizeText, names[0]}
			}
			bar(usage.OnDiskOf(o.size(), []units.Bytes{d.Peak}, d.Size)[0], d.Percent, names...)
		}
		if peak, size := a.EvenedOut(); size > 0 {
			even := chart.Mark{Kind: chart.EvenLine, Level: usage.OnDiskOf(o.size(), []units.Bytes{peak}, size)[0], Rank: chart.Major}
			o.mark(even, "", diskview.EvenedNames(peak, size)...)
		}
	case after != o.todayText():
		bar(o.Start, o.todayText(), o.StartName)
		bar(o.Settled, after, "Peak")
	default:
		bar(o.Start, o.todayText(), o.StartName)
	}
}

// read is [chart.Outlook.Read].
func (o *outlook) read(at units.Millis, used, without units.Bytes) (level, other string) {
	size, withoutSize := o.size(), o.size()
	if o.isEnlarged() || o.size() == 0 {
		withoutSize = o.Today.Size
	}
	// With autoscaling, the disk need not have its maximum at that time.
	shareOf := func(used, size units.Bytes, isMaximum bool) string {
		if size == 0 {
			return o.units.Text(used)
		} else if isMaximum {
			return fmt.Sprintf("%s of the maximum", format.Share(used, size))
		}
		return format.Share(used, size)
	}
	if at == 0 && o.drawn.Change == nil {
		return "", ""
	} else if at == 0 {
		used, size, without = o.Today.Used, cmp.Or(o.Enlarged.Today, o.Today.Size), -1
	} else if cut := o.cutOnTodaysDisks(at); cut != nil {
		used, size = usage.OnDiskOf(cut.Size, []units.Bytes{used}, size)[0], cut.Size
	}
	if level = format.OnDisk(o.units, used, size); size > 0 {
		level = shareOf(used, size, at > 0 && o.Enlarged.Changed > 0) + ", " + level
	}
	// No disk gets beyond its size by a rise that never ends.
	if at > 0 && o.Rises && size > 0 && used > max(size, o.After) {
		level = "Full"
	}
	if o.Rises && withoutSize > 0 && without > withoutSize {
		other = "Without it: full"
	} else if without >= 0 {
		other = fmt.Sprintf("Without it: %s", shareOf(without, withoutSize, o.Enlarged.Today > 0))
	}
	return level, other
}

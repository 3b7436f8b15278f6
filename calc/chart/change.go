package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// This file draws an [Outlook] that starts from today.

// changeChart is the plot of a change. It is laid out in pixels for its smallest width, and stretches from there.
type changeChart struct {
	labelledPlot
	*usage.Course
	units              format.Units
	high               units.Bytes
	intervals          int
	changed, unchanged curve
	summary            []string
	unnamed            []levelName // a line has more places for its name than a curve, so it comes later
	hasAfter           bool        // the level that the change itself leads to has a mark
	after              point       // that mark
	afterText          string
	isNew              bool // the cluster does not run yet, so it has no today
}

// levelName has the names of a horizontal line, longest first.
type levelName struct {
	class string
	y     float64
	names []string
}

func (c *changeChart) nameLevels() {
	for _, l := range c.unnamed {
		c.nameLevel(l.class, l.y, l.names...)
	}
}

const (
	withoutIt               = "Without it"
	changeTop               = 22.0
	usualWidth, usualHeight = 320, 288
	// From the width besideFrom on, the names of the curves are right of the plot.
	besideFrom, besideWidth = 600.0, 132.0
)

func (c *changeChart) finish() Chart {
	if !c.IsStill {
		c.writeReadings()
	}
	chart := c.chart(c.bottom+timeAxisHeight, strings.Join(c.summary, ". ")+".")
	chart.Wide = true // it has no labels to its left
	return chart
}

func (o Outlook) drawChange(units format.Units) *changeChart {
	c := &changeChart{Course: usage.CourseOf(o.Change), units: units}
	height := cmp.Or(o.Height, usualHeight)
	c.width, c.bottom = cmp.Or(o.Width, usualWidth), max(height-timeAxisHeight, 2*changeTop)
	c.right = c.width
	if c.width >= besideFrom {
		c.right -= besideWidth
	}
	c.chooseAxes()
	c.changed, c.unchanged = c.curveOf(c.Changed), c.curveOf(c.Unchanged)
	if c.ChangesNothing {
		c.unchanged = c.changed
	}
	c.summary = []string{"Usage of the fullest disk", c.todayLabel()}
	c.findAfter()

	c.drawCurves()
	c.drawTimes()
	c.drawLoadStart()
	if c.Size > 0 {
		c.drawLimits(o)
	} else {
		c.markToday()
	}
	c.markPeak()
	c.markLoad()
	c.nameCurves()
	c.nameLevels()
	c.markAfter()
	return c
}

// markToday labels the start of the curves. Its label has only that one place, so it comes before the others.
func (c *changeChart) markToday() {
	if c.isNew {
		return
	}
	today := point{0, c.y(c.Today.Used)}
	c.dot("a-index", today, 4.5)
	own := mark{box: boxAt(today), reach: farthest}
	sharesLabel := c.hasAfter && c.Rises
	if c.hasAfter {
		own.others = []box{boxAt(c.after)}
	}
	if sharesLabel { // further away, it would seem to name a horizontal line
		own.reach = labelHeight
	}
	spots := []spot{{point{6, today.y}, "start", below}, {point{6, today.y}, "start", above}}
	for x := labelHeight; x < farthest && today.y+labelHeight*3/2 > c.bottom; x += labelHeight { // a steep curve soon has room below it
		spots = append(spots, spot{point{x, c.bottom}, "start", above})
	}
	if !c.placeAt(own, "strong", c.todayLabel(), spots...) && sharesLabel {
		c.afterText = fmt.Sprintf("%s, from %s", c.afterText, c.todayText())
	}
}

// todayLabel returns today's level. If only the size of the disk changes, it also has the share of the new one.
func (c *changeChart) todayLabel() string {
	if c.Rises && c.Size > 0 && c.Today.Size != c.Size && c.staysAtToday() && c.afterLevel() != c.todayText() {
		return fmt.Sprintf("Today %s, then %s", c.todayText(), c.afterLevel())
	}
	return fmt.Sprintf("Today %s", c.todayText())
}

func (c *changeChart) afterLevel() string {
	return c.shareOf(c.After, cmp.Or(c.Enlarged.After, c.Size))
}

// staysAtToday reports whether the change itself hardly moves the curve.
func (c *changeChart) staysAtToday() bool {
	return max(c.After-c.Today.Used, c.Today.Used-c.After) <= c.Size/50
}

// chooseAxes chooses the time and the usage that the plot shows.
func (c *changeChart) chooseAxes() {
	const fewestIntervals = 6
	c.intervals = min(len(c.Changed), max(int(min(c.lastTime()/c.Span, math.MaxInt32))+1, fewestIntervals))
	c.high = max(c.Size, c.Today.Used, 1, min(slices.Max(c.shown(c.Changed)), c.topOfChanged()))
	if c.Unchanged != nil {
		c.high = max(c.high, min(slices.Max(c.shown(c.Unchanged)), c.topOfUnchanged()))
	}
}

// topOfChanged and topOfUnchanged return the usage at which a curve ends. One that keeps rising shows nothing more once its disk is full.
func (c *changeChart) topOfChanged() units.Bytes {
	if !c.Rises || c.Size == 0 || c.SettlesAt != units.Never {
		return math.MaxInt64
	}
	return max(c.Size+c.Size/6, c.After+c.After/10)
}

func (c *changeChart) topOfUnchanged() units.Bytes {
	full := max(c.Today.Size, c.DeadlineLevel, c.Today.Used)
	if !c.Rises || c.Today.Size == 0 {
		return math.MaxInt64
	} else if c.Deadline == "" {
		full = max(full, c.Size)
	}
	return full + full/6
}

// lastTime returns a time soon after the usage has settled, or has left the disk far behind. If a side keeps rising, it is soon after the later
// date, or Never if the change has none.
func (c *changeChart) lastTime() units.Millis {
	if c.Rises && c.FullAt == units.Never {
		return units.Never
	} else if later := max(c.FullAt, c.DeadlineAt); c.Rises && later > 0 {
		return later + later/6
	}
	end := units.Never
	if c.SettlesAt > 0 && c.SettlesAt != units.Never {
		end = c.SettlesAt + c.SettlesAt*2/5
		for _, marked := range []units.Millis{c.AboveAt, c.FullAt} {
			if marked != units.Never {
				end = max(end, marked+marked/10)
			}
		}
	}
	farAbove := c.Size + c.Size*3/4
	if c.IsObserved && c.ChangesNothing { // a straight line shows nothing more, and the labels need the room
		farAbove = c.Size + c.Size/6
	}
	if c.Size > 0 && c.Changed[0] < farAbove {
		end = min(end, usage.FirstAt(c.Changed, farAbove, c.Span))
	}
	return end
}

func (c *changeChart) shown(series []units.Bytes) []units.Bytes {
	return series[:min(len(series), c.intervals)]
}

func (c *changeChart) end() units.Millis { return c.Span * units.Millis(c.intervals) }

func (c *changeChart) x(at units.Millis) float64 {
	return c.right * min(float64(at)/float64(c.end()), 1)
}

func (c *changeChart) y(b units.Bytes) float64 {
	return c.bottom - (c.bottom-changeTop)*float64(b)/float64(c.high)
}

// curveOf returns the line of a series, or nil if it is empty.
func (c *changeChart) curveOf(series []units.Bytes) curve {
	if len(series) == 0 {
		return nil
	}
	return c.peaksOf(series).straightened()
}

// peaksOf follows the peaks of a series from today's level, because only they can fill a disk.
func (c *changeChart) peaksOf(series []units.Bytes) curve {
	const mostPoints = 96
	if len(series) == 0 {
		return nil
	}
	points, done := curve{{0, c.y(c.Today.Used)}}, 0
	tooth := (c.bottom - changeTop) / 16
	if first := c.y(series[0]); math.Abs(first-points[0].y) > tooth/2 { // records are deleted or moved at once
		points = append(points, point{1, first})
	}
	for part := range slices.Chunk(c.shown(series), (c.intervals-1)/mostPoints+1) {
		highest := slices.Max(part)
		points = append(points, point{c.x(c.Span * units.Millis(done+slices.Index(part, highest)+1)), c.y(highest)})
		done += len(part)
	}
	points = points.withoutTeeth(tooth).withoutTeeth(tooth) // those of fast topics ride on those of slow ones
	// The simulation of a steady log may end early.
	last := points[len(points)-1]
	if isSteady := math.Abs(points.at(last.x*3/4)-last.y) < 2; isSteady || done == c.intervals {
		points = append(points, point{c.right, last.y})
	}
	return points
}

// drawCurves fills the data that is there in any case, and in the accent what the change adds.
func (c *changeChart) drawCurves() {
	area := func(top curve) string { return c.pathOf(top) + "V" + markup(c.bottom*10) + "H0Z" }
	c.changed = c.changed.upTo(c.y(c.topOfChanged()))
	inAnyCase := c.changed.lowerOf(c.unchanged)
	c.unchanged = c.unchanged.upTo(c.y(c.topOfUnchanged()))
	if c.ChangesNothing {
		c.paths(0, c.bottom, path{"a-today", area(c.changed)}, path{"l-now", c.pathOf(c.changed)})
	} else {
		c.paths(0, c.bottom, path{"a-added", area(c.changed)}, path{"a-today", area(inAnyCase)},
			path{"l-now", c.pathOf(c.unchanged)}, path{"l-changed", c.pathOf(c.changed)})
	}
	c.curves = append(c.curves, c.changed, c.unchanged)
}

func (c *changeChart) drawTimes() {
	ticks := monthTicks(c.end())
	if c.Undated || c.SettlesAt == 0 && !c.Rises { // the curve without the change may have dates
		ticks = ticks[:1]
	}
	if c.Undated && c.end()/2 < c.SettlesAt && c.SettlesAt < c.end() {
		ticks = append(ticks, report.Tick{At: 100 * c.x(c.SettlesAt) / c.right, Label: "One retention time"})
	}
	ticks[0].Label = "Today"
	if c.isNew {
		ticks[0].Label = "Start"
	}
	c.level("axis", c.bottom)
	for _, t := range ticks {
		x := c.share(t.At * c.right / 100)
		c.vertical("axis", x, c.bottom, c.bottom+4)
		c.text("", t.Label, "x", x, "y", c.bottom+18, "text-anchor", anchorAt(t.At))
	}
}

// drawLimits draws the size of the disk or the threshold of its service, and its maximum usage, and marks when the usage reaches them.
func (c *changeChart) drawLimits(o Outlook) {
	if c.Limit > 0 {
		o.Limit, o.Size = c.Limit, c.Size
	}
	limit, share := c.y(units.Bytes(float64(c.Size)*float64(o.Limit)/float64(max(o.Size, 1)))), format.Share(o.Limit, o.Size)
	hasLimit := 0 < o.Limit && o.Limit < o.Size && (c.Threshold == 0 || limit > c.y(c.Threshold)+1)
	ceiling := cmp.Or(c.Threshold, c.Size)
	c.level("l-size", c.y(ceiling))
	var flags []flag
	if hasLimit {
		c.level("l-size.l-limit", limit)
	}
	if hasLimit && 0 < c.AboveAt && c.AboveAt < min(c.FullAt, c.end()) {
		text := fmt.Sprintf("Above %s after %s", share, cmp.Or(c.distantDate(c.AboveAt, c.FullAt), c.Above))
		if c.Undated {
			text = fmt.Sprintf("Above %s from here", share)
		}
		flags = append(flags, flag{point: point{c.x(c.AboveAt), limit}, class: "at-limit", text: text, isMinor: true})
	}
	if c.FullAt != units.Never {
		text := c.Full
		if c.Undated && c.FullAt > 0 && c.Threshold > 0 {
			text = fmt.Sprintf("%s from here", c.Action)
		} else if c.Undated && c.FullAt > 0 {
			text = "Full from here"
		} else if date := c.distantDate(c.FullAt, c.AboveAt); date != "" && !c.isNew && c.Enlarged.Changed == 0 { // the headline of a new cluster has one unit for both dates
			text = fmt.Sprintf("Full after %s", date)
		}
		flags = append(flags, flag{point: point{c.x(c.FullAt), c.y(cmp.Or(c.FullLevel, ceiling))}, class: "at-size", text: text})
	}
	// If the new disks fill up too, their dates need the room, unless today's have a date of their own.
	hasOldSize := (c.FullAt == units.Never || c.Deadline != "") && 0 < c.Today.Size && c.Today.Size <= c.high && usage.Differ(c.Today.Size, c.Size)
	if hasOldSize {
		c.level("today-curve", c.y(c.Today.Size))
	}
	flags = append(flags, c.fullWithoutChange()...)
	c.drawPoles(flags)
	c.markToday()
	c.drawFlags(flags)
	for _, f := range flags {
		c.summary = append(c.summary, f.text)
	}
	c.unnamed = append(c.unnamed, levelName{"", c.y(ceiling), c.ceilingLabels(o)})
	if c.FullLater != "" {
		c.summary = append(c.summary, fmt.Sprintf("%s after %s", cmp.Or(c.Action, "Full"), c.FullLater))
	}
	if hasLimit {
		c.unnamed = append(c.unnamed, levelName{"", limit, []string{fmt.Sprintf("%s limit", share), share}})
	}
	if hasOldSize {
		size := format.Disk(c.units, c.Today.Size)
		names := []string{fmt.Sprintf("Today's disks: %s", size), size}
		if c.Enlarged.Today > 0 {
			names = []string{fmt.Sprintf("Today's maximum: %s", size), "Today's maximum"}
		}
		c.unnamed = append(c.unnamed, levelName{"today-text", c.y(c.Today.Size), names})
	}
}

// ceilingLabels name the size of the disk, or the threshold as a share of that. The longest comes first.
func (c *changeChart) ceilingLabels(o Outlook) []string {
	size := o.SizeText
	if size == "" || c.OwnSize {
		size = format.Disk(c.units, c.Size)
	}
	labels := []string{fmt.Sprintf("Full: %s", size), size}
	if c.Enlarged.Changed > 0 {
		labels = []string{fmt.Sprintf("Maximum: %s", size), "Maximum"}
	}
	if share := format.Share(c.Threshold, c.Size); c.Threshold > 0 {
		labels = []string{fmt.Sprintf("%s at %s of %s", c.Action, share, size), fmt.Sprintf("%s at %s", c.Action, share), share}
	}
	if c.FullLater != "" {
		return slices.Insert(labels, 0, fmt.Sprintf("%s, after %s", labels[0], c.FullLater))
	}
	return labels
}

// distantDate is [brief.DistantDate], unless the headline counts in days.
func (c *changeChart) distantDate(at, other units.Millis) string {
	if c.IsObserved || c.Threshold > 0 {
		return ""
	}
	return brief.DistantDate(at, other)
}

// fullWithoutChange marks when today's disks are full, if the chart has that point.
func (c *changeChart) fullWithoutChange() []flag {
	if c.Deadline == "" {
		return nil
	}
	text := fmt.Sprintf("Without it: %s", c.Deadline)
	if date := c.distantDate(c.DeadlineAt, units.Never); date != "" {
		text = fmt.Sprintf("Without it: full after %s", date)
	}
	if c.DeadlineAt > c.end() || c.Today.Size > c.high || c.Undated {
		c.summary = append(c.summary, text)
		return nil
	}
	return []flag{{point: point{c.x(c.DeadlineAt), c.y(cmp.Or(c.DeadlineLevel, c.Today.Size))}, class: "at-size", text: text}}
}

// shareOf returns the usage of a disk, and names its size unless that is the one after the change.
func (c *changeChart) shareOf(used, size units.Bytes) string {
	switch size {
	case 0:
		return c.units.Text(used)
	case c.Size:
		return format.Share(used, size)
	}
	return fmt.Sprintf("%s of %s", format.Share(used, size), format.OnDisk(c.units, size, c.Size))
}

// hasOther reports whether the usage without the change has a curve of its own.
func (c *changeChart) hasOther() bool { return c.unchanged != nil && !c.ChangesNothing }

// returnsToToday reports whether the usage rises and then falls to today's level, as it does with a load that ends.
func (c *changeChart) returnsToToday() bool {
	isTodaysLevel := c.Today.Size == c.Size && max(c.Settled-c.Today.Used, c.Today.Used-c.Settled) <= c.Today.Swing+c.Today.Used/50
	return c.Overshoots && c.PeakAt > 0 && c.SettlesAt != units.Never && c.FullAt == units.Never && !c.Undated && isTodaysLevel
}

// findAfter finds the level that the change itself leads to. Months of growth would squeeze it into the edge of the chart.
func (c *changeChart) findAfter() {
	if !c.hasOther() || c.Undated {
		return
	}
	if c.returnsToToday() {
		c.hasAfter, c.after = true, point{c.x(c.SettlesAt), c.y(c.Settled)}
		c.afterText = fmt.Sprintf("Back to %s after %s", c.levelText(c.Settled), format.About(c.SettlesAt))
		return
	}
	if c.Rises && c.Size > 0 && c.AfterAt <= units.Day { // records are deleted or moved at once
		c.hasAfter = !c.staysAtToday()
		c.after, c.afterText = point{max(c.x(c.AfterAt), 1), c.y(c.After)}, fmt.Sprintf("%s after the change", c.afterLevel())
		return
	}
	at := c.RenewedAt
	if c.SettlesAt != units.Never || c.Enlarged.Changed > 0 || c.Today.Size != c.Size || at <= 0 || at > min(c.end()/3, c.FullAt) {
		return
	}
	i := int(at/c.Span) + 1 // the interval of that time may start before a deletion
	level := c.levelText(c.Changed[i])
	c.hasAfter = level != c.levelText(c.Unchanged[min(i, len(c.Unchanged)-1)])
	c.after, c.afterText = point{c.x(at), c.y(c.Changed[i])}, fmt.Sprintf("%s after %s", level, format.Duration(at))
	if own := c.afterLevel(); c.Rises && c.IsObserved && c.Size > 0 && own != level { // the rows of the answer leave out the growth
		c.afterText = fmt.Sprintf("%s plus growth", own)
	} else if c.IsRough {
		c.afterText = fmt.Sprintf("%s at first", level)
	}
}

// markAfter labels that level, if the other labels have left room for it.
func (c *changeChart) markAfter() {
	if !c.hasAfter {
		return
	}
	start := point{max(c.after.x-6, 6), c.after.y}
	own := mark{box: boxAt(c.after), others: []box{boxAt(point{0, c.y(c.Today.Used)})}, reach: 2 * labelHeight}
	if c.placeAt(own, "strong.try-text", c.afterText, spot{start, "start", below}, spot{start, "start", above}, spot{c.after, "end", below}) {
		c.dot("cursor-dot", c.after, 5)
	}
	c.summary = append(c.summary, c.afterText)
}

func (c *changeChart) levelText(b units.Bytes) string {
	return c.shareOf(b, cmp.Or(c.Enlarged.Changed, c.Size))
}

func (c *changeChart) todayText() string {
	if size := c.Enlarged.Today; size > 0 {
		return c.shareOf(c.Today.Used, size)
	}
	if c.Today.Size != c.Size { // a share of another disk would not match the axis
		return format.NoBreak(format.OnDisk(c.units, c.Today.Used, c.Size))
	}
	return c.levelText(c.Today.Used)
}

// markPeak labels a peak on the way to a lower level.
func (c *changeChart) markPeak() {
	text := c.levelText(c.Peak)
	if !c.Overshoots || c.PeakAt == 0 || c.PeakAt > c.end() || text == c.levelText(c.Today.Used) {
		return
	}
	if c.LoadPeak > 0 && text == c.levelText(c.LoadPeak) { // [changeChart.markLoad] labels it
		return
	}
	if c.returnsToToday() {
		text = fmt.Sprintf("%s after %s", text, format.About(c.PeakAt))
	}
	peak := point{c.x(c.PeakAt), c.y(min(c.Peak, c.high))}
	c.place("strong.try-text", text, spot{peak, "middle", above}, spot{peak, "start", above}, spot{peak, "middle", below})
	c.summary = append(c.summary, fmt.Sprintf("Peak %s", text))
}

// outcome returns the level at which the changed usage ends, alone and in words.
func (c *changeChart) outcome() (level, words string) {
	level = c.levelText(c.Settled)
	switch isFull := c.FullAt != units.Never; {
	case c.SettlesAt == units.Never && isFull && (c.Rises || c.intervals < len(c.Changed)): // the axis ends before the forecast, or the date says more
		return "", ""
	case c.SettlesAt == units.Never:
		last := slices.Max(c.Changed[len(c.Changed)*9/10:])
		if level = c.levelText(last); c.Rises && c.Size > 0 && last > c.Size {
			return "", ""
		}
		if isFull {
			return level, fmt.Sprintf("would reach %s", level)
		}
		if c.LoadPeak > last {
			return level, fmt.Sprintf("ends at %s", level)
		}
		return level, fmt.Sprintf("reaches %s", level)
	case isFull && c.Overshoots && c.PeakAt > c.end(): // the curve still rises where the axis ends
		level = c.levelText(c.Peak)
		return level, fmt.Sprintf("would reach %s", level)
	case isFull && c.Overshoots:
		return level, fmt.Sprintf("would end at %s", level)
	case isFull:
		return level, fmt.Sprintf("would reach %s", level)
	case c.SettlesAt == 0 && level == c.todayText():
		return level, fmt.Sprintf("stays at %s", level)
	}
	return level, fmt.Sprintf("settles at %s", level)
}

// nameCurves labels the ends of the curves, in place of a legend.
func (c *changeChart) nameCurves() {
	name, class := "With the change", "try-text"
	if c.ChangesNothing {
		name, class = "Without a change", "today-text"
	}
	level, words := c.outcome()
	if words != "" {
		c.summary = append(c.summary, fmt.Sprintf("%s, it %s", name, words))
	}
	// A curve that has left the plot is named by its date.
	hasOther, without := c.hasOther() && c.reachesEnd(c.unchanged), withoutIt
	if shown := c.shown(c.Unchanged); hasOther && c.Today.Size == c.Size { // a share of another disk would not match the axis
		// If the chart ends early, a level that still rises would be compared with the change's peak at a later time.
		last := slices.Max(shown[len(shown)*3/4:])
		isPastDate := c.Rises && (c.Deadline != "" || last > c.Size)
		stillRises := usage.Differ(last, slices.Max(c.Unchanged))
		if !isPastDate && (!stillRises || level != "" && c.Deadline == "") {
			without += ": " + c.shareOf(last, cmp.Or(c.Enlarged.Unchanged, c.Size))
		}
	}
	end := c.changed.at(c.right)
	isHigher := !hasOther || end <= c.unchanged.at(c.right)
	if c.right == c.width || !c.reachesEnd(c.changed) {
		switch {
		case (c.Overshoots || c.LoadPeak > 0) && words != "": // the level alone would pass for the peak
			name = textfmt.Capital(words)
		case level != "":
			name += ": " + level
		}
		if !c.returnsToToday() { // its mark has that level
			c.nameCurve("strong."+class, c.changed, isHigher, name)
		}
		if hasOther {
			c.nameCurve("today-text", c.unchanged, !isHigher, without, withoutIt)
		}
		return
	}
	own := slices.Concat(linesBeside("strong."+class, name), linesBeside(class, words))
	switch other := linesBeside("today-text", without); {
	case !hasOther:
		c.beside(sideLabel{own, end})
	case isHigher:
		c.beside(sideLabel{own, end}, sideLabel{other, c.unchanged.at(c.right)})
	default:
		c.beside(sideLabel{other, c.unchanged.at(c.right)}, sideLabel{own, end})
	}
}

// reachesEnd reports whether a curve has not left the plot at its top.
func (c *changeChart) reachesEnd(line curve) bool {
	return !c.Rises || line[len(line)-1].x >= c.right-labelHeight || line[len(line)-1].y > c.y(min(c.topOfChanged(), c.topOfUnchanged()))+1
}

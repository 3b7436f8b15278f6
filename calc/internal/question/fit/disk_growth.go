package fit

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file judges a cluster and its fixes with disk.growth on top of the simulated logs.

// observedGrowth is disk.growth on the disks of an answer. Its methods accept nil, which is no growth.
type observedGrowth struct {
	usage.DiskGrowth
	description *cluster.Description
	observedOn  int // log directories

	aboveAt, fullAt calc.Millis // of the first disk; Never
	status          string      // within the time to plan for
}

// observeGrowth returns nil without disk.growth, or if nothing is known about today's data.
func (c *Cluster) observeGrowth() *observedGrowth {
	d := c.input.Description
	delta := cluster.DeltaOf(d)
	if c.Goals.Growth == 0 || c.Worst.Size == 0 || delta == nil && cluster.Sizes(d) == nil {
		return nil
	}
	g := &observedGrowth{description: d, observedOn: c.Cluster.DirCount(), aboveAt: calc.Never, fullAt: calc.Never}
	if delta != nil {
		g.observedOn = delta.Start.Dirs
	}
	g.DiskGrowth = cluster.DiskGrowth(c.Goals.Growth, g.observedOn, d, c.Cluster)
	for i, used := range cluster.MeasuredByDir(c.result) {
		dir := &c.result.Dirs[i]
		series, span := dir.High, c.result.Span
		if delta == nil { // without a change, the observation stands for all that the logs gain
			series, span = []calc.Bytes{used}, calc.Day
		}
		if dir.Size > 0 {
			g.aboveAt = min(g.aboveAt, g.Reaches(c.limit().Of(dir.Size)+1, series, span))
			g.fullAt = min(g.fullAt, g.Reaches(dir.Size, series, span))
		}
	}
	if delta == nil {
		_, peak := cluster.FullestDir(c.result)
		_, today := cluster.FullestToday(c.result)
		g.Explained = max(peak-today.Used, 0)
		g.ExplainedIn = g.Time
	}
	worst := c.grownWorst(g)
	g.status = c.limit().Status(worst.Peak, worst.Size)
	switch {
	case g.fullAt <= g.Time:
		g.status = brief.Fails
	case g.aboveAt <= g.Time, g.status == brief.Fails && worst.Failure == usage.NoFailure:
		g.status = brief.Tight
	}
	return g
}

// grownWorst returns the worst case with some growth.
func (c *Cluster) grownWorst(g *observedGrowth) usage.Case {
	if g != nil && c.placed != nil {
		if worst, err := c.placed.WorstWith(g.DiskGrowth, c.Goals.OfDisks().Survive); err == nil {
			return worst
		}
	}
	return g.raise(c.Worst, nil)
}

// with returns the growth after a fix. d is nil if that changes only the disks.
func (g *observedGrowth) with(d *cluster.Description, disks usage.Cluster) usage.DiskGrowth {
	if g == nil {
		return usage.DiskGrowth{}
	}
	if d == nil {
		d = g.description
	}
	fixed := cluster.DiskGrowth(g.Daily, g.observedOn, d, disks)
	if cluster.DeltaOf(d) == nil {
		fixed.Explained, fixed.ExplainedIn = g.Explained, g.ExplainedIn
	}
	return fixed
}

// raise adds the whole growth to a case whose course is not known. d is as in [observedGrowth.with].
func (g *observedGrowth) raise(c usage.Case, d *cluster.Description) usage.Case {
	if g != nil {
		fixed := g.with(d, cluster.BrokersOf(g.description))
		c.Peak = intmath.Add(c.Peak, fixed.After(fixed.Time))
	}
	return c
}

// reserve counts the growth among the data that a shorter retention does not remove.
func (g *observedGrowth) reserve(worst *usage.Case, dir *usage.Part) {
	if g == nil {
		return
	}
	added := g.AtTodaysRetention().After(g.Time)
	for _, b := range []*calc.Bytes{&worst.Peak, &dir.Peak, &dir.Others} {
		*b = intmath.Add(*b, added)
	}
}

func (g *observedGrowth) exceedsLimit() bool { return g != nil && g.status != brief.OK }

// settlesWithRoom reports whether the level at which a change settles leaves room for the growth.
func (c *Cluster) settlesWithRoom() bool {
	settled := c.growth.raise(cluster.TransitionOf(c.result).Settled, nil)
	return c.limit().Status(settled.Peak, settled.Size) == brief.OK
}

// dated names the time for which some fixes leave room.
func (g *observedGrowth) dated(fixes []brief.Fix) []brief.Fix {
	fixes = slices.Clone(fixes)
	for i, fix := range fixes {
		if g != nil && fix.Until == 0 {
			fixes[i] = fix.OnlyUntil(g.Time)
		}
	}
	return fixes
}

// FillsAsObserved reports whether disk.growth fills a disk that the simulation does not fill as soon.
func (c *Cluster) FillsAsObserved() bool {
	return c.growth != nil && c.growth.status == brief.Fails && c.growth.fullAt < firstFull(c.result)
}

// GrowthAlarm says when disk.growth takes a disk above the limit. It is nil unless that is within the time to plan for.
func (c *Cluster) GrowthAlarm() brief.Part {
	if !c.growth.exceedsLimit() {
		return nil
	}
	return c.growthFact()
}

// growthFact says when the growth takes a disk above the limit, and when it fills one.
func (c *Cluster) growthFact() brief.Part {
	g := c.growth
	dates := brief.ObservedGrowth{Disk: c.Fullest(), Above: brief.AlsoAbove{Limit: c.limit(), At: g.aboveAt}, Full: g.fullAt, IsTight: g.status == brief.Tight}
	if until := c.HoldsUntil(); c.IsCompared() && until > 0 && g.fullAt > max(until, g.Time) { // the logs grow on, so the disk is full sooner
		dates.Full = calc.Never
	}
	worst := c.grownWorst(g)
	lossDecides := worst.Failure != usage.NoFailure && g.exceedsLimit() && g.fullAt > g.Time
	hasDate := dates.Full != calc.Never || dates.IsTight && dates.Above.Beside(dates.Full) != nil
	if lossDecides || !hasDate {
		return brief.GrownTo{Lost: worst.Failure, Amount: brief.Amount{Bytes: worst.Peak, Size: worst.Size}, Within: g.Time}
	}
	return dates
}

// addGrowthToSolution warns if the disks of a solved change do not hold the growth after all, because a search does not follow scheduled changes.
func (c *Cluster) addGrowthToSolution(d *brief.Draft) {
	if !c.growth.exceedsLimit() {
		return
	}
	if worst := c.grownWorst(c.growth); worst.Peak-worst.Size/100 > c.limit().Of(worst.Size) {
		d.Add(brief.Entry{Rank: brief.Failure, Status: c.growth.status, Clause: c.growthFact()})
	}
}

// addObservedGrowth adds the dates of disk.growth. They lead if the simulation alone has a better verdict. hasFixes reports that the answer
// has some, which then leave room for the growth.
func (c *Cluster) addObservedGrowth(d *brief.Draft, hasFixes bool) {
	g := c.growth
	if g == nil {
		return
	}
	d.UsesGrowth = true
	if c.IsCompared() && c.result.Full() && g.After(firstFull(c.result)) == 0 { // the simulation has all of it, and so the same dates
		return
	}
	if g.exceedsLimit() {
		d.Sum = nil // it would end at a smaller disk than the fix
	}
	fits := !c.Fails() && c.limit().Status(c.Worst.Peak, c.Worst.Size) == brief.OK
	if !c.FillsAsObserved() && !(fits && g.exceedsLimit()) {
		d.Add(brief.Entry{Rank: brief.Risk, Says: c.growthFact()})
		return
	}
	entry := brief.Entry{Rank: brief.Failure, Status: g.status, Headline: brief.Finding{Fact: c.growthFact()}, Refutes: brief.ItsCause}
	entry.Holds = entry.Headline
	if !hasFixes && !c.AnswerOnly && c.placed != nil && c.result.Growing == nil { // the observation stands for the unknown throughputs
		entry.Fixes = g.dated(c.Hardware(c.placed))
	}
	if c.IsCompared() || g.fullAt > g.Time { // the levels still show what the settings themselves do
		entry.Causes = []brief.Part{brief.GrowthLeftOut{Observed: g.Daily, Changed: g.PerDay()}}
	} else {
		_, today := cluster.FullestToday(c.result)
		full := brief.FullAt{At: g.fullAt}.Phrase(d.Words()).String()
		entry.Bars = []brief.Bar{{Label: c.Fullest().Label(), Used: today.Used, Peak: today.Size, Size: today.Size, Note: full}}
		entry.Headline.Verdict = brief.Fit{Status: brief.Fails}
		entry.Refutes |= brief.ItsFigures
	}
	d.Add(entry)
}

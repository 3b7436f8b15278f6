package fit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file judges a cluster and its fixes with disk.growth on top of the simulated logs.

// observedGrowth is disk.growth on the disks of an answer. Its methods accept nil, which is no growth.
type observedGrowth struct {
	usage.GrowingDisks
	description *cluster.Description
	observedOn  int // log directories

	aboveAt, fullAt calc.Millis // of the first disk; Never
	isAtLimit       bool        // that disk is at the limit today, so aboveAt is 0
	fullByDir       []calc.Millis
	first           [2]usage.Fullest // the disks of aboveAt and fullAt
	fullest         usage.Case       // the case that the growth makes the worst, without the growth
	worst           usage.Case       // with it
	status          string           // within the time to plan for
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
	if delta == nil && !cluster.StoresMoreThanMeasured(d) || c.ChangesNothing() && cluster.Sizes(d) != nil && !slices.ContainsFunc(d.Topics, isTyped) {
		c.continueFromToday(g)
	}
	for i := range c.result.Dirs {
		disk := cluster.AsDisk(&c.result.Dirs[i])
		g.fullByDir = append(g.fullByDir, calc.Never)
		if disk.Size == 0 {
			continue
		}
		if at := g.At(c.limit().Of(disk.Size)+1, disk, c.result.Span); at < g.aboveAt {
			g.aboveAt, g.first[0] = at, disk
		}
		g.fullByDir[i] = g.At(disk.Size, disk, c.result.Span)
		if g.fullByDir[i] < g.fullAt {
			g.fullAt, g.first[1] = g.fullByDir[i], disk
		}
	}
	if first := g.first[0]; g.Today != nil && first.Size > 0 {
		room := c.limit().Of(first.Size) - g.Today[usage.DirID{Broker: first.Broker, Path: first.Path}]
		g.isAtLimit = max(room, -room) <= first.Size/10_000 // the limit has hundredths of a percent
	}
	if g.isAtLimit {
		g.aboveAt = 0
	}
	worst := c.grownWorst(g)
	g.fullest, g.worst = c.Worst, worst
	if c.Worst.Failure == usage.NoFailure {
		g.fullest.Fullest = cluster.AsDisk(cluster.FullestWith(c.result, g.GrowingDisks))
		g.fullest.Moved = c.Worst.Moved
	}
	if c.Worst.Failure == usage.NoFailure && worst.Failure == usage.NoFailure {
		g.worst = g.fullest
		g.worst.Peak = intmath.Add(g.worst.Peak, g.Added(g.fullest.Fullest, c.result.Span))
	}
	g.status = c.limit().Status(worst.Peak, worst.Size)
	switch {
	case g.fullAt <= g.Time:
		g.status = brief.Fails
	case g.aboveAt <= g.Time, g.status == brief.Fails && worst.Failure == usage.NoFailure:
		g.status = brief.Tight
	}
	return g
}

// continueFromToday lets the observation stand for all that today's logs gain in the simulation. It cannot include a new topic.
func (c *Cluster) continueFromToday(g *observedGrowth) {
	dir, peak := cluster.FullestDir(c.result)
	_, today := cluster.FullestToday(c.result)
	added := cluster.NewTopics(g.description)
	for _, share := range dir.Filling {
		if slices.Contains(added, share.Topic) {
			peak -= share.Bytes
		}
	}
	g.Explained = max(peak-today.Used, 0)
	g.ExplainedIn = g.Time
	if added != nil {
		return
	}
	g.Today = map[usage.DirID]calc.Bytes{}
	for i, used := range cluster.MeasuredByDir(c.result) {
		g.Today[usage.DirID{Broker: c.result.Dirs[i].Broker, Path: c.result.Dirs[i].Path}] = used
	}
}

// Growth returns disk.growth on the disks of the answer.
func (c *Cluster) Growth() (none usage.GrowingDisks) {
	if c.growth == nil {
		return none
	}
	return c.growth.GrowingDisks
}

// Deciding returns the simulated case that is the worst once [Cluster.Growth] is added.
func (c *Cluster) Deciding() usage.Case {
	if c.growth == nil {
		return c.Worst
	}
	return c.growth.fullest
}

// level returns the worst case as the answer shows it, which is with the growth.
func (c *Cluster) level() usage.Case {
	if c.growth == nil {
		return c.Worst
	}
	return c.growth.worst
}

// levelAs returns [Cluster.level] as a fact.
func (c *Cluster) levelAs(basis brief.Basis) brief.Usage {
	fact := c.Usage(c.level(), basis)
	fact.Grown = c.Growth().Time
	return fact
}

// growthWithoutChange returns the growth of the baseline, for the same time.
func (c *Cluster) growthWithoutChange() usage.GrowingDisks {
	if own := c.Baseline.Growth(); own.Today != nil && !slices.ContainsFunc(c.Baseline.input.Topics, isTyped) {
		own.Time = c.growth.Time
		return own.In(c.Baseline.Worst.Failure)
	}
	g := c.growth.DiskGrowth
	g.Daily, g.Shares = c.Baseline.Goals.Growth, map[usage.Retentions]int64{{}: usage.WholeGrowth}
	return usage.GrowingDisks{DiskGrowth: g}
}

// isTyped reports whether a topic has no measured size. Only a comparison knows what it stores today.
func isTyped(t cluster.Topic) bool { return t.Present == nil && t.HasThroughput() }

// levelWithoutChange is [Cluster.level] for the baseline.
func (c *Cluster) levelWithoutChange() usage.Case {
	before := c.Baseline
	if c.growth == nil {
		return before.level()
	}
	worst := before.Deciding()
	worst.Peak = intmath.Add(worst.Peak, c.growthWithoutChange().Added(worst.Fullest, before.result.Span))
	return worst
}

// byUrgency is [cluster.ByUrgency] with the growth, which may fill a smaller disk first.
func (c *Cluster) byUrgency() []int {
	order := cluster.ByUrgency(c.result)
	if c.growth == nil || !c.FillsAsObserved() && c.Fails() {
		return order
	}
	stable.Sort(order, func(i, k int) int { return cmp.Compare(c.growth.fullByDir[i], c.growth.fullByDir[k]) })
	return order
}

// growBar adds the growth to the bar of a log directory, which the simulation fills at some time, or Never.
func (c *Cluster) growBar(bar *brief.Bar, i int, full calc.Millis) {
	g, dir := c.growth, &c.result.Dirs[i]
	if g == nil || dir.Size == 0 {
		return
	}
	bar.Peak = intmath.Add(bar.Peak, g.Added(cluster.AsDisk(dir), c.result.Span))
	switch at := g.fullByDir[i]; {
	case bar.Peak >= dir.Size && at < full:
		bar.Status = brief.Fails
		bar.Note = brief.FullAt{At: at}.Phrase(brief.Words{}).String()
	case full == calc.Never && bar.Used > 0:
		bar.Note = fmt.Sprintf("%s within %s", format.Share(bar.Peak, dir.Size), format.Horizon(g.Time))
	}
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

// FullAt returns when the simulation or disk.growth fills the first disk, or Never.
func (c *Cluster) FullAt() calc.Millis {
	if c.FillsAsObserved() {
		return c.growth.fullAt
	}
	return firstFull(c.result)
}

// GrowthAlarm says when disk.growth takes a disk above the limit. It is nil unless that is within the time to plan for.
func (c *Cluster) GrowthAlarm() brief.Part {
	if !c.growth.exceedsLimit() {
		return nil
	}
	return c.growthFact()
}

// growthDates says when the growth takes a disk above the limit, and when it fills one.
func (c *Cluster) growthDates() brief.ObservedGrowth {
	g := c.growth
	dates := brief.ObservedGrowth{Disk: c.Fullest(), Above: brief.AlsoAbove{Limit: c.limit(), At: g.aboveAt}, Full: g.fullAt, IsTight: g.status == brief.Tight}
	dates.IsAtLimit, dates.IsChanged = g.isAtLimit, c.IsCompared() && !c.ChangesNothing()
	if until := c.HoldsUntil(); c.IsCompared() && until > 0 && g.fullAt > max(until, g.Time) { // the logs grow on, so the disk is full sooner
		dates.Full = calc.Never
	}
	return dates
}

// growthFact is [Cluster.growthDates], or the level if no date decides.
func (c *Cluster) growthFact() brief.Part {
	g := c.growth
	dates := c.growthDates()
	worst := c.level()
	lossDecides := worst.Failure != usage.NoFailure && g.exceedsLimit() && g.fullAt > g.Time
	hasDate := dates.Full != calc.Never || dates.IsTight && dates.Above.Beside(dates.Full) != nil
	if lossDecides || !hasDate {
		return brief.GrownTo{Lost: worst.Failure, Amount: brief.Amount{Bytes: worst.Peak, Size: worst.Size}, Within: g.Time}
	}
	return dates
}

// laterDates returns [Cluster.growthDates] if they say more than the simulation, and otherwise nil.
func (c *Cluster) laterDates() brief.Part {
	if c.growth == nil {
		return nil
	}
	if dates := c.growthDates(); dates.Full < firstFull(c.result) && !c.fullNow {
		return dates
	}
	return nil
}

// addDatesToSolution adds the dates of a solved change, and that of today's disks. It warns if the disks do not hold the growth after all,
// because a search does not follow scheduled changes.
func (c *Cluster) addDatesToSolution(d *brief.Draft) {
	dates := c.laterDates()
	if worst := c.level(); c.growth.exceedsLimit() && worst.Peak-worst.Size/100 > c.limit().Of(worst.Size) {
		d.Add(brief.Entry{Rank: brief.Failure, Status: c.growth.status, Clause: c.growthFact()})
		dates = nil
	}
	if deadline := c.Deadline(); deadline != nil && !d.NamesDeadline {
		d.AddDeadline(deadline.Before(dates))
	} else {
		d.Add(brief.Entry{Rank: brief.Risk, Says: dates})
	}
}

// addObservedGrowth adds the dates of disk.growth. They lead if it takes a disk past a mark in the time to plan for. hasFixes reports that the answer
// has some, which then leave room for the growth.
func (c *Cluster) addObservedGrowth(d *brief.Draft, hasFixes bool) {
	g := c.growth
	if g == nil {
		return
	}
	d.UsesGrowth = true
	inLevels := brief.GrowthInLevels{Observed: g.Daily, Changed: g.PerDay(), Time: g.Time}
	fits := c.limit().Status(c.Worst.Peak, c.Worst.Size) == brief.OK
	passesLimit := !c.Fails() && g.exceedsLimit() && (fits || (g.aboveAt > 0 || g.isAtLimit) && c.level().Failure == usage.NoFailure)
	hasSameDates := c.IsCompared() && c.result.Full() && g.After(firstFull(c.result)) == 0 // the simulation has all of the growth until then
	if hasSameDates || !c.FillsAsObserved() && !passesLimit {
		if dates := c.laterDates(); dates != nil { // alone, the distant dates would hide that the change is urgent
			d.Add(brief.Entry{Rank: brief.Risk, Says: c.Deadline().Before(dates)})
		}
		if c.IsCompared() && (c.Fails() || usage.Differ(inLevels.Observed, inLevels.Changed)) {
			d.Add(brief.Entry{Rank: brief.Risk, Says: inLevels})
		}
		return
	}
	entry := brief.Entry{Rank: brief.Failure, Status: g.status, Headline: brief.Finding{Fact: c.growthFact()}, Refutes: brief.ItsCause}
	dates, hasDates := entry.Headline.Fact.(brief.ObservedGrowth)
	if hasDates {
		entry.Headline = dates.Headline()
	}
	entry.Holds = entry.Headline
	if !hasFixes && !c.AnswerOnly && c.placed != nil && c.result.Growing == nil { // the observation stands for the unknown throughputs
		entry.Fixes = g.dated(c.Hardware(c.placed))
	}
	if c.IsCompared() && !c.ChangesNothing() {
		entry.Causes = []brief.Part{inLevels}
	}
	d.Add(entry)
	if !hasDates {
		d.Add(brief.Entry{Rank: brief.Risk, Says: c.laterDates()})
	}
}

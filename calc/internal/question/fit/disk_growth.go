package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file judges a cluster and its fixes with disk.growth on top of the simulated logs.

// observedGrowth is disk.growth on the disks of an answer. Its methods accept nil, which is no growth.
type observedGrowth struct {
	usage.GrowingDisks
	observed    units.Bytes // per day, with the part that a retention ends
	description *cluster.Description
	observedOn  int // log directories
	service     *scenario.Service

	aboveAt, fullAt units.Millis // when the first disk passes the limit, and when it reaches its ceiling; or Never
	sizeAt          units.Millis // when it would be full on Apache Kafka
	isAtLimit       bool         // that disk is at the limit today, so aboveAt is 0
	staysAbove      bool         // it is above the limit today, and a change never takes it below
	fullByDir       []units.Millis
	first           [2]usage.Fullest // the disks of aboveAt and fullAt
	fullest         usage.Case       // the case that the growth makes the worst, without the growth
	worst           usage.Case       // with it
	status          string           // within the time to plan for
}

// observeGrowth returns nil without disk.growth, if a retention ends all of it, or if nothing is known about today's data.
func (c *Cluster) observeGrowth() *observedGrowth {
	d := c.input.Description
	daily := c.CountedGrowth(&c.input.Service, d)
	hasSteadyState := c.result.Growing == nil && !slices.ContainsFunc(d.Topics, c.throughputGrows)
	if daily <= cluster.PartsOfGrowth(d).Ended || c.Worst.Size == 0 || c.StartsSteady(d) && cluster.DeltaOf(d) == nil && !hasSteadyState {
		return nil
	}
	disks, today := c.outlook.disks, c.outlook.today
	g := c.growthOf(daily, disks, today)
	g.Ceiling, g.service = c.outlook.ceiling, &c.input.Service
	for _, disk := range disks {
		full := units.Never
		if disk.Size > 0 {
			way := c.withTodaysRecords(disk)
			if at := c.lastPassesLimit(g, way); at < g.aboveAt {
				g.aboveAt, g.first[0] = at, disk
			}
			full = g.At(g.Ceiling.Of(disk.Size), way, c.result.Span)
			g.sizeAt = min(g.sizeAt, g.At(disk.Size, way, c.result.Span))
		}
		if g.fullByDir = append(g.fullByDir, full); full < g.fullAt {
			g.fullAt, g.first[1] = full, disk
		}
	}
	if first := g.first[0]; g.Today != nil && first.Size > 0 {
		room := c.limit().Of(first.Size) - g.Today[usage.DirID{Broker: first.Broker, Path: first.Path}]
		g.isAtLimit = max(room, -room) <= first.Size/10_000 // the limit has hundredths of a percent
	}
	if g.isAtLimit {
		g.aboveAt = 0
	}
	if delta := cluster.DeltaOf(d); delta != nil && g.aboveAt == 0 {
		g.staysAbove = c.limit().Status(delta.Start.Used, delta.Start.Size) != brief.OK
	}
	worst := c.findFullest(g, disks)
	g.status = c.limit().Status(worst.Peak, worst.Size)
	switch {
	case g.fullAt <= g.Time, worst.Failure != usage.NoFailure && worst.Peak >= g.Ceiling.Of(worst.Size):
		g.status = brief.Fails
	case g.aboveAt <= g.Time, g.status == brief.Fails && worst.Failure == usage.NoFailure:
		g.status = brief.Tight
	}
	return g
}

// lastPassesLimit returns when the growth takes a disk above the limit. If it starts there, and today's records expire, that is the next time.
func (c *Cluster) lastPassesLimit(g *observedGrowth, way usage.Fullest) units.Millis {
	mark, span := c.limit().Of(way.Size)+1, c.result.Span
	if transition := cluster.TransitionOf(c.result); transition != nil && !transition.IsJudged {
		curve := g.Curve(way, span, len(way.Series), span)
		if below := slices.IndexFunc(curve, func(b units.Bytes) bool { return b < mark }); below > 0 {
			way.Series = slices.Concat(slices.Repeat(way.Series[below:below+1], below), way.Series[below:])
		}
	}
	return g.At(mark, way, span)
}

// growthOn returns a daily growth that has only the disks on which it was observed.
func (c *Cluster) growthOn(daily units.Bytes) *observedGrowth {
	d := c.input.Description
	g := &observedGrowth{observed: daily, description: d, observedOn: c.Cluster.DirCount(), aboveAt: units.Never, fullAt: units.Never, sizeAt: units.Never}
	if delta := cluster.DeltaOf(d); delta != nil {
		g.observedOn = delta.Start.Dirs
	}
	g.observedOn = c.GrownDirs(g.observedOn)
	if c.isInstance() {
		g.observedOn = c.Cluster.DirCount() // so that nothing divides it
	}
	return g
}

// growthOf returns a daily growth on the [outlook.disks], without its dates.
func (c *Cluster) growthOf(daily units.Bytes, disks []usage.Fullest, today []units.Bytes) *observedGrowth {
	d, g := c.input.Description, c.growthOn(daily)
	delta := cluster.DeltaOf(d)
	g.DiskGrowth = cluster.DiskGrowth(daily, g.observedOn, d, c.Cluster)
	g.Simulated = c.result.Horizon
	if c.isInstance() {
		g.Explained *= units.Bytes(c.Cluster.DirCount())
	}
	switch {
	case g.Daily < daily: // the rest comes on top of the logs whose rise ends
	case c.isInstance():
		if disks[0].Peak == today[0] && (delta == nil || c.ChangesNothing()) {
			g.startFrom(disks, today)
		}
	case delta == nil && c.StartsSteady(d):
		g.startFrom(disks, today)
	case delta == nil && !cluster.StoresMoreThanMeasured(d) || c.ChangesNothing() && cluster.Sizes(d) != nil && !slices.ContainsFunc(d.Topics, isTyped):
		if c.explainByLogs(g) {
			g.startFrom(disks, today)
		}
	}
	return g
}

// startFrom lets the observation stand for all that the logs of some disks gain in the simulation.
func (g *observedGrowth) startFrom(disks []usage.Fullest, today []units.Bytes) {
	g.Today = map[usage.DirID]units.Bytes{}
	for i, disk := range disks {
		g.Today[usage.DirID{Broker: disk.Broker, Path: disk.Path}] = today[i]
	}
}

// findFullest sets the case that the growth makes the worst. It returns the worst of all placements.
func (c *Cluster) findFullest(g *observedGrowth, disks []usage.Fullest) (worst usage.Case) {
	if c.isInstance() { // the service looks after its brokers
		g.fullest = usage.Case{Fullest: disks[0]}
	} else if g.fullest, worst = c.Worst, c.grownWorst(g); c.Worst.Failure == usage.NoFailure {
		g.fullest.Fullest = cluster.AsDisk(cluster.FullestWith(c.result, g.GrowingDisks))
		g.fullest.Moved = c.Worst.Moved
	}
	g.worst = worst
	if g.fullest.Failure == usage.NoFailure && worst.Failure == usage.NoFailure {
		g.worst = g.fullest
		g.worst.Peak = intmath.Add(g.worst.Peak, g.Added(g.fullest.Fullest, c.result.Span))
	}
	return worst
}

// explainByLogs sets the part of the growth that today's logs gain in the simulation. It reports false beside a new topic, which the
// observation cannot include.
func (c *Cluster) explainByLogs(g *observedGrowth) bool {
	dir, peak := cluster.FullestDir(c.result)
	_, today := cluster.FullestToday(c.result)
	added := cluster.NewTopics(g.description)
	for _, share := range dir.Filling {
		if slices.Contains(added, share.Topic) {
			peak -= share.Bytes
		}
	}
	if g.Endless == 0 {
		g.Explained, g.ExplainedIn = max(peak-today.Used, 0), g.Time
	}
	return added == nil
}

// CountsGrowth reports whether the answer accounts for disk.growth.
func (c *Cluster) CountsGrowth() bool { return c.growth != nil || c.EndsGrowth() }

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
	worst := c.growth.worst
	worst.SizeAtPeak = c.sizes.AtPeak
	return worst
}

// levelAs returns [Cluster.level] as a fact.
func (c *Cluster) levelAs(basis brief.Basis) brief.Usage {
	fact := c.Usage(c.level(), basis)
	if c.growth != nil {
		fact.Disk, fact.Grown = c.fullestName(), c.growth.lasts()
	}
	return fact
}

// GrownLevel returns the fullest disk with disk.growth, or nil if the answer does not count any.
func (c *Cluster) GrownLevel() *brief.Usage {
	if c.growth == nil {
		return nil
	}
	return new(c.levelAs(brief.Peak))
}

// simulatedStatus returns the status of the worst case without disk.growth.
func (c *Cluster) simulatedStatus() string {
	return c.limit().Status(c.Worst.Peak, c.Worst.Size)
}

// growthWithoutChange returns the growth of the baseline, for the same time.
func (c *Cluster) growthWithoutChange() usage.GrowingDisks {
	if own := c.Baseline.Growth(); c.EndsGrowth() || own.Today != nil && !slices.ContainsFunc(c.Baseline.input.Topics, isTyped) {
		own.Time = cluster.GrowthTime(c.input.Description)
		return own.In(c.Baseline.Worst.Failure)
	}
	g := c.growth.DiskGrowth
	g.Cap = 0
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

// growBar adds the growth to the bar of one of the [outlook.disks], which the simulation fills at some time, or Never.
func (c *Cluster) growBar(bar *brief.Bar, i int, full units.Millis) {
	g := c.growth
	if g == nil || bar.Size == 0 {
		return
	}
	disk := g.fullest.Fullest
	if !c.isInstance() {
		disk = cluster.AsDisk(&c.result.Dirs[i])
	}
	bar.Peak = intmath.Add(bar.Peak, g.Added(disk, c.result.Span))
	switch at := g.fullByDir[i]; {
	case bar.Peak >= g.Ceiling.Of(disk.Size) && at < full:
		bar.Status = brief.Fails
		bar.Note = brief.FullAt{At: at, Ceiling: g.Ceiling}.Phrase(brief.Words{}).String()
	case full == units.Never && bar.Used > 0:
		bar.Note = fmt.Sprintf("%s within %s", format.Share(bar.Peak, bar.SizeAtPeak()), format.Horizon(g.Time))
	case full == units.Never && g.Today != nil && bar.Peak > 0:
		bar.Note = fmt.Sprintf("within %s", format.Horizon(g.Time))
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
	fixed := cluster.DiskGrowth(g.observed, g.observedOn, d, disks)
	fixed.Simulated = g.Simulated
	if cluster.DeltaOf(d) == nil {
		fixed.Explained, fixed.ExplainedIn = g.Explained, g.ExplainedIn
	}
	return fixed
}

// raise adds the whole growth to a case whose course is not known. d is as in [observedGrowth.with].
func (g *observedGrowth) raise(c usage.Case, d *cluster.Description) usage.Case {
	if g != nil {
		fixed := g.with(d, cluster.BrokersOf(g.description))
		c.Peak = fixed.Raised(c.Peak, fixed.Time)
	}
	return c
}

// reserve counts the growth among the data that a shorter retention does not remove.
func (g *observedGrowth) reserve(worst *usage.Case, dir *usage.Part) {
	if g == nil {
		return
	}
	added := g.AtTodaysRetention().After(g.Time)
	for _, b := range []*units.Bytes{&worst.Peak, &dir.Peak, &dir.Others} {
		*b = intmath.Add(*b, added)
	}
}

// lasts returns the time for which a level includes the growth, or 0 if size limits end it before that.
func (g *observedGrowth) lasts() units.Millis {
	if g.IsCapped(g.fullest.Fullest) {
		return 0
	}
	return g.Time
}

func (g *observedGrowth) exceedsLimit() bool { return g != nil && g.status != brief.OK }

// settlesWithRoom reports whether the level at which a change settles leaves room for the growth.
func (c *Cluster) settlesWithRoom() bool {
	settled := c.growth.raise(cluster.TransitionOf(c.result).Settled, nil)
	return c.limit().Status(settled.Peak, settled.Size) == brief.OK
}

// dated names the time for which some fixes leave room.
func (g *observedGrowth) dated(fixes []brief.Fix) []brief.Fix {
	for i, fix := range fixes {
		if g != nil && fix.Until == 0 && g.lasts() > 0 {
			fixes[i] = fix.OnlyUntil(g.Time)
		}
	}
	return fixes
}

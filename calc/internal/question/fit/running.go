package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has what differs for a cluster whose disks already store data.

// Description returns the topics and the brokers that were simulated.
func (c *Cluster) Description() *cluster.Description { return c.input.Description }

func isMeasured(d *brief.Draft) bool {
	return slices.ContainsFunc(d.Bars, func(b brief.Bar) bool { return b.Used > 0 })
}

// addRelief adds what balancing does to today's fullest disk. That holds whatever the input lacks about the future.
// A comparison has the usage before and after its whole change instead.
func (c *Cluster) addRelief(d *brief.Draft) {
	if !c.Cluster.Balanced || c.Baseline != nil || c.Fails() || c.Worst.Failure != usage.NoFailure {
		return
	}
	before, after := cluster.FullestToday(c.result)
	drop := brief.Shift{Disk: c.Fullest(), From: levelOf(before), To: levelOf(after), Exact: true}
	if drop.To.IsBelow(drop.From) && drop.Shows(d.Words()) {
		d.Add(brief.Entry{Rank: brief.Risk, Holds: brief.Finding{Fact: drop}})
	}
}

// observedFill returns when disk.growth fills the first of the measured disks, or Never. decides reports that this is before the simulation fills
// one, and within the time to plan for.
func (c *Cluster) observedFill() (at calc.Millis, decides bool) {
	at = calc.Never
	delta := cluster.DeltaOf(c.input.Description)
	if c.Goals.Growth == 0 || delta == nil && cluster.Sizes(c.input.Description) == nil {
		return at, false
	}
	simulated := calc.Never
	var explained calc.Bytes
	if delta != nil {
		explained = delta.RiseWithoutChange()
	}
	for i, used := range cluster.MeasuredByDir(c.result) {
		dir := &c.result.Dirs[i]
		if dir.Size == 0 {
			continue
		}
		simulated = min(simulated, dir.Crosses[len(cluster.Levels)-1])
		if delta == nil {
			at = min(at, timeToGrow(dir.Size-used, c.Goals.Growth))
		} else {
			at = min(at, c.fillAfterChange(dir, explained))
		}
	}
	return at, at < simulated && at <= GrowthTime(c.input.Description, c.result.Horizon)
}

// GrowthTime returns the time for which disk.growth must fit.
func GrowthTime(d *cluster.Description, simulated calc.Millis) calc.Millis {
	if cluster.HorizonChosen(d) {
		return simulated
	}
	return max(simulated, cluster.PlannedTime)
}

// GrowthPerDir returns what disk.growth adds daily to each log directory after a change. The new ones share what today's gain, unless they
// stay empty.
func GrowthPerDir(daily calc.Bytes, d *cluster.Description, disks usage.Cluster) calc.Bytes {
	today := max(cluster.DeltaOf(d).Start.Dirs, 1)
	isAssigned := func(t cluster.Topic) bool { return t.Assignment != nil }
	if disks.DirCount() > today && !disks.Balanced && slices.ContainsFunc(d.Topics, isAssigned) {
		return daily
	}
	return calc.Bytes(intmath.MulDivUp(int64(daily), int64(today), int64(max(disks.DirCount(), 1))))
}

// diskForGrowth returns the disk that holds a change, and disk.growth for the time to plan for.
func (c *Cluster) diskForGrowth() []brief.Fix {
	if c.AnswerOnly || c.placed == nil || c.result.Growing != nil {
		return nil
	}
	until := GrowthTime(c.input.Description, c.result.Horizon)
	peak := intmath.Add(c.Worst.Peak, measured.PerDay(GrowthPerDir(c.Goals.Growth, c.input.Description, c.Cluster)).In(until))
	fixes := c.largerDisk(c.placed, usage.Case{Fullest: usage.Fullest{Peak: peak}})
	for i, fix := range fixes {
		fix.Settings = written(c.typed("", pairsOf(fix.Settings)))
		fix.Effect = fmt.Sprintf("stays below %s at that growth", c.limit())
		fixes[i] = fix.OnlyUntil(until)
	}
	return fixes
}

func timeToGrow(free, daily calc.Bytes) calc.Millis {
	return calc.Millis(intmath.MulDiv(int64(max(free, 0)), int64(calc.Day), int64(max(daily, 1))))
}

// fillAfterChange returns when a log directory is full if disk.growth comes on top of a change.
// explained is the part of that growth which the simulation has already.
func (c *Cluster) fillAfterChange(dir *cluster.Dir, explained calc.Bytes) calc.Millis {
	daily := GrowthPerDir(c.Goals.Growth, c.input.Description, c.Cluster)
	at := calc.Never
	for i, level := range dir.High {
		start := calc.Millis(i) * c.result.Span
		at = max(timeToGrow(intmath.Add(dir.Size-level, explained), daily), start)
		if at < start+c.result.Span {
			break
		}
	}
	return at
}

// FillsAsObserved reports whether disk.growth fills a disk that the simulation does not fill as soon.
func (c *Cluster) FillsAsObserved() bool {
	_, decides := c.observedFill()
	return decides
}

// AddGrowthToSolution says when disk.growth fills the disks of a solved change, or that the solution includes it.
func (c *Cluster) AddGrowthToSolution(d *brief.Draft, isIncluded bool) {
	at, decides := c.observedFill()
	d.UsesGrowth = at != calc.Never
	if decides {
		full := brief.FillsUp{Disk: c.Fullest(), FullAt: brief.FullAt{At: at}}
		d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Clause: d.Words().Say("at the observed growth, %s", full)})
	} else if d.UsesGrowth && isIncluded {
		until := GrowthTime(c.input.Description, c.result.Horizon)
		d.Add(brief.Entry{Rank: brief.Risk, Clause: d.Words().Say("that includes %s of the observed growth", until)})
	}
}

// addObservedGrowth says when disk.growth fills a disk.
func (c *Cluster) addObservedGrowth(d *brief.Draft) {
	at, decides := c.observedFill()
	d.UsesGrowth = at != calc.Never
	if !d.UsesGrowth {
		return
	}
	full := brief.FillsUp{Disk: c.Fullest(), FullAt: brief.FullAt{At: at}}
	fact := d.Words().Say("at the observed growth, %s", full)
	if !decides {
		d.Add(brief.Entry{Rank: brief.Risk, Says: fact})
		return
	}
	// The simulation does not explain that growth, so its peaks and fixes do not hold.
	verdict := brief.Finding{Verdict: brief.Fit{Status: brief.Fails}, Fact: fact}
	if c.IsCompared() { // its levels still show what the change itself does
		cause := d.Words().Say("the levels leave out the growth of %s per day", c.Goals.Growth)
		d.Add(brief.Entry{
			Rank: brief.Failure, Status: brief.Fails, Headline: brief.Finding{Fact: fact}, Causes: []brief.Part{cause},
			Fixes: c.diskForGrowth(), Refutes: brief.ItsCause | brief.ItsFixes,
		})
		return
	}
	_, today := cluster.FullestToday(c.result)
	bar := brief.Bar{Label: c.Fullest().Label(), Used: today.Used, Peak: today.Size, Size: today.Size, Note: full.FullAt.Phrase(d.Words()).String()}
	d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: verdict, Bars: []brief.Bar{bar}, Refutes: brief.ItsCause | brief.ItsFixes | brief.ItsFigures})
}

func levelOf(l cluster.Level) brief.Level { return brief.Level{Bytes: l.Used, Size: l.Size} }

// ofRealDisk returns a verdict as one claim, about a disk that the reader knows by name.
func (c *Cluster) ofRealDisk(verdict brief.Finding) brief.Finding {
	verdict.Also = nil // the bars show the others
	dir, _ := cluster.FullestDir(c.result)
	fact, isUsage := verdict.Fact.(brief.Usage)
	if !isUsage || dir == nil || c.Worst.Failure != usage.NoFailure {
		return verdict
	}
	if name := (brief.LogDir{Broker: dir.Broker}); !c.Cluster.Balanced {
		if c.Fullest() == brief.FullestLogDir {
			name.Path = dir.Path
		}
		fact.Disk = name
	}
	verdict.Fact = fact
	if c.limit().Status(fact.Bytes, fact.Size) != brief.Tight || fact.Basis != brief.Peak {
		return verdict
	}
	above := brief.AboveLimit{Usage: fact, Limit: c.limit(), At: usage.FirstAt(dir.High, c.limit().Of(dir.Size)+1, c.result.Span)}
	if c.result.Growing != nil && usage.FirstAt(dir.High, fact.Bytes, c.result.Span) > c.result.Horizon/2 {
		above.Until = c.result.Horizon
	}
	above.FirstDayOnly = c.placed != nil && c.recovers(c.placed.Workload, c.placed.Placement)
	return brief.Finding{Fact: above}
}

// recovers reports whether disks that start above the maximum usage are within it from the second day on. No fix can lower
// today's usage.
func (c *Cluster) recovers(sizes *usage.Workload, p *usage.Placement) bool {
	later := *sizes
	later.Profiles = slices.Clone(sizes.Profiles)
	for i, profile := range later.Profiles {
		if profile.High != nil && profile.Cleaning == nil {
			later.Profiles[i] = usage.NewProfile(profile.High.From(int(calc.Day/sizes.Span) + 1))
		}
	}
	worst, err := usage.Evaluate(&later, p).Worst(usage.LogDir, c.Goals.OfDisks().Survive)
	return err == nil && c.limit().Status(worst.Peak, worst.Size) == brief.OK
}

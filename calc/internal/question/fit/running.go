package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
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
	if !c.Disks.Cluster.Balanced || c.Baseline != nil || c.Fails() || c.Worst.Failure != usage.NoFailure {
		return
	}
	before, after := cluster.FullestToday(c.result)
	before.Size, after.Size = cmp.Or(c.Disks.sizes.Today, before.Size), cmp.Or(c.Disks.sizes.Today, after.Size)
	drop := brief.Shift{Disk: c.Disks.Fullest(), From: levelOf(before), To: levelOf(after), Exact: true}
	if drop.To.IsBelow(drop.From) && drop.Shows(d.Words()) {
		d.Add(brief.Entry{Rank: brief.Risk, Holds: brief.Finding{Fact: drop}})
	}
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
	if name := (brief.LogDir{Broker: dir.Broker}); !c.Disks.Cluster.Balanced {
		if c.Disks.Fullest() == brief.FullestLogDir {
			name.Path = dir.Path
		}
		fact.Disk = name
	}
	verdict.Fact = fact
	if c.Disks.limit().Status(fact.Bytes, c.Worst.Size) != brief.Tight || fact.Basis != brief.Peak {
		return verdict
	}
	above := brief.AboveLimit{Usage: fact, Limit: c.Disks.limit(), At: usage.FirstAt(dir.High, c.Disks.limit().Of(dir.Size)+1, c.result.Span)}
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
			later.Profiles[i] = usage.NewProfile(profile.High.From(int(units.Day/sizes.Span) + 1))
		}
	}
	worst, err := usage.Evaluate(&later, p).Worst(usage.LogDir, c.Disks.Goals.OfDisks().Survive)
	return err == nil && c.Disks.limit().Status(worst.Peak, worst.Size) == brief.OK
}

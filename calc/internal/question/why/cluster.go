package why

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// Cluster is a simulated cluster that does not certainly fail. The table has answers for it if topics lack a throughput.
type Cluster struct {
	Description *cluster.Description
	Unknown     cluster.UnknownRates
	// Highest is the throughput of each topic that fills a disk. It is 0 if some topics have a throughput.
	Highest measured.PerDay
	Lost    usage.Failure // after which it does
	Disks

	window units.Millis // the longest time whose writes come on top of the size limits
}

// NewCluster returns a cluster without its highest throughput.
func NewCluster(d *cluster.Description, unknown cluster.UnknownRates, disks Disks) *Cluster {
	c := &Cluster{Description: d, Unknown: unknown, Disks: disks}
	for _, t := range unknown.Limited {
		log := cluster.LogOf(d, t)
		window := limit.Window(log, cluster.CheckInterval(d, t))
		if alone := c.ifDelayed(t); alone != nil {
			window = alone.window()
		}
		c.window = max(c.window, window)
		c.Overhead = max(c.Overhead, usage.OverheadOf(d.TopicInput(t).Given))
	}
	return c
}

// ifDelayed returns a topic by itself, with the settings that its steps end with, if more than the retention check can delay its
// deletions. Otherwise it returns nil, which saves resolving every topic of a large cluster.
func (c *Cluster) ifDelayed(t *cluster.Topic) *Topic {
	in, log := cluster.InputOf(c.Description, t), cluster.LogOf(c.Description, t)
	if !log.RemoteStorage && !log.Compact && !in.IsSet(conf.TimestampShift) && !in.IsSet(conf.Steps) {
		return nil
	}
	s, err := core.NewScenario(in)
	if err != nil {
		return nil
	}
	return NewTopic(outcome.OfSettings(s), c.Units)
}

func (c *Cluster) highest() explain.Throughput {
	if topics := slices.Concat(c.Unknown.Open, c.Unknown.Limited); len(topics) == 1 && topics[0].Count <= 1 {
		return explain.Throughput{Rate: c.Highest}
	}
	return explain.Throughput{Rate: c.Highest, Scope: explain.OfEachTopic}
}

func (c *Cluster) isCompacted(t *cluster.Topic) bool { return cluster.LogOf(c.Description, t).Compact }

// UpTo returns the condition under which the disks hold the size limits. No throughput above it is plausible, so it is a detail.
func (c *Cluster) UpTo() brief.Entry {
	rate, _ := c.overrunRate(c.window)
	return brief.Entry{Rank: brief.Detail, Says: explain.UpTo(rate.Down(c.Units))}
}

// overruns is [Topic.Overruns] for the topics of a cluster that have a size limit and no throughput.
func (c *Cluster) overruns() bool {
	if c.Unknown.Limited == nil {
		return false
	}
	_, plausible := c.overrunRate(c.window)
	return plausible
}

func (c *Cluster) overrun() *Finding {
	if c.Unknown.Open != nil || !c.overruns() {
		return nil
	}
	found := c.highest()
	if c.Worst.Failure != usage.NoFailure {
		found.Rate = 0
	}
	return headlineOnly(Disk, c.Disks.overrun(found, c.window))
}

func (c *Cluster) holds() *Finding {
	found := c.highest()
	if !c.Unknown.NothingKnown() || found.Rate == 0 {
		return nil
	}
	a := headlineOnly(Disk, explain.Holds{Throughput: found, Several: c.Fullest != brief.TheDisk, Lost: c.Lost})
	if slices.ContainsFunc(c.Unknown.Open, c.isCompacted) {
		a.Headline.Also = []brief.Part{brief.CleanerKeepsUp{}}
	}
	return a
}

// unlimited answers for disks with topics from which nothing is deleted.
func (c *Cluster) unlimited() *Finding {
	endless := slices.DeleteFunc(slices.Clone(c.Unknown.Open), func(t *cluster.Topic) bool { return !cluster.NeverDeleted(c.Description, t) })
	if len(endless) == 0 || c.Worst.Size == 0 || c.Description.Horizon > 0 {
		return nil
	}
	fact := explain.NeverDeleted{Topics: cluster.TopicList(cluster.NamesOf(endless))}
	a := headlineOnly(Disk, fact)
	if slices.ContainsFunc(endless, func(t *cluster.Topic) bool { return cluster.InputOf(c.Description, t).IsSet(conf.Steps) }) {
		a.Headline.Fact, a.explainer = explain.AfterSteps{Fact: fact}, fact
	}
	if c.Unknown.Limited == nil && !c.Unknown.NothingKnown() {
		a.Headline.Also = []brief.Part{brief.Usage{Disk: c.Fullest, Bytes: c.Worst.Peak, Size: c.Worst.Size, Basis: brief.LowerBound}}
	}
	return a
}

// perRate answers with the size for each 1 MB/s, if retention limits all topics or there is only one.
func (c *Cluster) perRate() *Finding {
	open := c.Unknown.Open
	if slices.ContainsFunc(open, c.isCompacted) {
		return c.keyBounds()
	}
	if !c.Unknown.NothingKnown() {
		return nil
	}
	var sum explain.PerRate
	for _, t := range open {
		one := perRate(cluster.LogOf(c.Description, t), cluster.CheckInterval(c.Description, t), int64(t.Partitions), int64(t.Replication))
		if alone := c.ifDelayed(t); alone != nil {
			one = perRate(alone.scenario().Log(), alone.delay(), int64(t.Partitions), int64(t.Replication))
			later := perRate(alone.Log, alone.delay(), int64(t.Partitions), int64(t.Replication))
			if stalls, _ := limit.Stalls(alone.scenario()); stalls || one.Endless && !later.Endless {
				return nil // the size depends on how long nothing is deleted
			}
			if later.Endless || later.Bytes > one.Bytes {
				one = later
			}
		}
		in := c.Description.TopicInput(t)
		one = withOverhead(one, in)
		count := max(t.Count, 1)
		if one.Endless && len(open) == 1 && count == 1 {
			return headlineOnly(Size, one)
		} else if one.Endless {
			return nil
		}
		sum.Topics += count
		sum.Grows = sum.Grows || in.IsSet(conf.ProduceGrowth)
		sum.Bytes = intmath.Add(sum.Bytes, outcome.Times(one.Bytes, int64(count)))
		sum.Segments = intmath.Add(sum.Segments, outcome.Times(one.Segments, int64(count)))
	}
	return headlineOnly(Size, sum)
}

// Unbounded returns the topics without a throughput that retention does not limit.
func (c *Cluster) Unbounded() []*cluster.Topic {
	unbounded := slices.DeleteFunc(slices.Clone(c.Unknown.Open), func(t *cluster.Topic) bool {
		return limit.Expires(cluster.LogOf(c.Description, t)) && !c.isCompacted(t)
	})
	if len(unbounded) == 0 {
		return c.Unknown.Open
	}
	return unbounded
}

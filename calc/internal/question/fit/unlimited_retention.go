package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file handles topics that keep their records forever. Any size for them holds only for some time.

// EndlessOf returns the topics that nothing limits. found is false if they have less than a hundredth of the data.
func EndlessOf(d *cluster.Description, w *cluster.Workload) (e brief.Endless, found bool) {
	var names []string
	var own, all units.Bytes
	daily := make([]units.Bytes, len(w.Profiles))
	for i := range w.Profiles {
		if p := &w.Profiles[i]; p.Growing && p.Settles == units.Never && keepsForever(p.Scenario.Log()) {
			daily[i] = growthPerDay(p, w.Horizon)
		}
	}
	varies := false
	for _, t := range w.Topics {
		before := e.PerDay
		for _, i := range t.Profiles {
			bytes := units.Bytes(intmath.Mul(int64(w.Profiles[i].Peak), int64(t.Replication)))
			all = intmath.Add(all, bytes)
			if daily[i] > 0 && !estimate.IsRepartition(t.Name) {
				own = intmath.Add(own, bytes)
				e.PerDay = intmath.Add(e.PerDay, units.Bytes(intmath.Mul(int64(daily[i]), int64(t.Replication))))
				varies = varies || changesPace(w.Profiles[i].Scenario.Input())
			}
		}
		if e.PerDay > before {
			names = append(names, t.Name)
		}
	}
	if varies { // the average of the simulated time holds neither today nor at its end
		e.PerDay = 0
	}
	if used := cluster.DiskUsageOf(d); used != nil && slices.Contains(names, used.Name) {
		e.Topics = brief.Some{Count: len(names), Names: cluster.InWords(d, names...)}
	} else if len(w.Topics) > 1 && names != nil {
		e.Topics = brief.Some{Count: len(names), Names: cluster.TopicList(names)}
	}
	return e, names != nil && own >= all/100
}

// growthPerDay returns what a log without a limit gains on average. The data that it has at the start is no growth.
func growthPerDay(p *cluster.Profile, horizon units.Millis) units.Bytes {
	stored := p.Scenario.Input().Value(conf.Backlog)
	if stored == 0 {
		return p.Scenario.MeanBytes(units.Day)
	}
	return units.Bytes(intmath.MulDiv(int64(max(p.Peak-stored, 0)), int64(units.Day), int64(horizon)))
}

// changesPace reports whether the daily writes of a partition change for good. The steps that create a topic or change its throughput become a series.
func changesPace(in core.Input) bool {
	return in.IsSet(conf.ProduceSeries) || in.IsSetByName(usage.LoadKey) || cluster.GrowthOf(in) != 0
}

func keepsForever(log sim.LogConfig) bool {
	ms, size := log.LocalRetention()
	return !log.Compact && (!log.Delete || limit.IsForever(ms) && limit.IsUnlimited(size))
}

// addEndless says that the data grows without limit. If the disks are too small and nobody has chosen a time to plan for, it asks
// for one, and proposes hardware for whole years.
func (c *Cluster) addEndless(d *brief.Draft, own *brief.Entry) {
	endless, found := c.endless()
	if !found {
		return
	}
	own.Clause = endless
	if growing, ok := own.Headline.Fact.(brief.StillGrowing); ok && growing.After == 0 {
		own.Headline.Fact = growing.Fact
	}
	if !c.Fails() {
		return
	}
	if c.Baseline != nil && c.isFullRegardlessOf(endless) { // in the headline, it would read as the cause
		own.Clause = nil
		d.Add(brief.Entry{Rank: brief.Note, Says: endless})
	}
	var causes []brief.Part
	if !c.showsRows() {
		causes = []brief.Part{brief.SizesAfter(c.result.Horizon)}
	}
	largest, _ := c.largest()
	isInHeadline := largest != nil && c.result.Full() && keepsForever(cluster.LogOf(c.input.Description, largest))
	if !isInHeadline { // otherwise the causes would name that topic again
		causes = append(causes, own.Causes...)
	}
	own.Causes = causes
	if c.input.Description.Horizon > 0 {
		return
	}
	d.Gaps = append(d.Gaps, HorizonGap)
	own.Wants = append(own.Wants, brief.Step{Type: HorizonGap.Next.Text, For: "such as 1y, to judge the disks and a fix for that time"})
}

// endless returns the topics that grow without limit. A running cluster has its own projection.
func (c *Cluster) endless() (brief.Endless, bool) {
	endless, found := EndlessOf(c.input.Description, cluster.WorkloadOf(c.result))
	return endless, found && !c.Disks.Scenario.Input.KeepsReplicas()
}

// isFullRegardlessOf reports whether a disk is full before the topics without a limit have added a hundredth of it.
func (c *Cluster) isFullRegardlessOf(endless brief.Endless) bool {
	added := units.Bytes(intmath.MulDiv(int64(endless.PerDay), int64(c.lasts()), int64(units.Day)))
	return endless.PerDay > 0 && added < c.Worst.Size/100
}

// hardwareForYears returns the hardware that lasts until the end of the year in which today's is full.
func (ad adviser) hardwareForYears() []brief.Fix {
	c := ad.cluster
	const year = 365 * units.Day
	return ad.hardwareFor((c.lasts()/year + 1) * year)
}

// hardwareToBuyTime returns the hardware that lasts at least two weeks longer than today's, in whole months.
func (ad adviser) hardwareToBuyTime() []brief.Fix {
	c := ad.cluster
	months := (c.lasts()+brief.Month/2)/brief.Month + 1
	return ad.hardwareFor(months * brief.Month)
}

// lasts returns the simulated time for which no disk is full.
func (c *Cluster) lasts() units.Millis { return min(c.result.Horizon, firstFull(c.result)) }

// firstFull returns when the first log directory is full, or Never.
func firstFull(r *cluster.Result) units.Millis {
	full := units.Never
	for _, dir := range r.Dirs {
		full = min(full, dir.Crosses[len(cluster.Levels)-1])
	}
	return full
}

// hardwareFor returns the hardware that lasts until some time.
func (ad adviser) hardwareFor(until units.Millis) (fixes []brief.Fix) {
	c := ad.cluster
	disks := c.Disks.Until(until)
	later := disks.Again(nil)
	if later == nil {
		return nil
	}
	if c.Disks.growth != nil { // it counts only for that time too
		disks.growth = new(*c.Disks.growth)
		disks.growth.description = later.Description
	}
	for _, fix := range disks.Hardware(later.Placed) {
		fixes = append(fixes, fix.OnlyUntil(later.Placed.Horizon))
	}
	return fixes
}

// neighbours is what the other topics on the disks of a topic do after the simulated time.
type neighbours struct {
	growAfter units.Millis // that time, if they keep growing; otherwise 0
	endless   brief.Part   // nil unless some have no limit
}

func (t *Topic) findNeighbours() (n neighbours) {
	if t.placed.OtherTopics == 0 || t.Worst.Size == 0 {
		return n
	}
	all := t.Disks.Scenario.Described(scenario.Plan{OneTopic: true})
	w, _, err := cluster.SimulateSizes(all, func(int, int) bool { return t.Disks.alive() })
	if err != nil {
		return n
	}
	if slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return p.Growing || outcome.ThroughputGrows(p.Scenario) }) {
		n.growAfter = t.placed.Evaluation.Horizon
	}
	if endless, found := EndlessOf(all, w); found && !t.Why().Endless() {
		n.endless = endless
	}
	return n
}

// Projected says when the first disk is full, if that is after the horizon. Otherwise fact is nil. fails reports that the
// simulation should have reached that time.
func (c *Cluster) Projected() (fact brief.Part, fails bool) {
	r := c.result
	until, endsEarly := cluster.EndsEarly(c.input.Description)
	if c.Fails() || r.Growing == nil && !endsEarly {
		return nil, false
	}
	_, normal := cluster.FullestDir(r)
	p := cluster.Project(r, func(size units.Bytes) units.Bytes { // it leaves room for the failure that the disks must survive
		return units.Bytes(intmath.MulDiv(int64(size), int64(normal), int64(max(c.Worst.Peak, normal, 1))))
	})
	if p.Full == units.Never {
		return nil, false
	}
	growing := "the throughput" //text:yes
	if r.Growing != nil {
		growing = cluster.TopicList(r.Growing)
	}
	disk := brief.LogDir{Broker: p.Dir.Broker, Path: p.Dir.Path}.Phrase(brief.Words{Units: c.Disks.Units})
	after := brief.Outgrown{At: p.Full}.Text(p.Full)
	text := fmt.Sprintf("If the growth of %s continues, %s is full in about %s.", growing, disk, after)
	if c.Worst.Failure != usage.NoFailure {
		text = fmt.Sprintf("If the growth of %s continues, the disks have no room for the lost replicas in about %s.", growing, after)
	}
	return brief.Text(text), endsEarly && p.Full <= until && !cluster.KeysAssumed(r)
}

// Horizon returns the simulated time.
func (c *Cluster) Horizon() units.Millis { return c.result.Horizon }

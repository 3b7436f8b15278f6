package fit

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the part of a bound that is about today's throughput, and about the mix of retentions that it shows.

// inferred is the doubt that today's throughput differs from the inferred one. Data that has the retention of a cut also has that throughput,
// and a new rate replaces the throughput of all data that follows the change. So the doubt of a decrease may include this one.
func (b bounded) inferred(follows *doubt) doubt {
	if b.Inferred.Extents == nil {
		return doubt{}
	}
	d := b.judge(b.Inferred.Extents, b.disk.WithShortRetention())
	if share, _ := follows.clause.(brief.Follows); (share.OfRetention || b.Inferred.IsRate) && follows.more > 0 {
		follows.more, follows.disk = max(follows.more, d.more), d.disk
		return doubt{}
	}
	clause := brief.TodaysThroughput{
		Rate: b.Inferred.Rate, AtLeast: b.Inferred.IsRate, BesideTopics: cluster.HasNamedTopics(b.today, b.changed), WithReplicas: !b.knowsReplicas(),
	}
	d.more, d.clause, d.gap = max(d.more-follows.more, 0), clause, b.throughputGap()
	if clause.BesideTopics { // the topics would also show which data the change reaches
		d.gap = topicsGap()
	}
	return d
}

// knowsReplicas reports whether somebody has said how many replicas the used space has today.
func (b bounded) knowsReplicas() bool {
	used := cluster.DiskUsageOf(b.today)
	if used == nil {
		return true
	}
	_, isSpecified := cluster.Specified(used)
	return isSpecified
}

// throughputGap asks for today's throughput. Without its replicas, that would explain too little of the used space.
func (b bounded) throughputGap() gap.Gap {
	settings := []string{"topic.produce=RATE"}
	if !b.knowsReplicas() {
		settings = append(settings, "replication.factor=N")
	}
	g := ListedGap("the throughput of the existing data", "", gap.Set("", settings...))
	g.OfToday = true
	return g
}

// tolerableRate returns the weakest form of that condition for some room on the fullest disk, or "" without any.
func (b bounded) tolerableRate(inferred doubt, room units.Bytes) string {
	if room -= b.worst.Size / 100; room <= 0 { // segments add to a shorter retention
		return ""
	}
	clause, _ := inferred.clause.(brief.TodaysThroughput)
	if r := b.Inferred; r.IsRate { // a lower throughput of today makes the rate a higher multiple, which all used space may follow
		written := max(b.atMost(r.Written), 1)
		if r.IsAll { // disk.growth rises with it
			written = max(written, b.worst.Peak)
		}
		clause.Rate = measured.PerDay(intmath.MulDivUp(int64(r.Rate), int64(written), int64(intmath.Add(written, room))))
	} else {
		clause.Rate += measured.PerDay(intmath.MulDiv(int64(r.Worst-r.Rate), int64(room), int64(inferred.more)))
	}
	return b.Say("if %s", clause).String()
}

// assumeOfMix says that a change without a topic's name keeps the mix of retentions.
func (b bounded) assumeOfMix(d *brief.Draft) {
	used := cluster.DiskUsageOf(b.changed)
	switch ofThroughput, ofRetention := cluster.KeepsMix(b.changed); {
	case used != nil && cluster.MeanAge(b.changed) > 0 && cluster.StandIn(b.changed, used).Mean.Time == 0:
		d.Assume(b.Say("the topics that keep less also get the new retention, because today's retention is not specified"))
	case ofThroughput && ofRetention:
		d.Assume(b.Say("the throughput and the retention of all topics change alike"))
	case ofThroughput:
		d.Assume(b.Say("the throughput of all topics changes by the same factor"))
	case ofRetention:
		d.Assume(b.Say("the retention of all topics rises by the same factor"))
	}
}

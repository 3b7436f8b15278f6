package fit

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has what an answer says about the existing topics of unknown size, which its figures count within disk.used.

// exposed is the doubt that a change takes some of them to their size limits. Those without a limit lack a throughput instead.
func (b bounded) exposed() doubt {
	names := b.Exposure.Bounded
	if names == nil {
		return doubt{}
	}
	missing := ThroughputGap(names, true)
	d := doubt{more: b.judge(b.Exposure.Most, b.disk).more, gap: ListedGap(missing.Missing, "", missing.Next)}
	d.clause, d.gap.OfToday = b.Say("the size of %s stays the same", cluster.TopicList(names)), true
	return d
}

// tolerableGain returns the weakest form of that condition for some room on the fullest disk, or "" without any.
func (b bounded) tolerableGain(exposed doubt, room units.Bytes) string {
	if room < b.worst.Size/100 {
		return ""
	}
	var most units.Bytes
	for _, extent := range b.Exposure.Most {
		most = intmath.Add(most, extent.Settled())
	}
	gain := b.Units.Down(units.Bytes(intmath.MulDiv(int64(most), int64(room), int64(exposed.more))))
	return b.Say("if the change adds at most %s to %s", gain, cluster.TopicList(b.Exposure.Bounded)).String()
}

// noteShrunk says that the figures leave out what a change frees of them.
func (b bounded) noteShrunk(d *brief.Draft) {
	if names := b.Exposure.Shrunk; names != nil {
		d.Add(brief.Entry{
			Rank: brief.Risk, Says: b.Say("the figures leave out the space that is freed in %s, because its size is unknown", cluster.TopicList(names)),
			Wants: []brief.Step{{Type: ThroughputGap(names, true).Next.Text, For: "today's, for the space that is freed"}},
		})
	}
}

// exposure returns what the change of a comparison may add to them.
func (c *Cluster) exposure() cluster.Exposure {
	if cluster.DeltaOf(c.input.Description) == nil {
		return cluster.Exposure{}
	}
	return cluster.ExposureOf(nil, c.input.Description)
}

// markLatest makes the dates of the outlook the latest ones, because the figures leave out a topic that may grow.
func (o *outlook) markLatest() {
	o.datesAreLatest = true
	for _, dates := range [][]brief.FullAt{o.fills, o.thresholds} {
		for i := range dates {
			dates[i].IsLatest = true
		}
	}
	if o.end != nil {
		o.end.IsLatest = true
	}
}

package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// AssumesEvenSpread reports whether a topic's throughput is spread evenly although the user's settings have no skew for it.
func AssumesEvenSpread(t *cluster.Topic, settings conf.Edits) bool {
	isTyped := func(p conf.Edit) bool { return p.Sets(conf.Skew) && (p.Topic == "" || p.Topic == t.Name) }
	return t.HasThroughput() && t.Skew.Kind == cluster.Even && !slices.ContainsFunc(settings, isTyped)
}

// AddHotPartitions leaves the verdict open if a disk is fine only because the writes of some topics are assumed to be spread evenly. even is the
// fullest disk of the answer, and hot the one with today's hot partitions. solved reports that the answer has chosen the disk. It is then
// at max.disk.usage, so that any skew would exceed that, and only a full disk counts.
func AddHotPartitions(d *brief.Draft, topics []string, even, hot brief.Amount, solved bool) {
	status := d.Limit.Status(even.Bytes, even.Size)
	ifHot := d.Limit.Status(hot.Bytes, hot.Size)
	if brief.Worst(status, ifHot) == status || solved && ifHot != brief.Fails || d.Brief().Status == brief.Fails {
		return
	}
	open := brief.Open{Tells: "if the writes will be spread evenly"}
	open.Gap = gap.Gap{Missing: "the spread over the partitions", Of: topics[0], Next: gap.Set(topics[0], "skew=even"), About: gap.Usage}
	entry := brief.Entry{
		Rank: brief.Cause, Holds: brief.Finding{Fact: explain.IfStillHot{Topics: cluster.TopicList(topics), Amount: hot}},
		Causes: []brief.Part{explain.EvenSpread}, Despite: append(d.Answer().Despite, open), Refutes: brief.ItsFixes,
	}
	if solved { // no bar has that figure
		entry.Says = d.Words().Say("with an even spread, %s", d.Answer().Headline)
	}
	d.Add(entry)
}

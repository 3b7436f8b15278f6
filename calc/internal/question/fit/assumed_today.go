package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file asks for the values of today that a change to measured data depends on.

var todaysValues = map[string]string{
	"retention.ms": "today's retention time", "replication.factor": "today's replication factor", "partitions": "today's number of partitions",
}

// addNeeds withholds a favourable verdict that an assumed value could turn. A verdict that stands names the value as its condition.
func (f FromToday) addNeeds(d *brief.Draft) {
	for _, need := range slices.Backward(f.Delta.Needs) {
		if 0 < need.AtMost && need.AtMost < f.Delta.Start.Used/100 {
			continue
		}
		status, canWorsen := f.weigh(d, need)
		g := gap.Gap{Missing: todaysValues[need.Key], Next: need.Setting, OfToday: true}
		if need.Topics != "" {
			g.Missing = fmt.Sprintf("%s of %s", g.Missing, need.Topics)
		}
		const where = "before --with, as it is today"
		entry := brief.Entry{Rank: brief.Doubt}
		switch {
		case canWorsen && need.OfActiveSegments:
			g.About, g.Small, g.If = gap.Usage, true, "if there are few partitions"
			d.Gaps = append(d.Gaps, g)
			continue
		case canWorsen:
			entry.Despite = []brief.Open{{Gap: g, Tells: where}}
			if _, isBound := d.Answer().Holds.Fact.(brief.Usage); isBound { // another value can lower the level too
				d.Add(brief.Entry{Rank: brief.Doubt, Holds: brief.Finding{Fact: assumedIn(d.Words(), need)}})
			}
		case status == brief.OK && need.AtMost > 0:
			continue
		default:
			g.AtMost = 1 // no other value makes the verdict worse
			entry.Clause = d.Words().Say("this depends on %s", todaysValues[need.Key])
			if need.Value != "" {
				entry.Clause = d.Words().Say("this assumes %s=%s today", need.Key, need.Value)
			}
			entry.Wants = []brief.Step{{Type: need.Setting.Text, For: where}}
		}
		d.Gaps = slices.Insert(d.Gaps, 0, g)
		d.Add(entry)
	}
}

func assumedIn(w brief.Words, need cluster.Need) brief.Part {
	if need.Value == "" {
		return w.Say("the levels are only a guess")
	}
	return w.Say("the levels assume %s=%s today", need.Key, need.Value)
}

// weigh returns the status of the disks after the change, and whether another value of a need can make it worse.
func (f FromToday) weigh(d *brief.Draft, need cluster.Need) (status string, canWorsen bool) {
	status = brief.Worst(d.Answer().Status)
	worst, isJudged := status, false
	for _, bar := range d.Bars {
		if !bar.Aside && bar.Size > 0 {
			isJudged = true
			status = brief.Worst(status, bar.Status, d.Limit.Status(bar.Peak, bar.Size))
			worst = brief.Worst(worst, status, d.Limit.Status(intmath.Add(bar.Peak, need.AtMost), bar.Size))
		}
	}
	return status, need.AtMost > 0 && status != brief.Fails && (worst != status || !isJudged)
}

package rollout

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
)

// AddUnemptied leads a comparison with the reason why its export cannot empty the removed brokers, if there is one. g may be nil.
// growsDisks reports that the change adds disk space.
func (g *Guide) AddUnemptied(d *brief.Draft, growsDisks bool) {
	if g == nil || g.Removed == nil || g.isEmptied() {
		return
	}
	if growsDisks && g.lacksOnlyRoom() { // the export checks today's disks, and the comparison has the verdict on the new ones
		d.Say(brief.Risk, fmt.Sprintf("Enlarge the disks first, because today's have no room for the replicas of %s.", brokerList(g.Removed)))
		return
	}
	if g.LacksOnlyRacks() && g.blockingTopics() == nil {
		d.Gaps = append(slices.Clip(d.Gaps), brief.RacksGap)
		return
	}
	d.DropReassignment()
	w, brokers := d.Words(), brokerList(g.Removed)
	switch {
	case g.LacksInput() && !g.DrainsBesideDown:
		missing := gap.Gap{Missing: brief.RacksGap.Missing, Next: brief.RacksGap.Next}
		if g.unproven() != "" || g.blockingTopics() != nil {
			missing = gap.Gap{Missing: "all brokers and replicas", Next: gap.Advise("a scan")}
		}
		holds := w.Say("without %s, it is unknown whether %s can be emptied", missing.Missing, brokers)
		d.Add(brief.Entry{
			Rank: brief.Failure, Holds: brief.Finding{Fact: holds}, Despite: []brief.Open{{Gap: missing}}, Causes: []brief.Part{brief.Text(g.Missing())},
		})
	case g.isBeingEmptied():
		e := brief.Entry{Rank: brief.Failure, Holds: brief.Finding{Fact: w.Say("%s", textfmt.Capital(g.beingEmptied()))}}
		for _, other := range append(slices.Clip(d.Gaps), gap.Gap{Missing: "the end of the running move", Next: gap.Advise("a new scan")}) {
			e.Despite = append(e.Despite, brief.Open{Gap: other})
		}
		rest := ""
		if g.HasFile() {
			rest = "The export has the moves of the other replicas."
		}
		e.Causes = []brief.Part{brief.Text(textfmt.Sentences(fmt.Sprintf("The running move has yet to finish %s.", partitionCounts(g.Leaving)), rest, g.doNotRemove()))}
		d.Add(e)
	default:
		headline, why := brief.Finding{Fact: w.Say("%s cannot be emptied", textfmt.Capital(brokers))}, g.Missing()
		if obstacle := g.strandedBy(); g.DrainsBesideDown {
			headline.Reason = brief.Reason{Link: brief.Because, Cause: w.Say("another broker is down"), Stays: true}
		} else if obstacle != permit.None {
			reason, remedy := wordsOf(obstacle, g.LostRacks)
			headline.Reason = brief.Reason{Link: brief.Because, Cause: w.Say("%s", reason), Stays: true}
			others := maps.Clone(g.LeftOut)
			delete(others, obstacle)
			affected := fmt.Sprintf("This affects %s.", partitionCounts(g.LeftOut[obstacle]))
			why = textfmt.Sentences(slices.Concat([]string{remedy, g.doNotRemove(), affected, LowerFactor(g.Lowered)}, leftOutWarnings(others, g.LostRacks...))...)
		}
		d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Unconditional: true, Headline: headline, Causes: []brief.Part{brief.Text(why)}})
	}
}

// isBeingEmptied reports whether a running reassignment takes all replicas off the removed brokers that the export leaves there.
func (g *Guide) isBeingEmptied() bool {
	return g.Leaving != nil && len(g.Leaving) == len(g.Stranded) && !g.isRefused()
}

// beingEmptied is the fact for [Guide.isBeingEmptied].
func (g *Guide) beingEmptied() string {
	return fmt.Sprintf(textfmt.Plural(len(g.Removed), "%s is being emptied by a running move", "%s are being emptied by a running move"), brokerList(g.Removed))
}

// lacksOnlyRoom reports whether nothing but full disks is known to keep replicas on the removed brokers.
func (g *Guide) lacksOnlyRoom() bool {
	for obstacle := range g.LeftOut {
		if obstacle != permit.NoRoom && obstacle != permit.Exposes {
			return false
		}
	}
	return len(g.LeftOut) > 0 && !g.LacksInput() && !g.DrainsBesideDown
}

// strandedBy returns the first obstacle that keeps replicas on a removed broker. It is [permit.None] if only [Guide.Missing] has the reason.
func (g *Guide) strandedBy() permit.Obstacle {
	isStranded := map[placement.Partition]bool{}
	for _, p := range g.Stranded {
		isStranded[p] = true
	}
	for _, p := range g.Leaving {
		isStranded[p] = false
	}
	for obstacle := range permit.None {
		if !g.DropsDirs && slices.ContainsFunc(g.LeftOut[obstacle], func(p placement.Partition) bool { return isStranded[p] }) {
			return obstacle
		}
	}
	return permit.None
}

package rollout

import (
	"fmt"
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
	d.DropReassignment()
	w, brokers := d.Words(), brokerList(g.Removed)
	if g.LacksInput() && !g.DrainsBesideDown {
		e := brief.Entry{Rank: brief.Failure}
		missing := gap.Gap{Missing: "each broker's rack", Next: gap.Advise("a scan, or racks=1 if the brokers have no racks")}
		if g.unproven() != "" || g.blockingTopics() != nil {
			missing = gap.Gap{Missing: "all brokers and replicas", Next: gap.Advise("a scan")}
		}
		if !g.LacksOnlyRacks() {
			e.Causes = []brief.Part{brief.Text(g.Missing())}
		}
		e.Holds.Fact = w.Say("without %s, it is unknown whether %s can be emptied", missing.Missing, brokers)
		e.Despite = []brief.Open{{Gap: missing}}
		d.Add(e)
		return
	}
	why := g.Missing()
	if why == "" { // some moves are exported
		why = textfmt.Sentences(append(leftOutWarnings(g.LeftOut), g.notEmptied())...)
	}
	headline := brief.Finding{Fact: w.Say("%s cannot be emptied", textfmt.Capital(brokers))}
	if reason := g.strandedBy(); reason != "" {
		headline.Reason = brief.Reason{Link: brief.Because, Cause: w.Say("%s", reason), Stays: true}
	}
	d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Unconditional: true, Headline: headline, Causes: []brief.Part{brief.Text(why)}})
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

// strandedBy returns the first reason why replicas stay on a removed broker, as a clause. It is "" if only [Guide.Missing] has one.
func (g *Guide) strandedBy() string {
	if g.DrainsBesideDown {
		return "another broker is down"
	}
	isStranded := map[placement.Partition]bool{}
	for _, p := range g.Stranded {
		isStranded[p] = true
	}
	for obstacle, words := range obstacles {
		if slices.ContainsFunc(g.LeftOut[permit.Obstacle(obstacle)], func(p placement.Partition) bool { return isStranded[p] }) {
			return words.reason
		}
	}
	return ""
}

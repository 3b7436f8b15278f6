package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// createdApart returns the worst case if the topics are created one at a time, and whether that changes the status. A broker then
// receives the replicas of each topic in a row, and so spreads them evenly over its log directories.
func (c *Cluster) createdApart() (apart *usage.Evaluation, worst usage.Case, differs bool) {
	seed := c.result.Seed
	if c.Worst.Failure != usage.NoFailure {
		seed = c.Worst.Seed
	}
	if c.placed == nil || !usage.InOneRequest(seed) {
		return nil, worst, false
	}
	status := c.Disks.limit().Status(c.Worst.Peak, c.Worst.Size)
	apart = c.placed.OneTopicAtATime()
	apart.GiveUpAbove = c.Disks.limit().Of(apart.Placement.Disk())
	if status == brief.Fails {
		apart.GiveUpAbove = apart.Placement.Disk()
	}
	worst, found := c.Disks.worstOf(&Retry{Placed: apart})
	return apart, worst, found && worst.Scaled <= apart.GiveUpAbove && c.Disks.limit().Status(worst.Peak, worst.Size) != status && usage.Differ(worst.Peak, c.Worst.Peak)
}

// addCreation says if the verdict needs the topics to be created in one request.
func (c *Cluster) addCreation(d *brief.Draft, own *brief.Entry) {
	switch _, _, differs := c.createdApart(); {
	case differs && c.hasUnplacedData():
		askForPlacement(d)
	case differs:
		own.Headline.Only = append(own.Headline.Only, brief.CreatedTogether{})
	}
}

func (c *Cluster) hasUnplacedData() bool {
	return slices.ContainsFunc(c.input.Description.Topics, func(t cluster.Topic) bool { return t.Present != nil && t.Dirs == nil && !cluster.IsDiskUsage(&t) })
}

// fixCreation proposes to create the topics one at a time.
func (ad adviser) fixCreation(all *diskFixes) {
	c := ad.cluster
	apart, worst, differs := c.createdApart()
	if !differs || c.hasUnplacedData() {
		return
	}
	exist := c.Baseline != nil || c.Disks.Scenario.Today().DiskUsed() != "" || slices.ContainsFunc(apart.Topics, func(t usage.Topic) bool { return t.Assignment != nil })
	if until, bounded := c.plannedTime(c.result.Growing != nil); c.Disks.limit().Status(worst.Peak, worst.Size) == brief.OK && bounded && !exist {
		fix := brief.Fix{Settings: conf.Edits{}, Short: "one topic at a time"} // no setting does that
		fix.Effect = fmt.Sprintf("create each topic in its own request; the fullest disk then %s", c.Disks.peaksAt(worst))
		all.ofCause = slices.Insert(all.ofCause, 0, fix.OnlyUntil(until))
	}
}

// askForPlacement leaves the verdict open for topics that exist. The bars are only a bad case of where their replicas may be.
func askForPlacement(d *brief.Draft) {
	g := gap.Gap{Missing: "the placement of the replicas", Next: gap.RunTool("kafka-log-dirs.sh --describe"), MayExcuse: true}
	d.Gaps = slices.Insert(d.Gaps, 0, g)
	for i := range d.Bars {
		if bar := &d.Bars[i]; bar.Used > bar.Size {
			bar.Note = "if unevenly placed" //text:yes
		}
	}
}

// addOdds says if only some placements fill a disk. That belongs to the cause, which every view shows beside the headline.
func (c *Cluster) addOdds(own *brief.Entry) {
	if fulls, _, _ := cluster.Fulls(c.result.Draws); c.result.Full() && 0 < fulls && fulls < len(c.result.Draws) {
		own.Causes = append(own.Causes, brief.Text(fmt.Sprintf("A disk fills up in %d of %d random placements.", fulls, len(c.result.Draws))))
	}
}

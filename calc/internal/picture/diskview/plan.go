package diskview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// Plan draws the cases of a plan.
type Plan struct {
	*answer.Plan
	Fills []string // the class of each topic
	units answer.Units
}

// OfPlan assigns the colours, which all cases share.
func OfPlan(plan *answer.Plan, sizeUnits answer.Units) *Plan {
	return &Plan{plan, fillsOf(plan.Topics, func(t answer.PlanTopic) units.Bytes { return t.Bytes }), sizeUnits}
}

// Picture returns the picture of a case, or nil if the case does not apply.
func (p *Plan) Picture(c answer.PlanCase) *Picture {
	if c.Disks == nil {
		return nil
	}
	fullest := c.Disks[c.Fullest]
	largest := slices.MaxFunc(c.Disks, func(a, b answer.PlanDisk) int { return cmp.Compare(a.Size, b.Size) })
	brokers, omitted := drawnBrokers(c)
	picture := &Picture{Sentence: p.sentence(c), Omitted: omitted, Capacity: cmp.Or(largest.Size, fullest.Peak, 1), limit: p.limitOf(largest)}
	picture.capacityLabel = []string{cmp.Or(largest.SizeText, p.units.Size(fullest.Peak))}
	if largest.Size > 0 && largest.Maximum <= largest.Size {
		picture.capacityLabel = []string{fmt.Sprintf("Full: %s", largest.SizeText), largest.SizeText}
	}

	stable.Sort(brokers, func(a, b []answer.PlanDisk) int {
		return cmp.Or(len(a[0].Rack)-len(b[0].Rack), cmp.Compare(a[0].Rack, b[0].Rack))
	})
	severalRacks := brokers[0][0].Rack != brokers[len(brokers)-1][0].Rack
	severalDisks := slices.ContainsFunc(brokers, func(disks []answer.PlanDisk) bool { return len(disks) > 1 })
	severalSizes := slices.ContainsFunc(c.Disks, func(d answer.PlanDisk) bool { return d.Size > 0 && d.SizeText != largest.SizeText })
	short := shortPaths(brokers)
	for i, d := range slices.Concat(brokers...) {
		bar := p.disk(d, picture.Capacity)
		bar.fullest = isSameDisk(d, fullest)
		if severalDisks {
			bar.name = []string{clip(d.Path), short[i]}
		} else if severalSizes { // the label of the capacity is only that of the largest
			bar.name = []string{d.SizeText}
		}
		if severalDisks && d.New {
			bar.name = []string{fmt.Sprintf("%s, new", short[i]), "new", short[i]}
		}
		if severalRacks {
			bar.rack = rackName(d.Rack)
		}
		if severalRacks && d.Lost && c.Kind == sizing.RackLost {
			bar.rack = fmt.Sprintf("%s, lost", bar.rack)
		}
		picture.disks = append(picture.disks, bar)
	}
	p.addLegend(picture, c)
	return picture
}

func (p *Plan) limitOf(d answer.PlanDisk) units.Bytes {
	return p.Limit.Of(d.Size)
}

// disk returns the bar of a disk. Without a size, it has the given capacity.
func (p *Plan) disk(d answer.PlanDisk, capacity units.Bytes) disk {
	blocks := []block{{fill: otherFiles, bytes: d.Other}}
	for _, part := range d.Parts {
		b := block{fill: p.Fills[part.Topic], replicas: part.Replicas, bytes: part.Bytes}
		if part.Moved {
			b.fill, b.label = reassigned, []string{"reassigned", "moved"} //text:yes
		} else if len(p.Topics) > 1 {
			b.label = []string{clip(p.Topics[part.Topic].Name)}
		}
		blocks = append(blocks, b)
	}
	broker := fmt.Sprintf("Broker %d", d.Broker)
	replicas, _ := replicasOn(d)
	bar := disk{
		broker: []string{broker, strconv.Itoa(int(d.Broker))}, lost: d.Lost, blocks: stacked(blocks),
		size: cmp.Or(d.Size, capacity), room: cmp.Or(d.Size, d.Peak), tag: cmp.Or(d.Percent, p.units.Size(d.Peak)),
		title: fmt.Sprintf("%s, %s: %s", broker, clip(d.Path), p.peakOf(d)),
	}
	if isCounted(d) {
		bar.title += ", " + replicaCount(replicas)
	}
	switch {
	case d.Lost:
		bar.tag = "Lost"
		bar.title = fmt.Sprintf("%s, %s: lost", broker, clip(d.Path))
	case d.Size == 0:
	case d.Peak >= d.Size:
		bar.level = full
	case d.Peak > p.limitOf(d):
		bar.level = aboveLimit
	}
	return bar
}

func rackName(rack string) string {
	return fmt.Sprintf("Rack %s", clip(strings.TrimPrefix(rack, "rack-")))
}

func isSameDisk(a, b answer.PlanDisk) bool { return a.Broker == b.Broker && a.Path == b.Path }

func byUsage(a, b answer.PlanDisk) int {
	return cmp.Compare(percent(a.Peak, a.Size), percent(b.Peak, b.Size))
}

// fullestOf returns the fullest of a broker's disks. Among equals, that is the fullest of the cluster.
func fullestOf(disks []answer.PlanDisk, ofCluster answer.PlanDisk) answer.PlanDisk {
	if disks[0].Broker == ofCluster.Broker {
		return ofCluster
	}
	return slices.MaxFunc(disks, byUsage)
}

// drawnBrokers groups the disks by broker. If there are too many, it keeps the fullest, and says so.
func drawnBrokers(c answer.PlanCase) (brokers [][]answer.PlanDisk, omitted string) {
	const most = 72
	index, fullest := map[int32]int{}, c.Disks[c.Fullest]
	for _, d := range c.Disks {
		if _, seen := index[d.Broker]; !seen {
			index[d.Broker] = len(brokers)
			brokers = append(brokers, nil)
		}
		brokers[index[d.Broker]] = append(brokers[index[d.Broker]], d)
	}
	if len(c.Disks) <= most {
		return brokers, ""
	}
	for i, disks := range brokers {
		brokers[i] = []answer.PlanDisk{fullestOf(disks, fullest)}
	}
	if len(brokers) <= most {
		return brokers, "Each bar is the fullest disk of a broker."
	}
	brokers = slices.DeleteFunc(brokers, func(b []answer.PlanDisk) bool { return b[0].Lost || b[0].Broker == fullest.Broker })
	stable.Sort(brokers, func(a, b []answer.PlanDisk) int { return byUsage(b[0], a[0]) })
	brokers = append(brokers[:min(len(brokers), most-1)], []answer.PlanDisk{fullest})
	stable.Sort(brokers, func(a, b []answer.PlanDisk) int { return cmp.Compare(a[0].Broker, b[0].Broker) })
	return brokers, fmt.Sprintf("Only the %d fullest of %s brokers are drawn.", len(brokers), report.Number(int64(len(index))))
}

// Emptiest returns the disk of a case that has the lowest usage, and is not lost.
func Emptiest(c answer.PlanCase) answer.PlanDisk {
	emptiest := c.Disks[c.Fullest]
	for _, d := range c.Disks {
		if !d.Lost && byUsage(d, emptiest) < 0 {
			emptiest = d
		}
	}
	return emptiest
}

func replicaCount(n int) string {
	if n == 1 {
		return "1 replica"
	}
	return fmt.Sprintf("%s replicas", report.Number(int64(n)))
}

func replicasOn(d answer.PlanDisk) (all, moved int) {
	for _, part := range d.Parts {
		all += part.Replicas
		if part.Moved {
			moved += part.Replicas
		}
	}
	return all, moved
}

// isCounted reports whether all data of a disk is in known replicas.
func isCounted(d answer.PlanDisk) bool {
	return !slices.ContainsFunc(d.Parts, func(part answer.PlanPart) bool { return part.Replicas == 0 })
}

func hasReassigned(d answer.PlanDisk) bool {
	return slices.ContainsFunc(d.Parts, func(part answer.PlanPart) bool { return part.Moved })
}

func (p *Plan) addLegend(picture *Picture, c answer.PlanCase) {
	for i, t := range p.Topics {
		picture.explain(len(p.Topics) > 1 && p.Fills[i] != otherTopics, p.Fills[i], clip(t.Name))
	}
	fullest := c.Disks[c.Fullest]
	if replicas, _ := replicasOn(fullest); replicas > 1 {
		average := (fullest.Peak - fullest.Other) / units.Bytes(replicas)
		picture.explain(len(p.Topics) == 1, p.Fills[0], fmt.Sprintf("One replica, %s on average", p.units.Size(average)))
	}
	picture.explain(slices.Contains(p.Fills, otherTopics), otherTopics, "Other topics")
	hasOtherFiles := func(d answer.PlanDisk) bool { return percent(d.Other, fullest.Peak) >= 1 }
	picture.explain(slices.ContainsFunc(c.Disks, hasOtherFiles), otherFiles, "Other files")
	picture.explain(slices.ContainsFunc(c.Disks, hasReassigned), reassigned, "Reassigned")
	picture.explain(fullest.Size > 0 && fullest.Peak > fullest.Size, "excess", "Beyond the disk size")
	if picture.Omitted != "" {
		picture.Legend = append(picture.Legend, chart.LegendItem{Label: picture.Omitted})
	}
}

// peakOf formats the peak of a disk, which a caller may have made up without its text.
func (p *Plan) peakOf(d answer.PlanDisk) string { return cmp.Or(d.PeakText, p.units.Size(d.Peak)) }

// sentence says what the picture of a case shows.
func (p *Plan) sentence(c answer.PlanCase) report.Words {
	fullest := c.Disks[c.Fullest]
	_, moved := replicasOn(fullest)
	peak := p.peakOf(fullest)
	lost := slices.IndexFunc(c.Disks, func(d answer.PlanDisk) bool { return d.Lost })
	switch {
	case c.Kind == sizing.TrafficDoubled && c.Note != "":
		return sentence("With twice the throughput, the fullest disk needs *%s*, and is *%s*.", peak, c.Note)
	case c.Kind == sizing.TrafficDoubled:
		return sentence("With twice the throughput, the fullest disk peaks at *%s*.", peak)
	case c.Kind == sizing.Normal && len(c.Disks) == 1:
		return sentence("The disk peaks at *%s*.", peak)
	case c.Kind == sizing.Normal && slices.ContainsFunc(c.Disks, func(d answer.PlanDisk) bool { return p.peakOf(d) != peak }):
		return sentence("The fullest disk peaks at *%s*.", peak)
	case c.Kind == sizing.Normal:
		return sentence("Each disk peaks at *%s*.", peak)
	case !hasReassigned(fullest) || lost < 0:
		return svgtext.StrongFigures(c.Sentence)
	}
	what := fmt.Sprintf("Broker %d", c.Disks[lost].Broker)
	if c.Kind == sizing.RackLost {
		what = rackName(c.Disks[lost].Rack)
	}
	if !isCounted(fullest) {
		return sentence("%s is lost, and you reassign only its replicas. Then the fullest disk needs *%s*.", what, peak)
	}
	if moved == 1 {
		return sentence("%s is lost, and you reassign only its replicas. Then the fullest disk stores *1 more replica*, and needs *%s*.", what, peak)
	}
	return sentence("%s is lost, and you reassign only its replicas. Then the fullest disk stores *%d more replicas*, and needs *%s*.", what, moved, peak)
}

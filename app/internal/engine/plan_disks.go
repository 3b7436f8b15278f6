package engine

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// This file lays out the disks of an answer.Plan.

var caseLabels = map[sizing.Kind]string{sizing.Normal: "Normal", sizing.BrokerLost: "Broker lost", sizing.RackLost: "Rack lost", sizing.TrafficDoubled: "Throughput doubled"}

// diskPicture is what all cases of a plan share.
type diskPicture struct {
	*answer.Plan
	units   answer.Units
	classes []string // of each topic
}

func (j *job) addDisks(v *view.Plan, a *answer.Answer) {
	p := diskPicture{Plan: a.Plan(), units: a.Units()}
	if p.Plan == nil {
		return
	}
	p.classes = classesOf(p.Topics, func(t answer.PlanTopic) calc.Bytes { return t.Bytes })
	for i, t := range p.Topics {
		v.Topics[t.Name] = view.TopicResult{Class: p.classes[i], Rate: typedRate(p.units, t.Rate)}
	}
	for _, c := range p.Cases {
		drawn := p.layOut(c)
		if c.Deciding && c.Kind == sizing.BrokerLost && j.Options.Get(link.Survive) == string(sizing.RackLost) {
			drawn.Sentence = append(drawn.Sentence, view.Plain(" A lost rack needs no more than that.")...)
		}
		v.Cases = append(v.Cases, drawn)
	}
	if v.Solved.Get("disk") != "" && j.eachDisk(p.Solved[0].Value) != p.Solved[0].Value { // a share of the rounded total would be rounded twice
		v.Solved = v.Solved.With("disk", strings.Join(strings.Fields(v.Cases[0].Capacity), ""))
	}
	head := view.SumLine{Class: "head", Label: "Throughput × retention × replicas"}
	if slices.ContainsFunc(p.Topics, func(t answer.PlanTopic) bool { return t.Rate == 0 }) {
		head.Label = "Data with all replicas"
	}
	if len(p.Breakdown) > 0 {
		v.Breakdown = append([]view.SumLine{head}, sumLines(p.Breakdown)...)
	}
}

// typedRate formats a throughput for a field. It returns "" for an unknown one.
func typedRate(units answer.Units, rate calc.ByteRate) string {
	if rate == 0 {
		return ""
	}
	return strings.ReplaceAll(units.Size(calc.Bytes(rate)), " ", "") + "/s"
}

// Fills that are not those of one topic.
const (
	otherTopics = "t5"
	moved       = "reassigned"
	notReplicas = "outside"
)

// classesOf returns the fill of each topic. The five largest have a colour.
func classesOf[T any](topics []T, size func(T) calc.Bytes) []string {
	const colours = 5
	classes, order := make([]string, len(topics)), make([]int, len(topics))
	for i := range topics {
		classes[i], order[i] = otherTopics, i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(size(topics[b]), size(topics[a])) })
	for colour, i := range slices.Sorted(slices.Values(order[:min(len(order), colours)])) {
		classes[i] = "t" + strconv.Itoa(colour)
	}
	return classes
}

// height returns a size in percent of the picture.
func height(b, whole calc.Bytes) float64 { return 100 * float64(b) / float64(max(whole, 1)) }

// stacked merges the blocks of each fill, and puts the reassigned ones on top.
func stacked(blocks []view.Block) (merged []view.Block) {
	for _, class := range []string{notReplicas, "t0", "t1", "t2", "t3", "t4", otherTopics, moved} {
		sum := view.Block{Class: class}
		for _, b := range blocks {
			if b.Class == class {
				sum.Replicas, sum.Height, sum.Label = sum.Replicas+b.Replicas, sum.Height+b.Height, b.Label
			}
		}
		if sum.Height = math.Round(100*sum.Height) / 100; sum.Height > 0 {
			merged = append(merged, sum)
		}
	}
	return merged
}

func legendItem(class, label string) view.LegendItem {
	return view.LegendItem{Swatch: view.Swatch(class), Label: label}
}

// limitLabel labels the line of a limit. A plain space breaks it.
func limitLabel(limit, whole calc.Bytes) string {
	return fmt.Sprintf("%s limit", strings.ReplaceAll(answer.Percent(limit, whole), " ", "\u00a0"))
}

func (p diskPicture) layOut(c answer.PlanCase) view.Case {
	v := view.Case{ID: string(c.Kind), Label: caseLabels[c.Kind], Deciding: c.Deciding}
	if c.Disks == nil {
		if v.Figure = "Does not apply"; c.Kind == sizing.RackLost && p.Cases[1].Disks != nil {
			v.Figure = "Set racks"
		}
		return v
	}
	fullest := c.Disks[c.Fullest]
	largest := slices.MaxFunc(c.Disks, func(a, b answer.PlanDisk) int { return cmp.Compare(a.Size, b.Size) })
	whole := cmp.Or(largest.Size, fullest.Peak)
	v.Figure, v.Capacity, v.Sentence = cmp.Or(c.Percent, p.units.Size(fullest.Peak)), cmp.Or(largest.SizeText, p.units.Size(whole)), p.sentence(c)
	if largest.Size > 0 {
		v.Level, v.Limit, v.LimitLabel = levels[c.Status], float64(p.MaxUsagePermille)/10, limitLabel(calc.Bytes(p.MaxUsagePermille), 1000)
	}
	brokers, omitted := drawnBrokers(c)
	several := slices.ContainsFunc(brokers, func(disks []answer.PlanDisk) bool { return len(disks) > 1 })
	if v.Axis = []string{"Broker"}; several {
		v.Axis = []string{"Disk", "Broker"}
	}
	for _, disks := range brokers {
		broker, tagged := view.Broker{Name: strconv.Itoa(int(disks[0].Broker))}, fullestOf(disks, fullest)
		for _, d := range disks {
			disk := p.disk(d, whole, d.Path == tagged.Path)
			if disk.Fullest = isSameDisk(d, fullest); disk.Fullest {
				disk.Level = v.Level
			}
			if several {
				disk.Name = shortPath(d.Path)
			}
			broker.Disks = append(broker.Disks, disk)
		}
		v.Disks += len(disks)
		name := rackName(disks[0].Rack)
		i := slices.IndexFunc(v.Racks, func(r view.Rack) bool { return r.Name == name })
		if i < 0 {
			i, v.Racks = len(v.Racks), append(v.Racks, view.Rack{Name: name})
		}
		v.Racks[i].Brokers = append(v.Racks[i].Brokers, broker)
	}
	slices.SortStableFunc(v.Racks, func(a, b view.Rack) int { return cmp.Or(len(a.Name)-len(b.Name), cmp.Compare(a.Name, b.Name)) })
	for i, rack := range v.Racks {
		if c.Kind == sizing.RackLost && rack.Brokers[0].Disks[0].Lost {
			v.Racks[i].Name = fmt.Sprintf("%s, lost", rack.Name)
		}
	}
	if len(v.Racks) == 1 {
		v.Racks[0].Name = ""
	}
	v.Legend = p.legend(c, omitted)
	return v
}

func rackName(rack string) string {
	return fmt.Sprintf("Rack %s", view.Clip(strings.TrimPrefix(rack, "rack-")))
}

// shortPath returns the end of a path, such as a for /data/a and 2 for /data-2.
func shortPath(dir string) string {
	base := path.Base(dir)
	return view.Clip(base[strings.LastIndexByte(base, '-')+1:])
}

func isSameDisk(a, b answer.PlanDisk) bool { return a.Broker == b.Broker && a.Path == b.Path }

func byUsage(a, b answer.PlanDisk) int {
	return cmp.Compare(height(a.Peak, a.Size), height(b.Peak, b.Size))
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
			index[d.Broker], brokers = len(brokers), append(brokers, nil)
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
	slices.SortStableFunc(brokers, func(a, b []answer.PlanDisk) int { return byUsage(b[0], a[0]) })
	brokers = append(brokers[:min(len(brokers), most-1)], []answer.PlanDisk{fullest})
	slices.SortFunc(brokers, func(a, b []answer.PlanDisk) int { return cmp.Compare(a[0].Broker, b[0].Broker) })
	return brokers, fmt.Sprintf("Only the %d fullest of %s brokers are drawn.", len(brokers), view.Number(len(index)))
}

func (p diskPicture) disk(d answer.PlanDisk, whole calc.Bytes, tagged bool) view.Disk {
	size := height(cmp.Or(d.Size, whole), whole)
	v := view.Disk{Lost: d.Lost, Size: size, Room: size, Tag: cmp.Or(d.Percent, p.units.Size(d.Peak))}
	blocks := []view.Block{{Class: notReplicas, Height: height(d.Other, whole)}}
	for _, part := range d.Parts {
		block := view.Block{Class: p.classes[part.Topic], Replicas: part.Replicas, Height: height(part.Bytes, whole)}
		if part.Moved {
			block.Class = moved
		}
		blocks = append(blocks, block)
	}
	all, _ := replicasOn(d)
	v.Blocks, v.Title = stacked(blocks), fmt.Sprintf("%s: %s, %s", diskName(d), p.units.Size(d.Peak), replicaCount(all))
	switch {
	case d.Lost:
		v.Tag, v.Title = "Lost", fmt.Sprintf("%s: lost", diskName(d))
	case d.Size == 0:
		v.Room = math.MaxInt16
	case d.Peak >= d.Size:
		v.Level = view.Error
	case 10*height(d.Peak, d.Size) > float64(p.MaxUsagePermille):
		v.Level = view.Warning
	}
	if !tagged {
		v.Tag = ""
	}
	return v
}

func diskName(d answer.PlanDisk) string {
	return fmt.Sprintf("Broker %d, %s", d.Broker, view.Clip(d.Path))
}

func replicaCount(n int) string { return view.Count(n, "%s replica", "%s replicas") }

func replicasOn(d answer.PlanDisk) (all, reassigned int) {
	for _, part := range d.Parts {
		if all += part.Replicas; part.Moved {
			reassigned += part.Replicas
		}
	}
	return all, reassigned
}

func hasReassigned(d answer.PlanDisk) bool {
	return slices.ContainsFunc(d.Parts, func(part answer.PlanPart) bool { return part.Moved })
}

func (p diskPicture) legend(c answer.PlanCase, omitted string) (items []view.LegendItem) {
	add := func(applies bool, class, label string) {
		if applies {
			items = append(items, legendItem(class, label))
		}
	}
	for i, t := range p.Topics {
		add(len(p.Topics) > 1 && p.classes[i] != otherTopics, p.classes[i], view.Clip(t.Name))
	}
	fullest := c.Disks[c.Fullest]
	if replicas, _ := replicasOn(fullest); replicas > 0 {
		add(len(p.Topics) == 1, "t0", fmt.Sprintf("One replica, %s on average", p.units.Size((fullest.Peak-fullest.Other)/calc.Bytes(replicas))))
	}
	add(slices.Contains(p.classes, otherTopics), otherTopics, "Other topics")
	add(height(fullest.Other, fullest.Peak) >= 1, notReplicas, "Other files")
	add(slices.ContainsFunc(c.Disks, hasReassigned), moved, "Reassigned")
	add(fullest.Size > 0 && fullest.Peak > fullest.Size, "excess", "Beyond the disk size")
	if omitted != "" {
		items = append(items, view.LegendItem{Label: omitted})
	}
	return items
}

// sentence says what the picture of a case shows.
func (p diskPicture) sentence(c answer.PlanCase) view.Words {
	fullest := c.Disks[c.Fullest]
	replicas, reassigned := replicasOn(fullest)
	peak, count := view.Strong(sizeText(p.units, fullest.Peak)), view.Strong(replicaCount(replicas))
	lost := slices.IndexFunc(c.Disks, func(d answer.PlanDisk) bool { return d.Lost })
	switch {
	case c.Kind == sizing.TrafficDoubled && c.Note != "":
		return view.Sprintf("Producers write twice as much. The fullest disk needs %s, and is %s.", peak, view.Strong(c.Note))
	case c.Kind == sizing.TrafficDoubled:
		return view.Sprintf("Producers write twice as much. The fullest disk peaks at %s.", peak)
	case c.Kind == sizing.Normal:
		online := slices.DeleteFunc(slices.Clone(c.Disks), func(d answer.PlanDisk) bool { return d.Lost && !isSameDisk(d, fullest) })
		if len(fullest.Parts) > 1 {
			largest := slices.MaxFunc(fullest.Parts, func(a, b answer.PlanPart) int { return cmp.Compare(a.Bytes, b.Bytes) })
			count = view.Strong(fmt.Sprintf("%s, %d of them of %s", count, largest.Replicas, view.Clip(p.Topics[largest.Topic].Name)))
		}
		if least := view.Strong(sizeText(p.units, slices.MinFunc(online, byUsage).Peak)); least != peak {
			return view.Sprintf("The fullest disk stores %s, and needs %s. The emptiest needs %s.", count, peak, least)
		}
		return view.Sprintf("The fullest disk stores %s, and needs %s.", count, peak)
	case reassigned == 0 || lost < 0:
		return withStrongFigures(c.Sentence)
	}
	what := fmt.Sprintf("Broker %d", c.Disks[lost].Broker)
	if c.Kind == sizing.RackLost {
		what = rackName(c.Disks[lost].Rack)
	}
	return view.Sprintf("%s is lost, and you reassign its replicas. Then the fullest disk stores %s, and needs %s.", what, view.Strong(fmt.Sprintf("%d more", reassigned)), peak)
}

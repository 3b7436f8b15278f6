package diskview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// This file draws log directories by their number of replicas. One replica has the height of one byte.

// OfCounts returns the picture of a cluster whose topics have no known size, and nil for any other answer.
func OfCounts(a *answer.Answer) *Picture {
	r, isCluster := a.Detail.(*cluster.Result)
	if !isCluster || !cluster.UnknownRatesIn(r).NothingKnown() || a.Plan() == nil {
		return nil
	}
	if a.Fullest != nil && a.Fullest.Size > 0 && cluster.NewReplicasOf(r).Paths == nil { // the question is what fits, and counts would look like full disks
		return nil
	}
	p := &Picture{counted: true, Capacity: 1, Sentence: sentence("Replicas per log directory.")}
	plan, fills := OfPlan(a.Plan(), a.Units()), map[string]string{}
	for i, t := range plan.Topics {
		fills[t.Name] = plan.Fills[i]
		p.explain(plan.Fills[i] != otherTopics, plan.Fills[i], clip(t.Name))
	}
	if slices.Contains(plan.Fills, otherTopics) {
		p.explain(true, otherTopics, "Internal and other topics")
	}
	var brokers [][]disk
	for _, b := range r.Brokers {
		if bars := countedBroker(r, b.ID, fills); bars != nil {
			brokers = append(brokers, bars)
		}
	}
	if brokers == nil {
		return nil
	}
	p.addBrokers(brokers)
	hasInternal := func(d disk) bool { return len(d.blocks) > 0 && d.blocks[0].fill == otherTopics }
	p.explain(!slices.Contains(plan.Fills, otherTopics) && slices.ContainsFunc(p.disks, hasInternal), otherTopics, "Internal topics")
	p.explain(slices.ContainsFunc(p.disks, func(d disk) bool { return d.added > 0 }), "new-replicas", "New replicas")
	if p.Omitted != "" {
		p.Legend = append(p.Legend, chart.LegendItem{Label: p.Omitted})
	}
	return p
}

// addBrokers adds as many brokers as have room for their counts. If all are alike, one can stand for them.
func (p *Picture) addBrokers(brokers [][]disk) {
	isAlike := func(a, b disk) bool { return a.tag == b.tag && slices.Equal(a.name, b.name) }
	differs := func(bars []disk) bool { return !slices.EqualFunc(bars, brokers[0], isAlike) }
	if len(brokers) > 1 && !slices.ContainsFunc(brokers, differs) {
		p.typical = slices.Clone(brokers[0])
		for i := range p.typical {
			p.typical[i].broker = []string{fmt.Sprintf("Each of %s brokers", report.Number(int64(len(brokers))))}
		}
	}
	for i, bars := range brokers {
		if i > 0 && len(p.disks)+len(bars) > manyDisks {
			p.Omitted = fmt.Sprintf("Only the first %d of %s brokers are drawn.", i, report.Number(int64(len(brokers))))
			break
		}
		p.disks = append(p.disks, bars...)
	}
	if p.Omitted != "" && p.typical != nil {
		p.disks, p.Omitted = p.typical, ""
	}
	highest := 0
	for i, d := range p.disks {
		if d.size > p.Capacity {
			p.Capacity, highest = d.size, i
		}
	}
	p.disks[highest].fullest = true
}

// countedBroker returns a bar for each log directory of a broker.
func countedBroker(r *cluster.Result, id int32, fills map[string]string) (bars []disk) {
	var paths []string
	broker := fmt.Sprintf("Broker %d", id)
	for i := range r.Dirs {
		d := &r.Dirs[i]
		if d.Broker != id {
			continue
		}
		bar := countedDisk(cluster.ReplicaCounts(r, i), fills)
		bar.broker = []string{broker, strconv.Itoa(int(id))}
		bar.title = fmt.Sprintf("%s, %s: %s", broker, clip(d.Path), replicaCount(int(bar.size)))
		if !d.There(r.Horizon) {
			bar.lost, bar.tag = true, "Lost"
		}
		bars = append(bars, bar)
		paths = append(paths, d.Path)
	}
	if len(r.Dirs) > len(r.Brokers) {
		for i, short := range differingParts(paths) {
			bars[i].name = []string{clip(paths[i]), clip(short)}
		}
	}
	return bars
}

// countedDisk stacks the internal topics, the other existing replicas, and the new ones.
func countedDisk(counts []cluster.TopicCount, fills map[string]string) (bar disk) {
	var internal, old, added []block
	for _, c := range counts {
		b := block{fill: cmp.Or(fills[c.Topic], otherTopics), bytes: units.Bytes(c.Replicas), label: []string{clip(c.Topic)}}
		bar.size += b.bytes
		switch {
		case c.Topic == "":
			b.label = []string{"internal"} //text:yes
			internal = append(internal, b)
		case c.New:
			added = append(added, b)
			bar.added += b.bytes
		default:
			old = append(old, b)
		}
	}
	bar.blocks = slices.Concat(internal, stacked(old), stacked(added))
	bar.room = bar.size
	bar.tag = report.Number(int64(bar.size))
	bar.level = "count"
	if bar.added > 0 {
		bar.tag = report.Number(int64(bar.size-bar.added)) + " → " + bar.tag
		bar.level = "count gains" //text:no
	}
	return bar
}

// within returns the picture for a width in pixels. If the bars of counts would be too narrow for their labels, one broker stands
// for all, or else the labels have only the new replicas.
func (p *Picture) within(width float64) *Picture {
	const forNames, forCounts = 64, 40 // pixels per bar
	fitted := *p
	if p.typical != nil && width/float64(len(p.disks)) < forNames {
		fitted.disks = p.typical
	}
	if p.counted && width/float64(len(fitted.disks)) < forCounts {
		fitted.disks = slices.Clone(fitted.disks)
		for i := range fitted.disks {
			if d := &fitted.disks[i]; d.added > 0 && !d.lost {
				d.tag = "+" + report.Number(int64(d.added))
			}
		}
	}
	return &fitted
}

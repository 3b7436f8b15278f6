package problem

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
)

// This file asks for the throughput of the topics that nothing else bounds.

// checkThroughput requires a throughput, a measured size or a size limit for every topic whose throughput is not solved for.
func (p *Problem) checkThroughput() error {
	if p.CountsAtSolvedLimit() && cluster.HasDivisible(p.topics) {
		return cluster.InputError("partitions", "retention.bytes applies per partition; set partitions to the number that disk.used is for")
	}
	if p.CountsAtSolvedLimit() {
		return nil
	}
	solved := p.solvesUnknownRates()
	scalable := p.unknownRates.Scalable()
	const mostProblems = 10
	var errs []error
	var lacking []*cluster.Topic
	// The question as a whole needs some load: a throughput, one that is solved for, or a size limit.
	known := p.unknownRates.Others || p.hasWrites()
	solvable := solved && scalable != nil
	hasLoad := known || solvable || p.unknownRates.Limited != nil || p.holdsTodaysData()
	// Open are the topics with neither a throughput nor a size limit. Limited have only a size limit.
	for _, t := range p.unknownRates.Open {
		hasSize := t.Present != nil || (solved && slices.Contains(scalable, t)) // it is measured, or follows from the answer
		if hasSize || hasLoad && p.GrowsByUnknownKeys(t) || len(errs) == mostProblems {
			continue
		}
		if !solved {
			lacking = append(lacking, t)
			continue
		}
		// Its throughput is solved for, but nothing limits its size at any throughput.
		problem := &cluster.Problem{Topic: t.Name}
		if name := p.NameInEdits(t); cluster.LogOf(p.topics, t).Compact {
			problem = p.AskForKeys(t.Name)
		} else {
			problem.Setting = "retention.ms"
			problem.Text = fmt.Sprintf("topic %q has unlimited retention, so any throughput fills the disk; set %s or %s, "+
				"or set horizon to size for a fixed time", t.Name, names.WithTopic(name, "retention.ms"), names.WithTopic(name, "retention.bytes"))
		}
		errs = append(errs, problem)
	}
	if lacking != nil {
		return p.askForThroughput(lacking)
	}
	switch {
	case errs != nil || hasLoad || p.hasOnlyCompactedSizes() && p.disk > 0 && p.brokers > 0 && p.question.For == "":
		return errors.Join(errs...)
	case solved && !p.unknownRates.Any(): // no throughput is known, and none is missing
		return cluster.InputError("retention.ms", "no topic is specified; set retention.ms, such as 7d, or pass a file with topics")
	case p.unknownRates.Any(): // the topics have only their present sizes
		g := p.unknownRates
		g.Open = slices.Concat(g.Open, g.Limited)
		return cluster.InputError("topic.produce", "%s", strings.TrimSuffix(g.OpenText("nothing can be solved for", p.units), "."))
	}
	return cluster.InputError("topic.produce", "no topic has a write throughput above 0; set a rate (topic.produce=50MB/s), "+
		"a daily volume (topic.produce=400GB/d) or a measured size (topic.size=2TB)")
}

// holdsTodaysData reports whether the hardware for a change has something to hold, even if all producers stop.
func (p *Problem) holdsTodaysData() bool {
	delta := cluster.DeltaOf(p.topics)
	return delta != nil && delta.Start.Used > 0 && p.target.IsHardware()
}

// askForThroughput returns one request for all topics that nothing bounds. Its examples are for the first.
func (p *Problem) askForThroughput(topics []*cluster.Topic) error {
	t := topics[0]
	log, name := cluster.LogOf(p.topics, t), p.NameInEdits(t)
	text := fmt.Sprintf("topic %q has no write throughput", t.Name)
	if len(topics) > 1 {
		text = fmt.Sprintf("%s have no write throughput", cluster.TopicList(cluster.NamesOf(topics)))
	}
	onlyCompacts := log.Compact && !log.Delete
	if p.HasIgnoredSizeLimit(t) {
		text = fmt.Sprintf("Kafka ignores retention.bytes on the compacted topic %q; %s", t.Name, text)
	}
	// Offer only the inputs that can bound this kind of topic.
	ways := []string{fmt.Sprintf("a rate (%s)", conf.TopicProduce.ToText("5MB/s").For(name))}
	isOfTool := strings.HasPrefix(name, "_") // such as _schemas, which is small, and whose throughput nobody knows
	if log.Delete && !isOfTool {
		ways = append(ways, fmt.Sprintf("a daily volume (%s)", conf.TopicProduce.ToText("400GB/d").For(name)),
			fmt.Sprintf("a measured size (%s)", conf.TopicSize.ToText("2TB").For(name)), fmt.Sprintf("a size limit (%s)", names.WithTopic(name, "retention.bytes")))
	} else if log.Compact && !p.topics.TopicInput(t).IsSet(conf.RecordKeys) {
		ways[0] = fmt.Sprintf("%s and the number of keys (%s)", ways[0], conf.TopicKeys.ToText("1M").For(name))
	}
	if isOfTool || onlyCompacts && name != "" { // that is enough for a small one
		ways = slices.Insert(ways, 0, fmt.Sprintf("its size today (%s)", conf.TopicSize.ToText("5MB").For(name)))
	}
	text += "; " + fmt.Sprintf("set %s", textfmt.Or(ways))
	// For a single topic, a size per 1 MB/s is at least a partial answer. It is throughput × time, so it needs a retention time (limited),
	// and does not hold if compaction removes records.
	size, limited := limit.PerThroughput(log, cluster.CheckInterval(p.topics, t), int64(t.Replication))
	if limited && !log.Compact && !isOfTool && len(topics) == 1 {
		text += "; " + fmt.Sprintf("each 1 MB/s needs %s in the cluster, plus up to %s of whole segments",
			p.units.Size(size), p.units.Size(limit.WholeSegments(log, int64(t.Partitions*t.Replication))))
	}
	return &cluster.Problem{Setting: "topic.produce", Topic: t.Name, Text: text}
}

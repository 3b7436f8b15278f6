package card

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file handles scenarios without a throughput. Their simulation is only an example, so no card may predict from it.

// drawn returns the answer that a chart is drawn from. An example has no disk, because its line would predict a full disk.
func drawn(a *core.Answer) *core.Answer {
	if a.Scenario.Input().HasThroughput() {
		return a
	}
	example := *a
	example.Disk = nil
	return &example
}

// labelExample starts the legend with the throughput of an example.
func (b *builder) labelExample(a *core.Answer) {
	if s := a.Scenario; !s.Input().HasThroughput() {
		b.Legend = slices.Insert(b.Legend, 0, chart.LegendItem{Label: fmt.Sprintf("Example at %s per partition", s.TopicRate().Scaled(1, s.Partitions()))})
	}
}

// sizePerThroughput states what is known about a topic with nothing but settings: its size for each 1 MB/s.
func (b *builder) sizePerThroughput() error {
	settings := b.settings
	if service, err := provider.ServiceOf(b.options.Get(link.Service)); err == nil {
		settings = link.Override(settings, link.PairsOf(b.load().Instance(service).Defaults))
	}
	topic := answer.LoadLink(settings.Without("disk", "brokers"), nil, b.progress)
	asked, err := b.ask(topic, answer.Partition{})
	if err != nil {
		return err
	}
	a := asked.Detail.(*core.Answer)
	b.record(a)
	sized, err := b.ask(topic, answer.Cluster{})
	if err != nil {
		return err
	}
	b.top(sized)
	b.assumed = nil
	for _, key := range []string{"retention.ms", "replication.factor"} {
		if !link.Input(b.settings).IsSetByName(key) {
			b.assumed = append(b.assumed, core.Assumption{Key: key, Value: a.Scenario.Input().Get(key)})
		}
	}
	return nil
}

package request

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// The settings that give a topic's throughput, and those that give its measured size.
var (
	throughputKeys = []string{"produce", "topic.produce", "produce.series"}
	sizeKeys       = []string{"topic.size", "partition.size"}
)

func hasThroughput(in calc.Input) bool { return slices.ContainsFunc(throughputKeys, in.IsSet) }

func hasSize(in calc.Input) bool { return slices.ContainsFunc(sizeKeys, in.IsSet) }

// measurements completes the topics of a link that have a measured size, as the CLI's checks do.
type measurements struct {
	link   *scenario.Scenario
	topics []provider.Topic // nil until a topic needs them
}

func measurementsOf(settings, options link.Pairs) *measurements {
	return &measurements{link: scenario.Load(scenario.OfLink(settings, options))}
}

// complete gives a topic the throughput that its size implies, and the size of one replica.
func (m *measurements) complete(name string, in *calc.Input) {
	if !hasSize(*in) {
		return
	}
	if m.topics == nil {
		m.topics = m.link.Service(nil, nil).Request.Topics
	}
	i := slices.IndexFunc(m.topics, func(t provider.Topic) bool { return t.Name == name })
	if i < 0 || in.IsSet("topic.size") && in.IsSet("partition.size") { // the simulation reports that
		return
	}
	// The simulation reports invalid values.
	merged := m.topics[i].Config
	if rate, inferred := merged.Given("topic.produce"); inferred && !hasThroughput(*in) {
		_ = in.Set("topic.produce", rate)
	}
	if size, given := merged.Given("partition.size"); given {
		in.Reset("topic.size")
		_ = in.Set("partition.size", size)
	}
}

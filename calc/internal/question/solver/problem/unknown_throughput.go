package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file has what applies only if the throughput is solved for.

// checkScaledTopic requires a throughput that the search can start from.
func (p *Problem) checkScaledTopic() error {
	i, err := p.chosenIndex()
	if name := p.question.Topic; err == nil && p.topics.Topics[i].Produce.Zero() {
		return cluster.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	}
	return err
}

// ScalesSome reports whether only the throughput of the question's topic is solved for, or that of the topics which a change names.
func (p *Problem) ScalesSome() bool {
	return p.target == Throughput && (p.question.Topic != "" || p.named != nil)
}

// IsScaled reports whether the throughput of a topic is solved for.
func (p *Problem) IsScaled(t *cluster.Topic) bool {
	isNamed := func(i int) bool { return p.topics.Topics[i].Name == t.Name }
	return p.target == Throughput && (!p.ScalesSome() || t.Name == p.question.Topic || slices.ContainsFunc(p.named, isNamed))
}

// SolvesThroughputUnasked reports whether the throughput is solved for only because the input leaves nothing else open.
func (p *Problem) SolvesThroughputUnasked() bool {
	return p.target == Throughput && p.question.For == ""
}

// solvesUnknownRates reports whether no topic has a throughput, so that the answer is a rate, and not a factor.
func (p *Problem) solvesUnknownRates() bool { return p.target == Throughput && !p.unknownRates.Others }

package scenario

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// RateOfEachTopic returns a throughput that was typed beside topics=N, and so counts for each of them. total is the setting that
// they would share instead.
func (s *Scenario) RateOfEachTopic() (typed, total core.Pair, found bool) {
	if s.Input.words.equalTopics == 0 {
		return typed, total, false
	}
	for _, p := range s.typed {
		if r, err := notation.Read(p.Key, p.Value); err == nil && r.Key == "topic.produce" && p.Key == names.WithoutTopic(p.Key) {
			typed, total = p, core.Pair{Key: "total." + p.Key, Value: p.Value}
			shared, err := notation.Read(total.Key, total.Value)
			found = !r.Total && err == nil && shared.Total
		}
	}
	return typed, total, found
}

package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// A change keeps the throughput that explains the sizes of its baseline, so it must see an edit of that baseline.
func TestAScenarioWhoseInputCanChangeRemembersNothing(t *testing.T) {
	rateAfterChange := func(s *Scenario) units.Bytes {
		c, err := s.With(nil, pairsOf("retention=30d")).Cluster()
		require.NoError(t, err)
		return cluster.SizeOf(&c.Description.Topics[0]).Rate.In(units.Day)
	}
	const measured = "topic.size=700GB partitions=1 replicas=1 "
	edited := Load(inputWith("", measured+"retention=1d"))
	for name, allowEdits := range map[string]func(*Scenario){
		"edited in place": (*Scenario).EditInPlace,
		"lent":            func(s *Scenario) { s.Input.Filed().Lend() },
	} {
		s := Load(inputWith("", measured+"retention=7d"))
		assert.InEpsilon(t, 100e9, int64(rateAfterChange(s)), 0.02, name)
		allowEdits(s)
		assert.InEpsilon(t, 100e9, int64(rateAfterChange(s)), 0.02, name)
		s.Input.Settings = edited.Input.Settings
		assert.InEpsilon(t, 700e9, int64(rateAfterChange(s)), 0.02, name)
	}
}

package answer

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// The test replaces the list of doubts, so it does not run in parallel.
func TestGuardsEveryQuestionGetsEveryDoubtThatItDoesNotOmitByName(t *testing.T) {
	const newDoubt doubtName = 1000
	var applied []doubtName
	real := doubts
	t.Cleanup(func() { doubts = real })
	doubts = nil
	for _, d := range append(slices.Clip(real), doubt{name: newDoubt}) {
		spy := doubt{name: d.name, weigh: func(*checkedAnswer, *brief.Draft) { applied = append(applied, d.name) }}
		if d.check != nil {
			spy = doubt{name: d.name, check: func(*checkedAnswer) { applied = append(applied, d.name) }}
		}
		doubts = append(doubts, spy)
	}

	load := func(settings ...string) *Scenario { return Load(InputOf(settings...)) }
	topic := []string{"throughput=1MB/s", "partitions=6", "replicas=3", "retention=1d", "brokers=3"}
	plan := load(append(topic, "disk=1TB")...)
	table := func(retention string) []inventory.Source {
		return []inventory.Source{{Name: retention + ".csv", Data: []byte("topic,partitions,replication.factor,throughput,retention.ms\norders,6,3,1MB/s," + retention + "\n")}}
	}
	listing := Load(Input{Files: []inventory.Source{{Name: "dirs.json", Data: []byte(
		`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[{"partition":"orders-0","size":1000,"offsetLag":0,"isFuture":false}]}]}]}`)}}})
	for _, c := range []struct {
		q Question
		s *Scenario
	}{
		{Cluster{}, plan}, {Partition{}, plan}, {Size{}, load(topic...)}, {Compare{With: load(append(topic, "disk=2TB")...)}, plan},
		{Service{ID: "amazon-msk"}, plan}, {allServices{Service{ID: "all"}}, plan}, {Metadata{}, load("remote.storage.enable=true", "retention=1d")}, {Scan{}, listing},
		{Diff{Before: table("1d"), After: table("2d")}, load("brokers=3", "disk=1TB")},
	} {
		applied = nil
		a, err := Ask(t.Context(), c.s, c.q)
		require.NoError(t, err, "%T", c.q)
		a.Brief()
		omits := c.q.forDoubts(&job{t.Context(), c.s}).omits
		for _, d := range doubts {
			assert.True(t, slices.Contains(applied, d.name) || omits[d.name] != "", "%T omits doubt %d without a reason", c.q, d.name)
		}
	}
}

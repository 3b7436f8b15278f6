package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestGuardsAValueWithTwoMeaningsGivesNoAllClear(t *testing.T) {
	t.Parallel()
	const cluster = "brokers=3 replicas=3 partitions=12 retention=3d "
	for typed, isOpen := range map[string]bool{
		"messages=10.000msg/s record.size=1kB":                               true,
		"orders:messages=10.000msg/s record.size=1kB":                        true,
		"throughput=1.500MB/s":                                               true,
		"throughput=20mbps":                                                  true,
		"messages=8000/s record.size=1kB(compressed) compression.ratio=0.25": true,
		"messages=1.000msg/s record.size=1kB":                                false, // a thousand fit too
		"messages=10msg/s record.size=1kB":                                   false,
		"messages=2000/s record.size=1kB(compressed) compression.ratio=0.25": false,
		"throughput=2MB/s(replicated)":                                       false, // the other meaning is lower
	} {
		want := map[bool]string{true: "unknown", false: "ok"}[isOpen]
		s := load(cluster + "disk=1TB " + typed)
		for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}, answer.Service{ID: "apache-kafka"}, answer.Compare{With: s.With(nil, pairs("retention=73h")...)}} {
			b := ask(t, s, q).Brief()
			assert.Equal(t, want, b.Status, "%T %s: %s", q, typed, b.Headline)
		}
		if isOpen {
			solved := ask(t, load(cluster+typed), answer.Size{}).Brief()
			assert.Equal(t, "unknown", solved.Status, typed)
			assert.Regexp(t, "^Each broker needs .* if you mean .* needs", solved.Headline, "the usual meaning leads")
		}
		if !strings.Contains(typed, "orders:") {
			today := load(cluster + "disk=1TB throughput=1kB/s")
			a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(typed)...))
			require.NoError(t, err)
			assert.Equal(t, want, a.Brief().Status, "after --with: %s", typed)
		}
	}
}

func TestGuardsACellWithTwoMeaningsGivesNoAllClear(t *testing.T) {
	t.Parallel()
	const header = "topic,messages,record.size,partitions,replicas,retention\nsmall,1 msg/s,1kB,3,3,3d\n"
	for _, c := range []struct{ cell, typed, status string }{
		{"10.000 msg/s", "", "unknown"},
		{"1.000 msg/s", "", "ok"},
		{"10.000 msg/s", "orders:messages=10msg/s", "ok"},
	} {
		s := loadAny("brokers=3 disk=1TB "+c.typed, header+"orders,"+c.cell+",1kB,12,3,3d\n")
		assert.Equal(t, c.status, ask(t, s, answer.Cluster{}).Brief().Status, c)
	}
}

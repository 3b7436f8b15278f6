package cluster

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/placement"
)

func TestEachDrawSummarizesTheWholeResultOfItsSeed(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	one := func(values ...string) string { return values[random.IntN(len(values))] }
	for range 30 {
		var topics []string
		for i := range 1 + random.IntN(4) {
			place := fmt.Sprintf(`"partitions":%d,"replication.factor":%d`, 1+random.IntN(14), 1+random.IntN(3))
			topics = append(topics, fmt.Sprintf(`{"name":"t%d",%s,"produce":%q,"skew":%q,"settings":{"retention.ms":%q}}`,
				i, one(place, place, `"assignment":[[1,2],[3,1]]`), one("300kB/s", "9MB/s"), one("even", "zipf"), one("6h", "3d")))
		}
		settings := fmt.Sprintf("brokers=%d racks=%s log.dirs=%s disk=%s %s", 3+random.IntN(5), one("1", "2", "3"), one("/a", "/a,/b", "/a,/b,/c"),
			one("500GB", "9TB"), one("", "seed=77"))
		r, _ := load(t, settings, described(`"topics":[`+strings.Join(topics, ",")+`]`))
		require.NoError(t, r.Draw(6, nil))
		require.Len(t, r.Draws, 6)
		for _, drawn := range r.Draws {
			whole, ok := r.layout.runner.choice(placement.FewestLogs, drawn.Seed)
			require.True(t, ok)
			require.Equal(t, whole.Choice, drawn, "%s %s", settings, topics)
		}
	}
}

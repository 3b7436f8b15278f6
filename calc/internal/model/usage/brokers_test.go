package usage

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASearchForAnyCountFindsOneIfTheFullSearchDoes(t *testing.T) {
	topic := Topic{Replication: 3, Profiles: make([]int, 20)}
	w := &Workload{Axis: NewAxis(1000, 1), Topics: []Topic{topic, topic}, Profiles: []Profile{{Peak: 10}}}
	var found, ofFull, ofAny int
	const draws = 100
	for seed := range uint64(draws) {
		r := rand.New(rand.NewPCG(seed, 8))
		least, step := 3+r.IntN(90), 1+r.IntN(3) // more brokers are not always better
		search := func(isAny bool, tries *int) bool {
			q := BrokerSearch{Workload: w, Limit: 200, Survive: BrokerLost, Racks: 1, Dirs: 2, Least: 3, Most: 61, Any: isAny}
			fits := func(brokers int) bool { return brokers >= least && brokers%step == 0 }
			n, err := q.Fewest(func(brokers int) (bool, error) {
				*tries++
				return fits(brokers), nil
			})
			require.NoError(t, err)
			return fits(n)
		}
		fits := search(false, &ofFull)
		assert.Equal(t, fits, search(true, &ofAny), "from %d in steps of %d", least, step)
		if fits {
			found++
		}
	}
	assert.True(t, 0 < found && found < draws, found)
	assert.Less(t, ofAny, ofFull)
}

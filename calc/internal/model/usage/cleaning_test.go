package usage

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

func TestEveryDiskHasItsOwnSecondCopy(t *testing.T) {
	t.Parallel()
	// Each of 60 replicas has 100 bytes and a copy of 100, and one disk has copies of at most 300 bytes at a time.
	replica := Profile{High: Series{200}, Peak: 200, Cleaning: &Cleaning{without: Series{100}, copy: 100, most: 300}}
	w := &Workload{NewAxis(0, 1), []Topic{{Name: "t", Replication: 1, Profiles: make([]int, 60)}}, []Profile{replica}}
	for _, c := range []struct {
		brokers int
		peak    units.Bytes
	}{{2, 3300}, {10, 900}, {30, 400}, {1, 6300}} {
		brokers := UniformBrokers(c.brokers, 1, placement.DirSpec{Path: DefaultLogDir})
		e := Evaluate(w, NewPlacement(Cluster{Version: units.V4_3, Seed: 1, Brokers: brokers}, w.Topics))
		assert.Equal(t, c.peak, fullest(t, e, NoFailure).Peak, "%d brokers", c.brokers)
		w = e.Workload // a fix starts from the evaluation of another cluster
	}
}

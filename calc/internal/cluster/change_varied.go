package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
)

// SimulateVaried is [SimulateSizes] for a description whose topics a search has changed since it was loaded. The new side of a comparison
// starts from today's data again, because that depends on the new settings. settled is the workload once new records have replaced
// today's. It is nil if that makes no difference.
func SimulateVaried(d *Description, progress func(done, all int) bool) (w, settled *Workload, sizes *usage.Workload, err error) {
	if d.change != nil {
		d = d.change.baseline.handedOverAgain(d)
	}
	r, err := topicsOfWorkload(d, progress)
	if err != nil {
		return nil, nil, nil, err
	}
	w, sizes = r.workload(), r.sizes()
	if sizes.Settled() == sizes {
		return w, nil, sizes, nil
	}
	for i := range r.classes {
		r.classes[i].settle()
	}
	return w, r.workload(), sizes, nil
}

func (b *Baseline) handedOverAgain(d *Description) *Description {
	again := *d
	again.Topics = slices.Clone(d.Topics)
	for i := range again.Topics {
		t := &again.Topics[i]
		if past := b.of(t); past != nil {
			t.stored, t.isSteady = nil, false
			if len(past.Present) == t.Partitions {
				t.Present, t.age = past.Present, past.age
			}
		}
	}
	b.HandOver(&again)
	return &again
}

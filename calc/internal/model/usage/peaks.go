package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/parallel"
	"github.com/partsize/partsize/calc/units"
)

// Peaks returns the peak of each log directory in [Placement.Dirs], in the chosen placement that is worst for it.
func (e *Evaluation) Peaks() ([]units.Bytes, error) {
	proceed := func() bool { return !e.stopped() }
	if !parallel.For(min(e.Placements(), e.Placement.compared), proceed, func(i int) { _, _ = e.Placement.layout(i) }) { // it keeps the results
		return nil, ErrStopped
	}
	layouts, err := e.chosenLayouts()
	if err != nil {
		return nil, err
	}
	peaks := make([]units.Bytes, len(e.Placement.Dirs))
	newWorker := func() func(int) {
		own := *e
		own.counts = make([]int64, len(e.counts))
		return func(dir int) { peaks[dir] = intmath.Add(own.worstPeak(dir, layouts), e.Placement.Dirs[dir].Other) }
	}
	if !parallel.Each(len(peaks), proceed, newWorker) {
		return nil, ErrStopped
	}
	return peaks, nil
}

// worstPeak returns the highest peak of the replicas in a log directory.
func (e *Evaluation) worstPeak(dir int, layouts []*layout) (peak units.Bytes) {
	for _, l := range layouts {
		if e.boundIn(l, dir) > peak {
			peak = max(peak, slices.Max(e.sumIn(l, dir)))
		}
	}
	return peak
}

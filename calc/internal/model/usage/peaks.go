package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// Peaks returns the peak of each log directory in [Placement.Dirs], in the placement that is worst for it.
func (e *Evaluation) Peaks() ([]units.Bytes, error) {
	peaks := make([]units.Bytes, len(e.Dirs))
	for i := range e.Placements() {
		l, err := e.layout(i)
		if err != nil {
			return nil, err
		}
		for dir, partitions := range l.partitionsOf {
			if e.bound(partitions) > peaks[dir] {
				peaks[dir] = max(peaks[dir], slices.Max(e.Sum(nil, partitions)))
			}
		}
		if e.stopped() {
			return nil, ErrStopped
		}
	}
	for dir := range peaks {
		peaks[dir] = intmath.Add(peaks[dir], e.Dirs[dir].Other)
	}
	return peaks, nil
}

package answer

import "github.com/partsize/partsize/calc/units"

// EvenedOut returns the best level that moves between today's disks can reach, and the size of that disk. Both are 0 unless the
// answer states that level.
func (a *Answer) EvenedOut() (peak, size units.Bytes) {
	if e := a.brief().Evened; e != nil && e.Best.Peak < e.Best.SizeAtPeak() {
		return e.Best.Peak, e.Best.SizeAtPeak()
	}
	return 0, 0
}

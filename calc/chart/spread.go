package chart

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

// slot is the room of a label along its lane.
type slot struct {
	label    int     // an index
	at, size float64 // at is the middle
	rank     Rank
}

// spread orders the slots of a lane, and moves neighbours apart. It leaves out the lowest ranks until the rest fits.
func spread(slots []slot, from, to float64) (placed []slot) {
	slots = slices.Clone(slots)
	stable.Sort(slots, func(a, b slot) int { return cmp.Compare(b.rank, a.rank) })
	var kept []slot
	for _, s := range slots {
		tried := append(slices.Clone(kept), s)
		stable.Sort(tried, func(a, b slot) int { return cmp.Or(cmp.Compare(a.at, b.at), a.label-b.label) })
		if moved, fits := moveApart(tried, from, to); fits {
			kept, placed = tried, moved
		}
	}
	return placed
}

// moveApart moves ordered slots as little as it can. They do not fit if the lane is too short, or if a tick would have to move.
func moveApart(slots []slot, from, to float64) (moved []slot, fits bool) {
	type run struct{ sum, count float64 } // of the shifts that touching slots want
	var runs []run
	moved, length := slices.Clone(slots), 0.0
	for i, s := range slots {
		moved[i].at = length + s.size/2
		length += s.size
		last := run{s.at - moved[i].at, 1}
		for n := len(runs) - 1; n >= 0 && runs[n].sum/runs[n].count > last.sum/last.count; n-- {
			last, runs = run{last.sum + runs[n].sum, last.count + runs[n].count}, runs[:n]
		}
		runs = append(runs, last)
	}
	i, fits := 0, length <= to-from
	for _, r := range runs {
		for range int(r.count) {
			s := slots[i]
			moved[i].at += max(from, min(r.sum/r.count, to-length))
			alone := max(from+s.size/2, min(s.at, to-s.size/2))
			fits = fits && (s.rank > Tick || math.Abs(moved[i].at-alone) < 1)
			i++
		}
	}
	return moved, fits
}

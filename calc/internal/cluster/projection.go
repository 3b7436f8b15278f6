package cluster

import (
	"slices"
	"sort"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// Projection continues the growth at the end of a simulation in a straight line, until each log settles.
type Projection struct {
	Full calc.Millis // when Dir is full, which is the first; Never if that is after [usage.LongestFill]
	Dir  *Dir
}

// Project returns the projection of a result. roomOf returns how much of a log directory with some size may be used.
func Project(r *Result, roomOf func(size calc.Bytes) calc.Bytes) Projection {
	p := Projection{Full: calc.Never}
	last := &r.layout.snapshot[len(r.layout.snapshot)-1]
	daily := convert(r.layout.classes, func(c class) calc.Bytes { return r.layout.finalGrowth(&c) })
	days := int(max(usage.LongestFill-r.Horizon, 0) / calc.Day)
	for i := range r.Dirs {
		dir := &r.Dirs[i]
		if dir.Size == 0 {
			continue
		}
		free := int64(roomOf(dir.Size) - slices.Max(dir.High[3*len(dir.High)/4:]))
		day := sort.Search(days, func(day int) bool {
			var gained int64
			for _, replica := range last.of(i) {
				if replica.class == internalClass {
					continue
				}
				lasts := calc.Millis(day+1) * calc.Day
				if settles := r.layout.classes[replica.class].settles; settles > r.Horizon {
					lasts = min(lasts, settles-r.Horizon)
				}
				gained = intmath.Add(gained, intmath.MulDiv(int64(daily[replica.class]), int64(lasts), int64(calc.Day)))
			}
			return gained > max(free, 0)
		})
		if full := r.Horizon + calc.Millis(day)*calc.Day; day < days && full < p.Full {
			p = Projection{Full: full, Dir: dir}
		}
	}
	return p
}

// finalGrowth returns the bytes per day that a replica has gained in the last quarter of the simulation, or 0 if it has settled.
func (r *runner) finalGrowth(c *class) calc.Bytes {
	if c.unknown || !c.growing && c.settles <= r.horizon && GrowthOf(c.input) <= 0 {
		return 0
	}
	high := c.high.Expanded(r.axis().Len())
	quarter := max(3*len(high)/4, 1)
	gained := slices.Max(high) - slices.Max(high[:quarter])
	return calc.Bytes(intmath.MulDiv(int64(gained), int64(4*calc.Day), int64(r.horizon)))
}

// EndsEarly reports whether a disk can fill up after an assumed horizon, and until when that still decides the answer.
func EndsEarly(d *Description) (until calc.Millis, early bool) {
	until = max(PlannedTime, d.wantedHorizon)
	return until, d.horizonAssumed && d.Horizon < until
}

// ReachesHorizon reports whether the limits of the simulation have left an assumed horizon as it was chosen.
func ReachesHorizon(d *Description) bool { return d.Horizon >= d.wantedHorizon }

package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file follows the disks through an event, which may pass within one interval of an [Axis].

// Moments are the rising ends of intervals that differ in length. The first interval starts today.
type Moments []units.Millis

// MomentsAround returns about [Intervals] of them, which end with each of some times. Between two times, the usage should change evenly.
// The intervals are shortest just before a time, so that one has the level of that moment, and after it, where Kafka's deletions follow.
func MomentsAround(times []units.Millis) (all Moments) {
	times = slices.Compact(slices.Sorted(slices.Values(times)))
	parts := units.Millis(max(Intervals/len(times)-8, 1))
	for i, to := range times {
		all = append(all, to-units.Second, to)
		if i == 0 {
			continue
		}
		from := times[i-1]
		part := (to - from) / parts
		for n := range parts {
			all = append(all, from+n*part)
		}
		for ; part >= units.Minute && parts > 1; part /= 4 {
			all = append(all, from+part)
		}
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(t units.Millis) bool { return t <= 0 })
}

// Until returns the interval that ends with a time, or includes it.
func (m Moments) Until(t units.Millis) int {
	i, _ := slices.BinarySearch(m, t)
	return min(i, len(m)-1)
}

// From returns the maximum of a series in each interval. Its own intervals are all of one length, and start at some time.
func (m Moments) From(series Series, span, start units.Millis) Series {
	sizes, first := make(Series, len(m)), 0
	for i, end := range m {
		last := min(int(max(end-1-start, 0)/span), len(series)-1)
		sizes[i], first = slices.Max(series[min(first, last):last+1]), int(max(end-start, 0)/span)
	}
	return sizes
}

// Surveyed returns the maximum size of a replica in each interval, from a survey with those bounds.
func (m Moments) Surveyed(t *sim.Timeline, s StandIn, sparseFiles bool) Series {
	sizes := make(Series, min(len(m), len(t.Envelope())))
	for i := range sizes {
		sizes[i] = s.sizeOf(sparseFiles)(&t.Envelope()[i]).High
	}
	return sizes
}

// Closely returns the usage of whichever disk is the fullest at some moments, as a share of a disk with some size. It uses the placement and
// the failure of a case. sizes has a series for each profile.
func (e *Evaluation) Closely(c Case, m Moments, sizes []Series, size units.Bytes) Series {
	near := *e
	near.Workload = &Workload{Axis{units.Millis(len(m) - 1), 1}, e.Topics, make([]Profile, len(sizes))}
	for i, high := range sizes {
		near.Profiles[i] = NewProfile(high)
	}
	return fullestOf(near.Contents(c), size, make(Series, len(m)))
}

// fullestOf raises a series to the usage of some disks, as shares of one with a size.
func fullestOf(dirs []Contents, size units.Bytes, fullest Series) Series {
	for _, dir := range dirs {
		for i, b := range OnDiskOf(size, dir.Series, dir.Size)[:min(len(dir.Series), len(fullest))] {
			if !dir.Lost {
				fullest[i] = max(fullest[i], b)
			}
		}
	}
	return fullest
}

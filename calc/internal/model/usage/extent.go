package usage

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file puts other sizes in the place of a topic's simulated ones, so that a bound is judged like an answer.

// Extent is the size of all replicas of a topic over time.
type Extent struct {
	// Within returns the maximum between two times. From Never, that is the settled size.
	Within func(from, to units.Millis) units.Bytes
	Until  units.Millis // it has settled in the last quarter of this time
}

// Extent returns that of all topics of the workload.
func (w *Workload) Extent() Extent {
	total, lasting := w.Total(), lastingLevel(w.Settled().Total())
	return Extent{Until: w.Horizon, Within: func(from, to units.Millis) units.Bytes {
		if from > w.Horizon {
			return lasting
		}
		return slices.Max(total[from/w.Span : min(max(to-1, from), w.Horizon)/w.Span+1])
	}}
}

// Settled returns the size in the end.
func (x Extent) Settled() units.Bytes { return x.Within(units.Never, units.Never) }

// Times returns the extent multiplied by a fraction.
func (x Extent) Times(num, den int64) Extent {
	return Extent{func(from, to units.Millis) units.Bytes { return scaled(x.Within(from, to), num, den) }, x.Until}
}

// Plus returns the sum of two extents.
func (x Extent) Plus(y Extent) Extent {
	return Extent{func(from, to units.Millis) units.Bytes { return intmath.Add(x.Within(from, to), y.Within(from, to)) }, max(x.Until, y.Until)}
}

// AtLeast returns the larger of two extents at each time.
func (x Extent) AtLeast(y Extent) Extent {
	return Extent{func(from, to units.Millis) units.Bytes { return max(x.Within(from, to), y.Within(from, to)) }, max(x.Until, y.Until)}
}

// Exceeds reports whether the extent is above another by more than a margin at some time.
func (x Extent) Exceeds(y Extent, margin units.Bytes) bool {
	const intervals = 128
	until := max(x.Until, y.Until)
	for from, span := units.Millis(0), until/intervals+1; from <= until; from += span {
		if x.Within(from, from+span)-y.Within(from, from+span) > margin {
			return true
		}
	}
	return false
}

// Flat returns an extent that never changes.
func Flat(size units.Bytes) Extent {
	return Extent{Within: func(_, _ units.Millis) units.Bytes { return size }}
}

// AtLeast returns a workload in which some topics are never smaller than their extents. Their partitions keep their proportions.
func (w *Workload) AtLeast(extents map[string]Extent) *Workload {
	until := w.Horizon
	for _, x := range extents {
		until = max(until, x.Until)
	}
	larger := Join(w, &Workload{Axis: NewAxis(until, Intervals)})
	for i := range larger.Topics {
		if x, isRaised := extents[cmp.Or(larger.Topics[i].Name, unnamed)]; isRaised {
			larger.raise(&larger.Topics[i], x)
		}
	}
	return larger
}

// raise gives a topic of the workload new profiles, because other topics may share its own.
func (w *Workload) raise(t *Topic, x Extent) {
	sizes, settled := make([]units.Bytes, w.Len()), x.Settled()
	for i := range sizes {
		sizes[i] = x.Within(units.Millis(i)*w.Span, units.Millis(i+1)*w.Span)
	}
	weightOf := func(profile int) int64 { return int64(max(w.Profiles[profile].Peak, 1)) }
	var whole int64
	for n, profile := range t.Profiles {
		whole = intmath.Add(whole, intmath.Mul(weightOf(profile), int64(t.Replicas(n))))
	}
	raised := map[int]int{}
	t.Profiles = slices.Clone(t.Profiles)
	for n, profile := range t.Profiles {
		if _, known := raised[profile]; !known {
			own, high := &w.Profiles[profile], make([]units.Bytes, len(sizes))
			for i, size := range sizes {
				high[i] = max(own.at(i), scaled(size, weightOf(profile), whole))
			}
			p := NewProfile(high)
			p.Settled = &Profile{Peak: max(lastingLevel(cmp.Or(own.Settled, own).series().Expanded(len(sizes))), scaled(settled, weightOf(profile), whole))}
			raised[profile], w.Profiles = len(w.Profiles), append(w.Profiles, p)
		}
		t.Profiles[n] = raised[profile]
	}
}

// Instead returns the future of another disk with the same trend, as a share of this one's size. span is that of its series.
func (f Future) Instead(disk Case, span units.Millis) Future {
	size := f.Logs.Size
	disk.Peak, disk.Series = OnDiskOf(size, []units.Bytes{disk.Peak}, disk.Size)[0], OnDiskOf(size, disk.Series, disk.Size)
	disk.Before, disk.Size = OnDiskOf(size, disk.Before, disk.Size), size
	return f.trend.onAnyDisk().Of(disk, span)
}

// WithShortRetention returns the future if the growth is in topics that keep no longer than a load lasts. It then follows the load in full.
func (f Future) WithShortRetention() Future {
	shares := map[Retentions]int64{}
	for r, share := range f.trend.pace.Shares {
		if lasts := r.Load.To - r.Load.From; r.Load.Ends() && r.KeptToday > lasts {
			r.LoadKept, r.KeptToday, r.Restored = lasts, lasts, 0
		}
		shares[r] = intmath.Add(shares[r], share)
	}
	f.trend.pace.Shares = shares
	return f.Plus(0)
}

// Plus returns the future of the same disk with further data, which is there from the start.
func (f Future) Plus(more units.Bytes) Future {
	disk := f.Logs
	disk.Peak, disk.Series, disk.Before = intmath.Add(disk.Peak, more), Raise(slices.Clone(disk.Series), more), Raise(slices.Clone(disk.Before), more)
	return f.Instead(disk, f.span)
}

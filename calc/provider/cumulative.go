package provider

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// cumulative is the cumulative data written to a partition: linear between points, then at a constant rate.
type cumulative struct {
	points []Arrived // at least one, in order of time, bytes never falling
	rate   int64     // bytes a second after the last point
}

// by returns the bytes written up to time t.
// Before the first point, that is the value of the first point.
func (c *cumulative) by(t units.Millis) int64 {
	i, _ := slices.BinarySearchFunc(c.points, t, func(p Arrived, t units.Millis) int {
		if p.At <= t {
			return -1
		}
		return 1
	})
	switch {
	case i == 0:
		return int64(c.points[0].Bytes)
	case i == len(c.points):
		last := c.points[i-1]
		return intmath.Add(int64(last.Bytes), intmath.MulDiv(c.rate, int64(t-last.At), 1000))
	}
	a, b := c.points[i-1], c.points[i]
	return int64(a.Bytes) + intmath.MulDiv(int64(b.Bytes-a.Bytes), int64(t-a.At), int64(b.At-a.At))
}

// when returns the first time at which b bytes have been written, or math.MaxInt64.
func (c *cumulative) when(b int64) units.Millis {
	i, _ := slices.BinarySearchFunc(c.points, b, func(p Arrived, b int64) int {
		if int64(p.Bytes) < b {
			return -1
		}
		return 1
	})
	switch {
	case i == 0:
		return c.points[0].At
	case i == len(c.points):
		if c.rate <= 0 {
			return math.MaxInt64 // nothing is written after the last point
		}
		last := c.points[i-1]
		return units.Millis(intmath.Add(max(int64(last.At), 0), intmath.MulDivUp(b-int64(last.Bytes), 1000, c.rate))) + min(last.At, 0)
	}
	p, q := c.points[i-1], c.points[i]
	return p.At + units.Millis(intmath.MulDivUp(b-int64(p.Bytes), int64(q.At-p.At), int64(q.Bytes-p.Bytes)))
}

// written is a cumulative series without the periods in which writes were blocked.
type written struct {
	source cumulative // what the producers send
	played cumulative // what was accepted up to the last change of paused; later writes continue from its last point
	paused bool
}

// newWritten returns a partition that starts with stored bytes, written earlier at the average rate.
func newWritten(tr *Traffic, stored int64) written {
	w := written{source: cumulative{points: tr.Course, rate: int64(tr.Mean)}}
	if len(tr.Course) == 0 {
		w.source.points = []Arrived{{}} // without a series, the rate is constant from time 0
	}
	if stored > 0 {
		// The initial data needs write times, so that it can expire: 3.6 GB at 1 MB/s began an hour before time 0. Without a throughput,
		// it counts as written within one hour.
		span := units.Hour
		if tr.Mean > 0 {
			span = max(units.Millis(intmath.MulDivUp(stored, 1000, int64(tr.Mean))), 1)
		}
		w.played.points = append(w.played.points, Arrived{At: -span})
	}
	w.played.points = append(w.played.points, Arrived{Bytes: units.Bytes(stored)})
	return w
}

func (w *written) last() Arrived { return w.played.points[len(w.played.points)-1] }

// by returns the bytes accepted up to time t.
func (w *written) by(t units.Millis) int64 {
	last := w.last()
	if t <= last.At {
		return w.played.by(t)
	}
	if w.paused {
		return int64(last.Bytes)
	}
	return intmath.Add(int64(last.Bytes), w.source.by(t)-w.source.by(last.At))
}

// when returns the first time at which b bytes have been accepted.
func (w *written) when(b int64) units.Millis {
	last := w.last()
	if b <= int64(last.Bytes) {
		return w.played.when(b)
	}
	if w.paused {
		return math.MaxInt64
	}
	return w.source.when(intmath.Add(b-int64(last.Bytes), w.source.by(last.At)))
}

// pause blocks or unblocks writes at a time.
func (w *written) pause(at units.Millis, paused bool) {
	if w.paused == paused {
		return
	}
	if paused {
		// Copy the points since writes were last allowed, so that these records keep their write times.
		last := w.last()
		from := w.source.by(last.At)
		for _, p := range w.source.points {
			if p.At > last.At && p.At < at {
				w.played.points = append(w.played.points, Arrived{At: p.At, Bytes: last.Bytes + p.Bytes - units.Bytes(from)})
			}
		}
	}
	b := w.by(at)
	if at > w.last().At { // two points at the same time would make an interval of length 0
		w.played.points = append(w.played.points, Arrived{At: at, Bytes: units.Bytes(b)})
	}
	w.paused = paused
}

// averagePartition returns the traffic of a partition if the topic had no skew.
func (t *Topic) averagePartition() *Traffic {
	if !t.skewed() {
		return t.Traffic
	}
	// With skew, t.Traffic is that of the hottest partition.
	scale := func(n int64) int64 { return t.wholeTopic(units.ByteRate(n)) / t.partitions() }
	tr := &Traffic{Mean: units.ByteRate(scale(int64(t.Traffic.Mean)))}
	for _, p := range t.Traffic.Course {
		tr.Course = append(tr.Course, Arrived{p.At, units.Bytes(scale(int64(p.Bytes)))})
	}
	return tr
}

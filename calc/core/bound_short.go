package core

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// ShortFormula is a one-line estimate for checking by hand: rate × (retention + check interval +
// delete delay) + one segment. It uses the average rate, and ignores batches, timestamps and index
// files.
type ShortFormula struct {
	OK      bool // false if no retention limit applies, or the topic is compacted
	OnDisk  units.Bytes
	Formula string
	// Differs is true if the simulated peak is more than 10 % away from the estimate. Why lists the reasons.
	Differs bool
	Why     []string
}

// ShortFormulaOf computes the short formula for a scenario and compares it with the simulation.
func ShortFormulaOf(s Scenario, t *sim.Timeline) ShortFormula {
	c, b, size := s.Log(), s.Broker(), s.sizes().Size
	if c.Compact || !c.Delete && !c.TieredCopy() {
		return ShortFormula{} // retention does not apply, or does not alone determine the size
	}
	rate, unit, name := s.handyRate()
	ms, bytes := c.LocalRetention()
	in := func(span units.Millis) units.Bytes {
		return units.Bytes(intmath.MulDivUp(int64(rate), int64(span), int64(unit)))
	}
	segment := min(c.SegmentBytes, in(c.SegmentMs)) // a segment rolls by size or by time, whichever is first
	var f ShortFormula
	// Each retention limit gives an estimate, and the lower one applies.
	if ms >= 0 {
		span := intmath.Add(intmath.Add(ms, b.RetentionCheckInterval), c.FileDeleteDelayMs)
		f = ShortFormula{OK: true, OnDisk: intmath.Add(in(span), segment)}
		f.Formula = size(rate) + name + " × (" + ms.String() + " + " + b.RetentionCheckInterval.String() + " + " +
			c.FileDeleteDelayMs.String() + ") + " + size(segment)
	}
	if bytes >= 0 {
		n := intmath.Add(intmath.Add(bytes, c.SegmentBytes), in(intmath.Add(b.RetentionCheckInterval, c.FileDeleteDelayMs)))
		if !f.OK || n < f.OnDisk {
			f = ShortFormula{OK: true, OnDisk: n}
			f.Formula = size(bytes) + " + " + size(c.SegmentBytes) + " + " + size(rate) + name + " × (" +
				b.RetentionCheckInterval.String() + " + " + c.FileDeleteDelayMs.String() + ")"
		}
	}
	if f.OK {
		f.compare(s, t)
	}
	return f
}

// compare records whether and why the formula differs from the simulated peak. It lists each assumption of the formula that
// the scenario breaks, and falls back on a general reason if there is none.
func (f *ShortFormula) compare(s Scenario, t *sim.Timeline) {
	peak := t.Peak().Allocated.Bytes
	f.Differs = apart(peak, f.OnDisk)
	if !f.Differs {
		return
	}
	because := func(when bool, why string) {
		if when {
			f.Why = append(f.Why, why)
		}
	}
	c, size := s.Log(), s.sizes().Size
	written := s.MostBytes(s.Horizon())
	// The formula describes a full log. If less is written in total, either the simulation is too short or the writes stop.
	because(t.Counts().FirstDeletion == units.Never && written < f.OnDisk,
		"the simulation ends before the log is full, with only "+size(written)+" written in "+s.Horizon().String())
	because(t.Counts().FirstDeletion != units.Never && written < f.OnDisk,
		"the formula assumes continuous writes, but only "+size(written)+" is written in total")
	because(s.MostAhead() > 0, "timestamps are up to "+s.MostAhead().String()+" ahead, so segments are retained longer than the formula assumes")
	because(s.work.backlog.calls > 0, "the backlog is written faster than the average rate, and its timestamps determine when it is deleted")
	because(s.work.history.bytes > 0 && peak > f.OnDisk, "the log starts with its measured size")
	because(s.work.stamp.Kind == sim.FixedTimestamp || s.work.stamp.Shift < 0,
		"timestamps are behind the clock, so segments are deleted earlier than the formula assumes")
	because(s.work.stamp.Kind == sim.AbsentTimestamp, "records have no timestamp, so Kafka uses the files' modification time")
	most := s.MostBytes(units.Hour)
	whole := most - 2*s.LargestAppend()             // allows for rounding to whole appends at both ends of the hour
	varies := whole/11*10 > s.MeanBytes(units.Hour) // the busiest hour is over 10 % above the average
	because(varies, "throughput varies, with "+size(most)+" written in the busiest hour")
	because(len(s.steps) > 0, "the scenario has scheduled changes")
	because(c.TieredCopy(), "the formula does not cover tiered storage")
	files := t.Peak().Allocated.Bytes - t.Peak().Log.Bytes                 // all that is on disk besides the batches of live segments
	filesMatter := apart(peak-files, peak) || !apart(peak-files, f.OnDisk) // they are over 10 %, or the formula fits without them
	// The formula ignores these files, so they can explain only a peak above the formula.
	because(filesMatter && peak > f.OnDisk, "indexes, snapshots, deleted files and rounding to 4096-byte blocks add "+size(files))
	byTime, bySize := c.LocalRetention()
	// Kafka deletes whole segments, so the log exceeds retention.bytes by up to one segment. The formula always adds a whole one,
	// which can explain only a peak below the formula. Half of the limit is a chosen threshold for a segment worth mentioning.
	because(bySize >= 0 && c.SegmentBytes > bySize/2 && peak < f.OnDisk,
		"segments are large compared with the retention size, and the formula assumes the worst fit")
	// If no specific reason applies, one general reason is given. The formula assumes the worst timing of rolls and checks, which
	// explains only a lower peak. For a higher peak, the last two reasons name the assumptions of the formula by time or by size.
	if len(f.Why) == 0 && peak < f.OnDisk {
		f.Why = append(f.Why, "the formula assumes a full oldest segment just before a retention check, which does not happen in this simulation")
	}
	because(len(f.Why) == 0 && byTime >= 0, "the formula assumes constant throughput and full segments")
	because(len(f.Why) == 0, "the formula assumes constant throughput and an oldest segment of at most segment.bytes")
}

// apart reports whether two amounts differ by more than a tenth of the second.
func apart(a, b units.Bytes) bool {
	d := a - b
	if d < 0 {
		d = -d
	}
	return d > b/10
}

// MeanRate returns the average write throughput while there is traffic, rounded down.
func (s Scenario) MeanRate() units.ByteRate { return units.ByteRate(s.MeanBytes(units.Second)) }

// MeanBytes returns the average bytes written in a span while there is traffic, rounded down. A backlog is written only once, so
// it counts only if no other traffic follows it within the horizon. A series that repeats counts with its cycle, if the
// horizon reaches that.
func (s Scenario) MeanBytes(span units.Millis) units.Bytes {
	w := s.work
	if w.cycle.repeats() && s.horizon >= w.cycle.to {
		if rate := w.finalByteRate(); !rate.Zero() {
			return units.Bytes(intmath.MulDiv(rate.Amount(), int64(span), int64(rate.Per())))
		}
	}
	written, from, to := s.MostBytes(s.horizon), max(w.start, w.backlog.end), min(w.stop, s.horizon)
	if b := w.backlog; b.calls > 0 && from < to && !w.peak().Zero() {
		written = max(written-bytesTimes(b.bytes*units.Bytes(w.perCall), b.calls), 0)
	} else if b.calls > 0 {
		from = 0 // a backlog is written from time 0
	}
	if to <= from {
		return 0
	}
	return units.Bytes(intmath.MulDiv(int64(written), int64(span), int64(to-from)))
}

// handyRate returns the average rate per second, or per hour or day if that would have too few
// digits.
func (s Scenario) handyRate() (rate units.Bytes, unit units.Millis, name string) {
	const little = 100 // a smaller rate has too few digits
	for _, u := range [...]struct {
		unit units.Millis
		name string
	}{{units.Second, "/s"}, {units.Hour, "/h"}, {units.Day, "/d"}} {
		if rate, unit, name = s.MeanBytes(u.unit), u.unit, u.name; rate >= little {
			return rate, unit, name
		}
	}
	if rate == 0 {
		return 0, units.Second, "/s" // no traffic is shown as 0 per second, not per day
	}
	return rate, unit, name
}

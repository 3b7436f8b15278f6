package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the size of a log in remote storage. The simulations follow the brokers' disks, which forget today's data after the local
// retention time. Remote storage may keep it for years, and the segments of those years are too many to simulate.

// Retained is all the records that a partition has today, on its broker or only in remote storage.
type Retained struct {
	Bytes    units.Bytes
	Age      units.Millis
	IsTiered bool
}

// RetainedBy returns the records of a log with some local size and daily writes. age is that of the oldest known record. If that is only a local
// one, a tiered log with a full local retention is assumed to have filled its whole retention too.
func RetainedBy(log sim.LogConfig, local units.Bytes, age units.Millis, daily units.Bytes) Retained {
	r := Retained{local, age, log.TieredCopy()}
	if !r.IsTiered || daily == 0 || local == 0 {
		return r
	}
	timeFor := func(size units.Bytes) units.Millis {
		return units.Millis(intmath.MulDiv(int64(size), int64(units.Day), int64(daily)))
	}
	keptBy := func(time units.Millis, size units.Bytes) units.Millis {
		if time < 0 {
			time = units.Never
		}
		if size >= 0 {
			return min(time, timeFor(size))
		}
		return time
	}
	exceeds := func(a, b units.Millis) bool { return a > b && Differ(a, b) }
	whole, onBroker := keptBy(log.RetentionMs, log.RetentionBytes), keptBy(log.LocalRetention())
	switch {
	case exceeds(age, max(timeFor(local), onBroker)):
		r.Age = min(age, whole)
	case !exceeds(onBroker, timeFor(local)) && whole <= LongestFill:
		r.Age = whole
	default:
		return r
	}
	r.Bytes = max(local, units.Bytes(intmath.MulDiv(int64(daily), int64(r.Age), int64(units.Day))))
	return r
}

// MeasuredRetained is [RetainedBy] for a partition of a measured topic that keeps its settings. It has the same share of the size as of the writes.
func MeasuredRetained(s TieredScenario, topic *measured.Size) Retained {
	daily, all := s.MeanBytes(units.Day), intmath.Add(topic.Written, topic.Bursts)
	if all == 0 {
		return Retained{}
	}
	return RetainedBy(s.Log(), units.Bytes(intmath.MulDiv(int64(topic.Bytes), int64(daily), int64(all))), topic.DataAge(), daily)
}

// within returns the bytes that are younger than some age.
func (r Retained) within(age units.Millis) units.Bytes {
	if age <= 0 {
		return 0
	}
	return Stored{Bytes: r.Bytes, Age: r.Age}.since(age).Bytes
}

// RemoteSize is the data of some partitions in remote storage.
type RemoteSize struct {
	Bytes units.Bytes
	// Until is the time that the size is for, if it has not settled by then. Otherwise it is 0.
	Until units.Millis
	// Expires reports that such a size does not grow by all that is written, because today's records expire meanwhile.
	Expires bool
}

// Plus returns the size of both.
func (r RemoteSize) Plus(other RemoteSize) RemoteSize {
	return RemoteSize{intmath.Add(r.Bytes, other.Bytes), max(r.Until, other.Until), r.Expires || other.Expires}
}

// TieredScenario is the part of a calc.Scenario that decides its size in remote storage. That package imports this one.
type TieredScenario interface {
	Log() sim.LogConfig
	Remote() (sim.RemoteConfig, bool)
	Steps() []sim.Step
	Horizon() units.Millis
	SteadyHorizon() (units.Millis, bool)
	Steady() (from, period units.Millis, ok bool)
	MeanRate() units.ByteRate
	MeanBytes(units.Millis) units.Bytes
	MostBytes(units.Millis) units.Bytes
	UploadsFallBehind(units.ByteRate) bool
}

// RemoteLog is a partition whose local log has been simulated.
type RemoteLog struct {
	TieredScenario
	Today     Stored
	Simulated units.Bytes // its peak in remote storage
}

// Size returns the size at a horizon, or the peak on the way if that is above today's, as the disks of a change are judged. With mayExtend,
// nobody has asked for that horizon, and a log that settles later has its steady size.
func (l RemoteLog) Size(horizon units.Millis, mayExtend bool) RemoteSize {
	needed, settles := l.SteadyHorizon()
	_, _, repeats := l.Steady()
	size, today := RemoteSize{Bytes: l.Simulated}, l.Today.Retained
	extends := mayExtend && settles && repeats && needed > horizon
	if (extends || today.Bytes > 0) && l.uploadsAll() {
		if extends {
			horizon = needed
		}
		size.Bytes = max(size.Bytes, l.at(horizon))
		expiresFrom := max(l.retention()-today.Age, 0) // the size changes at a constant rate before and after that time
		peak := l.at(min(expiresFrom, horizon))
		if rises := !today.IsTiered || peak-peak/50 > today.Bytes; rises && peak-peak/50 > size.Bytes {
			return RemoteSize{Bytes: min(peak, l.uploadedBy(horizon))}
		}
		size.Bytes = max(min(size.Bytes, l.uploadedBy(horizon)), l.Simulated)
		if settles && repeats {
			if steady := l.at(needed); max(steady-size.Bytes, size.Bytes-steady) <= steady/50 {
				return size
			}
		}
		size.Expires = expiresFrom < horizon && horizon < l.retention()
	}
	if size.Bytes > 0 && needed > horizon {
		size.Until = horizon
	}
	return size
}

// uploadsAll reports whether every closed segment reaches remote storage, and stays there under one config.
func (l RemoteLog) uploadsAll() bool {
	log := l.Log()
	return log.TieredCopy() && !l.UploadsFallBehind(l.MeanRate()) && !slices.ContainsFunc(l.Steps(), func(step sim.Step) bool {
		switch do := step.Do.(type) {
		case sim.Restart, sim.CopyEvery: // every tiered log starts with the latter
			return false
		case sim.RemoteStore:
			return do.Down == units.Never
		}
		return true
	})
}

func (l RemoteLog) retention() units.Millis {
	if log := l.Log(); log.Delete && log.RetentionMs >= 0 {
		return log.RetentionMs
	}
	return units.Never
}

// at returns the closed segments that are retained at some time.
func (l RemoteLog) at(time units.Millis) units.Bytes {
	log := l.Log()
	size := intmath.Add(l.Today.Retained.within(l.retention()-time), l.written(min(time, l.retention())))
	if log.Delete && log.RetentionBytes >= 0 {
		size = min(size, log.RetentionBytes)
	}
	active := min(log.SegmentBytes, l.MeanBytes(log.MaxSegmentMs())) / 2
	return max(size-active, 0)
}

func (l RemoteLog) written(time units.Millis) units.Bytes {
	if 0 < time && time <= l.Horizon() { // the producers may stop
		return min(l.MeanBytes(time), l.MostBytes(time))
	}
	return l.MeanBytes(time)
}

// uploadedBy returns the maximum that has reached remote storage at some time.
func (l RemoteLog) uploadedBy(time units.Millis) units.Bytes {
	remote, _ := l.Remote()
	uploaded := units.Bytes(intmath.MulDiv(int64(l.Today.uploadRate(&remote)), int64(time), int64(units.Second)))
	if l.Today.Retained.IsTiered {
		return intmath.Add(uploaded, l.Today.Retained.Bytes)
	}
	return uploaded
}

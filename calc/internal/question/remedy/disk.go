package remedy

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// This file has the candidates for a disk that is too full.

// MakeRoom tries to stay within max.disk.usage: without losing data, with other hardware, or with less retention.
func MakeRoom(s *Search) []Option {
	room := s.Room - s.Room/100 // indexes take about 0.5 % at most with the default index.interval.bytes
	if room <= 0 {
		return []Option{{hardware: true}}
	}
	options := []Option{s.storeLess(room), {hardware: true}}
	if s.Log.TieredCopy() { // the records stay in remote storage
		return slices.Insert(options, 1, Option{attempts: s.retainLess(room), inOrder: true, lastResort: true})
	}
	if s.Log.Delete && !s.Log.Compact && !s.Log.RemoteStorage {
		return append(options, Option{attempts: s.retainLess(room), inOrder: true, lastResort: true})
	}
	return options
}

// storeLess reduces what a replica stores besides its retained data.
func (s *Search) storeLess(room units.Bytes) (o Option) {
	switch retained, _ := s.Retained(); {
	case s.Log.Compact:
		o = s.cleanSooner(room)
	case s.Log.Delete && retained < room:
		o.attempts = cumulative(s.lessExcess((room - retained) / 4))
	case s.Log.Delete && s.Peak.Allocated.Bytes-retained > retained/4: // a setting is to blame, but the disk is too small even without it
		if attempts := cumulative(s.lessExcess(retained / 16)); attempts != nil {
			o = Option{attempts: attempts[len(attempts)-1:], needsSpace: true}
		}
	}
	if outcome.FarAhead(s.Simulated, s.Log) {
		o.attempts = append([]conf.Edits{{appendTime}}, o.attempts...)
	}
	if !s.Simulated.Scenario.SparseFiles() {
		o.attempts = append(PreallocateLess(s)[0].attempts, o.attempts...)
	}
	return o
}

// retainLess shortens the limit that the user set: the size limit if there is one, and otherwise the time. A new size limit
// comes last.
func (s *Search) retainLess(room units.Bytes) (attempts []conf.Edits) {
	if outcome.LocalRetention(s.Log).Bytes < 0 {
		attempts = either(s.timeLimits(room)...).attempts
	}
	return append(attempts, s.sizeLimits(cumulative(s.lessExcess(room/16)))...)
}

// timeKey returns the setting that limits the brokers' copy of the log by time.
func (s *Search) timeKey() conf.Key[units.Millis] {
	if s.Log.TieredCopy() {
		return conf.LocalRetentionMs
	}
	return conf.RetentionMs
}

// sizeKey returns the setting that limits that copy by size.
func (s *Search) sizeKey() conf.Key[units.Bytes] {
	if s.Log.TieredCopy() {
		return conf.LocalRetentionBytes
	}
	return conf.RetentionBytes
}

// timeLimits returns retention times with which a replica should fit into some room, the longest first: for the average throughput,
// for that of the busiest period, and with a quarter of the room to spare.
func (s *Search) timeLimits(room units.Bytes) (limits conf.Edits) {
	scenario := s.Simulated.Scenario
	segment, _ := s.LargestSegment()
	retained := func(room units.Bytes) units.Bytes { return room - room/100 - segment }
	onAverage := func(room units.Bytes) units.Millis {
		return outcome.TimeFor(retained(room), scenario.MeanBytes(units.Day), units.Day)
	}
	longest, shortest := onAverage(room), onAverage(room/4*3)
	busiest, over := shortest, longest
	if outcome.ThroughputGrows(scenario) { // its highest throughput lasts, so a size limit would keep no more
		busiest = 0
	}
	for over-busiest > units.Minute {
		if middle := busiest + (over-busiest)/2; scenario.MostBytes(middle) > retained(room) {
			over = middle
		} else {
			busiest = middle
		}
	}
	times := []units.Millis{longest, busiest, shortest}
	if hopeful := busiest + busiest/40; hopeful >= wholeDaysFrom { // the margins of this estimate must not cost a whole day
		times = append(times, hopeful)
	}
	slices.Sort(times)
	for _, ms := range slices.Backward(times) {
		limits = append(limits, s.timeLimit(ms))
	}
	return slices.Compact(limits)
}

// wholeDaysFrom is the shortest retention time that a fix rounds to days.
const wholeDaysFrom = 4 * units.Day

// timeLimit returns the retention time, in whole hours or days, with which a replica keeps the writes of at most some time.
func (s *Search) timeLimit(ms units.Millis) conf.Edit {
	ms -= limit.Window(s.Log, s.Simulated.Scenario.Broker().RetentionCheckInterval)
	unit := units.Hour
	if ms >= wholeDaysFrom {
		unit = units.Day
	}
	ms -= ms % unit
	if current := outcome.LocalRetention(s.Log).Ms; ms < unit || current >= 0 && ms >= current {
		return conf.Edit{}
	}
	return s.timeKey().To(ms)
}

// sizeLimits returns attempts with the largest size limit that fits: alone, and with each of some further settings. Only the
// last may leave less than three quarters of a replica to the retained data.
func (s *Search) sizeLimits(further []conf.Edits) (attempts []conf.Edits) {
	var wasteful conf.Edits
	for _, settings := range append([]conf.Edits{nil}, further...) {
		change, scenario := s.apply(settings)
		if change == nil {
			scenario = s.Simulated.Scenario
		}
		limited := infer.LimitedOf(scenario)
		topics := map[int]infer.Limited{}
		for _, i := range s.Own {
			topics[i] = limited
		}
		size := infer.LargestSizeLimit(s.Placed, topics, s.Goals.Survive, s.Goals.Limit().Of(cmp.Or(s.InTime, s.Placed.Placement.Disk())))
		if size == 0 {
			continue
		}
		if current := outcome.LocalRetention(s.Log).Bytes; current < 0 || size < current {
			change = slices.Insert(change, 0, s.sizeKey().ToText(s.Units.SettingDown(size)))
		}
		if size >= limited.Replica(size)/4*3 {
			attempts = append(attempts, change)
		} else {
			wasteful = change
		}
	}
	return append(attempts, wasteful)
}

// LowerSizeLimit keeps the replicas of a topic without a throughput within max.disk.usage.
func LowerSizeLimit(s *Search) []Option {
	l, _ := outcome.SizeLimitOf(s.Simulated)
	share := max(0, s.Goals.Limit().Of(l.Dir.Size)-l.Dir.Others) / units.Bytes(max(1, l.Dir.Replicas))
	segment := min(s.Log.SegmentBytes, s.powerOfTwo(conf.SegmentBytes, share/4))
	return []Option{{attempts: s.sizeLimits([]conf.Edits{{conf.SegmentBytes.To(segment)}})}}
}

// NameDisk proposes a size for a disk that has none yet.
func NameDisk(s *Search) []Option {
	a := s.AtLargest()
	if a == nil {
		return nil
	}
	return []Option{either(conf.Disk.ToText(s.Units.SettingUp(s.Goals.Limit().Disk(outcome.BrokerPeak(a)))))}
}

// LongerHorizon simulates until the answer no longer changes.
func LongerHorizon(s *Search) []Option {
	if extended := s.BeyondHorizon(); extended != nil {
		return []Option{either(conf.Horizon.To(extended.Scenario.Horizon()))}
	}
	return nil
}

package remedy

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file has the candidates about the number of segments and their files.

// indexSizeFor returns an index size with room for twice the entries of a segment.
func (s *Search) indexSizeFor(segment units.Bytes) units.Bytes {
	const timeEntry = 12 // bytes; larger than an offset entry
	entries := segment/max(s.Log.IndexIntervalBytes, sim.BatchHeader) + 2
	return s.powerOfTwo(conf.SegmentIndexBytes, 4*entries*timeEntry)
}

// LargerIndex lets segments reach segment.bytes.
func LargerIndex(s *Search) []Option {
	index := conf.SegmentIndexBytes.To(s.indexSizeFor(s.Log.SegmentBytes))
	// Segments that are no longer cut short may keep records for too long.
	roll := s.rollFor(s.Log.RetentionMs)
	return []Option{{attempts: []conf.Edits{{index}, {index, roll}}, needsSpace: true}}
}

// FewerMaps proposes larger segments, and more brokers.
func FewerMaps(s *Search) []Option {
	options := []Option{s.largerSegments(s.BrokerMaps()/outcome.MapLimit + 1)}
	if n, given := s.Simulated.Scenario.Brokers(); given && s.Counts.MemoryMaps <= outcome.MapLimit {
		replicas := s.Simulated.Scenario.Partitions() * s.Simulated.Scenario.ReplicationFactor()
		fit := outcome.MapLimit / s.Counts.MemoryMaps
		more := either(conf.Brokers.To(max(n+1, (replicas+fit-1)/fit)))
		more.caveat = brief.NeedsReassignment{}
		options = append(options, more)
	}
	return options
}

// FewerSegments proposes larger segments.
func FewerSegments(s *Search) []Option {
	return []Option{s.largerSegments(s.Counts.Segments/outcome.ManySegmentsFrom + 1)}
}

// largerSegments tries to divide the number of segments by factor. It never lowers retention, which would delete data.
func (s *Search) largerSegments(factor int64) (o Option) {
	o.preferred = s.defaultRoll()
	for _, times := range []int64{2 * factor, 8 * factor} {
		var attempt conf.Edits
		size, _ := s.LargestSegment()
		// Larger segments than Kafka's default are valid, but leave no margin below the 2 GiB limit of file positions.
		if want := s.powerOfTwo(conf.SegmentBytes, min(outcome.Times(size, times), units.GiB)); want > s.Log.SegmentBytes {
			attempt = append(attempt, conf.SegmentBytes.To(want))
			size = want
		}
		if active := s.ActiveTime(); active < outcome.MaxHorizon/units.Millis(times) {
			if want := RoundTime(active * units.Millis(times)); want > s.Log.SegmentMs {
				attempt = append(attempt, conf.SegmentMs.To(want))
			}
		}
		if index := s.indexSizeFor(size); s.IndexRolls() > 0 && index > s.Log.SegmentIndexBytes {
			attempt = append(attempt, conf.SegmentIndexBytes.To(index))
		}
		if len(o.attempts) == 0 || !slices.Equal(attempt, o.attempts[0]) {
			o.attempts = append(o.attempts, attempt)
		}
	}
	return o
}

// defaultRoll returns Kafka's default for the setting that rolls most segments, or nil if that setting is no lower.
func (s *Search) defaultRoll() conf.Edits {
	const segmentBytes, segmentMs = units.GiB, 7 * units.Day
	switch key := s.MainRollKey(); {
	case key == "segment.bytes" && s.Log.SegmentBytes < segmentBytes:
		return conf.Edits{conf.SegmentBytes.To(segmentBytes)}
	case key == "segment.ms" && s.Log.SegmentMs < segmentMs:
		return conf.Edits{conf.SegmentMs.To(segmentMs)}
	}
	return nil
}

// PreallocateLess shrinks the files that Kafka creates at their full length, the largest first.
func PreallocateLess(s *Search) []Option {
	size, _ := s.LargestSegment()
	settings := conf.Edits{{}, conf.Preallocate.To(false)}
	if index := max(s.indexSizeFor(min(size, s.Peak.Log.Bytes)), units.MiB/4); index < s.Log.SegmentIndexBytes {
		settings[0] = conf.SegmentIndexBytes.To(index)
	}
	if !s.Log.Preallocate {
		settings = settings[:1]
	} else if s.PreallocationKey() == "preallocate" {
		slices.Reverse(settings)
	}
	return []Option{{attempts: cumulative(settings)}}
}

package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// partitionSizes has the size of one replica of each partition over time.
type partitionSizes struct {
	intervals int
	profileOf []int32  // by partition
	series    []Series // by profile
}

// sumsInTurn returns [Evaluation.Sum] without a base, for a caller that adds up many disks.
func (e *Evaluation) sumsInTurn() func(partitions []int32) []units.Bytes {
	if e.overflows {
		return func(partitions []int32) []units.Bytes { return e.Sum(nil, partitions) }
	}
	sizes := partitionSizes{e.Len(), e.profileOf, make([]Series, len(e.Profiles))}
	for i := range e.Profiles {
		sizes.series[i] = e.Profiles[i].series()
	}
	if len(e.Profiles) >= manyProfiles && sizes.bytes() <= referenceBytes {
		return sizes.sumsFromSimilar()
	}
	return sizes.sumsInTurn()
}

// sumsInTurn returns [summer.sumOf] of a new summer.
func (s partitionSizes) sumsInTurn() func(partitions []int32) []units.Bytes {
	sum, profiles := make([]units.Bytes, s.intervals), len(s.series)
	return (&summer{partitionSizes: s, sum: sum, adder: NewAdder(sum), last: make([]int32, profiles), next: make([]int32, profiles)}).sumOf
}

// summer adds up one disk after another. Kafka spreads each topic evenly, so two disks have the same number of replicas of many
// topics. A sum therefore starts from the previous one, and adds only the difference. The sums must not overflow.
type summer struct {
	partitionSizes

	sum        []units.Bytes // the previous one
	adder      Adder         // of sum
	held       []int32       // its profiles, each once
	last, next []int32       // replicas by profile; next is all zero between calls
}

// sumOf returns a new slice with the size of one replica of some partitions in each interval.
func (s *summer) sumOf(partitions []int32) []units.Bytes {
	var held []int32
	for _, p := range partitions {
		profile := s.profileOf[p]
		if s.next[profile]++; s.next[profile] == 1 {
			held = append(held, profile)
		}
	}
	startsAnew := s.differences(held) >= len(held)
	if startsAnew {
		clear(s.sum)
	}
	for _, profile := range s.held {
		if startsAnew {
			s.last[profile] = 0
		} else if s.next[profile] == 0 {
			s.adder.Add(s.series[profile], -int64(s.last[profile]))
			s.last[profile] = 0
		}
	}
	for _, profile := range held {
		if more := s.next[profile] - s.last[profile]; more != 0 {
			s.adder.Add(s.series[profile], int64(more))
		}
		s.last[profile], s.next[profile] = s.next[profile], 0
	}
	s.adder.Finish()
	s.held = held
	return slices.Clone(s.sum)
}

// differences returns the number of profiles whose replicas differ between the previous sum and the next, which has the profiles in held.
func (s *summer) differences(held []int32) (n int) {
	for _, profile := range held {
		if s.next[profile] != s.last[profile] {
			n++
		}
	}
	for _, profile := range s.held {
		if s.next[profile] == 0 {
			n++
		}
	}
	return n
}

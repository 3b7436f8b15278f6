package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// Summer adds up one disk after another. Kafka spreads each topic evenly, so two disks have the same number of replicas of many
// topics. A sum therefore starts from the previous one, and adds only the difference. The sums must not overflow.
type Summer struct {
	seriesOf func(class int32) Series

	sum        []units.Bytes // the previous one
	held       []int32       // its classes, each once
	last, next []int32       // replicas by class; next is all zero between calls
}

// NewSummer returns a Summer for replicas of some classes, each of which has one series.
func NewSummer(intervals, classes int, seriesOf func(class int32) Series) *Summer {
	return &Summer{seriesOf: seriesOf, sum: make([]units.Bytes, intervals), last: make([]int32, classes), next: make([]int32, classes)}
}

// Sum returns a new slice with the size of some replicas in each interval. classes has the class of each replica.
func (s *Summer) Sum(classes []int32) []units.Bytes {
	var held []int32
	for _, class := range classes {
		if s.next[class]++; s.next[class] == 1 {
			held = append(held, class)
		}
	}
	startsAnew := s.differences(held) >= len(held)
	if startsAnew {
		clear(s.sum)
	}
	adder := NewAdder(s.sum)
	for _, class := range s.held {
		if startsAnew {
			s.last[class] = 0
		} else if s.next[class] == 0 {
			adder.Add(s.seriesOf(class), -int64(s.last[class]))
			s.last[class] = 0
		}
	}
	for _, class := range held {
		if more := s.next[class] - s.last[class]; more != 0 {
			adder.Add(s.seriesOf(class), int64(more))
		}
		s.last[class], s.next[class] = s.next[class], 0
	}
	adder.Finish()
	s.held = held
	return slices.Clone(s.sum)
}

// differences returns the number of classes whose replicas differ between the previous sum and the next, which has the classes in held.
func (s *Summer) differences(held []int32) (n int) {
	for _, class := range held {
		if s.next[class] != s.last[class] {
			n++
		}
	}
	for _, class := range s.held {
		if s.next[class] == 0 {
			n++
		}
	}
	return n
}

// sumsInTurn returns [Evaluation.Sum] without a base, for a caller that adds up many disks.
func (e *Evaluation) sumsInTurn() func(partitions []int32) []units.Bytes {
	if e.overflows {
		return func(partitions []int32) []units.Bytes { return e.Sum(nil, partitions) }
	}
	summer := NewSummer(e.Len(), len(e.Profiles), func(class int32) Series { return e.Profiles[class].series() })
	var classes []int32
	return func(partitions []int32) []units.Bytes {
		classes = classes[:0]
		for _, p := range partitions {
			classes = append(classes, e.profileOf[p])
		}
		return summer.Sum(classes)
	}
}

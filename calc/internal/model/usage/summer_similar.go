package usage

import (
	"encoding/binary"
	"strconv"
	"sync/atomic"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/units"
)

// This file adds up a disk from its remembered sum for a similar workload. Both sides of a change, its fixes and the next edit mostly differ
// in a few topics. The sizes themselves are compared, so the result is exact.

// manyProfiles is the number from which a whole sum costs much more than finding a remembered one.
const manyProfiles = 200

// reference is a workload whose sums are remembered.
type reference struct {
	partitionSizes
	id string // it stands for the reference in a key, which must not keep the series in memory
}

// referenceBytes limits the sizes of all references. It suffices for both levels of a change to 1,000 distinct topics.
const referenceBytes = 20 << 20

var (
	recentReferences = memo.New(referenceBytes, func(_ string, r *reference) int { return r.bytes() })
	recentSums       = memo.New(8<<20, func(key string, sum *Series) int { return 200 + len(key) + 8*len(*sum) }) // by reference and partitions
	lastReferenceID  atomic.Int64
)

func (s partitionSizes) bytes() int {
	size := 4 * len(s.profileOf)
	for _, series := range s.series {
		size += 24 + 8*cap(series)
	}
	return size
}

// sumsFromSimilar is [partitionSizes.sumsInTurn] with remembered sums.
func (s partitionSizes) sumsFromSimilar() func(partitions []int32) []units.Bytes {
	similar, isFound := recentReferences.Find(func(r *reference) bool { return s.isSimilarTo(r.partitionSizes) })
	if !isFound {
		id := strconv.FormatInt(lastReferenceID.Add(1), 10) + ":"
		similar = recentReferences.Get(id, func() *reference { return &reference{s, id} })
	}
	sumInReference, sumOfDifferences := similar.sumsInTurn(), s.minus(similar.partitionSizes).sumsInTurn()
	var key []byte
	var pass memo.Pass
	return func(partitions []int32) []units.Bytes {
		key = appendSteps(append(key[:0], similar.id...), partitions)
		sum := sumOfDifferences(partitions)
		remembered := recentSums.GetIn(&pass, string(key), func() (*Series, bool) { return new(Series(sumInReference(partitions))), true })
		Add(sum, *remembered, 1)
		return sum
	}
}

// appendSteps writes a list as the steps between its numbers, which take one byte each if it ascends slowly.
func appendSteps(text []byte, numbers []int32) []byte {
	var last int32
	for _, n := range numbers {
		text, last = binary.AppendVarint(text, int64(n-last)), n
	}
	return text
}

// startsRun reports whether a partition has another profile than the one before it, in either workload.
func (s partitionSizes) startsRun(other partitionSizes, p int) bool {
	return p == 0 || s.profileOf[p] != s.profileOf[p-1] || other.profileOf[p] != other.profileOf[p-1]
}

func (s partitionSizes) of(partition int) Series { return s.series[s.profileOf[partition]] }

// isSimilarTo reports whether two workloads have the same intervals and partitions, and differ in so few that their sum takes little time.
func (s partitionSizes) isSimilarTo(other partitionSizes) bool {
	if s.intervals != other.intervals || len(s.profileOf) != len(other.profileOf) {
		return false
	}
	mayDiffer := len(s.series) / 8
	for p := 0; p < len(s.profileOf) && mayDiffer >= 0; p++ {
		if s.startsRun(other, p) && !s.of(p).equals(other.of(p)) {
			mayDiffer--
		}
	}
	return mayDiffer >= 0
}

// minus returns by how much each partition is larger than in a similar workload.
func (s partitionSizes) minus(other partitionSizes) partitionSizes {
	const unchanged = 0
	d := partitionSizes{s.intervals, make([]int32, len(s.profileOf)), []Series{unchanged: {0}}}
	for p := range d.profileOf {
		if !s.startsRun(other, p) {
			d.profileOf[p] = d.profileOf[p-1]
		} else if !s.of(p).equals(other.of(p)) {
			difference := s.of(p).Expanded(s.intervals)
			Add(difference, other.of(p).Expanded(s.intervals), -1)
			d.profileOf[p], d.series = int32(len(d.series)), append(d.series, difference)
		}
	}
	return d
}

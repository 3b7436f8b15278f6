package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file reads [UsedKey] as a list with the percentage of each disk. The highest counts for all disks, so a list never lowers a figure.

// Levels are the shares of today's disks, as parts of [Whole].
type Levels []int64

// parseLevels returns nil unless a text has several percentages, each with its sign. That keeps "62,5%" a single one.
func parseLevels(text string) (levels Levels) {
	const separators = ",; \t\r\n"
	items, isComplete := strings.CutSuffix(strings.TrimRight(text, separators), "%")
	if !isComplete {
		return nil
	}
	for item := range strings.SplitSeq(items, "%") {
		f, err := figure.Parse(strings.TrimLeft(item, separators)+"%", figure.Context{Want: figure.Share})
		if err != nil || f.Value < 0 || f.Value > Whole {
			return nil
		}
		levels = append(levels, f.Value) // an added broker has 0 %
	}
	if len(levels) < 2 || slices.Max(levels) == 0 {
		return nil
	}
	return levels
}

// check returns the problem of a list that is not about some disks. A missing disk may be the fullest.
func (l Levels) check(typed core.Pair, disks usage.Cluster) *units.FieldError {
	if l == nil || len(l) == disks.DirCount() {
		return nil
	}
	return invalid(typed, fmt.Sprintf("has %d values, but the number of disks is %d", len(l), disks.DirCount()), "list every disk, or only the fullest")
}

// Average returns the mean, rounded up.
func (l Levels) Average() int64 { return intmath.MulDivUp(intmath.Sum(l), 1, int64(len(l))) }

// held returns [cluster.DiskUsage.Held] for the remainder of some total, in which every disk counts as the fullest. It is 0 without a list, and
// if the topics leave too little other data to take the difference from.
func (l Levels) held(remainder, total units.Bytes) units.Bytes {
	if l == nil {
		return 0
	}
	absent := total - units.Bytes(intmath.MulDiv(int64(total), l.Average(), slices.Max(l)))
	if absent > remainder+remainder/10 {
		return 0
	}
	return max(remainder-absent, remainder/100)
}

// UsedLevels returns the list in [UsedKey], or nil.
func (in *Input) UsedLevels() Levels { return in.used.levels }

// AboveAverage returns what today's disks hold above their average. Evening them out copies at least that.
func (in *Input) AboveAverage() units.Bytes {
	var above int64
	for _, share := range in.used.levels {
		above += max(share-in.used.levels.Average(), 0)
	}
	return units.Bytes(intmath.MulDiv(int64(in.used.disk), above, Whole))
}

// Evened returns the scenario as if each of today's disks held their average. It is nil if that is not known, or if the disks differ in size.
func (s *Scenario) Evened() *Scenario {
	if s.used.Held == 0 || s.used.disk == 0 {
		return nil
	}
	return s.Supposing([]core.Pair{{Key: s.used.size.Key, Value: s.used.Held.ShortText()}})
}

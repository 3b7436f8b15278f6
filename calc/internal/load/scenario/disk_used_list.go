package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file reads [UsedKey] as a list with the percentage of each disk. The highest counts for all disks, so a list never lowers a figure.

// Levels are the shares of today's disks, as parts of [Whole].
type Levels []int64

// parseLevels returns nil unless a text has several percentages, each with its sign. That keeps "62,5%" a single one.
func parseLevels(text string) (levels Levels) {
	for item := range strings.SplitSeq(text, ",") {
		f, err := figure.Parse(item, figure.Context{Want: figure.Share})
		if err != nil || f.Value < 0 || f.Value > Whole || !strings.HasSuffix(strings.TrimSpace(item), "%") {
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
func (l Levels) check(typed calc.Pair, disks usage.Cluster) *calc.FieldError {
	if l == nil || len(l) == disks.DirCount() {
		return nil
	}
	return invalid(typed, fmt.Sprintf("has %d values, but the number of disks is %d", len(l), disks.DirCount()), "list every disk, or only the fullest")
}

// Average returns the mean, rounded up to a whole percent.
func (l Levels) Average() int64 {
	var sum int64
	for _, share := range l {
		sum += share
	}
	return min(intmath.MulDivUp(sum, 1, int64(len(l))*100)*100, slices.Max(l))
}

// UsedLevels returns the list in [UsedKey], or nil.
func (in *Input) UsedLevels() Levels { return in.used.levels }

// AboveAverage returns what today's disks hold above their average. Evening them out copies at least that.
func (in *Input) AboveAverage() calc.Bytes {
	var above int64
	for _, share := range in.used.levels {
		above += max(share-in.used.levels.Average(), 0)
	}
	return calc.Bytes(intmath.MulDiv(int64(in.used.disk), above, Whole))
}

// Evened returns the scenario as if each of today's disks held their average. It is nil without a list, for disks that differ in size, and
// if the topics leave too little other data to take the difference from.
func (s *Scenario) Evened() *Scenario {
	u := s.used
	rest, err := calc.ParseBytes(u.size.Value)
	if u.levels == nil || u.disk == 0 || err != nil {
		return nil
	}
	counted := calc.Bytes(intmath.MulDiv(int64(u.disk), (u.share-u.levels.Average())*int64(len(u.levels)), Whole)) // but not there
	if counted > rest+rest/10 {
		return nil
	}
	return s.Supposing([]calc.Pair{{Key: u.size.Key, Value: max(rest-counted, rest/100).ShortText()}})
}

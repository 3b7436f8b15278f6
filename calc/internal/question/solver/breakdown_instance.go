package solver

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// runningInstanceLines returns the sum for a running instance, whose storage and growth are those of all its brokers together.
func (s *solver) runningInstanceLines(r *Solution, a *attempt, topics int) []Line {
	c, limit := *r.instance, brief.Limit(s.maxUsage())
	needed := s.units.Up(limit.Disk(c.Future().Level()))
	sum := &format.Sum{Unit: s.units.UnitFor(needed)}
	lines := s.topicLines(s.sum(r, a), sum, topics)
	lines = append(lines, s.loadLines(s.sum(r, a), sum)...)
	lines = append(lines, termLine(sum, "Cleanup", "the service deletes data by its own rules", c.Fullest.Peak-sum.Bytes))
	lines = append(lines, s.growthLines(c, sum)...)
	lines = append(lines, termLine(sum, "Headroom", fmt.Sprintf("to stay below %s", limit), needed-sum.Bytes))
	return append(lines, Line{"disk", "=", "Storage needed", fmt.Sprintf("the instance has %s", s.diskSize(c.Fullest.Size)), sum.String(), needed})
}

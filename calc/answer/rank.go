package answer

import (
	"sync"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file is the pass rank, which turns a checked draft into the first screen.

// ranked returns the answer, whose first screen is made once somebody reads that. rank completes the draft that has passed the doubts.
func (c *checkedAnswer) ranked(rank func(*job, *Answer, *brief.Draft) *brief.Brief) *Answer {
	c.a.ranked = sync.OnceValues(func() (brief.Draft, *brief.Brief) {
		d := c.draft()
		b := withPricedFixes(rank(c.job, c.a, &d))
		return d, b
	})
	c.a.brief = func() *brief.Brief {
		_, b := c.a.ranked()
		return b
	}
	return c.a
}

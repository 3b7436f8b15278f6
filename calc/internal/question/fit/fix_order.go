package fit

import (
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// diskFixes are the fixes for a disk that is too full.
type diskFixes struct{ ofCause, others []brief.Fix }

// add adds a fix with the worst cases before and after it. One that only deletes expired records sooner is for the cause if those
// records are over a fifth of the peak. Otherwise it merely gains the last few points, and is not worth more than hardware.
func (all *diskFixes) add(fix brief.Fix, before, after usage.Case) {
	if fix.Change.Loss == effect.Expired && 0 < after.Peak && after.Peak < before.Peak-before.Peak/5 {
		all.ofCause = append(all.ofCause, fix)
	} else {
		all.others = append(all.others, fix)
	}
}

// inOrder returns the fix for the cause first, because it keeps the requested retention. The others follow by the records that they delete.
func (all *diskFixes) inOrder() []brief.Fix {
	brief.LosslessFirst(all.others)
	return append(all.ofCause, all.others...)
}

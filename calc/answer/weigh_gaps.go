package answer

import (
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has the doubts that belong beside the gaps of a verdict, because they judge another meaning of the same input.

// weighGaps follows the gaps of an answer with those doubts.
func (a *Answer) weighGaps() {
	find := a.gaps
	if find == nil {
		return
	}
	a.gaps = func(d *brief.Draft) gapScope {
		sc := find(d)
		a.weighOtherMeanings(d, sc)
		return sc
	}
}

// weighOtherMeanings adds its entries in a fixed order, because that breaks ties between equal ranks.
func (a *Answer) weighOtherMeanings(d *brief.Draft, sc gapScope) {
	j, q := a.asked.job, a.asked.question
	j.addFormerBrokers(d, q, a)
	if sc.rules != nil && (a.Fullest == nil || a.Fullest.Size == 0) { // a higher limit might overfill the specified disks
		changed, _ := j.afterChange(q)
		changed.addSizeLimitFix(d, sc.rules, nil)
	}
	if sc.canWeighCompression(j) {
		weighCompression(d, j, sc)
	}
	addDividedDisk(d, j, sc)
	if sc.concerns&gap.Capacity != 0 {
		addToleratedOutage(d, j, q)
	}
	j.doubtReplication(d, q, sc, a.Status == Fails)
}

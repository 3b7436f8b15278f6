package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file makes the draft of an answer. That takes further simulations, so it waits until somebody reads the answer.

// drafting is how the draft of an answer is made, in this order.
type drafting struct {
	first func() brief.Draft          // the verdict; the pass advise replaces it by one with fixes
	gaps  func(*brief.Draft) gapScope // nil if the verdict has its own, as that of a scan does
	steps []func(*brief.Draft)
}

// findGaps gives the draft the gaps of the question as it was simulated. add returns what they are about.
func (a *Answer) findGaps(add func(*brief.Draft, *job, *Answer) gapScope) {
	a.gaps = func(d *brief.Draft) gapScope { return add(d, a.asked.job, a) }
}

// amend adds a step, which runs after the earlier ones. A first screen that has been read is made anew, so no step is lost.
func (a *Answer) amend(step func(d *brief.Draft)) {
	a.steps, a.screen = append(slices.Clip(a.steps), step), nil
}

// draft returns the verdict with its gaps, after all steps.
func (r *drafting) draft() brief.Draft {
	d := r.first()
	if r.gaps != nil {
		r.gaps(&d)
	}
	for _, step := range r.steps {
		step(&d)
	}
	return d
}

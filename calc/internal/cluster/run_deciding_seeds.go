package cluster

import "github.com/partsize/partsize/calc/internal/model/usage"

// decidingSeeds returns those of the chosen seeds that can be the worst. Unless a disk fills up, that is the one with the highest peak, which
// the evaluation finds in remembered layouts.
func decidingSeeds(e *usage.Evaluation, chosen []int64) []int64 {
	fullest, err := e.Fullest(usage.LogDir, usage.NoFailure)
	if err != nil || fullest.Size == 0 || fullest.Peak >= fullest.Size {
		return chosen
	}
	return []int64{fullest.Seed}
}

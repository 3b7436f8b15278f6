package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file summarizes the placements of other seeds and policies.

// compare repeats the placement under each policy.
func (r *runner) compare(result *Result) {
	isAlike := !MovesReplicas(r.d) && len(result.Dirs) == len(result.Brokers) // no broker has a choice
	own := choiceOf(result).Choice
	for _, policy := range placement.Policies() {
		if policy != result.Policy && r.d.onlyFullest {
			continue
		} else if policy == result.Policy || isAlike {
			own.Policy = policy
			result.Choices = append(result.Choices, own)
		} else if choice, ok := r.choice(policy, r.d.Seed); ok {
			result.Choices = append(result.Choices, choice.Choice)
		}
		if r.stopped {
			return
		}
	}
}

// choice summarizes the placement for a policy and seed. ok is false if a change is impossible
// there.
func (r *runner) choice(policy placement.Policy, seed int64) (c draw, ok bool) {
	again := r.again(seed)
	result, err := again.result(policy)
	if r.tick(len(r.topics)); err != nil {
		return draw{}, false
	}
	return choiceOf(result), true
}

// choiceOf summarizes a result.
func choiceOf(result *Result) draw {
	c := Choice{Policy: result.Policy, Seed: result.Seed, Full: units.Never}
	dirs := make([]placement.Directory, len(result.Dirs))
	for i := range result.Dirs {
		dirs[i] = result.Dirs[i].Directory
		_, dirs[i].Load.Bytes = result.Dirs[i].Peak()
		c.full(result.Dirs[i].Crosses[len(Levels)-1])
	}
	return c.with(dirs)
}

func (c *Choice) full(at units.Millis) {
	if at != units.Never {
		c.Fulls++
		c.Full = min(c.Full, at)
	}
}

// draw is a [Choice], and how full its fullest log directory gets.
type draw struct {
	Choice
	fullness int64
}

// with completes a choice with the peaks of its log directories.
func (c Choice) with(dirs []placement.Directory) draw {
	c.Bytes, _ = placement.Spread(dirs, placement.ByBytes)
	c.Rate, _ = placement.Spread(dirs, placement.ByRate)
	most, sized := int64(0), slices.ContainsFunc(dirs, func(d placement.Directory) bool { return d.Size > 0 })
	for _, d := range dirs {
		most = max(most, fullness(d.Load.Bytes, d.Size, sized))
	}
	return draw{c, most}
}

// drawer returns [runner.choice] for Kafka's policy. Where no replica moves, it needs no whole result, and takes the placements that
// package usage remembers.
func (r *runner) drawer() func(seed int64) (c draw, ok bool) {
	if r.moves() {
		return func(seed int64) (draw, bool) { return r.again(seed).choice(placement.FewestLogs, seed) }
	}
	sizes := r.sizes()
	rates := convert(r.classes, func(c class) units.ByteRate { return c.load.Rate })
	dirsOf := usage.Evaluate(sizes, usage.NewPlacement(r.cluster, sizes.Topics)).Drawer(rates)
	return func(seed int64) (draw, bool) {
		drawn, err := dirsOf(seed)
		c := Choice{Policy: placement.FewestLogs, Seed: seed, Full: units.Never}
		dirs := make([]placement.Directory, len(drawn))
		for i, d := range drawn {
			dirs[i] = placement.Directory{Size: d.Size, Load: placement.Load{Bytes: slices.Max(d.Series), Rate: d.Rate}}
			if d.Size > 0 {
				c.full(usage.FirstAt(d.Series, d.Size, sizes.Span))
			}
		}
		return c.with(dirs), err == nil
	}
}

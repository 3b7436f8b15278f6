package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	recent "github.com/partsize/partsize/calc/internal/base/memo"
)

// This file remembers simulated traffic across requests. An answer checks its topics several times, and an edit changes only one of them.

// recentTraffic suffices for about 3,000 topics without skew. Its limit is in bytes.
var recentTraffic = recent.New(32<<20, func(key string, tr *Traffic) int { return len(key) + tr.bytes() })

// exactKey identifies an input. Unlike a [signature], it tells a typed default from an assumed one, which the assumptions do too.
func exactKey(in core.Input) string { return fmt.Sprintf("%#v", in) }

// recall returns the simulated traffic of an input, or nil.
func (c *cache) recall(in core.Input) *Traffic {
	tr := recentTraffic.GetIn(&c.pass, exactKey(in), func() (*Traffic, bool) { return nil, false })
	if tr == nil {
		return nil
	}
	return tr.clone()
}

// remember keeps the traffic of a complete simulation, unless that also depends on the cluster around the topic.
func (c *cache) remember(in core.Input, tr *Traffic) {
	if in.Site == nil {
		recentTraffic.GetIn(&c.pass, exactKey(in), func() (*Traffic, bool) { return tr.clone(), true })
	}
}

// clone returns a copy whose exported fields a caller may change.
func (tr *Traffic) clone() *Traffic {
	own := *tr
	own.Course, own.assumed = slices.Clone(tr.Course), slices.Clone(tr.assumed)
	return &own
}

// bytes estimates the memory of the traffic.
func (tr *Traffic) bytes() int {
	size := 1024 + 256*len(tr.assumed) + 16*len(tr.Course) + 8*len(tr.weights)
	if tr.sizes == nil {
		return size
	}
	for _, t := range tr.sizes.Topics {
		size += 8 * len(t.Profiles)
	}
	for _, p := range tr.sizes.Profiles {
		size += 128 + 8*cap(p.High)
		if p.Cleaning != nil {
			size += 8 * cap(p.High)
		}
	}
	return size
}

package fit

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file says for how long the size limits keep records after a fix for a service. A limit is per partition, so that time also
// depends on the partition count.

// cutOf returns how a size limit ends the retention time that the user has specified for a topic, or nil if it does not.
func cutOf(r *provider.Request, topic int) *brief.CutShort {
	in := r.Input(topic)
	if !r.Topics[topic].Config.IsSet(conf.RetentionMs) || !in.HasThroughput() {
		return nil
	}
	s, err := core.NewScenario(in)
	if err != nil { // a verdict reports it
		return nil
	}
	return why.CutShort(s)
}

// CutsRetention reports whether a size limit ends the specified retention time of some topic.
func CutsRetention(r *provider.Request) bool {
	for i := range r.Topics {
		if cutOf(r, i) != nil {
			return true
		}
	}
	return false
}

// KeptAfter returns the time that a fix leaves to the first topic that it changes, and that then misses its retention time. kept is nil if
// there is no such topic. shorter reports that the topic has kept its records for longer without the fix.
func KeptAfter(r provider.Request, f provider.Fix) (kept brief.Part, shorter bool) {
	decidesTime := func(p conf.Edit) bool {
		return strings.HasSuffix(p.Key, "partitions") || strings.HasSuffix(p.Key, "retention.bytes")
	}
	changed := r
	if !slices.ContainsFunc(f.Edits(), decidesTime) || changed.Apply(f) != nil {
		return nil, false
	}
	for i := range r.Topics {
		old, now := &r.Topics[i], &changed.Topics[i]
		if old.Partitions == now.Partitions && !old.Config.Differs(now.Config, "retention.bytes") {
			continue
		}
		if after := cutOf(&changed, i); after != nil {
			before := cutOf(&r, i)
			return brief.KeptOnly{Kept: after.Kept, Wanted: after.Wanted}, before == nil || after.Kept < before.Kept
		}
	}
	return nil, false
}

// StillCutAfter returns the shortest time that the service's default size limit still leaves to a topic after a fix, or nil if it cuts none.
func StillCutAfter(r provider.Request, f provider.Fix) brief.Part {
	if !IsCutByDefault(&r) || r.Apply(f) != nil {
		return nil
	}
	var shortest *brief.CutShort
	var name string
	for i, t := range r.Topics {
		if cut := cutByDefault(&r, i); cut != nil && (shortest == nil || cut.Kept < shortest.Kept) {
			shortest, name = cut, t.Name
		}
	}
	if shortest == nil {
		return nil
	}
	kept := brief.KeptOnly{Kept: shortest.Kept, Wanted: shortest.Wanted}
	if name == "" || len(r.Topics) == 1 {
		return kept
	}
	return brief.Words{}.Say("in %s, %s", name, kept)
}

// KeepingFirst returns the fixes with those last that delete retained records, which includes fewer partitions under a size limit.
func KeepingFirst(r provider.Request, fixes []provider.Fix) []provider.Fix {
	var keeping, losing []provider.Fix
	for _, f := range fixes {
		if !f.Loses || f.OnlyExpired {
			if _, shorter := KeptAfter(r, f); !shorter {
				keeping = append(keeping, f)
				continue
			}
		}
		f.Loses, f.OnlyExpired = true, false
		losing = append(losing, f)
	}
	return append(keeping, losing...)
}

// IsCutByDefault reports whether the service's default size limit ends the specified retention time of some topic.
func IsCutByDefault(r *provider.Request) bool {
	for i := range r.Topics {
		if cutByDefault(r, i) != nil {
			return true
		}
	}
	return false
}

// cutByDefault is [cutOf] for the service's default size limit.
func cutByDefault(r *provider.Request, topic int) *brief.CutShort {
	if t := &r.Topics[topic]; t.Config.IsSet(conf.RetentionBytes) || keepOf(r, t) != 0 {
		return nil
	}
	return cutOf(r, topic)
}

// SetsUnreachedLimit reports whether a fix only sets a size limit that no partition reaches at its throughput.
func SetsUnreachedLimit(r provider.Request, f provider.Fix) bool {
	size, isLimit := core.ParseAmount(conf.RetentionBytes, f.Main.Value)
	if !isLimit || len(f.Also)+len(f.Unset) > 0 {
		return false
	}
	isSet := false
	for i, t := range r.Topics {
		if !f.Main.Sets(conf.RetentionBytes) || !f.Main.Reaches(t.Name) {
			continue
		}
		largest, isBounded := changedSide{input: r.Input(i)}.largestPartition(nil, 0)
		if !t.Config.IsSet(conf.RetentionMs) || !isBounded || largest.within(largest.simulated.Log().RetentionMs) >= size {
			return false
		}
		isSet = true
	}
	return isSet
}

// Package keyset classifies the settings. Each set says what its members have in common, and is derived from a few base
// sets, so that a new setting that joins a base set reaches every rule that applies to its kind.
//
// The sets serve Partsize's own packages, and may change in any release.
package keyset

import "slices"

// Set lists keys in a fixed order. Sets are shared, so a caller must clone one before it sorts it or deletes from it. Appending
// is safe, because a set has no spare capacity.
type Set []string

// Has reports whether the key is a member.
func (s Set) Has(key string) bool { return slices.Contains(s, key) }

// Any reports whether test is true for some member.
func (s Set) Any(test func(key string) bool) bool { return slices.ContainsFunc(s, test) }

// with returns the members of s, followed by the keys.
func (s Set) with(keys ...string) Set { return union(s, keys) }

// without returns the members of s other than the key.
func (s Set) without(key string) Set {
	return slices.Clip(slices.DeleteFunc(slices.Clone(s), func(member string) bool { return member == key }))
}

// union returns the members of the sets in order. The sets must not overlap.
func union(sets ...Set) Set { return slices.Clip(slices.Concat(sets...)) }

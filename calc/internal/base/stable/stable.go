// Package stable sorts without adding to the page's download. The compiler copies [slices.SortStableFunc] for each type of element, which
// is worth its size only where the simulation spends its time.
package stable

import (
	"slices"
	"sort"
)

// Sort has the result of [slices.SortStableFunc].
func Sort[S ~[]E, E any](s S, compare func(a, b E) int) {
	if len(s) > 1 {
		sort.SliceStable(s, func(i, j int) bool { return compare(s[i], s[j]) < 0 })
	}
}

// Sorted returns a sorted copy.
func Sorted[S ~[]E, E any](s S, compare func(a, b E) int) S {
	s = slices.Clone(s)
	Sort(s, compare)
	return s
}

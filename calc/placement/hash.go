package placement

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
)

// scalaHash is what a Scala 2.13 immutable HashMap makes of a key's hash code.
//
// Scala: collection.Hashing.improve.
func scalaHash(text string) uint32 {
	h := hashorder.String(text)
	h += ^(h << 9)
	h ^= h >> 14
	h += h << 4
	return h ^ h>>10
}

// hashOrder is the order in which a Scala 2.13 immutable HashMap of more than four keys gives them: depth first through a
// trie of 32 branches, of each node first the keys in it, then the nodes below. The order in which keys were put in has no
// influence, except among keys of equal hash code; those come in the order of among, which may leave them out.
//
// Scala: collection.immutable.BitmapIndexedMapNode.
func hashOrder(paths, among []string) []string {
	return trieOrder(make([]string, 0, len(paths)), paths, 0, among)
}

func trieOrder(out, paths []string, shift uint, among []string) []string {
	if shift > 31 {
		place := func(path string) int {
			if i := slices.Index(among, path); i >= 0 {
				return i
			}
			return len(among)
		}
		paths = slices.Clone(paths)
		slices.SortStableFunc(paths, func(a, b string) int { return place(a) - place(b) })
		return append(out, paths...)
	}
	var groups [32][]string
	for _, path := range paths {
		g := scalaHash(path) >> shift & 31
		groups[g] = append(groups[g], path)
	}
	for _, group := range groups {
		if len(group) == 1 {
			out = append(out, group[0])
		}
	}
	for _, group := range groups {
		if len(group) > 1 {
			out = trieOrder(out, group, shift+5, among)
		}
	}
	return out
}

// cleanPath is what java.io.File makes of a path: no doubled slashes and none at the end.
func cleanPath(path string) string {
	for strings.Contains(path, "//") {
		path = strings.ReplaceAll(path, "//", "/")
	}
	if len(path) > 1 {
		path = strings.TrimSuffix(path, "/")
	}
	return path
}

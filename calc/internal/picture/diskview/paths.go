package diskview

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
)

// shortPaths returns a short label for each disk of each broker, in their order.
func shortPaths(brokers [][]answer.PlanDisk) (labels []string) {
	for _, disks := range brokers {
		var paths []string
		for _, d := range disks {
			paths = append(paths, d.Path)
		}
		for _, part := range differingParts(paths) {
			labels = append(labels, clip(part))
		}
	}
	return labels
}

// differingParts returns the last part of some paths that tells them all apart, such as a for /data/a, 2 for /data-2, and data1 for
// /data1/kafka. If no single part does, it returns the paths.
func differingParts(paths []string) []string {
	for fromEnd, depth := 1, 1; fromEnd <= depth; fromEnd++ {
		var names, ends []string
		for _, path := range paths {
			parts := strings.Split(strings.Trim(path, "/"), "/")
			name := parts[max(len(parts)-fromEnd, 0)]
			names = append(names, name)
			ends = append(ends, name[strings.LastIndexByte(name, '-')+1:])
			depth = max(depth, len(parts))
		}
		for _, labels := range [][]string{ends, names} {
			if len(slices.Compact(slices.Sorted(slices.Values(labels)))) == len(paths) {
				return labels
			}
		}
	}
	return paths
}

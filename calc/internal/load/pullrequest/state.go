package pullrequest

import (
	"bytes"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file finds the files of a change that show the state of the cluster, and so apply to both sides.

// showsRunningCluster reports whether the settings in a format are those that the cluster has, whoever set them.
func showsRunningCluster(format kafkaconf.Format) bool {
	return format == snapshot.Format || format == kafkaconf.FormatTopics || format == kafkaconf.FormatDescribe
}

// measurements are the formats that nobody writes to declare topics.
var measurements = []kafkaconf.Format{
	snapshot.Format, kafkaconf.FormatLogDirs, kafkaconf.FormatDiskUsage, kafkaconf.FormatListing, kafkaconf.FormatSeries,
	inventory.FormatPrometheus, inventory.FormatCruiseControl,
}

// stateFormats returns the format of each file that shows the state of a cluster, and "" for the others.
func stateFormats(files []cluster.File) []kafkaconf.Format {
	formats := make([]kafkaconf.Format, len(files))
	for i, f := range files {
		switch format := inventory.Detect(f.Data, f.Name); {
		case cluster.IsDescription(f.Data):
			formats[i] = kafkaconf.FormatJSON
		case showsRunningCluster(format) || slices.Contains(measurements, format):
			formats[i] = format
		case format == kafkaconf.FormatUnknown && observe.HasMeasurements(inventory.Source(f)): // df
			formats[i] = kafkaconf.FormatListing
		}
	}
	return formats
}

// separateState takes the state of the cluster out of both sides: measurements, and listings or descriptions that are equal
// on both. If both sides have measurements in a format, the new ones apply, unless the sides consist of nothing but states.
func separateState(oldFiles, newFiles []cluster.File) (before, after, state []cluster.File) {
	oldFormats, newFormats := stateFormats(oldFiles), stateFormats(newFiles)
	declares := slices.Contains(oldFormats, "") || slices.Contains(newFormats, "")
	isState := func(f cluster.File, format kafkaconf.Format, others []cluster.File, otherFormats []kafkaconf.Format) bool {
		if slices.Contains(measurements, format) {
			return declares || !slices.Contains(otherFormats, format)
		}
		return format != "" && slices.ContainsFunc(others, func(other cluster.File) bool { return bytes.Equal(other.Data, f.Data) })
	}
	for i, f := range newFiles {
		if isState(f, newFormats[i], oldFiles, oldFormats) {
			state = append(state, f)
		} else {
			after = append(after, f)
		}
	}
	for i, f := range oldFiles {
		if !isState(f, oldFormats[i], newFiles, newFormats) {
			before = append(before, f)
		} else if !slices.Contains(newFormats, oldFormats[i]) {
			state = append(state, f)
		}
	}
	return before, after, state
}

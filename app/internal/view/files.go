package view

import (
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// EachDisk is the key of the size of each disk among the settings of a running cluster. The setting disk is that of a whole broker.
const EachDisk = "each.disk"

// ActRemoveFile removes the file of the running cluster whose index is in its Value.
const ActRemoveFile = "remove-running"

// IsWholeCluster reports whether a file is a snapshot or a description, as opposed to a listing that others complete.
func IsWholeCluster(f File) bool { return HasSnapshot([]File{f}) || answer.IsDocument(f.Data) }

// ShowsCluster reports whether files show a cluster as it runs, as opposed to topics or settings that someone plans.
func ShowsCluster(files []File) bool {
	planned := []kafkaconf.Format{
		inventory.FormatTable, inventory.FormatCommands, kafkaconf.FormatYAML, kafkaconf.FormatJSON, kafkaconf.FormatTerraform, kafkaconf.FormatEnv,
		kafkaconf.FormatSeries,
	}
	return !slices.ContainsFunc(files, func(f File) bool { return slices.Contains(planned, inventory.Detect(f.Data, f.Name)) })
}

package main

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

const formatsHint = `run "partsize help read" for the supported formats`

// maxSnapshotSize is the size limit of a snapshot, which is above that of all other input files.
const maxSnapshotSize = 256 << 20

func fileError(f inventory.File) error { return bad(formatsHint, "%s: %s", f.Name, f.Error) }

func inventoryOptions(pairs []core.Pair) inventory.Options {
	options := inventory.Options{Names: provider.Names()}
	for _, p := range pairs {
		if p.Key == "kafka.version" {
			options.Version, _ = units.ParseVersion(p.Value) // an invalid version is reported with the other settings
		}
	}
	return options
}

package observe

import (
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
)

// These functions are the short way into the package for its tests.

// Read builds a snapshot. It passes everything but the output of ls and df to [inventory.Read], and returns
// that inventory too. The caller must show its warnings and problems: see [inventory.Inventory.Review].
//
// If one of the files is a snapshot, only the output of ls and df is added to it.
func Read(sources []inventory.Source, options inventory.Options) (*snapshot.Snapshot, *inventory.Inventory, error) {
	r := Split(sources, nil).begin()
	inv := r.read(false, options, inventory.Read)
	s, err := r.build(inv, options, true)
	if failed := r.finish(inv).Err(); failed != nil {
		return nil, inv, failed
	}
	return s, inv, err
}
